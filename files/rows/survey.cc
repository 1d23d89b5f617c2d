#include "files/rows/survey.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/functional/function_ref.h"
#include "absl/strings/str_join.h"
#include "files/cells/asked_options.h"
#include "files/cells/currency.h"
#include "files/cells/text.h"
#include "files/rows/checks/census.h"
#include "files/rows/checks/checks.h"
#include "files/rows/footer.h"
#include "files/rows/reader.h"

namespace paxledger::files {
namespace {

using Citation = absl::FunctionRef<std::string()>;

void NoteFirst(std::string* first, Citation cite) {
  if (first->empty()) *first = cite();
}

/// All columns of amounts decide together.
class MarkSurvey {
 public:
  void See(const AmountCell& cell, Citation cite) {
    if (!cell.with_comma.has_value()) NoteFirst(&dot_, cite);
    if (!cell.with_dot.has_value()) NoteFirst(&comma_, cite);
    all_open_ = all_open_ && cell.open();
    if (!cell.open()) return;
    written_.insert((*cell.with_dot - *cell.with_comma).sign() < 0 ? "dot" : "comma");
    NoteFirst(&open_, [&] {
      return Cat(cite(), " is ambiguous, and no other amount shows the decimal mark: add --decimal comma (",
                 cell.with_comma->Text(), ") or --decimal dot (", cell.with_dot->Text(), ")");
    });
  }

  absl::Status Decide(File* file) const {
    const auto found = [&](std::string_view mark, std::string_view why) {
      file->mapping.Propose("decimal", mark);
      file->notes.push_back(Cat("decimal ", mark, " (", why, ")"));
      return absl::OkStatus();
    };
    if (file->mapping.Has("decimal")) return absl::OkStatus();
    if (dot_.empty() != comma_.empty()) return found(dot_.empty() ? "comma" : "dot", dot_ + comma_);
    if (!dot_.empty())
      file->notes.push_back(Cat("the file uses both decimal marks (", dot_, "; ", comma_, ")"));
    if (!dot_.empty() || open_.empty()) return absl::OkStatus();
    const uint32_t decimals = file->mapping.On("minor-units") ? 0 : DecimalsOf(file->Code());
    if (written_.size() == 1 && decimals == 0)
      return found(written_.contains("dot") ? "comma" : "dot", "the amounts have no decimals");
    if (written_.size() == 1 && decimals == 3 && all_open_)
      return found(*written_.begin(), "the currency has three decimals");
    return AskFor("decimal", open_);
  }

 private:
  std::string dot_, comma_, open_;      // the first cell that proves it, or leaves it open
  std::set<std::string_view> written_;  // in open cells
  bool all_open_ = true;
};

class OrderSurvey {
 public:
  void See(const DayCell& cell, Citation cite) {
    for (size_t a = 0; a < 3; ++a) {
      const size_t b = (a + 1) % 3;
      if (!cell.by_order[a].has_value()) {
        NoteFirst(&against_[a], cite);
      } else if (cell.by_order[b].has_value() && cell.by_order[a] != cell.by_order[b]) {
        NoteFirst(&open_[a], [&] {
          return Cat(cite(), " is ambiguous, and no other date shows the order: add --date-order ",
                     kDateOrders[a], " (", DayText(*cell.by_order[a]), ") or --date-order ", kDateOrders[b],
                     " (", DayText(*cell.by_order[b]), ")");
        });
      }
    }
  }

  absl::Status Decide(File* file) const {
    if (file->mapping.Has("date-order")) return absl::OkStatus();
    for (size_t a : {kDmy, kYmd, kMdy}) {
      if (against_[a].empty() && against_[(a + 1) % 3].empty() && !open_[a].empty())
        return AskFor("date-order", open_[a]);
    }
    const auto left = std::ranges::count(against_, "");
    if (left == 0)
      return Unreadable("the dates have different orders: ", against_[kMdy], " and ",
                        against_[against_[kDmy] == against_[kMdy] ? kYmd : kDmy]);
    if (left > 1) return absl::OkStatus();
    const auto order = static_cast<size_t>(std::ranges::find(against_, "") - against_.begin());
    file->mapping.Propose("date-order", kDateOrders[order]);
    file->notes.push_back(
        Cat("date order ", kDateOrders[order], " (", against_[order == kDmy ? kMdy : kDmy], ")"));
    return absl::OkStatus();
  }

