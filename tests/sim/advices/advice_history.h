#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "tests/sim/orders/order_history.h"

namespace paxledger::sim {

/// A request in which the buyer pays, or that changes one of the buyer's holds.
struct AdviceStep : OrderStep {
  bool is_advice = false;
  bool over_capture = false;
};

/// A booked hold or order, and every request about it. Each has its outcome.
struct HoldHistory {
  const AdviceStep* hold = nullptr;
  std::vector<const AdviceStep*> changes{};
  std::string read{};  // the buyer's leg, read after all of them

  int64_t captured() const;
};

/// What a spending limit must have counted. The bounds differ only if two changes of a hold have one commit time.
struct SpentRange {
  int64_t least = 0;
  int64_t most = 0;
};

/// Checks the responses against orders.md rule 20.
void CheckHold(const HoldHistory& history);
/// Adds what counts in a window that begins at `since_us`, by orders.md rule 19.
void AddSpending(const HoldHistory& history, int64_t since_us, SpentRange* spent);
void AddSpending(const AdviceStep& payment, int64_t since_us, SpentRange* spent);
/// Whether the booked step came after the end of its hold.
bool IsLate(const HoldHistory& history, const AdviceStep& step);

}  // namespace paxledger::sim
