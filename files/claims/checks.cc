#include "files/claims/checks.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <optional>
#include <tuple>
#include <utility>

#include "absl/time/civil_time.h"
#include "base/json/json_fields.h"
#include "files/cells/text.h"

namespace paxledger::files {
namespace {

using Cause = Failure::Cause;

constexpr size_t kFailuresOfACauseMax = 20;
constexpr uint64_t kRegularStepsPerJump = 10;

std::string PlaceOf(const Claims& statement) {
  return statement.line == 0 ? "" : Cat("line ", statement.line, ": ");
}

std::string TitleOf(const Claims& statement) {
  return Cat(statement.number.has_value() ? Cat("statement ", *statement.number) : "the statement",
             statement.last_day.has_value() ? " of " + DayText(*statement.last_day) : "");
}

std::string KeyOf(const std::optional<Number>& balance) {
  return balance.has_value() ? balance->Text(0) : "";
}

/// The sum and the count of the rows that `total` is about.
std::pair<Number, uint64_t> RowsOf(const StatedTotal& total, const RowTotals& rows) {
  if (total.of == StatedTotal::Of::kCredits) return {rows.credits, rows.credit_count};
  if (total.of == StatedTotal::Of::kDebits) return {rows.debits, rows.debit_count};
  return {total.of == StatedTotal::Of::kEntries ? rows.credits + rows.debits : rows.credits - rows.debits,
          rows.credit_count + rows.debit_count};
}

bool HasSum(const Claims& statement, const StatedTotal& total, const RowTotals& rows) {
  const Number stated = total.sum.value_or(Number());
  const Number net = rows.credits - rows.debits;
  if (!total.sum.has_value() || RowsOf(total, rows).first.Abs() == stated.Abs()) return true;
  if (total.of == StatedTotal::Of::kEntries) return stated.Abs() == net.Abs();  // some banks net this sum
  const std::array meanings{rows.credits, rows.debits, rows.credits + rows.debits,
                            (statement.opening.value_or(Number()) + net).Abs()};
  return total.of == StatedTotal::Of::kUnspecified && std::ranges::count(meanings, stated.Abs()) > 0;
}

class ClaimChecker {
 public:
  explicit ClaimChecker(std::span<const Claims> statements)
      : statements_(statements), order_(statements.size()) {
    std::iota(order_.begin(), order_.end(), size_t{0});
    if (std::ranges::all_of(statements, [](const Claims& one) { return one.last_day.has_value(); }))
      std::ranges::sort(order_, {}, [&](size_t one) { return std::pair(statements[one].last_day, one); });
  }

  std::vector<Failure> Run() && {
    std::map<uint64_t, size_t> previous;  // by file
    for (const size_t one : order_) {
      const auto [before, is_first] = previous.try_emplace(statements_[one].file, one);
      is_first ? CheckOpeningAgainstFiles(one) : CheckOpening(std::exchange(before->second, one), one);
      CheckRows(one);
    }
    CheckPages();
    CheckNumbers();
    std::map<Day, std::vector<size_t>> by_day;
    for (const size_t one : order_) {
      if (const std::optional<Day> day = statements_[one].last_day) by_day[*day].push_back(one);
    }
    for (const auto& [day, closers] : by_day) {
      if (closers.size() > 1) CheckDay(day, closers);
    }
    return std::move(failures_);
  }

 private:
  void Fail(Cause cause, size_t statement, size_t other, std::string message) {
    if (++counts_[cause] <= kFailuresOfACauseMax || statements_[statement].line == 0)
      failures_.push_back({cause, std::move(message), statement, other});
  }

