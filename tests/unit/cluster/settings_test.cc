// Settings as the directory keeps them, what they mean on a node, and how their release is judged.
#include "cluster/settings.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <functional>

#include "absl/strings/str_cat.h"
#include "base/level.h"
#include "base/random.h"
#include "cluster/cluster_message.h"
#include "cluster/limits.h"
#include "cluster/rollout/release_judge.h"
#include "cluster/rollout/release_plan.h"
#include "replication/core/limits.h"
#include "txn/shard/limits.h"

namespace paxledger {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using Kind = ReleaseVerdict::Kind;

constexpr char kTimeout[] = "request.timeout_ms";

class SettingsTest : public testing::Test {
 protected:
  SettingsTest() {
    directory_.level = LevelOf(Feature::kSettings);
    for (const char* name : {"dc1", "dc2", "dc3"}) Do(AddNode{name, name, "host:1"});
  }

  /// Through the bytes of the log, and of the disk.
  DirectoryOutcome Do(decltype(DirectoryCommand::change) change) {
    const DirectoryCommand command{absl::StrCat(++requests_), 0, std::move(change)};
    EXPECT_EQ(DecodeDirectoryCommand(EncodeDirectoryCommand(command)).value(), command);
    const Directory before = directory_;
    const DirectoryOutcome outcome = ApplyDirectoryCommand(command, 12, directory_).outcome;
    EXPECT_TRUE(directory_ == before ||
                (outcome == DirectoryOutcome::kDone && directory_.version == before.version + 1));
    EXPECT_EQ(DecodeDirectory(EncodeDirectory(directory_)).value(), directory_);
    return outcome;
  }
  uint64_t Wish(const SettingWish& request) {
    EXPECT_EQ(Do(PlanChange(request, directory_).value()), DirectoryOutcome::kDone);
    return directory_.version;
  }
  uint64_t Set(SettingKey key, std::string value) {
    return Wish({.key = std::move(key), .value = std::move(value), .at_once = true});
  }
  void Grow() {
    const SettingChange& release = *directory_.settings.UnderWay();
    Do(ReleaseVerdict{
        release.version, release.step, Kind::kGrow, {}, std::vector<GroupTimes>(release.steps.size())});
  }
  Settings On(std::string_view node) {
    return {directory_.settings.values, directory_.settings.UnderWay(), *directory_.FindName(node)};
  }
  std::string Refusal(const SettingWish& request) {
    return std::string(PlanChange(request, directory_).status().message());
  }

