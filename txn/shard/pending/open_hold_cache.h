#pragma once

#include <cstddef>
#include <optional>
#include <string_view>

#include "base/bulk/byte_buffer.h"
#include "base/bulk/hashed_key.h"
#include "ledger/account.h"
#include "txn/shard/state/packed_table.h"
#include "txn/shard/state/shard_values.h"
#include "txn/shard/state/state_memory.h"

namespace paxledger {

/// The command and the decision that opened a hold which is its transaction's only transfer. Only in memory.
struct HoldOrigin {
  VotePosition body;  // in this shard's log; entry 0: not known
  LogTime committed_at;
  Amount amount = 0;  // see Decision
};

/// The stored rows of open holds, so that a capture need not read the disk. Any of them can be dropped. Together, the caches of a node take at most
/// a quarter of the accounts' memory.
/// Threads: the event loop.
class OpenHoldCache {
 public:
  /// Borrows `memory`. If that is null, it keeps `holds_max` rows.
  OpenHoldCache(StateMemory* memory, size_t holds_max)
      : memory_(memory), holds_max_(holds_max), rows_(memory == nullptr ? nullptr : &memory->accounts) {}
  ~OpenHoldCache();
  OpenHoldCache(const OpenHoldCache&) = delete;
  OpenHoldCache& operator=(const OpenHoldCache&) = delete;

  struct Hold {
    std::string_view row;
    HoldOrigin origin;
  };
  /// Valid until the next change.
  std::optional<Hold> Find(const HashedKey& key) const;
  void Put(const HashedKey& key, const Hold& hold);
  void Erase(const HashedKey& key);

 private:
  /// Tells `memory_` of the present size.
  void ReportSize();

  StateMemory* memory_;
  size_t holds_max_;
  PackedTable rows_;
  size_t accounted_bytes_ = 0;
  ByteBuffer scratch_;
};

}  // namespace paxledger
