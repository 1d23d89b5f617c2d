// What clients read by date, and what they search for. It is judged in the end (tests/sim/days_checker).
#include <algorithm>
#include <utility>

#include "tests/sim/workload.h"

namespace paxledger::sim {
namespace {

constexpr absl::Duration kPause = absl::Milliseconds(100);
constexpr uint64_t kKindsOfSearch = 4;

}  // namespace

Task<void> Workload::ReadByDate(uint32_t machine) {
  const Date through{Today().value + static_cast<int32_t>(random_.Between(-3, 2))};
  const Date from =
      random_.Chance(1, 2) ? kDateMin : Date{through.value - static_cast<int32_t>(random_.Below(3))};
  const uint64_t roll = random_.Below(6);
  bool answered = false;
  if (roll < 3) {
    const auto of = static_cast<DaysRequest::Of>(roll);
    DaysRequest request{ledger(), of, from, through};
    if (of == DaysRequest::Of::kAccount) request.account = AnyAccount();
    request.limit = 2 + random_.Below(10);
    answered = co_await ReadSums(machine, std::move(request));
  } else if (roll < 5) {
    DayLinesRequest request{ledger(), AnyAccount(), from, through};
    request.limit = 3 + random_.Below(30);
    answered = co_await ReadLines(machine, std::move(request));
  } else {
    DaysHeard::Found search{AnySearch(random_.Below(kKindsOfSearch)), {}, false};
    answered = co_await Search(machine, std::move(search));
  }
  (void)answered;
}

Task<bool> Workload::ReadSums(uint32_t machine, DaysRequest request) {
  for (;;) {
    const int64_t began_us = cluster_.scheduler().now_us();
    const absl::StatusOr<DaysPage> page =
        co_await calls_.Call(machine, &AccountingService::ReadDays, request);
    if (!page.ok()) co_return false;
    heard_.sums.push_back({request, *page, began_us});
    if (!page->has_more) co_return true;
    request.cut = page->cut;
    request.after = page->next;
    if (!finishing_) machine = OtherMachine(0);
  }
}

Task<bool> Workload::ReadLines(uint32_t machine, DayLinesRequest request) {
  for (;;) {
    const int64_t began_us = cluster_.scheduler().now_us();
    const absl::StatusOr<DayLinesPage> read =
        co_await calls_.Call(machine, &AccountingService::ReadDayLines, request);
    if (!read.ok()) co_return false;
    heard_.statements.push_back({request, *read, began_us});
    if (!read->page.has_more || read->page.lines.empty()) co_return !read->page.has_more;
    const StatementLine& last = read->page.lines.back();
    request.cut = read->page.closed_until;
    request.after = {
        last.date.value_or(kDateMin), last.line.key, {last.line.debits_after, last.line.credits_after}};
    if (!finishing_) machine = OtherMachine(0);
  }
}

SearchRequest Workload::AnySearch(uint64_t kind) {
  SearchRequest request;
  request.ledger = ledger();
  request.limit = 5 + random_.Below(60);
  SearchFilters& filters = request.filters;
  if (kind == 0 && history_.ids() > 0) {
    const Transaction* body = &history_.BodyOf(AnyKnownBody());
    for (int i = 0; i < 20 && body->transfers.front().of.empty(); ++i)
      body = &history_.BodyOf(AnyKnownBody());
    const Transfer& first = body->transfers.front();
    filters.follows = first.of.empty() ? first.id : first.of;
    return request;
  }
  if (random_.Chance(1, 2)) filters.account = AnyAccount();
  if (kind == 1) {
    const Amount least = 1 + random_.Below(100);
    filters.amount_min = least;
    filters.amount_max = least + random_.Below(30);
  } else if (kind == 2) {
    request.collection = Collection::kRefused;
  } else {
    const LogTime any{SimClock::kEpochUs + random_.Between(0, cluster_.scheduler().now_us())};
    filters.from = filters.until = days_.At(any);
  }
  return request;
}

Task<bool> Workload::Search(uint32_t machine, DaysHeard::Found found) {
  SearchRequest request = found.request;
  for (bool more = true; more;) {
    const absl::StatusOr<SearchPage> page = co_await calls_.Call(machine, &HistoryService::Search, request);
    if (!page.ok()) co_return false;
    for (const ListedTransfer& listed : page->transfers)
      found.transfers.push_back(NameOfTransfer(listed.of->transaction, listed.transfer));
    more = page->has_more;
    request.place = page->next;
  }
  heard_.searches.push_back(std::move(found));
  co_return true;
}

void Workload::LookAtDays(const JournalFold& fold) {
  for (const JournalFold::Refusal& refusal : fold.Refusals()) heard_.refused_by_rest.insert(refusal.body->id);
  tasks_.Spawn(LookAtDaysEverywhere());
}

Task<void> Workload::LookAtDaysEverywhere() {
  RulesRequest rules{ledger(), std::nullopt, SearchRules{{}, false, true, true}};
  co_await ChangeRules(OtherMachine(0), std::move(rules), 0);
  for (uint32_t machine = 1; machine <= cluster_.size(); ++machine) {
    if (!cluster_.counts(machine)) continue;
    tasks_.Spawn(LookAtSums(machine));
    tasks_.Spawn(SearchAtRest(machine, machine % kKindsOfSearch));
  }
  tasks_.Spawn(SearchAtRest(OtherMachine(0), 0));
}

Task<void> Workload::LookAtSums(uint32_t machine) {
  const Date from = days_.At(LogTime{SimClock::kEpochUs + random_.Between(0, cluster_.scheduler().now_us())});
  DaysRequest request{ledger(), DaysRequest::Of::kAccounts, from, kDateMax};
  request.limit = accounts_.size();
  for (;;) {
    const bool answered = co_await ReadSums(machine, request);
    if (answered) co_return;
    co_await SleepFor(strand_, kPause);
  }
}

Task<void> Workload::SearchAtRest(uint32_t machine, uint64_t kind) {
  const DaysHeard::Found search{AnySearch(kind), {}, true};
  for (;;) {
    const bool answered = co_await Search(machine, search);
    if (answered) co_return;
    co_await SleepFor(strand_, kPause);
  }
}

}  // namespace paxledger::sim
