#include "txn/read/feed_watch.h"

#include <algorithm>
#include <set>
#include <utility>

#include "base/level.h"
#include "base/mark.h"
#include "txn/read/change_reader.h"
#include "txn/shard/placement.h"
#include "txn/shard/tables/closed_period.h"

namespace paxledger {

namespace {
constexpr int64_t kPollEveryUs = 100'000;
constexpr int64_t kCheckLagEveryUs = 1'000'000;
}  // namespace

FeedWatch::Waiter::Waiter(FeedWatch& watch, std::string_view ledger)
    : watch_(watch),
      wakeup_(watch.node_.wakes()),
      place_(watch.waiters_.emplace(ClientsName(ledger), &wakeup_)) {
  if (!std::exchange(watch.running_, true)) watch.node_.tasks().Spawn(watch.Run());
}

Task<void> FeedWatch::Waiter::Wait(Deadline deadline) {
  for (bool woken = watch_.has_ended_; !woken && !deadline.Passed(watch_.node_.now_us());)
    woken = co_await wakeup_.Wait(deadline.monotonic_us);
}

void FeedWatch::WatchForLag(Deadline until) {
  if (node_.now_us() >= check_lag_until_us_) check_lag_at_us_ = node_.now_us() + kCheckLagEveryUs;
  check_lag_until_us_ = std::max(check_lag_until_us_, until.monotonic_us);
}

// Every feed reads the shard of periods.
Task<void> FeedWatch::CheckLag() {
  check_lag_at_us_ = INT64_MAX;
  const ShardId shard = ShardOfAccount(kBookOfPeriods, "", node_.shards());
  const absl::Status reached = co_await node_.ReachAnywhere(shard, Deadline{node_.now_us() + kLagMaxUs});
  check_lag_at_us_ = node_.now_us() + kCheckLagEveryUs;
  if (reached.ok()) co_return;
  ++doubts_;
  WakeAll();
}

void FeedWatch::End() {
  has_ended_ = true;
  WakeAll();
}

void FeedWatch::WakeAll() {
  for (const auto& [ledger, wakeup] : waiters_) wakeup->Set();
}

void FeedWatch::Wake(const std::vector<std::string>& ledgers) {
  for (const std::string& ledger : ledgers) {
    for (auto [at, end] = waiters_.equal_range(ledger); at != end; ++at) at->second->Set();
  }
}

void FeedWatch::LookAt(ShardId shard) {
  Mark("feed.shard_looked_at");
  if (!node_.Hosts(shard)) {
    has_remote_shards_ = true;
    if (node_.now_us() >= poll_at_us_) node_.tasks().Spawn(PollRemote());
  } else if (next_[shard.value] <= node_.machine(shard).applied()) {
    const ChangesAnswer changes = AppliedChanges(node_.machine(shard), {shard, "", next_[shard.value]});
    next_[shard.value] = changes.next;
    changes.is_complete ? Wake(changes.ledgers) : WakeAll();
  }
}

// A shard also changes without applying an entry: it can move, or get a snapshot.
bool FeedWatch::IsScanDue() {
  return node_.now_us() >= scan_at_us_ || (has_remote_shards_ && node_.now_us() >= poll_at_us_) ||
         !IsActive(Feature::kTenants, node_.level());
}

Task<void> FeedWatch::Run() {
  Wakeup applied(node_.wakes());
  std::set<ShardId> changed;
  const VoteBoard::EntryWatch watch(node_.board(), applied, &changed);
  next_.resize(node_.shards());
  while (!waiters_.empty()) {
    if (IsScanDue()) {
      scan_at_us_ = node_.now_us() + kPollEveryUs;
      has_remote_shards_ = false;
      for (ShardId shard; shard.value < node_.shards(); ++shard.value) LookAt(shard);
    } else {
      for (const ShardId shard : changed) LookAt(shard);
    }
    changed.clear();
    if (node_.now_us() >= check_lag_at_us_ && node_.now_us() < check_lag_until_us_)
      node_.tasks().Spawn(CheckLag());
    const bool woken = co_await applied.Wait(node_.now_us() + kPollEveryUs);
    (void)woken;
  }
  running_ = false;
}

Task<void> FeedWatch::PollRemote() {
  poll_at_us_ = INT64_MAX;
  const ChangesRequest request{"", next_};
  const absl::StatusOr<ChangesPage> changes =
      co_await ReadChanges(node_, request, Deadline{node_.now_us() + 10 * kPollEveryUs});
  poll_at_us_ = node_.now_us() + kPollEveryUs;
  if (!changes.ok()) co_return;
  for (size_t shard = 0; shard < next_.size(); ++shard)
    next_[shard] = std::max(next_[shard], changes->next[shard]);
  changes->is_complete ? Wake(changes->ledgers) : WakeAll();
}

}  // namespace paxledger
