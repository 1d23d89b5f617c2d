// Which column is what.
#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "absl/strings/str_join.h"
#include "files/cells/asked_options.h"
#include "files/cells/currency.h"
#include "files/cells/text.h"
#include "files/rows/header.h"

namespace paxledger::files {
namespace {

constexpr size_t kRecordsTried = 1000;
constexpr size_t kChoicesMax = 6;

/// By its name and its first values.
struct Column {
  std::string key;
  std::optional<Role> named;
  size_t filled = 0, amounts = 0, fractions = 0, zeros = 0, minuses = 0, days = 0, directions = 0, debits = 0;
  size_t moves_with_next = 0;  // rows in which this column and the next have an amount that is not zero
  bool used = false;

  bool Most(size_t count) const { return count > 0 && 2 * count >= filled; }
  /// Whole numbers may be ids or counts, unless some have a minus.
  bool HasMoney() const {
    return (fractions > 0 && Most(fractions + zeros)) || (minuses > 0 && Most(amounts));
  }
  bool Fits(Role role) const {
    if (role <= kBalance) return filled == 0 || amounts > 0;
    // Dates that cannot be read are to be refused, not lost; but these words have other meanings too.
    if (role == kDate || role == kValueDate)
      return filled == 0 || days > 0 || !Listed(key, "data day booked buchung");
    return role != kDirection || Most(directions);
  }
};

std::vector<Column> Sample(const File& file) {
  std::vector<Column> columns(file.header.size());
  size_t seen = 0;
  bool signs = false;
  file.ForEachRecord([&](Record& record, uint64_t, size_t) {
    if (file.footer.Match(record.cells.front())) return true;
    std::optional<size_t> moved;
    for (size_t i = 0; i < columns.size(); ++i) {
      const std::string& cell = record.cells[i];
      if (cell.empty() || (file.header_line != 0 && cell == file.header[i])) continue;
      ++columns[i].filled;
      columns[i].days += ParseDayCell(cell).has_value();
      columns[i].directions += DirectionOf(cell) != 0;
      columns[i].debits += DirectionOf(cell) < 0;
      const std::optional<AmountCell> amount = ParseAmountCell(cell);
      if (!amount.has_value()) continue;
      const bool zero = amount->any().sign() == 0;
      ++columns[i].amounts;
      columns[i].fractions += cell.find_first_of(".,") != std::string::npos;
      columns[i].zeros += zero;
      columns[i].minuses += amount->minus;
      signs = signs || amount->minus;
      if (!zero && i > 0 && moved == i - 1) ++columns[i - 1].moves_with_next;
      if (!zero) moved = i;
    }
    return ++seen < kRecordsTried;
  });
  for (size_t i = 0; i < columns.size(); ++i) {
    Column& column = columns[i];
    column.key = ReadColumnName(file.header[i]).key;
    column.named = RoleOfName(column.key);
    if (column.key == "valuta" && column.days == 0 && column.filled > 0) column.named = kCurrency;
    const bool all = (column.named.has_value() || column.key.empty()) && column.directions == column.filled;
    const bool both = !signs && column.debits > 0 && column.debits < column.directions;
    if (column.named.value_or(kCode) == kCode && column.Most(column.directions) && (all || both))
      column.named = kDirection;
  }
  return columns;
}

class RoleFinder {
 public:
  explicit RoleFinder(File* file) : file_(*file), columns_(Sample(*file)) {}

  absl::Status Run() {
    absl::Status status;
    for (size_t role = 0; role < kRoles.size(); ++role) status.Update(Bind(static_cast<Role>(role)));
    const std::vector<size_t> of_fees =
        Free([](const Column& column) { return Listed(column.key, "feecurrency feescurrency feeccy"); });
    file_.fee_currency = of_fees.empty() ? CurrencyBesideFee() : of_fees.front();
    for (const Template* other : {&file_.fee_direction, &file_.zone_of_row}) {
      for (const size_t column : other->columns()) columns_[column].used = true;
    }
    if (file_.rejects) return status;
    for (size_t role = 0; role < kId && status.ok(); ++role) {
      if (!file_.mapping.Has(kRoles[role])) status = Propose(static_cast<Role>(role));
    }
    if (!status.ok() || !file_.table.statements.empty()) return status;
    status = AskAboutAmount();
    if (!status.ok()) return status;
    FindOtherSide();
    NoteMissingDates();
    return AskAboutDirection();
  }

 private:
  /// As "Source fee currency" after "Source fee amount".
  std::optional<size_t> CurrencyBesideFee() const {
    if (file_.roles[kFee].columns().empty()) return std::nullopt;
    const size_t next = file_.roles[kFee].columns().front() + 1;
    return next < columns_.size() && columns_[next].key.ends_with("feecurrency") ? std::optional(next)
                                                                                 : std::nullopt;
  }

