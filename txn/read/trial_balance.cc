#include "txn/read/trial_balance.h"

#include <algorithm>
#include <optional>
#include <queue>
#include <utility>

#include "base/async/join.h"
#include "base/mark.h"
#include "txn/read/account_slices.h"
#include "txn/read/moments.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

// Of the strand.
constexpr size_t kLinesPerTurn = 256;

constexpr size_t kScansTogether = 32'768;

Totals TotalsAfter(const StatementScan& done) {
  if (done.lines().empty()) return {};
  return {.debits_posted = done.lines().front().debits_after,
          .credits_posted = done.lines().front().credits_after};
}

absl::Status MovedAway() { return absl::UnavailableError("the shard moved to another node meanwhile"); }

TrialBalance Balance(LogTime at, std::map<std::string, AssetBalances> sums) {
  TrialBalance balance{at, {}};
  for (auto& [asset, sum] : sums) balance.assets.push_back(std::move(sum));
  return balance;
}

/// Holds and voids leave no line in the account's statement. Their index is complete only from level 7 on.
bool MayBeHeldOrVoidedAfter(const ShardMachine& machine, const LedgerKey& account, LogTime time) {
  if (machine.strict_since() == LogTime{} || machine.lookups_missing_until() != LogIndex{}) return true;
  const LineKey after{LogTime{time.value + 1}, "", 0};
  return !machine.FindTransfers({account.ledger, LookupKind::kAccount, account.id, after, 1}).empty();
}

}  // namespace

void AddBalances(const AssetBalances& more, AssetSums* sums) {
  AssetBalances& sum = (*sums)[more.asset];
  sum.asset = more.asset;
  sum.accounts += more.accounts;
  sum.debits_posted.Add(more.debits_posted);
  sum.credits_posted.Add(more.credits_posted);
  sum.debit_balances.Add(more.debit_balances);
  sum.credit_balances.Add(more.credit_balances);
}

AssetBalances BalancesOf(const std::string& asset, const Totals& totals) {
  AssetBalances one;
  one.asset = asset;
  one.accounts = 1;
  one.debits_posted = totals.debits_posted;
  one.credits_posted = totals.credits_posted;
  const bool debit = totals.debits_posted > totals.credits_posted;
  (debit ? one.debit_balances : one.credit_balances) =
      debit ? totals.debits_posted - totals.credits_posted : totals.credits_posted - totals.debits_posted;
  return one;
}

Task<absl::StatusOr<TrialBalance>> TrialBalancer::Read(std::string ledger, std::optional<LogTime> at,
                                                       Deadline deadline) {
  const std::vector<ShardId> shards = ShardsOfLedger(ledger, node_.shards());
  const absl::StatusOr<SnapshotTime> time = co_await ChooseSnapshotTime(node_, ledger, shards, at, deadline);
  if (!time.ok()) co_return time.status();
  std::vector<TrialBalance> parts(shards.size());
  JoinAll all(node_.tasks(), *node_.ports().executor);
  for (size_t i = 0; i < shards.size(); ++i) {
    TrialBalanceQuestion question{shards[i], ledger, time->at, time->reached};
    all.Spawn(AskShard(node_, shards[i], std::move(question), deadline, &parts[i]));
  }
  const absl::Status failure = co_await all.Done();
  if (!failure.ok()) co_return failure;
  Sums sums;
  for (const TrialBalance& part : parts) {
    for (const AssetBalances& asset : part.assets) AddBalances(asset, &sums);
  }
  co_return Balance(time->at, std::move(sums));
}

