#pragma once

#include <optional>
#include <set>
#include <vector>

#include "ledger/payments/order_terms.h"
#include "ledger/scaling.h"

/// What a refund can return if it keeps some legs (orders.md rule 5). Pure.
namespace paxledger {

/// The accounts that pay exactly what they receive.
std::set<LedgerKey> PassThroughAccounts(const std::vector<FlowLeg>& legs);

using ItemsOfLegs = std::vector<std::optional<size_t>>;
/// `legs` are those of the order, or of what follows it. `numbers` has the order's leg for each of them.
ItemsOfLegs FindItems(const OrderTerms& terms, const std::vector<size_t>& numbers);
/// `legs`, in which each item has its own part of each of the `accounts`.
std::vector<FlowLeg> SeparateItems(std::vector<FlowLeg> legs, const ItemsOfLegs& items,
                                   const std::set<LedgerKey>& accounts);

/// The amounts of `legs`, with 0 for those that `kept` marks. The other legs of a pass-through account are lowered in proportion until its
/// net is what it was, as far as they allow. Any other account bears a kept leg itself.
/// `excess`: by how much each leg is below 0, because it was refunded beyond what it paid. The others make up for that in the same way.
/// `items`: for each leg, the item that it is or is a share of, if share rules say so. The legs of a kept leg's own item are lowered first,
/// and those of another item are not lowered if they add up on their own.
/// Returns nullopt if money circles among pass-through accounts so that this does not end, or if the amounts are too large to scale.
/// Time: quadratic in the number of legs at worst.
std::optional<std::vector<Amount>> WithoutKeptLegs(std::vector<FlowLeg> legs, const std::vector<bool>& kept,
                                                   const std::vector<Amount>& excess,
                                                   const std::set<LedgerKey>& pass_through,
                                                   const ItemsOfLegs& items = {});

}  // namespace paxledger
