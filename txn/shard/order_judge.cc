// The guards of derived transactions, and the limits that apply to a transaction's net (orders.md rules 1, 4 and 12).
#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/mark.h"
#include "base/planted.h"
#include "ledger/checks.h"
#include "ledger/payments/order_terms.h"
#include "ledger/transfer_type.h"
#include "txn/shard/body_judge.h"

namespace paxledger {
namespace {

size_t IndexOf(Side side) { return static_cast<size_t>(side); }
Side Opposite(Side side) { return side == Side::kDebit ? Side::kCredit : Side::kDebit; }
WideAmount Excess(const WideAmount& of, const WideAmount& over) {
  return of > over ? of - over : WideAmount{};
}

bool IsAsGuarded(const FollowUp* row, const Guard& guard) {
  if (row == nullptr) return guard.status == 0;
  if (guard.of == Guard::Of::kExpiry) return guard.left == static_cast<Amount>(row->expires_at.value);
  if (guard.of == Guard::Of::kLastChange) return guard.left == FingerprintOfChange(row->last);
  return guard.status == static_cast<uint8_t>(row->status) && guard.left == row->remaining &&
         guard.used == row->posted;
}

bool IsAsGuarded(const CachedAccount* account, const Guard& guard) {
  if (account == nullptr) return guard.status == 0;
  if (guard.of == Guard::Of::kOverdraft) return guard.left == DebitOverdraftOf(account->account);
  const Amount found = guard.of == Guard::Of::kDeficit
                           ? DeficitOf(account->account)
                           : std::min(AvailableToDebit(account->account), guard.used);
  return guard.status == 1 && guard.left == found;
}

}  // namespace

/// The legs of one order on one account.
struct BodyJudge::AccountFlow {
  struct OfSide {
    WideAmount held_before;
    WideAmount held_after;
    WideAmount posted;
    std::optional<size_t> first;  // transfer of the body
  };
  CachedAccount* account = nullptr;
  size_t first = 0;
  std::array<OfSide, 2> sides{};

