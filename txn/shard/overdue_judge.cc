// A hold that has timed out counts against no transfer (transactions.md rule 23).
#include <algorithm>

#include "base/mark.h"
#include "ledger/checks.h"
#include "txn/shard/body_judge.h"

namespace paxledger {

std::vector<std::pair<const CachedAccount*, Side>> BodyJudge::SidesThatCount(const CommandView& command,
                                                                             const Verdict& verdict) const {
  using enum Outcome;
  const Outcome outcome = verdict.kind == VoteKind::kRefused ? verdict.refusal : kCommitted;
  const TransferView& transfer = command.body.transfers[verdict.transfer];
  const TransferAt& at = located_[verdict.transfer];
  // A pending refund takes from what can be refunded.
  if (outcome == kRefundExceedsPayment || outcome == kAlreadyReversed)
    return {{at.credit.account, Side::kCredit}};
  std::vector<std::pair<const CachedAccount*, Side>> sides;
  const bool lacks_room =
      outcome == kInsufficientFunds || outcome == kCreditLimitExceeded || outcome == kSpendingLimitExceeded;
  if (!lacks_room && outcome != kCommitted && outcome != kConditionFailed) return sides;
  const bool takes_less = transfer.amount_mode == AmountMode::kUpTo && verdict.amount < transfer.amount;
  for (const Side side : {Side::kDebit, Side::kCredit}) {
    for (const ConditionAt& condition : conditions_) sides.emplace_back(condition.side.account, side);
    const CachedAccount* account = at.On(side).account;
    if (account == nullptr || !(lacks_room || takes_less)) continue;
    const bool is_bounded = Limits(account->account.spec.limit, side) ||
                            (side == Side::kDebit && transfer.extras->min_balance.has_value());
    if (outcome == (side == Side::kDebit ? kInsufficientFunds : kCreditLimitExceeded) ||
        (takes_less && is_bounded) || Spends(transfer, account, side))
      sides.emplace_back(account, side);
  }
  for (const CachedAccount* source : guarded_) sides.emplace_back(source, Side::kDebit);
  return sides;
}

void BodyJudge::JudgeOverdueHolds(const CommandView& command, Verdict* verdict) {
  const Submission& submission = *command.body.submission;
  if (verdict->kind == VoteKind::kBlocked || !state_.follow_ups.stores_indexes() ||
      submission.ignores_expiry || command.body.transfers.front().kind == TransferKind::kExpire)
    return;
  const LogTime until =
      submission.overdue_until_us == 0 ? at_ : std::min(at_, LogTime{submission.overdue_until_us});
  bool waits = false;
  for (const auto& [account, side] : SidesThatCount(command, *verdict)) {
    if (account != nullptr && state_.follow_ups.holds().RequestOverdue(account->key, side, until))
      waits = true;
  }
  if (!waits) return;
  Mark("txn.blocked_by_overdue_hold");
  verdict->Block(nullptr);
  verdict->refusal = Outcome::kCommitted;
  verdict->transfer = 0;
  verdict->figures = {};
}

}  // namespace paxledger
