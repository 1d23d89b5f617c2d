#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>

#include "base/metrics/metrics.h"

namespace paxledger {

class RunFilter;

/// So many bytes, and how many of them are taken.
/// Threads: any.
class MemoryPool {
 public:
  /// Borrows `taken` and `lender`, whose unused bytes are room of this pool too.
  MemoryPool(size_t bytes, Gauge& taken, const MemoryPool* lender = nullptr)
      : bytes_(bytes), taken_(taken), lender_(lender) {}

  void Take(size_t bytes) { taken_.Add(static_cast<int64_t>(bytes)); }
  void GiveBack(size_t bytes) { taken_.Add(-static_cast<int64_t>(bytes)); }
  size_t taken() const { return static_cast<size_t>(taken_.value()); }
  size_t capacity() const { return bytes_; }
  size_t unused() const { return bytes_ - std::min(bytes_, taken()); }
  /// With what it can borrow now.
  size_t limit() const { return bytes_ + (lender_ == nullptr ? 0 : lender_->unused()); }
  bool HasRoom(size_t bytes) const { return taken() + bytes <= limit(); }

 private:
  const size_t bytes_;
  Gauge& taken_;
  const MemoryPool* lender_;
};

/// What the shards of a node keep in memory though it stands on disk as well: one budget for all of them, since some are busy and others are not.
/// No answer depends on it.
struct StateMemory {
  StateMemory(size_t accounts_bytes, size_t filters_bytes, Metrics& metrics)
      : filters(filters_bytes, metrics.gauge("paxledger_id_filters_memory_bytes")),
        accounts(accounts_bytes, metrics.gauge("paxledger_accounts_memory_bytes"), &filters) {}

  MemoryPool filters;
  MemoryPool accounts;
  /// The filters of all id runs, by how often they were halved, and their part of `filters`. Only the event loop uses these.
  std::multimap<uint32_t, RunFilter*> run_filters;
  size_t run_filter_bytes = 0;
  /// Applied by all shards since their last checkpoints began. Likewise.
  uint64_t unsaved_commands = 0;
  /// The parts of `accounts` that the account logs keep in memory, and that open holds take. Likewise.
  size_t logged_account_bytes = 0;
  size_t open_hold_bytes = 0;
  /// The records that the account logs have for their next checkpoints. Likewise.
  size_t unsaved_record_bytes = 0;
  /// A shard is converting a page of its history. Likewise.
  bool converting = false;
};

}  // namespace paxledger
