#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "txn/shard/limits.h"

namespace paxledger {

/// How many transactions may be under way: as many as are answered within half a second, by what was answered lately. More of them would
/// time out together, having cost as much as answered ones; refused at once, nothing happens to them and the others are served.
/// Pure: the owner tells the time. Threads: one.
class Intake {
 public:
  static constexpr size_t kLeast = 2048;
  static constexpr size_t kMost = limits::kTransactionsInFlightMax;
  static constexpr int64_t kWaitUs = 500'000;
  static constexpr int64_t kWindowUs = 250'000;

  /// No other batch may begin; one that begins may be larger than what was left.
  bool full_for_batches() const { return under_way_ >= limit_; }
  /// No other single transaction may begin. Batches take no room from them: who imports must not keep others from paying.
  bool full() const { return singles_ >= limit_; }
  size_t limit() const { return limit_; }
  void set_wait_us(int64_t wait_us) { wait_us_ = wait_us; }

  void Begin(size_t transactions) {
    under_way_ += transactions;
    if (transactions == 1) ++singles_;
    peak_ = std::max(peak_, under_way_);
  }
  /// They are answered, `known` of them with their outcome.
  void End(size_t transactions, size_t known, int64_t began_us, int64_t now_us) {
    under_way_ -= transactions;
    if (transactions == 1) --singles_;
    ended_ += transactions;
    known_ += known;
    waited_us_ += static_cast<int64_t>(transactions) * (now_us - began_us);
    if (now_us - window_us_ >= kWindowUs) Judge(now_us);
  }

 private:
  void Judge(int64_t now_us) {
    if (waited_us_ > static_cast<int64_t>(ended_) * wait_us_) {
      // Little's law; one bad window halves it at most.
      const int64_t window_us = std::max(now_us - window_us_, kWindowUs);
      const auto answered_in_time = static_cast<size_t>(static_cast<int64_t>(known_) * wait_us_ / window_us);
      limit_ = std::max({answered_in_time, limit_ / 2, kLeast});
    } else if (peak_ > limit_ / 2) {
      limit_ = std::min(limit_ + limit_ / 4, kMost);
    }
    peak_ = under_way_;
    window_us_ = now_us;
    ended_ = known_ = 0;
    waited_us_ = 0;
  }

  int64_t wait_us_ = kWaitUs;
  size_t limit_ = 4 * kLeast;
  size_t under_way_ = 0;
  size_t singles_ = 0;     // of them
  size_t peak_ = 0;        // of them in the window
  int64_t window_us_ = 0;  // its begin; what ended since:
  size_t ended_ = 0;
  size_t known_ = 0;
  int64_t waited_us_ = 0;  // together
};

}  // namespace paxledger
