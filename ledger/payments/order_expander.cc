#include "ledger/payments/order_expander.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "ledger/payments/share_payers.h"
#include "ledger/payments/stored_request.h"

namespace paxledger {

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
    body_.transaction.submission =
        Boxed(Submission{.author = request.author, .ignores_expiry = request.timers_paused});
  derived_.action = request.kind;
  derived_.order = order_.transaction.id;
  derived_.request = RequestText(request);
  std::set<ShardId> touched;
  for (const Transfer& leg : legs_) {
    for (const LedgerKey& account : {DebitKey(order_.transaction, leg), CreditKey(order_.transaction, leg)})
      touched.insert(shard_of(account));
    if (const std::optional<PaidFor>& payee = leg.extras->paid_for)
      touched.insert(shard_of({std::string(payee->LedgerOr(order_.transaction.ledger)), payee->account}));
  }
  derived_.shards.assign(touched.begin(), touched.end());
}

absl::StatusOr<Expansion> OrderExpander::Run() {
  const std::optional<Payers>& payers_of_shares = state_.payers_of_shares;
  if (absl::Status fits = CheckRequest(); !fits.ok()) return fits;
  if (payers_of_shares.has_value() && !HasSources(order_.transaction))
    inherited_payers_ = PayersOfFollowUp(order_.transaction, OrderFlow(order_).legs(), *payers_of_shares);
  const Outcome not_booked =
      request_.kind == TransferKind::kReverse ? Outcome::kNotPosted : Outcome::kNotPending;
  absl::Status expanded = order_.result.state == TransactionState::kCommitted
                              ? Expand(OrderFlow(order_))
                              : Declined(not_booked, order_, 0);
  if (!expanded.ok()) return expanded;
  NumberTransfers(request_.pending && !body_.decline.any() ? HeldAs::kOne : HeldAs::kTheyAre,
                  &body_.transaction);
  body_.transaction.derived = Boxed(std::move(derived_));
  return std::move(body_);
}

absl::Status OrderExpander::CheckRequest() const {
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
  const Transfer& transfer = read.transaction.transfers[number];
  const LedgerKey debit = DebitKey(read.transaction, transfer);
  Guard guard{Guard::Of::kTransfer, shard_of_(debit), transfer.id, 0, 0, 0};
  if (const FollowUp* row = RowOfTransfer(read, number)) {
    guard.status = static_cast<uint8_t>(row->status);
    guard.left = row->remaining;
    guard.used = row->posted;
  }
  derived_.guards.push_back(std::move(guard));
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
