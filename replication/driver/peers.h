#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "base/strong_id.h"
#include "replication/core/ballot.h"
#include "replication/driver/log_store.h"
#include "replication/driver/peer_watch.h"
#include "replication/driver/replica.h"
#include "replication/rollback_guard/lineage.h"
#include "replication/rollback_guard/machine_memory.h"

namespace paxledger {

/// The other nodes: which process of each was admitted last, when it was heard, how far the way to it is, and what its clock says.
/// Threads: the node's strand.
class Peers {
 public:
  struct Peer {
    Incarnation incarnation;
    int64_t heard_at_us = 0;  // 0: not since it was lost
    PeerWatch watch;
    PeerClock clock;
    Levels levels;
    int64_t seen_at_us = 0;            // heard, whether or not it was lost since
    int64_t frame_age_us = INT64_MAX;  // so long ago, at most, the frame was sent that is being read
    DiskWrite heard;                   // the highest of the process...
    DiskWrite heard_before;            // ...and of the one before it
    uint64_t heard_long_ago = 0;       // before any greeting that may still come began
    uint64_t heard_next = 0;           // will be that soon
    int64_t heard_next_at_us = 0;
  };
  /// With more peers, checking all of them at each frame would cost more than the frame.
  static constexpr size_t kCheckedPerFrameMax = 15;
  static constexpr int kIncarnationRandomBits = 20;  // below the counter of processes
  static constexpr int64_t kHeardWithinUs =
      1'000'000;  // without a majority for so long, requests are refused

  /// Borrows the ports.
  Peers(const ReplicaOptions& options, const ReplicaPorts& ports);

  /// Whom the processes before this one admitted.
  /// Errors: kDataLoss  a row is damaged
  absl::Status Recover();
  /// All nodes that there are, and those of the own data centre. Says who is gone.
  std::vector<ReplicaId> SetNodes(const std::vector<ReplicaId>& nodes, std::vector<ReplicaId> near);
  void set_data_centres(PeerDataCentres data_centres) { data_centres_ = std::move(data_centres); }
  const std::map<ReplicaId, Peer>& all() const { return peers_; }
  /// Null: there is no such node.
  const Peer* Find(ReplicaId peer) const;
  bool IsNear(ReplicaId peer) const;
  /// What a link must be compared with to count as jammed: the slowest link to the data centre that is best by that measure. A node that is
  /// itself behind the jam has a slow link to each, and so suspects nobody. Null: no other data centre is heard.
  const PeerWatch* ReferenceLink(int64_t now_us) const;

  void OnUp(ReplicaId peer, Incarnation incarnation, int64_t now_us);
  void OnDown(ReplicaId peer) { peers_[peer].heard_at_us = 0; }
  void OnClock(ReplicaId peer, int64_t wall_us, int64_t now_us);
  void OnRoundTrip(ReplicaId peer, int64_t took_us, int64_t held_us);
  void OnWrite(ReplicaId peer, uint64_t number);
  /// The highest write that was heard of a process of `peer` before `process`.
  DiskWrite HeardBefore(ReplicaId peer, Incarnation process) const;
  /// What was heard lately, now and then, so that the next process knows it.
  void AddHeard(EngineBatch& batch);
  /// Rules 1 and 18: who does not descend from the process that was seen last comes from another disk than it, or is older. `admitted` is
  /// called on the strand once the answer is durable.
  /// `level` is the format level of the cluster.
  void Admit(ReplicaId peer, const Greeting& greeting, uint32_t level,
             absl::AnyInvocable<void(Admission)> admitted);

  /// This process stood still for so long itself: that silence was not the peers'.
  void Excuse(int64_t stall_us, int64_t now_us);
  bool HeardLately(ReplicaId replica) const;
  /// Like HeardLately, but counts only the time in which this process ran, up to `until_us`. Peers close their connections to a
  /// stalled node, so after a long stall a closed connection counts only as silence.
  bool HeardWhileRunning(ReplicaId replica, int64_t until_us) const;
  /// See Replica::LevelOf.
  std::optional<uint32_t> LevelOf(ReplicaId replica) const;
  /// The median of the data centres' clocks minus the own one.
  int64_t clock_offset_us() const { return clock_offset_us_; }

 private:
  void JudgeEarlier(ReplicaId peer, absl::AnyInvocable<void(Admission)> admitted);
  void UpdateClockOffset();
  /// Whom the processes before this one admitted under this number.
  absl::Status Recover(ReplicaId peer);

  const ReplicaPorts& ports_;
  LogStore store_;
  ReplicaId self_;
  std::map<ReplicaId, Peer> peers_;
  std::map<ReplicaId, uint64_t> admitted_;
  std::set<ReplicaId> hidden_;                              // from the release of level 1
  std::map<ReplicaId, std::vector<Incarnation>> replaced_;  // admitted before it, the newest first
  std::vector<ReplicaId> near_;                             // sorted; without this node
  PeerDataCentres data_centres_;
  int64_t clock_offset_us_ = 0;
  size_t round_trips_ = 0;  // since it was computed
  int64_t heard_written_at_us_ = 0;
  int64_t reconnect_by_us_ = 0;  // after a long stall of this process
};

}  // namespace paxledger
