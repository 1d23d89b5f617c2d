#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <iterator>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "services/system_tables/system_rows.h"

namespace paxledger {

/// System rows that hold values of one type. Reads are strong unless you ask for another mode.
/// Errors:  those of `SystemRows`.
/// Threads: that of the rows.
template <class T>
class SystemTable {
 public:
  using Row = SystemRow<T>;
  using Encode = std::string (*)(const T&);
  using Decode = std::optional<T> (*)(std::string_view json);

  SystemTable(SystemRows& rows, Encode encode, Decode decode)
      : rows_(rows), encode_(encode), decode_(decode) {}

  Task<absl::StatusOr<Row>> Get(std::string id, Deadline deadline, ReadMode mode = ReadMode::kStrong) {
    absl::StatusOr<SystemRow<std::string>> row = co_await rows_.Get(std::move(id), deadline, mode);
    if (!row.ok()) co_return row.status();
    co_return Decoded(*std::move(row));
  }

  /// Writes the row if it still has `version`. False: another writer was first.
  Task<absl::StatusOr<bool>> Put(std::string id, uint64_t version, const T& value, Deadline deadline) {
    return rows_.Put(std::move(id), version, encode_(value), deadline);
  }

  /// Reads the row, and writes it if `edit` returns true. Starts again if another writer was first. A new row starts as `T{}`.
  /// Errors: kDataLoss     the row cannot be decoded
  ///         kUnavailable  also if other writers were first every time
  Task<absl::Status> Update(std::string id, std::function<bool(T&)> edit, Deadline deadline) {
    for (int attempt = 0; attempt < kUpdateAttempts; ++attempt) {
      absl::StatusOr<Row> row = co_await Get(id, deadline);
      if (!row.ok()) co_return row.status();
      if (row->is_damaged()) co_return DamagedRowError(id);
      T value = std::move(row->value).value_or(T{});
      if (!edit(value)) co_return absl::OkStatus();
      const absl::StatusOr<bool> written = co_await Put(id, row->version, value, deadline);
      if (!written.ok() || *written) co_return written.status();
    }
    co_return absl::UnavailableError("other requests kept writing the same record");
  }

  /// The rows whose ids begin with `prefix` and are greater than `after`.
  Task<absl::StatusOr<SystemPage<T>>> List(std::string prefix, std::string after, size_t limit,
                                           Deadline deadline) {
    absl::StatusOr<SystemPage<std::string>> stored =
        co_await rows_.List(std::move(prefix), std::move(after), limit, deadline);
    if (!stored.ok()) co_return stored.status();
    SystemPage<T> page{{}, stored->has_more};
    for (SystemRow<std::string>& row : stored->rows) page.rows.push_back(Decoded(std::move(row)));
    co_return page;
  }

  Task<absl::StatusOr<std::vector<Row>>> ListAll(std::string prefix, Deadline deadline) {
    std::vector<Row> all;
    for (bool more = true; more;) {
      std::string after = all.empty() ? "" : all.back().id;
      absl::StatusOr<SystemPage<T>> page =
          co_await List(prefix, std::move(after), limits::kPageItemsMax, deadline);
      if (!page.ok()) co_return page.status();
      more = page->has_more && !page->rows.empty();
      std::ranges::move(page->rows, std::back_inserter(all));
    }
    co_return all;
  }

  Task<absl::StatusOr<std::vector<Row>>> GetMany(std::vector<std::string> ids, Deadline deadline) {
    absl::StatusOr<std::vector<SystemRow<std::string>>> stored =
        co_await rows_.GetMany(std::move(ids), deadline);
    if (!stored.ok()) co_return stored.status();
    std::vector<Row> rows;
    for (SystemRow<std::string>& row : *stored) rows.push_back(Decoded(std::move(row)));
    co_return rows;
  }

  /// Gives `take` each row of `table` that has changed from the log entry `from` on, or all rows if the changes are not known. Returns the
  /// next call's `from`. Each page of a long table extends the deadline.
  Task<absl::StatusOr<LogIndex>> Follow(std::string table, LogIndex from, std::function<void(Row)> take,
                                        Deadline deadline) {
    constexpr int64_t kPageUs = 1'000'000;
    absl::StatusOr<SystemChanges<std::string>> changes = co_await rows_.ListChanges(table, from, deadline);
    if (!changes.ok()) co_return changes.status();
    for (SystemRow<std::string>& row : changes->rows) take(Decoded(std::move(row)));
    std::string after;
    for (bool more = !changes->is_complete; more; deadline.monotonic_us += kPageUs) {
      absl::StatusOr<SystemPage<T>> page = co_await List(table, after, limits::kPageItemsMax, deadline);
      if (!page.ok()) co_return page.status();
      more = page->has_more && !page->rows.empty();
      if (more) after = page->rows.back().id;
      for (Row& row : page->rows) take(std::move(row));
    }
    co_return changes->next;
  }

 private:
  static constexpr int kUpdateAttempts = 16;

  Row Decoded(SystemRow<std::string> row) const {
    return {std::move(row.id), row.version, row.value.has_value() ? decode_(*row.value) : std::nullopt};
  }

  SystemRows& rows_;
  Encode encode_;
  Decode decode_;
};

}  // namespace paxledger
