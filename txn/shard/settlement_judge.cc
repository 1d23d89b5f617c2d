// Validates settlements, and notes what they and their follow-ups do to the settled account (settlements.md rules 3 and 5).
#include <algorithm>

#include "base/mark.h"
#include "base/planted.h"
#include "ledger/checks.h"
#include "ledger/settlement.h"
#include "txn/shard/body_judge.h"

namespace paxledger {
namespace {

bool ContinuesFrom(const SettlementFigures& figures, const SettlementFigures& next) {
  return figures.previous == next.previous && figures.after == next.after &&
         figures.brought_forward == next.brought_forward && figures.failed == next.failed;
}

/// Blocks a settlement whose amount does not follow from its figures and the account's funds.
void JudgeSettledFunds(const TransferView& settlement, CachedAccount* account, Verdict* verdict) {
  const SettlementTerms& terms = *settlement.extras->settlement;
  const Payout booked{settlement.amount, terms.figures->fee};
  if (terms.recorded_amount.has_value()) {
    if (booked != PayoutOf(terms, 0)) verdict->Block(nullptr);
    return;
  }
  const Amount payable = PayableAmount(*terms.figures, terms.max_amount);
  const Amount available = AvailableToDebit(account->account);
  // Only an amount that the funds cut short needs their exact value, so payments to a busy account do not delay a settlement.
  const bool depends_on_doubt = available < payable
                                    ? AnythingInDoubt(account->account)
                                    : payable != 0 && available - payable < account->account.debits_in_doubt;
  if (depends_on_doubt) {
    verdict->BlockOn(account);
  } else if (booked != PayoutOf(terms, std::min(payable, available))) {
    verdict->Block(nullptr);
  }
}

}  // namespace

bool BodyJudge::JudgeSettledAccount(const TransferView& settlement, CachedAccount* account,
                                    Verdict* verdict) {
  if (!Bug("settlement.in_doubt_ignored")) {
    if (Kept(*account)) verdict->BlockOn(account);
    for (const OpenTry* other : account->reservations) {
      if (other->settlement->account == account->key) verdict->Block(other);
    }
  }
  const SettlementTerms& terms = *settlement.extras->settlement;
  const SettlementFigures next = state_.settlements.Find(account->key).NextFigures();
  const bool is_new = terms.until > next.after;
  if (verdict->kind == VoteKind::kBlocked) return is_new;
  if (!is_new) {
    if (settlement.amount != 0) verdict->Block(nullptr);
  } else if (!ContinuesFrom(*terms.figures, next) && !Bug("settlement.earlier_not_checked")) {
    verdict->Block(nullptr);
  } else {
    JudgeSettledFunds(settlement, account, verdict);
  }
  return is_new;
}

void BodyJudge::JudgeSettlement(const CommandView& command, Verdict* verdict) {
  const TransferView& settlement = command.body.transfers.front();
  CachedAccount* account = located_.front().debit.account;
  const bool is_new = account == nullptr || JudgeSettledAccount(settlement, account, verdict);
  if (verdict->kind == VoteKind::kBlocked) {
    Mark("settlement.outdated");
    verdict->expansion = 0;  // so that another shard's decline of this amount does not count
    return;
  }
  for (size_t i = 0; i < located_.size() && verdict->kind != VoteKind::kRefused; ++i)
    JudgeOne(command, i, command.body.transfers[i].amount, verdict);
  ForgetOwnLegs();
  if (verdict->kind != VoteKind::kPrepared) return;
  if (!is_new) return Refuse(command, 0, Outcome::kAlreadySettled, verdict);
  verdict->amount = settlement.amount;
  if (account != nullptr && !Bug("settlement.in_doubt_ignored")) guarded_.push_back(account);
}

void BodyJudge::ReserveSettlement(const CommandView& command, size_t i, const Leg& leg,
                                  Booking* booking) const {
  const TransferExtras& extras = *command.body.transfers[i].extras;
  const SettlementLink& link = *extras.of_settlement;
  const CachedAccount* account = located_[i].On(link.side).account;
  if (account == nullptr) return;
  SettlementChange& change = booking->settlement.Edit();
  change.account = account->key;
  change.id = link.id.empty() ? command.id : std::string_view(link.id);
  if (const std::optional<SettlementFigures>& figures = extras.settlement->figures) {
    change.cut = extras.settlement->until;
    change.earned = {figures->debits, figures->credits};
  }
  if (link.side == Side::kCredit) {
    change.own.credits += leg.amount;  // a pending refund counts only when it is captured
    return;
  }
  change.own.debits += leg.amount;
  change.held += leg.held;
  change.released += leg.released;
}

}  // namespace paxledger
