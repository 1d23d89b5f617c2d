#include "files/rows/footer.h"

#include <algorithm>
#include <span>
#include <string_view>
#include <utility>

#include "files/cells/currency.h"
#include "files/cells/text.h"

namespace paxledger::files {
namespace {

constexpr size_t kUnlistedTotalsMax = 8;

/// Without the empty cells at the end.
std::span<const std::string> UsedCells(const Record& record) {
  std::span<const std::string> cells = record.cells;
  while (!cells.empty() && cells.back().empty()) cells = cells.first(cells.size() - 1);
  return cells;
}

/// The last number of a line such as "#收入合计：18笔，共14989.00元".
std::optional<AmountCell> LastNumberIn(std::string_view line) {
  const size_t end = line.find_last_of(kDigits);
  if (end == std::string_view::npos) return std::nullopt;
  line = line.substr(0, end + 1);
  line.remove_prefix(line.find_last_not_of("0123456789.,") + 1);
  TakeAll(&line, ".,");
  return ParseAmountCell(line);
}

}  // namespace

bool IsMarkedAsFooter(const File& file, const Record& record) {
  const std::string& first = record.cells.front();
  if (file.footer.Match(first)) return true;
  // "#1001" is the number of an order.
  return first.starts_with('#') && (first.size() == 1 || !IsDigit(first[1])) &&
         2 * UsedCells(record).size() <= file.header.size() && !file.AmountOf(record, kAmount).has_value() &&
         !file.AmountOf(record, kAmountOut).has_value() && !file.DayOf(record, kDate).has_value();
}

bool IsTableOfTotals(const File& file, const Record& labels, const Record& numbers) {
  const std::span<const std::string> names = UsedCells(labels), values = UsedCells(numbers);
  return names.size() >= 2 && names.size() == values.size() && names.size() < file.header.size() &&
         std::ranges::none_of(
             names, [](const std::string& cell) { return cell.empty() || HasDigit(cell); }) &&
         std::ranges::all_of(
             values, [](const std::string& cell) { return ParseAmountCell(cell).has_value(); });
}

StatedTotals::StatedTotals(const File& file, const RowReader& reader)
    : file_(file),
      reader_(reader),
      totals_{Total{std::string(file.mapping.Get("total-credits")), {StatedTotal::Of::kCredits}},
              Total{std::string(file.mapping.Get("total-debits")), {StatedTotal::Of::kDebits}}} {
  for (const Record& record : file.above) SeeLine(record);
}

std::optional<Number> StatedTotals::StatedIn(const Record& record, std::string_view where) const {
  const bool other_currency = std::ranges::any_of(record.cells, [&](const std::string& cell) {
    return !file_.Code().empty() && IsCurrency(cell) && !MayBeCurrency(cell, file_.Code());
  });
  if (other_currency || record.cells.empty()) return std::nullopt;
  for (std::string_view field : Split(where, ",")) {
    const std::string_view label = Trim(TakeUntil(&field, ":"));
    if (const std::optional<int> number = SmallNumber(Trim(field))) {
      const auto index = static_cast<size_t>(*number) - 1;
      if (record.cells.front() == label && index < record.cells.size())
        return reader_.Decided(AmountIn(record, index));
    } else if (const auto above = std::ranges::find(line_before_, label); above != line_before_.end()) {
      const auto index = static_cast<size_t>(above - line_before_.begin());
      if (index < record.cells.size()) return reader_.Decided(AmountIn(record, index));
    } else if (!label.empty() && record.cells.front().starts_with(label) && record.cells.front() != label) {
      return reader_.Decided(LastNumberIn(UsedCells(record).back()));
    }
  }
  return std::nullopt;
}

void StatedTotals::SeeLine(const Record& record) {
  for (Total& total : totals_) {
    if (total.where.empty()) continue;
    if (const std::optional<Number> stated = StatedIn(record, total.where)) {
      total.stated.sum = stated->Abs();
      total.stated.place = file_.Place(record);
    }
    if (&total == &totals_.back() || totals_.back().where.empty()) line_before_ = record.cells;
  }
}

void StatedTotals::See(const Row& row) {
  const bool has_rows = rows_[0].credit_count + rows_[0].debit_count > 0;
  if (row.standing == Standing::kPayment || row.standing == Standing::kDoubtful) {
    rows_[0].Add(row.amount);
    rows_[1].Add(row.amount + row.fee);
    // A total between payments is that of some group of rows, and one at the top then may be too.
    if (has_rows && std::exchange(follows_total_, false)) unlisted_.clear();
  } else if (Listed(row.code, "note total")) {
    SeeLine(row.record);
    follows_total_ = follows_total_ || (row.code == "total" && has_rows);
    if (row.total.has_value() && unlisted_.size() < kUnlistedTotalsMax)
      unlisted_.push_back({.sum = row.total, .place = file_.Place(row.record)});
  } else if (!Listed(row.code, "header balance zero")) {
    has_skipped_amounts_ = true;
    if (!row.other_currency && (row.standing == Standing::kRefused || row.code == "not_taken"))
      comparable_ = false;
  }
}

void StatedTotals::AddTo(Claims* claims) const {
  if (!comparable_) return;
  for (const Total& total : totals_) {
    if (total.stated.sum.has_value()) claims->totals.push_back(total.stated);
  }
  claims->countings = {rows_[0]};
  if (!claims->totals.empty() || has_skipped_amounts_) return;
  claims->totals = unlisted_;
  claims->countings.push_back(rows_[1]);
}

}  // namespace paxledger::files
