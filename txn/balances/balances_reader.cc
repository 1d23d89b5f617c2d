#include "txn/balances/balances_reader.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "base/async/join.h"
#include "base/level.h"
#include "txn/read/moments.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

// A busy shard is too late for the first moment, since it starts recording its changes only when it is asked.
constexpr int kMomentsMax = 8;

void MergeAnswers(const BalancesRequest& request, std::vector<BalancesAnswer> answers, BalancesPage* page) {
  std::map<std::string, GroupRow> groups;
  for (BalancesAnswer& answer : answers) {
    page->at = answer.at;
    std::ranges::move(answer.accounts, std::back_inserter(page->accounts));
    for (const GroupRow& row : answer.groups) {
      GroupRow& sum = groups[GroupOrder(row.key)];
      sum.key = row.key;
      sum.totals.Add(row.totals);
    }
  }
  for (auto& [order, row] : groups) page->groups.push_back(std::move(row));
  page->has_more = request.grouping == Grouping::kSegments && page->groups.size() > request.limit;
  if (page->has_more) page->groups.resize(request.limit);
}

DaysPage TrialBalanceOf(const BalancesPage& sums) {
  DaysPage page;
  page.cut = sums.at;
  page.is_final = sums.is_final;
  page.edition = sums.edition;
  for (const auto& [key, totals] : sums.groups) {
    page.assets.push_back({key.asset, totals.accounts, totals.debits_posted, totals.credits_posted,
                           totals.debit_balances, totals.credit_balances()});
  }
  return page;
}

}  // namespace

Task<absl::StatusOr<std::vector<BalancesAnswer>>> BalancesReader::AskShards(BalancesRequest request,
                                                                            Deadline deadline) {
  const std::vector<ShardId> shards = ShardsOfLedger(request.ledger, node_.shards());
  const bool is_given = request.time == BalancesTime::kMoment || request.at != LogTime{};
  if (is_given || shards.size() > 1) {
    const absl::StatusOr<SnapshotTime> time = co_await ChooseSnapshotTime(
        node_, request.ledger, shards, is_given ? std::optional(request.at) : std::nullopt, deadline);
    if (!time.ok()) co_return time.status();
    request.at = std::max(time->at, LogTime{1});
    // Only this raises clocks to a time that is ahead of the wall clock (transactions.md rule 19).
    absl::Status closed;
    if (node_.IsAhead(time->at)) closed = co_await CloseShards(node_, shards, *time, deadline);
    if (!closed.ok()) co_return closed;
  }
  std::map<ShardId, std::vector<std::string>> accounts;
  for (std::string& id : std::exchange(request.accounts, {}))
    accounts[ShardOfAccount(request.ledger, id, node_.shards())].push_back(std::move(id));
  std::vector<BalancesAnswer> answers(accounts.empty() ? shards.size() : accounts.size());
  JoinAll all(node_.tasks(), *node_.ports().executor);
  auto answer = answers.begin();
  for (const ShardId shard : shards) {
    if (!accounts.empty() && !accounts.contains(shard)) continue;
    if (!accounts.empty()) request.accounts = accounts[shard];
    all.Spawn(AskShard(node_, shard, BalancesQuestion{shard, request}, deadline, &*answer++));
  }
  const absl::Status failure = co_await all.Done();
  if (!failure.ok()) co_return failure;
  co_return answers;
}

