#include "replication/rollback_guard/resume_guard.h"

#include <utility>

#include "base/mark.h"
#include "base/planted.h"
#include "replication/driver/guarded_clock.h"

namespace paxledger {
namespace {

constexpr int64_t kPatienceUs = 1'000'000;  // signs of life come five times as often
constexpr absl::Duration kLook = absl::Milliseconds(50);

// The watch compares the clocks of machines. A step that a node withholds must not hide missing time from it.
ClockReading OfMachine(ClockReading clock) {
  clock.wall_us += std::exchange(clock.withheld_us, 0);
  return clock;
}

ResumeWatch::Now MachineNow(const ReplicaPorts& ports) {
  if (ports.guard == nullptr) return {ports.clock->WallMicros(), ports.clock->MonotonicMicros()};
  const ClockReading own = OfMachine(ports.guard->Read());
  return {own.wall_us, own.monotonic_us};
}

}  // namespace

void ResumeGuard::Hear(ReplicaId peer, const ClockReading& clock) {
  if (Bug("lineage.resumed_votes")) return;
  if (watch_.Hear(peer, OfMachine(clock), MachineNow(ports_))) SetBack();
}

void ResumeGuard::Greet(ReplicaId peer, const ClockReading& clock, absl::AnyInvocable<void()> go_on) {
  // Who counts no writes would ask nobody after its end.
  if (ports_.memory == nullptr || Bug("lineage.resumed_votes")) return go_on();
  const int64_t now_us = ports_.clock->MonotonicMicros();
  if (watch_.Doubts(peer, OfMachine(clock), now_us)) {
    Mark("resume.doubted");
    // It counts as heard only then: it may greet several times.
    return AwaitProof(now_us, [this, peer, clock, go_on = std::move(go_on)]() mutable {
      Hear(peer, clock);
      go_on();
    });
  }
  if (watch_.Hear(peer, OfMachine(clock), MachineNow(ports_))) return SetBack();
  go_on();
}

void ResumeGuard::AwaitProof(int64_t since_us, absl::AnyInvocable<void()> go_on) {
  if (watch_.whole_until_us() >= since_us) return go_on();
  if (ports_.clock->MonotonicMicros() - since_us > kPatienceUs) return SetBack();
  ports_.executor->After(kLook, [this, since_us, go_on = std::move(go_on)]() mutable {
    AwaitProof(since_us, std::move(go_on));
  });
}

void ResumeGuard::SetBack() {
  if (ports_.memory == nullptr || on_set_back_ == nullptr) return;
  Mark("resume.noticed");
  std::exchange(on_set_back_, nullptr)();
}

}  // namespace paxledger
