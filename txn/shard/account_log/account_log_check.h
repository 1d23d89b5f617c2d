#pragma once

#include <cstdint>
#include <utility>

#include "absl/container/flat_hash_set.h"
#include "absl/status/status.h"
#include "base/digest.h"
#include "base/strong_id.h"
#include "replication/store/engine.h"
#include "txn/shard/account_log/account_block.h"

namespace paxledger {

/// The part of StateRowsCheck for the account log. In a digest of all rows, it replaces each logged account by its live record.
/// Threads: any, one at a time.
class AccountLogCheck {
 public:
  AccountLogCheck(ShardId shard, AccountBlocks blocks) : shard_(shard), unread_(blocks) {}

  bool done() const { return unread_.first >= unread_.end; }
  /// Reads the newest block that is left, and the rows of its accounts.
  /// Errors: kDataLoss  one of them is damaged or missing
  absl::Status ReadBlock(EngineReader& rows, MultisetDigest* digest);

 private:
  ShardId shard_;
  AccountBlocks unread_;
  absl::flat_hash_set<std::pair<uint64_t, uint64_t>> seen_;  // two hashes of each key
};

}  // namespace paxledger
