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
  size_t archive = 0;
};

/// The part of a node's memory that its caches may fill. The rest is for the program, requests, checkpoints and the allocator's free pages.
inline size_t CacheBytes(size_t node_bytes) {
  constexpr size_t kProgramBytes = size_t{192} << 20;
  constexpr size_t kCacheBytesMin = size_t{128} << 20;
  const size_t reserved = std::min(node_bytes, kProgramBytes + node_bytes / 8);
  return std::max(node_bytes - reserved, std::min(node_bytes, kCacheBytesMin));
}

inline MemoryShares ShareMemory(const NodeConfig& config) {
  const size_t all =
      CacheBytes(config.memory_bytes != 0 ? config.memory_bytes : MemoryLimit(config.nodes_on_machine) / 4);
  const size_t engine = config.memory_budget_bytes != 0 ? config.memory_budget_bytes : all / 2;
  const size_t rest = std::clamp(all - std::min(all, engine), all / 8, all / 2);
  const size_t archive = config.archive.url.empty() ? 0 : rest / 8;
  return {.engine = engine, .accounts = rest / 4 * 3 - archive, .id_filters = rest / 4, .archive = archive};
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
