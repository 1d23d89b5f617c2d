#pragma once

#include <vector>

#include "absl/status/statusor.h"
#include "txn/context/node_context.h"

namespace paxledger {

/// Gives the transfers from before level 7 the lookups that this level adds (AddStrictLookups). It reads each hosted shard's journal once,
/// in the background and from the newest entry back. Checkpoints record how far it has come.
/// Threads: the node's strand.
class LookupBackfill {
 public:
  explicit LookupBackfill(NodeContext& node)
      : node_(node), left_(node.ports().metrics->gauge("paxledger_lookup_backfill_entries")) {}

  /// Sets to work if the shard needs it; to be called now and then.
  void Look(ShardId shard);
  void Stop() { stopped_ = true; }

 private:
  Task<void> Run(ShardId shard);
  /// The lookups of what the entry committed.
  /// Errors: kUnavailable, kDataLoss  it cannot be read now
  Task<absl::StatusOr<std::vector<ShardMachine::MissingLookups>>> Read(ShardId shard, LogIndex index,
                                                                       size_t* work);

  NodeContext& node_;
  Gauge& left_;
  bool running_ = false;
  bool stopped_ = false;
};

}  // namespace paxledger