  void CheckRows(size_t number) {
    const Claims& one = statements_[number];
    if (one.opening.has_value() && one.closing.has_value() && one.moved.has_value() &&
        *one.opening + *one.moved != *one.closing)
      Fail(Cause::kRows, number, number,
           Cat(PlaceOf(one), "the opening balance of ", one.opening->Text(), " plus the rows is ",
               (*one.opening + *one.moved).Text(), ", but the closing balance is ", one.closing->Text(),
               ": rows that total ", (*one.closing - *one.opening - *one.moved).Text(), " are missing"));
    // The totals on a page may be those of the whole statement.
    if (one.countings.empty() || one.opens_midway || one.has_next_page) return;
    for (const StatedTotal& total : one.totals) {
      constexpr std::array<std::string_view, 5> kNouns = {"credits", "debits", "entries", "a net amount",
                                                          "a total"};
      const std::string states =
          Cat(total.place.empty() ? PlaceOf(one) : total.place + ": ", "the file states ");
      const std::string_view noun = kNouns[static_cast<size_t>(total.of)];
      const auto [sum, count] = RowsOf(total, one.countings.front());
      const auto has_sum = [&](const RowTotals& rows) { return HasSum(one, total, rows); };
      const auto has_count = [&](const RowTotals& rows) { return RowsOf(total, rows).second == total.count; };
      if (total.sum.has_value() && std::ranges::none_of(one.countings, has_sum)) {
        Fail(Cause::kRows, number, number,
             Cat(states, noun, " of ", total.sum->Text(), ", but its rows total ", sum.Text(),
                 ": rows are missing or were changed"));
        return;
      }
      if (total.count.has_value() && std::ranges::none_of(one.countings, has_count)) {
        Fail(Cause::kRows, number, number,
             Cat(states, *total.count, " ", noun, ", but it has ", count, ": rows are missing or repeated"));
        return;
      }
    }
  }

  void CheckOpening(size_t previous, size_t number) {
    const Claims& one = statements_[number];
    const std::optional<Number>& closed = statements_[previous].closing;
    if (closed.has_value() && one.opening.has_value() && one.moved.has_value() && closed != one.opening)
      Fail(Cause::kBalanceBreak, number, previous,
           Cat(PlaceOf(one), "the statement opens with ", one.opening->Text(),
               ", but the previous statement closed with a balance of ", closed->Text(),
               ": a statement is missing or duplicated"));
  }

  /// Files may overlap, so only a statement that nothing overlaps must continue an earlier one.
  void CheckOpeningAgainstFiles(size_t number) {
    const Claims& one = statements_[number];
    if (!one.moved.has_value() || !one.opening.has_value() || !one.last_day.has_value()) return;
    const Day first_day = one.first_day.value_or(*one.last_day);
    std::optional<std::pair<Day, size_t>> before;
    for (const size_t candidate : order_) {
      const Claims& other = statements_[candidate];
      if (other.file == one.file || !other.closing.has_value() || !other.last_day.has_value()) continue;
      const bool overlaps =
          *other.last_day >= first_day && other.first_day.value_or(*other.last_day) <= *one.last_day;
      if (overlaps || other.closing == one.opening) return;
      if (*other.last_day < first_day) before = {*other.last_day, candidate};
    }
    if (before.has_value())
      Fail(Cause::kBalanceBreak, number, before->second,
           Cat("the statement opens with ", one.opening->Text(), ", but the one that was imported up to ",
               DayText(before->first), " closed with another balance: import the statement between them"));
  }

