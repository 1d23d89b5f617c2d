#pragma once

#include <string>
#include <string_view>

#include "absl/time/time.h"

namespace paxledger {

/// Tells the service manager that started the process how it is (sd_notify(3)). Where there is none, or it does not listen, nothing happens.
/// Threads: any.
class ServiceNotify {
 public:
  /// From NOTIFY_SOCKET, WATCHDOG_USEC and WATCHDOG_PID.
  ServiceNotify();

  /// `state`: "READY=1", "STOPPING=1", "WATCHDOG=1"; several with line ends between.
  void Tell(std::string_view state) const;
  /// How often it wants to hear WATCHDOG=1, else it ends the process; zero: it does not.
  absl::Duration watchdog() const { return watchdog_; }

 private:
  std::string address_;  // of a socket; '@' stands for a zero byte
  absl::Duration watchdog_ = absl::ZeroDuration();
};

}  // namespace paxledger