  absl::Status AskAboutAmount() const {
    for (size_t i : file_.roles[kAmount].columns()) {
      const std::string called = Quoted(file_.header[i]);
      if (NamesMinorUnits(file_.header[i]) && columns_[i].fractions == 0 &&
          !file_.mapping.Has("minor-units") && !file_.mapping.Has("implied-decimals"))
        return AskFor("minor-units", "the name of column ", called,
                      " suggests that it is in cents: add --minor-units");
      if (columns_[i].named == kNet && file_.Has(kFee) && !file_.mapping.Has("fee-included") &&
          !file_.roles[kAmount].is_sum())
        return AskFor("fee amount fee-included", "column ", called,
                      " is net of the fee, so --fee would deduct the fee again: set --amount to the gross "
                      "amount, or add --fee-included all");
    }
    return absl::OkStatus();
  }

  /// Amounts without signs, beside words that say which way they go and are not known.
  absl::Status AskAboutDirection() const {
    const std::vector<size_t>& amount = file_.roles[kAmount].columns();
    if (amount.size() != 1 || columns_[amount.front()].minuses > 0 || file_.Has(kAmountOut) ||
        file_.mapping.Has(kRoles[kDirection]))
      return absl::OkStatus();
    // Two letters have other meanings too.
    const std::vector<size_t> unknown = Free([](const Column& column) {
      return column.named == kDirection && column.filled > 0 && column.key.size() > 2;
    });
    if (unknown.empty()) return absl::OkStatus();
    return AskFor("direction credit-words debit-words", "column ", Quoted(file_.header[unknown.front()]),
                  " has values that are not a known direction: add --direction '",
                  Template::Of(unknown.front(), file_.header),
                  "' and list its values in --credit-words and --debit-words, or add "
                  "--direction '' if all rows have the same direction");
  }

  void FindOtherSide() {
    const std::vector<size_t>& amount = file_.roles[kAmount].columns();
    if (amount.size() != 1 || file_.mapping.Has(kRoles[kAmountOut])) return;
    for (size_t beside : {amount.front() - 1, amount.front() + 1}) {
      if (beside >= columns_.size() || columns_[std::min(beside, amount.front())].moves_with_next > 0)
        continue;
      const Column& column = columns_[beside];
      const bool money = column.named.has_value() ? column.named <= kAmountOut : column.HasMoney();
      if (column.used || !money || column.amounts == column.zeros) continue;
      if (file_.purpose == Purpose::kAccounts && file_.IsIgnored(beside)) continue;
      file_.other_side = beside;
      file_.notes.push_back(Cat("column ", Quoted(file_.header[beside]), " has amounts where ",
                                Quoted(file_.header[amount.front()]),
                                " has none: use --amount for the credits and --amount-out for the debits"));
      return;
    }
  }

  /// Without an id they tell equal rows of different downloads apart.
  void NoteMissingDates() {
    if (file_.mapping.Has(kRoles[kDate]) || file_.Has(kId) || file_.purpose != Purpose::kImport) return;
    const std::vector<size_t> maybe = Free([](const Column& column) { return column.Most(column.days); });
    file_.notes.push_back(
        Cat("no date column was recognised, so all rows count as the same day; use --date ",
            maybe.empty() ? "to select one"
                          : Cat("'", Template::Of(maybe.front(), file_.header), "' if it has the dates")));
  }

  absl::Status Bind(Role role) {
    std::string_view text = file_.mapping.Get(kRoles[role]);
    if (role == kAmount && text.starts_with("-{") && !Template::IsSum(text)) file_.turned = Take(&text, "-");
    absl::StatusOr<Template> parsed = Template::Parse(text, file_.header);
    if (!parsed.ok()) {
      const absl::Status doubt = file_.table.encoding.Doubt(absl::StrJoin(file_.header, ""));
      std::string header = Cat("; the header is line ", file_.header_line,
                               "; if that is wrong, add --header-line or --delimiter");
      if (file_.header_line == 0)
        header = file_.table.statements.empty()
                     ? "; the file seems to have no header: write {1}, {2}, or add --header-line"
                     : "";
      return AlsoAsk(Cat(header.empty() ? "" : "header-line", file_.header_line == 0 ? "" : " delimiter",
                         doubt.ok() ? "" : " encoding"),
                     WrongOption(kRoles[role], " '", text, "': ", parsed.status().message(), header,
                                 doubt.ok() ? "" : "; ", doubt.message()));
    }
    for (size_t column : parsed->columns())
      columns_[column].used = columns_[column].used || role < kId || columns_[column].named <= kDirection;
    file_.roles[role] = *std::move(parsed);
    return absl::OkStatus();
  }

  template <class Test>
  std::vector<size_t> Free(Test test) const {
    std::vector<size_t> found;
    for (size_t i = 0; i < columns_.size(); ++i) {
      if (!columns_[i].used && test(columns_[i])) found.push_back(i);
    }
    return found;
  }

  std::vector<size_t> Candidates(Role role) const {
    std::vector<size_t> found =
        Free([&](const Column& column) { return column.named == role && column.Fits(role); });
    if (found.empty() && role == kAmount)
      return Free([](const Column& column) {
        return column.named == kNet || (!column.named.has_value() && column.HasMoney());
      });
    if (found.empty() && role == kDate)
      return Free([](const Column& column) { return column.Most(column.days) && column.amounts == 0; });
    return found;
  }

