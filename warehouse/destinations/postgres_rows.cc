#include "warehouse/destinations/postgres_rows.h"

#include <algorithm>
#include <array>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "absl/strings/str_replace.h"
#include "absl/strings/str_split.h"
#include "base/bytes.h"

namespace paxledger::warehouse {
namespace {

constexpr std::array<std::string_view, 4> kFreeText = {"metadata", "reference", "code", "annotations"};
// Bits by kFreeText, with the fewest columns first.
constexpr std::array<unsigned, 8> kChoicesToLeaveOut = {1, 2, 4, 8, 3, 5, 6, 7};
constexpr char kNull[] = "\\N";

/// After a kOutOfRange, the transaction goes on without the rows.
absl::Status TryCopy(PostgresConnection& database, const TableSchema& table, std::string_view rows) {
  absl::Status done = database.Run("SAVEPOINT before_rows");
  if (done.ok()) done = database.Copy(absl::StrCat(ToAbsl(table.name), " (", ColumnList(table), ")"), rows);
  if (!done.ok() && !absl::IsOutOfRange(done)) return done;
  absl::Status ended =
      database.Run(done.ok() ? "RELEASE before_rows" : "ROLLBACK TO before_rows; RELEASE before_rows");
  return ended.ok() ? done : ended;
}

/// The number of columns if the table has no such column.
size_t PlaceOf(const TableSchema& table, std::string_view column) {
  return static_cast<size_t>(std::ranges::find(table.columns, column, &Column::name) - table.columns.begin());
}

absl::Status CopyRejectedRow(PostgresConnection& database, const TableSchema& table, std::string_view row,
                             absl::string_view reason, const Warn& warn) {
  const std::vector<absl::string_view> values = absl::StrSplit(ToAbsl(row.substr(0, row.size() - 1)), '\t');
  std::string key;
  for (const absl::string_view column : absl::StrSplit(ToAbsl(table.primary_key), ", "))
    absl::StrAppend(&key, key.empty() ? "" : "/", values.at(PlaceOf(table, ToStd(column))));
  for (const unsigned choice : kChoicesToLeaveOut) {
    std::vector<absl::string_view> kept = values;
    std::string left_out;
    for (size_t i = 0; i < kFreeText.size(); ++i) {
      const size_t place = PlaceOf(table, kFreeText[i]);
      if ((choice >> i & 1U) == 0 || place == kept.size() || kept[place] == kNull) continue;
      absl::StrAppend(&left_out, values.front(), "\t", ToAbsl(table.name), "\t", key, "\t",
                      ToAbsl(kFreeText[i]), "\t", kept[place], "\t",
                      absl::StrReplaceAll(reason, {{"\\", "\\\\"}, {"\r", " "}}), "\n");
      kept[place] = kNull;
    }
    absl::Status done = TryCopy(database, table, absl::StrJoin(kept, "\t") + "\n");
    if (absl::IsOutOfRange(done)) continue;
    if (!done.ok()) return done;
    warn(absl::StrCat("the row ", key, " of ", ToAbsl(table.name),
                      " is stored without some of its text, which is in the table rejected_rows. ", reason));
    return database.Copy("rejected_rows (window_number, table_name, row_key, column_name, value, reason)",
                         left_out);
  }
  return absl::FailedPreconditionError(
      absl::StrCat("the row ", key, " of ", ToAbsl(table.name),
                   " is rejected, and balances would be wrong without it. Its window was not written. Change "
                   "the constraint, index or trigger. ",
                   reason));
}

}  // namespace

std::string ColumnList(const TableSchema& table) {
  return absl::StrJoin(table.columns, ", ",
                       [](std::string* out, const Column& column) { out->append(column.name); });
}

absl::Status CopyRows(PostgresConnection& database, const TableSchema& table, std::string_view rows,
                      const Warn& warn) {
  absl::Status done = TryCopy(database, table, rows);
  if (!absl::IsOutOfRange(done)) return done;
  const size_t first_end = rows.find('\n');
  if (first_end + 1 == rows.size()) return CopyRejectedRow(database, table, rows, done.message(), warn);
  const size_t half = rows.rfind('\n', std::max(first_end, rows.size() / 2)) + 1;
  done = CopyRows(database, table, rows.substr(0, half), warn);
  return done.ok() ? CopyRows(database, table, rows.substr(half), warn) : done;
}

}  // namespace paxledger::warehouse
