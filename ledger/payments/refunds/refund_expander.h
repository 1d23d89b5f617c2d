#pragma once

#include "absl/status/statusor.h"
#include "ledger/payments/expansion.h"
#include "ledger/payments/order_state.h"

namespace paxledger {

/// The derived body of a refund (orders.md rule 5). See Plan.
absl::StatusOr<Expansion> ExpandRefund(const FollowUpRequest& request, const OrderState& state,
                                       ShardOf shard_of);

}  // namespace paxledger
