#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>

#include "absl/status/status.h"
#include "base/async/task.h"
#include "txn/context/node_context.h"

namespace paxledger {

/// Removes archived history from this node. It first fetches each segment and checks it, so a node never relies on an archive that it cannot
/// read itself. It never relies on an object that another cluster wrote either.
/// Threads: the event loop, one call at a time. `Sweep` works without an archive.
/// Source:  consensus.md rule 26
class Pruner {
 public:
  explicit Pruner(NodeContext& node) : node_(node) {}

  /// The first segment whose history is still on this node. Null: there is none.
  const ArchiveCatalog::Segment* Next(ShardId shard);
  /// Whether this cluster wrote the object, and not one whose backup it was restored from.
  bool IsOwn(const SegmentRecord& segment) const;
  /// Prunes some of the segments that end at `before` or earlier.
  Task<absl::Status> Prune(ShardId shard, LogTime before);
  /// The segment that `Prune` has repeatedly found missing or damaged, as long as no other has replaced it.
  std::optional<SegmentRecord> Defective(ShardId shard);

  /// Adds the links of one segment that was pruned before format level 13, if there is one (see line_links.h).
  Task<void> LinkOlder(ShardId shard);

  /// The entry up to which the history has left this disk.
  LogIndex Removed(ShardId shard) { return std::min(swept_[shard].journal, swept_[shard].state); }
  /// Whether `Sweep` has anything to do.
  bool NeedsSweep(ShardId shard);
  /// Raises the journal's floor to what a snapshot or a peer has pruned, and deletes the rows below the floors.
  Task<void> Sweep(ShardId shard);
  /// Puts the archived journal back on this disk, so that the replica can rebuild its state. After a failure, the next call continues.
  Task<absl::Status> RestoreJournal(ShardId shard);
  /// Call this when the replica does not need that journal: what was put back may be deleted again.
  void AbandonRestore(ShardId shard) { restored_.erase(shard); }

 private:
  struct Defect {
    Digest name;
    uint32_t times = 0;
  };
  struct Swept {
    uint64_t generation = 0;
    LogIndex journal;
    LogIndex state;
    friend bool operator==(const Swept&, const Swept&) = default;
  };

  LogIndex WantedFloor(ShardId shard);
  Swept Floors(ShardId shard);
  /// Also stores its links.
  Task<absl::Status> Check(ShardId shard, SegmentRecord segment);
  Task<void> RaiseFloor(ShardId shard, LogIndex through, EngineBatch batch);
  Task<void> Write(EngineBatch batch);

  NodeContext& node_;
  std::map<ShardId, Defect> defects_;
  std::map<ShardId, Swept> swept_;
  struct Linked {
    LogIndex through;
    int64_t pause_until_us = 0;
  };
  std::map<ShardId, Linked> linked_;
  std::map<ShardId, LogIndex> restored_;  // by a RestoreJournal that has not finished
};

}  // namespace paxledger
