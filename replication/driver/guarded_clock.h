#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>

#include "base/clock.h"
#include "base/strong_id.h"
#include "replication/core/limits.h"
#include "replication/driver/data_centre_clocks.h"
#include "replication/rollback_guard/lineage.h"

namespace paxledger {

/// The time that a node uses (transactions.md rule 19, ADR 0032). It is the machine's wall clock, unless that clock stepped forward by
/// more than limits::kClockSkewMaxUs or was ahead of the peers at the start. The step is then withheld: the node uses its earlier time plus
/// the monotonic time since, until a peer with a confirmed clock has reached the new time or an operator accepts it.
/// Borrows: the machine's clock.
/// Threads: `WallMicros`, `MonotonicMicros` and `Read` from any; the rest on the node's strand.
/// Units:   microseconds. An "epoch" is a wall time minus this machine's monotonic time. It changes only when a clock steps or drifts.
class GuardedClock : public Clock {
 public:
  /// How long a starting node that has heard only other starting nodes waits for the rest. A running peer dials at least once a second.
  static constexpr int64_t kStartWaitUs = 2'000'000;
  /// For this long after a backward step, the clock may return to its earlier time without a peer's confirmation.
  static constexpr int64_t kCorrectionUs = 3'600'000'000;

  explicit GuardedClock(Clock& machine);

  int64_t WallMicros() override { return Read().wall_us; }
  int64_t MonotonicMicros() override { return machine_.MonotonicMicros(); }
  /// What this node tells its peers; `process` is not set.
  ClockReading Read() const;

  /// Call many times a second. `nodes` is the size of the cluster, including this node.
  void Tick(size_t nodes);
  void set_data_centres(PeerDataCentres data_centres) { data_centres_ = std::move(data_centres); }
  /// Takes the clocks of a frame that has just arrived.
  void Hear(ReplicaId peer, const ClockReading& said);
  /// Follows the machine's clock as it is now. Returns how far that moved the node's time.
  int64_t Accept();

  /// False while a starting node has not compared its clock with its peers'. It must not stamp entries then.
  bool usable() const { return usable_; }

 private:
  struct FirstReading {
    Incarnation process;
    int64_t epoch_us = 0;  // by the peer's own monotonic clock
  };

  /// nullopt: the thread was interrupted between the two readings.
  std::optional<int64_t> MachineEpoch() const;
  size_t CountDataCentres() const;
  void Trust(int64_t epoch_us);
  void TrackSmallChanges(int64_t machine_us, int64_t now_us);
  void CompareWithStartingPeers(int64_t machine_us, int64_t now_us);
  /// The time of a peer whose release does not guard its clock, without the forward steps that were seen here.
  int64_t WithoutSteps(ReplicaId peer, const ClockReading& said);
  void LogChange(int64_t machine_us);

  Clock& machine_;
  std::atomic<int64_t>
      trusted_epoch_us_;  // the machine's clock is followed up to the allowed skew above this
  std::atomic<int64_t> fallback_epoch_us_;  // used otherwise; not below the trusted one
  std::atomic<bool> confirmed_ = false;
  bool usable_ = false;
  bool withholding_ = false;  // as last logged
  size_t nodes_ = 0;          // 0: not known yet
  PeerDataCentres data_centres_;
  int64_t tick_at_us_ = 0;
  int64_t not_behind_at_us_ = 0;
  std::optional<int64_t> first_peer_at_us_;
  std::map<ReplicaId, int64_t> starting_peers_;  // the epochs of their machines
  std::map<ReplicaId, FirstReading> unguarded_peers_;
};

}  // namespace paxledger
