#pragma once

#include "replication/core/shard_log.h"
#include "replication/driver/shard_replica.h"

namespace paxledger {

/// What the parts of a replica ask of the whole, which gathers over a turn of the strand what events cause and carries it out at the end.
/// Threads: the node's strand.
class ReplicaTurn {
 public:
  virtual ~ReplicaTurn() = default;
  /// Feeds the log of the shard and gathers what that causes. Nothing where the shard is not hosted.
  virtual void Step(ShardReplica& shard, const ShardLogEvent& event) = 0;
  /// The next entry, in order.
  virtual void Apply(ShardReplica& shard, const ChosenEntry& entry) = 0;
  /// Hands what was gathered so far to the disk.
  virtual void WriteGathered() = 0;
  /// The turn ends soon, without another event.
  virtual void FlushSoon() = 0;
  /// What is caught up with and repaired in the background wants to be looked at.
  virtual void TickSoon() = 0;
  /// A peer's state is in place, and the log goes on after it.
  virtual void Resume(ShardReplica& shard) = 0;
};

}  // namespace paxledger