Task<absl::StatusOr<TrialBalance>> TrialBalancer::SumHere(TrialBalanceQuestion question, Deadline deadline) {
  const ShardId shard = question.shard;
  if (question.reached && node_.IsAhead(question.at)) {
    const absl::Status raised = co_await node_.RaiseClock(shard, question.at, deadline);
    if (!raised.ok()) co_return raised;
  }
  absl::StatusOr<LogTime> closed = co_await reader_.CloseShard(shard, question.at, deadline);
  if (!closed.ok()) co_return closed.status();
  if (question.ledger.empty()) co_return TrialBalance{*closed, {}};
  std::map<std::string, AssetBalances> sums;
  LogTime last_change;
  std::vector<MovedSince> moved;
  for (AccountSlices slices(node_, shard, {question.ledger}); slices.has_more();) {
    if (deadline.Passed(node_.now_us()))
      co_return absl::DeadlineExceededError("not all accounts were read in time");
    const absl::StatusOr<std::vector<AccountRow>> listed = co_await slices.Next();
    if (!listed.ok()) co_return listed.status();
    const std::vector<AccountRow>& rows = *listed;
    if (question.wants_last_change) {
      for (const AccountRow& row : rows) {
        last_change = std::max({last_change, row.account.opened_at, row.chain.latest});
        if (last_change < *closed && MayBeHeldOrVoidedAfter(node_.machine(shard), row.key, question.at)) {
          Mark("snapshot.hold_ahead");
          last_change = *closed;
        }
      }
    } else {
      std::ranges::move(AddUnmoved(shard, rows, question.at, &sums), std::back_inserter(moved));
    }
    if (!slices.has_more() || moved.size() >= kScansTogether) {
      absl::Status added = co_await AddMoved(shard, std::exchange(moved, {}), deadline, &sums);
      if (!added.ok()) co_return added;
    }
  }
  co_return Balance(question.wants_last_change ? last_change : *closed, std::move(sums));
}

std::vector<TrialBalancer::MovedSince> TrialBalancer::AddUnmoved(ShardId shard,
                                                                 const std::vector<AccountRow>& rows,
                                                                 LogTime at, Sums* sums) {
  std::vector<MovedSince> moved;
  for (const AccountRow& row : rows) {
    const std::string& asset = row.account.spec.asset;
    if (row.account.opened_at > at) continue;
    if (row.chain.latest > at) {
      StatementRange range{LogTime{}, at, LineOrder::kNewestFirst, std::nullopt, 1};
      moved.push_back({asset, node_.machine(shard).ScanListed(row, std::move(range))});
      continue;
    }
    AddBalances(BalancesOf(asset, row.account.totals), sums);
  }
  return moved;
}

// All scans walk back through the journal together, so that the row of each entry is decoded once.
Task<absl::Status> TrialBalancer::AddMoved(ShardId shard, std::vector<MovedSince> moved, Deadline deadline,
                                           Sums* sums) {
  std::priority_queue<std::pair<LogIndex, size_t>> next;
  for (size_t i = 0; i < moved.size(); ++i) next.emplace(moved[i].scan.next_entry(), i);
  while (!next.empty()) {
    const auto [entry, i] = next.top();
    next.pop();
    if (node_.ports().executor->IsSliceOver()) {
      if (deadline.Passed(node_.now_us()))
        co_return absl::DeadlineExceededError("not all accounts were read in time");
      co_await LetOthersRun(*node_.ports().executor);
    }
    if (!node_.Hosts(shard)) co_return MovedAway();
    StatementScan& scan = moved[i].scan;
    const absl::StatusOr<StatementScan::Progress> progress =
        co_await node_.history().StepStatement(shard, &scan, 1, deadline);
    if (!progress.ok()) co_return progress.status();
    if (*progress == StatementScan::Progress::kDone) {
      AddBalances(BalancesOf(moved[i].asset, TotalsAfter(scan)), sums);
    } else {
      next.emplace(std::min(scan.next_entry(), entry), i);
    }
  }
  co_return absl::OkStatus();
}

Task<absl::StatusOr<Totals>> TrialBalancer::PostedAt(ShardId shard, LedgerKey account, LogTime at,
                                                     Deadline deadline) {
  if (!node_.Hosts(shard)) co_return MovedAway();
  std::optional<StatementScan> scan =
      node_.machine(shard).ScanStatement(account, {LogTime{}, at, LineOrder::kNewestFirst, std::nullopt, 1});
  if (!scan.has_value()) co_return MovedAway();
  absl::StatusOr<Totals> totals = co_await LastTotals(shard, *scan, deadline);
  co_return totals;
}

Task<absl::StatusOr<Totals>> TrialBalancer::LastTotals(ShardId shard, StatementScan& scan,
                                                       Deadline deadline) {
  for (;;) {
    if (!node_.Hosts(shard)) co_return MovedAway();
    absl::StatusOr<StatementScan::Progress> progress =
        co_await node_.history().StepStatement(shard, &scan, kLinesPerTurn, deadline);
    if (!progress.ok()) co_return progress.status();
    if (*progress == StatementScan::Progress::kDone) break;
    if (deadline.Passed(node_.now_us()))
      co_return absl::DeadlineExceededError("an account was not read in time");
    co_await LetOthersRun(*node_.ports().executor);
  }
  co_return TotalsAfter(scan);
}

}  // namespace paxledger
