#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "txn/context/node_context.h"
#include "txn/index/index_step.h"

namespace paxledger {

/// An index as it stood at one moment.
struct IndexView {
  std::unique_ptr<EngineSnapshot> rows;
  std::string prefix;
  IndexHead head;
};

/// Makes the indexes by day, by class and by words from the journals of the shards that are hosted here, in the background: of a ledger whose rules
/// call for one, or that somebody asked for (corrections.md rule 13). They are this replica's own, in no digest, and no payment waits for them.
/// Owns:    their rows in kState, which travel with a snapshot and go with the shard.
/// Threads: the node's strand.
class Indexer {
 public:
  explicit Indexer(NodeContext& node) : node_(node) {}

  /// With all that the shard has applied by now.
  /// Errors: kFailedPrecondition  it has not come so far in time, and goes on
  ///         kUnavailable, kDataLoss
  Task<absl::StatusOr<IndexView>> Reach(ShardId shard, IndexName name, Deadline deadline);
  /// Sets to work where an index is behind; to be called now and then.
  void Look(ShardId shard);
  /// Discards an index, and builds it again. Reads wait for the new one.
  void Rebuild(ShardId shard, const IndexName& name);
  void Stop() { stopped_ = true; }

 private:
  struct Work {
    std::set<IndexName> asked;
    std::set<IndexName> discarded;  // until their rows are deleted
    std::set<IndexName> met;        // since the process began
    bool running = false;
    bool again = false;  // somebody waits for a pass that begins after his call
    uint64_t passes_begun = 0;
    uint64_t passes_ended = 0;
    LogIndex done;  // all were there when the last pass ended
    int64_t ended_us = 0;
    absl::Status failure;                       // of the last pass
    std::map<IndexName, absl::Status> stalled;  // in that pass, by the archive or by damage
    std::vector<std::weak_ptr<Wakeup>> waiting;
  };

  void Begin(ShardId shard);
  Task<void> Run(ShardId shard);
  /// One step for each index that is behind. True: some still are.
  Task<absl::StatusOr<bool>> Pass(ShardId shard);
  absl::StatusOr<std::vector<IndexLane>> LanesOf(ShardId shard);

  NodeContext& node_;
  std::map<ShardId, Work> work_;
  bool stopped_ = false;
};

}  // namespace paxledger
