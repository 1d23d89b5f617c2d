#include <gtest/gtest.h>

#include <string>
#include <string_view>

#include "base/mark.h"
#include "tests/sim/core_driver.h"

namespace paxledger::sim {
namespace {

class CoreRandom : public testing::TestWithParam<uint32_t> {};

TEST_P(CoreRandom, KeepsEveryRuleAndDecidesEverythingInCalm) {
  CoreRunReport report = RunCore({.replicas = GetParam(), .seed = 1, .steps = 300'000});
  EXPECT_EQ(report.failure, "") << "world " << report.failed_world << ", step " << report.failed_step
                                << "; replay: ledger-sim --core-world " << report.failed_world
                                << " --replicas " << GetParam();
  EXPECT_GT(report.chosen, report.steps / 100) << "the worlds do hardly anything";
  EXPECT_GT(report.reads, 100U);
  EXPECT_GT(report.crashes, 100U);
}

TEST_P(CoreRandom, IsDeterministic) {
  CoreRunReport first = RunCore({.replicas = GetParam(), .seed = 7, .steps = 20'000});
  CoreRunReport second = RunCore({.replicas = GetParam(), .seed = 7, .steps = 20'000});
  EXPECT_EQ(first.hash, second.hash);
}

TEST_P(CoreRandom, HoldsEveryRuleWhileMembersChange) {
  Marks marks(1);
  Marks::Install(&marks);
  CoreRunReport report = RunCore({.replicas = GetParam(), .founders = 3, .seed = 1, .steps = 300'000});
  Marks::Install(nullptr);
  EXPECT_EQ(report.failure, "") << "replay: ledger-sim --core-world " << report.failed_world << " --replicas "
                                << GetParam() << " --founders 3";
  for (std::string_view name : {"barrier.repeated", "barrier.restarted", "core_world.gave_up"}) {
    EXPECT_TRUE(marks.hits().contains(std::string(name))) << name;
  }
}

TEST_P(CoreRandom, HoldsEveryRuleWithSeveralEntriesInFlight) {
  for (const uint32_t founders : {0U, 3U}) {
    Marks marks(1);
    Marks::Install(&marks);
    const CoreRunReport report = RunCore({.replicas = GetParam(), .founders = founders, .pipeline = true});
    Marks::Install(nullptr);
    EXPECT_EQ(report.failure, "") << "replay: ledger-sim --core-world " << report.failed_world
                                  << " --replicas " << GetParam() << " --pipeline 1 --founders " << founders;
    for (const char* name :
         {"shard_log.proposed_ahead", "shard_log.took_over_in_window", "shard_log.installed"})
      EXPECT_TRUE(marks.hits().contains(name)) << name;
  }
}

// A random run that never comes to a rare place proves nothing about it.
TEST_P(CoreRandom, ComesToTheRarePlaces) {
  Marks marks(1);
  Marks::Install(&marks);
  CoreRunReport report = RunCore({.replicas = GetParam(), .seed = 3, .steps = 400'000});
  Marks::Install(nullptr);
  EXPECT_EQ(report.failure, "");
  for (std::string_view name :
       {"shard_log.chosen_over_accepted", "shard_log.batch_requeued", "shard_log.fetch", "shard_log.prepare",
        "shard_log.adopt", "shard_log.lost_ballot", "shard_log.bytes_elsewhere", "shard_log.noop",
        "shard_log.refused_stamp", "core_world.refused"}) {
    EXPECT_GT(marks.hits().count(std::string(name)), 0U) << name;
  }
}

TEST(CoreWorlds, AnOwnerThatLostItsProposalAsksForTheChosenValue) {
  EXPECT_EQ(ReplayCoreWorld({.replicas = 5, .pipeline = true}, 8906517125366076540U).failure, "");
}

INSTANTIATE_TEST_SUITE_P(Replicas, CoreRandom, testing::Values(3U, 5U),
                         [](const auto& param) { return "Of" + std::to_string(param.param); });

}  // namespace
}  // namespace paxledger::sim
