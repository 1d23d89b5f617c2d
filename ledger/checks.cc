#include "ledger/checks.h"

#include <algorithm>

#include "base/planted.h"

namespace paxledger {
namespace {

// Both sides of "spent must not exceed earned plus overdraft", from the view of the side that the limit holds
// back. Pending amounts count as spent, and are not earned yet.
struct Interval {
  Amount posted, pending, in_doubt;
  HoldsInDoubt holds;
  WideAmount own, own_held;
};

Interval Of(const Account& a, const OwnLegs& own, Side side) {
  switch (side) {
    case Side::kDebit:
      return {a.totals.debits_posted,
              a.totals.debits_pending,
              a.debits_in_doubt,
              a.doubt->debit_holds,
              own.debits,
              own.held_debits};
    case Side::kCredit:
      return {a.totals.credits_posted,
              a.totals.credits_pending,
              a.credits_in_doubt,
              a.doubt->credit_holds,
              own.credits,
              own.held_credits};
  }
  return {};
}

// With the holds that are being given up in doubt taken for released.
WideAmount SpentAtBest(const Interval& spent) {
  WideAmount sum = spent.own;
  sum.Add(spent.own_held);
  sum.Add(spent.posted);
  sum.Add(spent.pending - spent.holds.freed);
  return sum;
}

WideAmount SpentAtWorst(const Interval& spent, Amount reserved) {
  WideAmount sum = spent.own;
  sum.Add(spent.own_held);
  sum.Add(spent.posted);
  sum.Add(spent.pending);
  if (!Bug("txn.reservations_not_counted")) sum.Add(reserved);
  return sum;
}

WideAmount EarnedAtWorst(const Account& account, const Interval& earned) {
  WideAmount sum = earned.own;
  sum.Add(earned.posted);
  sum.Add(account.spec.overdraft);
  return sum;
}

WideAmount EarnedAtBest(const Account& account, const Interval& earned) {
  WideAmount sum = EarnedAtWorst(account, earned);
  sum.Add(earned.in_doubt - earned.holds.held);
  sum.Add(earned.holds.posted);
  return sum;
}

Side Other(Side side) { return side == Side::kDebit ? Side::kCredit : Side::kDebit; }

}  // namespace

bool Limits(LimitRule limit, Side side) {
  switch (limit) {
    case LimitRule::kNone:
      return false;
    case LimitRule::kDebitsMustNotExceedCredits:
      return side == Side::kDebit;
    case LimitRule::kCreditsMustNotExceedDebits:
      return side == Side::kCredit;
  }
  return false;
}

bool IsFrozen(const Account& account, Side side) {
  switch (account.frozen) {
    case Frozen::kNone:
      return false;
    case Frozen::kDebits:
      return side == Side::kDebit;
    case Frozen::kCredits:
      return side == Side::kCredit;
    case Frozen::kBoth:
      return true;
  }
  return false;
}

namespace {

TransferJudgement Fails(Outcome refusal) { return {Judgement::kFails, refusal, false, false}; }

bool AssetDiffers(const LocalTransfer& t) {
  const Account* debit = t.debit.account;
  const Account* credit = t.credit.account;
  if (debit != nullptr && credit != nullptr && debit->spec.asset != credit->spec.asset) return true;
  if (t.asset.empty()) return false;
  return (debit != nullptr && debit->spec.asset != t.asset) ||
         (credit != nullptr && credit->spec.asset != t.asset);
}

}  // namespace

Judgement JudgeLimit(const Account& account, const OwnLegs& own, Side side) {
  if (!Limits(account.spec.limit, side)) return Judgement::kHolds;
  const Interval spent = Of(account, own, side);
  const Interval earned = Of(account, own, Other(side));
  if (SpentAtWorst(spent, ReservedInDoubt(account, side)) <= EarnedAtWorst(account, earned))
    return Judgement::kHolds;
  return SpentAtBest(spent) <= EarnedAtBest(account, earned) ? Judgement::kInDoubt : Judgement::kFails;
}

Amount RoomAtBest(const Account& account, const OwnLegs& own, Side side) {
  const WideAmount spent = SpentAtBest(Of(account, own, side));
  const WideAmount earned = EarnedAtBest(account, Of(account, own, Other(side)));
  WideAmount far = spent;
  far.Add(kTransferAmountMax);
  if (earned <= spent) return 0;
  return earned >= far ? kTransferAmountMax : earned.low - spent.low;
}

Judgement JudgeOverflow(const Account& account, const OwnLegs& own, Side side) {
  const Interval moved = Of(account, own, side);
  const WideAmount best = SpentAtBest(moved);
  if (best.high != 0) return Judgement::kFails;
  WideAmount worst = best;
  worst.Add(moved.holds.freed);
  worst.Add(moved.in_doubt);
  return worst.high == 0 ? Judgement::kHolds : Judgement::kInDoubt;
}

Amount RoomFor(const Account& account, Side side, Amount wanted) {
  const Interval spent = Of(account, {}, side);
  // Neither sum overflows: both were judged before they were posted.
  const Amount room = ~Amount{0} - (spent.posted + spent.pending);
  Amount most = std::min(wanted, room);
  if (!Limits(account.spec.limit, side)) return most;
  const WideAmount earned = EarnedAtWorst(account, Of(account, {}, Other(side)));
  const WideAmount gone = SpentAtBest(spent);
  if (earned <= gone) return 0;
  const WideAmount all = [&] {
    WideAmount sum = gone;
    sum.Add(most);
    return sum;
  }();
  return all <= earned ? most : earned.low - gone.low;  // modulo 2^128, as the difference is below `most`
}

Amount AvailableToDebit(const Account& account) {
  const Totals& totals = account.totals;
  return totals.credits_posted -
         std::min(totals.credits_posted, totals.debits_posted + totals.debits_pending);
}

Amount DebitOverdraftOf(const Account& account) {
  return Limits(account.spec.limit, Side::kDebit) ? account.spec.overdraft : 0;
}

Amount DeficitOf(const Account& account) {
  const Amount debits = account.totals.debits_posted + account.totals.debits_pending;
  return debits - std::min(debits, account.totals.credits_posted);
}

bool HoldsOf(const Account& account, const OwnLegs& own, BalanceKind figure, Comparison comparison,
             Amount amount) {
  const Side normal = account.spec.normal_side;
  const Interval up = Of(account, own, normal);
  const Interval down = Of(account, own, Other(normal));
  WideAmount there = up.own;
  there.Add(up.posted);
  WideAmount gone = down.own;
  gone.Add(down.posted);
  if (figure == BalanceKind::kAvailable) {
    gone.Add(down.pending);
    gone.Add(down.own_held);
  }
  gone.Add(amount);  // so that a negative balance needs no sign
  switch (comparison) {
    case Comparison::kAtLeast:
      return there >= gone;
    case Comparison::kAtMost:
      return there <= gone;
  }
  return false;
}

bool IsLow(const Account& account) {
  const std::optional<Amount>& threshold = account.spec.extras->low_balance;
  return threshold.has_value() &&
         !HoldsOf(account, {}, BalanceKind::kBalance, Comparison::kAtLeast, *threshold);
}

bool LowBalanceDependsOnOrder(const Account& account, const OwnLegs& own) {
  const std::optional<Amount>& threshold = account.spec.extras->low_balance;
  if (!threshold.has_value() || own.debits + own.credits == WideAmount{}) return false;
  const auto postings = [](Amount in_doubt, const HoldsInDoubt& holds) {
    return WideAmount(in_doubt - holds.held) + holds.posted;
  };
  const WideAmount debits = postings(account.debits_in_doubt, account.doubt->debit_holds);
  const WideAmount credits = postings(account.credits_in_doubt, account.doubt->credit_holds);
  if (debits + credits == WideAmount{}) return false;
  const auto reaches = [&](const OwnLegs& legs) {
    return HoldsOf(account, legs, BalanceKind::kBalance, Comparison::kAtLeast, *threshold);
  };
  return reaches({own.debits + debits, {}, {}, {}}) != reaches({{}, own.credits + credits, {}, {}});
}

Outcome JudgeSettings(const Account& account, const AccountSettings& settings, NewLimit new_limit) {
  const Totals& totals = account.totals;
  const bool empty = totals.debits_posted == totals.credits_posted && totals.debits_pending == 0 &&
                     totals.credits_pending == 0;
  if (settings.closed && !empty) return Outcome::kAccountNotEmpty;
  if (new_limit == NewLimit::kForced) return Outcome::kCommitted;
  // An account that a forced transfer took beyond its limit can still be changed, unless the limit gets stricter.
  if (settings.limit == account.spec.limit && settings.overdraft >= account.spec.overdraft)
    return Outcome::kCommitted;
  Account changed = account;
  changed.spec.limit = settings.limit;
  changed.spec.overdraft = settings.overdraft;
  if (JudgeLimit(changed, {}, Side::kDebit) != Judgement::kHolds) return Outcome::kInsufficientFunds;
  if (JudgeLimit(changed, {}, Side::kCredit) != Judgement::kHolds) return Outcome::kCreditLimitExceeded;
  return Outcome::kCommitted;
}

TransferJudgement JudgeTransfer(const LocalTransfer& t) {
  if (t.same_account && t.debit.here) return Fails(Outcome::kSameAccount);
  if (t.debit.here && t.debit.account == nullptr) return Fails(Outcome::kDebitAccountNotFound);
  if (t.credit.here && t.credit.account == nullptr) return Fails(Outcome::kCreditAccountNotFound);
  const Account* debit = t.debit.account;
  const Account* credit = t.credit.account;
  if (AssetDiffers(t)) return Fails(Outcome::kAssetMismatch);
  // A refusal by a later rule could hide a mismatch that only the other shard can see.
  if (t.asset.empty() && (debit == nullptr) != (credit == nullptr))
    return {Judgement::kInDoubt, {}, false, false};
  if ((debit != nullptr && debit->closed) || (credit != nullptr && credit->closed)) {
    return Fails(Outcome::kAccountClosed);
  }
  const bool is_frozen = (debit != nullptr && IsFrozen(*debit, Side::kDebit)) ||
                         (credit != nullptr && IsFrozen(*credit, Side::kCredit));
  if (is_frozen && !t.passes_freezes) return Fails(Outcome::kAccountFrozen);
  if (t.conditions == Judgement::kFails) return Fails(Outcome::kConditionFailed);
  TransferJudgement result;
  result.judgement = t.conditions;
  auto judge = [&result](Judgement judgement, Outcome refusal, bool* in_doubt) {
    if (judgement == Judgement::kFails && result.judgement != Judgement::kFails) {
      result.judgement = Judgement::kFails;
      result.refusal = refusal;
    } else if (judgement == Judgement::kInDoubt) {
      if (result.judgement == Judgement::kHolds) result.judgement = Judgement::kInDoubt;
      *in_doubt = true;
    }
  };
  if (debit != nullptr && !t.skips_limits && !t.debit.passes_on_net) {
    judge(JudgeLimit(*debit, t.debit.own, Side::kDebit), Outcome::kInsufficientFunds, &result.debit_in_doubt);
  }
  if (credit != nullptr && !t.skips_limits && !t.credit.passes_on_net) {
    judge(JudgeLimit(*credit, t.credit.own, Side::kCredit), Outcome::kCreditLimitExceeded,
          &result.credit_in_doubt);
  }
  if (debit != nullptr) {
    judge(JudgeOverflow(*debit, t.debit.own, Side::kDebit), Outcome::kAmountOverflow, &result.debit_in_doubt);
  }
  if (credit != nullptr) {
    judge(JudgeOverflow(*credit, t.credit.own, Side::kCredit), Outcome::kAmountOverflow,
          &result.credit_in_doubt);
  }
  // Who needs the exact value of an account keeps it as it is until it is decided (rule 6).
  if (t.debit.kept) judge(Judgement::kInDoubt, {}, &result.debit_in_doubt);
  if (t.credit.kept) judge(Judgement::kInDoubt, {}, &result.credit_in_doubt);
  return result;
}

}  // namespace paxledger
