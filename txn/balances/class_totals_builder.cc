#include "txn/balances/class_totals_builder.h"

#include <utility>

#include "absl/strings/str_cat.h"
#include "base/mark.h"

namespace paxledger {
namespace {

constexpr size_t kTotalledPerTurn = 512;
// Fewer accounts are quick to read one by one, and do not justify an index.
constexpr size_t kAccountsWorthTotals = 100;

absl::Status ServedElsewhere() { return absl::UnavailableError("the shard is served by other nodes now"); }

}  // namespace

bool ClassTotalsBuilder::KeepIfWorthwhile(ShardId shard, const std::string& ledger) {
  ShardMachine& machine = node_.machine(shard);
  std::set<std::string>& kept = work_[shard].without_chart;
  if (machine.rules().Of(ledger).rules.chart_version != 0 || kept.contains(ledger)) return true;
  const absl::StatusOr<std::vector<AccountRow>> first =
      machine.SnapshotAccounts({ledger}).Next(kAccountsWorthTotals);
  const bool is_large = first.ok() && first->size() == kAccountsWorthTotals;
  if (!is_large && !Fault("sums.kept_for_few_accounts")) return false;
  kept.insert(ledger);
  work_[shard].unchecked.insert(ledger);
  return true;
}

const ClassTotals::OfLedger* ClassTotalsBuilder::Current(ShardId shard, const std::string& ledger) {
  ShardMachine& machine = node_.machine(shard);
  const ClassTotals::OfLedger* totals = machine.class_totals().Find(ledger);
  const bool is_current = totals != nullptr && totals->complete &&
                          totals->chart.fingerprint() == machine.rules().Of(ledger).rules.chart.fingerprint();
  return is_current ? totals : nullptr;
}

const std::string* ClassTotalsBuilder::NextLedger(ShardId shard) {
  if (stopped_ || !node_.Hosts(shard)) return nullptr;
  Work& work = work_[shard];
  const ShardMachine& machine = node_.machine(shard);
  if (std::exchange(work.generation, machine.generation()) != machine.generation()) {
    work.unchecked = work.without_chart;
    work.rules_seen = 0;
  }
  machine.rules().AddChangedSince(&work.rules_seen, &work.unchecked);
  for (; !work.unchecked.empty(); work.unchecked.erase(work.unchecked.begin())) {
    const std::string& ledger = *work.unchecked.begin();
    const bool is_kept =
        machine.rules().Of(ledger).rules.chart_version != 0 || work.without_chart.contains(ledger);
    if (is_kept && Current(shard, ledger) == nullptr) return &ledger;
  }
  return nullptr;
}

void ClassTotalsBuilder::Look(ShardId shard) {
  if (NextLedger(shard) != nullptr && !std::exchange(work_[shard].running, true))
    node_.tasks().Spawn(Run(shard));
}

Task<absl::Status> ClassTotalsBuilder::Reach(ShardId shard, std::string ledger, Deadline deadline) {
  // The answer that they are being built must still reach who asked.
  const int64_t until_us = node_.now_us() + (deadline.monotonic_us - node_.now_us()) / 4 * 3;
  const auto wakeup = std::make_shared<Wakeup>(node_.wakes());
  for (bool woken = false;;) {
    if (stopped_ || !node_.Hosts(shard)) co_return ServedElsewhere();
    if (Current(shard, ledger) != nullptr) co_return absl::OkStatus();
    Work& work = work_[shard];
    if (woken && !work.failure.ok()) co_return work.failure;
    if (node_.now_us() >= until_us)
      co_return absl::FailedPreconditionError(
          absl::StrCat("shard ", shard.value, " is adding up its accounts by class"));
    work.waiting.push_back(wakeup);
    Look(shard);
    woken = co_await wakeup->Wait(until_us);
  }
}

Task<void> ClassTotalsBuilder::Run(ShardId shard) {
  Work& work = work_[shard];
  work.failure = absl::OkStatus();
  while (work.failure.ok()) {
    co_await LetOthersRun(*node_.ports().executor);
    const std::string* ledger = NextLedger(shard);
    if (ledger == nullptr) break;
    work.failure = co_await Build(shard, *ledger);
    for (const std::weak_ptr<Wakeup>& waiting : std::exchange(work.waiting, {})) {
      if (const std::shared_ptr<Wakeup> wakeup = waiting.lock()) wakeup->Set();
    }
  }
  work.running = false;
}

// The snapshot and the tracking begin in the same turn, so every change is in exactly one of them.
Task<absl::Status> ClassTotalsBuilder::Build(ShardId shard, std::string ledger) {
  ShardMachine& machine = node_.machine(shard);
  const uint64_t generation = machine.generation();
  if (generation == 0) co_return ServedElsewhere();
  ClassTotals::OfLedger& totals = machine.TrackClassTotals(ledger);
  AccountSnapshot accounts = machine.SnapshotAccounts({ledger});
  for (;;) {
    const absl::StatusOr<std::vector<AccountRow>> rows = accounts.Next(kTotalledPerTurn);
    if (!rows.ok()) co_return rows.status();
    for (const AccountRow& row : *rows) {
      totals.sums[ClassKey(totals.chart, row.key.id, row.account.spec.asset)].Add(
          GroupTotals::Of(row.account.totals));
    }
    totals.complete = rows->size() < kTotalledPerTurn;
    if (totals.complete) co_return absl::OkStatus();
    co_await LetOthersRun(*node_.ports().executor);
    if (stopped_ || !node_.Hosts(shard) || node_.machine(shard).generation() != generation)
      co_return ServedElsewhere();
  }
}

}  // namespace paxledger
