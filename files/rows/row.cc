#include "files/rows/row.h"

#include <algorithm>
#include <string_view>

#include "absl/status/statusor.h"
#include "absl/strings/str_join.h"
#include "absl/time/civil_time.h"
#include "base/text/decimal.h"
#include "files/cells/currency.h"
#include "files/cells/text.h"
#include "files/cells/zone.h"
#include "files/rows/footer.h"
#include "files/rows/rejects.h"
#include "files/rows/row_outcome.h"
#include "files/rows/row_selection.h"

namespace paxledger::files {
namespace {

/// Where the file needed no order, two of the three read each cell alike.
DateOrder OrderOf(const DayCell& cell, std::optional<DateOrder> order) {
  return order.value_or(cell.by_order[kDmy] == cell.by_order[kMdy] ? kDmy : kYmd);
}
std::optional<Day> DayBy(const DayCell& cell, std::optional<DateOrder> order) {
  return cell.by_order[OrderOf(cell, order)];
}

/// "Total" or "Total debits", but not "Total VAT".
bool NamesTotalOfRows(std::string_view cell) {
  const std::vector<std::string> words = Pieces(cell);
  return IsJustSummary(cell) || (words.size() == 2 && RoleOfName(Key(words[1])).value_or(kFee) <= kAmountOut);
}

}  // namespace

void RowReader::Sums::Add(const Number& amount) {
  (amount.sign() < 0 ? debits : credits) += amount;
  ++rows;
}

bool RowReader::Sums::Make(const Number& amount) const {
  return amount.sign() != 0 &&
         (amount == credits + debits || amount == credits || amount == debits || amount == -debits);
}

RowReader::RowReader(const File& file)
    : file_(file),
      code_(file.Code()),
      charges_(file.mapping.Get("charges")),
      fee_included_(file.mapping.Get("fee-included")),
      unmarked_is_debit_(file.mapping.Get("unmarked") == "debit"),
      currency_(file.currency) {
  const std::string title = file.above.empty() ? "" : Tidy(absl::StrJoin(file.above.back().cells, " "));
  if (TitlesWhatIsNotDone(title)) not_done_title_ = title;
  if (file.mapping.Has("decimal"))
    mark_ = file.mapping.Get("decimal") == "dot" ? DecimalMark::kDot : DecimalMark::kComma;
  for (DateOrder order : {kYmd, kDmy, kMdy}) {
    if (file.mapping.Get("date-order") == kDateOrders[order]) order_ = order;
  }
  if (const absl::StatusOr<uint32_t> scale = AssetScale(file.mapping.Get("asset")); scale.ok())
    scale_ = *scale;
  shift_ = static_cast<uint32_t>(SmallNumber(file.mapping.Get("implied-decimals")).value_or(0));
  if (file.mapping.On("minor-units")) shift_ = scale_.value_or(0);
  for (Role role : {kDate, kId, kDebit, kCredit})
    keys_.insert(keys_.end(), file.roles[role].columns().begin(), file.roles[role].columns().end());
}

Number RowReader::MovedBy(const Record& record) const {
  const Number debit = Decided(file_.AmountOf(record, kAmountOut)).value_or(Number());
  return Decided(file_.AmountOf(record, kAmount)).value_or(Number()) + (debit.sign() > 0 ? -debit : debit);
}

bool RowReader::IsSum(const Number& amount, const Row& row) const {
  const auto make = [&](const Sums* sums) {
    return sums->rows > 1 && sums->Make(file_.turned ? -amount : amount);
  };
  if (all_.rows > 0) return std::ranges::any_of(std::array{&all_, &part_, &of_day_}, make);
  if (std::ranges::none_of(row.record.cells, SpeaksOfTotal) || std::exchange(looked_ahead_, true))
    return false;
  Sums below;
  file_.ForEachRecord([&](const Record& record, uint64_t position, size_t) {
    if (const Number moved = MovedBy(record); position > row.position && moved.sign() != 0)
      below.Add(file_.turned ? -moved : moved);
    return true;
  });
  return make(&below);
}

std::optional<Day> RowReader::DayIn(const Record& record, Role role) const {
  return DayBy(file_.DayOf(record, role).value_or(DayCell()), order_);
}

std::vector<Day> RowReader::DaysAmongWords(const Record& record) const {
  std::vector<Day> days;
  const std::string line = absl::StrJoin(record.cells, " ");
  for (std::string_view word : Split(line, " ")) {
    if (word.ends_with(':')) word.remove_suffix(1);
    const DayCell cell = word.find_first_of("./-") == std::string_view::npos
                             ? DayCell()
                             : ParseDayCell(word).value_or(DayCell());
    const bool open = !order_.has_value() && cell.by_order[kDmy] != cell.by_order[kMdy];
    if (const std::optional<Day> day = DayBy(cell, order_); day.has_value() && !open) days.push_back(*day);
  }
  return days;
}

std::optional<Day> RowReader::DayAmongWords(const Record& record) const {
  const std::vector<Day> days = DaysAmongWords(record);
  return days.size() == 1 ? std::optional(days.front()) : std::nullopt;
}

std::optional<std::pair<Day, Day>> RowReader::PeriodIn(const Record& record) const {
  const std::vector<Day> days = DaysAmongWords(record);
  return days.size() == 2 && days[0] <= days[1] ? std::optional(std::pair(days[0], days[1])) : std::nullopt;
}

std::pair<Summary, std::optional<Number>> RowReader::BalanceIn(const Record& record) const {
  std::pair<Summary, std::optional<Number>> found{Summary::kNone, std::nullopt};
  for (size_t i = 0; i < record.cells.size(); ++i) {
    found.first = std::max(found.first, IsWordForBalance(record.cells[i]) ? Summary::kBalanceOfADay
                                                                          : SummaryOf(record.cells[i]));
    if (const std::optional<Number> amount = Decided(AmountIn(record, i))) found.second = amount;
  }
  return found;
}

std::string RowReader::Continuation(const Record& record) const {
  if (!file_.table.statements.empty() || file_.rejects || keys_.empty()) return "";
  if (std::ranges::any_of(keys_, [&](size_t column) { return IsFilled(record.cells[column]); })) return "";
  if (below_rule_ || IsMarkedAsFooter(file_, record)) return "";
  for (Role role : {kAmount, kAmountOut, kFee, kNet, kBalance}) {
    if (!file_.TextOf(record, role).empty()) return "";
  }
  // What stands in the first column alone is a footer.
  if (std::none_of(record.cells.begin() + 1, record.cells.end(), IsFilled)) return "";
  return Tidy(absl::StrJoin(record.cells, " "));
}

bool RowReader::IsNoFooter(Row* row) {
  const Record& record = row->record;
  if (file_.totals_at.has_value() && row->position >= *file_.totals_at) return SkipTableOfTotals(row);
  bool is_footer = IsMarkedAsFooter(file_, record);
  if (!is_footer && row->position > file_.last_amount_at && file_.last_amount_at > 0 &&
      !file_.DayOf(record, kDate).has_value()) {
    // A row of dashes ends the table. So does a sentence in a script that has no blanks between its words.
    const std::string& first = record.cells.front();
    const bool alone = std::ranges::count_if(record.cells, IsFilled) == 1;
    below_rule_ = below_rule_ || (alone && first.starts_with("-----"));
    is_footer = below_rule_ || (alone && !first.empty() && static_cast<uint8_t>(first[0]) >= 0xE3 &&
                                first.find_first_of(";\t|") == std::string::npos && !Holds(first, "."));
  }
  return !is_footer ||
         Skip(row, "note", file_.Place(record), ": ", Quoted(record.cells.front()), " is a note");
}

bool RowReader::SkipTableOfTotals(Row* row) const {
  const Record& record = row->record;
  // Nothing but its numbers shows that it is no table of further payments.
  bool proven = row->position == file_.totals_at || file_.mapping.Has("total-credits") ||
                file_.mapping.Has("total-debits");
  for (size_t i = 0; i < record.cells.size() && !proven; ++i) {
    const std::optional<AmountCell> cell = AmountIn(record, i);
    proven = cell.has_value() &&
             (all_.Make(Decided(cell).value_or(Number())) || cell->any() == Number(records_, 0));
  }
  if (proven)
    return Skip(row, "total", file_.Place(record), ": ", Quoted(record.cells.front()), " is a total");
  return Refuse(row, "malformed_row", file_.Place(record),
                ": these numbers look like totals, but none is the count or the sum of the rows above");
}

bool RowReader::IsRow(Row* row) {
  const Record& record = row->record;
  if (file_.header_line != 0 && std::equal(file_.header.begin(), file_.header.end(), record.cells.begin()))
    return Skip(row, "header", file_.Place(record), ": repeated header");
  const auto filled = std::ranges::count_if(record.cells, IsFilled);
  if (filled <= 2 && file_.header.size() > 1 && !file_.Has(kCurrency) &&
      !file_.AmountOf(record, kAmount).has_value() && !file_.AmountOf(record, kAmountOut).has_value() &&
      !file_.DayOf(record, kDate).has_value()) {
    if (std::string named = CurrencyOfLine(absl::StrJoin(record.cells, " ")); !named.empty()) {
      currency_ = std::move(named);
      return Skip(row, "note", file_.Place(record), ": it names the currency of the rows below");
    }
  }
  if (file_.header.size() == 1 || filled != 1) return true;
  // A row with another separator, or one that is cut off, is no note.
  const std::string& cell = *std::ranges::find_if(record.cells, IsFilled);
  const auto separators = std::ranges::count_if(cell, [](char c) { return Holds(",;\t|", {&c, 1}); });
  const bool prose = Holds(cell, " ") && (separators == 0 || !HasDigit(cell)) &&
                     !ParseAmountCell(cell).has_value() && !ParseDayCell(cell).has_value();
  const std::string_view last = std::string_view(cell).substr(cell.rfind(' ') + 1);
  const bool pays = Holds(last, ".") && IsDigit(last.back()) && ParseAmountCell(last).has_value() &&
                    SummaryOf(cell) == Summary::kNone;
  if ((!prose || pays) && !Key(cell).empty()) return true;
  if (prose) not_done_title_ = TitlesWhatIsNotDone(cell) ? cell : "";
  return Skip(row, "note", file_.Place(record), ": ", Quoted(cell), " is a note");
}

bool RowReader::MovesBalance(const Row& row, const Number& amount) const {
  if (!row.balance.has_value() || !balance_above_.has_value() || amount.sign() == 0) return false;
  // The second form is that of a file with its newest row first.
  return (*row.balance - *balance_above_).Abs() == amount.Abs() ||
         *row.balance == *balance_above_ - change_above_;
}

bool RowReader::StandsForAccount(const std::string& word, const Row& row) const {
  const auto has_word = [&](size_t column) { return row.record.cells[column] == word; };
  return file_.purpose == Purpose::kAccounts &&
         std::ranges::any_of(file_.roles[kCredit].columns(), has_word) && SpeaksOfTotal(word) &&
         NamesTotalOfRows(word) && (!HasDigit(word) || Holds(word, " "));
}

// The word alone proves nothing: TOTAL sells petrol.
bool RowReader::IsNoTotal(Row* row) const {
  const Record& record = row->record;
  const Number amount = MovedBy(record);
  const bool sums = IsSum(amount, *row);
  const auto word = std::ranges::find_if(record.cells, [&](const std::string& cell) {
    return SummaryOf(cell) != Summary::kNone || (sums && SpeaksOfTotal(cell));
  });
  if (word == record.cells.end()) return true;
  const Summary summary = std::max(SummaryOf(*word), Summary::kTotal);
  const auto own = [&](size_t column) {
    return IsFilled(record.cells[column]) && record.cells[column] != *word;
  };
  const std::vector<size_t>& id = file_.roles[kId].columns();
  const bool has_id = std::ranges::any_of(id, own),
             has_day = !file_.roles[kDate].columns().empty() && file_.DayOf(record, kDate).has_value();
  const bool gaps = std::ranges::any_of(keys_, [&](size_t column) { return record.cells[column].empty(); });
  if (std::ranges::any_of(file_.roles[kDebit].columns(), own) ||
      std::ranges::any_of(file_.roles[kCredit].columns(), own))
    return true;
  const bool has_reference = std::ranges::any_of(file_.roles[kReference].columns(), own);
  if (has_day && !IsJustSummary(*word) &&
      (MovesBalance(*row, amount) || (has_reference && summary == Summary::kTotal && amount.sign() != 0)))
    return true;
  const bool bare = StandsForAccount(*word, *row) ||
                    (!has_id && !has_day && (gaps || !id.empty() || !file_.roles[kDate].columns().empty()));
  const bool in_its_place =
      summary == Summary::kBalanceOfADay || all_.rows == 0 || row->position >= file_.last_amount_at;
  if (summary != Summary::kTotal &&
      (bare || (!has_id && ((IsJustSummary(*word) && in_its_place) || amount.sign() == 0))))
    return SkipBalance(summary, *word, row);
  // "Saldo" may be the last part of a price, and the row of a list without dates sums one row as well as several.
  const bool proven = has_day ? sums && SpeaksOfTotal(*word)
                              : sums || (all_.rows == 1 && all_.Make(file_.turned ? -amount : amount));
  if (!bare && !(proven && (gaps || !has_id))) return true;
  const auto is_made = [this](const Number& stated) {
    return std::ranges::any_of(std::array{&all_, &part_, &of_day_},
                               [&](const Sums* some) { return some->Make(file_.turned ? -stated : stated); });
  };
  if (const std::optional<Number> stated = BalanceIn(record).second; !proven && IsWordForBalance(*word)) {
    if (stated.has_value() && (!is_made(*stated) || DayAmongWords(record).has_value()))
      return SkipBalance(Summary::kBalanceOfADay, *word, row);
  } else if (amount.sign() != 0 && NamesTotalOfRows(*word) &&
             (all_.Make(file_.turned ? -amount : amount) || (!proven && !is_made(amount)))) {
    row->total = amount;
  }
  row->balance.reset();
  return Skip(row, "total", file_.Place(record), ": ", Quoted(*word), " is a total",
              proven ? "" : "; the payments above it add up to " + (all_.credits + all_.debits).Text());
}

bool RowReader::SkipBalance(Summary summary, const std::string& word, Row* row) const {
  const Record& record = row->record;
  const Number amount = MovedBy(record);
  row->summary = summary;
  row->day = DayIn(record, kDate);
  if (!row->day.has_value() && summary == Summary::kBalanceOfADay) row->day = DayAmongWords(record);
  const bool stated = Decided(file_.AmountOf(record, kAmount)).has_value() ||
                      Decided(file_.AmountOf(record, kAmountOut)).has_value();
  if (!row->balance.has_value()) row->balance = stated ? amount : BalanceIn(record).second;
  if (file_.DirectionOfWord(file_.TextOf(record, kDirection)) < 0 && amount.sign() > 0)
    row->balance = -amount;
  return Skip(row, "balance", file_.Place(record), ": ", Quoted(word), " is a balance");
}

bool RowReader::IsWhole(size_t fields, Row* row) const {
  const Record& record = row->record;
  if (const std::string_view more = RejectCell(file_, record, kRejectMore); !more.empty())
    return Refuse(row, "malformed_row", file_.Place(record),
                  ": correct the row and clear its _more cell, which still has ", Quoted(more));
  const bool more =
      !file_.table.delimiter.empty() &&
      std::any_of(record.cells.begin() + std::ssize(file_.header), record.cells.end(), IsFilled);
  const bool fewer =
      fields < file_.header.size() && (record.unended || !(file_.AmountOf(record, kAmount).has_value() ||
                                                           file_.AmountOf(record, kAmountOut).has_value()));
  const std::vector<size_t>& amount = file_.roles[kAmount].columns();
  const size_t next = amount.size() == 1 ? amount.front() + 1 : SIZE_MAX;
  if (file_.table.delimiter == "," && next < file_.header.size() && file_.header[next].empty() &&
      SmallNumber(record.cells[next]).has_value())
    return Refuse(row, "malformed_row", file_.Cite(record, kAmount),
                  " is followed by digits in an unnamed column: the amount may have been split at its comma");
  if (!more && !fewer) return true;
  return Refuse(row, "malformed_row", file_.Place(record), ": ", fields, " fields where the header has ",
                file_.header.size(),
                more             ? ": an amount or a text may contain an unquoted delimiter"
                : record.unended ? ": the file may be truncated"
                                 : "");
}

bool RowReader::IsTaken(Row* row) const {
  using enum Selection::Kind;
  const Record& record = row->record;
  const std::string written = code_.empty() ? "" : file_.TextOf(record, kCurrency);
  const bool other_in_row = !written.empty() && !MayBeCurrency(written, code_);
  row->currency = currency_;
  row->other_currency =
      other_in_row || (!code_.empty() && !currency_.empty() && !MayBeCurrency(currency_, code_));
  const Selection selection = Select(file_, record);
  if (selection.kind == kMoves) {
    if (other_in_row)
      return Refuse(row, "other_currency", file_.Cite(record, kCurrency), " is a different currency from ",
                    code_, "; use --take to leave out such rows");
    return !row->other_currency ||
           Refuse(row, "other_currency", file_.Place(record), ": a line above this row sets the currency to ",
                  currency_, ", not ", code_);
  }
  const std::string cell = CiteSelection(file_, record, selection);
  const bool has_amount = !file_.TextOf(record, kAmount).empty() || !file_.TextOf(record, kAmountOut).empty();
  if (selection.kind == kNotDone || selection.kind == kUnknownStatus) row->status_column = selection.column;
  if (selection.kind == kNotTaken) {
    Skip(row, "not_taken", cell, " is not one of the values to include");
  } else if (selection.kind == kUnknownStatus || (selection.kind == kUnlisted && has_amount)) {
    Refuse(row, "unknown_state", cell,
           " is not a known status: ", AdviseMovesOrSkip(file_, record, selection));
  } else {
    Skip(row, "not_done", cell, ": no money has moved");
  }
  if (!row->other_currency) ReadUnbooked(row);
  return false;
}

std::optional<absl::TimeZone> RowReader::ZoneOf(const Record& record) const {
  if (file_.zone_of_row.empty()) return file_.zone;
  std::string name = file_.zone_of_row.Render(record.cells, 0);
  if (name != last_zone_.first) last_zone_ = {name, ParseZoneCell(name)};
  return last_zone_.second;
}

bool RowReader::ReadDay(Role role, Row* row) const {
  if (!file_.Has(role)) return true;
  const DayCell cell = file_.DayOf(row->record, role).value_or(DayCell());
  const DateOrder order = OrderOf(cell, order_);
  const std::optional<Day> day = cell.by_order[order];
  (role == kDate ? row->day : row->value_day) = day;
  if (!day.has_value()) {
    if (role == kValueDate && (file_.Proposed(role) || file_.TextOf(row->record, role).empty())) return true;
    const std::string text = file_.TextOf(row->record, role);
    if (role == kDate && StateOf(Key(text)) == State::kNotDone && !file_.roles[role].columns().empty()) {
      row->status_column = file_.roles[role].columns().front();
      return Skip(row, "not_done", file_.Cite(row->record, role), ": no money has moved");
    }
    if (text.empty() && file_.roles[role].is_one_column() && file_.table.statements.empty() && !file_.rejects)
      return Refuse(row, "invalid_date", file_.Cite(row->record, role),
                    ": the date is missing; if such rows are not booked yet, add --skip '",
                    Template::Of(file_.roles[role].columns().front(), file_.header), "='");
    if (text.empty() || (text.size() == 5 && SmallNumber(text).has_value()))
      return Refuse(row, "invalid_date", file_.Cite(row->record, role),
                    text.empty() ? ": the date is missing"
                                 : " may be a spreadsheet's serial date number: format the column as dates");
    return Refuse(row, "invalid_date", file_.Cite(row->record, role), " is not a valid date",
                  order_.has_value() ? Cat(" in the order ", kDateOrders[order]) : "",
                  " between 1970 and 9999; use --date-format for other formats");
  }
  return role != kDate || ReadTime(cell, row);
}

std::optional<absl::TimeZone> RowReader::NamedZone(const std::string& name, absl::CivilSecond time,
                                                   const Record& record) const {
  if (const std::optional<absl::TimeZone> own = ZoneOf(record)) {
    // When the clocks go back, a time occurs twice.
    for (const absl::Time at : {own->At(time).pre, own->At(time).post}) {
      if (name == own->At(at).zone_abbr) return absl::FixedTimeZone(own->At(at).offset);
    }
  }
  if (name != last_named_zone_.first) last_named_zone_ = {name, ParseZoneCell(name)};
  return last_named_zone_.second;
}

bool RowReader::ReadTime(const DayCell& cell, Row* row) const {
  const auto unreadable = [&](const auto&... why) {
    row->time_form = TimeForm::kUnreadable;
    row->time_fault = Cat(why...);
    return true;
  };
  if (cell.time_form == TimeForm::kUnreadable)
    return unreadable(file_.Cite(row->record, kDate),
                      " has a time that cannot be read: write it like 18:30:00+02:00");
  if (!cell.time_us.has_value() || (cell.time_us == 0 && !cell.offset_s.has_value() && cell.zone.empty()))
    return true;
  const absl::CivilSecond civil = absl::CivilSecond(absl::CivilDay() + *row->day) + *cell.time_us / 1'000'000;
  const std::optional<absl::TimeZone> zone = cell.offset_s.has_value()
                                                 ? absl::FixedTimeZone(static_cast<int>(*cell.offset_s))
                                             : cell.zone.empty() ? ZoneOf(row->record)
                                                                 : NamedZone(cell.zone, civil, row->record);
  if (!zone.has_value()) {
    const std::string why =
        Cat(file_.Place(row->record), ": the time zone ",
            Quoted(cell.zone.empty() ? last_zone_.first : cell.zone),
            " is unknown or ambiguous; use --time-zone with a name such as America/Chicago");
    return cell.time_form == TimeForm::kPlain ? Refuse(row, "invalid_date", why) : unreadable(why);
  }
  row->time_form = cell.time_form;
  row->at_us = absl::ToUnixMicros(absl::FromCivil(civil, *zone)) + *cell.time_us % 1'000'000;
  return true;
}

bool RowReader::HasItsTexts(Row* row) const {
  for (Role role : {kReference, kEndToEndId, kBankId, kId, kDebit, kCredit, kSubject}) {
    if (file_.purpose == Purpose::kReconcile && file_.Proposed(role)) continue;
    for (size_t column : file_.roles[role].columns()) {
      const std::string& cell = row->record.cells[column];
      if (!Damage(cell).empty())
        return Refuse(row, "invalid_id", file_.Place(row->record, column), ": ", Quoted(cell), Damage(cell));
      if (cell.empty() && role >= kId)
        return Refuse(row, "invalid_id", file_.Place(row->record, column), " is empty, but --", kRoles[role],
                      " needs it");
    }
  }
  return true;
}

// What IsNoTotal could not prove. In a reconciliation it does no harm as a line: it finds no partner.
void RowReader::DoubtSummary(Row* row) const {
  const auto varies = [&](Role role) { return !file_.roles[role].columns().empty(); };
  if (file_.purpose != Purpose::kImport || varies(kId) || (varies(kDebit) && varies(kCredit))) return;
  if (!not_done_title_.empty()) {
    Settle(row, Standing::kDoubtful, "in_doubt", file_.Place(row->record), " is under the heading ",
           Quoted(not_done_title_), ": its money may not have moved");
    return;
  }
  if (MovesBalance(*row, row->amount) && std::ranges::none_of(row->record.cells, IsJustSummary)) return;
  const Cells& cells = row->record.cells;
  const bool last = all_.rows > 0 && row->position >= file_.last_amount_at,
             sums = last && row->amount == all_.credits + all_.debits;
  // The total of one row, on its day; or one of several totals in a row.
  const bool repeats = (row->day == day_ && (of_day_.Make(row->amount) || part_.Make(row->amount))) ||
                       (part_.rows == 0 && all_.Make(row->amount));
  const auto may_be = [&](const std::string& cell) {
    const Summary summary = SummaryOf(cell);
    if (repeats && SpeaksOfTotal(cell)) return true;
    if (summary != Summary::kTotal) return summary != Summary::kNone;
    return sums || (last && !varies(kDate)) ||
           ((last || all_.rows == 0) && !HasDigit(cell) && IsWordForBalance(cell));
  };
  if (std::ranges::any_of(cells, may_be) ||
      (sums && cells.size() > 1 && std::ranges::count_if(cells, IsFilled) == 1))
    Settle(row, Standing::kDoubtful, "in_doubt", file_.Cite(row->record, kAmount),
           " may be a total or a balance rather than a payment");
}

std::string RowReader::WhyPending(const Row& row) const {
  const auto is_listed = [&](const RowRule& rule) {
    return rule.moves.Match(Tidy(rule.key.Render(row.record.cells, 0)));
  };
  if (row.balance.has_value() || file_.purpose == Purpose::kAccounts ||
      std::ranges::any_of(file_.rules, is_listed))
    return "";
  if (const auto& newest = file_.unconfirmed;
      newest.has_value() && newest->first <= row.position && row.position <= newest->second)
    return file_.Place(row.record) + " has no balance, unlike all earlier rows, so it is probably pending";
  for (const Role role : {kReference, kBankId}) {
    if (IsWordForHold(row.texts[role]))
      return file_.Cite(row.record, role) + " suggests that the row is pending";
  }
  return "";
}

// A later file has a pending row again, often with another date and text. A reconciliation can wait for that file.
bool RowReader::MovesMoney(Row* row) const {
  if (file_.item_rows.contains(row->position))
    return Skip(row, "item", file_.Place(row->record), " has no net amount, and is an item of the payment ",
                Quoted(row->texts[kBankId]));
  const std::string why = WhyPending(*row);
  const bool lacks_date = file_.Has(kDate) && !why.empty() && file_.TextOf(row->record, kDate).empty();
  return why.empty() || (file_.purpose == Purpose::kImport && !lacks_date) || Skip(row, "pending", why);
}

bool RowReader::IsNoListedSummary(Row* row) const {
  const auto found = file_.summary_rows.find(row->position);
  if (found == file_.summary_rows.end()) return true;
  const auto [kind, is_proven] = found->second;
  const std::string_view code = kind == Summary::kTotal ? "total" : "balance";
  const std::string why = Cat(file_.Cite(row->record, kAmount), " is the ", code, " of other rows");
  if (!is_proven) {
    if (file_.purpose == Purpose::kImport)
      Settle(row, Standing::kDoubtful, "in_doubt", why, ", so it may not be a payment");
    return true;
  }
  row->balance.reset();
  if (kind != Summary::kTotal) {
    row->summary = kind;
    row->balance = row->BalanceChange(file_);
    row->day = DayIn(row->record, kDate);
  }
  return Skip(row, code, why);
}

bool RowReader::IsNoTotalInOtherColumn(Row* row) const {
  const Record& record = row->record;
  if (file_.roles[kDate].columns().empty() || !file_.TextOf(record, kAmount).empty() ||
      !file_.TextOf(record, kAmountOut).empty() || HasDigit(file_.TextOf(record, kDate)))
    return true;
  for (size_t i = 0; i < file_.header.size(); ++i) {
    const Number amount = Decided(AmountIn(record, i)).value_or(Number());
    if (!file_.Reads(i) && (part_.Make(amount) || all_.Make(amount)))
      return Skip(row, "total", file_.Place(record, i), ": ", Quoted(record.cells[i]),
                  " is the total of the rows above");
  }
  return true;
}

bool RowReader::IsNoZero(Row* row) const {
  if (row->amount.sign() != 0 || row->fee.sign() != 0) return true;
  const Record& record = row->record;
  const std::optional<AmountCell> other =
      file_.other_side.has_value() ? AmountIn(record, *file_.other_side) : std::nullopt;
  const bool of_balances = file_.purpose == Purpose::kAccounts;
  if (other.has_value() && other->any().sign() != 0)
    return Refuse(row, "invalid_amount", file_.Place(record, file_.other_side),
                  " contains this row's amount: select that column with --amount or --amount-out",
                  of_balances ? ", or exclude it with --ignore" : "");
  return of_balances || Skip(row, "zero", file_.Place(record), ": the amount is zero");
}

void RowReader::Read(size_t fields, Row* row) {
  for (size_t role = kReference; role < kRoles.size(); ++role) {
    if (!file_.roles[role].empty())
      row->texts[role] = Tidy(file_.roles[role].Render(row->record.cells, row->number));
  }
  row->balance = Decided(file_.AmountOf(row->record, kBalance));
  if (row->record.has_only_value_date) {
    const Statement& statement = file_.table.statements[row->record.statement];
    if (statement.closing.has_value() && DayIn(row->record, kDate) > statement.last_day)
      row->booked_by = statement.last_day;
  }
  const bool by_people = file_.table.statements.empty() && !file_.rejects;
  if (by_people && (!IsNoFooter(row) || !IsRow(row) || !IsNoTotal(row) || !IsNoTotalInOtherColumn(row))) {
    if (row->code == "total") part_ = of_day_ = {};
    return;
  }
  if (!Continuation(row->record).empty()) {  // with no row above it
    Skip(row, "note", file_.Place(row->record), ": it has neither date nor amount");
    return;
  }
  ++records_;
  if (!IsWhole(fields, row) || !IsTaken(row) || !ReadAmount(row) || !ReadFee(row) || !IsNoListedSummary(row))
    return;
  if (by_people && !MovesMoney(row)) return;
  if (IsNoZero(row) && ReadDay(kDate, row) && ReadDay(kValueDate, row) && HasItsTexts(row) && by_people) {
    DoubtSummary(row);
    if (const std::string why = WhyPending(*row); !why.empty())
      Settle(row, Standing::kDoubtful, "in_doubt", why);
  }
  balance_above_ = row->balance;
  change_above_ = row->BalanceChange(file_);
  if (std::exchange(day_, row->day) != row->day) of_day_ = {};
  for (Sums* sums : {&all_, &part_, &of_day_}) sums->Add(row->amount);
}

}  // namespace paxledger::files
