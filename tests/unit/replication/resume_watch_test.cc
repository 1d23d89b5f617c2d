#include "replication/rollback_guard/resume_watch.h"

#include "gtest/gtest.h"

namespace paxledger {
namespace {

constexpr int64_t kSecond = 1'000'000;
constexpr int64_t kEpoch = 1'750'000'000 * kSecond;
constexpr ReplicaId kOne{1};
constexpr ReplicaId kTwo{2};

/// A machine and two peers; times are the machine's, in seconds.
class ResumeWatchTest : public testing::Test {
 protected:
  /// `lead_s`: how far the clocks of the peer have gone ahead since they were known.
  static ClockReading Of(uint64_t process, int64_t now_us, int64_t lead_s = 0) {
    const int64_t at_us = now_us + lead_s * kSecond;
    return {Incarnation{process}, kEpoch + at_us, at_us + static_cast<int64_t>(process) * 1'000 * kSecond};
  }
  bool Hear(ReplicaId peer, const ClockReading& said, int64_t now_us) {
    return watch_.Hear(peer, said, {kEpoch + now_us, now_us});
  }

  ResumeWatch watch_;
};

TEST_F(ResumeWatchTest, IsNeitherDriftNorAFreeze) {
  int64_t drift_us = 0;
  int64_t now = kSecond;
  auto said = [&](int64_t at) {
    ClockReading reading = Of(1, at);
    reading.monotonic_us += drift_us;
    return reading;
  };
  for (; now < 100'000 * kSecond; now += kSecond) {
    drift_us += now < 50'000 * kSecond ? 60 : -60;  // 60 ppm, first one way, then the other
    ASSERT_FALSE(Hear(kOne, said(now), now)) << now;
  }
  // Frozen for ten minutes it reads what came meanwhile all at once.
  for (int64_t old = 0; old <= 600; ++old)
    ASSERT_FALSE(Hear(kOne, said(now + old * kSecond), now + 600 * kSecond)) << old;
  EXPECT_TRUE(Hear(kOne, said(now + 607 * kSecond), now + 601 * kSecond)) << "six seconds are missing here";
  EXPECT_FALSE(Hear(kOne, said(now + 608 * kSecond), now + 602 * kSecond)) << "it is said once";
}

TEST_F(ResumeWatchTest, AProcessThatWasNotHeardIsDoubtedByItsWallClock) {
  EXPECT_FALSE(watch_.Doubts(kOne, Of(1, kSecond, 3'600), kSecond)) << "nothing is known yet";
  for (int64_t now = kSecond; now < 10 * kSecond; now += kSecond) Hear(kOne, Of(1, now), now);
  const int64_t now = 10 * kSecond;
  EXPECT_FALSE(watch_.Doubts(kOne, Of(2, now), now)) << "its machine started anew";
  EXPECT_FALSE(watch_.Doubts(kTwo, Of(7, now, 4), now));
  EXPECT_TRUE(watch_.Doubts(kOne, Of(2, now, 6), now));
  EXPECT_TRUE(watch_.Doubts(kTwo, Of(7, now, 6), now)) << "and one that was never heard";
  EXPECT_FALSE(watch_.Doubts(kOne, Of(1, now, 6), now)) << "of one that was, the monotonic clock tells it";
}

TEST_F(ResumeWatchTest, OneThatWasHeardBeforeShowsThatNoTimeIsMissing) {
  for (int64_t now = kSecond; now < 10 * kSecond; now += kSecond) Hear(kOne, Of(1, now), now);
  const int64_t doubted_at = 10 * kSecond;
  // What was sent before shows nothing, whenever it is read.
  Hear(kOne, Of(1, 9 * kSecond + 500'000), doubted_at + 1'000);
  EXPECT_LT(watch_.whole_until_us(), doubted_at);
  Hear(kTwo, Of(7, doubted_at + 2'000), doubted_at + 2'000);
  EXPECT_LT(watch_.whole_until_us(), doubted_at) << "nor does a process that was not heard";
  Hear(kOne, Of(1, doubted_at + 3'000), doubted_at + 3'000);
  EXPECT_GE(watch_.whole_until_us(), doubted_at);
}

TEST_F(ResumeWatchTest, AClockThatIsSetRightMisleadsNobodyForLong) {
  for (int64_t now = kSecond; now < 10 * kSecond; now += kSecond)
    Hear(kOne, Of(1, now, 60), now);  // a minute ahead
  int64_t now = 10 * kSecond;
  EXPECT_FALSE(watch_.Doubts(kTwo, Of(7, now, 30), now));
  for (; now < 200 * kSecond; now += kSecond) {
    ClockReading said = Of(1, now, 60);
    said.wall_us -= 60 * kSecond;
    Hear(kOne, said, now);
  }
  EXPECT_TRUE(watch_.Doubts(kTwo, Of(7, now, 30), now));
}

}  // namespace
}  // namespace paxledger
