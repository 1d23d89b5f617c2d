#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "base/random.h"

namespace paxledger {

/// Makes transaction ids whose home is the debit account's shard, so that the home is no further participant:
/// a ULID (48 bits of milliseconds, then 80 random ones that count up within the millisecond; 26 characters)
/// as stem.
/// Threads: one owner.
class TransferIds {
 public:
  TransferIds(std::string ledger, uint32_t shards, uint64_t seed)
      : ledger_(std::move(ledger)), shards_(shards), random_(seed) {}
  std::string Make(std::string_view debit_account, int64_t unix_ms);
  /// The stem alone: an id whose home is wherever it hashes to.
  std::string Stem(int64_t unix_ms);

 private:
  std::string ledger_;
  uint32_t shards_;
  Random random_;
  int64_t last_ms_ = 0;
  uint64_t high_ = 0;  // the upper 16 of the 80 bits
  uint64_t low_ = 0;
};

}  // namespace paxledger
