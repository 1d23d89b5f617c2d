// Which time a node uses when clocks step (transactions.md rule 19).
#include "replication/driver/guarded_clock.h"

#include <gtest/gtest.h>

#include "replication/core/limits.h"

namespace paxledger {
namespace {

constexpr int64_t kSecondUs = 1'000'000;
constexpr int64_t kDayUs = 86'400 * kSecondUs;
constexpr int64_t kSkewUs = limits::kClockSkewMaxUs;
constexpr int64_t kEpochUs = 20'000 * kDayUs;

class MachineClock : public Clock {
 public:
  int64_t WallMicros() override { return kEpochUs + now_us + error_us; }
  int64_t MonotonicMicros() override { return now_us; }
  int64_t now_us = kSecondUs;
  int64_t error_us = 0;
};

class GuardedClockTest : public testing::Test {
 protected:
  /// Starts a process on a machine whose clock is wrong by `error_us`.
  void Start(int64_t error_us, size_t nodes = 3) {
    machine_.error_us = error_us;
    nodes_ = nodes;
    clock_.emplace(machine_);
    clock_->Tick(nodes_);
  }
  void StartConfirmed() {
    Start(0);
    Hear(2, 0);
  }
  void Pass(int64_t time_us) {
    for (int64_t passed_us = 0; passed_us < time_us; passed_us += kSecondUs / 10) {
      machine_.now_us += kSecondUs / 10;
      clock_->Tick(nodes_);
    }
  }
  void Step(int64_t error_us) {
    machine_.error_us = error_us;
    Pass(1);
  }
  /// A frame of a peer whose time is wrong by `error_us`.
  void Hear(uint16_t peer, int64_t error_us, ClockStanding standing = ClockStanding::kConfirmed,
            int64_t withheld_us = 0) {
    clock_->Hear(ReplicaId{peer}, {Incarnation{1}, kEpochUs + machine_.now_us + error_us,
                                   machine_.now_us + 777, standing, withheld_us});
  }
  /// How wrong the time of the node is.
  int64_t Error() { return clock_->WallMicros() - kEpochUs - machine_.now_us; }

