#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "base/memory_limit.h"
#include "cluster/node_config.h"

namespace paxledger {

/// What is kept in memory though it stands on disk as well, in bytes.
struct MemoryShares {
  size_t engine = 0;
  size_t accounts = 0;
  size_t id_filters = 0;
};

inline MemoryShares ShareMemory(const NodeConfig& config) {
  const size_t all = config.memory_bytes != 0 ? config.memory_bytes : MemoryLimit() / 4;
  return {.engine = config.memory_budget_bytes != 0 ? config.memory_budget_bytes : all / 2,
          .accounts = all / 8 * 3,
          .id_filters = all / 8};
}

/// A checkpoint writes every account that was touched, and a file that must be merged: the fewer the better. But what changed since the last one
/// is in memory, for each shard, and is replayed after a crash.
inline uint32_t CommandsBetweenCheckpoints(const MemoryShares& memory, uint32_t shards) {
  constexpr size_t kEngineBytesACommand =
      2048;  // three times what it takes while the checkpoint before is written
  return static_cast<uint32_t>(
      std::clamp<size_t>(memory.engine / shards / kEngineBytesACommand, 16'384, 65'536));
}

}  // namespace paxledger
