#pragma once

#include <optional>
#include <set>
#include <vector>

#include "ledger/scaling.h"

/// What a refund can return if it keeps some legs (orders.md rule 5). Pure.
namespace paxledger {

/// The accounts that pay exactly what they receive.
std::set<LedgerKey> PassThroughAccounts(const std::vector<FlowLeg>& legs);

/// The amounts of `legs`, with 0 for those that `kept` marks. The other legs of a pass-through account are lowered in proportion until its
/// net is what it was, as far as they allow. Any other account bears a kept leg itself.
/// `excess`: by how much each leg is below 0, because it was refunded beyond what it paid. The others make up for that in the same way.
/// Returns nullopt if money circles among pass-through accounts so that this does not end, or if the amounts are too large to scale.
/// Time: quadratic in the number of legs at worst.
std::optional<std::vector<Amount>> WithoutKeptLegs(std::vector<FlowLeg> legs, const std::vector<bool>& kept,
                                                   const std::vector<Amount>& excess,
                                                   const std::set<LedgerKey>& pass_through);

}  // namespace paxledger
