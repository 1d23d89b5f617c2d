#include "files/rows/balances.h"

#include <algorithm>
#include <utility>

#include "files/cells/text.h"

namespace paxledger::files {
namespace {

constexpr size_t kFindingsMax = 20;
constexpr size_t kAlternativesMax = 64;

}  // namespace

void RunningBalance::Stated(Summary which, const std::optional<Number>& balance, std::optional<Day> day) {
  // An opening balance may bear the day before, unless a month begins with it.
  if (which == Summary::kOpening && day.has_value() && !first_day_.has_value())
    first_day_ = *day + (DayText(*day).ends_with("-01") ? 0 : 1);
  if (which == Summary::kClosing && day.has_value()) last_day_ = std::max(last_day_, day);
  if (which == Summary::kOpening && !opening_.has_value()) opening_ = balance;
  if (which == Summary::kClosing) closing_ = balance;
  if (which != Summary::kBalanceOfADay || !balance.has_value()) return;
  if (dated_.size() == 2) dated_.pop_back();
  dated_.push_back({*balance, day, rows_, !has_seen_table_});
}

void RunningBalance::Link(Chain& chain, const Number& base, const Row& row) const {
  if (!chain.first.has_value()) chain.first = base;
  if (chain.last.has_value() && base != *chain.last && std::ranges::count(chain.alternatives, base) == 0 &&
      ++chain.gaps <= kFindingsMax)
    chain.findings.push_back(
        Cat(file_.Cite(row.record, kBalance), ": the running balance is off by ", (base - *chain.last).Text(),
            ": an earlier row is missing or duplicated, or was skipped although it moved money"));
  chain.took_alternative =
      chain.took_alternative || (chain.last != base && std::ranges::count(chain.alternatives, base) > 0);
  chain.last = base;
  chain.alternatives.clear();
}

void RunningBalance::LeaveOut(const Row& row) {
  whole_ = whole_ && row.other_currency;
  has_other_currency_ = has_other_currency_ || row.other_currency;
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

void RunningBalance::See(Row* row) {
  has_seen_table_ = true;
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
  if (row->day.has_value()) {
    (top_day_.has_value() ? bottom_day_ : top_day_) = row->day;
    earliest_day_ = std::min(earliest_day_.value_or(*row->day), *row->day);
    latest_day_ = std::max(latest_day_, row->day);
  }
  ++rows_;
  if (row->balance.has_value()) Link(up_, *row->balance + sum_, *row);
  sum_ += row->BalanceChange(file_);
  if (row->balance.has_value()) Link(down_, *row->balance - sum_, *row);
}

void RunningBalance::TakeDatedBalance(const DatedBalance& stated, Balances* balances) const {
  const bool is_below = stated.rows_above == rows_;
  const bool has_days = earliest_day_ != latest_day_;
  if (!stated.day.has_value()) {
    if (is_below && (opening_.has_value() || (has_days && !balances->newest_first)) &&
        !balances->closing.has_value())
      balances->closing = stated.amount;
    return;
  }
  if (stated.day < earliest_day_ && !balances->opening.has_value()) balances->opening = stated.amount;
  const bool is_after_rows =
      stated.day > latest_day_ || (stated.day == latest_day_ &&
                                   (is_below || (stated.rows_above == 0 && (has_days || stated.is_heading))));
  if (!is_after_rows) return;
  // The balance on the day of a download can include rows after those that were asked for.
  const bool is_later = last_day_.has_value() ? stated.day > last_day_
                                              : stated.day > latest_day_ && balances->closing.has_value() &&
                                                    balances->closing != stated.amount;
  balances->has_later_balance = is_later && !balances->closing.has_value();
  if (is_later) return;
  balances->closing = stated.amount;
  balances->has_running_balance = false;
  balances->last_day = std::max(balances->last_day, stated.day);
}

Balances RunningBalance::End() const {
  Balances balances{.first_day = first_day_, .last_day = last_day_};
  balances.newest_first =
      up_.gaps != down_.gaps ? up_.gaps < down_.gaps : bottom_day_.has_value() && bottom_day_ < top_day_;
  const Chain& chain = balances.newest_first ? up_ : down_;
  for (const std::string& finding : chain.findings)
    balances.failures.push_back({Failure::Cause::kRows, finding});
  const bool has_order =
      up_.gaps != down_.gaps || bottom_day_ != top_day_ || sum_.sign() != 0 || up_.first == down_.first;
  const bool is_whole = whole_ && !chain.took_alternative;
  balances.has_unusable_balance =
      !is_whole && (chain.first.has_value() || opening_.has_value() || closing_.has_value());
  if (is_whole && !has_order && !opening_.has_value() && !closing_.has_value())
    balances.if_reversed = up_.first;
  if (is_whole && chain.last.has_value() && (has_order || balances.if_reversed.has_value())) {
    balances.opening = balances.newest_first ? *chain.last - sum_ : chain.first;
    balances.closing = balances.newest_first ? chain.first : *chain.last + sum_;
    balances.has_running_balance = true;
  }
  // A stated balance does not say which of several currencies it is of.
  if (is_whole && !has_other_currency_) {
    if (opening_.has_value()) balances.opening = opening_;
    if (closing_.has_value()) {
      balances.closing = closing_;
      balances.has_running_balance = false;
    }
    for (size_t i = 0; i < dated_.size() && !closing_.has_value(); ++i)
      TakeDatedBalance(dated_[i], &balances);
    if (!balances.has_running_balance && balances.if_reversed.has_value()) {
      if (balances.if_reversed == balances.closing) balances.opening = balances.closing;
      balances.if_reversed.reset();
    }
  }
  Claims& claims = balances.statements.emplace_back();
  claims.first_day = first_day_.has_value() ? first_day_ : earliest_day_;
  claims.last_day = std::max(balances.last_day, latest_day_);
  std::tie(claims.opening, claims.closing) = std::tie(balances.opening, balances.closing);
  claims.finality = Finality::kLatest;
  if (chain.gaps == 0) claims.moved = sum_;
  return balances;
}

CheckableClaims Balances::Checkable() const {
  const auto has_balance = [](const Claims& one) {
    return one.opening.has_value() || one.closing.has_value();
  };
  const auto confirms_rows = [](const Claims& one) {
    return (one.opening.has_value() && one.closing.has_value()) ||
           (!one.totals.empty() && !one.countings.empty());
  };
  return {.account = std::ranges::any_of(statements, [](const Claims& one) { return !one.account.empty(); }),
          .rows = !statements.empty() && std::ranges::all_of(statements, confirms_rows),
          .balance = std::ranges::any_of(statements, has_balance),
          .has_earlier_balance = std::ranges::count_if(statements, has_balance) > 1,
          .has_unusable_balance = has_unusable_balance};
}

}  // namespace paxledger::files
