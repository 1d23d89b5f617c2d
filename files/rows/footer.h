#pragma once

#include <array>
#include <optional>
#include <string>
#include <vector>

#include "files/rows/row.h"

/// The lines below a table, and the totals that a report states there or above its header.
namespace paxledger::files {

/// Whether the first cell is among the values of the option `footer`, or begins a comment with `#`.
bool IsMarkedAsFooter(const File& file, const Record& record);
/// Whether `labels` and `numbers`, the last two records, are a small table of totals, as in a WeChat Pay bill.
bool IsTableOfTotals(const File& file, const Record& labels, const Record& numbers);

/// Collects the totals that a table states, and those of its rows. Borrows both arguments.
class StatedTotals {
 public:
  StatedTotals(const File& file, const RowReader& reader);

  void See(const Row& row);
  /// Adds nothing if rows were rejected or left out by `take`.
  void AddTo(Claims* claims) const;

 private:
  struct Total {
    std::string where;  // the value of `total-credits` or `total-debits`
    StatedTotal stated;
  };
  void SeeLine(const Record& record);
  std::optional<Number> StatedIn(const Record& record, std::string_view where) const;

  const File& file_;
  const RowReader& reader_;
  std::array<Total, 2> totals_;  // credits, debits
  Cells line_before_;
  std::vector<StatedTotal> unlisted_;  // rows such as "Total", above or below all payments
  std::array<RowTotals, 2> rows_{};    // before and after their fees
  bool follows_total_ = false;
  bool comparable_ = true;
  bool has_skipped_amounts_ = false;  // which a row "Total" may count
};

}  // namespace paxledger::files