  void CheckPages() {
    // A page is known by its number and the balance at its edge. UINT64_MAX stands for any number.
    std::map<std::pair<std::string, uint64_t>, std::vector<size_t>> starts;
    std::map<std::pair<std::string, uint64_t>, std::vector<size_t>> ends;
    std::map<Day, size_t> whole;  // by last day
    const auto edge = [](const Claims& one, const std::optional<Number>& balance) {
      return balance.has_value() ? KeyOf(balance) : Cat("#", one.number.value_or(0));
    };
    for (const size_t number : order_) {
      const Claims& one = statements_[number];
      const uint64_t page = one.page.value_or(0);
      if (one.opens_midway || page > 1) {
        for (const std::string& key : {KeyOf(one.opening), edge(one, {})})
          starts[{key, page}].push_back(number);
        if (one.opens_midway) starts[{KeyOf(one.opening), UINT64_MAX}].push_back(number);
      }
      if (one.has_next_page || page > 0) {
        for (const std::string& key : {KeyOf(one.closing), edge(one, {})})
          ends[{key, page}].push_back(number);
      }
      if (one.has_next_page) ends[{KeyOf(one.closing), UINT64_MAX}].push_back(number);
      if (!one.opens_midway && one.covers_its_period()) whole[one.last_day.value_or(0)] = number;
    }
    for (const size_t number : order_) {
      const Claims& one = statements_[number];
      const Day day = one.last_day.value_or(-1);
      const auto later = whole.lower_bound(day);
      if (later != whole.end() && statements_[later->second].first_day.value_or(later->first) <= day)
        continue;
      const auto has = [&](const auto& pages, const std::optional<Number>& balance, uint64_t page) {
        return std::ranges::any_of(std::array{edge(one, balance), edge(one, {})},
                                   [&](const std::string& key) {
                                     const auto found = pages.find({key, page});
                                     const bool identifies = key != "#0" || !balance.has_value();
                                     return identifies && found != pages.end() &&
                                            (found->second.size() > 1 || found->second.front() != number);
                                   });
      };
      const uint64_t page = one.page.value_or(0);
      const std::string title = Cat(page == 0 ? "a page" : Cat("page ", page), " of ", TitleOf(one));
      // Some banks call every balance intermediate, and every statement page 1.
      if (one.has_next_page && !has(starts, one.closing, page == 0 ? UINT64_MAX : page + 1) &&
          !has(starts, one.closing, 1))
        Fail(Cause::kMissingPage, number, number,
             Cat(title, " is not the last, and the next page is missing"));
      if (one.opens_midway && page != 1 && !has(ends, one.opening, page == 0 ? UINT64_MAX : page - 1))
        Fail(Cause::kMissingPage, number, number,
             Cat(title, " is not the first, and the page before it is missing"));
    }
  }

  /// Numbers can also restart each year, stay the same, or count downloads. Then a jump shows nothing.
  void CheckNumbers() {
    std::map<std::pair<Day, uint64_t>, size_t> numbered;
    for (const size_t number : order_) {
      const Claims& one = statements_[number];
      if (one.number.has_value() && one.last_day.has_value() && one.finality == Finality::kFinal)
        numbered.try_emplace({*one.last_day, *one.number}, number);
    }
    const auto year = [](Day day) { return (absl::CivilDay() + day).year(); };
    uint64_t regular = 0;
    uint64_t irregular = 0;
    for (auto before = numbered.begin(); before != numbered.end() && std::next(before) != numbered.end();
         ++before) {
      const auto [day, number] = before->first;
      const auto [next_day, next] = std::next(before)->first;
      if (next == number + 1) ++regular;
      if (next == number + 1 || (next < number && year(next_day) > year(day))) continue;
      const bool is_likely = regular > 0 || next - number <= static_cast<uint64_t>(next_day - day);
      if (next > number && is_likely && irregular * kRegularStepsPerJump <= regular)
        Fail(Cause::kMissingNumber, std::next(before)->second, before->second,
             Cat("statement ", next, " of ", DayText(next_day), " follows statement ", number, " of ",
                 DayText(day), ": a statement is missing"));
      ++irregular;
    }
  }

  /// `closers` all end on `day`. At most one final balance may be left that none of them continues.
  void CheckDay(Day day, const std::vector<size_t>& closers) {
    const auto rank = [this](size_t one) {
      return std::pair(statements_[one].number, statements_[one].page);
    };
    std::map<std::string, size_t>
        openers;  // by balance, the one with the highest number among those that move it
    std::map<std::string, size_t> closed;
    for (const size_t one : closers) {
      closed[KeyOf(statements_[one].closing)] = one;
      if (statements_[one].opening == statements_[one].closing) continue;
      size_t& opener = openers.try_emplace(KeyOf(statements_[one].opening), one).first->second;
      if (rank(one) > rank(opener)) opener = one;
    }
    std::optional<size_t> last;
    for (const size_t number : closers) {
      const Claims& one = statements_[number];
      if (!one.covers_its_period() || one.finality != Finality::kFinal) continue;
      const auto next = openers.find(KeyOf(one.closing));
      // A correction that leaves no rows also closes with the other's opening balance.
      if (next != openers.end() && (one.opening != one.closing || rank(next->second) > rank(number)))
        continue;
      const size_t rival = std::exchange(last, number).value_or(number);
      const Claims& other = statements_[rival];
      const bool has_same_start = one.first_day.value_or(day) == other.first_day.value_or(day);
      const bool opens_apart =
          one.opening.has_value() && other.opening.has_value() && one.opening != other.opening;
      if (has_same_start && opens_apart &&
          (one.number != other.number || one.opens_midway || other.opens_midway))
        continue;
      if (one.closing != other.closing) {
        Fail(Cause::kConflict, number, rival,
             Cat("two statements close ", DayText(day), " with different balances, ",
                 other.closing.value_or(Number()).Text(), " and ", one.closing.value_or(Number()).Text(),
                 ", so one corrects the other"));
      } else if (has_same_start && opens_apart && one.first_day.has_value() &&
                 !closed.contains(KeyOf(one.opening)) && !closed.contains(KeyOf(other.opening))) {
        Fail(Cause::kConflict, number, rival,
             Cat("two statements open ", DayText(*one.first_day), " with different balances, ",
                 other.opening.value_or(Number()).Text(), " and ", one.opening.value_or(Number()).Text(),
                 ", so one corrects the other"));
      }
    }
  }