  Directory directory_;
  int requests_ = 0;
};

TEST_F(SettingsTest, TheDefaultsAreThoseOfANodeWithoutSettings) {
  EXPECT_EQ(Settings().Of(Setting::kRequestTimeoutMs) * 1000, limits::kRequestTimeoutDefaultUs);
  EXPECT_EQ(Settings().Of(Setting::kScrubMibPerSecond) << 20, int64_t{limits::kScrubBytesPerSecond});
  EXPECT_EQ(Settings().Of(Setting::kBackfillMibPerSecond) << 20, int64_t{limits::kBackfillBytesPerSecond});
  EXPECT_EQ(FindSetting(kRestOfNode)->id, Setting::kNodeRest);
}

TEST_F(SettingsTest, TheNarrowestValueHolds) {
  Set({kTimeout}, "100");
  Set({.name = kTimeout, .data_centre = "dc2"}, "200");
  Set({kTimeout, "shop"}, "300");
  EXPECT_EQ(On("dc1").Of(Setting::kRequestTimeoutMs, "main"), 100);
  EXPECT_EQ(On("dc2").Of(Setting::kRequestTimeoutMs, "main"), 200);
  EXPECT_EQ(On("dc2").Of(Setting::kRequestTimeoutMs, "shop"), 300);
  Set({kTimeout, "shop"}, "");
  EXPECT_EQ(On("dc2").Of(Setting::kRequestTimeoutMs, "shop"), 200);
}

TEST_F(SettingsTest, AWrongWishIsRefusedWithItsCause) {
  EXPECT_THAT(Refusal({{"request.timeout"}, "1"}), HasSubstr("settings are request.timeout_ms"));
  EXPECT_THAT(Refusal({{kTimeout}, "3s"}), HasSubstr("from 50 to 60000 (ms)"));
  EXPECT_THAT(Refusal({{kTimeout}, "49"}), HasSubstr("from 50"));
  EXPECT_THAT(Refusal({{"calls.hedge", "shop"}, "Off"}), HasSubstr("not for a ledger"));
  EXPECT_THAT(Refusal({{kTimeout, "", "dc9"}, "100"}), HasSubstr("dc1, dc2, dc3"));
  EXPECT_THAT(Refusal({.key = {kTimeout}, .value = "100", .shares = {10, 10}}), HasSubstr("rising"));
  Set({.name = "node.rest", .node = "dc1"}, "on");
  EXPECT_THAT(Refusal({{.name = "node.rest", .node = "dc2"}, "1"}), HasSubstr("dc1 is cordoned"));
}

TEST_F(SettingsTest, WhatAnotherReleaseAllowedIsKeptAndIgnored) {
  EXPECT_EQ(Do(SettingChange{{"new.thing"}, "7"}), DirectoryOutcome::kDone);
  EXPECT_EQ(Do(SettingChange{{kTimeout}, "1"}), DirectoryOutcome::kDone);
  EXPECT_THAT(On("dc1").ignored(), ElementsAre("new.thing", kTimeout));
  EXPECT_EQ(On("dc1").Of(Setting::kRequestTimeoutMs), 5000);
  Set({"new.thing"}, "");
  EXPECT_THAT(On("dc1").ignored(), ElementsAre(kTimeout));
}

TEST_F(SettingsTest, NothingIsKeptBeforeTheUpgradeIsFinished) {
  directory_.level = LevelOf(Feature::kSettings) - 1;
  EXPECT_EQ(Do(SettingChange{{kTimeout}, "100"}), DirectoryOutcome::kLevelTooLow);
  EXPECT_EQ(Do(DrillRecord{}), DirectoryOutcome::kLevelTooLow);
}

TEST_F(SettingsTest, UndoWritesTheOldValueUnlessItChangedSince) {
  const uint64_t first = Set({kTimeout}, "100");
  const uint64_t second = Set({kTimeout}, "200");
  EXPECT_EQ(Do(UndoChange{first}), DirectoryOutcome::kChangedSince);
  EXPECT_EQ(Do(UndoChange{99}), DirectoryOutcome::kUnknownChange);
  for (int again = 0; again < 2; ++again) EXPECT_EQ(Do(UndoChange{second}), DirectoryOutcome::kDone);
  EXPECT_EQ(directory_.version, second + 1);
  EXPECT_EQ(On("dc1").Of(Setting::kRequestTimeoutMs), 100);
}

TEST_F(SettingsTest, OneNodeRestsWhateverIsUndoneOrMeets) {
  const SettingKey first{.name = "node.rest", .node = "dc1"}, second{.name = "node.rest", .node = "dc2"};
  Set(second, "1");
  const uint64_t woken = Set(second, "0");
  EXPECT_TRUE(CheckUndo(woken, directory_).ok());
  Set(first, "1");
  EXPECT_THAT(std::string(CheckUndo(woken, directory_).message()), HasSubstr("dc1 is cordoned"));
  EXPECT_EQ(Do(UndoChange{woken}), DirectoryOutcome::kDone);
  EXPECT_THAT(ValuesInForce(directory_), ElementsAre(SettingValue{first, "1"}));
}

TEST_F(SettingsTest, CordonIsStoredUnderItsOldName) {
  const SettingKey cordon{.name = "node.cordon", .node = "dc1"}, rest{.name = "node.rest", .node = "dc1"};
  Set(cordon, "on");
  EXPECT_THAT(directory_.settings.values, ElementsAre(SettingValue{rest, "1"}));
  EXPECT_EQ(directory_.settings.changes.back().key, rest);
  EXPECT_EQ(On("dc1").Of(Setting::kNodeRest), 1);
  EXPECT_THAT(Refusal({{.name = "node.cordon", .node = "dc2"}, "1"}), HasSubstr("dc1 is cordoned"));
  EXPECT_THAT(Refusal({{"node.cordon"}, "1"}), HasSubstr("node.cordon applies to one node"));
  Set(cordon, "");
  EXPECT_TRUE(directory_.settings.values.empty());
}

TEST_F(SettingsTest, WhoIsInAReleaseStaysIn) {
  Wish({{kTimeout}, "100"});
  EXPECT_EQ(Do(PlanChange({{"calls.hedge"}, "0"}, directory_).value()), DirectoryOutcome::kAnotherRelease);
  std::vector<int> before;
  for (int percent : {0, 1, 10, 50, 100}) {
    const Settings settings = On("dc1");
    std::vector<int> in;
    for (int account = 0; account < 10'000; ++account) {
      if (settings.Of(Setting::kRequestTimeoutMs, "main", absl::StrCat(account)) == 100)
        in.push_back(account);
    }
    EXPECT_NEAR(static_cast<double>(in.size()), 100.0 * percent, 30.0 * std::min(percent, 5));
    EXPECT_TRUE(std::ranges::includes(in, std::exchange(before, in)));
    if (percent < 100) Grow();
  }
}

TEST_F(SettingsTest, AReleaseOutlivesAFullHistory) {
  const uint64_t release = Wish({{"calls.hedge"}, "0"});
  Grow();
  for (size_t i = 0; i <= limits::kSettingChangesKept; ++i) Set({kTimeout}, absl::StrCat(100 + i));
  EXPECT_EQ(On("dc1").Of(Setting::kCallsHedge), 0);
  EXPECT_EQ(On("dc2").Of(Setting::kCallsHedge), 1);
  Do(UndoChange{release});
  EXPECT_EQ(On("dc1").Of(Setting::kCallsHedge), 1);
}

TEST_F(SettingsTest, AProgramFillsOneDataCentreBeforeTheNext) {
  Do(AddNode{"z", "dc1", "host:1"});
  std::vector<std::string> order;
  while (NextToUpgrade("2.0", directory_) != nullptr) {
    Wish({{"node.program"}, "2.0"});
    order.push_back(directory_.settings.UnderWay()->key.node);
    Grow();
    Grow();
  }
  EXPECT_THAT(order, ElementsAre("dc1", "z", "dc2", "dc3"));
}

TEST(SettingBytes, StayAsTheyAre) {
  const SettingChange change{{"n", "l"}, "v", {5, "k", "y"}, {{10, "", "", {1, 2, 3}}}, 240};
  EXPECT_EQ(ToHex(EncodeDirectoryCommand({"r", 0, change})),
            "0101720009016e016c0000017605016b0179010a0000010203f00100000100000000");
  ToldCounts told{{7, 1}, {.unlucky = {9}, .process = 3, .divergences = 1, .disturbed = true}};
  told.counts.Add(109, 2500);
  EXPECT_EQ(DecodeClusterMessage(EncodeClusterMessage(told)).value(), ClusterMessage(told));
}

/// Made-up payments: each data centre and each percent of accounts has a time of its own, one percent has a hot account, and rounds vary.
class JudgeTest : public SettingsTest {
 protected:
  /// Changes what a node counted, once the release is in force.
  using Effect = std::function<void(uint16_t node, PaymentCounts&)>;

