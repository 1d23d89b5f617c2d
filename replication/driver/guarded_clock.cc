#include "replication/driver/guarded_clock.h"

#include <algorithm>
#include <cstdlib>
#include <set>
#include <utility>
#include <vector>

#include "base/log.h"
#include "base/mark.h"
#include "base/planted.h"
#include "replication/core/limits.h"

namespace paxledger {
namespace {

constexpr int64_t kSkewUs = limits::kClockSkewMaxUs;
// 500 ppm, the fastest drift that NTP corrects. Small steps that add up more slowly than this are corrections of drift.
constexpr int64_t kDriftShare = 2'000;
constexpr int64_t kReadingUsMax = 1'000;

// The monotonic clock is read first, so an interruption cannot make the first step of the process look larger.
int64_t EpochAtStart(Clock& machine) {
  const int64_t now_us = machine.MonotonicMicros();
  return machine.WallMicros() - now_us;
}

}  // namespace

GuardedClock::GuardedClock(Clock& machine)
    : machine_(machine),
      trusted_epoch_us_(EpochAtStart(machine)),
      fallback_epoch_us_(trusted_epoch_us_.load()),
      tick_at_us_(machine.MonotonicMicros()),
      not_behind_at_us_(tick_at_us_) {}

ClockReading GuardedClock::Read() const {
  ClockReading reading;
  // The wall clock is read first, so an interruption cannot look like a forward step.
  reading.wall_us = machine_.WallMicros();
  reading.monotonic_us = machine_.MonotonicMicros();
  reading.standing = confirmed_ ? ClockStanding::kConfirmed : ClockStanding::kStarting;
  const int64_t machine_us = reading.wall_us - reading.monotonic_us;
  const int64_t trusted_us = trusted_epoch_us_;
  if (machine_us > trusted_us + kSkewUs && !Bug("clock.step_followed")) {
    reading.withheld_us = std::max<int64_t>(machine_us - fallback_epoch_us_, 0);
    reading.wall_us -= reading.withheld_us;
  }
  reading.unconfirmed_us = std::max<int64_t>(machine_us - reading.withheld_us - trusted_us, 0);
  return reading;
}

std::optional<int64_t> GuardedClock::MachineEpoch() const {
  const int64_t before_us = machine_.MonotonicMicros();
  const int64_t wall_us = machine_.WallMicros();
  if (machine_.MonotonicMicros() - before_us > kReadingUsMax) return std::nullopt;
  return wall_us - before_us;
}

void GuardedClock::Trust(int64_t epoch_us) {
  fallback_epoch_us_ = epoch_us;
  trusted_epoch_us_ = epoch_us;
}

void GuardedClock::Tick(size_t nodes) {
  nodes_ = nodes;
  const std::optional<int64_t> machine_us = MachineEpoch();
  if (!machine_us.has_value()) return;
  const int64_t now_us = machine_.MonotonicMicros();
  TrackSmallChanges(*machine_us, now_us);
  if (!confirmed_) CompareWithStartingPeers(*machine_us, now_us);
  LogChange(*machine_us);
}

// The trusted epoch does not jump with a small step. Otherwise many small steps would add up to a large one unnoticed.
void GuardedClock::TrackSmallChanges(int64_t machine_us, int64_t now_us) {
  const int64_t drift_us = (now_us - std::exchange(tick_at_us_, now_us)) / kDriftShare;
  if (machine_us >= trusted_epoch_us_) not_behind_at_us_ = now_us;
  if (now_us - not_behind_at_us_ > kCorrectionUs) Trust(machine_us);
  if (machine_us <= trusted_epoch_us_ + kSkewUs)
    fallback_epoch_us_ = std::max(machine_us, trusted_epoch_us_.load());
  trusted_epoch_us_ = std::min(trusted_epoch_us_ + drift_us, fallback_epoch_us_.load());
}

// A node never trusts a later time than its peer does. Otherwise two nodes could lift each other by the allowed skew, again and again.
void GuardedClock::Hear(ReplicaId peer, const ClockReading& said) {
  const int64_t now_us = machine_.MonotonicMicros();
  const bool is_guarded = said.standing != ClockStanding::kUnguarded;
  // The frame was under way for a while, so the epoch that the peer trusts is this or later.
  const int64_t peer_us =
      (is_guarded ? said.wall_us - said.unconfirmed_us : WithoutSteps(peer, said)) - now_us;
  if (confirmed_ && Read().withheld_us == 0) return;
  const std::optional<int64_t> machine_us = MachineEpoch();
  if (!machine_us.has_value()) return;
  if (said.standing == ClockStanding::kStarting) {
    if (confirmed_) return;
    if (DataCentreOfPeer(data_centres_, peer) != ReplicaId{} || CountDataCentres() == 1)
      first_peer_at_us_ = first_peer_at_us_.value_or(now_us);
    starting_peers_[peer] = said.wall_us + said.withheld_us - now_us;
    return CompareWithStartingPeers(*machine_us, now_us);
  }
  const int64_t epoch_us = std::min(*machine_us, peer_us);
  if (!confirmed_) {
    Trust(Bug("clock.start_unchecked") ? *machine_us : epoch_us);
  } else if (epoch_us > trusted_epoch_us_) {
    fallback_epoch_us_ = std::max(epoch_us, fallback_epoch_us_.load());
    trusted_epoch_us_ = epoch_us;
  }
  confirmed_ = usable_ = true;
}

int64_t GuardedClock::WithoutSteps(ReplicaId peer, const ClockReading& said) {
  if (said.monotonic_us == 0) return said.wall_us;
  const FirstReading now{said.process, said.wall_us - said.monotonic_us};
  FirstReading& first = unguarded_peers_.try_emplace(peer, now).first->second;
  if (first.process != said.process) first = now;
  return std::min(now.epoch_us, first.epoch_us) + said.monotonic_us;
}

size_t GuardedClock::CountDataCentres() const {
  std::set<ReplicaId> all{ReplicaId{}};
  for (const auto& [peer, data_centre] : data_centres_) all.insert(data_centre);
  return data_centres_.empty() ? nodes_ : all.size();
}

// No running node was heard, so the machines' clocks are all there is: the lower median counts.
void GuardedClock::CompareWithStartingPeers(int64_t machine_us, int64_t now_us) {
  const bool heard_all = nodes_ != 0 && starting_peers_.size() + 1 >= nodes_;
  if (!heard_all && now_us - first_peer_at_us_.value_or(now_us) < kStartWaitUs) return;
  DataCentreClocks clocks(machine_us);
  for (const auto& [peer, epoch_us] : starting_peers_)
    clocks.Add(DataCentreOfPeer(data_centres_, peer), epoch_us);
  const DataCentreClocks::Times epochs = clocks.Votes();
  const int64_t median_us = DataCentreClocks::LowerMedian(epochs);
  const int64_t epoch_us = std::min(machine_us, median_us);
  const auto agreeing = static_cast<size_t>(std::ranges::count_if(
      epochs, [&](int64_t other_us) { return std::abs(other_us - median_us) <= kSkewUs; }));
  // Two data centres that disagree use the earlier time, but leave it to a third to say which of them is right.
  const bool decided = heard_all || epochs.size() == CountDataCentres() ||
                       2 * agreeing > std::max(CountDataCentres(), epochs.size());
  if (decided || epoch_us < trusted_epoch_us_ - kSkewUs) Trust(epoch_us);
  confirmed_ = decided;
  usable_ = true;
}

int64_t GuardedClock::Accept() {
  const ClockReading before = Read();
  Trust(EpochAtStart(machine_));
  confirmed_ = usable_ = true;
  return before.withheld_us;
}

void GuardedClock::LogChange(int64_t machine_us) {
  const bool withholding = machine_us > trusted_epoch_us_ + kSkewUs;
  if (std::exchange(withholding_, withholding) == withholding) return;
  if (!withholding) {
    Log(LogLevel::kInfo, "clock", "this node uses the clock of its machine again").With("withheld_us", 0);
    return;
  }
  Mark("clock.step_withheld");
  Log(LogLevel::kWarn, "clock",
      "the clock of this machine moved ahead and no other node confirms the new time, so this node keeps its "
      "earlier time. Correct the clock. If it is right, run: ledgerctl cluster accept-clock")
      .With("withheld_us", machine_us - fallback_epoch_us_);
}

}  // namespace paxledger
