// Transfers that follow up an earlier one: a hold is posted, voided or expires, a posted transfer is reversed, whole or in parts
// (transactions.md rules 12 and 13; corrections.md rule 2).
#include <optional>
#include <string>

#include "base/mark.h"
#include "base/planted.h"
#include "ledger/checks.h"
#include "txn/shard/body_judge.h"

namespace paxledger {
namespace {

/// Why the arbiter of a hold refuses to resolve it; kCommitted: it does not.
Outcome RefusalOf(const TransferView& transfer, const FollowUp& hold, LogTime at) {
  switch (hold.status) {
    case FollowUpStatus::kHeld:
      break;
    case FollowUpStatus::kPosted:
    case FollowUpStatus::kVoided:
      return Outcome::kAlreadyResolved;
    case FollowUpStatus::kExpired:
      return Outcome::kPendingExpired;
    case FollowUpStatus::kReversed:
    case FollowUpStatus::kRefunded:
    case FollowUpStatus::kPlanned:
    case FollowUpStatus::kExecuted:
    case FollowUpStatus::kLapsed:
      return Outcome::kNotPending;
  }
  const bool over = hold.expires_at != LogTime{} && at >= hold.expires_at;
  if (over && transfer.kind != TransferKind::kExpire) return Outcome::kPendingExpired;
  if (transfer.amount > hold.remaining) return Outcome::kAmountExceedsPending;
  return Outcome::kCommitted;
}

void TellRefundable(Amount paid, Amount left, LogTime at, Verdict* verdict) {
  verdict->figures = Boxed(RefusalFigures{at, std::nullopt, Bound::kRefund, paid, left, {}, {}});
}

}  // namespace

void BodyJudge::JudgeResolution(const CommandView& command, Verdict* verdict) {
  const TransferView& transfer = command.body.transfers.front();
  const TransferAt& at = located_.front();
  if (at.debit.account == nullptr && at.credit.account == nullptr) {
    // The home of the id; or the accounts are not those of a hold.
    if (Here(at.debit)) Refuse(command, 0, Outcome::kNotPending, verdict);
    return;
  }
  const bool posts = transfer.kind == TransferKind::kPost;
  for (Side side : {Side::kDebit, Side::kCredit}) {
    CachedAccount* account = at.On(side).account;
    if (account == nullptr) continue;
    if (posts && IsFrozen(account->account, side))
      return Refuse(command, 0, Outcome::kAccountFrozen, verdict);
    if (Kept(*account)) verdict->BlockOn(account);
  }
  const std::string key = KeyOf(command.ledger, transfer.of);
  // One resolution in doubt blocks the next, here and on the credit account's shard.
  const OpenTry* other = state_.tries.Claimant(key);
  if (other != nullptr && !Bug("txn.hold_resolved_twice")) return verdict->Block(other);
  const FollowUp* hold = state_.follow_ups.Find(key);
  if (hold == nullptr) {
    // It may be in doubt itself.
    const std::string transaction = key.substr(0, key.find('~'));
    if (const TryTable::OfId* tries = state_.tries.Find(transaction)) {
      for (const OpenTry* t : *tries) verdict->Block(t);
      return;
    }
  }
  const bool arbiter = at.debit.account != nullptr;
  if (!arbiter && (hold == nullptr || RefusalOf(transfer, *hold, LogTime{}) != Outcome::kCommitted)) {
    // Only the arbiter refuses. It cannot have said yes, since whoever resolved the hold here had its vote.
    Mark("txn.hold_not_here");
    return verdict->Block(nullptr);
  }
  const std::string debit = KeyOf(DebitLedger(transfer, command.ledger), transfer.debit_account);
  const bool known = hold != nullptr && hold->debit_account == debit;
  if (!known) return Refuse(command, 0, Outcome::kNotPending, verdict);
  const Outcome refusal = arbiter ? RefusalOf(transfer, *hold, at_) : Outcome::kCommitted;
  if (refusal != Outcome::kCommitted) return Refuse(command, 0, refusal, verdict);
  if (arbiter && transfer.kind == TransferKind::kExpire &&
      (hold->expires_at == LogTime{} || at_ < hold->expires_at)) {
    Mark("txn.expiry_too_early");
    return verdict->Block(nullptr);  // not yet, which is no refusal
  }
  if (posts) verdict->amount = transfer.amount == 0 ? hold->remaining : transfer.amount;
  verdict->released = transfer.keeps_rest ? verdict->amount : hold->remaining;
  verdict->hold_counted_at = hold->counted_at;
  const bool forgets = Bug("txn.rest_not_reduced_at_credit") && !arbiter && transfer.keeps_rest;
  verdict->claims.push_back(
      {transfer.kind, 0, key, forgets ? 0 : verdict->released, verdict->amount, {}, {}, {}});
}

// The shard of the account that the original debited decides, and that is the one credited now.
void BodyJudge::JudgeReversal(const CommandView& command, Verdict* verdict) {
  const TransferView& transfer = command.body.transfers.front();
  if (!Here(located_.front().credit)) return;
  const std::string key = KeyOf(command.ledger, transfer.of);
  if (const OpenTry* other = state_.tries.Claimant(key)) return verdict->Block(other);
  if (const FollowUp* row = state_.follow_ups.Find(key)) {
    Refuse(command, 0, Outcome::kAlreadyReversed, verdict);
    if (row->held != 0) TellRefundable(row->held, row->remaining, at_, verdict);
    return;
  }
  if (!Bug("txn.reversal_not_claimed")) verdict->claims.push_back({transfer.kind, 0, key, 0, 0, {}, {}, {}});
}

bool BodyJudge::BlockByClaimantOrOwn(const std::string& key, Verdict* verdict) const {
  const OpenTry* other = state_.tries.Claimant(key);
  if (const TryTable::OfId* own = state_.tries.Find(key.substr(0, key.find('~')))) {
    for (const OpenTry* t : *own) other = t->kind == VoteKind::kPrepared ? t : other;
  }
  if (other != nullptr) verdict->Block(other);
  return other != nullptr;
}

// The shards of both accounts keep the row, so both know what the rest is; the arbiter alone refuses by it.
std::optional<Amount> BodyJudge::ClaimPart(const CommandView& command, size_t i, Verdict* verdict) {
  const TransferView& transfer = command.body.transfers[i];
  const TransferAt& at = located_[i];
  if (!Here(at.debit) && !Here(at.credit)) return transfer.amount;
  const std::string key = KeyOf(command.ledger, transfer.of);
  const Amount paid = transfer.extras->paid;
  const FollowUp* row = state_.follow_ups.Find(key);
  // A whole reversal has left nothing, and no part agrees with another payment.
  Amount left = row == nullptr ? paid : (row->held == paid ? row->remaining : 0);
  if (Bug("refund.sum_not_kept") || (Bug("refund.rest_of_whole") && transfer.amount == 0)) left = paid;
  if (left == 0 || transfer.amount > left) {
    // Whatever is in doubt: the sum never falls.
    if (Here(at.credit)) {
      Refuse(command, i, left == 0 ? Outcome::kAlreadyReversed : Outcome::kRefundExceedsPayment, verdict);
      TellRefundable(paid, left, at_, verdict);
    } else {
      verdict->Block(nullptr);
    }
    return std::nullopt;
  }
  if (!Bug("refund.not_claimed") && BlockByClaimantOrOwn(key, verdict)) return std::nullopt;
  if (transfer.amount == 0) verdict->amount = left;
  const Amount amount = transfer.amount == 0 ? left : transfer.amount;
  verdict->claims.push_back({transfer.kind, static_cast<uint32_t>(i), key, paid, amount, {}, {}, {}});
  return amount;
}

}  // namespace paxledger
