#pragma once

#include <map>
#include <memory>
#include <utility>
#include <vector>

#include "base/async/task.h"
#include "base/clock.h"
#include "base/strong_id.h"
#include "txn/compare/digest_watch.h"
#include "txn/context/node_context.h"
#include "txn/context/node_messages.h"
#include "txn/shard/shard_comparison.h"

namespace paxledger {

/// Compares the states of all members of every shard once, at equal indexes, wherever the shards are hosted. Nothing comes of what it
/// finds: `DigestWatch` of the nodes that host a shard heals it.
/// Threads: the node's strand.
class DigestSurvey {
 public:
  DigestSurvey(NodeContext& node, DigestWatch& here) : node_(node), here_(here) {}

  /// One for each shard, with all of its members: who did not answer in time was compared at index 0. Data centres are not filled in.
  Task<std::vector<ShardComparison>> Run(Deadline deadline);

 private:
  using Said = std::map<std::pair<ShardId, ReplicaId>, ShardDigests>;

  /// What all members say of their shards at `indexes`, by shard.
  Task<Said> Ask(std::vector<LogIndex> indexes, Deadline deadline);
  Task<absl::Status> AskOne(ReplicaId member, DigestsQuestion question, Deadline deadline, Said* said);
  static void Hear(ReplicaId member, const DigestsQuestion& question, const DigestsAnswer& answer,
                   Said* said);
  ShardComparison Compare(ShardId shard, LogIndex at, const Said& said) const;

  NodeContext& node_;
  DigestWatch& here_;
};

}  // namespace paxledger
