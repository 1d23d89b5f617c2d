#pragma once

#include <array>
#include <boost/json.hpp>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "base/strong_id.h"
#include "base/wide_amount.h"
#include "warehouse/windows/schema.h"

/// An export is a sequence of windows. Each is written atomically, together with the position from which the next one continues.
/// Format:  docs/reference/warehouse-schema.md#manifests
namespace paxledger::warehouse {

/// A row is exported if and only if its journal entry is at most `through` and its time is at most `Position::until`.
struct ShardPosition {
  ShardId shard;
  LogIndex through;
  std::string through_sha256;  // of that entry, to notice a journal that was replaced
  LogIndex resume{1};          // no earlier entry has anything that is still to be exported
  // What is known of the shard just before `resume`.
  LogTime clock;
  LogTime strict_since;  // see OrderingVote
  LogIndex rules_entry;  // which set the ledger's rules; 0: none did
  uint32_t rules_command = 0;
  uint64_t tree_size = 0;  // the export covers so many leaves of the shard's Merkle tree
};

struct Position {
  std::string books_id;       // which a restore keeps
  uint32_t generation = 0;    // which a restore raises
  std::string stored_ledger;  // the ledger's name in the journal
  LogTime until;
  uint64_t transfers = 0;  // the rows so far
  uint64_t lines = 0;
  std::vector<ShardPosition> shards;
  std::string calendar_sha256{};  // of the last one in `calendars`; empty: not known
};

struct AssetSums {
  WideAmount debits;
  WideAmount credits;
  friend bool operator==(const AssetSums&, const AssetSums&) = default;
};
using Sums = std::map<std::string, AssetSums, std::less<>>;  // of statement lines, by asset

/// The part of a manifest that every destination keeps.
struct WindowHead {
  uint64_t number = 0;  // from 1
  Position position;    // after it
  /// After a restore: the window has no rows, and undoes all windows after this one. 0 undoes them all.
  std::optional<uint64_t> keeps_through;
};

struct Window {
  explicit Window(RowFormat format);
  /// Removes the rows and what describes them.
  void Clear();

  WindowHead head;
  std::string day;  // in UTC, on which its rows were committed
  LogTime after;    // `until` of the window before
  std::array<RowWriter, kTableCount> rows;
  Sums sums;
  boost::json::array trees;  // for each shard, a consistency proof from its `tree_size` to a signed head
};

std::string TimeText(LogTime time);
boost::json::array SumsJson(const Sums& sums);
/// Without what only files have: their list, the trees, and the hash of the previous manifest.
boost::json::object ManifestOf(const Window& window);

/// Errors: kDataLoss  it is not a manifest; kFailedPrecondition  a newer release wrote it
[[nodiscard]] absl::StatusOr<boost::json::object> ParseManifest(std::string_view text);
/// Errors: as above
[[nodiscard]] absl::StatusOr<WindowHead> ParseWindowHead(std::string_view manifest);

}  // namespace paxledger::warehouse
