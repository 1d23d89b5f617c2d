#include "files/rows/file.h"

#include <algorithm>

#include "files/cells/text.h"
#include "files/rows/rejects.h"

namespace paxledger::files {
namespace {

void Arrange(const File& file, Record& record) {
  record.cells.resize(std::max(record.cells.size(), file.header.size()));
  if (file.rejects) ArrangeReject(file.header.size(), &record);
}

std::optional<AmountCell> WithDot(std::optional<AmountCell> cell) {
  if (cell.has_value() && cell->with_dot.has_value()) cell->with_comma = cell->with_dot;
  if (cell.has_value()) cell->binary = true;
  return cell;
}

bool IsBlankAmount(const std::string& cell) { return cell.empty() || Listed(cell, "- –"); }

/// nullopt: all terms are empty, one is no amount, or their currencies differ.
std::optional<AmountCell> SumOf(const Template& sum, const Record& record, std::string_view mark) {
  AmountCell result;
  std::optional<Number> total;
  for (size_t i = 0; i < sum.columns().size(); ++i) {
    if (IsBlankAmount(record.cells[sum.columns()[i]])) continue;
    const std::optional<AmountCell> term = AmountIn(record, sum.columns()[i]);
    if (!term.has_value() || (mark.empty() && term->open())) return std::nullopt;
    const std::optional<Number> number =
        mark.empty() ? term->any() : term->With(mark == "dot" ? DecimalMark::kDot : DecimalMark::kComma);
    if (result.currency.empty()) result.currency = term->currency;
    if (!number.has_value() || (!term->currency.empty() && term->currency != result.currency))
      return std::nullopt;
    const bool negative = (term->minus || term->direction < 0) != sum.subtracted()[i];
    total = total.value_or(Number()) + (negative ? -*number : *number);
    result.binary = result.binary || term->binary;
  }
  if (!total.has_value()) return std::nullopt;
  result.with_dot = result.with_comma = total->Abs();
  result.minus = total->sign() < 0;
  return result;
}

std::optional<DayCell> ByFormat(std::string_view format, const std::string& text) {
  absl::Time time;
  if (!absl::ParseTime(ToAbsl(format), text, &time, nullptr)) return std::nullopt;
  const auto has = [&](std::string_view fields) {
    return std::ranges::any_of(Split(fields, " "),
                               [&](std::string_view field) { return Holds(format, field); });
  };
  const bool has_offset = has("%z %Ez %E*z %s");
  std::optional<DayCell> cell = ParseDayCell(absl::FormatTime(
      has_offset ? "%E4Y-%m-%dT%H:%M:%E6SZ" : "%E4Y-%m-%dT%H:%M:%E6S", time, absl::UTCTimeZone()));
  if (!cell.has_value()) return cell;
  if (!has("%H %I %T %R %r %X %c %s")) return DayCell{.by_order = cell->by_order};
  // Abseil passes over the name of a zone.
  cell->time_form = has("%Z") && !has_offset ? TimeForm::kUnreadable : TimeForm::kOther;
  return cell;
}

}  // namespace

std::optional<AmountCell> AmountIn(const Record& record, size_t column) {
  if (record.KindOf(column) == Record::kNumberCell) return WithDot(ParseAmountCell(record.cells[column]));
  return ParseAmountCell(record.cells[column]);
}

std::string_view File::Code() const {
  std::string_view asset = mapping.Get("asset");
  return TakeUntil(&asset, "/");
}

bool File::Reads(size_t column) const {
  const auto reads = [&](const Template& one) { return std::ranges::count(one.columns(), column) > 0; };
  return std::ranges::any_of(roles, reads) || reads(fee_direction) || reads(zone_of_row);
}

bool File::IsIgnored(size_t column) const {
  return ignored.Match(header[column]) || ignored.Match(Template::Of(column, header)) ||
         ignored.Match(Cat("{", column + 1, "}"));
}

int File::DirectionOfWord(std::string_view word) const {
  if (credit_words.Match(word)) return 1;
  return debit_words.Match(word) ? -1 : DirectionOf(word);
}

void File::ForEachRecord(absl::FunctionRef<bool(Record&, uint64_t, size_t)> each) const {
  table.ForEach([&](Record& record, uint64_t position) {
    if (record.line <= header_line) return true;
    const size_t fields = table.delimiter.empty() ? header.size() : record.cells.size();
    Arrange(*this, record);
    return each(record, position, fields);
  });
}

Record File::RecordAt(uint64_t position) const {
  Record record = table.At(position);
  Arrange(*this, record);
  return record;
}

std::string File::TextOf(const Record& record, Role role) const {
  if (role <= kBalance && roles[role].is_sum() &&
      std::ranges::all_of(roles[role].columns(), [&](size_t i) { return IsBlankAmount(record.cells[i]); }))
    return "";
  return Has(role) ? std::string(Trim(roles[role].Render(record.cells, 0))) : "";
}

std::optional<AmountCell> File::AmountOf(const Record& record, Role role) const {
  if (!Has(role)) return std::nullopt;
  if (roles[role].is_sum()) return SumOf(roles[role], record, mapping.Get("decimal"));
  const std::vector<size_t>& columns = roles[role].columns();
  if (roles[role].is_one_column()) return AmountIn(record, columns.front());
  const bool of_a_program = columns.empty() || std::ranges::any_of(columns, [&](size_t column) {
                              return record.KindOf(column) == Record::kNumberCell;
                            });
  const std::optional<AmountCell> cell = ParseAmountCell(TextOf(record, role));
  return of_a_program ? WithDot(cell) : cell;
}

std::optional<DayCell> File::DayOf(const Record& record, Role role) const {
  if (!Has(role)) return std::nullopt;
  const std::string text = TextOf(record, role);
  const std::string_view format = mapping.Get("date-format"), told = given.Get("date-order");
  std::optional<DayCell> cell = ParseDayCell(text, told == "ymd" ? kYmd : told == "mdy" ? kMdy : kDmy);
  if (format.empty()) return cell;
  // Where both can read it the cell knows more: the time, and the day as it is written.
  std::optional<DayCell> exact = ByFormat(format, text);
  if (!exact.has_value() || !cell.has_value()) return exact.has_value() ? exact : cell;
  const bool is_plain = cell->time_form == TimeForm::kPlain;
  if (is_plain && cell->offset_s.has_value()) return cell;
  if (std::ranges::count(cell->by_order, exact->by_order[kYmd]) == 0) return exact;
  // Words after the time are no zone if the format has them literally.
  if (cell->time_us.has_value() && (cell->zone.empty() || Holds(format, "%Z") || !Holds(format, cell->zone)))
    return cell;
  DayCell with_time = *exact;
  with_time.by_order = cell->by_order;
  return with_time;
}

std::string File::Place(const Record& record, std::optional<size_t> column) const {
  const std::string called = column.has_value() && header_line != 0 ? " " + Quoted(header[*column]) : "";
  if (!table.sheet.empty()) {
    std::string letters;
    for (size_t rest = column.value_or(0) + 1; rest > 0; rest = (rest - 1) / 26)
      letters.insert(0, 1, static_cast<char>('A' + (rest - 1) % 26));
    return Cat(table.sheet, "!", letters, record.line, called);
  }
  std::string place = Cat("line ", record.line, record.element.empty() ? "" : ", ", record.element);
  if (!column.has_value()) return place;
  return table.statements.empty() && !rejects ? Cat(place, ", column ", *column + 1, called)
                                              : Cat(place, ", ", header[*column]);
}

std::string File::Cite(const Record& record, Role role) const {
  const std::vector<size_t>& columns = roles[role].columns();
  return Cat(columns.empty() ? Cat(Place(record), ", --", kRoles[role]) : Place(record, columns.front()),
             ": ", Quoted(TextOf(record, role)));
}

}  // namespace paxledger::files