 private:
  std::array<std::string, 3> against_;  // by order, the first cell that rules it out
  std::array<std::string, 3> open_;     // the first that it reads otherwise than the next order
};

class SignSurvey {
 public:
  void See(const File& file, const Record& record, Role role, const AmountCell& cell) {
    const auto cite = [&] { return file.Cite(record, role); };
    if (cell.any().sign() == 0) return;
    if (role == kFee) NoteFirst(&fees_[cell.minus], cite);
    if (role > kAmountOut) return;
    const int told = file.Has(kDirection) ? file.DirectionOfWord(file.TextOf(record, kDirection)) : 0;
    const int direction = role == kAmountOut ? -1 : cell.direction != 0 ? cell.direction : told;
    if (direction < 0) NoteFirst(&debits_[cell.minus], cite);
    if (direction > 0) NoteFirst(&credits_[cell.minus], cite);
    if (direction == 0) NoteFirst(&unmarked_[cell.minus], cite);
    if (file.table.format == "OFX" && Listed(Key(file.TextOf(record, kCode)), "debit directdebit fee srvchg"))
      NoteFirst(&typed_debit_, cite);
  }

  /// Last, since it may read the rows.
  absl::Status Decide(File* file) const {
    if (!fees_[0].empty() && !fees_[1].empty() && !file->Has(kNet) && !file->mapping.Has("charges") &&
        file->fee_direction.empty())
      return AskFor("charges net", "fees have both signs (", fees_[0], "; ", fees_[1],
                    "): add --charges positive or --charges negative for the sign of a fee that is "
                    "charged, or add --net");
    const bool debits = !debits_[0].empty() || !debits_[1].empty();
    if (!typed_debit_.empty() && !debits && unmarked_[1].empty() && !file->mapping.Has("direction") &&
        !file->turned)
      return AskFor("direction", typed_debit_,
                    " is a debit according to its TRNTYPE, but no amount in the file has a sign: add "
                    "--direction '{code}' to follow the types, or --direction '' if all entries are credits");
    if (file->purpose != Purpose::kReconcile && file->Has(kDirection) && file->Proposed(kDirection) &&
        !file->Proposed(kAmount) && !file->rejects && !debits_[0].empty())
      return AskFor("direction", debits_[0], " is marked as a debit in another column: add --direction '",
                    file->mapping.Get("direction"),
                    file->purpose == Purpose::kAccounts ? "' to read such rows as debit balances"
                                                        : "' to book such rows in the opposite direction",
                    ", or --direction '' to ignore that column");
    file->both_marks = !file->Has(kAmountOut) && (file->Has(kDirection) || (debits && !credits_[0].empty()));
    if (!debits && !credits_[0].empty() && !unmarked_[0].empty() && unmarked_[1].empty() &&
        !file->mapping.Has("unmarked"))
      return ByBalances(file, "unmarked", {"debit", "credit"},
                        Cat(credits_[0], " is marked as a credit, and ", unmarked_[0], " is not marked"));
    if (debits_[1].empty() || file->mapping.Has("minus-in-debit")) return absl::OkStatus();
    if (!debits_[0].empty())
      return ByBalances(
          file, "minus-in-debit", {"style", "reversal"},
          Cat(debits_[1], " is a debit with a minus sign, and ", debits_[0], " is a debit without one"));
    file->mapping.Propose("minus-in-debit", "style");
    file->notes.emplace_back("every debit is written with a minus");
    return absl::OkStatus();
  }

 private:
  static absl::Status ByBalances(File* file, std::string_view option, std::array<std::string_view, 2> values,
                                 const std::string& what) {
    std::vector<std::string_view> fitting;
    for (std::string_view value : values) {
      file->mapping.Propose(option, value);
      if (Read(*file, [](const Row&) { return true; }).findings.empty()) fitting.push_back(value);
      file->mapping.Forget(option);
    }
    if (fitting.size() != 1)
      return AskFor(option, what, ": add --", option, " ", values[0], " or --", option, " ", values[1]);
    file->mapping.Propose(option, fitting.front());
    file->notes.push_back(
        Cat(option, " is ", fitting.front(), ", because the balances add up only that way"));
    return absl::OkStatus();
  }

