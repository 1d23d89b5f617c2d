#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "base/level.h"
#include "base/strong_id.h"
#include "ledger/rules.h"
#include "txn/context/ledger_requests.h"

namespace paxledger {

/// Part of keys on disk: numbers are stable.
enum class IndexKind : uint8_t { kDays = 1, kWords = 2, kClasses = 3 };

/// One index of one shard.
struct IndexName {
  IndexKind kind = IndexKind::kDays;
  std::string ledger;
  friend auto operator<=>(const IndexName&, const IndexName&) = default;

  std::string HeadKey(ShardId shard) const;
  /// What the keys of all its other rows begin with.
  std::string Prefix(ShardId shard) const;
};

/// Of those rules that an index depends on: with another edition it is made anew. Level 7 has other words.
uint64_t EditionOf(IndexKind kind, const LedgerRules& rules, uint32_t level = kLevelMax);

/// How far an index has come. It is written in one batch with the rows that it speaks of, so nothing is ever added twice.
/// Format:  docs/internals/formats.md#day-index
struct IndexHead {
  /// A command whose transaction was in doubt when its entry was read.
  struct Undecided {
    LogIndex index;
    uint32_t command = 0;
    LogTime at;
  };
  uint64_t edition = 0;
  uint64_t rules_version = 0;  // when it was begun
  LogIndex at;
  // Of words alone.
  LogTime clock{};                              // of the entry at `at`
  std::array<uint64_t, kCollections> counts{};  // of documents
  std::array<uint64_t, kCollections> sealed{};  // blocks that have their sets
  std::vector<Undecided> undecided{};
};

std::string EncodeIndexHead(const IndexHead& head);
/// Errors: kDataLoss  it is damaged
absl::StatusOr<IndexHead> DecodeIndexHead(std::string_view row);

}  // namespace paxledger
