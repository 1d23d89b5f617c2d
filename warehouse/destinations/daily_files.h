#pragma once

#include <boost/json.hpp>
#include <cstdint>
#include <deque>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "object_store/object_store.h"
#include "warehouse/destinations/compression.h"

/// A copy of each past day's rows in a few large files, so that a reader need not open thousands of small ones.
/// Format:  docs/reference/warehouse-schema.md#daily-files
namespace paxledger::warehouse {

/// Lists the files that stand for a range of windows.
struct DayIndex {
  uint64_t first_window = 0;
  uint64_t last_window = 0;
  boost::json::object json;
};

std::string DayIndexName(uint64_t first_window);
/// Errors: kDataLoss
[[nodiscard]] absl::StatusOr<DayIndex> ParseDayIndex(std::string_view text);
/// In order.
/// Errors: kDataLoss  they do not cover the windows from 1 on without a gap; those of the store
[[nodiscard]] absl::StatusOr<std::vector<DayIndex>> ReadDayIndexes(ObjectStore& store);

/// Writes the daily files. Several processes may do so at once, and each may be killed at any time.
/// Memory: one file of rows, and a number for each window that waits.
/// Errors: kDataLoss  a window is damaged or gone; those of the store. After an error, it has no work until the next `Plan`.
class DayMerger {
 public:
  DayMerger(ObjectStore& store, Compression compression) : store_(store), compression_(compression) {}

  /// Finds the days before `today` that have no files yet, and removes those that a restore has undone.
  [[nodiscard]] absl::Status Plan(uint64_t last_window, const std::string& today);
  /// Without it, `Plan` notices a restore only when a day is over.
  void NoteRestore() { was_restored_ = true; }
  bool has_work() const { return !planned_.empty(); }
  [[nodiscard]] absl::Status MergeNext();

 private:
  struct Day {
    std::string date;
    std::vector<uint64_t> windows;  // that count
  };

  absl::StatusOr<boost::json::object> ReadManifest(uint64_t window);
  /// Adds the windows after `merged_through_` to the plan. Returns the last of the merged windows that none of them undoes.
  absl::StatusOr<uint64_t> Scan();
  absl::Status Remove(const DayIndex& index);
  absl::Status Merge(const Day& day, uint64_t last_window);

  ObjectStore& store_;
  Compression compression_;
  uint64_t merged_through_ = 0;
  uint64_t planned_through_ = 0;
  std::deque<Day> planned_;
  bool was_restored_ = false;
};

}  // namespace paxledger::warehouse