  static Effect Slower(uint64_t by_percent, size_t accounts, uint16_t only = 0) {
    return [=](uint16_t node, PaymentCounts& counts) {
      for (size_t i = 0; i < accounts && (only == 0 || node == only); ++i)
        counts.by_percent[i].took_us += counts.by_percent[i].took_us * by_percent / 100;
    };
  }

  ReleaseVerdict Judge(const ReleaseStep& step, uint64_t seed, const Effect& effect) {
    Random random(seed);
    const size_t hot = random.Below(30);
    SettingChange release{.key = {kTimeout}, .steps = {step}};
    for (ReleaseJudge judge(release);;) {
      std::map<ReplicaId, PaymentCounts> round;
      for (uint16_t node = 1; node <= 3; ++node) {
        PaymentCounts& counts = round[ReplicaId{node}];
        const uint64_t mood = 90 + random.Below(21);
        for (size_t i = 0; i < PaymentCounts::kPercents; ++i) {
          const uint64_t payments = i == hot ? 70 : 7;
          counts.by_percent[i] = {payments,
                                  payments * node * mood * ((i == hot ? 180 : 80) + random.Below(41))};
        }
        if (release.step > 0) effect(node, counts);
      }
      const std::optional<ReleaseVerdict> verdict = judge.Hear(directory_, round);
      if (!verdict.has_value()) continue;
      if (release.step++ > 0) return *verdict;
      release.steps[0].usual = verdict->usual.at(0);
      judge = ReleaseJudge(release);
    }
  }
};

TEST_F(JudgeTest, NoiseAndHotAccountsEndNoRelease) {
  for (uint64_t seed = 0; seed < 1000; ++seed) {
    const ReleaseVerdict verdict =
        Judge(seed % 2 == 0 ? ReleaseStep{10} : ReleaseStep{0, "dc3"}, seed, Slower(0, 0));
    EXPECT_EQ(verdict.kind, Kind::kGrow) << seed << ": " << verdict.by.why;
  }
}

TEST_F(JudgeTest, HarmEndsIt) {
  for (uint64_t seed = 0; seed < 20; ++seed) {
    EXPECT_THAT(Judge({10}, seed, Slower(20, 10)).by.why, HasSubstr("payments in 10% of accounts took 1."));
    EXPECT_THAT(Judge({0, "dc2"}, seed, Slower(30, 100, 2)).by.why, HasSubstr("payments in dc2 took 1."));
    EXPECT_THAT(Judge({10}, seed, Slower(100, 100)).by.why, HasSubstr("all got slower"));
  }
}

TEST_F(JudgeTest, ADataCentreThatClientsFleeIsJudgedByTheFewWhoCame) {
  for (uint64_t seed = 0; seed < 200; ++seed) {
    Random random(seed);
    // Usual there are some 21 ms. Every tenth payment takes five times as long as the others.
    const auto two_a_round = [&random](int64_t took_us) {
      return [&random, took_us](uint16_t node, PaymentCounts& counts) {
        if (node != 2) return;
        counts = {};
        for (int i = 0; i < 2; ++i) counts.Add(random.Below(100), took_us * (random.Chance(1, 10) ? 5 : 1));
      };
    };
    EXPECT_THAT(Judge({0, "dc2"}, seed, two_a_round(60'000)).by.why, HasSubstr("payments in dc2 took"));
    EXPECT_THAT(Judge({0, "dc2"}, seed, two_a_round(15'000)).by.why, HasSubstr("too little traffic"));
  }
}

TEST_F(JudgeTest, ErrorsCountByAccount) {
  const auto failing = [](uint64_t accounts) {
    return [accounts](uint16_t, PaymentCounts& counts) {
      for (uint64_t i = 0; i < 200; ++i) counts.NoteBad(100 * (i % accounts));
    };
  };
  EXPECT_EQ(Judge({10}, 1, failing(12)).kind, Kind::kGrow);
  EXPECT_THAT(Judge({10}, 1, failing(13)).by.why, HasSubstr("payments of 13 accounts failed"));
}

TEST_F(JudgeTest, BooksThatDifferEndItWhateverElseHappens) {
  uint64_t rounds = 0;
  const Effect differ = [&](uint16_t, PaymentCounts& counts) {
    counts = {.divergences = ++rounds / 10, .disturbed = true};
  };
  EXPECT_THAT(Judge({0, "", "dc1"}, 1, differ).by.why, HasSubstr("data of replicas differs"));
}

TEST_F(JudgeTest, AGroupThatStaysAwayEndsItAndAControlDoesNot) {
  for (const auto& [away, kind] :
       {std::pair(uint16_t{2}, Kind::kTakeBack), std::pair(uint16_t{3}, Kind::kWait)}) {
    ReleaseJudge judge({.key = {kTimeout}, .steps = {{0, "dc2"}}, .step_s = 240, .step = 1});
    std::map<ReplicaId, PaymentCounts> round = {{ReplicaId{1}, {}}, {ReplicaId{2}, {}}, {ReplicaId{3}, {}}};
    round.erase(ReplicaId{away});
    for (uint32_t i = 1; i < ReleaseJudge::kRoundsOfPatience; ++i)
      ASSERT_FALSE(judge.Hear(directory_, round).has_value());
    EXPECT_EQ(judge.Hear(directory_, round).value_or(ReleaseVerdict{.kind = Kind::kGrow}).kind, kind);
  }
}

TEST_F(JudgeTest, WithoutTrafficItWaitsForAPerson) {
  const ReleaseVerdict verdict = Judge({10}, 1, [](uint16_t, PaymentCounts& counts) { counts = {}; });
  EXPECT_EQ(verdict.kind, Kind::kWait);
  EXPECT_THAT(verdict.by.why, HasSubstr("too little traffic"));
}

}  // namespace
}  // namespace paxledger
