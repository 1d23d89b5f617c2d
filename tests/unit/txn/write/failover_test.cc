// What waits for a lost node or majority ends on that event, and not at a deadline.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "tests/unit/txn/txn_shell_cluster.h"

namespace paxledger {
namespace {

constexpr absl::Duration kLong = absl::Seconds(30);
constexpr absl::Duration kSilence = absl::Milliseconds(1100);  // until a node knows that it is cut off

class Failover : public testing::TestWithParam<uint32_t> {
 protected:
  Failover() : cluster(1, GetParam()) {
    cluster.Fund(alice, 100);
    cluster.Fund(bob, 0);
    EXPECT_TRUE(cluster.RunUntil([&] { return cluster.Settled(); }));
  }

  void IsolateFirstDataCentre() {
    for (uint32_t inside = 1; inside <= cluster.nodes(); inside += ShellCluster::kDataCentres) {
      for (uint32_t other = 1; other <= cluster.nodes(); ++other) {
        if (ShellCluster::DataCentreOf(other) == 1) continue;
        cluster.network().Cut(inside, other);
        cluster.network().Cut(other, inside);
      }
    }
  }

  static EventsRequest Feed(std::optional<int64_t> current_within_us) {
    return {.ledger = "main", .from = {}, .limit = 100, .wait = {0}, .current_within_us = current_within_us};
  }

