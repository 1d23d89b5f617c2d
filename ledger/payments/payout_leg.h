#pragma once

#include <cstddef>
#include <optional>

#include "ledger/settlement.h"
#include "ledger/transfer.h"

namespace paxledger {

/// The leg that pays, captures, voids or returns a settlement's payout; nullopt for any other transaction. The transaction's id also names this
/// leg, because a client does not know whether there will be a fee, and so numbered legs, when it chooses the id.
inline std::optional<size_t> PayoutLegOf(const Transaction& transaction) {
  for (size_t i = 0; i < transaction.transfers.size(); ++i) {
    const Transfer& leg = transaction.transfers[i];
    if ((leg.amount_mode == AmountMode::kSettle || leg.extras->of_settlement.any()) &&
        leg.extras->name != kFeeLegName)
      return i;
  }
  return std::nullopt;
}

}  // namespace paxledger
