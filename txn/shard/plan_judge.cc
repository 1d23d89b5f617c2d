// Plans: money that moves on a later day (corrections.md rules 6 and 7). The shard of the debit account keeps the row, and alone decides.
#include <algorithm>
#include <string>
#include <utility>

#include "base/mark.h"
#include "base/planted.h"
#include "ledger/checks.h"
#include "txn/shard/body_judge.h"
#include "txn/shard/plan_times.h"

namespace paxledger {

// Only what no later day mends is refused now.
void BodyJudge::JudgePlan(const CommandView& command, Verdict* verdict) {
  const TransferView& transfer = command.body.transfers.front();
  const TransferJudgement judged = JudgeTransfer(Localize(command, 0));
  if (judged.judgement == Judgement::kFails && judged.refusal <= Outcome::kAccountClosed)
    return Refuse(command, 0, judged.refusal, verdict);
  if (judged.judgement == Judgement::kInDoubt && !judged.debit_in_doubt && !judged.credit_in_doubt)
    return verdict->Block(nullptr);  // the asset is not known
  for (const Side side : {Side::kDebit, Side::kCredit}) {
    const CachedAccount* account = located_.front().On(side).account;
    if (account != nullptr && state_.fences.On(account->key).BlockPlans(at_)) return verdict->Block(nullptr);
  }
  if (located_.front().debit.account == nullptr) return;
  const Calendar& calendar = state_.rules.Of(DebitLedger(transfer, command.ledger)).rules.calendar;
  const Date day = transfer.extras->execute_on.value_or(kDateMin);
  if (at_ >= calendar.EndOf(day)) return Refuse(command, 0, Outcome::kDayIsOver, verdict);
  Claim claim = ClaimOfOwn(command, 0);
  const PlanTries::Days days{day, transfer.extras->retry_until.value_or(day)};
  claim.plan = PlanTimes(calendar, days);
  if (state_.strict()) claim.plan.days = days;
  verdict->claims.push_back(std::move(claim));
}

// Of a payment that carries a plan out, and of a plan that is given up: one of them in doubt blocks the other.
bool BodyJudge::ClaimPlan(const CommandView& command, Verdict* verdict) {
  const TransferView& transfer = command.body.transfers.front();
  if (!Here(located_.front().debit)) return true;
  const bool cancels = transfer.kind == TransferKind::kCancel;
  const std::string key =
      KeyOf(command.ledger, cancels ? transfer.of : std::string_view(transfer.extras->plan));
  if (!cancels && Bug("plan.id_by_node")) return true;
  if (BlockByClaimantOrOwn(key, verdict)) return false;
  const FollowUp* row = state_.follow_ups.Find(key);
  if (row == nullptr || row->status != FollowUpStatus::kPlanned) {
    const bool is_plan = row != nullptr && row->plan.due_at != LogTime{};
    Refuse(command, 0, is_plan ? Outcome::kAlreadyResolved : Outcome::kNotPending, verdict);
    return false;
  }
  Claim claim{transfer.kind, 0, key, 0, 0, {}, {}, {}};
  claim.plan.tries = transfer.extras->plan_try;
  if (!cancels && state_.strict() && at_ >= row->plan.until && !Bug("plan.paid_late")) {
    Mark("plan.too_late");
    verdict->claims.push_back(std::move(claim));  // so that the plan lapses
    Refuse(command, 0, Outcome::kDayIsOver, verdict);
    return false;
  }
  if (!cancels && at_ < row->plan.TimeOfTry(claim.plan.tries)) {
    Mark("plan.too_early");
    verdict->Block(nullptr);  // not yet, which is no refusal
    return false;
  }
  verdict->claims.push_back(std::move(claim));
  return true;
}

}  // namespace paxledger
