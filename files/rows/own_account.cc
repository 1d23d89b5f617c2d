#include "files/rows/own_account.h"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <vector>

#include "absl/strings/ascii.h"
#include "absl/strings/str_join.h"
#include "files/cells/asked_options.h"
#include "files/cells/text.h"
#include "files/rows/reader.h"
#include "files/rows/row_selection.h"

namespace paxledger::files {
namespace {

constexpr size_t kAccountsListedMax = 64;
constexpr size_t kAccountDigitsMin = 4;

AccountLabel LabelOf(const File& file, size_t column) { return AccountLabelOf(Key(file.header[column])); }

bool MayBeAccount(const std::string& cell) {
  return static_cast<size_t>(std::ranges::count_if(cell, IsDigit)) >= kAccountDigitsMin &&
         cell.find_first_of(",:") == std::string::npos &&
         (!ParseDayCell(cell).has_value() || std::ranges::all_of(cell, IsDigit));
}

/// Whether a template makes the ledger's account from the column.
bool NamesLedgerAccount(const File& file, size_t column) {
  return std::ranges::count(file.roles[kDebit].columns(), column) +
             std::ranges::count(file.roles[kCredit].columns(), column) >
         0;
}

/// Those in the rows that `take` keeps.
std::set<std::string> AccountsIn(const File& file, size_t column) {
  std::set<std::string> accounts;
  file.ForEachRecord([&](const Record& record, uint64_t, size_t) {
    const std::string& cell = record.cells[column];
    if (!accounts.contains(cell) && MayBeAccount(cell) &&
        Select(file, record).kind != Selection::Kind::kNotTaken)
      accounts.insert(cell);
    return accounts.size() < kAccountsListedMax;
  });
  return accounts;
}

/// A name such as "IBAN" alone can be that of the payee.
std::optional<size_t> FindAccountColumn(const File& file) {
  const std::string requested = Key(file.mapping.Get("statement"));
  std::vector<size_t> either;
  bool has_counterparty = false;
  for (size_t column = 0; column < file.header.size() && file.header_line != 0; ++column) {
    const AccountLabel label = LabelOf(file, column);
    if (label == AccountLabel::kOwn) return column;
    if (label == AccountLabel::kEither) either.push_back(column);
    has_counterparty = has_counterparty || label == AccountLabel::kCounterparty;
  }
  for (const size_t column : either) {
    if (has_counterparty && either.size() == 1) return column;
    const bool leads = !file.roles[kDate].columns().empty() && column < file.roles[kDate].columns().front();
    if (leads && file.Has(kBalance) && AccountsIn(file, column).size() == 1) return column;
  }
  std::optional<size_t> found;
  if (requested.empty()) return found;
  file.ForEachRecord([&](const Record& record, uint64_t, size_t) {
    for (size_t column = 0; column < file.header.size() && !found.has_value(); ++column) {
      if (HasDigit(record.cells[column]) && Key(record.cells[column]) == requested) found = column;
    }
    return !found.has_value();
  });
  return found;
}

absl::Status ChooseAmong(const std::set<std::string>& accounts, size_t column, File* file) {
  const std::string requested = Key(file->mapping.Get("statement"));
  for (const std::string& account : accounts) {
    if (!requested.empty() && Key(account) == requested) file->statement = account;
  }
  const bool takes_all = file->mapping.Get("statement") == "*" || NamesLedgerAccount(*file, column);
  if (accounts.empty() || (requested.empty() ? accounts.size() == 1 || takes_all : !file->statement.empty()))
    return absl::OkStatus();
  return AskFor("statement", "the file covers the accounts ", Clipped(absl::StrJoin(accounts, ", "), 1000),
                file->table.statements.empty() ? Cat(" in column ", Quoted(file->header[column])) : "",
                ": select one with --statement, or all with --statement '*'");
}

/// Follows the balance separately for each value of a column.
class BalancesByValue {
 public:
  void See(const std::string& cell, const Number& balance, const Number& change) {
    if (!fits_[0] && !fits_[1]) return;
    const auto [chain, is_new] = chains_.try_emplace(cell, Last{balance, change});
    if (is_new && (!MayBeAccount(cell) || chains_.size() > kAccountsListedMax)) fits_ = {};
    if (is_new) return;
    fits_[0] = fits_[0] && chain->second.balance + change == balance;
    fits_[1] = fits_[1] && balance + chain->second.change == chain->second.balance;
    chain->second = {balance, change, true};
  }

