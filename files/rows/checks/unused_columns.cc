#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_join.h"
#include "files/cells/asked_options.h"
#include "files/cells/column_hints.h"
#include "files/cells/currency.h"
#include "files/cells/text.h"
#include "files/rows/checks/checks.h"
#include "files/rows/reader.h"

namespace paxledger::files {
namespace {

struct SampleRow {
  uint64_t position = 0;
  bool follows = false;  // the row above it in the sample is its neighbour in the file
  bool booked = false;   // a payment, or a row whose amount is zero
  bool skipped_by_status = false;
  bool proven = false;  // a net amount or a balance confirms all that the row moves
  Number amount{}, fee{}, change{};
  std::optional<Number> balance{};
};

/// An unused column of numbers, with a value for each row of the sample.
struct NumberColumn {
  size_t index = 0;
  std::vector<std::optional<Number>> values{};
  size_t texts = 0, numbers = 0;
  bool decimals = false;     // or a minus or a currency, so that it is no id and no count
  bool too_precise = false;  // for the asset, as a rate is
  bool explained = false;
  bool may_be_part = false;  // of a sum
  bool deducted = false;     // another column is the row's money less this one

  Number At(size_t row) const { return values[row].value_or(Number()); }
};

using Parts = std::vector<NumberColumn*>;
constexpr size_t kPartsMax = 10;  // every subset of them is tried

/// How often a column steps from row to row as a running balance does.
struct BalanceFit {
  size_t steps = 0, by_size = 0;
  size_t still = 0;             // steps of zero, as for a row that has not moved money
  std::vector<size_t> exact{};  // the rows whose change is the step, with its sign
};

class UnusedColumns {
 public:
  UnusedColumns(const ColumnCensus& census, File* file) : census_(census), file_(*file), reader_(*file) {
    for (size_t i = 0; i < file_.header.size(); ++i) {
      const bool has_digits =
          census.values[i].size() > ColumnCensus::kValuesMax ||
          std::ranges::any_of(census.values[i], [](const auto& value) { return HasDigit(value.first); });
      if (has_digits && !IsBooked(i) && file_.other_side != i && !IsExcluded(i)) columns_.push_back({i});
    }
  }

  absl::Status Run(Signs* signs) {
    if (columns_.empty() && !file_.Has(kBalance)) return absl::OkStatus();
    TakeSample();
    std::erase_if(columns_, [](const NumberColumn& column) { return column.numbers <= column.texts; });
    for (NumberColumn& column : columns_) ExplainAsCopy(&column);
    *signs = ExplainByBalance() ? Signs::kProven : Signs::kUnproven;
    if (absl::Status sums = ExplainBySums(); !sums.ok()) return sums;
    std::vector<std::string> unbooked;
    for (const NumberColumn& column : columns_) {
      const std::optional<size_t> row = FirstUnprovenRow(column);
      if (column.explained || !row.has_value()) continue;
      if (IsLikelyMoney(column)) return Ask(column, *row);
      if (column.decimals) unbooked.push_back(Quoted(file_.header[column.index]));
    }
    if (!unbooked.empty())
      file_.notes.push_back(Cat("these columns have numbers, but are not booked: ",
                                Clipped(absl::StrJoin(unbooked, ", "), 1000)));
    return absl::OkStatus();
  }

 private:
  /// A column that is only taken along as text because of its name, such as "Payout", may still hold money.
  bool IsBooked(size_t column) const {
    return file_.Reads(column) && std::ranges::none_of(std::array{kBatch, kCode, kText}, [&](Role role) {
             return file_.Proposed(role) && std::ranges::count(file_.roles[role].columns(), column) > 0;
           });
  }

  /// By `ignore`, or by an empty template for what the column is named as.
  bool IsExcluded(size_t column) const {
    const std::optional<Role> role =
        SuggestsFee(file_.header[column]) ? kFee : RoleOfName(ReadColumnName(file_.header[column]).key);
    return file_.IsIgnored(column) || (role.has_value() && !file_.Proposed(*role) && !file_.Has(*role));
  }

