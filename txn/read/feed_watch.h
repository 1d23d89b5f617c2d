#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "txn/context/node_context.h"

namespace paxledger {

/// Wakes the feeds that wait for a ledger when that ledger gets an event, on any shard. Its cost does not depend on how many wait,
/// and its cost for each entry does not depend on the number of shards.
/// Threads: the event loop.
class FeedWatch {
  using Waiters = std::multimap<std::string, Wakeup*>;  // by the clients' name of the ledger

 public:
  /// A node is behind if a read barrier takes longer.
  static constexpr int64_t kLagMaxUs = 2'000'000;

  explicit FeedWatch(NodeContext& node) : node_(node) {}

  /// Create it before you read the feed, so that no event falls between the read and the wait.
  class Waiter {
   public:
    Waiter(FeedWatch& watch, std::string_view ledger);
    Waiter(const Waiter&) = delete;
    Waiter& operator=(const Waiter&) = delete;
    ~Waiter() { watch_.waiters_.erase(place_); }

    /// Returns when there may be a new event, at the deadline, or after `End`.
    Task<void> Wait(Deadline deadline);

   private:
    FeedWatch& watch_;
    Wakeup wakeup_;
    Waiters::iterator place_;
  };

  /// Until then, it checks every second whether this node is behind, with one barrier for all who wait. If so, it wakes them.
  void WatchForLag(Deadline until);
  /// Grows each time that this check fails.
  uint64_t doubts() const { return doubts_; }

  /// Ends all waits, now and later.
  void End();
  bool has_ended() const { return has_ended_; }

 private:
  Task<void> Run();
  bool IsScanDue();
  void LookAt(ShardId shard);
  Task<void> PollRemote();
  Task<void> CheckLag();
  void Wake(const std::vector<std::string>& ledgers);
  void WakeAll();

  NodeContext& node_;
  Waiters waiters_;
  std::vector<LogIndex> next_;  // by shard
  bool running_ = false;
  bool has_remote_shards_ = false;
  int64_t scan_at_us_ = 0;
  int64_t poll_at_us_ = 0;
  int64_t check_lag_until_us_ = 0;
  int64_t check_lag_at_us_ = 0;
  uint64_t doubts_ = 0;
  bool has_ended_ = false;
};

}  // namespace paxledger
