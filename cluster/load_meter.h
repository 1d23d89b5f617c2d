#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "base/strong_id.h"
#include "replication/core/envelope.h"

namespace paxledger {

/// The load of a shard is its number of commands in the current minute and the nine before it.
inline constexpr uint64_t kLoadMinutes = 10;

/// The commands of one shard in one minute, as one node counted them.
struct LoadSample {
  ShardId shard;
  uint64_t minute = 0;  // since 1970, by the stamps of the log entries
  uint64_t commands = 0;
  friend bool operator==(const LoadSample&, const LoadSample&) = default;
};

/// Counts the commands that a node applies. It goes by the stamps of the entries, so old entries that a replica replays or copies add no load.
/// It keeps the counts of a shard that has left the node, because the new replica may have started from a snapshot.
/// Threads: the node's event loop.
class LoadMeter {
 public:
  explicit LoadMeter(uint32_t shards) : shards_(shards) {}

  void Count(ShardId shard, LogIndex index, const Envelope& entry);
  /// At most kLoadMinutes for each shard.
  std::vector<LoadSample> Samples() const;

 private:
  struct Counts {
    LogIndex counted_through;
    std::vector<LoadSample> minutes;  // in the order in which they were first seen
  };
  std::vector<Counts> shards_;
};

/// The load of each shard at the wall-clock time `now_us`. Replicas count the same commands, so each minute takes the highest of its samples.
std::vector<uint64_t> ShardLoads(std::span<const LoadSample> samples, uint32_t shards, int64_t now_us);

}  // namespace paxledger
