// Proofs out of a running cluster: written by the ledger, checked by code that knows docs/proofs.md alone.
#include <gtest/gtest.h>

#include <optional>

#include "absl/strings/str_cat.h"
#include "audit/proof/proof.h"
#include "tests/unit/txn/txn_shell_cluster.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

absl::StatusOr<TreeRead> ReadTree(ShellCluster& cluster, uint32_t via, TreeRequest request) {
  std::optional<absl::StatusOr<TreeRead>> result;
  cluster.node(via).ReadTree(std::move(request), cluster.In(via, absl::Seconds(5)),
                             [&](absl::StatusOr<TreeRead> r) { result = std::move(r); });
  Check(cluster.RunUntil([&] { return result.has_value(); }), "every call is answered");
  return *std::move(result);
}

audit::TreeHead HeadOf(ShardId shard, const merkle::Tree& tree) {
  return audit::TreeHead{"c", "dc1", shard.value, tree, 0, "", ""};
}

/// What a client knows of its own payment.
audit::ProvenTransfer ProvenOf(const Transaction& body, LogTime committed_at) {
  const Transfer& transfer = body.transfers[0];
  return {"main",
          body.id,
          0,
          "main",
          transfer.debit_account,
          "main",
          transfer.credit_account,
          "USD/2",
          transfer.amount,
          committed_at.value,
          TransactionDigest(body)};
}

class TreeReaders : public testing::TestWithParam<uint32_t> {};
INSTANTIATE_TEST_SUITE_P(NodesPerDataCentre, TreeReaders, testing::Values(1u, 2u));

TEST_P(TreeReaders, ProveWhatWasJustAcknowledgedFromAnyDataCentre) {
  ShellCluster cluster(1, GetParam());
  std::vector<std::string> payers;
  for (int i = 0; i < 6; ++i) {
    payers.push_back(AccountOn(ShardId{static_cast<uint32_t>(i) % ShellCluster::kShards}, 30 + i));
    cluster.Fund(payers.back(), 1000);
  }
  for (uint32_t i = 0; i < 40; ++i) {
    const Transaction body = Payment(absl::StrCat("pay-", i), payers[i % 6], payers[(i * 5 + 1) % 6], 1 + i);
    if (body.transfers[0].debit_account == body.transfers[0].credit_account) continue;
    const TransactionResult paid = cluster.Execute(1 + i % cluster.nodes(), {body})[0];
    ASSERT_EQ(paid.state, TransactionState::kCommitted);
    const std::string& debit = body.transfers[0].debit_account;
    const ShardId shard = ShardOfAccount("main", debit, ShellCluster::kShards);
    absl::StatusOr<TreeRead> read = ReadTree(cluster, 1 + (i + 1) % cluster.nodes(),
                                             {shard, 0, 0, {"main", debit}, {paid.committed_at, body.id, 0}});
    ASSERT_TRUE(read.ok()) << read.status();
    audit::TransferProof proof{ProvenOf(body, paid.committed_at), read->leaf, read->path,
                               HeadOf(shard, read->tree)};
    EXPECT_TRUE(audit::CheckInclusion(proof).ok()) << audit::CheckInclusion(proof);
    proof.transfer.amount += 1;
    EXPECT_FALSE(audit::CheckInclusion(proof).ok());
  }
}

TEST_P(TreeReaders, ShowThatNothingButGrowthHappened) {
  ShellCluster cluster(2, GetParam());
  const std::string from = AccountOn(ShardId{1}, 1);
  const std::string to = AccountOn(ShardId{2}, 1);
  cluster.Fund(from, 1000);
  cluster.Open(to);
  std::vector<merkle::Tree> heads;
  for (uint32_t i = 0; i < 20; ++i) {
    ASSERT_EQ(cluster.Pay(1, absl::StrCat("pay-", i), from, to, 1).state, TransactionState::kCommitted);
    absl::StatusOr<TreeRead> head = ReadTree(cluster, 1 + i % 3, {ShardId{1}, 0, 0, {}, {}});
    ASSERT_TRUE(head.ok());
    if (head->tree.size > 0) heads.push_back(head->tree);
  }
  ASSERT_GT(heads.size(), 10u);
  for (size_t i = 1; i < heads.size(); ++i) {
    const bool ascending = heads[i - 1].size <= heads[i].size;
    const merkle::Tree& older = heads[ascending ? i - 1 : i];
    const merkle::Tree& newer = heads[ascending ? i : i - 1];
    absl::StatusOr<TreeRead> read = ReadTree(cluster, 3, {ShardId{1}, older.size, newer.size, {}, {}});
    ASSERT_TRUE(read.ok()) << read.status();
    EXPECT_TRUE(
        audit::CheckConsistency(HeadOf(ShardId{1}, older), HeadOf(ShardId{1}, newer), read->path).ok());
  }
  EXPECT_TRUE(absl::IsOutOfRange(ReadTree(cluster, 2, {ShardId{1}, 1, 1000, {}, {}}).status()));
  EXPECT_TRUE(absl::IsOutOfRange(ReadTree(cluster, 2, {ShardId{1}, 1000, 0, {}, {}}).status()));
}

}  // namespace
}  // namespace paxledger
