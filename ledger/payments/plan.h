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

/// What `request` means for this transaction, which is decided.
/// Errors: kAlreadyExists    the request must go to a declared order as a whole; the message names it
///         kInvalidArgument  see InvalidField
absl::StatusOr<FollowUpRequest> RequestOn(const TransferRead& order, FollowUpRequest request);

/// Whether the request may need OrderState::first_order. NeedsRowsOf decides, once that order has been read.
bool NeedsFirstOrder(const FollowUpRequest& request, const TransferRead& order);
/// Whether it needs the follow-up rows and the captures of `first_order`, which has its standby legs and can be `order` itself.
bool NeedsRowsOf(const TransferRead& first_order, const FollowUpRequest& request, const TransferRead& order);

enum class BodyForm : uint8_t {
  kStated,   // the digest covers its transfers, which do not depend on what became of the order
  kDerived,  // the digest covers only the request (orders.md rule 4)
  kGuarded,  // it has the transfers of a stated body, but is derived so that it can guard the order's limit
};
/// The form that a new request has. A retry from before an upgrade can have the other one.
BodyForm FormOf(const FollowUpRequest& request, const TransferRead& order);
/// Whether a new request whose form is kStated must be kGuarded in this state.
bool NeedsGuards(const OrderState& state, const FollowUpRequest& request);
/// The action, the order and the text that a body of the request has unless it is stated.
Derivation DescribeRequest(const FollowUpRequest& request, const TransferRead& order);

/// The transfers of the request, or its decline. A plain transfer is an order with one leg. The order is decided.
/// `request` comes from RequestOn, and needs an id if the form is kDerived. OrderReader::ReadFor says what `state` must have.
/// Errors: kNotFound         the transaction has no such transfer
///         kInvalidArgument  see InvalidField
absl::StatusOr<Expansion> Plan(const OrderState& state, const FollowUpRequest& request, BodyForm form,
                               ShardOf shard_of);

/// Errors: kInvalidArgument  the transaction is too large
absl::Status CheckSize(const Transaction& follow_up, uint32_t level);

}  // namespace paxledger
