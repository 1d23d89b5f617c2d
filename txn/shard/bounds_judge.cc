// Closed periods and limits on spending, and the figures that a refusal keeps (corrections.md rules 1, 8, 10 and 11).
#include <optional>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "base/planted.h"
#include "ledger/checks.h"
#include "ledger/spending.h"
#include "txn/shard/body_judge.h"
#include "txn/shard/current_windows.h"

namespace paxledger {
namespace {

WideAmount Spent(const OwnLegs& own, Side side) {
  WideAmount sum = side == Side::kDebit ? own.debits : own.credits;
  sum.Add(side == Side::kDebit ? own.held_debits : own.held_credits);
  return sum;
}

std::optional<Side> SideAtFault(Outcome refusal, const Account* debit) {
  if (refusal == Outcome::kDebitAccountNotFound || refusal == Outcome::kInsufficientFunds)
    return Side::kDebit;
  if (refusal == Outcome::kCreditAccountNotFound || refusal == Outcome::kCreditLimitExceeded)
    return Side::kCredit;
  if (refusal == Outcome::kAccountClosed)
    return debit != nullptr && debit->closed ? Side::kDebit : Side::kCredit;
  if (refusal == Outcome::kAccountFrozen)
    return debit != nullptr && IsFrozen(*debit, Side::kDebit) ? Side::kDebit : Side::kCredit;
  return std::nullopt;
}

}  // namespace

void BodyJudge::Refuse(const CommandView& command, size_t i, Outcome refusal, Verdict* verdict) const {
  verdict->kind = VoteKind::kRefused;
  verdict->refusal = refusal;
  verdict->transfer = static_cast<uint32_t>(i);
  verdict->figures = {};
  // A ledger that asks for nothing new is written as every release reads it.
  if (refusal <= Outcome::kNotPosted && !state_.rules.Of(command.ledger).rules.search.refused) return;
  const TransferAt& at = located_[i];
  RefusalFigures& figures = verdict->figures.Edit();
  figures.at = at_;
  figures.side = SideAtFault(refusal, at.debit.account == nullptr ? nullptr : &at.debit.account->account);
  if (refusal != Outcome::kInsufficientFunds && refusal != Outcome::kCreditLimitExceeded) return;
  const Side side = refusal == Outcome::kInsufficientFunds ? Side::kDebit : Side::kCredit;
  const CachedAccount* account = at.On(side).account;
  if (account == nullptr) return;
  figures.bound = Bound::kOverdraft;
  figures.limit = account->account.spec.overdraft;
  figures.left = RoomAtBest(account->account, *account->own, side);
}

bool BodyJudge::JudgeDate(const CommandView& command, size_t i, Verdict* verdict) const {
  const TransferView& transfer = command.body.transfers[i];
  if (transfer.effective_at_us == 0 && !transfer.extras->effective_on.has_value()) return true;
  if (Bug("period.counterpart_not_gated") && located_[i].debit.account == nullptr) return true;
  for (std::string_view ledger :
       {command.ledger, DebitLedger(transfer, command.ledger), CreditLedger(transfer, command.ledger)}) {
    const LedgerRules& rules = state_.rules.Of(ledger).rules;
    if (!rules.closed_through.has_value() || NamedDate(transfer, rules.calendar) > rules.closed_through)
      continue;
    Refuse(command, i, Outcome::kPeriodClosed, verdict);
    verdict->figures.Edit().bound = Bound::kPeriod;
    verdict->figures.Edit().closed_through = *rules.closed_through;
    return false;
  }
  return true;
}

void BodyJudge::JudgeLowBalances(const CommandView& command, Verdict* verdict) {
  std::vector<CachedAccount*> watched;
  for (size_t i = 0; i < located_.size(); ++i) {
    const TransferView& transfer = command.body.transfers[i];
    if (transfer.kind == TransferKind::kHold || IsAboutPlan(transfer.kind)) continue;
    const Amount amount = LegOf(command, i, *verdict).amount;
    for (const Side side : {Side::kDebit, Side::kCredit}) {
      CachedAccount* account = located_[i].On(side).account;
      if (account == nullptr || !account->account.spec.extras->low_balance.has_value()) continue;
      (side == Side::kDebit ? account->own.Edit().debits : account->own.Edit().credits).Add(amount);
      watched.push_back(account);
    }
  }
  for (CachedAccount* account : watched) {
    if (LowBalanceDependsOnOrder(account->account, *std::exchange(account->own, {})))
      verdict->BlockOn(account);
  }
}

bool BodyJudge::Spends(const TransferView& transfer, const CachedAccount* account, Side side) {
  if (account == nullptr || !account->account.spec.extras->spending.any()) return false;
  if (SettlesNothing(transfer)) return false;
  if (transfer.extras->advice && !Bug("advice.counts_as_spending")) return false;
  if (Bug("limit.by_effective_date") && transfer.extras->effective_on.has_value()) return false;
  // Of a capture or an adjustment, only the increase is asked about.
  const bool pays = transfer.kind <= TransferKind::kPost || transfer.kind == TransferKind::kAdjust;
  return SpendingSide(account->account) == side && pays && transfer.extras->payment.empty();
}

void BodyJudge::JudgeForced(const TransferView& transfer, CachedAccount* account, const OwnLegs& own,
                            Side side, Verdict* verdict) const {
  if (account == nullptr) return;
  const Account& now = account->account;
  if (JudgeLimit(now, own, side) != Judgement::kHolds &&
      (side == Side::kDebit ? now.debits_in_doubt : now.credits_in_doubt) != 0)
    verdict->BlockOn(account);
  if (!Spends(transfer, account, side)) return;
  const SpendingWindows windows = CurrentWindows(state_, *account, at_);
  if (windows.day.in_doubt != 0 || windows.month.in_doubt != 0) verdict->BlockOn(account);
}

SumsBySide BodyJudge::StillCovered(const CommandView& command) const {
  const bool counts_whole_order = IsActive(Feature::kOrderChecks, state_.level);
  SumsBySide covered;
  const auto add = [&covered](const FollowUp& hold, const WideAmount& amount) {
    covered[{hold.debit_account, Side::kDebit}].Add(amount);
    covered[{hold.credit_account, Side::kCredit}].Add(amount);
  };
  std::set<std::string_view> changed;
  for (const TransferView& transfer : command.body.transfers) {
    changed.insert(transfer.of);
    const FollowUp* hold = state_.follow_ups.Find(KeyOf(command.ledger, transfer.of));
    if (hold == nullptr) continue;
    if (counts_whole_order) add(*hold, hold->posted);
    if (transfer.kind == TransferKind::kVoid) continue;
    const bool keeps_all = transfer.amount == 0 || (counts_whole_order && transfer.keeps_rest);
    add(*hold, keeps_all ? hold->remaining : std::min(transfer.amount, hold->remaining));
  }
  if (!counts_whole_order) return covered;
  // The guards name the order's other legs, and have their current amounts even if this shard's row lags.
  for (const Guard& guard : command.body.derived->guards) {
    if (changed.contains(guard.id) ||
        (guard.of != Guard::Of::kTransfer && IsActive(Feature::kOrderTerms, state_.level)))
      continue;
    if (const FollowUp* hold = state_.follow_ups.Find(KeyOf(command.ledger, guard.id)))
      add(*hold, WideAmount(guard.left) + guard.used);
  }
  return covered;
}

bool BodyJudge::JudgeSpendingOf(const CommandView& command, size_t i, Amount amount, Verdict* verdict) const {
  for (Side side : {Side::kDebit, Side::kCredit}) {
    CachedAccount* account = located_[i].On(side).account;
    if (!Spends(command.body.transfers[i], account, side)) continue;
    SpendingJudgement judged =
        JudgeSpending(account->account.spec.extras->spending, CurrentWindows(state_, *account, at_),
                      Spent(*account->own, side), amount);
    const std::optional<Amount>& cap = account->account.spec.extras->spending.payment;
    if (cap.has_value() && ChangesHold(command.body.transfers[i].kind)) {
      // The limit for one payment also covers what was held before the increase.
      SpendingLimits alone;
      alone.payment = cap;
      if (!verdict->covered.has_value()) verdict->covered = StillCovered(command);
      const WideAmount covered = (*verdict->covered)[{account->key, side}];
      const SpendingJudgement whole = JudgeSpending(alone, {}, Spent(*account->own, side) + covered, amount);
      if (whole.judgement == Judgement::kFails) judged = whole;
    }
    if (judged.judgement == Judgement::kInDoubt) verdict->BlockOn(account);
    if (judged.judgement != Judgement::kFails) continue;
    Refuse(command, i, Outcome::kSpendingLimitExceeded, verdict);
    judged.figures.at = at_;
    judged.figures.side = side;
    verdict->figures = Boxed(judged.figures);
    return false;
  }
  return true;
}

}  // namespace paxledger
