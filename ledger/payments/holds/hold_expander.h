#pragma once

#include "absl/status/statusor.h"
#include "ledger/payments/expansion.h"
#include "ledger/payments/order_state.h"

namespace paxledger {

/// The derived body of a capture, void, expiry or adjustment of a whole transaction (orders.md rules 3 and 4). See Plan.
absl::StatusOr<Expansion> ExpandHoldChange(const FollowUpRequest& request, const OrderState& state,
                                           ShardOf shard_of);

}  // namespace paxledger
