// Sums for which a shard reads its accounts one by one.
#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "ledger/account_pattern.h"
#include "txn/balances/shard_balances.h"
#include "txn/index/day_index.h"

namespace paxledger {
namespace {

constexpr size_t kScannedPerTurn = 256;

bool IsSelected(const BalancesRequest& request, const AccountRow& row) {
  const std::string& id = row.key.id;
  return row.account.opened_at <= request.at && id.starts_with(request.prefix) &&
         (request.match.empty() || MatchesPattern(request.match, id)) &&
         (!request.without_class_in.has_value() || request.without_class_in->ClassOf(id) == nullptr);
}

/// The groups of one page, and the first one of the next.
class GroupCollector {
 public:
  GroupCollector(const BalancesRequest& request, const Chart& chart)
      : request_(request), chart_(chart), paged_(request.grouping == Grouping::kSegments) {}

  /// Where a scan by id starts. The accounts of `EarlierIds` come before that, but their groups may not.
  std::string From() const { return request_.after.name.empty() ? "" : request_.after.name + ':'; }
  std::vector<std::string> EarlierIds() const {
    std::vector<std::string> ids;
    for (size_t size = 1; size <= request_.after.name.size(); ++size)
      ids.push_back(request_.after.name.substr(0, size));
    return ids;
  }
  bool Wants(const AccountRow& row) const {
    if (!paged_) return true;
    const std::string order = GroupOrder(KeyOf(row));
    return (request_.after.name.empty() || order > GroupOrder(request_.after)) &&
           (!full() || order <= groups_.rbegin()->first);
  }
  void Add(const AccountRow& row) {
    GroupKey key = KeyOf(row);
    GroupRow& group = groups_[GroupOrder(key)];
    group.key = std::move(key);
    group.totals.Add(GroupTotals::Of(row.account.totals));
    if (paged_ && groups_.size() > request_.limit + 1) groups_.erase(std::prev(groups_.end()));
  }
  /// No account after `id` belongs to the page.
  bool EndsBefore(const std::string& id) const {
    return full() && id >= groups_.rbegin()->second.key.name + ';';
  }
  void MoveTo(std::vector<GroupRow>* rows) {
    for (auto& [order, group] : groups_) rows->push_back(std::move(group));
  }

 private:
  bool full() const { return paged_ && groups_.size() > request_.limit; }
  GroupKey KeyOf(const AccountRow& row) const {
    const std::string& asset = row.account.spec.asset;
    if (request_.grouping == Grouping::kClass) return ClassKey(chart_, row.key.id, asset);
    return {std::string(paged_ ? FirstSegments(row.key.id, request_.segments) : ""), asset};
  }

  const BalancesRequest& request_;
  const Chart& chart_;
  const bool paged_;
  std::map<std::string, GroupRow> groups_;
};

std::vector<AccountRow> FindAccounts(ShardMachine& machine, const std::string& ledger,
                                     const std::vector<std::string>& ids) {
  std::vector<AccountRow> rows;
  for (const std::string& id : ids) {
    // Without its chain of lines, it counts as changed at any time.
    if (const Account* account = machine.FindAccount({ledger, id}))
      rows.push_back({{ledger, id}, *account, {{}, 0, LogTime{INT64_MAX}, {}, 0}});
  }
  return rows;
}

}  // namespace

Task<absl::Status> ShardBalances::TurnBack(Reading* reading, DayReader* days, std::vector<AccountRow>* rows) {
  const BalancesRequest& request = reading->request;
  for (AccountRow& row : *rows) {
    Totals& totals = row.account.totals;
    if (request.time == BalancesTime::kNow) {
      totals = reading->later.Undo(row.key.id, totals);
      continue;
    }
    totals.debits_pending = totals.credits_pending = 0;
    if (row.chain.latest == LogTime{} || (days == nullptr && row.chain.latest <= request.at)) continue;
    co_await YieldIfDue(*node_.ports().executor);
    if (days != nullptr) {
      const absl::StatusOr<PostedSums> sums = days->Through(row.key.id, request.through);
      if (!sums.ok()) co_return sums.status();
      totals = {sums->debits, sums->credits, 0, 0};
      continue;
    }
    const absl::StatusOr<Totals> then =
        co_await parts_.trial_balancer.PostedAt(reading->shard, row.key, request.at, reading->deadline);
    if (!then.ok()) co_return then.status();
    totals = *then;
  }
  co_return absl::OkStatus();
}

Task<absl::Status> ShardBalances::ScanAccounts(Reading* reading) {
  const BalancesRequest& request = reading->request;
  const bool is_list = request.grouping == Grouping::kAccount;
  GroupCollector groups(request, reading->rules.chart);
  ShardMachine& machine = node_.machine(reading->shard);
  std::vector<AccountRow> rows =
      FindAccounts(machine, request.ledger, is_list ? request.accounts : groups.EarlierIds());
  std::optional<AccountSnapshot> snapshot;
  const std::string_view prefix = std::max<std::string_view>(request.prefix, PatternPrefix(request.match));
  if (!is_list) snapshot = machine.SnapshotAccounts({request.ledger, prefix, groups.From()});
  absl::StatusOr<IndexView> view;
  std::optional<DayReader> days;
  if (request.time == BalancesTime::kDay) {
    view =
        co_await parts_.indexer.Reach(reading->shard, {IndexKind::kDays, request.ledger}, reading->deadline);
    if (!view.ok()) co_return view.status();
    if (view->head.edition != EditionOf(IndexKind::kDays, reading->rules))
      co_return absl::UnavailableError("the ledger's calendar is being changed");
    days.emplace(*view, request.at);
  }
  for (bool is_last = is_list;;) {
    const std::string last_id = rows.empty() ? "" : rows.back().key.id;
    std::erase_if(rows,
                  [&](const AccountRow& row) { return !IsSelected(request, row) || !groups.Wants(row); });
    const absl::Status turned = co_await TurnBack(reading, days.has_value() ? &*days : nullptr, &rows);
    if (!turned.ok()) co_return turned;
    if (!snapshot.has_value()) {
      reading->answer.accounts = std::move(rows);
      co_return absl::OkStatus();
    }
    for (const AccountRow& row : rows) groups.Add(row);
    if (is_last || groups.EndsBefore(last_id)) break;
    co_await LetOthersRun(*node_.ports().executor);
    if (reading->deadline.Passed(node_.now_us()))
      co_return absl::DeadlineExceededError("not all accounts were read in time");
    absl::StatusOr<std::vector<AccountRow>> next = snapshot->Next(kScannedPerTurn);
    if (!next.ok()) co_return next.status();
    rows = *std::move(next);
    is_last = rows.size() < kScannedPerTurn;
  }
  groups.MoveTo(&reading->answer.groups);
  co_return absl::OkStatus();
}

}  // namespace paxledger