  std::array<std::string, 2> debits_, credits_, unmarked_, fees_;  // the first without a minus, and with one
  std::string typed_debit_;
};

/// A column of currencies under a name that is not known may be of the amounts, or of what they were changed from.
class CurrencySurvey {
 public:
  explicit CurrencySurvey(const File& file) {
    if (file.mapping.Has("currency") || !file.currency.empty() || file.rejects) return;
    if (file.purpose == Purpose::kAccounts ? file.roles[kAmount].columns().empty() : file.Code().empty())
      return;
    columns_.resize(file.header.size());
    if (file.fee_currency.has_value()) columns_[*file.fee_currency].ruled_out = true;
    for (const Template& role : file.roles) {
      for (size_t column : role.columns()) columns_[column].ruled_out = true;
    }
  }

  void See(const File& file, const Record& record) {
    ++rows_;
    for (size_t i = 0; i < columns_.size(); ++i) {
      Column& column = columns_[i];
      const std::string& cell = record.cells[i];
      if (column.ruled_out || cell.empty()) continue;
      column.ruled_out = !IsCurrency(cell);
      ++column.filled;
      if (!MayBeCurrency(cell, file.Code()))
        NoteFirst(&column.other, [&] { return Cat(file.Place(record, i), ": ", Quoted(cell)); });
    }
  }

  absl::Status Decide(File* file) const {
    for (size_t i = 0; i < columns_.size(); ++i) {
      const Column& column = columns_[i];
      if (column.ruled_out || 2 * column.filled <= rows_) continue;
      const std::string own = Template::Of(i, file->header);
      // In a comparison each account has its own asset, so the column is checked against that.
      if (file->Code().empty()) {
        file->mapping.Propose("currency", own);
        file->roles[kCurrency] = Template::Parse(own, file->header).value_or(Template());
        break;
      }
      if (!column.other.empty())
        return AskFor("currency", column.other, " is a different currency from ", file->Code(),
                      ": add --currency '", own,
                      "' if that column is the currency of the amounts, or --currency '' if it is not");
    }
    return absl::OkStatus();
  }

 private:
  struct Column {
    bool ruled_out = false;
    uint64_t filled = 0;
    std::string other;  // its first cell that is not of the asset
  };
  std::vector<Column> columns_;  // none: the currency is known
  uint64_t rows_ = 0;
};

/// Words decide only in a column that has nothing else, so that "Pending order 7" is paid.
class StateSurvey {
 public:
  explicit StateSurvey(const File& file) : values_(file.header.size()) {}

  void See(const Record& record) {
    for (size_t i = 0; i < values_.size(); ++i) {
      if (values_[i].size() <= kValuesMax && !record.cells[i].empty() &&
          !values_[i].contains(record.cells[i]))
        values_[i].try_emplace(Clipped(record.cells[i], 64), record.line);
    }
  }

  /// Whether a row may be skipped for its status or type. Call it after Decide.
  bool MaySkip(const File& file) const {
    return std::ranges::any_of(file.filters, [&](const Filter& filter) {
      const auto skips = [&](const auto& value) {
        return filter.kind == Filter::Kind::kTypes ? MovesNoMoney(value.first)
                                                   : StateOf(Key(value.first)) != State::kDone;
      };
      return filter.kind != Filter::Kind::kValues && (values_[filter.column].size() > kValuesMax ||
                                                      std::ranges::any_of(values_[filter.column], skips));
    });
  }

