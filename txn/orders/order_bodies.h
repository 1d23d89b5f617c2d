#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "absl/status/statusor.h"
#include "txn/orders/order_state.h"
#include "txn/write/follow_up_bodies.h"
#include "txn/write/order.h"

/// Computes the transfers of a request that acts on a whole transaction (orders.md rules 3 to 5). Pure.
namespace paxledger {

/// Derivation::request of it. Requests that mean the same have the same text.
std::string RequestText(const FollowUpRequest& request);

/// `request.id` is set, and the order is decided. A refund needs the state with its captures. See ReadPayersOfShares for the last argument.
/// Errors: kInvalidArgument  see InvalidField
absl::StatusOr<Expansion> ExpandOrder(const FollowUpRequest& request, const OrderState& state,
                                      const RefundDating& dating, uint32_t shards,
                                      const std::optional<Payers>& payers_of_shares);

/// Gives the transfers their ids, and marks new holds as held as one if `held` asks for it and there are several.
enum class HeldAs : uint8_t { kTheyAre, kOne };
void NumberTransfers(HeldAs held, Transaction* transaction);

/// The same metadata in the spelling of Derivation::request.
std::string CanonicalMetadata(const std::string& metadata);

}  // namespace paxledger