  bool IsInOtherCurrency(const Record& record, size_t column, const AmountCell& cell) const {
    const auto foreign = [&](const std::string& text) {
      return !file_.Code().empty() && IsCurrency(text) && !MayBeCurrency(text, file_.Code());
    };
    if (SuggestsFee(file_.header[column])) return false;
    return foreign(cell.currency) || (column > 0 && foreign(record.cells[column - 1])) ||
           (column + 1 < record.cells.size() && foreign(record.cells[column + 1]));
  }

  void Add(const Row& row, bool follows) {
    if (row.other_currency || row.summary != Summary::kNone || Listed(row.code, "note total header")) return;
    const bool booked = row.standing == Standing::kPayment || row.code == "zero";
    rows_.push_back({row.position, follows, booked, row.status_column.has_value(),
                     booked && file_.Has(kNet) && file_.AmountOf(row.record, kNet).has_value(),
                     file_.turned ? -row.amount : row.amount, row.fee, row.BalanceChange(file_),
                     row.balance});
    for (NumberColumn& column : columns_) {
      const std::string& text = row.record.cells[column.index];
      const std::optional<AmountCell> cell = AmountIn(row.record, column.index);
      std::optional<Number>& value = column.values.emplace_back();
      if (!cell.has_value()) {
        column.texts += Key(text).empty() ? 0U : 1U;
      } else if (++column.numbers; !IsInOtherCurrency(row.record, column.index, *cell)) {
        value = reader_.Decided(cell).value_or(cell->minus ? -cell->any() : cell->any());
        column.decimals = column.decimals || !std::ranges::all_of(text, IsDigit);
        column.too_precise = column.too_precise || value->decimals() > reader_.scale().value_or(UINT32_MAX);
      }
    }
  }

  void TakeSample() {
    size_t seen = 0;
    uint64_t last = 0;
    Read(file_, [&](const Row& row) {
      Add(row, true);
      last = row.position;
      return ++seen < ColumnCensus::kLeadingRows;
    });
    for (const uint64_t position : census_.witnesses) {
      if (position <= last) continue;
      Row row;
      row.record = file_.RecordAt(position);
      row.position = position;
      reader_.Read(file_.header.size(), &row);
      Add(row, false);
    }
  }

  template <class Test>
  bool InAllBookedRows(Test test) const {
    for (size_t i = 0; i < rows_.size(); ++i) {
      if (rows_[i].booked && !test(i)) return false;
    }
    return true;
  }

  /// Counts the booked rows in which the column is not zero, and those of them that pass `test`.
  template <class Test>
  std::pair<size_t, size_t> CountWhereFilled(const NumberColumn& column, Test test) const {
    std::pair<size_t, size_t> counts;
    for (size_t i = 0; i < rows_.size(); ++i) {
      if (!rows_[i].booked || column.At(i).sign() == 0) continue;
      ++counts.first;
      counts.second += test(i) ? 1U : 0U;
    }
    return counts;
  }

  /// The column repeats the amount, or is the amount less the fee.
  void ExplainAsCopy(NumberColumn* column) {
    const auto repeats = [&](const Number SampleRow::* field) {
      const auto [filled, equal] =
          CountWhereFilled(*column, [&](size_t i) { return column->At(i).Abs() == (rows_[i].*field).Abs(); });
      return filled > 0 && filled == equal;
    };
    const bool is_net = repeats(&SampleRow::change);
    column->explained = is_net || repeats(&SampleRow::amount);
    // A net amount shows that no other column adds to the fee.
    if (!is_net || !file_.Has(kFee) || repeats(&SampleRow::amount)) return;
    for (size_t i = 0; i < rows_.size(); ++i) rows_[i].proven = rows_[i].proven || column->At(i).sign() != 0;
  }

  template <class Value>
  BalanceFit FitAsBalance(Value value) const {
    std::array<BalanceFit, 2> fits;  // oldest first, newest first
    std::optional<size_t> above;
    for (size_t i = 0; i < rows_.size() && rows_[i].follows; ++i) {
      if (!value(i).has_value()) continue;
      for (size_t order = 0; order < fits.size() && above.has_value(); ++order) {
        const size_t later = order == 0 ? i : *above, earlier = order == 0 ? *above : i;
        const Number step = *value(later) - *value(earlier);
        if (!rows_[later].booked || rows_[later].change.sign() == 0) continue;
        ++fits[order].steps;
        fits[order].still += step.sign() == 0 ? 1U : 0U;
        fits[order].by_size += step.Abs() == rows_[later].change.Abs() ? 1U : 0U;
        if (step == rows_[later].change) fits[order].exact.push_back(later);
      }
      above = i;
    }
    return std::ranges::max(fits, {},
                            [](const BalanceFit& fit) { return std::pair(fit.by_size, fit.exact.size()); });
  }

