#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/async/executor.h"
#include "base/async/task.h"
#include "base/clock.h"
#include "base/level.h"
#include "base/metrics/metrics.h"
#include "base/random.h"
#include "base/strong_id.h"
#include "replication/core/configuration.h"
#include "replication/core/envelope.h"
#include "replication/core/limits.h"
#include "replication/core/message.h"
#include "replication/core/state_machine.h"
#include "replication/driver/archived_journal.h"
#include "replication/driver/data_centre_clocks.h"
#include "replication/driver/routing.h"
#include "replication/driver/state_health.h"
#include "replication/net/transport.h"
#include "replication/rollback_guard/lineage.h"
#include "replication/rollback_guard/machine_memory.h"
#include "replication/store/engine.h"

namespace paxledger {

class GuardedClock;

/// When a replica takes a snapshot instead of entries, and how fast it does in the background what can wait.
struct CatchUpOptions {
  uint64_t snapshot_behind_entries = limits::kSnapshotBehindEntries;
  uint64_t snapshot_empty_entries = limits::kSnapshotEmptyEntries;
  uint64_t backfill_bytes_per_second = limits::kBackfillBytesPerSecond;
  uint64_t scrub_bytes_per_second = limits::kScrubBytesPerSecond;
  size_t part_bytes = limits::kRowsPartBytes;  // of rows that are sent in bulk
  size_t ingest_bytes = limits::kIngestBytes;  // rows that are gathered for one file
  /// A member that has a state fetches only what it missed, unless that has not brought it closer for this long. 0: it does not try.
  int64_t entries_patience_us = limits::kEntriesPatienceUs;
};

/// What a node durably has of a shard.
struct HeldThrough {
  LogIndex durable;  // everything up to here is applied...
  LogIndex whole;    // ...and the journal here without a gap
};

struct ReplicaOptions {
  ReplicaId self;
  std::vector<ReplicaId> members;  // all nodes of the creation document
  uint32_t shards = 0;
  std::vector<std::vector<ReplicaId>>
      placement;  // by shard: its members at index 0, sorted; empty: `members`
  /// By shard: the last entry that a restored cluster took over from a backup, whose changes of members concern other nodes. Empty: it began
  /// with none.
  std::vector<LogIndex> begun_at;
  std::vector<ShardRouting> routing;  // by shard; empty: all are leaderless
  /// SHA-256 of the creation document: the value at index 0 of every shard (consensus.md rule 6).
  Digest genesis;
  CatchUpOptions catch_up;
  uint32_t level_max = kLevelMax;  // that this release knows
  int64_t stop_note_us = limits::kStopNoteUs;

  const std::vector<ReplicaId>& FirstMembers(ShardId shard) const {
    return placement.empty() ? members : placement[shard.value];
  }
  Configuration FirstConfiguration(ShardId shard) const {
    return {begun_at.empty() ? LogIndex{} : begun_at[shard.value], FirstMembers(shard)};
  }
};

/// The ports a replica reaches the outside through; all outlive it.
struct ReplicaPorts {
  Clock* clock = nullptr;
  Executor* executor = nullptr;
  Random* random = nullptr;
  Engine* engine = nullptr;
  Transport* transport = nullptr;
  Metrics* metrics = nullptr;
  MachineMemory* memory = nullptr;  // null: nothing is asked of a disk (consensus.md rule 22)
  GuardedClock* guard =
      nullptr;  // the same object as `clock`; null: as in releases before transactions.md rule 19
};

/// Of a shard that is not hosted here: as last heard of it.
struct ShardStatus {
  LogIndex chosen;        // known chosen and applied
  LogIndex durable;       // ...and durable
  LogIndex highest_seen;  // the highest index that any peer is known to hold
  Owner owner;            // of the next index
  Configuration members;  // in force for the next index
  bool hosted = false;
  bool voting = true;     // false: lost data was noticed (consensus.md rule 18)
  LogIndex silent_below;  // it left there once and dropped its records: it votes at none below
  LogIndex pruned;        // the floor of the journal here
  /// A peer's floor, if this replica lacks entries below it. Backfill cannot rely on getting them. Otherwise 0.
  LogIndex pruned_in_gap;
  /// No peer has a state to give, and this replica cannot rebuild its own until the entries below its floor are back.
  bool needs_whole_journal = false;
};

/// The driver of a node's shards: feeds events to the pure core, carries out its effects in their order, routes commands
/// to the preferred replica and takes over when that is slow or dead.
/// Owns:    the shard logs. Borrows the ports and the state machines.
/// Threads: the node's strand.
class Replica : public TransportListener {
 public:
  Replica(ReplicaOptions options, ReplicaPorts ports);
  ~Replica() override;

