#pragma once

#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "base/strong_id.h"
#include "cluster/directory.h"

/// Decides which node of a data centre holds which shard (ADR 0063). All functions are pure.
///
/// Each data centre is planned alone, with its nodes in the order of their names. A plan starts from where the queued moves will leave the
/// shards. So data centres with the same history keep their shards in the same groups, however far their moves have come.
///
/// Genesis documents and shard 0's log depend on every function here except `PlanRebalance`. Changing their results needs a format level.
/// Format:  docs/internals/formats.md#directory
namespace paxledger {

/// A node with less load than this is not busy, and no shard leaves it because of its load. It is one command a second.
inline constexpr uint64_t kBusyLoadMin = 600;

/// Gives the directory of a new cluster automatic pins with even counts.
void PlaceEvenly(uint32_t shards, Directory& directory);

/// If the directory has no automatic pins yet, pins each shard where it is wanted now. A later change of nodes then moves nothing by hash.
void PinCurrentPlacement(uint32_t shards, Directory& directory);

/// Queues the moves that make the counts of a data centre's active nodes differ by at most one, as far as operators' pins allow.
/// A shard without an active node there does not wait in the queue: it gets its new automatic pin immediately.
/// The directory must have automatic pins.
void PlanByCount(std::string_view data_centre, uint32_t shards, Directory& directory);

/// Queues `moves`, whose nodes must be active. Each replaces the queued move of its shard in its data centre. A move has no effect if an
/// operator has pinned the shard there. Returns false, and changes nothing, if no move has an effect.
bool QueueMoves(std::span<const QueuedMove> moves, uint32_t shards, Directory& directory);

/// Turns a queued move into an automatic pin. Returns false if it is not in the queue.
bool StartQueuedMove(const QueuedMove& move, Directory& directory);

/// Gives the automatic pins and queued moves of a replaced node to its new number.
void RenumberPlacement(ReplicaId old_number, ReplicaId new_number, Directory& directory);

struct RebalanceMove {
  ShardId shard;
  ReplicaId from;
  ReplicaId to;
  friend auto operator<=>(const RebalanceMove&, const RebalanceMove&) = default;
};

struct RebalancePlan {
  std::vector<RebalanceMove> moves;  // in addition to the queued ones; sorted
  Placement result;                  // after all moves
};

/// Evens out the counts, and then the load, in every data centre. `loads` has one number for each shard.
/// A step by load moves one shard, or swaps two so that the counts stay even. It must lower the higher of the two nodes' loads by 10%.
/// After its moves are queued, a second plan for the same loads is empty.
RebalancePlan PlanRebalance(const Directory& directory, std::span<const uint64_t> loads);

}  // namespace paxledger
