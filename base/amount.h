#pragma once

#include "base/bytes.h"

namespace paxledger {

/// Minor units of one asset. Totals never exceed 2^128-1; one transfer moves at most 2^127-1.
using Amount = Uint128;
inline constexpr Amount kTransferAmountMax = (Amount{1} << 127) - 1;

}  // namespace paxledger
