// Refunds in parts, plans, closed periods and limits on spending in the checker's own books.
#include <algorithm>

#include "absl/strings/str_cat.h"
#include "base/json/json_member.h"
#include "base/text/fields.h"
#include "tests/sim/amounts.h"
#include "tests/sim/journal_fold.h"

namespace paxledger::sim {
namespace {

const std::string& AccountOn(const Transfer& transfer, Side side) {
  return side == Side::kDebit ? transfer.debit_account : transfer.credit_account;
}

Side Lowering(const AccountSpec& spec) {
  return spec.normal_side == Side::kCredit ? Side::kDebit : Side::kCredit;
}

/// It certainly had some limit on spending from the command at `from` to that at `to`.
bool LimitedThroughout(const SettingsFold& settings, int64_t from, int64_t to) {
  auto limited = [](const SettingsFold::Era& era) {
    return era.certain && era.settings.extras->spending.any();
  };
  return limited(settings.At(from)) && std::ranges::all_of(settings.eras(), [&](const auto& era) {
           return era.from <= from || era.from > to || limited(era);
         });
}

}  // namespace

void JournalFold::Complain(std::string wrong) const {
  if (!wrong.empty()) fail_(std::move(wrong));
}

void JournalFold::CheckGate(ShardId shard, const Transaction& body, const Moment& voted) const {
  const std::optional<Date> closed = periods_.ClosedThrough(shard, voted.position);
  for (const Transfer& transfer : body.transfers) {
    const std::optional<Date> date = periods_.days().NamedBy(transfer);
    if (!date.has_value() || date > closed) continue;
    fail_(absl::StrCat("transaction ", body.id, " of ", DateText(*date),
                       " is committed with a vote from behind the gate of shard ", shard.value));
  }
}

void JournalFold::Keep(const Carried& carried) {
  const Transfer& transfer = carried.transfer();
  if (transfer.kind == TransferKind::kReverse) {
    const bool part = transfer.extras->paid != 0;
    const bool arbiter = ShardOf(transfer.credit_account) == carried.shard;
    // Of whole ones alone the fold of holds has all to say.
    if (part) in_parts_.insert(transfer.of);
    std::string wrong = part || arbiter ? refunds_.Add(carried) : "";
    if (in_parts_.contains(transfer.of)) Complain(std::move(wrong));
  }
  if (!periods_.has_rules()) return;
  for (Side side : {Side::kDebit, Side::kCredit}) {
    const auto account = accounts_.find(AccountOn(transfer, side));
    if (account == accounts_.end() || ShardOf(account->first) != carried.shard) continue;
    if (Lowering(account->second.spec) == side) account->second.spending.Add(carried);
  }
  if (ShardOf(transfer.debit_account) != carried.shard) return;
  if (IsAboutPlan(transfer.kind) || !transfer.extras->plan.empty())
    Complain(plans_.Add(carried, periods_.days(), books_[carried.shard.value].strict_since));
  transfers_.try_emplace(carried.id, carried);
}

void JournalFold::KeepRefusal(ShardId shard, const Try& of, const Decision& decision) {
  const Transaction* body = BodyOf(of);
  if (decision.kind != DecisionKind::kRefused || body == nullptr) return;
  const Transfer& first = body->transfers.front();
  if (ShardOf(first.debit_account) == shard)
    plans_.Refused(first, decision.refusal, books_[shard.value].commands);
}

std::vector<JournalFold::Refusal> JournalFold::Refusals() const {
  std::vector<Refusal> refusals;
  for (const auto& [number, decision] : decisions_) {
    const auto body = bodies_.find(number.first);
    if (decision.kind != DecisionKind::kRefused || body == bodies_.end()) continue;
    const ShardId home = ShardOfTransaction(ledger_, body->second.id, shards_);
    refusals.push_back({&body->second, !books_[home.value].resolved.contains(number)});
    const std::string account = AccountAtFault(body->second, decision);
    const Moment* vote = account.empty() ? nullptr : VoteOn(number, account);
    if (vote == nullptr) continue;
    refusals.back().account = account;
    refusals.back().voted = vote->position;
  }
  return refusals;
}

void JournalFold::CheckDays() const {
  if (!periods_.has_rules()) return;
  Complain(periods_.CheckEnd());
  const BusinessDays& days = periods_.days();
  for (const auto& [name, facts] : accounts_) {
    const std::string wrong = facts.spending.CheckEnd(facts.settings, days);
    if (!wrong.empty()) fail_(absl::StrCat("account ", name, " ", wrong));
  }
  for (const auto& [id, refund] : transfers_) {
    const Transfer& transfer = refund.transfer();
    if (transfer.kind != TransferKind::kReverse) continue;
    const auto payment = transfers_.find(transfer.of);
    if (payment == transfers_.end() || payment->second.moved.posted != RefundFold::Paid(transfer))
      return fail_(absl::StrCat("refund ", id, " says of ", transfer.of, " what it did not move"));
    const bool dated = days.NamedBy(transfer).has_value() || IsStrict(refund.shard, refund.voted.at);
    if (dated && DateOf(refund) < DateOf(payment->second))
      fail_(absl::StrCat("refund ", id, " is dated before its payment"));
  }
}

Date JournalFold::DateOf(const Carried& carried) const {
  const BusinessDays& days = periods_.days();
  return days.NamedBy(carried.transfer()).value_or(days.At(carried.committed_at));
}

// --- refusals -------------------------------------------------------------------------------------------------------

const Moment* JournalFold::VoteOn(TryNo number, const std::string& account) const {
  const std::map<TryNo, Moment>& votes = books_[ShardOf(account).value].prepared;
  const auto vote = votes.find(number);
  return vote == votes.end() ? nullptr : &vote->second;
}

bool JournalFold::RefundCanFail(TryNo number, const Transfer& refund, const Decision& decision) const {
  const Moment* vote = VoteOn(number, refund.credit_account);
  if (vote == nullptr || refund.kind != TransferKind::kReverse) return false;
  const Amount paid = RefundFold::Paid(refund);
  const Amount left = refunds_.Left(refund, ShardOf(refund.credit_account), vote->position);
  const Transaction& body = bodies_.at(number.first);
  JsonDocument request;
  if (body.derived.any() && request.Parse(body.derived->request).ok()) {
    // One transfer stands for the declined request, which names the legs that are not refunded in full.
    const JsonValue named = JsonMember(request.root(), "transfers").value_or(request.root());
    const Amount asked = ParseAmount(JsonMemberText(named, refund.of)).value_or(paid);
    return decision.refusal == Outcome::kAlreadyReversed ? left == 0 : asked > left;
  }
  const RefusalFigures& figures = *decision.figures;
  if (figures.bound == Bound::kRefund && (figures.limit != paid || figures.left != left)) return false;
  if (decision.refusal == Outcome::kRefundExceedsPayment) return left != 0 && refund.amount > left;
  return refund.extras->paid != 0 ? left == 0 : left < paid;
}

bool JournalFold::PlanCanFail(TryNo number, const Transfer& transfer, Outcome refusal) const {
  const Moment* vote = VoteOn(number, transfer.debit_account);
  if (vote == nullptr) return false;
  if (const auto plan = plans_.all().find(transfer.extras->plan);
      plan != plans_.all().end() && refusal == Outcome::kDayIsOver)
    return vote->at >= plan->second.until;
  if (refusal == Outcome::kDayIsOver)
    return vote->at >= periods_.days().Day(transfer.extras->execute_on.value_or(kDateMax)).end;
  const bool voids = transfer.kind == TransferKind::kCancel;
  return plans_.WasOver(voids ? transfer.of : transfer.extras->plan, vote->position);
}

bool JournalFold::GateCanRefuse(TryNo number, const Transfer& transfer, const RefusalFigures& figures) const {
  if (periods_.days().NamedBy(transfer).value_or(kDateMax) > figures.closed_through) return false;
  for (uint32_t shard = 0; shard < shards_; ++shard) {
    const auto vote = books_[shard].prepared.find(number);
    if (vote == books_[shard].prepared.end()) continue;
    if (periods_.ClosedThrough(ShardId{shard}, vote->second.position) == figures.closed_through) return true;
  }
  return false;
}

bool JournalFold::SpendingCanFail(TryNo number, const Decision& decision) const {
  const Transaction& body = bodies_.at(number.first);
  const RefusalFigures& figures = *decision.figures;
  if (!figures.side.has_value()) return false;
  const std::string& account = AccountOn(body.transfers[decision.transfer], *figures.side);
  const Moment* vote = VoteOn(number, account);
  const AccountFacts& facts = accounts_.at(account);
  if (vote == nullptr || Lowering(facts.spec) != *figures.side) return false;
  Amount own = 0;
  Amount last = 0;
  for (uint32_t i = 0; i <= decision.transfer; ++i) {
    const Transfer& t = body.transfers[i];
    const bool spends = t.kind == TransferKind::kMove || t.kind == TransferKind::kHold;
    last = t.amount_mode == AmountMode::kUpTo ? 1 : t.amount;
    if (spends && AccountOn(t, *figures.side) == account) own += last;
  }
  const SettingsFold::Era& era = facts.settings.At(vote->position);
  if (!era.certain) return true;
  const SpendingLimits& limits = era.settings.extras->spending;
  if (last <= figures.left) return false;
  if (figures.bound == Bound::kPayment) return limits.payment == figures.limit && own > figures.limit;
  const BusinessDays& days = periods_.days();
  const bool of_day = figures.bound == Bound::kDay;
  const BusinessDays::Span window = of_day ? days.Day(days.At(vote->at)) : days.Month(days.At(vote->at));
  const std::vector<Moment>& entries = books_[ShardOf(account).value].entries;
  const auto first = std::ranges::lower_bound(entries, window.begin, {}, &Moment::at);
  const Amount spent =
      LimitedThroughout(facts.settings, first == entries.end() ? 0 : first->position, vote->position)
          ? facts.spending.Spent(window.begin, vote->position)
          : facts.spending.SpentInFirstWindow(window.begin, vote->position);
  return (of_day ? limits.day : limits.month) == figures.limit && figures.resets_at == window.end &&
         spent + own > figures.limit && spent + own - last + figures.left >= figures.limit;
}

}  // namespace paxledger::sim
