#include "ledger/payments/order_state.h"

#include <algorithm>
#include <map>

#include "ledger/payments/follow_up_bodies.h"
#include "ledger/payments/share_payers.h"
#include "ledger/payments/standby_legs.h"
#include "ledger/transfer_type.h"

namespace paxledger {
namespace {

LegPayment PaymentAt(const TransferRead& read, size_t number) {
  const FollowUp* row = RowOfTransfer(read, number);
  const Amount paid = AmountOf(read, number);
  if (row == nullptr) return {&read, number, paid, 0};
  return {&read, number, paid,
          row->held == 0 ? paid : row->posted};  // a full refund leaves a row without amounts
}

/// Applies RefundCap to the totals of `order`. The undoing of a refund has nothing refundable.
void CapRefundable(TransferRead* order) {
  const bool is_final = TypeOfTransaction(order->transaction.transfers) == TransferType::kRefundReversal;
  for (OrderTotals& totals : order->totals) {
    if (is_final) totals.refundable = {};
    if (const std::optional<WideAmount> cap = RefundCap(order->leg_totals, totals.captured, totals.refunded))
      totals.refundable = std::min(totals.refundable, *cap);
  }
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

bool CanReopen(const TransferRead& order, size_t leg, uint32_t level) {
  if (!IsActive(Feature::kOrderTerms, level) || order.transaction.transfers[leg].kind != TransferKind::kHold)
    return false;
  const FollowUp* row = RowOfTransfer(order, leg);
  if (row == nullptr || row->status == FollowUpStatus::kPosted) return true;
  return row->status == FollowUpStatus::kVoided && row->last != TransactionPart(row->last);
}

std::vector<std::vector<LegPayment>> PaymentsOf(const OrderState& state) {
  const std::vector<Transfer>& legs = state.order.transaction.transfers;
  std::vector<std::vector<LegPayment>> payments(legs.size());
  if (state.order.result.state != TransactionState::kCommitted) return payments;
  std::map<std::string_view, size_t> numbers;
  for (size_t i = 0; i < legs.size(); ++i) {
    numbers.emplace(legs[i].id, i);
    if (MovesMoney(TypeOfTransfer(legs[i]))) payments[i].push_back(PaymentAt(state.order, i));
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

std::vector<size_t> LegsInFirstOrder(const OrderState& state) {
  const OrderState* first = state.FirstOrder();
  if (first == nullptr) return {};
  const std::vector<Transfer>& legs = first->order.transaction.transfers;
  std::map<std::string_view, size_t> by_id;
  for (size_t i = 0; i < legs.size(); ++i) by_id.emplace(legs[i].id, i);
  for (const TransferRead& capture : first->captures) {
    for (const Transfer& transfer : capture.transaction.transfers) {
      if (const auto leg = by_id.find(transfer.of); leg != by_id.end())
        by_id.emplace(transfer.id, leg->second);
    }
  }
  std::vector<size_t> numbers;
  for (const Transfer& transfer : state.order.transaction.transfers) {
    const std::string& payment = transfer.extras->payment.empty() ? transfer.of : transfer.extras->payment;
    const auto leg = by_id.find(first == &state ? transfer.id : payment);
    if (leg == by_id.end()) return {};
    numbers.push_back(leg->second);
  }
  return numbers;
}

LegTotals TotalsOfLeg(const std::vector<LegPayment>& payments) {
  LegTotals totals;
  for (const LegPayment& payment : payments) {
    totals.captured += payment.paid;
    totals.refunded += payment.refunded;
  }
  return totals;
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

std::vector<std::pair<WideAmount, std::string>> TotalsOfRelated(TransferRead order,
                                                                const std::vector<TransferRead>& related,
                                                                const std::optional<SharePayers>& inherited) {
  AddStandbyLegs(&order);
  const OrderFlow flow(order, inherited);
  std::map<std::string_view, size_t> leg_of;
  for (const Transfer& leg : order.transaction.transfers) leg_of.emplace(leg.id, leg_of.size());
  std::vector<std::pair<WideAmount, std::string>> totals;
  for (const TransferRead& read : related) {
    std::vector<Amount> own;
    std::vector<Amount> by_leg(flow.legs().size());
    for (const Transfer& transfer : read.transaction.transfers) {
      own.push_back(read.result.moved != 0 ? read.result.moved : transfer.amount);
      const auto leg = leg_of.find(FollowedId(transfer));
      if (leg == leg_of.end()) continue;
      by_leg[leg->second] += own.back();
      leg_of.emplace(transfer.id, leg->second);
    }
    const Transfer& first = read.transaction.transfers.front();
    const bool changes_hold = ChangesHold(first.kind) && first.extras->payment.empty();
    totals.emplace_back(flow.Reported(by_leg, changes_hold ? flow.hold_payers() : flow.payers()),
                        flow.legs().front().asset);
    if (totals.back().first != WideAmount{} || IsDeclared(order.transaction)) continue;
    const std::vector<FlowLeg> legs = FlowOf(read, own);
    const bool is_reversed = first.kind == TransferKind::kReverse || IsPendingRefund(first);
    const std::string& asset = (is_reversed ? legs.back() : legs.front()).asset;
    totals.back() = {TotalOf(legs, asset), asset};
  }
  return totals;
}

void AddTotals(OrderState* state) {
  TransferRead& order = state->order;
  const std::vector<Transfer>& legs = order.transaction.transfers;
  if (order.result.state != TransactionState::kCommitted || TypeOfTransaction(legs) > TransferType::kHold)
    return;
  const std::vector<std::vector<LegPayment>> payments = PaymentsOf(*state);
  const std::vector<Amount> zeros(legs.size());
  std::vector<Amount> created = zeros, held = zeros, captured = zeros, refunded = zeros, refundable = zeros;
  for (size_t i = 0; i < legs.size(); ++i) {
    const LegTotals& totals = order.leg_totals.emplace_back(TotalsOfLeg(payments[i]));
    created[i] = AmountOf(order, i);
    captured[i] = totals.captured;
    refunded[i] = totals.refunded;
    refundable[i] = totals.refundable();
    const FollowUp* row = RowOfTransfer(order, i);
    if (legs[i].kind == TransferKind::kHold) held[i] = row == nullptr ? AmountOf(order, i) : row->remaining;
  }
  const OrderFlow flow(order, state->payers_of_shares);
  const Payers refunded_to = flow.RefundedTo(captured, held);
  for (const FlowLeg& leg : flow.legs()) {
    if (std::ranges::find(order.totals, leg.asset, &OrderTotals::asset) != order.totals.end()) continue;
    const auto paid = [&](const std::vector<Amount>& amounts) {
      return flow.Reported(amounts, refunded_to, leg.asset);
    };
    order.totals.push_back({leg.asset, flow.Reported(created, flow.payers(), leg.asset),
                            flow.Reported(held, flow.hold_payers(), leg.asset), paid(captured),
                            paid(refunded), paid(refundable)});
  }
  CapRefundable(&order);
}

std::optional<WideAmount> RefundCap(const std::vector<LegTotals>& legs, const WideAmount& captured,
                                    const WideAmount& refunded) {
  if (std::ranges::none_of(legs, [](const LegTotals& leg) { return leg.refunded > leg.captured; }))
    return std::nullopt;
  return captured - std::min(captured, refunded);
}

}  // namespace paxledger
