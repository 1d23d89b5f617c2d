#include "audit/reconcile/statement_gaps.h"

#include <algorithm>
#include <tuple>

#include "audit/reconcile/balance_proof.h"
#include "files/cells/day.h"
#include "files/cells/text.h"

namespace paxledger::audit {

namespace {

/// Statements whose days overlap, so that dates alone do not say which comes first.
struct StatementRun {
  WideAmount opening{};
  WideAmount closing{};
  DayRange days{};
  std::vector<const RegisteredStatement*> statements{};
};

std::vector<StatementRun> RunsOf(const std::vector<RegisteredStatement>& statements) {
  std::vector<const RegisteredStatement*> sorted;
  for (const RegisteredStatement& statement : statements) {
    if (statement.has_balances) sorted.push_back(&statement);
  }
  std::ranges::sort(sorted, {}, [](const RegisteredStatement* one) {
    return std::tie(one->days.first, one->days.last, one->opening, one->closing);
  });
  std::vector<StatementRun> runs;
  for (const RegisteredStatement* statement : sorted) {
    if (runs.empty() || statement->days.first > runs.back().days.last) runs.emplace_back();
    runs.back().days.Add(statement->days.first);
    runs.back().days.Add(statement->days.last);
    runs.back().statements.push_back(statement);
  }
  return runs;
}

/// Of the statements that can be the first and the last, takes those whose balances differ by `moved`. Otherwise it takes those that no
/// other statement continues.
void ChooseEnds(const WideAmount& moved, const std::optional<WideAmount>& before, StatementRun* run) {
  std::map<WideAmount, int64_t> opened_less_closed;
  int64_t earliest_end = INT64_MAX;
  for (const RegisteredStatement* statement : run->statements) {
    ++opened_less_closed[statement->opening];
    --opened_less_closed[statement->closing];
    earliest_end = std::min(earliest_end, statement->days.last);
  }
  std::vector<const RegisteredStatement*> firsts = run->statements;
  std::vector<const RegisteredStatement*> lasts = run->statements;
  std::erase_if(firsts, [&](const RegisteredStatement* one) { return one->days.first > earliest_end; });
  std::erase_if(lasts, [&](const RegisteredStatement* one) { return one->days.last < run->days.last; });
  std::tuple best(false, false, -1);
  for (const RegisteredStatement* first : firsts) {
    for (const RegisteredStatement* last : lasts) {
      const int loose_ends =
          (opened_less_closed[first->opening] > 0 ? 1 : 0) + (opened_less_closed[last->closing] < 0 ? 1 : 0);
      const std::tuple fit(last->closing - first->opening == moved, before == first->opening, loose_ends);
      if (fit > best)
        std::tie(best, run->opening, run->closing) = std::tie(fit, first->opening, last->closing);
    }
  }
}

}  // namespace

WideAmount SumOfDays(const BankDays& days, int64_t first, int64_t last) {
  WideAmount sum;
  for (auto day = days.lower_bound(first); day != days.end() && day->first <= last; ++day)
    sum.Add(day->second);
  return sum;
}

MoneyLine MakeBalanceLine(RegisteredLine::Kind kind, std::string_view cause, const WideAmount& amount,
                          int64_t day) {
  const bool is_debit = amount.is_negative();
  MoneyLine line{"", is_debit ? Flow::kDebit : Flow::kCredit, (is_debit ? WideAmount() - amount : amount).low,
                 day};
  line.id = files::Cat(cause, is_debit ? " -" : " ", WideAmount(line.amount).Text());
  line.registered.kind = kind;
  return line;
}

std::optional<BankBalances> FollowBalances(const Worksheet& sheet,
                                           const std::vector<RegisteredStatement>& statements,
                                           const BankDays& days) {
  std::optional<BankBalances> found;
  for (StatementRun& run : RunsOf(statements)) {
    const WideAmount moved = SumOfDays(days, run.days.first, run.days.last);
    const WideAmount between =
        SumOfDays(days, found.has_value() ? found->latest_day + 1 : INT64_MIN, run.days.first - 1);
    ChooseEnds(moved, found.has_value() ? std::optional(found->latest + between) : std::nullopt, &run);
    BankBalances& balances = found.has_value()
                                 ? *found
                                 : found.emplace(BankBalances{run.opening - between, run.opening - between});
    const auto add_gap = [&](std::string_view place, const WideAmount& amount, const std::string& message) {
      if (amount == WideAmount()) return;
      balances.gaps.push_back(MakeBalanceLine(RegisteredLine::Kind::kMissingStatement,
                                              files::Cat(place, run.days.first), amount, run.days.first));
      balances.gaps.back().text =
          message + ": a statement is missing" + (place == "from " ? ", or the files have a line twice" : "");
    };
    add_gap("before ", run.opening - between - balances.latest,
            files::Cat("the statement from ", files::DayText(run.days.first), " opens with a balance of ",
                       BalanceText(sheet, run.opening), ", but the previous statement closed with ",
                       BalanceText(sheet, balances.latest)));
    add_gap("from ", run.closing - run.opening - moved,
            files::Cat("from ", files::DayText(run.days.first), " to ", files::DayText(run.days.last),
                       ", the bank's balance changes by ", BalanceText(sheet, run.closing - run.opening),
                       ", but its lines total ", BalanceText(sheet, moved)));
    balances.latest = run.closing;
    balances.latest_day = run.days.last;
  }
  return found;
}

}  // namespace paxledger::audit
