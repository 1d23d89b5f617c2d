#pragma once

#include <vector>

#include "base/async/task.h"
#include "base/clock.h"
#include "base/strong_id.h"
#include "txn/context/node_context.h"
#include "txn/shard/shard_comparison.h"

namespace paxledger {

/// Between two indexes of a shard's log the state here became another one than a peer's.
struct DivergedWithin {
  ShardId shard;
  LogIndex agreed;  // 0: not known
  LogIndex differs;
  ReplicaId peer;
};

struct DivergencePlace {
  LogIndex first;  // as far as the two still remember
  std::vector<DifferingKey> keys;
};

/// Finds the entry after which the states differ by the digests of each index, and then what that entry touched: the accounts whose
/// totals came out differently, else all. It ends early where the peer does not answer or the state here is replaced; what was found
/// until then counts.
Task<DivergencePlace> FindDivergence(NodeContext& node, DivergedWithin within, Deadline deadline);

}  // namespace paxledger
