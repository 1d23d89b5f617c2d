#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/statusor.h"
#include "txn/index/day_rows.h"
#include "txn/index/index_view.h"

namespace paxledger {

/// Reads the lines and sums of a ledger's accounts by business day. A balance on any day takes at most a few dozen rows, however many lines
/// there are (corrections.md rule 5).
/// Errors: kDataLoss  a row is damaged
class DayReader {
 public:
  using DatedLines = std::vector<std::pair<Date, LedgerLine>>;

  /// It sees what was committed up to `cut`, all of which the index must have. Borrows the index.
  DayReader(const IndexView& index, LogTime cut) : index_(index), keys_(index.prefix), cut_(cut) {}

  /// It is fastest for accounts in ascending order.
  absl::StatusOr<PostedSums> Through(std::string_view account, Date date);
  /// Up to `limit` of those that `request` asks for, with their totals.
  absl::StatusOr<DatedLines> Lines(const DayLinesRequest& request, size_t limit);
  /// The first `limit` accounts after `after` with a line on one of those days, even after the cut.
  /// nullopt: the index does not list them, or there are so many days that it is cheaper to read all accounts.
  absl::StatusOr<std::optional<std::vector<std::string>>> Moved(Date from, Date through,
                                                                const std::string& after, size_t limit);
  /// Whether `Moved` would leave the account out on that day.
  absl::StatusOr<bool> OmitsFromMoved(std::string_view account, Date date);

 private:
  struct Summing {
    Date date;
    PostedSums sums{};
    std::set<Date> days_with_later_lines{};
  };
  struct Span {
    DaySum sum;
    int level;
  };

  absl::Status LoadTopSpans(std::string_view account);
  absl::Status AddSpan(const Span& span, Summing* summing);
  absl::Status TakeOffLater(Date date, PostedSums* sums);
  void AddTail(Summing* summing) const;
  absl::Status ReadStoredLines(const DayLinesRequest& request, size_t limit, DatedLines* lines);
  DatedLines ReadTailLines(const DayLinesRequest& request, size_t limit) const;
  void AddWanted(const DayLinesRequest& request, Date date, const std::vector<DayLine>& found,
                 DatedLines* lines) const;

  const IndexView& index_;
  const DayKeys keys_;
  const LogTime cut_;
  std::string account_;  // that `top_spans_` belong to
  std::vector<Span> top_spans_;
  std::unique_ptr<EngineCursor> later_sums_;  // of the accounts after it; may be null
};

}  // namespace paxledger
