#pragma once

#include <optional>
#include <vector>

#include "ledger/scaling.h"

namespace paxledger {

/// An open order, with one item for each leg of its request.
struct OrderShares {
  std::vector<FlowLeg> legs;  // with the amounts that the order was created with
  Payers payers;
  std::vector<Amount> captured;
  std::vector<Amount> held;
};

/// Splits `amount`, in the asset of the first leg, into what each leg captures or holds next (orders.md rule 9).
///
/// The payers pay exactly `amount`. If that is at most what is held, no leg gets more than it holds. Otherwise no leg gets less.
/// Rounding errors do not add up: the order's own shares are applied to everything that is captured, and the result is the difference.
/// If requests by leg have made that impossible, a decrease scales what is held, and an increase is split by the order's own shares.
///
/// Returns nullopt if the order's total is 0, or an amount exceeds kTransferAmountMax.
/// Time: quadratic in the number of legs at worst.
std::optional<std::vector<Amount>> SplitByShares(const OrderShares& order, Amount amount);

}  // namespace paxledger
