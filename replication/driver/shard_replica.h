#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "absl/status/statusor.h"
#include "base/async/executor.h"
#include "base/async/task.h"
#include "base/check.h"
#include "base/strong_id.h"
#include "replication/core/barrier.h"
#include "replication/core/shard_log.h"
#include "replication/core/state_machine.h"
#include "replication/driver/group_commit.h"
#include "replication/driver/log_store.h"
#include "replication/driver/replica.h"
#include "replication/driver/shard_schedule.h"
#include "replication/driver/state_health.h"

namespace paxledger {

/// One shard on this node: its log, its machine, what is applied and how much of that the disk holds, and the reads that wait for it.
/// Threads: the node's strand.
class ShardReplica {
 public:
  /// What others said of the shard, at first what the creation document says.
  struct Heard {
    static constexpr int64_t kToldEveryUs = 500'000;
    struct Replica {
      HeldThrough held;
      int64_t at_us = 0;
      /// Who holds a replica says so again and again; who gave it up does not.
      bool IsFresh(int64_t now_us) const { return at_us >= now_us - 4 * kToldEveryUs; }
    };
    Configuration members;
    Owner owner;
    std::map<ReplicaId, Replica> durable;
    LogIndex pruned{};  // the highest floor of any peer
  };
  struct WaitingRead {
    Completion<absl::StatusOr<LogIndex>> done;
    TimerId timer = 0;
  };

  /// Keeps its own part of `busy` and `wake_times` current: see ShardReplicas.
  ShardReplica(ShardId shard, Configuration first, ShardSet& busy, WakeTimes& wake_times)
      : id(shard), heard{std::move(first), {}, {}}, busy_(busy), wake_times_(wake_times) {}

  bool hosted() const { return log != nullptr; }
  /// In force for the next index as known here, or as last heard.
  const Configuration& members() const;
  /// Another member than `self` owns the next index.
  bool OwnedElsewhere(ReplicaId self) const;

  // What is applied.
  LogIndex applied() const { return applied_; }
  /// Everything up to here is applied, and its row durable.
  LogIndex durable() const { return durable_; }
  /// The machine has its state, with all that was chosen before it had.
  bool Serves() const { return hosted() && health.IsWhole(applied_, stored_through_); }
  bool CanCompare() const { return hosted() && health.CanCompare(applied_, stored_through_); }
  bool CanAnswer() const { return hosted() && health.CanAnswer(applied_, stored_through_); }
  HeldThrough Held(const GroupCommit& writes) const;
  /// Of an entry that was applied lately; null: its row is readable, if it is here.
  SharedBytes FindRecent(LogIndex index) const;

  /// The machine was read from the disk; rows of entries up to `chosen` are there too.
  void StartAt(LogIndex applied) {
    applied_ = applied;
    busy_.Add(id);
  }
  void NoteStored(LogIndex chosen);
  /// `entry` is chosen, and its row in the batch that is gathered now, or in an earlier one.
  void Enqueue(ChosenEntry entry, const GroupCommit& writes) {
    to_apply_.push_back({std::move(entry), writes.number()});
    busy_.Add(id);
  }
  /// Lets the machine read ahead for the entry that was enqueued last. If it does, `done` will be called, and the entry waits for
  /// `EndReadAhead`.
  void ReadAhead(absl::AnyInvocable<void()> done);
  void EndReadAhead(LogIndex index);
  /// An entry waits that can be applied now.
  bool HasNext(const GroupCommit& writes);
  ChosenEntry TakeNext();
  /// Some entries wait in their rows, from `applied()` + 1 on.
  bool HasStored() const { return health.HasRows() && applied_ < stored_through_; }
  /// How many commands it held.
  size_t Apply(const ChosenEntry& entry, const GroupCommit& writes);
  void NoteDurable(const GroupCommit& writes);

