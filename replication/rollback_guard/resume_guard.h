#pragma once

#include <cstdint>
#include <functional>

#include "absl/functional/any_invocable.h"
#include "base/strong_id.h"
#include "replication/driver/replica.h"
#include "replication/rollback_guard/lineage.h"
#include "replication/rollback_guard/resume_watch.h"

namespace paxledger {

/// Lets nobody vote with a process whose machine went back in time: greetings wait until that is ruled out, as ResumeWatch tells it.
/// Threads: the node's strand.
class ResumeGuard {
 public:
  /// Borrows the ports. `on_set_back`: it did; called once.
  ResumeGuard(const ReplicaPorts& ports, std::function<void()> on_set_back)
      : ports_(ports), on_set_back_(std::move(on_set_back)) {}

  void Hear(ReplicaId peer, const ClockReading& clock);
  /// `go_on` is called, now or later, unless this machine went back in time.
  void Greet(ReplicaId peer, const ClockReading& clock, absl::AnyInvocable<void()> go_on);
  void SetBack();

 private:
  void AwaitProof(int64_t since_us, absl::AnyInvocable<void()> go_on);

  const ReplicaPorts& ports_;
  std::function<void()> on_set_back_;
  ResumeWatch watch_;
};

}  // namespace paxledger
