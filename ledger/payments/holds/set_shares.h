#pragma once

#include <optional>
#include <string>
#include <vector>

#include "ledger/payments/order_state.h"

/// A share that an adjustment lists keeps that amount in place of its rule (orders.md rule 13). Each later change of the order repeats
/// these amounts among its guards. An adjustment touches every open leg, so the last change of any open leg has the current ones.
namespace paxledger {

/// From level 14 a void and an expiry do so too, because an advice can capture the order after them.
bool RepeatsSetShares(const FollowUpRequest& request);

/// The transaction that has the order's set shares. It is empty if the request does not need them, or the order cannot have any.
std::string ChangeWithSetShares(const FollowUpRequest& request, const TransferRead& order);

/// For each leg of the order's request, the amount that was set. `state.last_change_guards` are those of ChangeWithSetShares.
using SetShares = std::vector<std::optional<Amount>>;
SetShares SetSharesOf(const OrderState& state, const OrderTerms& terms);

/// Appends the set shares, and a guard against any other change of the order. `guards` has one for each leg.
void AddSetShareGuards(const OrderState& state, const OrderTerms& terms, const SetShares& set,
                       std::vector<Guard>* guards);

}  // namespace paxledger
