#pragma once

#include <cstdint>
#include <deque>
#include <set>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "base/clock.h"
#include "base/strong_id.h"
#include "replication/driver/command_router.h"
#include "replication/driver/group_commit.h"
#include "replication/driver/log_store.h"
#include "replication/driver/replica_turn.h"
#include "replication/driver/shard_replica.h"
#include "replication/recovery/entry_fetch.h"

namespace paxledger {

/// Reads entries of the journals, and gets those from peers whose rows are damaged or not here (consensus.md rule 19).
/// Threads: the node's strand.
class JournalRepair {
 public:
  /// Borrows all.
  JournalRepair(const ReplicaPorts& ports, ShardReplicas& shards, GroupCommit& writes, CommandRouter& router,
                ReplicaTurn& turn);

  /// See Replica::ReadEntry and Replica::FetchEntry.
  absl::StatusOr<SharedBytes> Read(ShardId shard, LogIndex index) const;
  bool IsOnDisk(ShardId shard, LogIndex index) const;
  Task<absl::StatusOr<SharedBytes>> Fetch(ShardId shard, LogIndex index, Deadline deadline);
  void set_archive(ArchivedJournal* archive) { archive_ = archive; }
  /// Gets an entry at or below the floor, so that `Read` finds it for a while.
  void FetchArchived(ShardId shard, LogIndex index, Deadline deadline, EntryFetch::Done done);
  /// The row of an entry cannot be read, for this reason. Nothing where there should be none.
  void Repair(const ShardReplica& shard, LogIndex index, const absl::Status& why);

  /// At the start something was unreadable that this replica had known, up to `through`; 0: nothing was.
  void NoteDamage(ShardId shard, LogIndex through);
  void Drop(ShardId shard) { shards_damage_[shard.value] = Damage(); }
  /// An answer came, which may hold something that is waited for.
  void Handle(const FetchAnswer& answer) { wanted_.Handle(answer); }
  /// True: call again.
  bool Tick(int64_t now_us);

 private:
  struct Damage {
    LogIndex through;
    int64_t nudged_at_us = 0;      // when others were last asked to decide that
    std::set<LogIndex> repairing;  // rows that are being fetched from peers
  };
  struct FetchedEntry {
    ShardId shard;
    LogIndex index;
    SharedBytes value;
  };
  void Remember(ShardId shard, LogIndex index, SharedBytes value);
  bool Nudge(const ShardReplica& shard, int64_t now_us);

  const ReplicaPorts& ports_;
  ShardReplicas& shards_;
  GroupCommit& writes_;
  CommandRouter& router_;
  ReplicaTurn& turn_;
  LogStore store_;
  EntryFetch wanted_;
  ArchivedJournal* archive_ = nullptr;
  std::vector<Damage> shards_damage_;
  std::deque<FetchedEntry> fetched_;  // lately, of entries whose rows are not here
};

}  // namespace paxledger