  /// What a replica of a new number changes on the disk of the one before it, so that it may go on from the entries and the state there:
  /// whatever only that one was told or said goes. Empty where it was done before. To be durable before `Recover`.
  /// Errors: kDataLoss  a row is damaged
  static absl::StatusOr<EngineBatch> Inherit(Engine& engine, ReplicaId self, uint32_t shards);

  /// Reads the log, replays what the machines have not applied, and takes a new incarnation. Call once. `machine(shard)`
  /// gives the state machine of a shard, recovered already; it is called for the shards that are hosted here, and again for
  /// each that `Host` adds. `ready` is called on the strand when the incarnation is
  /// durable: only then may the transport start (consensus.md rule 1).
  /// Errors: kDataLoss  a row of the log is damaged or missing: nothing was started, `ready` is not called
  [[nodiscard]] absl::Status Recover(std::function<StateMachine&(ShardId)> machine,
                                     absl::AnyInvocable<void()> ready);
  /// The number of this process among those of its replica, above a few random bits: so two processes that start from the
  /// same disk image differ. Valid after Recover.
  Incarnation incarnation() const { return lineage().incarnation; }
  /// This process and those before it from this disk, for the greeting.
  const Lineage& lineage() const;

  /// Hands a command to whoever can have it chosen soonest. Best effort: it may be lost, or be chosen twice, so the
  /// caller watches its state machine and submits again. `attempt` counts the caller's tries, from 0: see Router::Choose.
  /// Errors: kResourceExhausted  the queue of the shard is full; nothing was proposed
  ///         kUnavailable        no majority was heard for a second, or as `MayBegin`; nothing was proposed
  [[nodiscard]] absl::Status Submit(ShardId shard, MachineId machine, std::string_view bytes, Urgency urgency,
                                    uint32_t attempt);

  /// Strong read barrier (consensus.md rules 9-11): when it returns an index, everything that was chosen in `shard` before
  /// the call is applied here, up to that index at least. Writes no log entry unless an index was in doubt.
  /// Errors: kDeadlineExceeded, kUnavailable; nothing happened
  Task<absl::StatusOr<LogIndex>> ReadBarrier(ShardId shard, Deadline deadline);

  /// A majority of the members of every shard that is hosted here was heard within the last second, and of every other
  /// shard at least one.
  bool HasQuorum() const;
  /// Messages have gone to the node and back within the last second. A stall of this process does not count.
  bool IsHeard(ReplicaId node) const;
  /// That is not true of a majority of the shard's members.
  bool IsCutOff(ShardId shard) const;
  /// Errors: kUnavailable  for want of room on disks nothing can be begun here; says where
  absl::Status MayBegin() const;

  // Who hosts what (ADR 0008).
  /// A replica of the shard is here: a member, a learner, or one that left.
  bool Hosts(ShardId shard) const;
  /// ...and its machine has its state: false while that is replaced by a snapshot.
  bool Serves(ShardId shard) const;
  std::vector<ShardId> Hosted() const;
  /// In force for the next index as known here, or as last heard.
  Configuration MembersOf(ShardId shard) const;
  /// Nodes to turn to for a shard, best first: those that are up, of the own data centre, its owner. Not this one, and who is silent
  /// or down only where there is no other.
  std::vector<ReplicaId> HostsOf(ShardId shard) const;

