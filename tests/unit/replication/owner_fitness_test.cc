#include "replication/driver/owner_fitness.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <vector>

#include "base/random.h"

namespace paxledger {
namespace {

using Grade = OwnerFitness::Grade;
constexpr ReplicaId kA{1};
constexpr ReplicaId kB{2};
constexpr ReplicaId kC{3};
constexpr int64_t kLater = 1'000'000;

std::vector<Grade> GradesOf(const OwnerFitness& fitness, const std::vector<ReplicaId>& up = {kA, kB, kC},
                            int64_t broken_before_us = kLater) {
  std::vector<Grade> grades;
  grades.reserve(up.size());
  for (const ReplicaId member : up) grades.push_back(fitness.Of(member, {kA, kB, kC}, up, broken_before_us));
  return grades;
}

OwnerFitness Reported(const NodeCondition& a, const NodeCondition& b, const NodeCondition& c) {
  OwnerFitness fitness;
  fitness.Note(kA, a, 10);
  fitness.Note(kB, b, 10);
  fitness.Note(kC, c, 10);
  return fitness;
}

TEST(OwnerFitness, TheMemberThatReachesBothOthersIsTheOnlyFitOne) {
  const OwnerFitness fitness = Reported({{kB}}, {}, {});
  EXPECT_EQ(GradesOf(fitness), (std::vector{Grade::kUnfit, Grade::kUnfit, Grade::kFit}));
  EXPECT_EQ(GradesOf(fitness, {kA, kB, kC}, 5), (std::vector{Grade::kBetween, Grade::kBetween, Grade::kFit}))
      << "it has only just broken";
}

TEST(OwnerFitness, ANodeThatFailsAndReturnsMakesNobodyUnfit) {
  OwnerFitness fitness = Reported({{kC}}, {{kC}}, {});
  fitness.Forget(kC);
  EXPECT_EQ(GradesOf(fitness, {kA, kB}), (std::vector{Grade::kFit, Grade::kFit}));
  fitness.Note(kA, {}, kLater);
  EXPECT_EQ(GradesOf(fitness, {kA, kB}), (std::vector{Grade::kFit, Grade::kFit}));
}

TEST(OwnerFitness, OnlyAClearDifferenceInStallsCounts) {
  const auto first = [](uint32_t own, uint32_t others) {
    return GradesOf(Reported({{}, own}, {{}, others}, {{}, others}))[0];
  };
  EXPECT_EQ(first(80, 5), Grade::kUnfit);
  EXPECT_EQ(first(30, 5), Grade::kBetween);
  EXPECT_EQ(first(15, 0), Grade::kFit);
  EXPECT_EQ(first(80, 50), Grade::kFit) << "all are busy";
}

TEST(OwnerFitness, AllAreFitBesideAnOlderRelease) {
  OwnerFitness fitness = Reported({{kB}, 90}, {}, {});
  fitness.Forget(kC);
  EXPECT_EQ(GradesOf(fitness), std::vector(3, Grade::kFit));
}

TEST(OwnerFitness, OneMemberIsAlwaysFit) {
  Random random(1);
  const auto any = [&random](ReplicaId one, ReplicaId other) {
    NodeCondition condition{{}, static_cast<uint32_t>(random.Below(101))};
    for (const ReplicaId peer : {one, other}) {
      if (random.Chance(1, 3)) condition.unreached.push_back(peer);
    }
    return condition;
  };
  for (int i = 0; i < 2000; ++i) {
    const std::vector<Grade> grades = GradesOf(Reported(any(kB, kC), any(kA, kC), any(kA, kB)));
    ASSERT_GT(std::ranges::count(grades, Grade::kFit), 0) << i;
  }
}

TEST(StallMeter, TellsThrottlingFromOnePauseAndForgetsItSlowly) {
  const auto run = [](StallMeter* meter, int seconds) {
    for (int i = 0; i < 40 * seconds; ++i) meter->Add(25'000, 0);
  };
  StallMeter paused;
  paused.Add(5'000'000, 4'975'000);
  EXPECT_LT(paused.percent(), 20U);
  StallMeter throttled;
  for (int i = 0; i < 8; ++i) throttled.Add(130'000, 105'000);
  run(&throttled, 9);
  EXPECT_GT(throttled.percent(), 40U);
  run(&throttled, 2);
  EXPECT_EQ(throttled.percent(), 0U);
}

TEST(OwnerFitness, ANodeThatBothPeersMissIsNotBelievedAboutThem) {
  OwnerFitness fitness;
  const ReplicaId lost{1};
  const ReplicaId second{2};
  const ReplicaId third{3};
  fitness.Note(lost, {{second, third}, 0}, 0);
  EXPECT_TRUE(fitness.IsReportedLost(second));
  for (const ReplicaId healthy : {second, third}) fitness.Note(healthy, {{lost}, 0}, 0);
  EXPECT_TRUE(fitness.IsReportedLost(lost));
  EXPECT_FALSE(fitness.IsReportedLost(second));
}

}  // namespace
}  // namespace paxledger
