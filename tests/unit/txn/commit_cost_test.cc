// What a transfer between two shards costs until its client is answered: docs/costs.md says it, this test counts it.
#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "absl/strings/str_cat.h"
#include "tests/unit/txn/txn_shell_cluster.h"

namespace paxledger {
namespace {

constexpr int64_t kOneWayUs = 20'000;
constexpr int64_t kSyncUs = 700;
// The simulated writer begins so much after it was asked, and takes along what the same turn writes.
constexpr int64_t kGatherUs = 1;
// One round: the proposal on its way, one sync, the vote on its way. The proposer's own sync ends long before.
constexpr int64_t kRoundUs = kOneWayUs + kGatherUs + kSyncUs + kOneWayUs;
// In each shard a proposal to each of two others, and from each of three replicas its vote to each of two.
constexpr uint64_t kRoundMessages = 2 * (2 + 3 * 2);

struct Cost {
  int64_t took_us = 0;
  uint64_t entries = 0;   // applied at the gateway when the answer came
  size_t in_doubt = 0;    // there and then: reservations that no Finish has touched
  uint64_t syncs = 0;     // of the disk that synced most
  uint64_t messages = 0;  // between data centres, with those that leave at the moment of the answer
};

/// Three data centres that are all as far from each other, with disks that are all as fast.
class TransferBetweenTwoShards : public testing::Test {
 protected:
  TransferBetweenTwoShards() {
    cluster.FixTimes(absl::Microseconds(kOneWayUs), absl::Microseconds(kSyncUs));
    for (uint32_t shard = 0; shard < ShellCluster::kShards; ++shard)
      cluster.Fund(AccountOn(ShardId{shard}), 1'000'000);
    cluster.RunFor(absl::Seconds(
        45));  // until the nodes have measured the distance, and each owns its share of the shards
  }

  uint32_t OwnerOf(ShardId shard) { return cluster.node(1).replica().Status(shard).owner.replica.value; }

  Cost Pay(uint32_t via, ShardId from, ShardId to) {
    EXPECT_TRUE(cluster.RunUntil([&] { return cluster.Settled(); }));
    cluster.RunFor(absl::Milliseconds(173));
    const uint64_t entries = cluster.Metric(via, "paxledger_log_entries_total");
    const uint64_t messages = cluster.network().messages();
    uint64_t syncs[ShellCluster::kDataCentres + 1] = {};
    for (uint32_t id = 1; id <= cluster.nodes(); ++id) syncs[id] = cluster.Syncs(id);
    const int64_t began_us = cluster.now_us();
    const TransactionResult result =
        cluster.Pay(via, IdAt(from, absl::StrCat("pay-", ++paid_)), AccountOn(from), AccountOn(to), 1);
    EXPECT_EQ(result.state, TransactionState::kCommitted);
    Cost cost;
    cost.took_us = cluster.now_us() - began_us;
    cost.entries = cluster.Metric(via, "paxledger_log_entries_total") - entries;
    cost.in_doubt = cluster.node(via).machine(from).in_doubt() + cluster.node(via).machine(to).in_doubt();
    cluster.RunFor(absl::Microseconds(10));
    cost.messages = cluster.network().messages() - messages;
    for (uint32_t id = 1; id <= cluster.nodes(); ++id)
      cost.syncs = std::max(cost.syncs, cluster.Syncs(id) - syncs[id]);
    return cost;
  }
  /// Asserts that each of some transfers is answered after one round, and returns the cheapest: what nodes tell each other twice a
  /// second falls into some.
  Cost PayOften(uint32_t via, ShardId from, ShardId to) {
    Cost least;
    least.syncs = least.messages = UINT64_MAX;
    for (int i = 0; i < 5; ++i) {
      const Cost cost = Pay(via, from, to);
      EXPECT_EQ(cost.took_us, kRoundUs);
      EXPECT_EQ(cost.entries, 2u) << "a Prepare in each shard";
      EXPECT_EQ(cost.in_doubt, 2u) << "Finish comes after the answer";
      least.syncs = std::min(least.syncs, cost.syncs);
      least.messages = std::min(least.messages, cost.messages);
    }
    return least;
  }

  ShellCluster cluster;

 private:
  int paid_ = 0;
};

TEST_F(TransferBetweenTwoShards, IsAnsweredAfterOneRoundOfConsensus) {
  std::vector<ShardId> owned[ShellCluster::kDataCentres + 1];
  for (uint32_t shard = 0; shard < ShellCluster::kShards; ++shard)
    owned[OwnerOf(ShardId{shard})].push_back(ShardId{shard});
  const std::vector<ShardId>& most = *std::ranges::max_element(owned, {}, &std::vector<ShardId>::size);
  const ShardId alice = most.at(0);
  const ShardId bob = most.at(1);
  const uint32_t gateway = OwnerOf(alice);
  const Cost cost = PayOften(gateway, alice, bob);
  EXPECT_EQ(cost.syncs, 1u) << "each replica writes both shards at once";
  EXPECT_EQ(cost.messages, kRoundMessages);
}

// The way to the owner and that of its proposal back are the round: the gateway's own replica syncs it while the owner's vote is on its
// way. So it costs a message to each owner, and one more for the Finish, which leaves after the answer.
TEST_F(TransferBetweenTwoShards, TakesNoLongerWhereOthersOwnTheShards) {
  for (uint32_t via = 1; via <= cluster.nodes(); ++via) {
    for (uint32_t from = 0; from < ShellCluster::kShards; ++from) {
      const ShardId alice{from};
      const ShardId bob{(from + 1) % ShellCluster::kShards};
      const uint64_t forwards = (OwnerOf(alice) != via ? 1u : 0u) + (OwnerOf(bob) != via ? 1u : 0u);
      const Cost cost = PayOften(via, alice, bob);
      EXPECT_EQ(cost.messages, kRoundMessages + 2 * forwards) << via << " " << from;
      EXPECT_LE(cost.syncs, 2u) << "one for each shard, where their proposals come at different times";
    }
  }
}

/// One shard in three data centres that are close to each other (consensus.md rule 3).
class TransferOnShortLinks : public testing::Test {
 protected:
  static constexpr int64_t kShortWayUs = 500;
  static constexpr int64_t kShortRoundUs = (2 * kShortWayUs) + kGatherUs + kSyncUs;