  /// A missing row also splits the balance. So each value needs two rows, unless the column is named as an account.
  bool Splits(AccountLabel label) const {
    const auto repeats = [](const auto& chain) { return chain.second.repeats; };
    return (fits_[0] || fits_[1]) && chains_.size() > 1 && label != AccountLabel::kCounterparty &&
           (label == AccountLabel::kNone ? std::ranges::all_of(chains_, repeats)
                                         : std::ranges::any_of(chains_, repeats));
  }

 private:
  struct Last {
    Number balance, change;
    bool repeats = false;
  };
  std::map<std::string, Last> chains_;
  std::array<bool, 2> fits_{true, true};  // oldest first, newest first
};

}  // namespace

absl::Status ChooseAccount(File* file) {
  if (file->table.statements.empty()) {
    if (file->rejects || file->purpose == Purpose::kAccounts || !file->IsOfOneAccount())
      return absl::OkStatus();
    const std::optional<size_t> column = file->account_column = FindAccountColumn(*file);
    return column.has_value() ? ChooseAmong(AccountsIn(*file, *column), *column, file) : absl::OkStatus();
  }
  if (file->table.intraday && file->purpose == Purpose::kImport && !file->mapping.On("intraday"))
    return AskFor("intraday", "the day's statement will repeat the entries of this ", file->table.format,
                  ": import that statement instead, or add --intraday");
  std::set<std::string> accounts;
  for (const Statement& statement : file->table.statements) accounts.insert(statement.account);
  file->account_column = file->header.size() - 1;
  return ChooseAmong(accounts, file->header.size() - 1, file);
}

absl::Status ChooseAccountByBalances(File* file) {
  if (!file->Has(kBalance) || file->account_column.has_value() || file->rejects || !file->IsOfOneAccount())
    return absl::OkStatus();
  std::vector<BalancesByValue> columns(file->header.size());
  const Balances balances = Read(*file, [&](const Row& row) {
    for (size_t i = 0; i < columns.size() && row.standing == Standing::kPayment && row.balance.has_value();
         ++i)
      columns[i].See(row.record.cells[i], *row.balance, row.BalanceChange(*file));
    return true;
  });
  for (size_t column = 0; column < columns.size() && !balances.findings.empty(); ++column) {
    if (!columns[column].Splits(LabelOf(*file, column)) ||
        (file->Reads(column) && !NamesLedgerAccount(*file, column)))
      continue;
    file->account_column = column;
    return ChooseAmong(AccountsIn(*file, column), column, file);
  }
  return absl::OkStatus();
}

bool IsOfOtherAccount(const File& file, const Record& record) {
  if (!file.account_column.has_value()) return false;
  const std::string& cell = record.cells[*file.account_column];
  if (!file.statement.empty())
    return cell != file.statement && (!file.table.statements.empty() || MayBeAccount(cell));
  return std::ranges::any_of(file.filters, [&](const Filter& filter) {
    return filter.kind == Filter::Kind::kValues && filter.column == file.account_column &&
           !filter.values.contains("*") && !filter.values.contains(Folded(cell));
  });
}

std::string AccountOfLine(const Cells& cells) {
  const std::string line = absl::StrJoin(cells, " ; ");
  std::string_view rest = line;
  const std::string_view label =
      cells.empty() ? "" : TakeBytes(&rest, std::min(cells.front().find(':'), cells.front().size()));
  if (const AccountLabel kind = AccountLabelOf(Key(label));
      kind == AccountLabel::kNone || kind == AccountLabel::kCounterparty)
    return "";
  // The first run of words with digits, which leaves out the name of the account.
  std::string account;
  for (const std::string_view word : Split(rest, " ")) {
    const bool is_of_iban =
        word.size() == 4 && account.size() == 4 && !IsDigit(account.front()) &&
        std::ranges::all_of(word, [](char c) { return absl::ascii_isupper(static_cast<unsigned char>(c)); });
    if (HasDigit(word) || is_of_iban) {
      AddText(&account, word.substr(word.starts_with(':') ? 1 : 0));
    } else if (!account.empty()) {
      break;
    }
  }
  return MayBeAccount(account) ? account : "";
}

}  // namespace paxledger::files
