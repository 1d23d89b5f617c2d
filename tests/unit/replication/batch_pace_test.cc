#include "txn/context/batch_pace.h"

#include <gtest/gtest.h>

#include <deque>

namespace paxledger {
namespace {

constexpr size_t kOne = 1000;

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
        pace_.End(kOne, under_way_.front().began_us, now_us_);
        under_way_.pop_front();
      }
      while (!pace_.full()) {
        pace_.Begin(kOne);
        free_us_ = std::max(free_us_, now_us_) + static_cast<int64_t>(kOne) * 1'000'000 / per_second_;
        under_way_.push_back({now_us_, std::max(free_us_, now_us_ + way_us_)});
      }
    }
  }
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
