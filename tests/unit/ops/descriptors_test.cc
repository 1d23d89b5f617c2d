#include "ops/ledgerd/descriptors.h"

#include "api/http/wire/limits.h"
#include "gtest/gtest.h"

namespace paxledger {
namespace {

constexpr size_t kNodes = 3;

TEST(DescriptorPlan, LeavesTheEngineAndThePeersWhatTheyNeed) {
  for (uint64_t limit : {512U, 1024U, 4096U, 20'000U, 1'048'576U}) {
    const DescriptorPlan plan = DescriptorPlan::Of(limit, limits::kConnectionsMax, kNodes);
    EXPECT_LE(plan.connections + plan.refusals + EngineFilesMax(limit) + kEngineFilesBeside + 64 + 80, limit)
        << limit;
  }
}

TEST(DescriptorPlan, GivesClientsWhatIsLeftUpToWhatIsWanted) {
  EXPECT_GT(DescriptorPlan::Of(1024, limits::kConnectionsMax, kNodes).connections, 400U);
  EXPECT_GT(DescriptorPlan::Of(20'000, limits::kConnectionsMax, kNodes).connections, 10'000U);
  EXPECT_EQ(DescriptorPlan::Of(1'048'576, limits::kConnectionsMax, kNodes).connections,
            limits::kConnectionsMax);
  EXPECT_EQ(DescriptorPlan::Of(1'048'576, 100, kNodes).connections, 100U);
}

TEST(DescriptorPlan, KeepsAFewPlacesWhateverTheLimit) {
  EXPECT_EQ(DescriptorPlan::Of(64, limits::kConnectionsMax, 128).connections,
            DescriptorPlan::kConnectionsMin);
}

}  // namespace
}  // namespace paxledger
