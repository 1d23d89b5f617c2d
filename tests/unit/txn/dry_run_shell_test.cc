// Dry runs over whole nodes: each says what the write then does, and leaves no trace.
#include <gtest/gtest.h>

#include <optional>
#include <utility>

#include "absl/strings/str_cat.h"
#include "tests/unit/txn/txn_shell_cluster.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

const std::string kAlice = AccountOn(ShardId{0});
const std::string kBob = AccountOn(ShardId{1});

class DryRuns : public testing::TestWithParam<uint32_t> {
 protected:
  DryRuns() : cluster(1, GetParam()) {
    cluster.Fund(kAlice, 1000);
    cluster.Fund(kBob, 0);
  }
  static FollowUpRequest Asked(TransferKind kind, std::string of, Amount amount = 0) {
    FollowUpRequest request;
    request.kind = kind;
    request.of = std::move(of);
    request.amount = amount;
    return request;
  }
  absl::StatusOr<FollowUpResult> TryOut(uint32_t via, FollowUpRequest request) {
    request.ledger = "main";
    if (request.id.empty()) request.stem = absl::StrCat("try-", ++tries_);
    std::optional<absl::StatusOr<FollowUpResult>> result;
    cluster.node(via).TryOutFollowUp(std::move(request), cluster.In(via, absl::Seconds(5)),
                                     [&](absl::StatusOr<FollowUpResult> r) { result = std::move(r); });
    cluster.RunUntil([&] { return result.has_value(); });
    return *std::move(result);
  }
  absl::StatusOr<ChangeAccountResult> TryOut(uint32_t via, std::string id, AccountSettings settings,
                                             std::optional<uint64_t> version = std::nullopt) {
    ChangeAccountRequest request{{"main", id}, 0, std::move(settings)};
    request.version = version.value_or(cluster.Read(via, id)->account->version);
    std::optional<absl::StatusOr<ChangeAccountResult>> result;
    cluster.node(via).TryOutChange(std::move(request), cluster.In(via, absl::Seconds(5)),
                                   [&](absl::StatusOr<ChangeAccountResult> r) { result = std::move(r); });
    cluster.RunUntil([&] { return result.has_value(); });
    return *std::move(result);
  }
  AccountSettings SettingsNow(const std::string& id) { return SettingsOf(*cluster.Read(1, id)->account); }
  /// Of every shard, equal on all replicas: what a dry run must not touch.
  std::vector<Digest> States() {
    EXPECT_TRUE(cluster.RunUntil([&] { return cluster.Settled(); }, absl::Seconds(5)));
    std::vector<Digest> states;
    for (uint32_t shard = 0; shard < ShellCluster::kShards; ++shard) {
      const DigestsAtIndex digests = cluster.MachineOf(ShardId{shard}).digests();
      states.push_back(digests.journal);
      states.push_back(digests.state);
    }
    return states;
  }
  /// What a dry run left behind in the memory of a node shows in no digest before an entry touches it: it would come out differently there.
  void ExpectNoTrace() {
    for (uint32_t via = 1; via <= cluster.nodes(); ++via) {
      const std::string id = absl::StrCat("after-", ++tries_);
      EXPECT_EQ(cluster.Pay(via, id, kAlice, kBob, 1).state, TransactionState::kCommitted) << via;
      EXPECT_EQ(cluster.Pay(via, absl::StrCat(id, "-back"), kBob, kAlice, 1).state,
                TransactionState::kCommitted);
    }
    EXPECT_TRUE(cluster.RunUntil([&] { return cluster.Settled(); }, absl::Seconds(5)));
  }

  ShellCluster cluster;

 private:
  int tries_ = 0;
};
INSTANTIATE_TEST_SUITE_P(NodesPerDataCentre, DryRuns, testing::Values(1u, 2u));

TEST_P(DryRuns, OfAFollowUpSaysWhatItThenDoes) {
  Transaction hold = Payment("card-1", kAlice, kBob, 300);
  hold.transfers.front().kind = TransferKind::kHold;
  ASSERT_EQ(cluster.Execute(1, {hold}).front().state, TransactionState::kCommitted);
  ASSERT_EQ(cluster.Pay(1, "pay-1", kAlice, kBob, 100).state, TransactionState::kCommitted);
  const FollowUpRequest post = Asked(TransferKind::kPost, "card-1", 250);
  const FollowUpRequest too_much = Asked(TransferKind::kPost, "card-1", 301);
  const FollowUpRequest cancel = Asked(TransferKind::kVoid, "card-1");
  const FollowUpRequest reverse = Asked(TransferKind::kReverse, "pay-1");
  for (uint32_t via = cluster.nodes(); via >= 1; --via) {
    EXPECT_EQ(TryOut(via, cancel)->result.state, TransactionState::kCommitted) << via;
    EXPECT_EQ(TryOut(via, reverse)->result.state, TransactionState::kCommitted) << via;
    EXPECT_EQ(TryOut(via, too_much)->result.refusal, Outcome::kAmountExceedsPending) << via;
    EXPECT_TRUE(absl::IsNotFound(TryOut(via, Asked(TransferKind::kVoid, "nothing")).status())) << via;
    const absl::StatusOr<FollowUpResult> posts = TryOut(via, post);
    EXPECT_TRUE(posts->result.state == TransactionState::kCommitted && posts->result.moved == 250) << via;
    EXPECT_FALSE(posts->result.replayed);
  }
  const std::vector<Digest> before = States();
  EXPECT_EQ(TryOut(2, post)->result.state, TransactionState::kCommitted);
  EXPECT_EQ(States(), before) << "nothing is written";
  ExpectNoTrace();

  const absl::StatusOr<FollowUpResult> posted = cluster.FollowUp(2, post);
  ASSERT_EQ(posted->result.state, TransactionState::kCommitted);
  EXPECT_EQ(TryOut(3, cancel)->result.refusal, Outcome::kAlreadyResolved);
  const absl::StatusOr<FollowUpResult> again = TryOut(1, post);
  EXPECT_TRUE(again->result.replayed) << "it would be a replay";
  EXPECT_EQ(again->transaction.id, posted->transaction.id);
}