  MachineClock machine_;
  size_t nodes_ = 3;
  std::optional<GuardedClock> clock_;
};

TEST_F(GuardedClockTest, ADataCentreHasOneVoteHoweverManyNodesItHas) {
  Start(10 * kDayUs, 5);
  clock_->set_data_centres(
      {{ReplicaId{2}, {}}, {ReplicaId{3}, {}}, {ReplicaId{4}, ReplicaId{4}}, {ReplicaId{5}, ReplicaId{5}}});
  Hear(2, 10 * kDayUs, ClockStanding::kStarting);
  Hear(3, 10 * kDayUs, ClockStanding::kStarting);
  Pass(5 * kSecondUs);
  EXPECT_FALSE(clock_->usable());
  Hear(4, 0, ClockStanding::kStarting);
  Pass(5 * kSecondUs);
  EXPECT_TRUE(clock_->usable());
  EXPECT_EQ(Error(), 0);
  Hear(5, 0, ClockStanding::kStarting);
  EXPECT_EQ(clock_->Read().standing, ClockStanding::kConfirmed);
  EXPECT_EQ(Error(), 0);
}

TEST_F(GuardedClockTest, FollowsAStepUpToTheAllowedSkew) {
  StartConfirmed();
  machine_.error_us = kSkewUs;
  EXPECT_EQ(Error(), kSkewUs);
  machine_.error_us = kSkewUs + 1;
  EXPECT_EQ(Error(), 0);
}

TEST_F(GuardedClockTest, KeepsCountingDuringALargeStepAndFollowsTheCorrection) {
  StartConfirmed();
  Step(10 * kDayUs);
  Pass(60 * kSecondUs);
  Hear(2, 0);
  Hear(3, 0, ClockStanding::kConfirmed, 10 * kDayUs);
  EXPECT_EQ(Error(), 0);
  EXPECT_EQ(clock_->Read().withheld_us, 10 * kDayUs);
  Step(3'000);
  EXPECT_EQ(Error(), 3'000);
  EXPECT_EQ(clock_->Read().withheld_us, 0);
}

TEST_F(GuardedClockTest, SmallStepsDoNotAddUp) {
  StartConfirmed();
  for (int64_t step = 1; step <= 100; ++step) {
    Step(step * 400'000);
    ClockReading twin = clock_->Read();  // of a peer with the same time source
    twin.process = Incarnation{1};
    clock_->Hear(ReplicaId{2}, twin);
  }
  EXPECT_EQ(Error(), 400'000);
}

TEST_F(GuardedClockTest, FollowsSmallStepsThatCorrectDrift) {
  Start(0, 1);
  for (int64_t hour = 1; hour <= 10; ++hour) {
    Pass(3'600 * kSecondUs);
    Step(hour * 300'000);
    EXPECT_EQ(Error(), hour * 300'000);
  }
}

TEST_F(GuardedClockTest, FollowsAStepThatAConfirmedPeerHasReached) {
  StartConfirmed();
  Step(kDayUs);  // the machine was suspended
  Hear(2, kDayUs, ClockStanding::kStarting);
  EXPECT_EQ(Error(), 0);
  Hear(3, kDayUs - kSkewUs);
  EXPECT_EQ(Error(), kDayUs);
}

TEST_F(GuardedClockTest, CatchesUpOnlyAsFarAsItsPeers) {
  StartConfirmed();
  Step(10 * kDayUs);
  Hear(2, kDayUs);
  Hear(3, 0);
  EXPECT_EQ(Error(), kDayUs);
}

TEST_F(GuardedClockTest, APeerDoesNotMoveAClockThatDidNotStep) {
  StartConfirmed();
  Hear(2, kDayUs);
  Hear(3, -kDayUs);
  EXPECT_EQ(Error(), 0);
}

TEST_F(GuardedClockTest, AnOlderReleaseConfirmsAStepOnlyIfItsOwnClockDidNotStep) {
  Start(0);
  Hear(2, 0, ClockStanding::kUnguarded);
  EXPECT_TRUE(clock_->usable());
  Step(kDayUs);
  Hear(2, kDayUs, ClockStanding::kUnguarded);
  EXPECT_EQ(Error(), 0);
  Hear(3, kDayUs, ClockStanding::kUnguarded);
  EXPECT_EQ(Error(), kDayUs);
}

TEST_F(GuardedClockTest, FollowsABackwardStepAndItsCorrectionWithoutAPeer) {
  StartConfirmed();
  Step(-kDayUs);
  Hear(2, -kDayUs);
  EXPECT_EQ(Error(), -kDayUs);
  Pass(60 * kSecondUs);
  Step(kDayUs);
  EXPECT_EQ(Error(), 0);
  Step(0);
  EXPECT_EQ(clock_->Read().withheld_us, 0);
}

TEST_F(GuardedClockTest, ABackwardStepThatLastsBecomesTheTrustedTime) {
  StartConfirmed();
  Step(-kDayUs);
  Pass(GuardedClock::kCorrectionUs + kSecondUs);
  Step(0);
  EXPECT_EQ(Error(), -kDayUs);
}

TEST_F(GuardedClockTest, AnOperatorAcceptsOneStep) {
  Start(0, 1);
  EXPECT_TRUE(clock_->usable());
  EXPECT_EQ(clock_->Accept(), 0);
  Step(kDayUs);
  EXPECT_EQ(clock_->Accept(), kDayUs);
  EXPECT_EQ(Error(), kDayUs);
  Step(2 * kDayUs);
  EXPECT_EQ(Error(), kDayUs);
}

TEST_F(GuardedClockTest, ANodeThatStartsAheadUsesTheTimeOfARunningPeer) {
  Start(kDayUs);
  Hear(2, kDayUs, ClockStanding::kStarting);
  Pass(GuardedClock::kStartWaitUs / 2);
  EXPECT_FALSE(clock_->usable());
  Hear(3, 0);
  EXPECT_TRUE(clock_->usable());
  EXPECT_EQ(Error(), 0);
  EXPECT_EQ(clock_->Read().standing, ClockStanding::kConfirmed);
}

TEST_F(GuardedClockTest, ARunningPeerThatLagsHoldsAStartOnlyUntilAnotherIsHeard) {
  Start(0);
  Hear(2, -kDayUs);
  EXPECT_EQ(Error(), -kDayUs);
  Hear(3, 0);
  EXPECT_EQ(Error(), 0);
}

TEST_F(GuardedClockTest, ANodeThatHearsNobodyDoesNotStamp) {
  Start(0);
  Pass(10 * GuardedClock::kStartWaitUs);
  EXPECT_FALSE(clock_->usable());
}

TEST_F(GuardedClockTest, WhenAllNodesStartTheMajorityDecides) {
  Start(kDayUs);
  Hear(2, 0, ClockStanding::kStarting);
  Hear(3, 0, ClockStanding::kStarting);
  EXPECT_EQ(Error(), 0);
  Start(0);
  Hear(2, -kDayUs, ClockStanding::kStarting);
  Hear(3, 0, ClockStanding::kStarting);
  EXPECT_EQ(Error(), 0);
  EXPECT_EQ(clock_->Read().standing, ClockStanding::kConfirmed);
}

TEST_F(GuardedClockTest, TwoStartingNodesThatDisagreeUseTheEarlierTimeUntilAThirdDecides) {
  Start(0);
  Hear(2, -kDayUs, ClockStanding::kStarting);
  Pass(GuardedClock::kStartWaitUs);
  EXPECT_TRUE(clock_->usable());
  EXPECT_EQ(Error(), -kDayUs);
  EXPECT_EQ(clock_->Read().standing, ClockStanding::kStarting);
  Hear(3, -kDayUs, ClockStanding::kStarting, kDayUs);
  EXPECT_EQ(Error(), 0);
}

}  // namespace
}  // namespace paxledger