  absl::Status Decide(File* file) const {
    if (file->mapping.On("listed-only")) return absl::OkStatus();
    if (file->purpose == Purpose::kAccounts) return CheckBalancesCount(*file);
    // PayPal says itself which rows moved money, and some pending ones did.
    const auto impact =
        static_cast<size_t>(std::ranges::find(file->header, "balanceimpact", Key) - file->header.begin());
    if (impact < values_.size()) {
      file->filters.push_back({impact, Filter::Kind::kValues, {"debit", "credit"}});
      return absl::OkStatus();
    }
    for (size_t i = 0; i < values_.size(); ++i) {
      if (std::ranges::count(file->filters, i, &Filter::column) > 0 || file->header[i].starts_with('_'))
        continue;
      const std::string key = Key(file->header[i]);
      std::map<State, std::vector<std::string>> states;
      for (const auto& [value, line] : values_[i]) {
        if (SummaryOf(value) == Summary::kNone) states[ListedState(*file, i, value)].push_back(value);
      }
      if (NamesState(key) && file->mapping.On("by-balance") && (file->Has(kBalance) || file->rejects)) {
        file->filters.push_back({i, Filter::Kind::kStates});
        continue;
      }
      const bool unknown = states.contains(State::kUnknown);
      const bool in_use = std::ranges::any_of(
          file->roles, [&](const Template& role) { return std::ranges::count(role.columns(), i) > 0; });
      // A "state" may be Ohio; and whatever a column is called, "declined" is not passed over in it.
      const bool by_name =
          NamesState(key) && (states.size() > 1 || !file->table.statements.empty() || !MayBeRegion(*file, i));
      const bool by_values = states.contains(State::kNotDone) && !in_use && !RoleOfName(key).has_value() &&
                             values_[i].size() <= kValuesMax;
      if (unknown && (by_name || by_values)) {
        const std::string& value = states[State::kUnknown].front();
        return AskFor("moves skip take", file->Place({values_[i].at(value)}, i), ": ", Quoted(value),
                      " is not a known status: list the statuses that move money in --moves '",
                      file->header[i], "=A,B', and the others in --skip '", file->header[i],
                      "=C,D'. The unknown ones are: ", absl::StrJoin(states[State::kUnknown], ", "),
                      ". You can also select rows with --take");
      }
      if (NamesState(key) && unknown)
        file->notes.push_back(Cat("column ", Quoted(file->header[i]),
                                  " has no known status, so all rows are used; use --take to select rows"));
      const bool filters =
          !unknown && (NamesState(key) ? !states.empty() : states.contains(State::kNotDone) && !in_use);
      if (filters && !states.contains(State::kDone) && file->purpose == Purpose::kImport &&
          file->table.statements.empty())
        return AskFor("take", "according to column ", Quoted(file->header[i]), ", no row has moved money (",
                      absl::StrJoin(states[State::kNotDone], ", "), "): --take '", file->header[i],
                      "=*' books them anyway");
      if (filters) file->filters.push_back({i, Filter::Kind::kStates});
      if (RoleOfName(key) == kCode) file->filters.push_back({i, Filter::Kind::kTypes});
    }
    return absl::OkStatus();
  }

 private:
  /// No word alone skips a balance, because its account would be lost.
  absl::Status CheckBalancesCount(const File& file) const {
    for (size_t i = 0; i < values_.size() && !file.roles[kAmount].columns().empty(); ++i) {
      if (std::ranges::count(file.filters, i, &Filter::column) > 0 || file.IsIgnored(i) || file.Reads(i))
        continue;
      const bool by_name = NamesState(Key(file.header[i])) && !MayBeRegion(file, i);
      for (const auto& [value, line] : values_[i]) {
        const State state = ListedState(file, i, value);
        if (state == State::kDone || IsAccountStatus(Key(value)) || SummaryOf(value) != Summary::kNone)
          continue;
        if (by_name || (state == State::kNotDone && values_[i].size() <= kValuesMax))
          return AskFor("moves skip ignore", file.Place({line}, i), ": ", Quoted(value),
                        " may mean that the balance does not count: list the values that count in --moves '",
                        file.header[i], "=A,B', and the others in --skip '", file.header[i],
                        "=C,D'. If all rows count, add --ignore '", Template::Of(i, file.header), "'");
      }
    }
    return absl::OkStatus();
  }

