#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/container/flat_hash_set.h"
#include "absl/status/statusor.h"
#include "warehouse/follower/journal_cursor.h"
#include "warehouse/usage/counting.h"
#include "warehouse/usage/usage_store.h"

/// Format:  docs/internals/formats.md#usage-state
namespace paxledger::warehouse {

struct UsageRow {
  Date day;
  std::string ledger;  // as clients call it
  bool sandbox = false;
  Usage usage;
  friend bool operator==(const UsageRow&, const UsageRow&) = default;
};

/// How far the journals are counted.
struct UsagePosition {
  std::string books_id;
  uint32_t generation = 0;
  std::string cluster_id;
  std::vector<JournalCursor::Place> shards;
  /// When each attempt that waits for its Finish began, by the key of its id. It can still commit with that time.
  std::map<std::string, LogTime> in_doubt{};
};

std::string EncodeUsagePosition(const UsagePosition& position);
/// Errors: kFailedPrecondition  it is damaged, or of a newer release
[[nodiscard]] absl::StatusOr<UsagePosition> DecodeUsagePosition(std::string_view bytes);

/// The counts, and the ids and accounts that were met. Changes stay in memory until `Save` writes them together with the position.
/// Errors: those of UsageStore; kFailedPrecondition  a value is damaged
class UsageState {
 public:
  /// Borrows `store`.
  explicit UsageState(UsageStore& store) : store_(store) {}

  /// nullopt: nothing was saved yet.
  [[nodiscard]] absl::StatusOr<std::optional<UsagePosition>> ReadPosition();
  [[nodiscard]] absl::Status Save(const UsagePosition& position);
  size_t unsaved() const { return unsaved_.size() + added_.size(); }

  /// `ledger` is a name in the journal, here and below.
  static std::string KeyOfId(std::string_view ledger, std::string_view id);
  [[nodiscard]] absl::StatusOr<IdState> ReadId(const std::string& key);
  void PutId(const std::string& key, const IdState& state) { unsaved_[key] = EncodeIdState(state); }
  /// Returns whether the account is new.
  [[nodiscard]] absl::StatusOr<bool> NoteAccount(std::string_view ledger, std::string_view id);
  void Add(std::string_view ledger, const DayUsage& added);

  /// The saved rows of these days and those between, by day and ledger. No row has only zeros.
  [[nodiscard]] absl::StatusOr<std::vector<UsageRow>> ReadRows(Date first, Date last);

 private:
  absl::StatusOr<std::string> Get(const std::string& key);

  UsageStore& store_;
  UsageStore::Rows unsaved_;
  absl::flat_hash_set<std::string> recent_accounts_;  // by key; saves most lookups
  std::map<std::string, Usage> added_;                // by the key of the row
};

}  // namespace paxledger::warehouse
