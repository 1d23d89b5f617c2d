#include "files/rows/balances.h"

#include <algorithm>
#include <map>
#include <utility>

#include "files/cells/text.h"

namespace paxledger::files {
namespace {

constexpr size_t kFindingsMax = 20;
constexpr size_t kAlternativesMax = 64;

std::string Unbalanced(const Number& opening, const Number& moved, const Number& closing) {
  return Cat("the opening balance of ", opening.Text(), " plus the rows is ", (opening + moved).Text(),
             ", but the closing balance is ", closing.Text(), ": rows that total ",
             (closing - opening - moved).Text(), " are missing");
}

}  // namespace

void BalanceCheck::Stated(Summary which, const std::optional<Number>& balance, std::optional<Day> day) {
  // An opening balance may bear the day before, unless a month begins with it.
  if (which == Summary::kOpening && day.has_value() && !first_day_.has_value())
    first_day_ = *day + (DayText(*day).ends_with("-01") ? 0 : 1);
  if (which == Summary::kClosing && day.has_value()) last_day_ = std::max(last_day_, day);
  if (which == Summary::kOpening && !opening_.has_value()) opening_ = balance;
  if (which == Summary::kClosing) closing_ = balance;
}

void BalanceCheck::Link(Chain& chain, const Number& base, const Row& row) const {
  if (!chain.first.has_value()) chain.first = base;
  if (chain.last.has_value() && base != *chain.last && std::ranges::count(chain.alternatives, base) == 0 &&
      ++chain.gaps <= kFindingsMax)
    chain.findings.push_back(
        Cat(file_.Cite(row.record, kBalance), ": the running balance is off by ", (base - *chain.last).Text(),
            ": an earlier row is missing or duplicated, or was skipped although it moved money"));
  chain.last = base;
  chain.alternatives.clear();
}

void BalanceCheck::LeaveOut(const Row& row) {
  whole_ = false;
  // A row in another currency has a balance of its own, or none that counts.
  if (row.other_currency && !row.balance.has_value()) return;
  if (!row.other_currency && !row.unbooked.has_value()) {
    down_.last = up_.last = std::nullopt;
    return;
  }
  const Number change = row.unbooked.value_or(Number());
  for (Chain* chain : {&down_, &up_}) {
    if (!chain->last.has_value()) continue;
    const Number step = chain == &down_ ? change : -change;
    std::deque<Number>& alternatives = chain->alternatives;
    if (row.balance.has_value()) {
      alternatives.push_back(chain == &down_ ? *row.balance - sum_ : *row.balance + sum_ + step);
    } else {
      for (size_t i = 0, count = alternatives.size(); i < count; ++i)
        alternatives.push_back(alternatives[i] + step);
      alternatives.push_back(*chain->last + step);
      if (alternatives.size() > kAlternativesMax) chain->last.reset();
    }
    while (alternatives.size() > kAlternativesMax) alternatives.pop_front();
  }
}

void BalanceCheck::See(Row* row) {
  if (row->summary != Summary::kNone) return Stated(row->summary, row->balance, row->day);
  if (row->standing == Standing::kRefused || row->code == "not_taken") LeaveOut(*row);
  if (row->standing != Standing::kPayment && row->code != "zero") return;
  if (row->balance.has_value() && row->standing == Standing::kPayment &&
      std::exchange(before_, row->record.cells) == row->record.cells) {
    row->standing = Standing::kDoubtful;
    row->code = "doubled";
    row->why = file_.Place(row->record) +
               ": this row repeats the row above, with the same balance, so it is a duplicate";
    return;
  }
  if (row->day.has_value()) (top_day_.has_value() ? bottom_day_ : top_day_) = row->day;
  if (!file_.table.statements.empty()) {
    if (std::exchange(statement_, row->record.statement) != row->record.statement) sum_ = Number();
    sum_ += row->amount;
    if (const std::optional<Number>& opening = file_.table.statements[statement_].opening)
      row->balance = *opening + sum_;
    return;
  }
  if (row->balance.has_value()) Link(up_, *row->balance + sum_, *row);
  sum_ += row->BalanceChange(file_);
  if (row->balance.has_value()) Link(down_, *row->balance - sum_, *row);
}

Balances BalanceCheck::OfStatements() const {
  Balances balances;
  const auto find = [&](const Statement& statement, const std::string& what) {
    if (balances.findings.size() < kFindingsMax)
      balances.findings.push_back(Cat("line ", statement.line, ": ", what));
  };
  std::vector<const Statement*> meant;
  for (const Statement& statement : file_.table.statements) {
    const bool other_currency =
        !file_.Code().empty() && !statement.currency.empty() && statement.currency != file_.Code();
    if (!other_currency && (file_.statement.empty() || statement.account == file_.statement))
      meant.push_back(&statement);
  }
  if (std::ranges::all_of(meant, [](const Statement* one) { return one->last_day.has_value(); }))
    std::ranges::sort(meant, {}, [](const Statement* one) { return std::pair(one->last_day, one); });
  std::map<std::string, std::optional<Number>> closed;
  for (const Statement* one : meant) {
    const Statement& statement = *one;
    const std::optional<Number> before =
        std::exchange(closed[Cat(statement.account, " ", statement.currency)], statement.closing);
    if (before.has_value() && statement.opening.has_value() && before != statement.opening)
      find(statement, Cat("the statement opens with ", statement.opening->Text(),
                          ", but the previous statement closed with a balance of ", before->Text(),
                          ": a statement is missing or duplicated"));
    if (statement.opening.has_value() && statement.closing.has_value() &&
        *statement.opening + statement.moved != *statement.closing)
      find(statement, Unbalanced(*statement.opening, statement.moved, *statement.closing));
  }
  if (closed.size() != 1) return balances;
  balances.opening = meant.front()->opening;
  balances.first_day = meant.front()->first_day;
  balances.closing = meant.back()->closing;
  balances.last_day = meant.back()->last_day;
  return balances;
}

Balances BalanceCheck::End() const {
  Balances balances = OfStatements();
  balances.newest_first =
      up_.gaps != down_.gaps ? up_.gaps < down_.gaps : bottom_day_.has_value() && bottom_day_ < top_day_;
  if (!file_.table.statements.empty()) return balances;
  balances.first_day = first_day_;
  balances.last_day = last_day_;
  const Chain& chain = balances.newest_first ? up_ : down_;
  balances.findings = chain.findings;
  if (!whole_) return balances;
  const bool has_order =
      up_.gaps != down_.gaps || bottom_day_ != top_day_ || sum_.sign() != 0 || up_.first == down_.first;
  if (!has_order && !opening_.has_value() && !closing_.has_value()) balances.if_reversed = up_.first;
  if (chain.last.has_value() && (has_order || balances.if_reversed.has_value())) {
    balances.opening = balances.newest_first ? *chain.last - sum_ : *chain.first;
    balances.closing = balances.newest_first ? *chain.first : *chain.last + sum_;
  }
  if (opening_.has_value()) balances.opening = opening_;
  if (closing_.has_value()) balances.closing = closing_;
  const bool stated = (opening_.has_value() || closing_.has_value()) && balances.opening.has_value() &&
                      balances.closing.has_value();
  if (stated && chain.gaps == 0 && *balances.opening + sum_ != *balances.closing)
    balances.findings.push_back(Unbalanced(*balances.opening, sum_, *balances.closing));
  return balances;
}

}  // namespace paxledger::files
