// Latency under load between distant data centres, in simulated time (consensus.md rules 27 to 32).
#include <gtest/gtest.h>

#include <algorithm>
#include <iostream>
#include <string>
#include <utility>
#include <vector>

#include "base/random.h"
#include "tests/unit/txn/txn_shell_cluster.h"

namespace paxledger {
namespace {

constexpr int64_t kDistantCommitUs = 31'000;  // a round trip and a sync

class DistantLoad {
 public:
  explicit DistantLoad(uint32_t level = kLevelMax, absl::Duration one_way = absl::Milliseconds(15))
      : cluster(1, 1, ShellCluster::Founders::kAll, 1, {}, level) {
    cluster.Fund("alice", 1'000'000);
    cluster.Fund("bob", 0);
    cluster.FixTimes(one_way, absl::Milliseconds(1));
    cluster.RunFor(absl::Seconds(45));  // until the nodes have measured the distance
    via = Owner();
  }
  uint32_t Owner() { return cluster.node(via).replica().Status({}).owner.replica.value; }

  /// Sends about one payment a millisecond. Returns the sorted latencies of those that ended meanwhile.
  std::vector<int64_t> Run(int payments) {
    for (int i = 0; i < payments; ++i) {
      cluster.RunFor(absl::Microseconds(random_.Between(1, 2'000)));
      cluster.node(via).Execute(
          {Payment("p" + std::to_string(++sent_), "alice", "bob", 1)}, {}, cluster.In(via, absl::Seconds(5)),
          [this, sent_us = cluster.now_us()](const std::vector<TransactionResult>& results) {
            EXPECT_EQ(results.front().state, TransactionState::kCommitted);
            latencies_.push_back(cluster.now_us() - sent_us);
          });
    }
    std::ranges::sort(latencies_);
    return std::exchange(latencies_, {});
  }
  double P99InCommits() {
    Run(300);
    const std::vector<int64_t> latencies = Run(1'500);
    return static_cast<double>(latencies.at(latencies.size() * 99 / 100)) / kDistantCommitUs;
  }
  void ExpectAllPaidOnce() {
    cluster.RunFor(absl::Seconds(1));
    EXPECT_EQ(cluster.Balance(via, "bob"), sent_);
  }

  ShellCluster cluster;
  uint32_t via = 1;

 private:
  Random random_{1};
  int sent_ = 0;
  std::vector<int64_t> latencies_;
};

TEST(Pipeline, APaymentUnderLoadTakesLittleMoreThanOneCommit) {
  DistantLoad load;
  EXPECT_LE(load.P99InCommits(), 1.35);
  load.ExpectAllPaidOnce();
}

TEST(Pipeline, IsUsedNeitherBeforeItsLevelNorOnShortLinks) {
  for (const auto& [level, one_way_ms] :
       {std::pair(LevelOf(Feature::kPipeline) - 1, 15), std::pair(kLevelMax, 1)}) {
    DistantLoad load(level, absl::Milliseconds(one_way_ms));
    load.Run(300);
    load.ExpectAllPaidOnce();
    EXPECT_EQ(load.cluster.Hits("shard_log.proposed_ahead"), 0U);
  }
}

TEST(Pipeline, AnotherNodeTakesOverInsideAWindow) {
  DistantLoad load;
  const uint32_t owner = load.via;
  load.via = (owner % 3) + 1;
  load.Run(300);
  load.cluster.Kill(owner);
  const int64_t longest_us = load.Run(1'500).back();
  std::cout << "slowest payment: " << longest_us / 1'000 << " ms\n";
  EXPECT_LE(longest_us, 12 * kDistantCommitUs);
  EXPECT_GT(load.cluster.Hits("shard_log.took_over_in_window"), 0U);
  load.via = load.Owner();
  EXPECT_LE(load.P99InCommits(), 1.35);
  load.ExpectAllPaidOnce();
}

TEST(Pipeline, ABusyShardIsHandedOverWithoutAPrepare) {
  DistantLoad load;
  load.Run(300);
  const uint64_t prepares = load.cluster.Hits("shard_log.prepare");
  load.cluster.node(load.via).replica().HandOver();
  EXPECT_LE(load.Run(500).back(), 4 * kDistantCommitUs);
  EXPECT_NE(load.Owner(), load.via);
  EXPECT_EQ(load.cluster.Hits("shard_log.prepare"), prepares);
  load.ExpectAllPaidOnce();
}

}  // namespace
}  // namespace paxledger