  TransferOnShortLinks() {
    cluster.Fund("alice", 1'000);
    cluster.Fund("bob", 0);
    cluster.FixTimes(absl::Microseconds(kShortWayUs), absl::Microseconds(kSyncUs));
    cluster.RunFor(absl::Seconds(45));  // until the nodes have measured the distance
    owner = cluster.node(1).replica().Status({}).owner.replica.value;
    follower = (owner % 3) + 1;
  }

  /// Returns the fewest messages that one of several payments needed. Each must take one round, also until the follower has applied it.
  uint64_t CountMessages(uint32_t via) {
    uint64_t least = UINT64_MAX;
    for (int i = 0; i < 5; ++i) {
      cluster.RunFor(absl::Milliseconds(173));
      const uint64_t messages = cluster.network().messages();
      const int64_t began_us = cluster.now_us();
      EXPECT_EQ(cluster.Pay(via, absl::StrCat("pay-", ++paid_), "alice", "bob", 1).state,
                TransactionState::kCommitted);
      EXPECT_EQ(cluster.now_us() - began_us, kShortRoundUs);
      cluster.RunFor(absl::Microseconds(10));
      EXPECT_GE(cluster.node(follower).machine({}).applied(), cluster.node(owner).machine({}).applied());
      cluster.RunFor(absl::Milliseconds(5));
      least = std::min(least, cluster.network().messages() - messages);
    }
    return least;
  }

  /// At the owner, each as soon as the one before has its response.
  void PayAtOnce(int count) {
    for (int i = 0; i < count; ++i) {
      EXPECT_EQ(cluster.Pay(owner, absl::StrCat("pay-", ++paid_), "alice", "bob", 1).state,
                TransactionState::kCommitted);
    }
  }
  bool HasFollowerAll() {
    return cluster.node(follower).machine({}).applied() >= cluster.node(owner).machine({}).applied();
  }

  ShellCluster cluster{1, 1, ShellCluster::Founders::kAll, 1, {}, kLevelMax};
  uint32_t owner = 0;
  uint32_t follower = 0;

 private:
  int paid_ = 0;
};

TEST_F(TransferOnShortLinks, NeedsSixMessagesAtTheOwner) {
  EXPECT_EQ(CountMessages(owner), 6U);
  EXPECT_GT(cluster.Hits("shard_log.own_vote_left_out"), 0U);
}

TEST_F(TransferOnShortLinks, NeedsFourMessagesWhileOneFollowsAnother) {
  PayAtOnce(1);
  const uint64_t messages = cluster.network().messages();
  PayAtOnce(20);
  EXPECT_LT(cluster.network().messages() - messages, 20U * 5);
  EXPECT_GE(cluster.Hits("shard_log.voted_to_owner"), 2U * 19);
  EXPECT_FALSE(HasFollowerAll());
  cluster.RunFor(absl::Microseconds(limits::kOutcomeNoticeUs + 2 * kShortWayUs));
  EXPECT_TRUE(HasFollowerAll());
}

TEST_F(TransferOnShortLinks, IsKnownToABarrierElsewhereAfterOneRoundTrip) {
  PayAtOnce(3);
  ASSERT_FALSE(HasFollowerAll());
  bool is_read = false;
  const int64_t began_us = cluster.now_us();
  cluster.node(follower).ReadAccount(
      {"main", "bob"}, ReadMode::kStrong, {}, cluster.In(follower, absl::Seconds(1)),
      [&is_read](const absl::StatusOr<AccountRead>& read) { is_read = read.ok(); });
  ASSERT_TRUE(cluster.RunUntil([&] { return HasFollowerAll(); }));
  EXPECT_LT(cluster.now_us() - began_us, limits::kOutcomeNoticeUs);
  EXPECT_TRUE(cluster.RunUntil([&] { return is_read; }));
}

TEST_F(TransferOnShortLinks, IsLearntByTheOthersIfTheOwnerDiesBeforeItsNotice) {
  PayAtOnce(3);
  const LogIndex paid = cluster.node(owner).machine({}).applied();
  ASSERT_FALSE(HasFollowerAll());
  cluster.Kill(owner);
  cluster.RunFor(absl::Seconds(1));
  EXPECT_GE(cluster.node(follower).machine({}).applied(), paid);
}

TEST_F(TransferOnShortLinks, GetsEveryVoteWhereAnotherReplicaWaits) {
  EXPECT_EQ(CountMessages(follower), 1U + 8U);
}

TEST_F(TransferOnShortLinks, GetsTheOwnersVoteWhileADataCentreIsDown) {
  cluster.Kill((follower % 3) + 1);
  cluster.RunFor(absl::Seconds(3));
  const uint64_t left_out = cluster.Hits("shard_log.own_vote_left_out");
  CountMessages(owner);
  EXPECT_EQ(cluster.Hits("shard_log.own_vote_left_out"), left_out);
}

}  // namespace
}  // namespace paxledger
