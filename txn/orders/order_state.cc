#include "txn/orders/order_state.h"

#include <algorithm>
#include <map>

#include "txn/write/follow_up_bodies.h"

namespace paxledger {
namespace {

bool MovesMoney(const Transfer& transfer) {
  return transfer.kind == TransferKind::kMove || transfer.kind == TransferKind::kPost ||
         transfer.kind == TransferKind::kReverse;
}

LegPayment PaymentAt(const TransferRead& read, size_t number) {
  const FollowUp* row = RowOfTransfer(read, number);
  const Amount paid = AmountOf(read, number);
  return {&read, number, paid, row == nullptr ? paid : row->remaining};
}

}  // namespace

bool IsHeldOrCaptured(const TransferRead& read) {
  const auto counts = [](const Transfer& leg) {
    return leg.kind == TransferKind::kHold || leg.extras->as_one;
  };
  return read.result.state == TransactionState::kCommitted &&
         std::ranges::any_of(read.transaction.transfers, counts);
}

const FollowUp* RowOfTransfer(const TransferRead& read, size_t number) {
  if (number >= read.follow_ups.size()) return nullptr;
  const std::optional<FollowUp>& row = read.follow_ups[number];
  return row.has_value() ? &*row : nullptr;
}

std::vector<std::vector<LegPayment>> PaymentsOf(const OrderState& state) {
  const std::vector<Transfer>& legs = state.order.transaction.transfers;
  std::vector<std::vector<LegPayment>> payments(legs.size());
  if (state.order.result.state != TransactionState::kCommitted) return payments;
  std::map<std::string_view, size_t> numbers;
  for (size_t i = 0; i < legs.size(); ++i) {
    numbers.emplace(legs[i].id, i);
    if (MovesMoney(legs[i])) payments[i].push_back(PaymentAt(state.order, i));
  }
  for (const TransferRead& capture : state.captures) {
    for (size_t n = 0; n < capture.transaction.transfers.size(); ++n) {
      const Transfer& transfer = capture.transaction.transfers[n];
      const auto leg = numbers.find(transfer.of);
      if (transfer.kind == TransferKind::kPost && leg != numbers.end())
        payments[leg->second].push_back(PaymentAt(capture, n));
    }
  }
  return payments;
}

bool HasAllCaptures(const OrderState& state) {
  const std::vector<std::vector<LegPayment>> payments = PaymentsOf(state);
  for (size_t i = 0; i < payments.size(); ++i) {
    const FollowUp* row = RowOfTransfer(state.order, i);
    if (state.order.transaction.transfers[i].kind != TransferKind::kHold) continue;
    Amount captured = 0;
    for (const LegPayment& payment : payments[i]) captured += payment.paid;
    if (captured != (row == nullptr ? 0 : row->posted)) return false;
  }
  return true;
}

std::vector<FlowLeg> FlowOf(const TransferRead& order, const std::vector<Amount>& amounts) {
  const Transaction& transaction = order.transaction;
  std::vector<FlowLeg> legs;
  for (size_t i = 0; i < amounts.size(); ++i) {
    const Transfer& leg = transaction.transfers[i];
    const bool named = !leg.asset.empty() || i >= order.result.assets.size();
    legs.push_back({DebitKey(transaction, leg), CreditKey(transaction, leg),
                    named ? leg.asset : order.result.assets[i], amounts[i]});
  }
  return legs;
}

std::vector<OrderTotals> TotalsOf(const OrderState& state) {
  const std::vector<Transfer>& legs = state.order.transaction.transfers;
  const auto counts = [](const Transfer& leg) { return MovesMoney(leg) || leg.kind == TransferKind::kHold; };
  if (state.order.result.state != TransactionState::kCommitted || std::ranges::none_of(legs, counts))
    return {};
  const std::vector<std::vector<LegPayment>> payments = PaymentsOf(state);
  const std::vector<Amount> zeros(legs.size());
  std::vector<Amount> total = zeros, held = zeros, captured = zeros, refunded = zeros, refundable = zeros;
  for (size_t i = 0; i < legs.size(); ++i) {
    for (const LegPayment& payment : payments[i]) {
      captured[i] += payment.paid;
      refundable[i] += payment.refundable;
    }
    refunded[i] = captured[i] - refundable[i];
    total[i] = captured[i];
    if (legs[i].kind != TransferKind::kHold) continue;
    const FollowUp* row = RowOfTransfer(state.order, i);
    total[i] = AmountOf(state.order, i);
    held[i] = row == nullptr ? total[i] : row->remaining;
  }
  const std::vector<FlowLeg> flow = FlowOf(state.order, total);
  // A fee that only returns to the seller refunds nothing of the order.
  const Payers payers = PayersOf(FlowOf(state.order, captured));
  std::vector<OrderTotals> totals;
  for (const FlowLeg& leg : flow) {
    if (std::ranges::find(totals, leg.asset, &OrderTotals::asset) != totals.end()) continue;
    const auto sum = [&](const std::vector<Amount>& amounts) {
      return TotalOf(FlowOf(state.order, amounts), leg.asset);
    };
    totals.push_back({leg.asset, TotalOf(flow, leg.asset), sum(held), sum(captured),
                      TotalOf(FlowOf(state.order, refunded), leg.asset, payers),
                      TotalOf(FlowOf(state.order, refundable), leg.asset, payers), sum(refundable)});
  }
  return totals;
}

}  // namespace paxledger
