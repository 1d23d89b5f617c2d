#pragma once

#include <cstdint>

#include "absl/functional/any_invocable.h"

namespace paxledger {

/// How long work that nobody waits for at a till, such as an export, leaves a thread to payments.
/// Threads: that one.
class BackgroundPace {
 public:
  virtual ~BackgroundPace() = default;
  /// After work that took so long. 0: there are no payments, and it may go on in long strides.
  virtual int64_t RestAfter(int64_t worked_us) = 0;
  virtual void WakeAfter(int64_t rest_us, absl::AnyInvocable<void(bool)> wake) = 0;
};

}  // namespace paxledger
