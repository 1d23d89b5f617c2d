#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "absl/time/time.h"
#include "warehouse/follower/journal_cursor.h"
#include "warehouse/usage/usage_state.h"

namespace paxledger::warehouse {

struct UsageOptions {
  /// The position is saved after the page that brings the unsaved ids, accounts and entries to this number.
  size_t save_every = 100'000;
  /// In journal entries of this run. The total can grow.
  std::function<void(uint64_t read, uint64_t total)> on_progress = [](uint64_t, uint64_t) {};
  std::function<void(absl::Duration)> pause = [](absl::Duration) {};
};

/// Counts what each ledger has used, by following all journals from the position in a store. Each save is atomic, so the process may end at
/// any time. After an error, discard the object: a new one continues from the last save.
/// Errors: those of JournalCursor and UsageState
///         kFailedPrecondition  the store has the usage of other data
///         kAborted             the cluster was restored meanwhile
class UsageMeter {
 public:
  /// No count of a day changes later than this after its end, unless a transaction is still in doubt. It covers the difference of clocks, and the
  /// longest request with its recovery.
  static constexpr int64_t kSettledAfterUs = 300'000'000;

  /// Borrows `source` and `store`.
  UsageMeter(JournalSource& source, UsageStore& store, UsageOptions options);

  enum class Beginning : uint8_t {
    kContinued,
    kRestored,  // a restore has removed entries that were counted, so the store was emptied
  };
  /// Reads the position. Call it first.
  [[nodiscard]] absl::StatusOr<Beginning> Start();
  /// Counts everything that was acknowledged before the call. Returns the first day that is not complete.
  [[nodiscard]] absl::StatusOr<Date> CatchUp(LogTime now);
  [[nodiscard]] absl::StatusOr<std::vector<UsageRow>> ReadRows(Date first, Date last) {
    return state_.ReadRows(first, last);
  }

 private:
  absl::Status CheckCluster(const UsagePosition& saved) const;
  absl::StatusOr<bool> IsInJournals(const UsagePosition& saved);
  absl::Status ReadAllShards();
  absl::Status ReadShard(ShardId shard, LogIndex end);
  absl::Status CountEntry(ShardId shard, JournalCursor& cursor, const JournalCursor::Entry& entry);
  absl::Status CountAtHome(const CommandView& command, const IdEvent& event);
  absl::Status CountAccount(std::string_view ledger, std::string_view id, LogTime at, int64_t bytes);
  absl::Status CountCreditedAccounts(ShardId shard, JournalCursor& cursor, const PostedTransaction& posted);
  LogTime FirstInDoubt() const;
  absl::Status Save();

  JournalSource& source_;
  UsageStore& store_;
  UsageOptions options_;
  UsageState state_;
  JournalSource::Cluster cluster_;
  UsagePosition position_;
  uint64_t entries_read_ = 0;
  uint64_t entries_saved_ = 0;
  uint64_t entries_total_ = 0;
};

}  // namespace paxledger::warehouse
