#pragma once

#include <cstdint>

#include "base/async/task.h"

namespace paxledger {

/// Background work that a `WorkerThread` repeats.
class Worker {
 public:
  virtual ~Worker() = default;
  /// Does one round, and gives the microseconds until the next. Rounds of one worker never overlap.
  virtual Task<int64_t> RunOnce() = 0;
};

}  // namespace paxledger
