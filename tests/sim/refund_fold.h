#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "tests/sim/carried.h"

namespace paxledger::sim {

/// What was given back of each payment, as the shard of each of its accounts tells it (orders.md rule 16): never more than
/// was paid, and the rest is all that the parts before have left.
class RefundFold {
 public:
  /// Returns what is wrong with it, or nothing.
  std::string Add(const Carried& refund);
  /// Of the payment that `refund` is about, as the shard knew before the command at `position`.
  Amount Left(const Transfer& refund, ShardId shard, int64_t position) const;
  /// What the refund says its payment moved.
  static Amount Paid(const Transfer& refund) {
    return refund.extras->paid != 0 ? refund.extras->paid : refund.amount;
  }

 private:
  struct Part {
    int64_t done = 0;
    Amount amount = 0;
  };
  std::map<std::pair<std::string, ShardId>, std::vector<Part>> parts_;
};

}  // namespace paxledger::sim
