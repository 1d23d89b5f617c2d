#include "files/rows/file_claims.h"

#include <algorithm>
#include <optional>
#include <tuple>
#include <utility>
#include <vector>

#include "files/cells/asked_options.h"
#include "files/cells/bounds.h"
#include "files/cells/currency.h"
#include "files/cells/text.h"
#include "files/rows/own_account.h"

namespace paxledger::files {
namespace {

struct GivenBalance {
  Number amount;
  std::optional<Day> day;
};

std::optional<GivenBalance> GivenBalanceOf(const File& file) {
  std::string_view text = file.mapping.Get("closing-balance");
  const bool has_day = Holds(text, "=");
  const std::optional<Day> day = has_day ? ParseIsoDay(Trim(TakeUntil(&text, "="))) : std::nullopt;
  const std::optional<Number> amount = Number::Parse(Trim(text));
  if (!amount.has_value() || has_day != day.has_value()) return std::nullopt;
  return GivenBalance{*amount, day};
}

void TakeGivenBalance(const GivenBalance& given, Balances* balances) {
  Claims& last = balances->statements.back();
  if (last.closing.has_value() && last.closing != given.amount) {
    balances->failures.push_back(
        {Failure::Cause::kRows,
         Cat("--closing-balance is ", given.amount.Text(), ", but the file closes with ",
             last.closing->Text(), ": rows are missing or were changed")});
    return;
  }
  if (!last.closing.has_value()) last.finality = Finality::kLatest;
  last.closing = balances->closing = given.amount;
  last.last_day = std::max(last.last_day, given.day);
  balances->last_day = std::max(balances->last_day, given.day);
  balances->has_running_balance = balances->has_later_balance = false;
}

Failure OtherCurrency(std::string_view currency, const File& file) {
  return {Failure::Cause::kOtherAccount,
          Cat("the statement is in ", Clipped(currency, 20), ", but the account is in ", file.Code())};
}

}  // namespace

absl::Status CheckClosingBalanceOption(File* file) {
  if (file->mapping.Get("closing-balance").empty() || GivenBalanceOf(*file).has_value())
    return absl::OkStatus();
  return WrongOption(
      "closing-balance",
      " must be an amount such as -1250.50, or a day and an amount such as 2026-03-31=1250.50, not ",
      Quoted(file->mapping.Get("closing-balance")));
}

FileClaims::FileClaims(const File& file, const RowReader& reader)
    : file_(file), heading_(file), totals_(file, reader) {
  for (const Record& record : file.above) {
    const auto [which, balance] = reader.BalanceIn(record);
    heading_.Stated(which, balance,
                    which == Summary::kBalanceOfADay ? reader.DayAmongWords(record) : std::nullopt);
    if (const auto period = reader.PeriodIn(record)) heading_.StatedPeriod(*period);
    if (account_.empty() && !file.account_column.has_value()) account_ = AccountOfLine(record.cells);
  }
}

void FileClaims::See(Row* row) {
  if (!file_.table.statements.empty()) {
    if (row->standing != Standing::kPayment && row->code != "zero") return;
    if (std::exchange(statement_, row->record.statement) != row->record.statement) moved_ = Number();
    moved_ += row->amount;
    if (const std::optional<Number>& opening = file_.table.statements[statement_].opening)
      row->balance = *opening + moved_;
    return;
  }
  totals_.See(*row);
  if (file_.account_column.has_value()) {
    if (IsOfOtherAccount(file_, row->record)) return;
    const std::string& cell = row->record.cells[*file_.account_column];
    if (HasDigit(cell) && !Listed(row->code, "note total header") && accounts_.size() < kStatementsMax)
      account_ = cell;
  }
  if (accounts_.size() == 1 && accounts_.contains("") && !account_.empty()) {
    auto first = accounts_.extract("");  // lines before the first row that names its account
    first.key() = account_;
    accounts_.insert(std::move(first));
  }
  accounts_.try_emplace(account_, heading_).first->second.See(row);
}

Balances FileClaims::OfTable() {
  if (accounts_.empty()) accounts_.try_emplace(account_, heading_);
  Balances all;
  for (const auto& [account, running] : accounts_) {
    Balances one = running.End();
    one.statements.front().account = account;
    if (accounts_.size() == 1) {
      totals_.AddTo(&one.statements.front());
      all = std::move(one);
      break;
    }
    all.statements.push_back(std::move(one.statements.front()));
    all.failures.insert(all.failures.end(), one.failures.begin(), one.failures.end());
    all.newest_first = all.newest_first || one.newest_first;
    all.has_unusable_balance = all.has_unusable_balance || one.has_unusable_balance;
  }
  // Otherwise the rows say so.
  if (file_.last_amount_at == 0 && !file_.currency.empty() && !file_.Code().empty() &&
      !MayBeCurrency(file_.currency, file_.Code()))
    return {.failures = {OtherCurrency(file_.currency, file_)}};
  return all;
}

Balances FileClaims::OfStatements() const {
  Balances balances;
  std::string other_currency;
  for (const Statement& statement : file_.table.statements) {
    if (!file_.statement.empty() && statement.account != file_.statement) continue;
    if (!file_.Code().empty() && !statement.currency.empty() && statement.currency != file_.Code()) {
      other_currency = statement.currency;
      continue;
    }
    balances.statements.push_back(statement);  // NOLINT(cppcoreguidelines-slicing) the rest is of the table
    balances.has_later_balance = balances.has_later_balance || statement.has_later_balance;
  }
  std::vector<Claims>& meant = balances.statements;
  if (meant.empty()) return {.failures = {OtherCurrency(other_currency, file_)}};
  if (std::ranges::all_of(meant, [](const Claims& one) { return one.last_day.has_value(); }))
    std::ranges::sort(meant, {}, [](const Claims& one) {
      return std::tuple(one.last_day, one.line, one.number, one.page);
    });
  const auto is_of_first = [&](const Claims& one) {
    return one.account == meant.front().account && one.currency == meant.front().currency;
  };
  if (!std::ranges::all_of(meant, is_of_first)) return balances;
  balances.opening = meant.front().opening;
  balances.first_day = meant.front().first_day;
  balances.closing = meant.back().closing;
  balances.last_day = meant.back().last_day;
  return balances;
}

Balances FileClaims::End() {
  Balances balances = file_.table.statements.empty() ? OfTable() : OfStatements();
  if (const std::optional<GivenBalance> given = GivenBalanceOf(file_);
      given.has_value() && !balances.statements.empty())
    TakeGivenBalance(*given, &balances);
  std::map<std::string, std::vector<Claims>> by_account;
  for (const Claims& one : balances.statements)
    by_account[Cat(one.account, " ", one.currency)].push_back(one);
  for (const auto& [account, statements] : by_account) {
    for (Failure& failure : CheckClaims(statements)) {
      constexpr size_t kFailuresMax = 40;
      const bool is_of_file =
          failure.cause == Failure::Cause::kRows || failure.cause == Failure::Cause::kBalanceBreak;
      if (is_of_file && balances.failures.size() < kFailuresMax)
        balances.failures.push_back(std::move(failure));
    }
  }
  for (const Failure& failure : balances.failures) balances.findings.push_back(failure.message);
  return balances;
}

}  // namespace paxledger::files
