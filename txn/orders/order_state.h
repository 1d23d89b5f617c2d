#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "ledger/scaling.h"
#include "txn/context/write_requests.h"

namespace paxledger {

/// A transaction and what became of it. The reads have their follow-up rows.
struct OrderState {
  TransferRead order;
  std::vector<TransferRead> captures;  // transactions that captured holds of the order, oldest first
};

/// A transfer that moved money for a leg of an order: the leg itself, or a capture of it. Points into an OrderState.
struct LegPayment {
  const TransferRead* read = nullptr;
  size_t number = 0;
  Amount paid = 0;
  Amount refundable = 0;
};

/// The follow-up row of a transfer; null if it has none.
const FollowUp* RowOfTransfer(const TransferRead& read, size_t number);

/// For each leg of the order, its payments, oldest first.
std::vector<std::vector<LegPayment>> PaymentsOf(const OrderState& state);

/// Whether the captures account for all that the order's holds say was captured.
bool HasAllCaptures(const OrderState& state);

/// The order's legs with these amounts, one for each leg.
std::vector<FlowLeg> FlowOf(const TransferRead& order, const std::vector<Amount>& amounts);

/// By asset, in the order of the legs. Empty unless the order is committed and moves or holds money.
std::vector<OrderTotals> TotalsOf(const OrderState& state);

/// It has holds, or it acts on legs that are held as one. Every request on it as a whole is derived.
bool IsHeldOrCaptured(const TransferRead& read);

}  // namespace paxledger