  /// In several languages, the word for a status is also that for a part of an address.
  bool MayBeRegion(const File& file, size_t column) const {
    const auto is_code = [](const auto& value) {
      return value.first.size() == 2 && !Listed(Key(value.first), "ok ko");
    };
    const auto is_of_address = [](const std::string& name) {
      return Listed(Key(name),
                    "address street city zip zipcode postcode postalcode ciudad direccion municipio cidade "
                    "cep citta indirizzo ville");
    };
    return Listed(Key(file.header[column]), "state etat estado stato stan") &&
           (values_[column].size() == 1 || values_[column].size() > kValuesMax ||
            std::ranges::all_of(values_[column], is_code) || std::ranges::any_of(file.header, is_of_address));
  }

  /// A value that `moves` or `skip` lists needs no decision, as if it were a known one.
  static State ListedState(const File& file, size_t column, const std::string& value) {
    for (const RowRule& rule : file.rules) {
      if (rule.key.columns() == std::vector{column} && (rule.moves.Match(value) || rule.skips.Match(value)))
        return State::kDone;
    }
    return StateOf(Key(value));
  }

  static constexpr size_t kValuesMax = 16;
  std::vector<std::map<std::string, uint64_t>> values_;  // by column, with the line of the first
};

class Surveyor {
 public:
  explicit Surveyor(File* file) : file_(*file), currencies_(*file), states_(*file), census_(*file) {}

  absl::Status Run() {
    absl::Status status;
    file_.ForEachRecord([&](Record& record, uint64_t position, size_t) {
      status = See(record, position);
      return status.ok();
    });
    FindTableOfTotals();
    if (status.ok()) status = marks_.Decide(&file_);
    if (status.ok()) status = DecideOrder();
    if (status.ok()) status = states_.Decide(&file_);
    if (status.ok()) status = currencies_.Decide(&file_);
    if (status.ok()) status = signs_.Decide(&file_);
    if (status.ok()) status = CheckMoney();
    return status.ok() ? FindSummaryRows(&file_) : status;
  }

 private:
  absl::Status CheckMoney() {
    // An import that only proposes its amount books nothing. Rejects were checked with the file that they came from.
    if (!file_.table.statements.empty() || file_.rejects) return absl::OkStatus();
    // Beside a balance, other numbers are limits or turnover, and no money that would be dropped.
    if (file_.purpose == Purpose::kAccounts)
      return file_.roles[kAmount].columns().empty()
                 ? absl::OkStatus()
                 : CheckQualifierColumns(std::move(census_).End(), file_, Signs::kUnproven);
    if (absl::Status amount = CheckAmountIsNoBalance(file_);
        !amount.ok() || (file_.purpose == Purpose::kImport && file_.Proposed(kAmount)))
      return amount;
    ColumnCensus census = std::move(census_).End();
    census.may_skip = census.may_skip || states_.MaySkip(file_);
    Signs signs = Signs::kUnproven;
    absl::Status status = CheckUnusedColumns(census, &file_, &signs);
    if (status.ok()) status = CheckQualifierColumns(census, file_, signs);
    return status.ok() ? CheckSkippedRows(census, &file_) : status;
  }

  void FindTableOfTotals() {
    if (!last_two_[0].has_value() || !file_.table.statements.empty() || file_.rejects) return;
    if (IsTableOfTotals(file_, file_.RecordAt(*last_two_[0]), file_.RecordAt(*last_two_[1])))
      file_.totals_at = last_two_[0];
  }

  /// Returns whether the record has an amount of any kind. `*amount`: that of the payment.
  bool SeeAmounts(const Record& record, std::optional<AmountCell>* amount) {
    bool found = false;
    for (const Role role : {kAmount, kAmountOut, kFee, kNet, kBalance}) {
      for (size_t i = 0; i < file_.roles[role].subtracted().size(); ++i) {
        const size_t column = file_.roles[role].columns()[i];
        const std::optional<AmountCell> term = AmountIn(record, column);
        if (!term.has_value()) continue;
        found = true;
        marks_.See(*term,
                   [&] { return Cat(file_.Place(record, column), ": ", Quoted(record.cells[column])); });
      }
      std::optional<AmountCell> cell = file_.AmountOf(record, role);
      if (!cell.has_value()) continue;
      found = true;
      marks_.See(*cell, [&] { return file_.Cite(record, role); });
      signs_.See(file_, record, role, *cell);
      if (role <= kAmountOut && (!amount->has_value() || cell->any().sign() != 0)) *amount = std::move(cell);
    }
    return found;
  }

