#include "txn/balances/shard_balances.h"

#include <algorithm>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

#include "base/mark.h"
#include "base/planted.h"
#include "txn/index/class_days.h"
#include "txn/index/posted_lines.h"
#include "txn/segments/segment_cache.h"
#include "txn/shard/audit_pages.h"

namespace paxledger {
namespace {

constexpr size_t kClassRowsPerTurn = 256;

absl::Status ShardMoved() { return absl::UnavailableError("the shard moved to another node meanwhile"); }
absl::Status RulesChanged() { return absl::UnavailableError("the ledger's settings are being changed"); }

/// Whether sums by class are enough for the request.
bool IsOfClasses(const BalancesRequest& request, const LedgerRules& rules) {
  return request.time != BalancesTime::kMoment && request.grouping <= Grouping::kClass &&
         request.prefix.empty() && (request.match.empty() || rules.chart.Find(request.match) != nullptr) &&
         request.without_class_in.value_or(rules.chart) == rules.chart;
}

/// The index follows the log, where a transaction of several shards can be posted after one that was committed later. So the newest lines
/// of the statement decide `since`, if they show the balance leaving zero (accounting.md rule 7).
Task<absl::StatusOr<LogTime>> LeftZeroAt(NodeContext& node, ShardId shard, LedgerKey key,
                                         UnclearedAccount indexed, LogTime closed) {
  constexpr size_t kLinesMax = 32;
  if (!node.Hosts(shard)) co_return ShardMoved();
  std::optional<StatementScan> scan =
      node.machine(shard).ScanStatement(key, {LogTime{}, closed, LineOrder::kNewestFirst, {}, kLinesMax});
  if (!scan.has_value()) co_return indexed.since;
  for (;;) {
    co_await YieldIfDue(*node.ports().executor);
    if (!node.Hosts(shard)) co_return ShardMoved();
    const auto progress = node.machine(shard).StepStatement(*scan, kLinesMax);
    if (SegmentCache::IsMiss(progress.status())) co_return indexed.since;  // the list needs no archive
    if (!progress.ok()) co_return progress.status();
    if (*progress == StatementScan::Progress::kDone) break;
  }
  const auto net_debits = [](const LedgerLine& line) {
    return WideAmount(line.debits_after) - WideAmount(line.credits_after);
  };
  // The index can have lines after `closed`.
  const std::vector<LedgerLine>& lines = scan->lines();
  if (lines.empty() || indexed.since > closed || net_debits(lines.front()) != indexed.net_debits)
    co_return indexed.since;
  for (const LedgerLine& line : lines) {
    const WideAmount amount(line.amount);
    if (net_debits(line) == (line.side == Side::kDebit ? amount : WideAmount{} - amount))
      co_return line.key.committed_at;
  }
  co_return indexed.since;
}

}  // namespace

Task<absl::StatusOr<BalancesAnswer>> ShardBalances::SumHere(BalancesQuestion question, Deadline deadline) {
  const ShardId shard = question.shard;
  BalancesRequest& request = question.request;
  absl::Status status;
  // Before the wait for the totals, since the record must reach back to the moment.
  const auto watch = [&] {
    if (request.time == BalancesTime::kMoment || !node_.Hosts(shard)) return;
    ShardMachine& machine = node_.machine(shard);
    machine.WatchChanges(request.ledger, LogTime{node_.wall_us()});
  };
  watch();
  const bool has_totals = IsOfClasses(request, node_.machine(shard).rules().Of(request.ledger).rules) &&
                          parts_.totals.KeepIfWorthwhile(shard, request.ledger);
  if (has_totals) status = co_await parts_.totals.Reach(shard, request.ledger, deadline);
  if (!status.ok()) co_return status;
  watch();
  const absl::StatusOr<LogTime> closed = co_await parts_.reader.CloseShard(shard, request.at, deadline);
  if (!closed.ok()) co_return closed.status();
  if (!node_.Hosts(shard)) co_return ShardMoved();
  if (request.at == LogTime{}) request.at = *closed;
  ShardMachine& machine = node_.machine(shard);
  const LedgerRules& rules = machine.rules().Of(request.ledger).rules;
  const bool of_classes = (has_totals || rules.chart_version != 0) && IsOfClasses(request, rules);
  std::optional<LaterChanges> later = LaterChanges{};
  if (of_classes || request.time == BalancesTime::kNow)
    later = machine.recent_changes().After(request.ledger, request.at);
  if (!later.has_value() || (of_classes && parts_.totals.Current(shard, request.ledger) == nullptr)) {
    Mark("sums.too_late");
    co_return BalancesAnswer{.too_late = true};
  }
  if (!later->accounts.empty()) Mark("sums.later_changes");
  if (Bug("sums.later_changes_kept")) later = LaterChanges{};
  const BalancesAnswer head{false, rules.version, request.at};
  Reading reading{shard, std::move(request), deadline, rules, *std::move(later), machine.applied(), head};
  Task<absl::Status> summing = of_classes ? SumClasses(&reading) : ScanAccounts(&reading);
  status = co_await std::move(summing);
  if (!status.ok()) co_return status;
  co_return std::move(reading.answer);
}

Task<absl::Status> ShardBalances::SumClasses(Reading* reading) {
  const BalancesRequest& request = reading->request;
  GroupSums sums = parts_.totals.Current(reading->shard, request.ledger)->sums;
  for (const auto& [id, change] : reading->later.accounts) {
    const Account* account = node_.machine(reading->shard).FindAccount({request.ledger, id});
    Check(account != nullptr, "an account that changed exists");
    GroupTotals& sum = sums[ClassKey(reading->rules.chart, id, account->spec.asset)];
    sum.Subtract(GroupTotals::Of(account->totals));
    if (account->opened_at <= request.at) sum.Add(GroupTotals::Of(reading->later.Undo(id, account->totals)));
  }
  std::erase_if(sums, [&](const auto& group) {
    const std::string& name = group.first.name;
    return group.second.accounts == 0 || (!request.match.empty() && name != request.match) ||
           (request.without_class_in.has_value() && !name.empty());
  });
  if (request.time == BalancesTime::kDay) {
    const absl::Status read = co_await ReadClassDays(reading, &sums);
    if (!read.ok()) co_return read;
  }
  for (const auto& [key, totals] : sums)
    reading->answer.groups.push_back(
        {{request.grouping == Grouping::kClass ? key.name : "", key.asset}, totals});
  co_return absl::OkStatus();
}

Task<absl::Status> ShardBalances::ReadClassDays(Reading* reading, GroupSums* sums) {
  const BalancesRequest& request = reading->request;
  const absl::StatusOr<IndexView> view =
      co_await parts_.indexer.Reach(reading->shard, {IndexKind::kClasses, request.ledger}, reading->deadline);
  if (!view.ok()) co_return view.status();
  if (view->head.edition != EditionOf(IndexKind::kClasses, reading->rules)) co_return RulesChanged();
  ClassDayReader days(*view->rows, view->prefix);
  for (auto& [key, sum] : *sums) {
    co_await YieldIfDue(*node_.ports().executor);
    const absl::StatusOr<GroupTotals> before = days.Through(key, Date{request.from.value - 1});
    const absl::StatusOr<GroupTotals> through = days.Through(key, request.through);
    if (!before.ok() || !through.ok()) co_return before.ok() ? through.status() : before.status();
    sum = GroupTotals{sum.accounts};
    sum.Add(*through);
    sum.Subtract(*before);
  }
  const absl::Status taken_off = co_await TakeOffLaterLines(reading, &*view, sums);
  co_return taken_off;
}

// The index is in the order of the log, and has gone on since the moment.
Task<absl::Status> ShardBalances::TakeOffLaterLines(Reading* reading, const IndexView* view,
                                                    GroupSums* sums) {
  const BalancesRequest& request = reading->request;
  const LogIndex first =
      reading->later.first_entry == LogIndex{} ? Next(reading->applied) : reading->later.first_entry;
  if (first > view->head.at) co_return absl::OkStatus();
  if (!node_.Hosts(reading->shard)) co_return ShardMoved();
  absl::StatusOr<ClassDayChanges> changes =
      ClassDayChanges::Begin(*view->rows, view->prefix, reading->rules.chart);
  if (!changes.ok()) co_return changes.status();
  PostedLines lines(node_, reading->shard);
  BusinessDayCache days(reading->rules.calendar);
  const std::function<void(const PostedLine&)> take_off = [&](const PostedLine& line) {
    if (line.ledger == request.ledger) changes->TakeOff(lines.ForClasses(days, line), request.at);
  };
  for (LogIndex index = first; index <= view->head.at; index = Next(index)) {
    const absl::StatusOr<size_t> read = co_await lines.Read(index, take_off);
    if (!read.ok()) co_return read.status();
  }
  for (;;) {
    const absl::StatusOr<bool> settled = changes->Settle(kClassRowsPerTurn);
    if (!settled.ok()) co_return settled.status();
    if (*settled) break;
    co_await LetOthersRun(*node_.ports().executor);
  }
  changes->AddTo(request.from, request.through, sums);
  co_return absl::OkStatus();
}

Task<absl::StatusOr<UnclearedAnswer>> ShardBalances::UnclearedHere(UnclearedQuestion question,
                                                                   Deadline deadline) {
  const UnclearedRequest& request = question.request;
  const absl::StatusOr<LogTime> closed =
      co_await parts_.reader.CloseShard(question.shard, LogTime{}, deadline);
  if (!closed.ok()) co_return closed.status();
  if (!node_.Hosts(question.shard)) co_return ShardMoved();
  const LedgerRules rules = node_.machine(question.shard).rules().Of(request.ledger).rules;
  const absl::StatusOr<IndexView> view =
      co_await parts_.indexer.Reach(question.shard, {IndexKind::kClasses, request.ledger}, deadline);
  if (!view.ok()) co_return view.status();
  if (view->head.edition != EditionOf(IndexKind::kClasses, rules)) co_return RulesChanged();
  UnclearedAnswer answer{rules.version, {}};
  ClassDayReader index(*view->rows, view->prefix);
  for (std::string after = request.after; !deadline.Passed(node_.now_us());) {
    const absl::StatusOr<std::vector<UnclearedAccount>> some = index.Uncleared(after, kClassRowsPerTurn);
    if (!some.ok()) co_return some.status();
    for (const UnclearedAccount& account : *some) {
      const AccountClass* of = rules.chart.ClassOf(account.id);
      const auto is_listed = [&](LogTime since) {
        return of != nullptr && (!request.only_overdue || IsOverdue(*of, since, question.now));
      };
      if (!is_listed(account.since)) continue;
      if (deadline.Passed(node_.now_us()))
        co_return absl::DeadlineExceededError("not all accounts were read in time");
      const LedgerKey key{request.ledger, account.id};
      const absl::StatusOr<LogTime> since = co_await LeftZeroAt(node_, question.shard, key, account, *closed);
      if (!since.ok()) co_return since.status();
      if (is_listed(*since)) answer.accounts.emplace_back(account).since = *since;
      if (answer.accounts.size() > request.limit) co_return answer;
    }
    if (some->size() < kClassRowsPerTurn) co_return answer;
    after = some->back().id;
    co_await LetOthersRun(*node_.ports().executor);
  }
  co_return absl::DeadlineExceededError("not all accounts were read in time");
}

Task<absl::StatusOr<ClassDaysDigest>> ShardBalances::DigestClassDays(ShardId shard, std::string ledger,
                                                                     Deadline deadline) {
  const LedgerRules rules = node_.machine(shard).rules().Of(ledger).rules;
  const absl::StatusOr<IndexView> view =
      co_await parts_.indexer.Reach(shard, {IndexKind::kClasses, std::move(ledger)}, deadline);
  if (!view.ok()) co_return view.status();
  if (view->head.edition != EditionOf(IndexKind::kClasses, rules)) co_return RulesChanged();
  ClassDaysDigest digest{view->head.at, rules.version, {}};
  ClassDayReader days(*view->rows, view->prefix);
  for (GroupKey key;;) {
    const absl::StatusOr<std::optional<GroupKey>> next = days.NextGroup(key);
    if (!next.ok()) co_return next.status();
    const std::optional<GroupKey>& found = *next;
    if (!found.has_value()) co_return digest;
    key = *found;
    const absl::StatusOr<ClassDaysDigest::Group> group = days.DigestOf(key);
    if (!group.ok()) co_return group.status();
    digest.groups.emplace(key, *group);
    co_await LetOthersRun(*node_.ports().executor);
  }
}

Task<absl::StatusOr<AuditPage>> ShardBalances::AuditPageHere(AuditPageRequest request, Deadline deadline) {
  const ShardId shard = request.shard;
  const std::string& ledger = request.after;
  if (!node_.Hosts(shard)) co_return ShardMoved();
  if (node_.machine(shard).rules().Of(ledger).rules.chart_version == 0)
    co_return absl::NotFoundError("the shard has no chart of this ledger");
  const PageOrigin origin{node_.options().cluster_id, node_.options().data_centre, node_.shards(), shard};
  if (request.part == AuditPageRequest::Part::kClassDays) {
    const absl::StatusOr<ClassDaysDigest> digest = co_await DigestClassDays(shard, ledger, deadline);
    if (!digest.ok() || !node_.Hosts(shard)) co_return digest.ok() ? ShardMoved() : digest.status();
    co_return AuditPage{ClassDaysPage(origin, node_.machine(shard), *digest)};
  }
  const absl::Status reached = co_await parts_.totals.Reach(shard, ledger, deadline);
  if (!reached.ok()) co_return reached;
  const ClassTotals::OfLedger* totals = node_.Hosts(shard) ? parts_.totals.Current(shard, ledger) : nullptr;
  if (totals == nullptr) co_return RulesChanged();
  const ShardMachine& machine = node_.machine(shard);
  co_return AuditPage{
      ClassTotalsPage(origin, machine, machine.rules().Of(ledger).rules.version, totals->sums)};
}

}  // namespace paxledger