  /// Returns whether every step of the balance fits.
  bool ExplainByBalance() {
    BalanceFit fit = FitAsBalance([&](size_t i) { return rows_[i].balance; });
    for (NumberColumn& column : columns_) {
      if (column.explained || (!column.decimals && census_.decimals)) continue;
      const BalanceFit own = FitAsBalance([&](size_t i) { return column.values[i]; });
      if (2 * own.by_size <= own.steps - own.still || (!column.decimals && own.by_size < 3)) continue;
      column.explained = true;
      // If every step has the other sign, the balance is that of the other account.
      if (own.exact.empty() || file_.mapping.Has("balance") || !file_.IsOfOneAccount()) continue;
      const std::string text = Template::Of(column.index, file_.header);
      file_.mapping.Propose("balance", text);
      file_.roles[kBalance] = Template::Parse(text, file_.header).value_or(Template());
      file_.notes.push_back(Cat("column ", Quoted(file_.header[column.index]), " is the running balance"));
      fit = own;
    }
    for (const size_t row : fit.exact) rows_[row].proven = true;
    return fit.steps > 0 && fit.exact.size() == fit.steps;
  }

  /// By how much the column exceeds the row's amount. An unsigned value takes the sign of the amount.
  Number Excess(const NumberColumn& column, size_t row) const {
    const Number value = column.At(row);
    return (rows_[row].amount.sign() < 0 && value.sign() > 0 ? -value : value) - rows_[row].amount;
  }

  /// Finds other columns whose sum is the size of `gap` in every booked row. `sign`: that of the gap in most rows.
  template <class Gap>
  std::optional<Parts> PartsOf(const NumberColumn& total, int sign, Gap gap) {
    int signs = 0;
    for (size_t i = 0; i < rows_.size(); ++i) signs += rows_[i].booked ? gap(i).sign() : 0;
    if (signs * sign <= 0) return std::nullopt;
    Parts candidates;
    for (NumberColumn& column : columns_) {
      if (&column != &total && column.may_be_part && candidates.size() < kPartsMax)
        candidates.push_back(&column);
    }
    // A row with a gap rules most subsets out at once.
    size_t first = 0;
    while (!rows_[first].booked || gap(first).sign() == 0) ++first;
    for (uint32_t subset = 1; subset < 1U << candidates.size(); ++subset) {
      Parts parts;
      for (size_t i = 0; i < candidates.size(); ++i) {
        if ((subset >> i & 1U) != 0) parts.push_back(candidates[i]);
      }
      const auto fits = [&](size_t row) {
        Number sum;
        for (const NumberColumn* part : parts) sum += part->At(row).Abs();
        return sum == gap(row).Abs();
      };
      if (fits(first) && InAllBookedRows(fits)) return parts;
    }
    return std::nullopt;
  }

  /// `gross` may be the amount before fees, so that the amount is already net of them.
  absl::Status ExplainAsGross(NumberColumn& gross) {
    const auto beyond_fee = [&](size_t i) { return Excess(gross, i) + rows_[i].fee; };
    const std::optional<Parts> parts = PartsOf(gross, 1, beyond_fee);
    if (has_fees_ &&
        (parts.has_value() || InAllBookedRows([&](size_t i) { return beyond_fee(i).sign() == 0; })))
      return AskFor("fee fee-included", "the amount is already net of the fee, because ",
                    Quoted(file_.header[gross.index]),
                    " less the fees gives it, so --fee would deduct the fee again: leave out --fee, or add "
                    "--fee-included all");
    if (!parts.has_value()) return absl::OkStatus();
    for (NumberColumn* part : *parts) part->explained = true;
    gross.explained = true;
    file_.notes.push_back(Cat("the amount is ", Quoted(file_.header[gross.index]),
                              " less other columns, which are not booked separately"));
    return absl::OkStatus();
  }

