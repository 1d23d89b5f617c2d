#pragma once

#include <vector>

#include "absl/status/status.h"
#include "ledger/payments/expansion.h"
#include "ledger/payments/order_flow.h"
#include "ledger/payments/order_state.h"

/// The payers of an order get back at most what they paid for all of it, by any route (orders.md rule 15). Pure.
namespace paxledger {

/// What a request does to the legs of an order. Each member has one entry for each leg.
struct LimitUse {
  std::vector<LegTotals> before;
  std::vector<WideAmount> refunded;  // below 0 if it undoes or releases a refund
  std::vector<bool> is_listed;       // in `keep` or `transfers`
};
/// By how much the request exceeds the limit; 0: it does not.
WideAmount ExcessOverLimit(const OrderFlow& flow, const Payers& payers, const LimitUse& use);

/// Whether a share of the order pays one of its payers, as a discount does. It needs no follow-up rows.
bool HasShareThatPaysPayer(const TransferRead& order);
/// Whether refunds that each leg allows can exceed the limit together. `order` has its captures.
bool IsLimitNear(const OrderState& order);

/// `body` is what the request books on `state.order`. Errors: kInvalidArgument  it exceeds the limit
absl::Status CheckOrderLimit(const OrderState& state, const FollowUpRequest& request,
                             const Transaction& body);

/// For a request on `order`, or on what follows it, when its captures cannot be read. `why` is the error of that read.
/// Errors: kInvalidArgument  a discount could take the request past the limit
absl::Status CheckUnreadOrder(const TransferRead& order, const FollowUpRequest& request,
                              const absl::Status& why);

/// Adds guards on the payments of `order` that have none yet, so that two refunds cannot pass the limit together.
void GuardOrderLimit(const OrderState& order, ShardOf shard_of, Derivation* derived);

}  // namespace paxledger