  std::span<const Claims> statements_;
  std::vector<size_t> order_;
  std::vector<Failure> failures_;
  std::map<Cause, size_t> counts_;
};

}  // namespace

CheckName Failure::check() const {
  constexpr std::array kChecks = {CheckName::kAccount,    CheckName::kComplete,   CheckName::kComplete,
                                  CheckName::kContinuous, CheckName::kContinuous, CheckName::kConsistent};
  return kChecks[static_cast<size_t>(cause)];
}

std::vector<Failure> CheckClaims(std::span<const Claims> statements) {
  return ClaimChecker(statements).Run();
}

std::string_view CheckResult::status_name() const {
  return status == Status::kPassed ? "passed" : status == Status::kFailed ? "failed" : "not_possible";
}

std::vector<CheckResult> PossibleChecks(const CheckableClaims& claims) {
  const auto unless = [](CheckName check, std::string_view obstacle) {
    return CheckResult{check,
                       obstacle.empty() ? CheckResult::Status::kPassed : CheckResult::Status::kNotPossible,
                       std::string(obstacle)};
  };
  const std::string no_balance = claims.balance ? "" : Cat("the file has ", claims.lack_of_balance());
  const std::string no_totals = claims.has_unusable_balance && !claims.balance
                                    ? no_balance
                                    : "the file has neither totals nor two balances";
  return {
      unless(CheckName::kAccount, claims.account ? "" : "the file names no bank account"),
      unless(CheckName::kComplete, claims.rows ? "" : no_totals),
      unless(CheckName::kContinuous,
             !claims.balance || claims.has_earlier_balance ? no_balance : "no other statement has a balance"),
      unless(CheckName::kConsistent, no_balance)};
}

void MarkFailed(CheckName check, std::string_view message, std::vector<CheckResult>* checks) {
  const auto found = std::ranges::find(*checks, check, &CheckResult::check);
  if (found != checks->end() && found->status != CheckResult::Status::kFailed)
    *found = {check, CheckResult::Status::kFailed, std::string(message)};
}

std::vector<std::string> DescribeChecks(const std::vector<CheckResult>& checks) {
  std::map<std::pair<CheckResult::Status, std::string>, std::string> names;
  for (const CheckResult& one : checks) {
    std::string& list =
        names[{one.status, one.status == CheckResult::Status::kNotPossible ? one.reason : ""}];
    list += Cat(list.empty() ? "" : ", ", NameOf(one.check));
  }
  std::vector<std::string> lines;
  for (const auto& [kind, list] : names) {
    constexpr std::array<std::string_view, 3> kLabels = {
        "checks passed: ", "checks failed: ", "not checked: "};
    lines.push_back(Cat(kLabels[static_cast<size_t>(kind.first)], list,
                        kind.second.empty() ? "" : Cat(" (", kind.second, ")")));
  }
  return lines;
}

void AppendCheckJson(const CheckResult& result, std::string* out) {
  JsonFields(out)
      .Text("name", NameOf(result.check))
      .Text("status", result.status_name())
      .TextIfAny("reason", result.reason);
}

}  // namespace paxledger::files
