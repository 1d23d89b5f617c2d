#include "ledger/payments/order_expander.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "ledger/payments/share_payers.h"
#include "ledger/payments/stored_request.h"

namespace paxledger {

void AddShardsOf(const Transaction& transaction, ShardOf shard_of, std::vector<ShardId>* shards) {
  std::set<ShardId> touched(shards->begin(), shards->end());
  for (const Transfer& transfer : transaction.transfers) {
    FlowLeg leg{DebitKey(transaction, transfer), CreditKey(transaction, transfer), {}};
    touched.insert({shard_of(leg.debit), shard_of(leg.credit)});
    if (!transfer.extras->paid_for.has_value()) continue;
    RestoreReplacedAccounts(transaction, transfer, &leg);
    touched.insert({shard_of(leg.debit), shard_of(leg.credit)});
  }
  shards->assign(touched.begin(), touched.end());
}

Guard GuardOfRow(const TransferRead& read, size_t number, ShardOf shard_of) {
  const Transfer& transfer = read.transaction.transfers[number];
  Guard guard{Guard::Of::kTransfer, shard_of(DebitKey(read.transaction, transfer)), transfer.id, 0, 0, 0};
  if (const FollowUp* row = RowOfTransfer(read, number)) {
    guard.status = static_cast<uint8_t>(row->status);
    guard.left = row->remaining;
    guard.used = row->posted;
  }
  return guard;
}

OrderExpander::OrderExpander(const FollowUpRequest& request, const OrderState& state, ShardOf shard_of)
    : request_(request),
      state_(state),
      order_(state.order),
      legs_(order_.transaction.transfers),
      shard_of_(shard_of),
      of_leg_(request) {
  of_leg_.amounts.clear();
  of_leg_.rest = false;
  of_leg_.expected.reset();
  body_.transaction = {request.ledger, request.id, {}};
  if (IsActive(Feature::kOrderTerms, request.level))
    body_.transaction.submission = Boxed(request.submission());
  derived_.action = request.kind;
  derived_.order = order_.transaction.id;
  derived_.request = RequestText(request);
  AddShardsOf(order_.transaction, shard_of, &derived_.shards);
}

OrderFlow OrderExpander::MakeFlow() const {
  OrderFlow flow(order_, state_.payers_of_shares);
  if (!IsDeclared(order_.transaction) || state_.first_order == nullptr) return flow;
  // A part of a refund must leave each pool of the order balanced, or the last cent of an item could not be refunded.
  const OrderTerms terms = TermsOfOrder(state_.first_order->order.transaction);
  std::vector<std::optional<size_t>> pool_of_line(terms.lines.size());
  for (size_t pool = 0; pool < terms.deducted_from.pools.size(); ++pool) {
    for (const size_t line : terms.deducted_from.pools[pool]) pool_of_line[line] = pool;
  }
  const std::vector<size_t> numbers = LegsInFirstOrder(state_);
  for (size_t i = 0; i < numbers.size(); ++i) {
    const size_t line = terms.line_of_leg[numbers[i]];
    if (const std::optional<size_t> pool = pool_of_line[line])
      flow.AddToPool(i, OrderFlow::PoolSide::kPaysIn, *pool);
    if (const std::optional<size_t> pool = terms.deducted_from[line])
      flow.AddToPool(i, OrderFlow::PoolSide::kIsDeducted, *pool);
  }
  return flow;
}

absl::StatusOr<Expansion> OrderExpander::Run() {
  if (absl::Status fits = CheckRequest(); !fits.ok()) return fits;
  const Outcome not_booked =
      request_.kind == TransferKind::kReverse ? Outcome::kNotPosted : Outcome::kNotPending;
  absl::Status expanded = order_.result.state == TransactionState::kCommitted
                              ? Expand(MakeFlow())
                              : Declined(not_booked, order_, 0);
  if (!expanded.ok()) return expanded;
  NumberTransfers(request_.pending && !body_.decline.any() ? HeldAs::kOne : HeldAs::kTheyAre,
                  &body_.transaction);
  body_.transaction.derived = Boxed(std::move(derived_));
  return std::move(body_);
}

absl::Status OrderExpander::CheckRequest() const {
  if (!request_.keep.empty() && !request_.amounts.empty() &&
      (request_.recorded || !IsDeclared(order_.transaction)))
    return InvalidField("keep",
                        "cannot be given together with transfers: give the kept legs the amount 0 there");
  for (size_t number = 0; number < legs_.size(); ++number) {
    if (absl::Status fits = CheckFields(request_, order_, number); !fits.ok()) return fits;
  }
  if (absl::Status fits = CheckListedLegs(); !fits.ok()) return fits;
  // The legs of a refund are in reverse order, so its first asset is not the one in which its own amount was given.
  const bool is_refund =
      legs_.front().kind == TransferKind::kReverse || !legs_.front().extras->payment.empty();
  if (request_.amount != 0 && is_refund && order_.result.state == TransactionState::kCommitted) {
    const std::vector<FlowLeg> flow = FlowOf(order_, std::vector<Amount>(legs_.size()));
    if (std::ranges::count(flow, flow.front().asset, &FlowLeg::asset) != std::ssize(flow))
      return InvalidField("amount",
                          "is ambiguous for a refund with several assets: leave it out, or give each leg's "
                          "amount in transfers");
  }
  return absl::OkStatus();
}

absl::Status OrderExpander::CheckListedLegs() const {
  if (request_.amounts.empty()) return absl::OkStatus();
  std::set<std::string_view> ids;
  for (const Transfer& leg : legs_) {
    ids.insert(leg.id);
    if (request_.amounts.contains(leg.id) && AmountByName(leg).has_value())
      return InvalidField("transfers",
                          "lists the leg " + leg.id + " twice: by its id, and as " + leg.extras->name);
  }
  const OrderTerms terms = TermsOfOrder(order_.transaction);
  for (const auto& [key, amount] : request_.amounts) {
    if (ids.contains(key)) continue;
    const auto named = terms.legs_by_name.find(key);
    if (named == terms.legs_by_name.end())
      return InvalidField("transfers", "lists " + key + ", which is not a leg of the transaction");
    if (named->second.empty() && amount != 0)
      return InvalidField("transfers", "gives an amount to " + key + ", but that leg was 0 and was not held");
  }
  return absl::OkStatus();
}

void OrderExpander::AddGuard(const TransferRead& read, size_t number) {
  derived_.guards.push_back(GuardOfRow(read, number, shard_of_));
}

void OrderExpander::Append(TransferKind kind, const TransferRead& read, size_t number, Amount amount) {
  of_leg_.kind = kind;
  of_leg_.amount = amount;
  of_leg_.keeps_rest = request_.keeps_rest && amount != 0;
  AppendFollowUp(of_leg_, read, number, state_.dating, &body_);
}

absl::Status OrderExpander::Declined(Outcome reason, const TransferRead& read, size_t number) {
  // An adjustment must have an amount or a timeout, so one by leg is recorded with the largest of its amounts.
  Amount amount = request_.amount;
  for (const auto& [leg, listed] : request_.amounts) {
    if (request_.kind == TransferKind::kAdjust) amount = std::max({amount, listed, Amount{1}});
  }
  Append(request_.kind, read, number, amount);
  if (!body_.decline.any()) body_.decline = {reason, 0};
  return absl::OkStatus();
}

absl::Status OrderExpander::CannotScale() {
  return InvalidField("amount",
                      "cannot be reached by scaling the legs of this transaction, for example because its "
                      "payers pay nothing or the amounts are too large: give each leg's amount in transfers");
}

absl::Status OrderExpander::CheckAmount(const WideAmount& highest_net) const {
  if (request_.amount == 0 || highest_net <= WideAmount(request_.amount)) return absl::OkStatus();
  return BreaksGuard(
      "amount",
      "cannot be split so that no payer moves more than it: one of them would move " + highest_net.Text());
}

absl::StatusOr<std::vector<bool>> OrderExpander::SelectedLegs(const OrderTerms& terms) const {
  std::vector<bool> selected(legs_.size(), request_.only.empty());
  std::set<std::string_view> found;
  for (const OrderTerms::Line& line : terms.lines) {
    if (line.rule.has_value()) continue;
    const bool is_named = request_.only.contains(line.name);
    if (is_named) found.insert(line.name);
    for (const size_t leg : line.legs) {
      const bool has_id = request_.only.contains(legs_[leg].id);
      if (has_id) found.insert(legs_[leg].id);
      if (is_named || has_id) selected[leg] = true;
    }
  }
  for (const std::string& key : request_.only) {
    if (!found.contains(key))
      return InvalidField("only", "lists " + key +
                                      ", which is not an item of the order: an item is a leg with an amount, "
                                      "and its shares follow it");
  }
  return selected;
}

std::optional<Amount> OrderExpander::AmountByName(const Transfer& leg) const {
  const std::string& name = leg.extras->name;
  // A name has no tilde, so only the id of a transaction's only leg can be equal to one.
  const auto listed =
      name.empty() || name == legs_.front().id ? request_.amounts.end() : request_.amounts.find(name);
  if (listed == request_.amounts.end()) return std::nullopt;
  return listed->second;
}

std::vector<Amount> OrderExpander::AskedByLeg(std::vector<Amount> full) const {
  struct Division {
    size_t last_leg;
    Amount left;
  };
  std::map<std::string_view, Division> by_name;
  for (size_t i = 0; i < legs_.size(); ++i) {
    if (const auto listed = request_.amounts.find(legs_[i].id); listed != request_.amounts.end()) {
      full[i] = listed->second;
    } else if (const std::optional<Amount> amount = AmountByName(legs_[i])) {
      Division& division = by_name.try_emplace(legs_[i].extras->name, Division{i, *amount}).first->second;
      if (full[i] != 0) division.last_leg = i;
      full[i] = std::min(full[i], division.left);
      division.left -= full[i];
    } else if (request_.only_named) {
      full[i] = 0;
    }
  }
  for (const auto& [name, division] : by_name) full[division.last_leg] += division.left;
  return full;
}

std::vector<Amount> OrderExpander::OfHolds(Amount FollowUp::* figure) const {
  std::vector<Amount> amounts(legs_.size());
  for (size_t i = 0; i < legs_.size(); ++i) {
    const FollowUp* row = RowOfTransfer(order_, i);
    if (row != nullptr && legs_[i].kind == TransferKind::kHold) amounts[i] = row->*figure;
  }
  return amounts;
}

void OrderExpander::SetSums(const WideAmount& total, const WideAmount& left) {
  derived_.total = total.high == 0 && left.high == 0 ? total.low : 0;
  derived_.left = left.high == 0 ? left.low : ~Amount{0};
}

}  // namespace paxledger
