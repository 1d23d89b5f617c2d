#pragma once

#include <cstdint>
#include <optional>

#include "absl/status/statusor.h"
#include "txn/orders/order_state.h"
#include "txn/write/follow_up_bodies.h"
#include "txn/write/order.h"

namespace paxledger {

/// ExpandOrder for a refund (orders.md rule 5).
absl::StatusOr<Expansion> ExpandRefund(const FollowUpRequest& request, const OrderState& state,
                                       const RefundDating& dating, uint32_t shards,
                                       const std::optional<Payers>& payers_of_shares);

}  // namespace paxledger
