#pragma once

#include <cstdint>

#include "absl/status/statusor.h"
#include "ledger/payments/expansion.h"
#include "ledger/payments/order_state.h"
#include "ledger/payments/requests.h"

/// What a capture, void, adjustment or refund books (docs/internals/orders.md). For a new order, see source_bodies.h.
namespace paxledger {

/// Errors: kUnavailable  the outcome of the original is not known yet
///         kNotFound     nothing is booked or declined under its id
absl::Status CheckDecided(const TransferRead& original);
/// The same, and it has transfers whose assets are known.
absl::Status CheckReadable(const TransferRead& order);

enum class BodyForm : uint8_t {
  kStated,   // the digest covers its transfers, which do not depend on what became of the order
  kDerived,  // the digest covers only the request (orders.md rule 4)
};
/// The form that a new request has. A retry from before an upgrade can have the other one.
BodyForm FormOf(const FollowUpRequest& request, const TransferRead& order);

/// The transfers of the request, or its decline. A plain transfer is an order with one leg. The order is decided.
/// A stated body needs only the order and the dating in `state`. A derived one needs `request.id`, and a derived refund needs the captures.
/// Errors: kNotFound         the transaction has no such transfer
///         kInvalidArgument  see InvalidField
absl::StatusOr<Expansion> Plan(const OrderState& state, const FollowUpRequest& request, BodyForm form,
                               ShardOf shard_of);

/// Errors: kInvalidArgument  the transaction is too large
absl::Status CheckSize(const Transaction& follow_up, uint32_t level);

}  // namespace paxledger
