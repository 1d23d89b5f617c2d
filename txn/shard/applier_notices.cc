// What an entry tells the outbox besides its committed transactions.
#include <algorithm>
#include <string>

#include "base/check.h"
#include "base/mark.h"
#include "ledger/checks.h"
#include "ledger/encoding.h"
#include "txn/shard/annotation_record.h"
#include "txn/shard/applier.h"
#include "txn/shard/tables/closed_period.h"

namespace paxledger {

Notice Applier::NoticeOf(EventType type, std::string_view key) {
  const FollowUp* row = state_.follow_ups.Find(key);
  Check(row != nullptr, "what is told of has a row");
  Notice notice{type, SplitLedgerKey(key).id, row->debit_account, row->credit_account};
  notice.amount = row->remaining;
  notice.expires_at = row->expires_at;
  if (const CachedAccount* debit = state_.accounts.Find(notice.debit_account))
    notice.asset = debit->account.spec.asset;
  return notice;
}

void Applier::NoteRecord(std::string_view ledger, const std::string& metadata) {
  if (ledger == kBookOfPeriods) {
    if (const std::optional<ClosedPeriod> period = PeriodIn(metadata))
      state_.outbox.AddNotice(period->ledger, at_,
                              {.type = EventType::kPeriodClosed, .id = {}, .record = metadata});
  } else if (IsAnnotationLedger(ledger)) {
    if (const std::optional<AnnotationRecord> record = DecodeAnnotationRecord(metadata)) {
      const LedgerKey& annotated = record->transaction;
      state_.outbox.AddNotice(annotated.ledger, at_,
                              {.type = EventType::kAnnotated, .id = annotated.id, .record = metadata});
    }
  } else if (ledger == kBookOfAccess) {
    state_.changes.NoteRow(key_.bytes.substr(ledger.size() + 1), index_);
    if (const std::optional<RowEvent> event = RowEventIn(metadata)) {
      state_.first_entries.Note(event->ledger, {state_.applied, state_.clock});
      state_.outbox.AddNotice(event->ledger, at_, {.type = event->type, .id = {}, .record = metadata});
    }
  }
}

void Applier::EndEntry(LogTime before, LogTime at) {
  if (!state_.fences.empty()) state_.fences.Forget(at);
  constexpr size_t kNoticesPerEntry = 1024;
  const size_t limit = state_.follow_ups.stores_indexes() ? kNoticesPerEntry : SIZE_MAX;
  for (const std::string& hold : state_.follow_ups.holds().Notices(before, at, limit))
    state_.outbox.AddNotice(LedgerOfKey(hold), at, NoticeOf(EventType::kHoldExpiring, hold));
}

void Applier::NoteLowBalances(std::span<const CachedAccount* const> watched, std::string_view by) {
  for (auto at = watched.begin(); at != watched.end(); ++at) {
    const Account& account = (*at)->account;
    if (!IsLow(account) || std::find(watched.begin(), at, *at) != at) continue;
    Notice notice{EventType::kBalanceLow, std::string(by), (*at)->key};
    notice.asset = account.spec.asset;
    notice.amount = account.spec.extras->low_balance.value_or(0);
    notice.totals = account.totals;
    notice.normal_side = account.spec.normal_side;
    state_.outbox.AddNotice(LedgerOfKey((*at)->key), at_, notice);
  }
}

void Applier::NoteRefusedPlan(const Booking& t, const Decision& decision) {
  if (t.claims.empty() || t.claims.front().kind != TransferKind::kMove) return;
  const Claim& claim = t.claims.front();
  const OpenTry* claimant = state_.tries.Claimant(claim.key);
  using enum FollowUpTable::Lapse;
  if (!state_.follow_ups.RefusePlan(claim, decision.refusal,
                                    claimant == nullptr || claimant == &t ? kMayLapse : kStaysOpen))
    return;
  Mark("plan.lapsed");
  Notice notice = NoticeOf(EventType::kPlanLapsed, claim.key);
  notice.decision = decision;
  state_.outbox.AddNotice(LedgerOfKey(claim.key), at_, notice);
}

}  // namespace paxledger
