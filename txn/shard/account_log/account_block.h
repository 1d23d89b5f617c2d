#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "base/strong_id.h"
#include "replication/store/engine.h"

namespace paxledger {

/// The blocks of a shard's account log that belong to a checkpoint: from `first`, and below `end`.
/// Format:  docs/internals/formats.md#account-log
struct AccountBlocks {
  uint64_t first = 0;
  uint64_t end = 0;
};

/// A block has this byte, and then packed rows: the ledger key of an account, and the value that its row would have.
inline constexpr char kAccountBlockVersion = 1;
inline constexpr uint32_t kAccountBlockRecordsMax = 1024;

/// Reads blocks, one at a time.
class AccountBlockReader {
 public:
  struct Record {
    std::string_view key;
    std::string_view row;
  };

  /// Errors: kDataLoss  the block is damaged or missing
  absl::Status Read(EngineReader& engine, ShardId shard, uint64_t number);
  /// Oldest first. An account can have several. Valid until the next `Read`.
  const std::vector<Record>& records() const { return records_; }

 private:
  std::string block_;
  std::vector<Record> records_;
};

}  // namespace paxledger