  /// `rest` may be the row's money less other columns: either a net amount, or a price without tax.
  void ExplainAsRest(NumberColumn& rest) {
    const std::optional<Parts> parts =
        PartsOf(rest, -1, [&](size_t i) { return Excess(rest, i) - rows_[i].fee; });
    if (!parts.has_value() || SuggestsFee(file_.header[rest.index])) return;
    const auto informs = [&](const NumberColumn* column) {
      return SuggestsInformation(file_.header[column->index]);
    };
    const auto [filled, large] = CountWhereFilled(rest, [&](size_t i) { return !IsSmall(rest, i); });
    if (2 * large <= filled) return;
    const bool breaks_down = !has_fees_ && (informs(&rest) || std::ranges::all_of(*parts, informs));
    for (NumberColumn* part : *parts) (breaks_down ? part->explained : part->deducted) = true;
    rest.explained = true;
  }

  absl::Status ExplainBySums() {
    has_fees_ = !InAllBookedRows([&](size_t i) { return rows_[i].fee.sign() == 0; });
    for (NumberColumn& column : columns_) {
      const size_t filled = CountWhereFilled(column, [](size_t) { return true; }).first;
      // Small whole numbers add up by chance.
      column.may_be_part =
          !column.explained && (column.decimals ? filled > 0 : !census_.decimals && filled > 1);
    }
    size_t tried = 0;
    for (NumberColumn& total : columns_) {
      if (!total.may_be_part || total.explained || ++tried > 2 * kPartsMax) continue;
      if (absl::Status gross = ExplainAsGross(total); !gross.ok()) return gross;
      if (!total.explained) ExplainAsRest(total);
    }
    return absl::OkStatus();
  }

  bool IsSmall(const NumberColumn& column, size_t row) const {
    return (rows_[row].amount.Abs() - column.At(row).Abs() - column.At(row).Abs()).sign() >= 0;
  }

  /// Up to a tenth less than the amount in most rows.
  bool IsLikelyNet(const NumberColumn& column) const {
    const auto [filled, near] = CountWhereFilled(column, [&](size_t i) {
      const Number gap = rows_[i].fee - Excess(column, i);
      return gap.sign() > 0 && (rows_[i].amount.Abs().Shifted(1) - gap).sign() >= 0;
    });
    return column.decimals && !column.too_precise && file_.IsOfOneAccount() && !file_.mapping.Has("net") &&
           !SuggestsInformation(file_.header[column.index]) && 4 * near >= 3 * filled && filled > 0;
  }

  /// The first row with a value. None if a net amount or a balance proves that the values do not add to the rows.
  std::optional<size_t> FirstUnprovenRow(const NumberColumn& column) const {
    const bool is_fee = SuggestsFee(file_.header[column.index]);
    std::optional<size_t> first;
    for (size_t i = 0; i < rows_.size(); ++i) {
      if (column.At(i).sign() == 0) continue;
      if (rows_[i].proven) return std::nullopt;
      if (!first.has_value() && (rows_[i].booked || (is_fee && rows_[i].skipped_by_status))) first = i;
    }
    return first;
  }

  /// Filled only in rows whose amount is zero.
  bool IsOtherSide(const NumberColumn& column) const {
    const auto [filled, alone] =
        CountWhereFilled(column, [&](size_t i) { return rows_[i].change.sign() == 0; });
    return filled > 0 && alone == filled && file_.IsOfOneAccount() && !file_.Has(kAmountOut) &&
           !SuggestsFee(file_.header[column.index]) && !SuggestsInformation(file_.header[column.index]);
  }