  ShellCluster cluster;
  const std::string alice = AccountOn(ShardId{0});
  const std::string bob = AccountOn(ShardId{1});
};

TEST_P(Failover, OpenRequestsEndWhenTheMajorityIsLost) {
  const Account account = cluster.Read(1, alice).value_or(AccountRead{}).account.value_or(Account{});
  IsolateFirstDataCentre();
  Node& node = cluster.node(1);
  const Deadline deadline = cluster.In(1, kLong);
  std::vector<std::string> ended;
  std::optional<TransactionState> paid;
  node.Execute({Payment("pay", alice, bob, 10)}, LogTime{}, deadline,
               [&](const std::vector<TransactionResult>& results) { paid = results.front().state; });
  const auto fails = [&ended](const char* what) {
    return [&ended, what](const auto& result) { ended.emplace_back(result.ok() ? "wrongly done" : what); };
  };
  for (const std::string& id : {alice, bob})
    node.ReadAccount({"main", id}, ReadMode::kStrong, LogTime{}, deadline, fails("read"));
  ChangeAccountRequest change;
  change.key = {"main", alice};
  change.version = account.version;
  change.settings.limit = LimitRule::kNone;
  node.ChangeAccount(change, deadline, fails("change"));
  node.OpenAccounts({{{"main", "carol"}, account.spec}}, deadline,
                    [&](const auto&) { ended.emplace_back("open"); });
  cluster.RunFor(kSilence);
  EXPECT_EQ(paid, TransactionState::kInDoubt);
  EXPECT_GT(cluster.Hits("txn.unknown_when_cut_off"), 0U);
  EXPECT_THAT(ended, testing::UnorderedElementsAre("read", "read", "change", "open"));
  EXPECT_EQ(cluster.Pay(1, "later", alice, bob, 1).state, TransactionState::kUnavailable);

  cluster.network().HealAll();
  cluster.RunFor(absl::Seconds(2));
  EXPECT_EQ(cluster.Balance(2, bob), 10) << "its coordinator has gone on";
}

TEST_P(Failover, APaymentDoesNotWaitForTheDeadlineOfADeadCoordinator) {
  const Transaction orphan = Payment(IdAt(ShardId{0}, "orphan"), alice, bob, 100);
  HandTo(cluster, {ShardId{0}}, PrepareOf(orphan, 1, cluster.clock(2).WallMicros() + 20'000'000));
  cluster.Kill(3);
  const TransactionResult next = cluster.Pay(1, "next", alice, bob, 100, absl::Milliseconds(500));
  EXPECT_EQ(next.state, TransactionState::kCommitted);
  EXPECT_EQ(cluster.Execute(2, {orphan}).front().refusal, Outcome::kInsufficientFunds);
}

TEST_P(Failover, ACutOffNodeHasOnlyALocalFeed) {
  const size_t before = cluster.ReadEvents(1, Feed(0)).value_or(EventsPage{}).events.size();
  std::optional<absl::Status> polled;
  EventsRequest poll = Feed(0);
  poll.start = EventsRequest::Start::kNewest;
  poll.wait = cluster.In(1, kLong);
  cluster.node(1).ReadEvents(poll, [&](const absl::StatusOr<EventsPage>& page) { polled = page.status(); });
  cluster.RunFor(absl::Seconds(3));
  IsolateFirstDataCentre();
  ASSERT_EQ(cluster.Pay(2, "unseen", alice, bob, 1).state, TransactionState::kCommitted);
  cluster.RunFor(2 * kSilence);
  EXPECT_TRUE(absl::IsUnavailable(polled.value_or(absl::OkStatus())));
  EXPECT_TRUE(absl::IsUnavailable(cluster.ReadEvents(1, Feed(0)).status()));
  EXPECT_GT(cluster.Hits("feed.behind"), 0U);
  const EventsPage local = cluster.ReadEvents(1, Feed(std::nullopt)).value_or(EventsPage{});
  EXPECT_EQ(local.events.size(), before);
  EXPECT_GT(local.staleness_us, 2'000'000);
  EXPECT_EQ(cluster.ReadEvents(3, Feed(0)).value_or(EventsPage{}).events.size(), before + 1);
}

TEST_P(Failover, AFeedBehindASlowLinkIsNotCompleteTooEarly) {
  const size_t before = cluster.ReadEvents(1, Feed(0)).value_or(EventsPage{}).events.size();
  for (uint32_t inside = 1; inside <= cluster.nodes(); inside += ShellCluster::kDataCentres) {
    for (uint32_t other = 1; other <= cluster.nodes(); ++other) {
      if (ShellCluster::DataCentreOf(other) != 1) cluster.network().Degrade(other, inside, 600'000, 0);
    }
  }
  cluster.RunFor(absl::Seconds(3));
  ASSERT_EQ(cluster.Pay(2, "late", alice, bob, 1).state, TransactionState::kCommitted);
  cluster.RunFor(absl::Milliseconds(50));  // for its Finish
  EXPECT_EQ(cluster.ReadEvents(1, Feed(std::nullopt)).value_or(EventsPage{}).events.size(), before);
  EXPECT_EQ(cluster.ReadEvents(1, Feed(0)).value_or(EventsPage{}).events.size(), before + 1);
}

TEST_P(Failover, ANodeThatCannotDialUsesItsPeersConnections) {
  cluster.RunFor(absl::Seconds(1));
  for (uint32_t peer = 2; peer <= cluster.nodes(); ++peer) cluster.network().Block(1, peer);
  EXPECT_EQ(cluster.Pay(1, "pay", alice, bob, 1, absl::Milliseconds(750)).state,
            TransactionState::kCommitted);
  cluster.RunFor(kSilence);
  EXPECT_TRUE(cluster.AllHearEachOther());
  EXPECT_GT(cluster.Hits("link.connection_stalled"), 0U);
}

TEST_P(Failover, AnOwnerThatReachesOnlyOnePeerHandsOver) {
  const uint32_t first = cluster.HostIn(1, ShardId{0});
  const uint32_t second = cluster.HostIn(2, ShardId{0});
  const uint32_t third = cluster.HostIn(3, ShardId{0});
  // Whichever node owns the shard, it loses a link in one of the rounds.
  for (const auto& [one, other] : {std::pair(first, second), std::pair(second, third)}) {
    cluster.network().HealAll();
    cluster.RunFor(absl::Seconds(6));
    cluster.network().Cut(one, other);
    cluster.network().Cut(other, one);
    cluster.RunFor(kSilence);
  }
  EXPECT_GT(cluster.Hits("replica.unfit_hands_over"), 0U);
}

INSTANTIATE_TEST_SUITE_P(NodesInEachDataCentre, Failover, testing::Values(1U, 2U));

}  // namespace
}  // namespace paxledger
