#include "txn/read/trial_balance.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/join.h"
#include "ledger/checks.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

// Of the strand.
constexpr size_t kAccountsPerTurn = 1000;
constexpr size_t kScansPerTurn = 64;
constexpr size_t kLinesPerTurn = 256;

absl::Status MovedAway() { return absl::UnavailableError("the shard moved to another node meanwhile"); }

/// False: the sum would not fit.
bool AddTo(Amount* sum, Amount amount) {
  *sum += amount;
  return *sum >= amount;
}

TrialBalance Balance(LogTime at, std::map<std::string, AssetBalances> sums) {
  TrialBalance balance{at, {}};
  for (auto& [asset, sum] : sums) balance.assets.push_back(std::move(sum));
  return balance;
}

}  // namespace

absl::Status AddBalances(const AssetBalances& more, AssetSums* sums) {
  AssetBalances& sum = (*sums)[more.asset];
  sum.asset = more.asset;
  sum.accounts += more.accounts;
  const bool fits =
      AddTo(&sum.debits_posted, more.debits_posted) && AddTo(&sum.credits_posted, more.credits_posted) &&
      AddTo(&sum.debit_balances, more.debit_balances) && AddTo(&sum.credit_balances, more.credit_balances);
  return fits ? absl::OkStatus() : absl::OutOfRangeError("the sums of an asset exceed 2^128-1");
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
  if (!at.has_value()) {
    // Rule 11: the latest time at which something that was acknowledged before the call may stand.
    absl::StatusOr<TrialBalance> closed = co_await AskAll(ledger, std::nullopt, deadline);
    if (!closed.ok()) co_return closed;
    at = closed->at;
  }
  absl::StatusOr<TrialBalance> sums = co_await AskAll(std::move(ledger), *at, deadline);
  if (sums.ok()) sums->at = *at;
  co_return sums;
}

Task<absl::StatusOr<TrialBalance>> TrialBalancer::AskAll(std::string ledger, std::optional<LogTime> at,
                                                         Deadline deadline) {
  const std::vector<ShardId> shards = ShardsOfLedger(ledger, node_.shards());
  if (!at.has_value()) ledger.clear();  // only the clocks are wanted
  std::vector<TrialBalance> parts(shards.size());
  JoinAll all(node_.tasks(), *node_.ports().executor);
  for (size_t i = 0; i < shards.size(); ++i) {
    TrialBalanceQuestion question{shards[i], ledger, at.value_or(LogTime{})};
    all.Spawn(AskShard(node_, shards[i], std::move(question), deadline, &parts[i]));
  }
  absl::Status failure = co_await all.Done();
  LogTime latest;
  Sums sums;
  for (const TrialBalance& part : parts) {
    latest = std::max(latest, part.at);
    for (size_t i = 0; failure.ok() && i < part.assets.size(); ++i)
      failure = AddBalances(part.assets[i], &sums);
  }
  if (!failure.ok()) co_return failure;
  co_return Balance(latest, std::move(sums));
}

Task<absl::StatusOr<TrialBalance>> TrialBalancer::SumHere(TrialBalanceQuestion question, Deadline deadline) {
  const ShardId shard = question.shard;
  absl::StatusOr<LogTime> closed = co_await reader_.CloseShard(shard, question.at, deadline);
  if (!closed.ok()) co_return closed.status();
  if (question.ledger.empty()) co_return TrialBalance{*closed, {}};
  std::map<std::string, AssetBalances> sums;
  std::string after;
  for (bool more = true; more;) {
    if (!node_.Hosts(shard)) co_return MovedAway();
    if (deadline.Passed(node_.now_us()))
      co_return absl::DeadlineExceededError("not all accounts were read in time");
    std::vector<AccountRow> rows =
        node_.machine(shard).ListAccounts(question.ledger, "", after, kAccountsPerTurn);
    more = rows.size() == kAccountsPerTurn;
    if (more) after = rows.back().key.id;
    absl::StatusOr<std::vector<MovedSince>> moved = AddUnmoved(shard, rows, question.at, &sums);
    if (!moved.ok()) co_return moved.status();
    absl::Status added = co_await AddMoved(shard, *std::move(moved), deadline, &sums);
    if (!added.ok()) co_return added;
    if (more) co_await LetOthersRun(*node_.ports().executor);
  }
  co_return Balance(*closed, std::move(sums));
}

absl::StatusOr<std::vector<TrialBalancer::MovedSince>> TrialBalancer::AddUnmoved(
    ShardId shard, const std::vector<AccountRow>& rows, LogTime at, Sums* sums) {
  std::vector<MovedSince> moved;
  for (const AccountRow& row : rows) {
    const std::string& asset = row.account.spec.asset;
    if (row.account.opened_at > at) continue;
    if (row.chain.latest > at) {
      StatementRange range{LogTime{}, at, LineOrder::kNewestFirst, std::nullopt, 1};
      moved.push_back({asset, node_.machine(shard).ScanListed(row, std::move(range))});
      continue;
    }
    absl::Status added = AddBalances(BalancesOf(asset, row.account.totals), sums);
    if (!added.ok()) return added;
  }
  return moved;
}

Task<absl::Status> TrialBalancer::AddMoved(ShardId shard, std::vector<MovedSince> moved, Deadline deadline,
                                           Sums* sums) {
  for (size_t i = 0; i < moved.size(); ++i) {
    if (i % kScansPerTurn == kScansPerTurn - 1) {
      co_await LetOthersRun(*node_.ports().executor);
    }
    absl::StatusOr<Totals> totals = co_await LastTotals(shard, moved[i].scan, deadline);
    if (!totals.ok()) co_return totals.status();
    absl::Status added = AddBalances(BalancesOf(moved[i].asset, *totals), sums);
    if (!added.ok()) co_return added;
  }
  co_return absl::OkStatus();
}

Task<absl::StatusOr<Totals>> TrialBalancer::LastTotals(ShardId shard, StatementScan& scan,
                                                       Deadline deadline) {
  for (;;) {
    if (!node_.Hosts(shard)) co_return MovedAway();
    absl::StatusOr<StatementScan::Progress> progress =
        node_.machine(shard).StepStatement(scan, kLinesPerTurn);
    if (!progress.ok()) co_return progress.status();
    if (*progress == StatementScan::Progress::kDone) break;
    if (deadline.Passed(node_.now_us()))
      co_return absl::DeadlineExceededError("an account was not read in time");
    co_await LetOthersRun(*node_.ports().executor);
  }
  Totals totals;
  if (scan.lines().empty()) co_return totals;
  totals.debits_posted = scan.lines().front().debits_after;
  totals.credits_posted = scan.lines().front().credits_after;
  co_return totals;
}

}  // namespace paxledger