  const OfSide& On(Side side) const { return sides[IndexOf(side)]; }
  WideAmount NetBefore(Side side) const {
    return Excess(On(side).held_before, On(Opposite(side)).held_before);
  }
  WideAmount NetAfter(Side side) const { return Excess(On(side).held_after, On(Opposite(side)).held_after); }
};

bool BodyJudge::JudgeGuards(const CommandView& command, Verdict* verdict) {
  if (Bug("order.guards_ignored")) return true;
  for (const Guard& guard : command.body.derived->guards) {
    if (guard.shard != state_.shard || guard.of == Guard::Of::kSetShare) continue;
    const std::string key = KeyOf(command.ledger, guard.id);
    if (guard.of == Guard::Of::kTransfer || guard.of == Guard::Of::kExpiry ||
        guard.of == Guard::Of::kLastChange) {
      if (!BlockByClaimantOrOwn(key, verdict) && !IsAsGuarded(state_.follow_ups.Find(key), guard))
        verdict->Block(nullptr);
      continue;
    }
    CachedAccount* account = state_.accounts.Find(key);
    if (const OpenTry* opener = state_.tries.Opener(key)) {
      verdict->Block(opener);
    } else if (account != nullptr && (AnythingInDoubt(account->account) || Kept(*account))) {
      verdict->BlockOn(account);
    } else if (!IsAsGuarded(account, guard)) {
      verdict->Block(nullptr);
    } else if (account != nullptr) {
      guarded_.push_back(account);
    }
  }
  if (verdict->kind == VoteKind::kBlocked) Mark("order.guard_failed");
  return verdict->kind != VoteKind::kBlocked;
}

void BodyJudge::JudgeMaxAmount(const CommandView& command, Verdict* verdict) const {
  const std::optional<Amount>& max = command.body.submission->max_amount;
  for (size_t i = 0; max.has_value() && i < located_.size(); ++i) {
    const Leg leg = LegOf(command, i, *verdict);
    if (leg.amount + leg.held > *max && !MayCaptureLate(command.body.transfers[i]))
      return verdict->Block(nullptr);
  }
}

bool BodyJudge::PassesOnNet(const CommandView& command, CachedAccount* account, const OwnLegs& own, Side side,
                            Verdict* verdict) {
  if (account == nullptr || JudgeLimit(account->account, own, side) == Judgement::kHolds) return false;
  if (verdict->whole.empty()) {
    for (size_t i = 0; i < located_.size(); ++i) {
      const TransferView& transfer = command.body.transfers[i];
      const bool posts = MovesMoney(TypeOfTransfer(transfer));
      OwnLegs& debit = verdict->whole[located_[i].debit.account];
      OwnLegs& credit = verdict->whole[located_[i].credit.account];
      (posts ? debit.debits : debit.held_debits).Add(transfer.amount);
      (posts ? credit.credits : credit.held_credits).Add(transfer.amount);
    }
  }
  const OwnLegs& whole = verdict->whole[account];
  const bool debit = side == Side::kDebit;
  const WideAmount spent = debit ? whole.debits + whole.held_debits : whole.credits + whole.held_credits;
  const WideAmount earned = debit ? whole.credits : whole.debits;
  if (IsPart(command.body.transfers.front())) {
    const Judgement net = spent <= earned ? Judgement::kHolds : JudgeLimit(account->account, whole, side);
    if (net == Judgement::kInDoubt) verdict->BlockOn(account);
    return net != Judgement::kFails;
  }
  if (spent >= earned || JudgeLimit(account->account, {}, side) == Judgement::kHolds) return false;
  // The account must be beyond its limit when the transaction takes effect, which needs its exact balance.
  if (AnythingInDoubt(account->account)) {
    verdict->BlockOn(account);
  } else if (std::ranges::count(guarded_, account) == 0) {
    guarded_.push_back(account);
  }
  return true;
}

std::vector<BodyJudge::AccountFlow> BodyJudge::FlowsOf(const CommandView& command, const Verdict& verdict) {
  std::vector<AccountFlow> flows;
  std::map<std::string_view, size_t> numbers;  // by the account's key
  for (size_t i = 0; i < located_.size(); ++i) {
    for (const Side side : {Side::kDebit, Side::kCredit}) {
      CachedAccount* account = located_[i].On(side).account;
      if (account != nullptr && numbers.emplace(account->key, flows.size()).second)
        flows.push_back({account, i});
    }
  }
  const TransferView& first = command.body.transfers.front();
  const bool changes = ChangesHold(first.kind);
  for (const FollowUp& hold :
       changes ? state_.follow_ups.OpenLegs(KeyOf(command.ledger, TransactionPart(first.of)))
               : std::vector<FollowUp>()) {
    for (const Side side : {Side::kDebit, Side::kCredit}) {
      const auto number = numbers.find(side == Side::kDebit ? hold.debit_account : hold.credit_account);
      if (number == numbers.end() || !hold.as_one) continue;
      AccountFlow::OfSide& sums = flows[number->second].sides[IndexOf(side)];
      sums.held_before.Add(hold.remaining);
      sums.held_after.Add(hold.remaining);
    }
  }
  for (size_t i = 0; i < located_.size(); ++i) {
    const Leg leg = LegOf(command, i, verdict);
    for (const Side side : {Side::kDebit, Side::kCredit}) {
      const CachedAccount* account = located_[i].On(side).account;
      if (account == nullptr) continue;
      AccountFlow::OfSide& sums = flows[numbers[account->key]].sides[IndexOf(side)];
      sums.held_after = Excess(sums.held_after + leg.held, leg.released);
      sums.posted.Add(leg.amount);
      sums.first = sums.first.value_or(i);
    }
  }
  return flows;
}

void BodyJudge::JudgeNets(const CommandView& command, Verdict* verdict) {
  if (verdict->kind != VoteKind::kPrepared) return;  // the changes of some legs may not be known
  for (const AccountFlow& flow : FlowsOf(command, *verdict)) {
    for (const Side side : {Side::kDebit, Side::kCredit}) {
      JudgeNet(command, flow, side, verdict);
      if (verdict->kind == VoteKind::kRefused) return;
    }
  }
}

void BodyJudge::JudgeNet(const CommandView& command, const AccountFlow& flow, Side side, Verdict* verdict) {
  CachedAccount& account = *flow.account;
  const bool debit = side == Side::kDebit;
  const size_t transfer = flow.On(side).first.value_or(flow.first);
  // By how much the side's posted and pending totals grow together.
  const WideAmount spent = Excess(flow.On(side).posted + flow.NetAfter(side), flow.NetBefore(side));
  const WideAmount earned = flow.On(Opposite(side)).posted;
  const OwnLegs own{debit ? spent : earned, debit ? earned : spent, {}, {}};
  const Judgement overflow =
      spent == WideAmount{} ? Judgement::kHolds : JudgeOverflow(account.account, own, side);
  if (overflow == Judgement::kFails) return Refuse(command, transfer, Outcome::kAmountOverflow, verdict);
  // What leaves the account no less room than it has needs no check, so a hold can always be captured.
  const Judgement limit = spent <= earned ? Judgement::kHolds : JudgeLimit(account.account, own, side);
  const bool forced = command.body.transfers[transfer].extras->force;
  if (limit == Judgement::kFails && !forced) {
    (debit ? account.own.Edit().credits : account.own.Edit().debits) = earned;  // for the figures
    Refuse(command, transfer, debit ? Outcome::kInsufficientFunds : Outcome::kCreditLimitExceeded, verdict);
    account.own = {};
    return;
  }
  const Amount in_doubt = debit ? account.account.debits_in_doubt : account.account.credits_in_doubt;
  if (overflow == Judgement::kInDoubt || (limit != Judgement::kHolds && (!forced || in_doubt != 0)))
    verdict->BlockOn(&account);
  const WideAmount before = flow.NetBefore(side);
  const WideAmount after = flow.NetAfter(side);
  if (before != after)
    verdict->nets.push_back({&account, side, Excess(after, before).low, Excess(before, after).low});
}

void BodyJudge::ReserveNets(const Verdict& verdict, Booking* booking) const {
  for (Verdict::NetChange net : verdict.nets) {
    for (ReservedLeg& reserved : booking->legs) {
      if (reserved.account != net.account || reserved.leg.side != net.side || !reserved.leg.netted) continue;
      reserved.leg.covered = std::min(reserved.leg.amount, net.released);
      net.released -= reserved.leg.covered;
    }
    // The net of several legs may be more than one leg can have.
    while (net.held != 0 || net.released != 0) {
      const Leg leg{net.side, 0, std::min(net.held, kTransferAmountMax),
                    std::min(net.released, kTransferAmountMax)};
      booking->legs.push_back({net.account, state_.shard, 0, leg, false, {}});
      net.held -= leg.held;
      net.released -= leg.released;
    }
  }
}

}  // namespace paxledger