  // What the state of a shard here is worth (StateHealth); of one that is here.
  const StateHealth& StateOf(ShardId shard) const;
  /// It can be held against other replicas'.
  bool CanCompare(ShardId shard) const;
  /// Clients and other nodes may be answered out of it.
  bool CanAnswer(ShardId shard) const;
  /// A replica that was put here while the node ran has caught up.
  void NoteCaughtUp(ShardId shard);
  /// Replicas differ, and nobody knows whose state is wrong.
  void DoubtState(ShardId shard);
  /// Most replicas have another one. No restart forgets it.
  void FindStateWrong(ShardId shard);
  /// It is as most replicas', each by itself.
  void ConfirmState(ShardId shard);
  /// It is as that of all who are left, or has rested: from now on it answers.
  void TrustState(ShardId shard);
  /// A peer's state is to take its place, for this reason. The replica votes on, for its log is not in question.
  void ReplaceState(ShardId shard, const absl::Status& why);

  /// How much `replica` has, as it said in the last seconds; nullopt: it said nothing of the shard.
  std::optional<HeldThrough> HeldAt(ShardId shard, ReplicaId replica) const;
  /// Hosts a learner of the shard from now on, also after a restart; where it is hosted already nothing happens.
  void Host(ShardId shard);
  /// Its own log says so. A replica that has not got as far may be a member there that the others know to have left.
  bool MayDrop(ShardId shard) const;
  /// Removes the replica of a shard that this node is no member of, with all its rows; `done` when they are gone, durably.
  /// The caller has seen that a majority of the members durably holds everything up to the change (consensus.md rule 16).
  void Drop(ShardId shard, absl::AnyInvocable<void()> done);
  /// Proposes a change of members through this replica. Best effort: watch `MembersOf`.
  /// Errors: kFailedPrecondition  this replica does not vote in the shard, or the change is for another configuration
  [[nodiscard]] absl::Status ChangeMembers(ShardId shard, const MembershipChange& change);
  /// All nodes that there are, and those of the own data centre.
  void SetNodes(std::vector<ReplicaId> nodes, std::vector<ReplicaId> near);
  void SetDataCentres(const PeerDataCentres& data_centres);
  /// Whether a majority of the shard can vote and was heard lately, wherever the shard is hosted.
  bool HearsMajority(ShardId shard) const;
  /// The level that is in force in the cluster: what is proposed here is of it from now on.
  void SetLevel(uint32_t level);
  uint32_t level() const;
  /// The highest level that the release of `node` knows; nullopt: the node was not heard for a minute.
  std::optional<uint32_t> LevelOf(ReplicaId node) const;

  ShardStatus Status(ShardId shard) const;
  /// `ReadEntry` would read this entry from the local disk, so another thread can read it with a LogStore.
  bool IsEntryOnDisk(ShardId shard, LogIndex index) const;
  /// The value chosen at `index` from the log.
  /// Errors: kNotFound     not chosen here (yet)
  ///         kUnavailable  chosen, but its row is not here yet: see FetchEntry
  ///         kDataLoss     its row is damaged
  absl::StatusOr<SharedBytes> ReadEntry(ShardId shard, LogIndex index) const;
  /// The same, from the archive or a peer where it is not here.
  /// Errors: kUnavailable  nobody had it in time
  Task<absl::StatusOr<SharedBytes>> FetchEntry(ShardId shard, LogIndex index, Deadline deadline);
  /// Serves the entries below the floors. Set it before `Recover`; it must outlive the replica.
  void set_archive(ArchivedJournal* archive);
  /// Moves the floor of a hosted shard's journal, in one synced write with `batch`; then `done`. Deletes no row.
  /// Raise it only to an entry that is archived and in a durable checkpoint. Lower it only after the rows above it were written.
  void SetFloor(ShardId shard, const JournalFloor& floor, EngineBatch batch, absl::AnyInvocable<void()> done);
  /// How long a command usually takes from submission to applied, for adaptive deadlines.
  absl::Duration TypicalCommit() const;
  /// The largest distance of this node's clock from the median of its peers', signed, in microseconds.
  int64_t ClockOffsetMicros() const;
  /// How far the clock of the machine is ahead of the time that this node uses (transactions.md rule 19).
  int64_t ClockWithheldMicros() const;
  /// How far the clock of `peer` is ahead of this node's; nullopt: not known.
  std::optional<int64_t> ClockAheadMicros(ReplicaId peer) const;

