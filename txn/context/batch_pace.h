#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "ledger/transfer.h"

namespace paxledger {

/// How much of clients' batches may be under way at one gateway. What is proposed stands before all that comes after it, in the queues
/// of shards and on every replica; a large batch that were proposed as a whole would make single payments wait for its end. So as much
/// of it is begun as is answered within kWaitUs, by what was answered lately, and the rest waits where it is in nobody's way.
/// That limit stops at kLeast. A cluster that cannot finish even kLeast before requests time out would spend its time on retries and recovery,
/// so a second limit, the congestion window, goes lower while votes take more than 30% of their request's timeout.
/// Pure: the owner tells the time. Threads: one.
/// Units:   weights are bytes of bodies, and kTransferWeight for the work that each transfer makes however short it is.
class BatchPace {
 public:
  static constexpr size_t kTransferWeight = 128;
  static constexpr size_t kLeast = 256 << 10;
  static constexpr size_t kMost = 16 << 20;
  static constexpr size_t kAtFirst = 512 << 10;
  static constexpr int64_t kWaitUs = 60'000;  // beyond what an answer takes where nothing waits
  static constexpr int64_t kWindowUs = 50'000;
  static constexpr int64_t kCongestedUs = 1'500'000;  // a faster vote never means congestion
  static constexpr size_t kCongestionWindowMin = 8 << 10;

  static size_t WeightOf(const Transaction& transaction) {
    size_t weight = 0;
    for (const Transfer& transfer : transaction.transfers)
      weight += kTransferWeight + transfer.metadata.size() + transfer.reference.size();
    return weight;
  }

  /// Nothing more may begin; the last that began may have been larger than what was left.
  bool full() const { return under_way_ >= limit(); }
  size_t limit() const { return std::min(limit_, congestion_window_); }
  size_t under_way() const { return under_way_; }

  void Begin(size_t weight) {
    under_way_ += weight;
    was_full_ = was_full_ || full();
  }
  /// One was committed that had not been before, and that took so long. The least of all tells how far the other data centres are, which
  /// is no queue; where they are further away from now on, kLeast is let in nevertheless.
  void Committed(int64_t took_us) { way_us_ = std::min(way_us_, took_us); }
  /// A transaction got its votes without waiting for another transaction. `timeout_us` is that of its request.
  void Voted(size_t weight, int64_t began_us, int64_t now_us, int64_t timeout_us) {
    // The window doubles with each round trip, so half the time is the most that allows growth.
    if (now_us - began_us < CongestedAfter(timeout_us) / 2)
      congestion_window_ = std::min(congestion_window_ + weight, kMost);
    ShrinkIfCongested(began_us, now_us, timeout_us);
  }
  /// A transaction did not get its votes before its deadline.
  void TimedOut(int64_t began_us, int64_t now_us, int64_t timeout_us) {
    ShrinkIfCongested(began_us, now_us, timeout_us);
  }
  /// It is answered, or given up.
  void End(size_t weight, int64_t began_us, int64_t now_us) {
    under_way_ -= weight;
    ended_ += weight;
    waited_us_ += static_cast<int64_t>(weight) * (now_us - began_us);
    // What a change does is seen by those that began after it.
    if (now_us - window_us_ >= kWindowUs + 2 * way_us_) Judge(now_us);
  }

 private:
  static constexpr int64_t kWayMaxUs = 300'000;  // a round trip around the world

  // Slow disks or links delay a small window as much as a large one, so it shrinks only when a timeout is near.
  static int64_t CongestedAfter(int64_t timeout_us) {
    constexpr int64_t kPercent = 30;
    return std::max(kCongestedUs, timeout_us * kPercent / 100);
  }

  void ShrinkIfCongested(int64_t began_us, int64_t now_us, int64_t timeout_us) {
    const int64_t congested_us = CongestedAfter(timeout_us);
    const int64_t took_us = now_us - began_us;
    // What began before the last reduction says nothing about its effect.
    if (took_us <= congested_us || began_us < shrunk_at_us_) return;
    const int64_t fitting = static_cast<int64_t>(limit()) * (congested_us / 2) / took_us;
    congestion_window_ = std::max(static_cast<size_t>(fitting), kCongestionWindowMin);
    shrunk_at_us_ = now_us;
  }

  void Judge(int64_t now_us) {
    if (waited_us_ > static_cast<int64_t>(ended_) * (kWaitUs + way_us_)) {
      limit_ = std::max(limit_ - limit_ / 4, kLeast);
    } else if (was_full_) {
      limit_ = std::min(limit_ + limit_ / 4, kMost);
    }
    window_us_ = now_us;
    ended_ = 0;
    waited_us_ = 0;
    was_full_ = full();
  }

  size_t limit_ = kAtFirst;
  size_t congestion_window_ = kMost;
  int64_t shrunk_at_us_ = 0;
  size_t under_way_ = 0;
  bool was_full_ = false;  // within the window
  int64_t window_us_ = 0;  // its begin; what ended since:
  size_t ended_ = 0;
  int64_t waited_us_ = 0;  // together, by weight
  int64_t way_us_ = kWayMaxUs;
};

}  // namespace paxledger
