#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "base/strong_id.h"
#include "replication/driver/command_router.h"
#include "replication/driver/group_commit.h"
#include "replication/driver/log_store.h"
#include "replication/driver/replica_turn.h"
#include "replication/driver/shard_replica.h"
#include "replication/recovery/backfill.h"
#include "replication/recovery/catch_up_progress.h"
#include "replication/recovery/journal_repair.h"
#include "replication/recovery/row_source.h"
#include "replication/recovery/scrub.h"
#include "replication/recovery/snapshot_install.h"

namespace paxledger {

/// How a shard gets what it lacks: the entries that others have, or a peer's state where these are too many or its own cannot be used, and
/// then the journal before that; and how peers get theirs from here (consensus.md rules 18 and 20, ADR 0012).
/// Threads: the node's strand.
class CatchUp {
 public:
  /// Borrows all.
  CatchUp(const ReplicaOptions& options, const ReplicaPorts& ports, ShardReplicas& shards,
          GroupCommit& writes, CommandRouter& router, JournalRepair& journal, ReplicaTurn& turn);

  /// What the disk says of the state and the journal of a shard whose machine was just made.
  /// Errors: kDataLoss  a row that says so is damaged
  absl::Status Recover(ShardReplica& shard);
  void Start() { scrub_.Start(); }
  void set_scrub_rate(uint64_t bytes_per_second) { scrub_.set_rate(bytes_per_second); }
  void set_backfill_rate(uint64_t bytes_per_second) { backfill_.set_rate(bytes_per_second); }
  /// The shard has left: `done` when nothing of it is on its way any more.
  void Drop(ShardId shard, std::function<void()> done);
  static void AddForgotten(ShardId shard, EngineBatch& batch);
  /// The next start copies the state of the shard from a peer.
  static void AddStateLost(ShardId shard, EngineBatch& batch);

  // Entries.
  void Fetch(ShardReplica& shard, FetchWanted wanted);
  void NoteFetched(ShardReplica& shard, ReplicaId from, const FetchAnswer& answer);
  void NoteLevel(ShardReplica& shard);
  /// What was put off until something was durable.
  void ResumeFetches();
  /// Applies entries that wait in their rows, as many as a turn allows.
  void ApplyStored(ShardReplica& shard, size_t* bytes);

  // States; see Replica.
  void ReplaceState(ShardReplica& shard, const absl::Status& why);
  void DoubtState(ShardReplica& shard);
  void FindStateWrong(ShardReplica& shard);
  void ConfirmState(ShardReplica& shard);
  void TrustState(ShardReplica& shard);

  // The floor of the journal; see Replica::SetFloor and ShardStatus.
  void SetFloor(ShardReplica& shard, const JournalFloor& floor, EngineBatch batch,
                absl::AnyInvocable<void()> done);
  bool NeedsWholeJournal(const ShardReplica& shard) const;

  void Handle(ReplicaId from, const RowsRequest& request) { row_source_.Handle(from, request); }
  void Handle(ReplicaId from, const RowsHead& head);
  void Handle(ReplicaId from, RowsPart& part);
  /// True: call again.
  bool Tick();

 private:
  /// One shard's way back.
  struct Way {
    std::unique_ptr<SnapshotInstall> install;  // null: none under way
    bool by_entries = false;           // nobody gives a state out: what is missing comes entry by entry
    std::optional<FetchWanted> fetch;  // waits until what was fetched before is applied and durable
    std::set<ReplicaId> refused;       // peers that have not got the next entry any more
    uint64_t fetched_bytes = 0;        // since it was last level with its peers...
    uint32_t installs = 0;             // ...and as many snapshots
    Digest journal_before;             // of the machine, when the installation began...
    LogIndex applied_before;           // ...and at which index
    CatchUpProgress progress;
  };

  Way& WayOf(const ShardReplica& shard) { return ways_[shard.id.value]; }
  const Way& WayOf(const ShardReplica& shard) const { return ways_[shard.id.value]; }
  /// True as long as the shard is the one that it was when this was made.
  std::function<bool()> LifeOf(const ShardReplica& shard) const;

  // Entries.
  static LogIndex KnownChosen(const ShardReplica& shard);
  bool WantsSnapshot(const ShardReplica& shard) const;
  bool NobodyHasNext(const ShardReplica& shard) const;

  // Snapshots.
  void LoseState(ShardReplica& shard, const absl::Status& why);
  void RemoveState(ShardReplica& shard);
  void Record(const ShardReplica& shard, StateHealth::Record record);
  void BeginInstall(ShardReplica& shard);
  bool NeedsNoInstall(const ShardReplica& shard) const;
  bool NobodyGivesState(const ShardReplica& shard) const;
  void ReplayJournal(ShardReplica& shard);
  void ClearRows(ShardReplica& shard, std::function<void()> done);
  bool FinishInstall(ShardReplica& shard, const InstalledSnapshot& at, RowsCheck& seen);
  void OnInstalled(ShardReplica& shard, const InstalledSnapshot& at);
  std::optional<LogGap> GapAfter(const ShardReplica& shard, const InstalledSnapshot& at) const;
  void NarrowGap(ShardReplica& shard);
  bool FilledGap(ShardReplica& shard, const LogGap& gap);
  bool TickInstall(ShardReplica& shard, size_t* installing);
  RowPull* PullOf(uint64_t session);

  RowSource::Host RowSourceHost();
  absl::StatusOr<RowSource::Basis> BasisOf(const ShardReplica& shard, EngineSnapshot& rows) const;
  Backfill::Host BackfillHost();
  Scrub::Host ScrubHost();

  const ReplicaOptions& options_;
  const ReplicaPorts& ports_;
  ShardReplicas& shards_;
  GroupCommit& writes_;
  CommandRouter& router_;
  JournalRepair& journal_;
  ReplicaTurn& turn_;
  LogStore store_;
  std::vector<Way> ways_;  // by shard
  ShardSet fetching_;      // includes every shard whose `Way::fetch` is set
  RowSource row_source_;
  Backfill backfill_;
  Scrub scrub_;
  Counter* fetched_bytes_ = nullptr;
};

}  // namespace paxledger
