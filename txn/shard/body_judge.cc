#include "txn/shard/body_judge.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "base/mark.h"
#include "base/planted.h"
#include "ledger/checks.h"
#include "ledger/encoding.h"
#include "ledger/spending.h"
#include "txn/shard/current_windows.h"
#include "txn/shard/placement.h"
#include "txn/shard/tables/guard_claim.h"

namespace paxledger {
namespace {

/// Leg::exempt. What an advice takes from an ordinary hold was counted with that hold, and stays counted.
Amount ExemptPart(const TransferView& transfer, const Leg& leg, const CachedAccount* account) {
  if (!IsExemptFromSpending(transfer) || account == nullptr || SpendingSide(account->account) != leg.side)
    return 0;
  const bool was_counted = !transfer.extras->of_advice && transfer.extras->payment.empty();
  return leg.amount - (was_counted ? std::min(leg.amount, leg.released) : 0);
}

}  // namespace

// --- where the accounts are -----------------------------------------------------------------------------------------

BodyJudge::SideAt BodyJudge::LocateSide(const ResolvedAccount& account) {
  SideAt side{account.shard, nullptr, account.key.bytes};
  if (side.shard != state_.shard) return side;
  side.account = state_.accounts.Find(account.key, account.guess);
  lacks_account_ = lacks_account_ || side.account == nullptr;
  return side;
}

bool BodyJudge::Locate(const ResolvedCommand& resolved) {
  const CommandView& command = resolved.view;
  bool execute = command.kind == CommandKind::kExecute;
  auto takes_part = [&](ShardId shard) {
    if (execute) return shard == state_.shard;
    return std::binary_search(command.participants.begin(), command.participants.end(), shard);
  };
  if (!takes_part(state_.shard)) return false;
  bool home_votes =
      resolved.is_home || takes_part(ShardOfTransaction(command.ledger, command.id, state_.shards));
  if (!home_votes && !Bug("txn.home_not_participant")) return false;
  for (const Guard& guard : command.body.derived->guards) {
    if (!takes_part(guard.shard)) return false;
  }
  located_.clear();
  conditions_.clear();
  guarded_.clear();
  openings_.clear();
  lacks_account_ = false;
  auto next = resolved.accounts.begin();
  for (const TransferView& transfer : command.body.transfers) {
    for (const ConditionView& condition : transfer.conditions) {
      conditions_.push_back({located_.size(), &condition, LocateSide(*next++)});
      if (!takes_part(conditions_.back().side.shard)) return false;
    }
    TransferAt& at = located_.emplace_back();
    at.debit = LocateSide(*next++);
    at.credit = LocateSide(*next++);
    if (!takes_part(at.debit.shard) || !takes_part(at.credit.shard)) return false;
  }
  return true;
}

std::string BodyJudge::KeyOf(std::string_view ledger, std::string_view id) {
  std::string key;
  AppendLedgerKey(&key, ledger, id);
  return key;
}

// --- transfers ------------------------------------------------------------------------------------------------------

bool BodyJudge::Kept(const CachedAccount& account) const {
  const bool exact = account.exact > 0 && !Bug("txn.exact_value_not_kept");
  return exact || account.account.gate_until > at_ || state_.fences.On(account.key).BlockWrites(at_);
}

bool BodyJudge::LacksLineSums() const {
  if (state_.archive.archived_through() == LogIndex{}) return false;
  bool lacks = false;
  for (const TransferAt& at : located_) {
    for (const Side side : {Side::kDebit, Side::kCredit}) {
      const CachedAccount* account = at.On(side).account;
      if (account == nullptr || !account->account.spec.extras->spending.any()) continue;
      // It goes on, so that all missing sums become wanted at once.
      if (SpendingSide(account->account) == side && !CanCountWindows(state_, *account, at_)) lacks = true;
    }
  }
  return lacks;
}

Verdict BodyJudge::Judge(const CommandView& command, LogTime at) {
  at_ = at;
  Verdict verdict;
  const TransferView& first = command.body.transfers.front();
  if (command.expansion != 0 && !JudgeGuards(command, &verdict)) return verdict;
  if (lacks_account_ && !FindOpenings(command, &verdict)) return verdict;
  verdict.expansion = command.expansion;
  if (!command.decline.any() && LacksLineSums()) {
    verdict.Block(nullptr);
    return verdict;
  }
  if (command.decline.any()) {
    Refuse(command, command.decline.transfer, command.decline.reason, &verdict);
    const Derivation& derived = *command.body.derived;
    if (derived.action == TransferKind::kReverse && derived.total != 0 &&
        (verdict.refusal == Outcome::kAlreadyReversed || verdict.refusal == Outcome::kRefundExceedsPayment))
      verdict.figures =
          Boxed(RefusalFigures{at, std::nullopt, Bound::kRefund, derived.total, derived.left, {}, {}});
    // The balance of the last source is not why several sources fall short.
    if (command.body.derived.any() && verdict.figures->bound == Bound::kOverdraft)
      verdict.figures = Boxed(RefusalFigures{at, std::nullopt, Bound::kNone, 0, 0, {}, {}});
  } else if (ChangesHold(first.kind)) {
    JudgeHoldChanges(command, &verdict);
  } else if (first.amount_mode == AmountMode::kSettle) {
    JudgeSettlement(command, &verdict);
  } else if (first.kind == TransferKind::kPlan) {
    JudgePlan(command, &verdict);
  } else if (first.kind == TransferKind::kCancel) {
    ClaimPlan(command, &verdict);
  } else if (first.extras->plan.empty() || ClaimPlan(command, &verdict)) {
    JudgeTransfers(command, &verdict);
  }
  if (verdict.kind != VoteKind::kRefused && first.extras->as_one) JudgeNets(command, &verdict);
  if (verdict.kind == VoteKind::kPrepared) JudgeMaxAmount(command, &verdict);
  if (verdict.kind == VoteKind::kPrepared && state_.strict()) JudgeLowBalances(command, &verdict);
  if (state_.follow_ups.open_holds() != 0 && !Bug("txn.overdue_hold_declines"))
    JudgeOverdueHolds(command, &verdict);
  if (verdict.kind != VoteKind::kPrepared && first.extras->plan.empty()) verdict.claims.clear();
  if (command.body.derived.any() && command.body.transfers.size() > 1) {
    for (Claim& claim : verdict.claims) claim.terms.Edit().numbered = true;
  }
  if (verdict.kind == VoteKind::kPrepared && command.kind == CommandKind::kPrepare &&
      command.body.derived.any() && IsActive(Feature::kDeclaredOrders, state_.level) &&
      !Bug("order.guards_not_kept")) {
    std::set<std::string> claimed;
    for (const Claim& claim : verdict.claims) claimed.insert(claim.key);
    for (const Guard& guard : command.body.derived->guards) {
      if (guard.shard != state_.shard || guard.of != Guard::Of::kTransfer) continue;
      std::string key = KeyOf(command.ledger, guard.id);
      if (claimed.insert(key).second) verdict.claims.push_back(GuardClaim(std::move(key)));
    }
  }
  return verdict;
}

void BodyJudge::JudgeTransfers(const CommandView& command, Verdict* verdict) {
  const TransferView& first = command.body.transfers.front();
  const bool reverses_whole = first.kind == TransferKind::kReverse && !IsPart(first);
  // After a part the whole is refused for that, by the arbiter, and not because the part is missing from the balance.
  const FollowUp* row = reverses_whole ? state_.follow_ups.Find(KeyOf(command.ledger, first.of)) : nullptr;
  if (row != nullptr && row->held != 0 &&
      (row->status == FollowUpStatus::kRefunded || row->status == FollowUpStatus::kReversed))
    return Here(located_.front().credit) ? JudgeReversal(command, verdict) : verdict->Block(nullptr);
  for (size_t i = 0; i < located_.size() && verdict->kind != VoteKind::kRefused; ++i) {
    const TransferView& transfer = command.body.transfers[i];
    // What takes the amount that is there is judged as if it were nothing, and then given what fits.
    std::optional<Amount> amount = transfer.amount_mode == AmountMode::kUpTo ? 0 : transfer.amount;
    if (IsPart(transfer) || IsPendingRefund(transfer)) amount = ClaimPart(command, i, verdict);
    if (!amount.has_value()) continue;
    if (IsPart(transfer)) ClaimRestored(command, i, *amount, verdict);
    JudgeOne(command, i, *amount, verdict);
  }
  ForgetOwnLegs();
  if (verdict->kind == VoteKind::kPrepared && first.amount_mode == AmountMode::kUpTo)
    FindRoom(command, verdict);
  if (verdict->kind != VoteKind::kRefused && reverses_whole) JudgeReversal(command, verdict);
  if (verdict->kind == VoteKind::kBlocked && Bug("txn.blocked_as_refused"))
    Refuse(command, 0, Outcome::kInsufficientFunds, verdict);
}

LocalTransfer BodyJudge::Localize(const CommandView& command, size_t i) const {
  const TransferView& transfer = command.body.transfers[i];
  const TransferAt& at = located_[i];
  LocalTransfer local;
  local.same_account = transfer.debit_account == transfer.credit_account &&
                       DebitLedger(transfer, command.ledger) == CreditLedger(transfer, command.ledger);
  local.asset = transfer.asset;
  local.skips_limits = transfer.extras->force || transfer.extras->as_one || SettlesNothing(transfer);
  local.passes_freezes = transfer.extras->advice;
  // Where both accounts are here they are compared; else what the gateway read stands for the account
  // elsewhere.
  bool both_here = Here(at.debit) && Here(at.credit);
  if (local.asset.empty() && !both_here && !command.assets.empty()) local.asset = command.assets[i];
  const auto fill = [&](const SideAt& from, LocalSide* side) {
    side->here = from.account != nullptr || Here(from);
    if (from.account == nullptr) return;
    side->account = &from.account->account;
    side->own = *from.account->own;
    side->kept = Kept(*from.account);
  };
  fill(at.debit, &local.debit);
  fill(at.credit, &local.credit);
  return local;
}

void BodyJudge::JudgeOne(const CommandView& command, size_t i, Amount amount, Verdict* verdict) {
  const TransferAt& at = located_[i];
  // Rule 8: counting the transaction's earlier transfers on the same account.
  if (Bug("txn.earlier_transfers_not_counted")) ForgetOwnLegs();
  LocalTransfer local = Localize(command, i);
  local.conditions = JudgeConditions(i, verdict);
  const TransferView& transfer = command.body.transfers[i];
  const bool holds = transfer.kind == TransferKind::kHold || transfer.kind == TransferKind::kAdjust;
  (holds ? local.debit.own.held_debits : local.debit.own.debits).Add(amount);
  (holds ? local.credit.own.held_credits : local.credit.own.credits).Add(amount);
  if (located_.size() > 1 && !local.skips_limits && IsActive(Feature::kOrderTerms, state_.level)) {
    local.debit.passes_on_net =
        PassesOnNet(command, at.debit.account, local.debit.own, Side::kDebit, verdict);
    local.credit.passes_on_net =
        PassesOnNet(command, at.credit.account, local.credit.own, Side::kCredit, verdict);
  }
  TransferJudgement judged = JudgeTransfer(local);
  // A true refusal, whatever becomes of an earlier transfer that is in doubt.
  if (judged.judgement == Judgement::kFails) return Refuse(command, i, judged.refusal, verdict);
  if (!JudgeDate(command, i, verdict)) return;
  if (transfer.extras->force) {
    JudgeForced(transfer, at.debit.account, local.debit.own, Side::kDebit, verdict);
    JudgeForced(transfer, at.credit.account, local.credit.own, Side::kCredit, verdict);
  } else if (!JudgeSpendingOf(command, i, amount, verdict)) {
    return;
  }
  if (i + 1 < located_.size()) {
    if (at.debit.account != nullptr) at.debit.account->own.Edit() = local.debit.own;
    if (at.credit.account != nullptr) at.credit.account->own.Edit() = local.credit.own;
  }
  if (judged.judgement == Judgement::kHolds) return;
  verdict->Block(nullptr);
  if (judged.debit_in_doubt) verdict->BlockOn(at.debit.account);
  if (judged.credit_in_doubt) verdict->BlockOn(at.credit.account);
}

Judgement BodyJudge::JudgeConditions(size_t transfer, Verdict* verdict) {
  Judgement judgement = Judgement::kHolds;
  for (const ConditionAt& at : conditions_) {
    if (at.transfer != transfer || !Here(at.side)) continue;
    CachedAccount* account = at.side.account;
    if (account == nullptr) return Judgement::kFails;
    if (AnythingInDoubt(account->account) || Kept(*account)) {
      verdict->blocked_on.push_back(account);
      judgement = Judgement::kInDoubt;
    } else if (!HoldsOf(account->account, *account->own, at.condition->figure, at.condition->comparison,
                        at.condition->amount)) {
      return Judgement::kFails;
    }
  }
  return judgement;
}

void BodyJudge::FindRoom(const CommandView& command, Verdict* verdict) {
  const TransferView& transfer = command.body.transfers.front();
  const TransferAt& at = located_.front();
  verdict->amount = 0;
  Amount room = transfer.amount;
  Amount allowed = transfer.amount;
  bool at_minimum = false;
  for (Side side : {Side::kDebit, Side::kCredit}) {
    CachedAccount* account = at.On(side).account;
    if (account == nullptr) continue;
    if (AnythingInDoubt(account->account)) {
      verdict->BlockOn(account);
      continue;
    }
    room = std::min(room, RoomFor(account->account, side, transfer.amount));
    if (side == Side::kDebit && transfer.extras->min_balance.has_value()) {
      const Amount available = AvailableToDebit(account->account);
      at_minimum = available <= *transfer.extras->min_balance;
      room = at_minimum ? 0 : std::min(room, available - *transfer.extras->min_balance);
    }
    if (Spends(transfer, account, side))
      allowed = SpendingRoom(account->account.spec.extras->spending, CurrentWindows(state_, *account, at_),
                             allowed);
    verdict->amount = std::min(room, allowed);
  }
  bool accounts = at.debit.account != nullptr || at.credit.account != nullptr;
  if (verdict->kind != VoteKind::kPrepared || !accounts) return;
  if (at_minimum) {
    Refuse(command, 0, Outcome::kInsufficientFunds, verdict);
    if (verdict->figures.any())
      verdict->figures = Boxed(RefusalFigures{at_, Side::kDebit, Bound::kNone, 0, 0, {}, {}});
    return;
  }
  if (room == 0) {
    // The code is the same for both accounts, but the details name the one that is at its limit.
    const CachedAccount* debit = at.debit.account;
    const bool of_credit =
        state_.strict() && (debit == nullptr || RoomFor(debit->account, Side::kDebit, 1) != 0);
    Refuse(command, 0, of_credit ? Outcome::kCreditLimitExceeded : Outcome::kInsufficientFunds, verdict);
    verdict->refusal = Outcome::kInsufficientFunds;
    return;
  }
  if (allowed == 0) JudgeSpendingOf(command, 0, 1, verdict);
}

void BodyJudge::ForgetOwnLegs() {
  for (const TransferAt& at : located_) {
    if (at.debit.account != nullptr) at.debit.account->own = {};
    if (at.credit.account != nullptr) at.credit.account->own = {};
  }
}

// --- what they do ---------------------------------------------------------------------------------------------------

Leg BodyJudge::LegOf(const CommandView& command, size_t i, const Verdict& verdict) {
  const TransferView& transfer = command.body.transfers[i];
  if (IsAboutPlan(transfer.kind)) return {};
  const bool up_to = transfer.amount_mode == AmountMode::kUpTo;
  Leg leg{Side::kDebit, up_to || transfer.amount == 0 ? verdict.amount : transfer.amount, 0, 0, up_to};
  if (transfer.kind == TransferKind::kHold) std::swap(leg.amount, leg.held);
  if (ChangesHold(transfer.kind)) leg = verdict.changes[i];
  leg.netted = transfer.extras->as_one;
  return leg;
}

LogTime BodyJudge::Count(const TransferView& transfer, const SideAt& side, Side of, const Leg& leg,
                         LogTime at) {
  if (side.account == nullptr) return {};
  // What a hold gives up goes back to the window in which it was counted.
  if (ChangesHold(transfer.kind) && leg.amount + leg.held <= leg.released)
    return SpendingSide(side.account->account) == of ? leg.counts_at : LogTime{};
  // The increase of an advice hold must fit the limits, since no approval covers it. But that hold is never counted.
  const bool spends = Spends(transfer, side.account, of) && !transfer.extras->of_advice;
  // A refund is not spending. But a recount goes by the account's totals, so one that is due must come before the refund is in them.
  const bool pays_refund =
      state_.strict() && (transfer.kind == TransferKind::kReverse || IsPendingRefund(transfer)) &&
      side.account->account.spec.extras->spending.any() && SpendingSide(side.account->account) == of;
  if (!spends && !pays_refund) return {};
  state_.accounts.Touch(*side.account);
  side.account->account.windows.Edit() = CurrentWindows(state_, *side.account, at);
  return spends ? at : LogTime{};
}

void BodyJudge::Reserve(const CommandView& command, const Verdict& verdict, LogTime at, Booking* booking) {
  if (!openings_.empty()) booking->openings = std::exchange(openings_, {});
  auto reserve = [&](const SideAt& side, ShardId counterpart, size_t transfer, const Leg& leg, bool exact) {
    if (side.account == nullptr) return;  // elsewhere
    booking->legs.push_back({side.account, counterpart, static_cast<uint32_t>(transfer), leg, exact, {}});
  };
  for (size_t i = 0; i < located_.size(); ++i) {
    const TransferAt& located = located_[i];
    const TransferView& transfer = command.body.transfers[i];
    const bool up_to = transfer.amount_mode == AmountMode::kUpTo;
    Leg leg = LegOf(command, i, verdict);
    if (transfer.amount_mode == AmountMode::kSettle || transfer.extras->of_settlement.any())
      ReserveSettlement(command, i, leg, booking);
    const LogTime credit_counts_at = Count(transfer, located.credit, Side::kCredit, leg, at);
    const LogTime debit_counts_at = leg.counts_at = Count(transfer, located.debit, Side::kDebit, leg, at);
    leg.exempt = ExemptPart(transfer, leg, located.debit.account);
    reserve(located.debit, located.credit.shard, i, leg, up_to);
    if (located.debit.account != nullptr) booking->legs.back().credit_account = located.credit.key;
    leg.side = Side::kCredit;
    leg.counts_at = credit_counts_at;
    leg.exempt = ExemptPart(transfer, leg, located.credit.account);
    reserve(located.credit, located.debit.shard, i, leg, up_to);
    if (transfer.kind == TransferKind::kHold &&
        (located.debit.account != nullptr || located.credit.account != nullptr))
      booking->claims.emplace_back(ClaimOfHold(command, i, at)).counted_at =
          std::max(debit_counts_at, leg.counts_at);
  }
  for (const ConditionAt& condition : conditions_) {
    reserve(condition.side, state_.shard, condition.transfer, Leg{}, true);
  }
  for (CachedAccount* account : guarded_) reserve({state_.shard, account}, state_.shard, 0, Leg{}, true);
  if (!verdict.nets.empty()) ReserveNets(verdict, booking);
  if (command.kind == CommandKind::kPrepare && located_.size() > 1 &&
      IsActive(Feature::kShortfall, state_.level))
    FundFromEarlierLegs(booking);
}

// Rule 6. What stays unfunded adds up to the largest shortfall after any leg.
void BodyJudge::FundFromEarlierLegs(Booking* booking) {
  std::map<const CachedAccount*, WideAmount> surplus;
  for (ReservedLeg& reserved : booking->legs) {
    Leg& leg = reserved.leg;
    const LimitRule limit = reserved.account->account.spec.limit;
    if (limit == LimitRule::kNone || leg.released != 0 || leg.netted || leg.at_most) continue;
    WideAmount& left = surplus[reserved.account];
    if (Limits(limit, leg.side)) {
      leg.funded = std::min(left, WideAmount(leg.amount)).low;
      left = left - leg.funded;
    } else {
      left.Add(leg.amount);
    }
  }
}

Claim BodyJudge::ClaimOfOwn(const CommandView& command, size_t i) const {
  const TransferView& transfer = command.body.transfers[i];
  Claim claim;
  claim.kind = transfer.kind;
  claim.transfer = static_cast<uint32_t>(i);
  claim.key = KeyOf(command.ledger, DerivedTransferId(command.id, i, located_.size()));
  claim.held = transfer.amount;
  claim.debit_account = located_[i].debit.key;
  claim.credit_account = located_[i].credit.key;
  return claim;
}

Claim BodyJudge::ClaimOfHold(const CommandView& command, size_t i, LogTime at) const {
  const TransferView& transfer = command.body.transfers[i];
  Claim claim = ClaimOfOwn(command, i);
  // The debit account's shard alone says when it is over (rule 12).
  const bool arbiter = Here(Bug("txn.expires_by_credit_shard") ? located_[i].credit : located_[i].debit);
  const TransferExtras& extras = *transfer.extras;
  if (extras.as_one || !extras.payment.empty())
    claim.terms = Boxed(Claim::Terms{extras.as_one, extras.payment, extras.payment_amount, {}, 0, false});
  if (extras.paid_for.has_value()) claim.terms.Edit().paid_for = Boxed(*extras.paid_for);
  if (extras.advice) claim.terms.Edit().advice = true;
  // Rule 23: the other shard counts from the commit, which is not before the arbiter's vote.
  if (!arbiter && transfer.timeout_us != 0 && state_.follow_ups.stores_indexes() && !Here(located_[i].debit))
    claim.terms.Edit().timeout_us = transfer.timeout_us;
  if (!arbiter || transfer.timeout_us == 0) return claim;
  if (extras.as_one) {  // all legs expire at one time, which only the commit can give them
    claim.terms.Edit().timeout_us = transfer.timeout_us;
    claim.terms.Edit().notice_us = extras.notice_us;
    return claim;
  }
  claim.expires_at = LogTime{at.value + transfer.timeout_us};
  if (transfer.extras->notice_us != 0)
    claim.notice_at = LogTime{claim.expires_at.value - transfer.extras->notice_us};
  return claim;
}

}  // namespace paxledger
