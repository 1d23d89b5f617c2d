#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>

#include "absl/status/status.h"
#include "base/async/task.h"
#include "cluster/registrar.h"
#include "txn/archive/pruner.h"
#include "txn/archive/segment_writer.h"
#include "txn/context/node_context.h"
#include "txn/context/node_report.h"

namespace paxledger {

/// Decides when this node archives and prunes, retries what fails, and reports the progress. No payment waits for it.
/// Threads: the event loop.
/// Source:  ADR 0045
class Archiver {
 public:
  /// `keep_local_s` gives the current value of that setting.
  Archiver(NodeContext& node, const Registrar& registrar, std::function<int64_t()> keep_local_s);

  /// Begins the background work, if the node has an archive.
  void Start();
  void Stop() { stopped_ = true; }
  /// Call this periodically for each hosted shard. It does what even a node without an archive owes to a shard that has one.
  void Look(ShardId shard);

  ArchiveReport Report() const;
  /// Of a hosted shard.
  ShardArchiveReport ReportOf(ShardId shard);

 private:
  /// The state of one kind of work on one shard.
  struct Retry {
    absl::Status error;
    uint32_t failures = 0;
    int64_t not_before_us = 0;
  };
  /// The search for the first entry after the last segment that has more than commands of the archive and the cluster.
  struct Tail {
    LogIndex after;
    LogIndex searched;
    std::optional<LogTime> first;  // the stamp of the entry at `searched`, if it is that entry
  };
  struct ShardWork {
    Tail tail;
    LogIndex inherited_after;  // no segment up to here is left to be rewritten
    LogIndex waiting_for;      // the entry whose segment is left to another replica
    int64_t waiting_since_us = 0;
    int64_t overdue_us = 0;
    Retry writing;
    Retry pruning;
  };

  bool enabled() const;
  int64_t KeepLocalMicros() const;
  /// `delay_us_min`: entries are left alone for at least this long.
  std::optional<SegmentWork> WorkOf(ShardId shard, int64_t delay_us_min);
  void SearchTail(ShardId shard, Tail* tail);
  bool IsMyTurn(ShardId shard, const SegmentWork& work);
  bool IsPruningDue(ShardId shard);
  bool IsDue(ShardId shard);
  void Note(ShardId shard, const absl::Status& status, Retry* retry);
  void Measure(ShardId shard);

  Task<void> RunWriting();
  Task<void> RunPruning();
  Task<void> SweepOnce(ShardId shard);
  Task<void> SupplyLineSums(ShardId shard);

  NodeContext& node_;
  std::function<int64_t()> keep_local_s_;
  SegmentWriter writer_;
  Pruner pruner_;
  std::map<ShardId, ShardWork> work_;
  std::set<std::pair<int64_t, ShardId>> by_overdue_;  // the shards whose `overdue_us` is above 0
  std::set<ShardId> summing_;
  bool sweeping_ = false;
  bool stopped_ = false;
};

}  // namespace paxledger