  /// The machine has no state from now on: what is chosen waits in its rows.
  void RemoveState();
  /// What waits to be applied need not be kept in memory once its row is durable.
  void LeaveInRows(const GroupCommit& writes);
  /// The machine has the state of `index`, which was not known to be chosen here.
  void JumpTo(LogIndex index);
  /// Gives everything up but the id and what was heard.
  void Leave();
  /// Nothing waits for its turn.
  bool idle() const { return log->idle() && to_apply_.empty(); }

  /// When the log or the barrier needs a tick.
  int64_t wake_at_us() const { return wake_at_us_; }
  void WakeAt(int64_t at_us);
  /// The same, unless it wakes earlier.
  void WakeBy(int64_t at_us) { WakeAt(std::min(wake_at_us_, at_us)); }
  /// When a learner asks for more entries.
  int64_t learn_at_us() const { return learn_at_us_; }
  void LearnAt(int64_t at_us);

  const ShardId id;
  std::unique_ptr<ShardLog> log;  // null: not hosted here, and so are the next two
  std::unique_ptr<Barrier> barrier;
  StateMachine* machine = nullptr;
  StateHealth health;
  Heard heard;
  bool dropping = false;
  uint64_t life = 0;  // how often it was hosted: tells writes of an earlier log from those of this one

  bool frozen = false;  // the last batch of an installation is on its way: the log must not move
  std::vector<event::Persisted> held_back;  // until then
  std::optional<LogGap> gap;                // of the journal here
  JournalFloor floor;
  struct {
    uint64_t batch = 0;     // the last gap is closed once this is durable...
    LogIndex whole_before;  // ...and up to here the journal is whole before
  } closed;

  std::map<ReadTicket, WaitingRead> reads;
  LogIndex members_since;      // of the configuration that others were told of
  LogIndex timed_index;        // of one value in flight...
  int64_t proposed_at_us = 0;  // ...and when it was proposed here; 0: none
  uint32_t learn_turn = 0;     // selects the member that a learner asks next

 private:
  struct Unapplied {
    ChosenEntry entry;
    uint64_t batch;  // its row is in there, or before
    bool reading = false;
  };
  struct Recent {
    LogIndex index;
    SharedBytes value;
    uint64_t
        batch;  // the last one that was handed to the disk when this was applied: its row is in there, or before
  };
  void ForgetRecent();

  ShardSet& busy_;
  WakeTimes& wake_times_;
  int64_t wake_at_us_ = WakeTimes::kNever;
  int64_t learn_at_us_ = WakeTimes::kNever;
  LogIndex applied_;
  LogIndex durable_;
  LogIndex stored_through_;  // entries up to here are to be applied from their rows
  std::deque<std::pair<LogIndex, uint64_t>>
      applied_not_durable_;  // with the batch that must be durable first
  std::deque<Unapplied> to_apply_;
  std::deque<Recent> recent_;
  size_t recent_bytes_ = 0;
};

/// All shards of the cluster, hosted here or not.
class ShardReplicas {
 public:
  explicit ShardReplicas(const ReplicaOptions& options);
  ShardReplicas(const ShardReplicas&) = delete;
  ShardReplicas& operator=(const ShardReplicas&) = delete;

  /// Includes every shard with entries that are not applied yet, or applied and not known to be durable.
  const ShardSet& busy() const { return busy_; }
  /// The earlier of each shard's `wake_at_us` and `learn_at_us`.
  const WakeTimes& wake_times() const { return wake_times_; }

  ShardReplica& operator[](ShardId shard) { return shards_[Checked(shard)]; }
  const ShardReplica& operator[](ShardId shard) const { return shards_[Checked(shard)]; }
  bool Has(ShardId shard) const { return shard.value < shards_.size(); }
  size_t size() const { return shards_.size(); }
  auto begin() { return shards_.begin(); }
  auto end() { return shards_.end(); }
  auto begin() const { return shards_.begin(); }
  auto end() const { return shards_.end(); }

 private:
  size_t Checked(ShardId shard) const {
    Check(Has(shard), "a shard id is below the number of shards");
    return shard.value;
  }
  ShardSet busy_;
  WakeTimes wake_times_;
  std::vector<ShardReplica> shards_;
};

}  // namespace paxledger