Task<absl::StatusOr<BalancesPage>> BalancesReader::Read(BalancesRequest request, Deadline deadline) {
  const bool by_day = request.time == BalancesTime::kDay;
  for (int moment = 0; moment < kMomentsMax && !deadline.Passed(node_.now_us()); ++moment) {
    const absl::StatusOr<DayBooks::Standing> standing =
        co_await days_.StandingOf(request.ledger, by_day ? request.through : kDateMax, deadline);
    if (!standing.ok()) co_return standing.status();
    const LedgerRules& rules = standing->rules;
    BalancesPage page{
        {}, {}, {}, false, false, EditionOf(IndexKind::kDays, rules), rules.chart_version, rules.chart};
    if (request.edition != 0 && request.edition != page.edition)
      co_return absl::AlreadyExistsError("the ledger has had a new calendar since the first page");
    if (standing->is_final)
      page.is_final = co_await days_.HoldsAllClosed(request.ledger, request.at, deadline);
    absl::StatusOr<std::vector<BalancesAnswer>> answers = co_await AskShards(request, deadline);
    if (!answers.ok()) co_return answers.status();
    if (std::ranges::any_of(*answers, &BalancesAnswer::too_late)) continue;
    const auto [oldest, newest] = std::ranges::minmax_element(*answers, {}, &BalancesAnswer::rules_version);
    if (oldest->rules_version == rules.version && newest->rules_version == rules.version) {
      MergeAnswers(request, *std::move(answers), &page);
      co_return page;
    }
    if (oldest->rules_version >= rules.version) continue;
    // Whoever changes the rules has not brought them to every shard yet, or has died.
    const absl::StatusOr<std::vector<KeptRules>> spread =
        co_await rules_.Spread(request.ledger, rules, RulesKeeper::Reach::kOwnShards, deadline);
    if (!spread.ok()) co_return spread.status();
  }
  co_return absl::UnavailableError("the shards of the ledger could not be read at one moment");
}

Task<absl::StatusOr<DaysPage>> BalancesReader::ReadDays(DaysRequest request, Deadline deadline) {
  if (request.of == DaysRequest::Of::kAssets && request.cut == LogTime{} &&
      IsActive(Feature::kCharts, node_.level())) {
    BalancesRequest by_asset{request.ledger};
    by_asset.time = BalancesTime::kDay;
    by_asset.through = request.through;
    by_asset.edition = request.edition;
    // Most of the time is left for reading each account, in case the sums are still being built.
    const Deadline soon{node_.now_us() + (deadline.monotonic_us - node_.now_us()) / 4};
    const absl::StatusOr<BalancesPage> sums = co_await Read(std::move(by_asset), soon);
    if (sums.ok()) co_return TrialBalanceOf(*sums);
  }
  absl::StatusOr<DaysPage> page = co_await days_.ReadDays(std::move(request), deadline);
  co_return page;
}

Task<absl::StatusOr<UnclearedPage>> BalancesReader::ListUncleared(UnclearedRequest request,
                                                                  Deadline deadline) {
  const absl::StatusOr<LedgerRules> rules = co_await rules_.Read(request.ledger, deadline);
  if (!rules.ok()) co_return rules.status();
  if (rules->chart.empty()) co_return absl::NotFoundError("the ledger has no chart");
  UnclearedPage page{LogTime{node_.wall_us()}, rules->chart, {}};
  const std::vector<ShardId> shards = ShardsOfLedger(request.ledger, node_.shards());
  std::vector<UnclearedAnswer> answers(shards.size());
  JoinAll all(node_.tasks(), *node_.ports().executor);
  for (size_t i = 0; i < shards.size(); ++i)
    all.Spawn(
        AskShard(node_, shards[i], UnclearedQuestion{shards[i], request, page.now}, deadline, &answers[i]));
  absl::Status failure = co_await all.Done();
  for (UnclearedAnswer& answer : answers) {
    if (failure.ok() && answer.rules_version != rules->version)
      failure = co_await rules_.Mend(request.ledger, *rules, deadline);
    std::ranges::move(answer.accounts, std::back_inserter(page.accounts));
  }
  if (!failure.ok()) co_return failure;
  std::ranges::sort(page.accounts, {}, &UnclearedAccount::id);
  page.has_more = page.accounts.size() > request.limit;
  if (page.has_more) page.accounts.resize(request.limit);
  co_return page;
}

}  // namespace paxledger
