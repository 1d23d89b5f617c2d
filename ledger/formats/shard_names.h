#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/limits.h"
#include "base/strong_id.h"

/// Names of ledgers and ids of transactions that end in the number of a shard.
/// Format:  docs/internals/formats.md#placement
namespace paxledger {

inline constexpr size_t kShardDigits = 4;
inline constexpr uint32_t kDigitBase = 36;
inline constexpr char kHomeMark = '@';      // in a transaction's id
inline constexpr char kTogetherMark = '!';  // in a ledger's name
/// Stands before the name of another ledger in a transfer of a sandbox. No account is there, so the transfer is refused.
inline constexpr std::string_view kOutOfReach = "!!";

/// The shard that stands at the end of a name, behind `mark`.
[[gnu::always_inline]] inline std::optional<uint32_t> NamedShard(std::string_view name, char mark) {
  if (name.size() < kShardDigits + 1 || name[name.size() - kShardDigits - 1] != mark) return std::nullopt;
  uint32_t shard = 0;
  for (char c : name.substr(name.size() - kShardDigits)) {
    uint32_t digit;
    if (c >= '0' && c <= '9') {
      digit = static_cast<uint32_t>(c - '0');
    } else if (c >= 'a' && c <= 'z') {
      digit = static_cast<uint32_t>(c - 'a') + 10;
    } else {
      return std::nullopt;
    }
    shard = shard * kDigitBase + digit;
  }
  if (shard >= limits::kShardsMax) return std::nullopt;
  return shard;
}

std::string WithShard(std::string_view name, char mark, ShardId shard);

/// What clients call a ledger, of the name that the books have.
std::string_view ClientsName(std::string_view ledger);

/// `stem` with the suffix that makes `home` the shard of the id, whatever the number of shards is.
std::string PlacedTransactionId(std::string_view stem, ShardId home);

}  // namespace paxledger
