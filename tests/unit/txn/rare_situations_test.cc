// Situations that simulator seeds once found, and that random schedules reach too seldom.
#include <gtest/gtest.h>

#include "audit/fold/indexes/index_pages.h"
#include "replication/rollback_guard/disk_trust.h"
#include "tests/unit/txn/txn_shell_cluster.h"

namespace paxledger {
namespace {

constexpr ShardId kHomeShard{2};
constexpr ShardId kOtherShard{1};

Transaction FundedPaymentAcrossShards(ShellCluster& cluster) {
  cluster.Fund(AccountOn(kHomeShard), 100);
  cluster.Fund(AccountOn(kOtherShard), 100);
  return Payment(IdAt(kHomeShard, "t"), AccountOn(kOtherShard), AccountOn(kHomeShard), 10);
}

TEST(RareSituations, ATransferWithAllItsVotesIsNotReadAsInDoubtWhileOneIsSlowToCome) {
  ShellCluster cluster(1, 2);
  const Transaction payment = FundedPaymentAcrossShards(cluster);
  const PrepareCommand prepare = PrepareOf(payment, 1, cluster.clock(2).WallMicros() + 60'000'000);
  HandTo(cluster, {kOtherShard, kHomeShard}, prepare);
  const uint32_t reader = cluster.HostIn(3, kHomeShard);
  // The hosts stay reachable, but no response arrives during the first second of the read.
  for (const uint32_t data_centre : {1U, 2U, 3U}) {
    const uint32_t host = cluster.HostIn(data_centre, kOtherShard);
    cluster.network().Degrade(reader, host, 550'000, 0);
    cluster.network().Degrade(host, reader, 550'000, 0);
    cluster.strand(reader).After(absl::Milliseconds(900), [&cluster] { cluster.network().HealAll(); });
  }
  const absl::StatusOr<TransferRead> read = cluster.ReadTransaction(reader, payment.id);
  ASSERT_TRUE(read.ok()) << read.status();
  EXPECT_EQ(read->result.state, TransactionState::kCommitted);
  EXPECT_GT(cluster.Hits("txn.doubt_ended_by_barrier"), 0U);
}

// The cut of a restore can keep the conflict of a later attempt, and leave out the vote that released the earlier one.
TEST(RareSituations, AReservationEndsThoughTheHomeKnowsOnlyTheConflictOfALaterAttempt) {
  ShellCluster cluster = ShellCluster::Newest();
  const Transaction payment = FundedPaymentAcrossShards(cluster);
  const int64_t deadline_us = cluster.clock(2).WallMicros() + 2'000'000;
  HandTo(cluster, {kOtherShard}, PrepareOf(payment, 1, deadline_us));
  ASSERT_TRUE(cluster
                  .Await<TransferRead>([&](auto done) {
                    cluster.node(3).CancelTransaction({"main", payment.id}, cluster.In(3, absl::Seconds(1)),
                                                      std::move(done));
                  })
                  .ok());
  HandTo(cluster, {kHomeShard}, PrepareOf(payment, 2, deadline_us));
  HandTo(cluster, {kHomeShard},
         FinishCommand{TryOf(payment, 2), Decision{.kind = DecisionKind::kConflict, .committed_at = {}}});
  EXPECT_TRUE(cluster.RunUntil([&] { return cluster.Settled(); }));
  EXPECT_EQ(cluster.Balance(1, AccountOn(kOtherShard)), 100);
  EXPECT_GT(cluster.Hits("txn.resolved_below_a_conflict"), 0U);
}

TEST(RareSituations, AShardThatIsIdleSinceAnUpgradeDoesNotCallItsIndexComplete) {
  ShellCluster cluster(1, 1, ShellCluster::Founders::kOnePerDataCentre, ShellCluster::kShards, {}, 6);
  cluster.Fund(AccountOn(kOtherShard), 100);
  ASSERT_TRUE(cluster.RunUntil([&] { return cluster.Settled(); }));
  ASSERT_TRUE(cluster
                  .Await<DirectoryResult>([&](auto done) {
                    cluster.node(1).ChangeCluster({"upgrade", 0, RaiseLevel{.level = kLevelMax}},
                                                  cluster.In(1, absl::Seconds(5)), std::move(done));
                  })
                  .ok());
  // Only the first page raises the shard's clock, with an entry.
  const AuditPageRequest request{
      .part = AuditPageRequest::Part::kIndexList, .shard = kOtherShard, .from = {}, .after = "a"};
  const absl::StatusOr<std::string> page = cluster.Await<std::string>([&](auto done) {
    cluster.node(1).ReadAuditPage(request, cluster.In(1, absl::Seconds(5)), std::move(done));
  });
  ASSERT_TRUE(page.ok()) << page.status();
  const absl::StatusOr<audit::IndexList> list = audit::ReadIndexList(*page);
  ASSERT_TRUE(list.ok()) << list.status();
  EXPECT_FALSE(list->has_transfers);
  EXPECT_GT(cluster.Hits("audit.shard_idle_since_upgrade"), 0U);
}

// A node without a machine memory stands for that release.
TEST(RareSituations, TheReleaseOfLevel1VotesThoughANewerOneHadYetToAsk) {
  ShellCluster cluster(1, 1, ShellCluster::Founders::kAll, ShellCluster::kShards, {}, 1);
  const Transaction payment = FundedPaymentAcrossShards(cluster);
  cluster.Kill(3);
  EngineBatch floor;
  DiskTrust::AddFloor(kHomeShard, {Forgotten::kNotAsked, {}}, floor);
  cluster.DiskOf(3).Append(std::move(floor));
  cluster.DiskOf(3).MakeReadable(1);
  cluster.DiskOf(3).MakeDurable(1);
  cluster.StartNode(3);
  cluster.Kill(1);
  cluster.RunFor(absl::Seconds(3));
  EXPECT_EQ(cluster.Execute(2, {payment}).front().state, TransactionState::kCommitted);
  EXPECT_GT(cluster.Hits("disk.old_release_ignores_floor"), 0U);
}

}  // namespace
}  // namespace paxledger
