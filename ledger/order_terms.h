#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/transfer.h"

namespace paxledger {

/// How the legs of a committed transaction relate to its request (orders.md rules 9 and 10). A transaction with sources stores its
/// request, so the terms are read from there and never change.
struct OrderTerms {
  struct Part {
    size_t leg = 0;                    // among the booked legs, followed by the standby legs
    std::optional<Amount> source_max;  // nullopt: the request named the debit account
  };
  /// One leg of the request.
  struct Share {
    std::vector<Part> parts;  // one for each source, in their order
    size_t booked_leg = 0;    // the first of them that paid
    bool has_sources() const { return parts.front().source_max.has_value(); }
  };

  std::vector<Share> shares;
  size_t booked = 0;              // the number of booked legs
  std::vector<Transfer> standby;  // holds of 0, for the sources that paid nothing when the order was created
};

inline bool HasSources(const Transaction& transaction) {
  return transaction.derived.any() && transaction.derived->action == TransferKind::kMove;
}

inline bool IsStandby(const Transfer& leg) { return leg.kind == TransferKind::kHold && leg.amount == 0; }

/// Standby legs that were appended to `order` are ignored.
OrderTerms TermsOfOrder(const Transaction& order);

/// The id of a booked leg, or of a standby leg that was appended.
std::string LegId(const Transaction& transaction, size_t number);

/// nullopt: the leg was not drawn from a source.
std::optional<Amount> SourceMaxOf(const Transaction& order, std::string_view leg_id);

}  // namespace paxledger