  /// Of the work in the background, from now on; above 0.
  void SetScrubRate(uint64_t bytes_per_second);
  void SetBackfillRate(uint64_t bytes_per_second);
  /// These nodes vote, but others propose in their place while they can.
  void Spare(std::set<ReplicaId> nodes);

  /// Messages of layers above, to and from peers.
  void SendApp(ReplicaId to, AppMessage message);
  void set_app_handler(std::function<void(ReplicaId from, AppMessage message)> handler);

  /// Until it is sure this replica votes for nothing, and waits for those.
  DiskStanding disk_standing() const;
  /// The same, or what was found at the start, while something that was open then cannot be decided for want of those.
  DiskStanding disk_doubt() const;
  /// For the greeting: see Lineage.
  bool asks() const;
  std::vector<ReplicaId> DiskWaitsFor() const;
  /// An operator knows that there was never a newer disk than this one.
  /// Errors: kFailedPrecondition  it is known that there was
  absl::Status TrustDisk();
  /// The word, until the cluster was told of it.
  const std::optional<DiskWord>& word() const;
  void ForgetWord();
  /// Called when there is one and the replica votes again.
  void set_word_handler(std::function<void()> handler);

  /// Called on the strand when a peer's connection was lost, or a connected peer fell silent: commands that were sent to it
  /// may never be chosen, and are better submitted again. Also called if `IsCutOff` may have become true, or a shard's members change.
  void set_peer_lost_handler(std::function<void()> handler);

  /// Called on the strand when the replica of a shard is dropped: whoever waits for its entries must ask another host.
  void set_dropped_handler(std::function<void(ShardId)> handler);

  /// Called on the strand when this replica lost its majority, or stood still itself for as long as that takes: what is
  /// applied here may be far behind by now.
  void set_out_of_touch_handler(std::function<void()> handler);

  /// Called when this machine went back in time while the process ran, as one does that is resumed from a snapshot. Nothing is voted or
  /// written any more, and the next process from the disk asks; this one must end at once.
  void set_set_back_handler(std::function<void()> handler);

  /// Gives this replica up for good, as its peers did who refused it for an older process or a lost disk: it votes no more,
  /// and no process will start from its disk. `done` once that is durable.
  void Retire(absl::AnyInvocable<void()> done);

  /// The last act of a planned stop: votes no more, and leaves a note with another node so that the next start is sure of the disk, even if
  /// the machine starts anew meanwhile (consensus.md rule 25). Then `done`.
  void Rest(absl::AnyInvocable<void()> done);
  /// The number of the newest durable write of votes.
  uint64_t written() const;

  /// Proposes a hand-over of every shard owned here to a living peer, for a planned stop (consensus.md rule 14).
  void HandOver();
  /// No command is queued or in flight here.
  bool Idle() const;

  // TransportListener
  void OnMessage(ReplicaId from, PeerMessage message) override;
  void OnFrameEnd() override;
  void OnPeerUp(ReplicaId peer, Incarnation incarnation) override;
  void OnPeerDown(ReplicaId peer) override;
  void OnPeerClock(ReplicaId peer, const ClockReading& clock) override;
  void OnPeerWrite(ReplicaId peer, uint64_t number) override;
  void OnRoundTrip(ReplicaId peer, int64_t took_us, int64_t held_us) override;
  void AdmitPeer(ReplicaId peer, const Greeting& greeting,
                 absl::AnyInvocable<void(Admission)> admitted) override;
  void OnSetBack() override;

 private:
  class State;
  std::unique_ptr<State> state_;
};

}  // namespace paxledger
