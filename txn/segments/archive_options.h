#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace paxledger {

class ArchiveWorkers;
class DiskBlockCache;

/// The secrets that encrypt segments, 32 bytes each. The first is used for new segments.
using ArchiveKeys = std::vector<std::string>;

struct ArchiveOptions {
  ArchiveWorkers* workers = nullptr;  // null: the node has no archive; else it outlives the node
  std::shared_ptr<const ArchiveKeys> keys = nullptr;
  size_t cache_bytes = size_t{64} << 20;
  /// A segment ends when its journal entries, or its entry rows, have this size.
  size_t segment_bytes = size_t{8} << 20;
  /// The unit of fetching, before compression.
  size_t block_bytes = size_t{128} << 10;
  /// History is archived when it is as old as `archive.keep_local_s`, but within these bounds.
  int64_t delay_us_min = 3'000'000;
  int64_t delay_us_max = 3'600'000'000;
  /// How long a replica leaves a segment that is due to the one before it.
  int64_t takeover_us = 15'000'000;
  std::optional<int64_t> keep_local_us = std::nullopt;  // instead of the cluster's setting
  /// How often the scrubber looks for segments that are due. 0: never.
  int64_t scrub_every_us = 30'000'000;
  std::shared_ptr<DiskBlockCache> disk_cache = nullptr;
};

}  // namespace paxledger