  absl::Status See(const Record& record, uint64_t position) {
    if (std::ranges::any_of(record.cells, [](const std::string& cell) { return !cell.empty(); }))
      last_two_ = {last_two_[1], position};
    if (file_.footer.Match(record.cells.front())) return absl::OkStatus();
    std::optional<AmountCell> amount;
    const bool moves = SeeAmounts(record, &amount);
    if (moves) file_.last_amount_at = position;
    if (!moves && IsOtherHeader(record))
      return Unreadable(file_.Place(record),
                        " is a header with the columns in another order: put each table in its own file");
    if (moves) states_.See(record);
    if (moves) currencies_.See(file_, record);
    for (Role role : {kDate, kValueDate}) {
      const std::optional<DayCell> cell = file_.DayOf(record, role);
      if (role == kDate && moves) {
        if (absl::Status listed = census_.See(record, position, amount, cell); !listed.ok()) return listed;
      }
      if (!cell.has_value()) continue;
      const auto cite = [&] { return file_.Cite(record, role); };
      orders_.See(*cell, cite);
      const std::vector<size_t>& columns = file_.roles[role].columns();
      auto& [typed, written] = sheet_days_[role - kDate];
      if (!columns.empty() && record.KindOf(columns.front()) == Record::kDayCell) NoteFirst(&typed, cite);
      if (cell->by_order[kDmy] != cell->by_order[kMdy]) NoteFirst(&written, cite);
      if (!typed.empty() && !written.empty())
        return Unreadable(typed, " is a date, but ", written,
                          " is text: the spreadsheet may have swapped day and month; use the original file "
                          "that the spreadsheet was made from");
    }
    for (size_t i = 0; i < kRoles.size() && !file_.table.encoding.doubts.empty(); ++i) {
      const auto role = static_cast<Role>(i);
      if (file_.purpose == Purpose::kReconcile && role > kReference && file_.Proposed(role)) continue;
      for (size_t column : file_.roles[role].columns()) {
        const absl::Status doubt = file_.table.encoding.Doubt(record.cells[column]);
        if (!doubt.ok()) return WithContext(file_.Place(record, column), doubt);
      }
    }
    return absl::OkStatus();
  }

  bool IsOtherHeader(const Record& record) const {
    size_t elsewhere = 0;
    for (size_t i = 0; i < file_.header.size() && file_.header_line != 0; ++i) {
      const std::string& cell = record.cells[i];
      elsewhere += !cell.empty() && cell != file_.header[i] && std::ranges::count(file_.header, cell) > 0;
    }
    return elsewhere > 1;
  }

  /// The period above the header may tell what the rows leave open.
  absl::Status DecideOrder() {
    absl::Status by_rows = orders_.Decide(&file_);
    if (!absl::IsInvalidArgument(by_rows)) return by_rows;
    for (const Record& record : file_.above) {
      const std::string line = absl::StrJoin(record.cells, " ");
      for (std::string_view word : Split(line, " ")) {
        const std::optional<DayCell> cell = Holds(word, "/") ? ParseDayCell(word) : std::nullopt;
        if (cell.has_value())
          orders_.See(*cell, [&] { return Cat(file_.Place(record), ": ", Quoted(word)); });
      }
    }
    return orders_.Decide(&file_).ok() ? absl::OkStatus() : by_rows;
  }

  File& file_;
  MarkSurvey marks_;
  OrderSurvey orders_;
  SignSurvey signs_;
  CurrencySurvey currencies_;
  StateSurvey states_;
  CensusTaker census_;
  std::array<std::optional<uint64_t>, 2> last_two_;  // positions of records that are not blank
  std::array<std::pair<std::string, std::string>, 2> sheet_days_;
};

}  // namespace

absl::Status Survey(File* file) { return Surveyor(file).Run(); }

}  // namespace paxledger::files
