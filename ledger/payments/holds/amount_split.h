#pragma once

#include <optional>
#include <vector>

#include "ledger/payments/holds/source_draws.h"
#include "ledger/payments/order_flow.h"

namespace paxledger {

/// The amounts of the legs for a capture or an adjustment whose payers pay exactly `amount` (orders.md rules 9 and 10). `held` has an
/// amount for each leg. Returns nullopt if the order cannot be scaled. Pure.
std::optional<SourceDraws::Result> SplitAmount(const OrderFlow& flow, const OrderShares& shares,
                                               const SourceDraws& draws, const std::vector<Amount>& held,
                                               Amount amount);

}  // namespace paxledger
