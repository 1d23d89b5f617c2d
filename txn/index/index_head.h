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
enum class IndexKind : uint8_t {
  kDays = 1,
  kWords = 2,
  kClasses = 3,
  /// A second place for the search index. A new edition is built in one of the two while the other one serves.
  kOtherWords = 4,
};

constexpr bool IsSearchIndex(IndexKind kind) {
  return kind == IndexKind::kWords || kind == IndexKind::kOtherWords;
}

/// One index of one shard.
struct IndexName {
  IndexKind kind = IndexKind::kDays;
  std::string ledger;
  friend auto operator<=>(const IndexName&, const IndexName&) = default;

  std::string HeadKey(ShardId shard) const;
  /// The prefix of all its other rows.
  std::string Prefix(ShardId shard) const;
};

/// A hash of the rules that an index depends on. If it changes, the index is rebuilt. Level 7 has other words.
uint64_t EditionOf(IndexKind kind, const LedgerRules& rules, uint32_t level = kLevelMax);

inline constexpr uint64_t kPackDocuments = 16;
inline constexpr uint64_t kBlockDocuments = 2048;
inline constexpr size_t kSegmentTiers = 4;
constexpr uint64_t BlocksOfTier(size_t tier) { return uint64_t{1} << (3 * tier); }

/// The progress of one collection of a search index.
struct CollectionHead {
  uint64_t documents = 0;
  /// The blocks that segments of each tier cover. Tier 0 counts all blocks that have postings.
  std::array<uint64_t, kSegmentTiers> blocks{};
  // Documents and blocks before these have the layout of format level 12.
  uint64_t first_packed = UINT64_MAX;
  uint64_t first_paged = UINT64_MAX;
  LogTime newest{};           // no document has a later time
  size_t merging_tier = 0;    // of the segment that is partly written; 0: there is none
  std::string merged_word{};  // its last word so far
};

/// How far an index has come. It is written in one batch with the rows that it describes, so nothing is added twice.
/// Format:  docs/internals/formats.md#day-index
struct IndexHead {
  /// A Prepare whose Finish the index has not reached.
  struct Undecided {
    LogIndex index;
    uint32_t command = 0;
    LogTime at;
  };
  uint64_t edition = 0;        // 0: the rows are being deleted
  uint64_t rules_version = 0;  // when it was started
  LogIndex at{};
  LogTime clock{};               // of the entry at `at`
  bool is_packed = false;        // new rows have the layout of format level 13
  bool shares_position = false;  // nothing has changed between `at` and the shard's shared position
  bool lists_moved = false;      // a day index that has the moved accounts of all days
  // Only of a search index.
  std::array<CollectionHead, kCollections> collections{};
  std::vector<Undecided> undecided{};
  SearchRules search{};

  const CollectionHead& Of(Collection collection) const {
    return collections[static_cast<size_t>(collection)];
  }
  CollectionHead& Of(Collection collection) { return collections[static_cast<size_t>(collection)]; }
  /// Switches to the layout of format level 13. Existing rows stay as they are.
  void BeginPacking();
};

std::string EncodeIndexHead(const IndexHead& head);
/// Errors: kDataLoss  it is damaged
absl::StatusOr<IndexHead> DecodeIndexHead(std::string_view row);

}  // namespace paxledger