  bool IsLikelyMoney(const NumberColumn& column) const {
    if (IsOtherSide(column)) return true;
    const std::string& name = file_.header[column.index];
    const auto is_net = [&](size_t amount) { return SuggestsNet(file_.header[amount]); };
    if (!file_.Has(kFee) && std::ranges::any_of(file_.roles[kAmount].columns(), is_net)) return false;
    const auto [filled, small] = CountWhereFilled(column, [&](size_t i) { return IsSmall(column, i); });
    const size_t alone =
        CountWhereFilled(column, [&](size_t i) { return rows_[i].change.sign() == 0; }).second;
    if (SuggestsFee(name)) {
      // A "fee" that is never less than the amount is what the amount pays for.
      const auto is_less = [&](size_t i) { return (rows_[i].amount.Abs() - column.At(i).Abs()).sign() > 0; };
      return filled < 2 || alone > 0 || CountWhereFilled(column, is_less).second > 0;
    }
    if (!file_.IsOfOneAccount()) return false;
    if (column.deducted) return true;
    // Whole numbers may be ids or counts.
    if (SuggestsInformation(name) || !column.decimals || column.too_precise) return false;
    return (file_.Has(kFeeAccount) && !file_.Has(kFee)) || alone > 0 || 4 * small >= 3 * filled ||
           IsLikelyNet(column);
  }

  absl::Status Ask(const NumberColumn& column, size_t row) const {
    const Record record = file_.RecordAt(rows_[row].position);
    const std::string own = Template::Of(column.index, file_.header);
    const std::string_view ignored = file_.mapping.Get("ignore");
    return AskFor(
        IsOtherSide(column) ? "ignore amount-out" : "ignore net fee", file_.Place(record, column.index), ": ",
        Quoted(record.cells[column.index]), " looks like money, but it is not booked: add --ignore '",
        ignored, ignored.empty() ? "" : ",", own, "' if the amount already accounts for it, or ",
        IsOtherSide(column)   ? Cat("--amount-out '", own, "' if it has the debits")
        : IsLikelyNet(column) ? Cat("--net '", own, "' if it is the amount after fees")
                              : Cat("--fee '", file_.mapping.Get("fee"), file_.Has(kFee) ? " + " : "", own,
                                    "' if it is charged in addition to the amount"));
  }

  const ColumnCensus& census_;
  File& file_;
  RowReader reader_;
  std::vector<SampleRow> rows_;
  std::vector<NumberColumn> columns_;
  bool has_fees_ = false;  // that are booked
};

}  // namespace

absl::Status CheckAmountIsNoBalance(const File& file) {
  constexpr size_t kStepsMin = 2;
  if (!file.roles[kAmount].is_one_column() || file.Has(kAmountOut) || !file.IsOfOneAccount())
    return absl::OkStatus();
  const RowReader reader(file);
  const size_t amount = file.roles[kAmount].columns().front();
  std::vector<std::array<size_t, 2>> fits(file.header.size());  // steps: oldest first, newest first
  size_t steps = 0;
  std::optional<Record> above;
  file.ForEachRecord([&](const Record& record, uint64_t, size_t) {
    const std::optional<Number> value = reader.Decided(AmountIn(record, amount));
    if (!value.has_value()) return true;
    const std::optional<Record> before = std::exchange(above, record);
    if (!before.has_value()) return true;
    const Number step = *value - reader.Decided(AmountIn(*before, amount)).value_or(Number());
    bool goes_on = false;
    for (size_t i = 0; i < fits.size() && step.sign() != 0; ++i) {
      if (fits[i][0] == steps && reader.Decided(AmountIn(record, i)) == step) ++fits[i][0];
      if (fits[i][1] == steps && reader.Decided(AmountIn(*before, i)) == -step) ++fits[i][1];
      goes_on = goes_on || std::ranges::max(fits[i]) > steps;
    }
    return ++steps < ColumnCensus::kLeadingRows && goes_on;
  });
  for (size_t i = 0; i < fits.size() && steps >= kStepsMin; ++i) {
    if (std::ranges::max(fits[i]) == steps && !file.Reads(i) && !file.IsIgnored(i))
      return AskFor("amount balance ignore", "column ", Quoted(file.header[amount]),
                    " is a running balance, because it changes by ", Quoted(file.header[i]),
                    " in every row: add --amount '", Template::Of(i, file.header), "' --balance '",
                    Template::Of(amount, file.header), "'");
  }
  return absl::OkStatus();
}

absl::Status CheckUnusedColumns(const ColumnCensus& census, File* file, Signs* signs) {
  return UnusedColumns(census, file).Run(signs);
}

}  // namespace paxledger::files
