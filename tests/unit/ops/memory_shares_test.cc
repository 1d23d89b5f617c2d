#include "cluster/memory_shares.h"

#include <unistd.h>

#include <algorithm>
#include <cstddef>

#include "gtest/gtest.h"

namespace paxledger {
namespace {

size_t AllCachesMib(size_t node_mib, size_t engine_mib = 0) {
  NodeConfig config;
  config.memory_bytes = node_mib << 20;
  config.memory_budget_bytes = engine_mib << 20;
  const MemoryShares shares = ShareMemory(config);
  EXPECT_GT(shares.accounts, 0U);
  EXPECT_GT(shares.id_filters, 0U);
  return (shares.engine + shares.accounts + shares.id_filters) >> 20;
}

TEST(MemoryShares, FullCachesLeaveRoomForTheProgram) {
  EXPECT_EQ(AllCachesMib(512), 256U);
  EXPECT_EQ(AllCachesMib(8192), 6976U);
}

TEST(MemoryShares, NodesOfOneMachineDivideTheDefaultButNotAGivenSize) {
  const auto machine = static_cast<size_t>(::sysconf(_SC_PHYS_PAGES) * ::sysconf(_SC_PAGESIZE));
  NodeConfig config;
  config.nodes_on_machine = 8;
  EXPECT_EQ(ShareMemory(config).engine, CacheBytes(std::min<size_t>(machine / 8, MemoryLimit()) / 4) / 2);
  config.memory_bytes = size_t{512} << 20;
  EXPECT_EQ(ShareMemory(config).engine, size_t{128} << 20);
}

TEST(MemoryShares, SmallNodesKeepTheirCaches) {
  EXPECT_EQ(AllCachesMib(64), 64U);
  EXPECT_EQ(AllCachesMib(128), 128U);
  EXPECT_EQ(AllCachesMib(256), 128U);
}

TEST(MemoryShares, ALargerEngineShareComesOutOfTheOtherCaches) {
  EXPECT_EQ(AllCachesMib(512, 192), 256U);
  EXPECT_EQ(AllCachesMib(512, 1024), 1056U);
}

}  // namespace
}  // namespace paxledger
