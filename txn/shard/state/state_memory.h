#pragma once

#include <cstddef>
#include <cstdint>

#include "base/metrics/metrics.h"

namespace paxledger {

/// So many bytes, and how many of them are taken.
/// Threads: any.
class MemoryPool {
 public:
  /// Borrows `taken`.
  MemoryPool(size_t bytes, Gauge& taken) : bytes_(bytes), taken_(taken) {}

  void Take(size_t bytes) { taken_.Add(static_cast<int64_t>(bytes)); }
  void GiveBack(size_t bytes) { taken_.Add(-static_cast<int64_t>(bytes)); }
  size_t taken() const { return static_cast<size_t>(taken_.value()); }
  bool HasRoom(size_t bytes) const { return taken() + bytes <= bytes_; }

 private:
  const size_t bytes_;
  Gauge& taken_;
};

/// What the shards of a node keep in memory though it stands on disk as well: one budget for all of them, since some are busy and others are not.
/// No answer depends on it.
struct StateMemory {
  StateMemory(size_t accounts_bytes, size_t filters_bytes, Metrics& metrics)
      : accounts(accounts_bytes, metrics.gauge("paxledger_accounts_memory_bytes")),
        filters(filters_bytes, metrics.gauge("paxledger_id_filters_memory_bytes")) {}

  MemoryPool accounts;
  MemoryPool filters;
};

}  // namespace paxledger
