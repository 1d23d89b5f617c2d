#include "txn/context/batch_pace.h"

#include <gtest/gtest.h>

#include <deque>
#include <utility>

namespace paxledger {
namespace {

constexpr size_t kOne = 1000;
constexpr int64_t kTimeoutUs = 5'000'000;

/// Shards that finish `per_second` weight, one after the other, after `way_us` at least.
class Served {
 public:
  Served(BatchPace& pace, int64_t per_second, int64_t way_us)
      : pace_(pace), per_second_(per_second), way_us_(way_us) {}

  /// Always has more to begin.
  void Run(int64_t for_us) {
    for (const int64_t until_us = now_us_ + for_us; now_us_ < until_us; now_us_ += 1000) {
      while (!under_way_.empty() && under_way_.front().ends_us <= now_us_) {
        pace_.Committed(now_us_ - under_way_.front().began_us);
        pace_.Voted(kOne, under_way_.front().began_us, now_us_, kTimeoutUs);
        pace_.End(kOne, under_way_.front().began_us, now_us_);
        under_way_.pop_front();
        ++committed_;
      }
      // The shards still have to do the work of a transaction that timed out.
      while (!under_way_.empty() && under_way_.front().began_us + kTimeoutUs <= now_us_) {
        pace_.TimedOut(under_way_.front().began_us, now_us_, kTimeoutUs);
        pace_.End(kOne, under_way_.front().began_us, now_us_);
        under_way_.pop_front();
        ++timed_out_;
      }
      while (!pace_.full()) {
        pace_.Begin(kOne);
        free_us_ = std::max(free_us_, now_us_) + static_cast<int64_t>(kOne) * 1'000'000 / per_second_;
        under_way_.push_back({now_us_, std::max(free_us_, now_us_ + way_us_)});
      }
    }
  }
  int64_t TakeCommitted() { return std::exchange(committed_, 0); }
  int64_t TakeTimedOut() { return std::exchange(timed_out_, 0); }
  void set_per_second(int64_t per_second) { per_second_ = per_second; }
  /// How long one that comes now waits for those before it.
  int64_t queue_us() const { return std::max<int64_t>(free_us_ - now_us_, 0); }

 private:
  struct One {
    int64_t began_us;
    int64_t ends_us;
  };
  BatchPace& pace_;
  int64_t per_second_;
  int64_t way_us_;
  int64_t now_us_ = 1;
  int64_t free_us_ = 0;
  int64_t committed_ = 0;
  int64_t timed_out_ = 0;
  std::deque<One> under_way_;
};

TEST(BatchPace, LetsInWhatIsAnsweredSoonHoweverFastTheMachineIs) {
  for (int64_t per_second : {5'000'000, 20'000'000, 100'000'000}) {
    BatchPace pace;
    Served shards(pace, per_second, 2'000);
    shards.Run(60'000'000);
    EXPECT_LT(shards.queue_us(), 3 * BatchPace::kWaitUs) << per_second;
    EXPECT_GT(shards.queue_us(), BatchPace::kWaitUs / 4) << per_second << ": there is always enough to do";
  }
}

TEST(BatchPace, GivesWayWithinASecondWhereTheMachineBecomesSlow) {
  BatchPace pace;
  Served shards(pace, 50'000'000, 2'000);
  shards.Run(3'000'000);
  shards.set_per_second(5'000'000);
  shards.Run(1'500'000);
  EXPECT_LT(shards.queue_us(), 4 * BatchPace::kWaitUs);
}

TEST(BatchPace, TakesALongWayForNoQueue) {
  BatchPace pace;
  Served shards(pace, 20'000'000, 150'000);
  shards.Run(10'000'000);
  // Less than what a round trip holds would leave the shards idle.
  EXPECT_GT(pace.limit(), size_t{20'000'000} * 150 / 1000);
}

TEST(BatchPace, KeepsAVerySlowClusterBusyWithoutTimeouts) {
  for (int64_t transactions_per_second : {10, 30, 100}) {
    BatchPace pace;
    Served shards(pace, transactions_per_second * static_cast<int64_t>(kOne), 2'000);
    shards.Run(150'000'000);
    shards.TakeCommitted();
    shards.TakeTimedOut();
    shards.Run(100'000'000);
    EXPECT_EQ(shards.TakeTimedOut(), 0) << transactions_per_second;
    EXPECT_GE(shards.TakeCommitted(), 99 * transactions_per_second);
  }
}

TEST(BatchPace, RecoversWhenTheCongestionEnds) {
  BatchPace pace;
  Served shards(pace, 10'000, 2'000);
  shards.Run(150'000'000);
  ASSERT_LT(pace.limit(), BatchPace::kLeast / 8);
  shards.set_per_second(20'000'000);
  shards.Run(2'000'000);
  EXPECT_GT(pace.limit(), BatchPace::kLeast);
}

TEST(BatchPace, ShrinksOnceForOneStallAndNotForShortDeadlines) {
  BatchPace pace;
  pace.TimedOut(1, 100'000, 100'000);
  EXPECT_EQ(pace.limit(), BatchPace::kAtFirst);
  for (int64_t began_us = 1; began_us < 1000; ++began_us)
    pace.Voted(kOne, began_us, began_us + 2 * BatchPace::kCongestedUs, kTimeoutUs);
  EXPECT_EQ(pace.limit(), BatchPace::kAtFirst / 4);
}

TEST(BatchPace, NeverStops) {
  BatchPace pace;
  for (int64_t now_us = 1; now_us < 100'000'000; now_us += 1'000'000) {
    ASSERT_FALSE(pace.full());
    pace.Begin(kOne);
    pace.End(kOne, now_us - 900'000, now_us);
  }
  EXPECT_EQ(pace.limit(), BatchPace::kLeast);
  EXPECT_EQ(pace.under_way(), 0u);
}

}  // namespace
}  // namespace paxledger