TEST_P(DryRuns, OfAChangeSaysWhatItThenDoes) {
  AccountSettings frozen = SettingsNow(kAlice);
  frozen.frozen = Frozen::kBoth;
  AccountSettings closed = SettingsNow(kAlice);
  closed.closed = true;
  const std::vector<Digest> before = States();
  for (uint32_t via = 1; via <= cluster.nodes(); ++via) {
    EXPECT_EQ(TryOut(via, kAlice, frozen)->status, ChangeStatus::kDone) << via;
    EXPECT_EQ(TryOut(via, kAlice, closed)->refusal, Outcome::kAccountNotEmpty) << via;
    EXPECT_EQ(TryOut(via, kBob, closed)->status, ChangeStatus::kDone) << via;
    EXPECT_EQ(TryOut(via, kAlice, frozen, 7)->status, ChangeStatus::kOtherVersion) << via;
  }
  EXPECT_EQ(States(), before) << "nothing is written";
  EXPECT_EQ(SettingsNow(kAlice).frozen, Frozen::kNone);
  ExpectNoTrace();
}

TEST_P(DryRuns, OfAChangeOfABusyAccountNeedNoPause) {
  std::vector<Transaction> payments;
  for (int i = 0; i < 200; ++i) payments.push_back(Payment(absl::StrCat("pay-", i), kAlice, kBob, 1));
  bool paid = false;
  cluster.node(1).Execute(payments, LogTime{}, cluster.In(1, absl::Seconds(5)),
                          [&](const std::vector<TransactionResult>&) { paid = true; });
  cluster.RunFor(absl::Milliseconds(2));
  AccountSettings frozen = SettingsNow(kAlice);
  frozen.frozen = Frozen::kDebits;
  const absl::StatusOr<ChangeAccountResult> tried = TryOut(2, kAlice, frozen);
  EXPECT_TRUE(tried.ok() && tried->status == ChangeStatus::kDone) << tried.status();
  EXPECT_TRUE(cluster.RunUntil([&] { return paid; }));
  EXPECT_EQ(cluster.Balance(3, kAlice), 800) << "no gate was set";
}

TEST_P(DryRuns, OfATransactionCountsTheAttemptThatWouldBeMade) {
  Transaction payment = Payment(IdAt(ShardId{0}, "pay-1"), kAlice, kBob, 300);
  const int64_t long_ago_us = cluster.clock(1).WallMicros() - 60'000'000;
  HandTo(cluster, {ShardId{0}}, PrepareOf(payment, 1, long_ago_us));
  HandTo(cluster, {ShardId{1}}, ResolveCommand{TryOf(payment, 1), {ShardId{0}, ShardId{1}}});
  ASSERT_TRUE(cluster.RunUntil([&] { return cluster.Settled(); }, absl::Seconds(20)));
  for (uint32_t via = 1; via <= cluster.nodes(); ++via) {
    const absl::StatusOr<TransactionResult> tried = cluster.TryOut(via, payment);
    EXPECT_EQ(tried->state, TransactionState::kCommitted) << via;
    EXPECT_FALSE(tried->replayed) << via;
  }
  EXPECT_EQ(cluster.Execute(2, {payment}).front().state, TransactionState::kCommitted);
  EXPECT_TRUE(cluster.TryOut(3, payment)->replayed);
}

TEST_P(DryRuns, NamesTheFirstDeclinedTransferOfAnAccountThatThisNodeHasNotSeenYet) {
  const std::string fresh = AccountOn(ShardId{0}, 1);
  const uint32_t behind = cluster.HostIn(3, ShardId{0});
  cluster.Isolate(behind);
  cluster.Open(fresh);
  cluster.network().HealAll();
  Transaction both = Payment("both", fresh, kBob, 5);
  both.transfers.push_back(Payment("both~1", fresh, kAlice, 5).transfers.front());
  both.transfers.front().id = "both~0";
  ASSERT_EQ(cluster.node(behind).machine(ShardId{0}).FindAccount({"main", fresh}), nullptr);
  const absl::StatusOr<TransactionResult> tried = cluster.TryOut(behind, both);
  ASSERT_TRUE(tried.ok()) << tried.status();
  EXPECT_EQ(tried->refusal, Outcome::kInsufficientFunds);
  EXPECT_EQ(tried->transfer, 0U);
}

}  // namespace
}  // namespace paxledger