  bool Wanted(Role role) const {
    const bool imports = file_.purpose == Purpose::kImport;
    const std::vector<size_t>& amount = file_.roles[kAmount].columns();
    if (role == kAmount || role == kCurrency) return true;
    if (file_.purpose == Purpose::kAccounts && (amount.empty() || (role != kAmountOut && role != kDirection)))
      return false;
    if (role == kAmountOut) return amount.size() == 1 && NamesCredits(columns_[amount.front()].key);
    if (role == kDirection) return !file_.Has(kAmountOut);
    if (role == kFee)
      return file_.Proposed(kAmount) && !amount.empty() && columns_[amount.front()].named != kNet;
    if (role == kNet) return file_.Has(kFee) && !file_.mapping.Has("fee-included");
    // Whose balance it is, nobody knows where both accounts vary.
    if (role == kBalance) return !imports || file_.IsOfOneAccount();
    return !imports || !file_.Has(kId);
  }

  absl::Status Propose(Role role) {
    const std::string_view option = kRoles[role];
    if (!file_.table.statements.empty()) {
      if (std::ranges::count(file_.header, option) > 0) file_.mapping.Propose(option, Cat("{", option, "}"));
      return Bind(role);
    }
    std::vector<size_t> found = Candidates(role);
    if (found.empty()) return absl::OkStatus();
    if (role == kCurrency && !file_.roles[kAmount].columns().empty()) {
      const size_t amount = file_.roles[kAmount].columns().front();
      std::ranges::sort(found, {}, [&](size_t column) {
        return column > amount ? 2 * (column - amount) : 2 * (amount - column) + 1;
      });
    }
    // "Name" beside the payee's is the holder's.
    if (role == kCounterparty)
      std::ranges::sort(found, {}, [&](size_t column) {
        return std::pair(Listed(columns_[column].key, "name naam"), column);
      });
    const auto named = [&](size_t i) { return Template::Of(found[i], file_.header); };
    if (!Wanted(role)) {
      const bool missed = role == kDate || role == kReference;
      if (missed && file_.purpose == Purpose::kImport)
        file_.notes.push_back(Cat("column ", Quoted(file_.header[found[0]]), " is not used; --", option, " '",
                                  named(0), "' includes it"));
      return absl::OkStatus();
    }
    if (found.size() > 1 && (role <= kFee || role == kDate)) {
      std::vector<std::string> choices;
      for (size_t i = 0; i < std::min(found.size(), kChoicesMax); ++i)
        choices.push_back(Cat("--", option, " '", named(i), "'"));
      const bool may_be_split = role == kAmount && file_.purpose != Purpose::kAccounts;
      return AskFor(Cat(option, may_be_split ? " amount-out" : ""), found.size() == 2 ? "two" : "several",
                    " columns could be the ", option, ": add ", absl::StrJoin(choices, " or "),
                    may_be_split ? "; also add --amount-out if debits have their own column" : "");
    }
    file_.mapping.Propose(option,
                          role == kText && found.size() > 1 ? Cat(named(0), " ", named(1)) : named(0));
    return Bind(role);
  }

  File& file_;
  std::vector<Column> columns_;
};

bool IsLikeARow(const File& file, const Record& record) {
  if (file.header.size() < 3 || record.cells.size() < file.header.size() ||
      record.cells[file.header.size() - 1].empty())
    return false;
  return !file.roles[kAmount].columns().empty() && file.AmountOf(record, kAmount).has_value() &&
         (!file.Has(kDate) || file.DayOf(record, kDate).has_value()) &&
         std::ranges::all_of(record.cells,
                             [](const std::string& cell) { return SummaryOf(cell) == Summary::kNone; });
}

std::string NamedCurrency(const File& file) {
  for (size_t column : file.roles[kAmount].columns()) {
    if (std::string named = ReadColumnName(file.header[column]).currency; !named.empty()) return named;
  }
  if (file.Has(kCurrency)) return "";  // which each row says for itself
  for (const Record& record : file.above) {
    if (std::string named = CurrencyOfLine(absl::StrJoin(record.cells, " ")); !named.empty()) return named;
  }
  return "";
}

}  // namespace

absl::Status FindRoles(File* file) {
  if (absl::Status found = RoleFinder(file).Run(); !found.ok()) return found;
  for (const Record& record : file->above) {
    if (!file->given.Has("header-line") && IsLikeARow(*file, record))
      return AskFor(
          "header-line", file->Place(record),
          " looks like a payment, but is above the header: move the header up, or add --header-line ",
          file->header_line);
  }
  if (file->Proposed(kCurrency)) file->currency = NamedCurrency(*file);
  for (Role role : {kAmount, kDate}) {
    if (file->Has(role) || (role == kDate && file->purpose != Purpose::kReconcile)) continue;
    return WrongOption(kRoles[role], " is required, because no such column was recognised; the columns are: ",
                       Clipped(absl::StrJoin(file->header, ", "), 1000));
  }
  return absl::OkStatus();
}

}  // namespace paxledger::files
