#pragma once

#include <cstdint>

#include "ledger/outcome.h"

namespace paxledger {

/// A decline that follows from the transfer that the body captures, voids or refunds, which only the coordinator has read. Each participant
/// votes it, unless it knows the id already (transactions.md rule 21). Outside the digest. From level 7 on.
struct Decline {
  Outcome reason = Outcome::kCommitted;  // kCommitted: there is none
  uint32_t transfer = 0;
  bool any() const { return reason != Outcome::kCommitted; }
  friend bool operator==(const Decline&, const Decline&) = default;
};

}  // namespace paxledger
