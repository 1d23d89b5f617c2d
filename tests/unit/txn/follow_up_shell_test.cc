// Holds, reversals, dry runs and changes of accounts over whole nodes: what clients of several data centres see of
// transactions.md rules 12 to 15.
#include <gtest/gtest.h>

#include "absl/strings/str_cat.h"
#include "tests/unit/txn/txn_shell_cluster.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

const std::string kAlice = AccountOn(ShardId{0});
const std::string kBob = AccountOn(ShardId{1});
const std::string kDave = AccountOn(ShardId{0}, 1);

class FollowUpShell : public testing::TestWithParam<uint32_t> {
 protected:
  FollowUpShell() : cluster(1, GetParam()) {
    cluster.Fund(kAlice, 1000);
    cluster.Fund(kBob, 0);
    cluster.Fund(kDave, 0);
  }
  TransactionResult Hold(uint32_t via, std::string id, Amount amount, int64_t timeout_us = 0) {
    Transaction hold = Payment(std::move(id), kAlice, kBob, amount);
    hold.transfers.front().kind = TransferKind::kHold;
    hold.transfers.front().timeout_us = timeout_us;
    return cluster.Execute(via, {hold}).front();
  }
  static FollowUpRequest Post(std::string of, Amount amount = 0) {
    FollowUpRequest request;
    request.of = std::move(of);
    request.amount = amount;
    return request;
  }
  static FollowUpRequest Of(TransferKind kind, std::string of) {
    FollowUpRequest request = Post(std::move(of));
    request.kind = kind;
    return request;
  }
  Totals TotalsOf(const std::string& id) { return cluster.Read(3, id)->account->totals; }
  FollowUp Became(uint32_t via, const std::string& id) {
    absl::StatusOr<TransferRead> read = cluster.ReadTransaction(via, id);
    return read.ok() && read->follow_ups.size() == 1 ? read->follow_ups.front().value_or(FollowUp{})
                                                     : FollowUp{};
  }

  ShellCluster cluster;
};
INSTANTIATE_TEST_SUITE_P(NodesPerDataCentre, FollowUpShell, testing::Values(1u, 2u));

TEST_P(FollowUpShell, AHoldIsPostedAtOnceFromAnotherDataCentre) {
  ASSERT_EQ(Hold(1, "card-1", 300).state, TransactionState::kCommitted);
  EXPECT_EQ(TotalsOf(kAlice), (Totals{0, 1000, 300, 0}));
  EXPECT_EQ(Became(2, "card-1").status, FollowUpStatus::kHeld);
  absl::StatusOr<FollowUpResult> posted = cluster.FollowUp(2, Post("card-1", 250));
  ASSERT_TRUE(posted.ok());
  EXPECT_EQ(posted->result.state, TransactionState::kCommitted);
  EXPECT_TRUE(posted->result.moved == 250);
  EXPECT_EQ(TotalsOf(kAlice), (Totals{250, 1000, 0, 0}));
  EXPECT_EQ(TotalsOf(kBob), (Totals{0, 250, 0, 0}));
  FollowUp became = Became(1, "card-1");
  EXPECT_EQ(became.status, FollowUpStatus::kPosted);
  EXPECT_TRUE(became.posted == 250 && became.remaining == 0 && became.held == 300);
  EXPECT_EQ(became.last, posted->transaction.id);
  // The same again is a replay, another amount is not.
  absl::StatusOr<FollowUpResult> again = cluster.FollowUp(3, Post("card-1", 250));
  EXPECT_TRUE(again->result.replayed && again->result.state == TransactionState::kCommitted);
  EXPECT_EQ(again->transaction.id, posted->transaction.id);
  EXPECT_EQ(cluster.FollowUp(3, Post("card-1", 20))->result.refusal, Outcome::kAlreadyResolved);
  EXPECT_TRUE(cluster.RunUntil([&] { return cluster.Settled(); }, absl::Seconds(5)));
}

TEST_P(FollowUpShell, AllThatIsHeldIsTheSameInWordsAndAsANumber) {
  ASSERT_EQ(Hold(1, "card-1", 300).state, TransactionState::kCommitted);
  ASSERT_EQ(Hold(1, "card-2", 200).state, TransactionState::kCommitted);
  ASSERT_EQ(cluster.FollowUp(1, Post("card-1"))->result.state, TransactionState::kCommitted);
  ASSERT_EQ(cluster.FollowUp(1, Post("card-2", 200))->result.state, TransactionState::kCommitted);
  EXPECT_TRUE(cluster.FollowUp(2, Post("card-1", 300))->result.replayed);
  EXPECT_TRUE(cluster.FollowUp(2, Post("card-2"))->result.replayed);
  EXPECT_EQ(cluster.FollowUp(2, Post("card-1", 299))->result.refusal, Outcome::kAlreadyResolved);
  ASSERT_EQ(Hold(1, "card-3", 100).state, TransactionState::kCommitted);
  ASSERT_EQ(cluster.FollowUp(1, Post("card-3", 99))->result.state, TransactionState::kCommitted);
  EXPECT_EQ(cluster.FollowUp(2, Post("card-3"))->result.refusal, Outcome::kAlreadyResolved);
}

TEST_P(FollowUpShell, AHoldIsPostedInPartsUntilNothingIsLeft) {
  ASSERT_EQ(Hold(1, "card-1", 300).state, TransactionState::kCommitted);
  for (uint32_t i = 1; i <= 3; ++i) {
    FollowUpRequest part = Post("card-1", 100);
    part.keeps_rest = true;
    part.id = absl::StrCat("part-", i);
    EXPECT_EQ(cluster.FollowUp(i, part)->result.state, TransactionState::kCommitted) << i;
  }
  EXPECT_EQ(TotalsOf(kAlice), (Totals{300, 1000, 0, 0}));
  EXPECT_EQ(Became(1, "card-1").status, FollowUpStatus::kPosted);
}

TEST_P(FollowUpShell, PostVoidAndExpiryRaceAndOneWins) {
  for (int i = 0; i < 12; ++i) {
    const std::string id = absl::StrCat("card-", i);
    ASSERT_EQ(Hold(1, id, 10, 20'000 + 40'000 * (i % 4)).state, TransactionState::kCommitted);
    std::vector<absl::StatusOr<FollowUpResult>> results;
    for (uint32_t via = 1; via <= 3; ++via) {
      FollowUpRequest request = Of(via == 2 ? TransferKind::kVoid : TransferKind::kPost, id);
      request.ledger = "main";
      request.id = absl::StrCat(id, ":", via);
      cluster.node(via).ExecuteFollowUp(
          request, LogTime{}, cluster.In(via, absl::Seconds(5)),
          [&](absl::StatusOr<FollowUpResult> r) { results.push_back(std::move(r)); });
    }
    ASSERT_TRUE(cluster.RunUntil([&] { return results.size() == 3; }));
    int won = 0;
    for (const absl::StatusOr<FollowUpResult>& result : results) {
      ASSERT_TRUE(result.ok()) << result.status();
      won += result->result.state == TransactionState::kCommitted ? 1 : 0;
    }
    EXPECT_LE(won, 1);
    ASSERT_TRUE(cluster.RunUntil([&] { return Became(1, id).status != FollowUpStatus::kHeld; }));
    EXPECT_EQ(Became(2, id).status == FollowUpStatus::kExpired, won == 0);
  }
  const Totals alice = TotalsOf(kAlice);
  EXPECT_TRUE(alice.debits_pending == 0 && alice.debits_posted == TotalsOf(kBob).credits_posted);
  EXPECT_TRUE(cluster.RunUntil([&] { return cluster.Settled(); }, absl::Seconds(5)));
}

TEST(HoldsPage, DoesNotShowTheReservationOfADeclinedTransfer) {
  for (const ReadMode mode : {ReadMode::kStrong, ReadMode::kSnapshot}) {
    ShellCluster cluster;
    cluster.Fund(kAlice, 1000);
    const Transaction body = Payment(IdAt(ShardId{0}, "t"), kAlice, kBob, 300);  // Bob has no account
    HandTo(cluster, {ShardId{0}, ShardId{1}}, PrepareOf(body, 1, cluster.clock(1).WallMicros() + 60'000'000));
    ASSERT_GT(cluster.InDoubt(), 0U);
    const absl::StatusOr<HoldsPage> page = cluster.Await<HoldsPage>([&](auto done) {
      cluster.node(1).ReadHolds({"main", kAlice, {}, 1, mode}, cluster.In(1, absl::Seconds(5)), done);
    });
    EXPECT_EQ(page.value().account.account.value().totals, (Totals{0, 1000, 0, 0}));
    EXPECT_TRUE(page->account.account->debits_in_doubt == 0);
  }
}

TEST_P(FollowUpShell, AHoldExpiresByItselfAndNotBefore) {
  ASSERT_EQ(Hold(1, "card-1", 300, 2'000'000).state, TransactionState::kCommitted);
  cluster.RunFor(absl::Milliseconds(1800));
  EXPECT_EQ(Became(2, "card-1").status, FollowUpStatus::kHeld);
  ASSERT_TRUE(cluster.RunUntil([&] { return Became(2, "card-1").status == FollowUpStatus::kExpired; },
                               absl::Seconds(5)));
  EXPECT_EQ(TotalsOf(kAlice), (Totals{0, 1000, 0, 0}));
  EXPECT_EQ(cluster.FollowUp(1, Post("card-1"))->result.refusal, Outcome::kPendingExpired);
  EXPECT_GE(cluster.Hits("txn.hold_expired"), 1u);
}

TEST_P(FollowUpShell, APostedTransferIsReversedOnce) {
  ASSERT_EQ(cluster.Pay(1, "pay-1", kAlice, kBob, 300).state, TransactionState::kCommitted);
  absl::StatusOr<FollowUpResult> reversed = cluster.FollowUp(2, Of(TransferKind::kReverse, "pay-1"));
  ASSERT_TRUE(reversed.ok());
  EXPECT_EQ(reversed->result.state, TransactionState::kCommitted);
  EXPECT_EQ(cluster.Balance(3, kAlice), 1000);
  EXPECT_EQ(Became(3, "pay-1").status, FollowUpStatus::kReversed);
  EXPECT_EQ(Became(3, "pay-1").last, reversed->transaction.id);
  EXPECT_TRUE(cluster.FollowUp(3, Of(TransferKind::kReverse, "pay-1"))->result.replayed);
  ASSERT_EQ(cluster.Pay(1, "pay-more", kAlice, kBob, 300).state, TransactionState::kCommitted);
  FollowUpRequest named = Of(TransferKind::kReverse, "pay-1");
  named.id = "refund";
  EXPECT_EQ(cluster.FollowUp(3, named)->result.refusal, Outcome::kAlreadyReversed);
  // A refused reversal does not consume it.
  ASSERT_EQ(cluster.Pay(1, "pay-away", kBob, kDave, 300).state, TransactionState::kCommitted);
  ASSERT_EQ(cluster.Pay(1, "pay-2", kAlice, kBob, 300).state, TransactionState::kCommitted);
  ASSERT_EQ(cluster.Pay(1, "pay-3", kBob, kDave, 300).state, TransactionState::kCommitted);
  EXPECT_EQ(cluster.FollowUp(1, Of(TransferKind::kReverse, "pay-2"))->result.refusal,
            Outcome::kInsufficientFunds);
  ASSERT_EQ(cluster.Pay(1, "pay-4", kDave, kBob, 300).state, TransactionState::kCommitted);
  EXPECT_EQ(cluster.FollowUp(1, Of(TransferKind::kReverse, "pay-2"))->result.state,
            TransactionState::kCommitted);
}

TEST_P(FollowUpShell, WhatWasNeverHeldOrPostedIsNotFollowedUp) {
  ASSERT_EQ(cluster.Pay(1, "pay-1", kAlice, kBob, 300).state, TransactionState::kCommitted);
  ASSERT_EQ(Hold(1, "card-1", 300).state, TransactionState::kCommitted);
  EXPECT_EQ(cluster.FollowUp(1, Post("pay-1"))->result.refusal, Outcome::kNotPending);
  EXPECT_EQ(cluster.FollowUp(1, Of(TransferKind::kReverse, "card-1"))->result.refusal, Outcome::kNotPosted);
  EXPECT_TRUE(absl::IsNotFound(cluster.FollowUp(1, Post("nothing")).status()));
  EXPECT_EQ(cluster.FollowUp(1, Post("card-1", 301))->result.refusal, Outcome::kAmountExceedsPending);
  // Before any account is looked at.
  cluster.Change(1, kAlice, [](AccountSettings& settings) { settings.frozen = Frozen::kBoth; }).value();
  EXPECT_EQ(cluster.FollowUp(1, Post("pay-1"))->result.refusal, Outcome::kNotPending);
  EXPECT_EQ(cluster.FollowUp(1, Post("card-1", 301))->result.refusal, Outcome::kAccountFrozen);
}

TEST_P(FollowUpShell, NothingFinalIsSaidOfWhatFollowsAnAbortedTransfer) {
  Transaction hold = Payment(IdAt(ShardId{0}, "card-1"), kAlice, kBob, 300);
  hold.transfers.front().kind = TransferKind::kHold;
  const int64_t long_ago_us = cluster.clock(1).WallMicros() - 60'000'000;
  HandTo(cluster, {ShardId{0}}, PrepareOf(hold, 1, long_ago_us));
  HandTo(cluster, {ShardId{1}}, ResolveCommand{TryOf(hold, 1), {ShardId{0}, ShardId{1}}});
  ASSERT_TRUE(cluster.RunUntil([&] { return cluster.Settled(); }, absl::Seconds(20)));
  FollowUpRequest post = Post(hold.id);
  post.id = "post-1";
  EXPECT_TRUE(absl::IsNotFound(cluster.FollowUp(2, post).status()));
  // The hold may be sent again, and then it can be posted under the same id.
  ASSERT_EQ(cluster.Execute(3, {hold}).front().state, TransactionState::kCommitted);
  EXPECT_EQ(cluster.FollowUp(2, post)->result.state, TransactionState::kCommitted);
}

TEST_P(FollowUpShell, TakesWhatIsThereAndSaysHowMuch) {
  for (const std::string& to : {kBob, kDave}) {
    Transaction sweep = Payment("sweep-" + to, kAlice, to, 5000);
    sweep.transfers.front().amount_mode = AmountMode::kUpTo;
    TransactionResult dry = *cluster.TryOut(2, sweep);
    EXPECT_EQ(dry.state, TransactionState::kCommitted);
    EXPECT_TRUE(dry.moved == 1000);
    EXPECT_EQ(cluster.Balance(1, kAlice), 1000) << "a dry run changes nothing";
    TransactionResult result = cluster.Execute(2, {sweep}).front();
    EXPECT_EQ(result.state, TransactionState::kCommitted);
    EXPECT_TRUE(result.moved == 1000);
    EXPECT_EQ(cluster.Balance(1, kAlice), 0);
    EXPECT_EQ(cluster.Pay(1, "back-" + to, to, kAlice, 1000).state, TransactionState::kCommitted);
  }
}

TEST_P(FollowUpShell, AFreezeIsInForceWhenItIsAnswered) {
  // Many payments are under way when the freeze comes.
  std::vector<TransactionResult> results;
  std::vector<Transaction> payments;
  for (int i = 0; i < 50; ++i) payments.push_back(Payment(absl::StrCat("pay-", i), kAlice, kBob, 1));
  cluster.node(1).Execute(payments, LogTime{}, cluster.In(1, absl::Seconds(5)),
                          [&](std::vector<TransactionResult> r) { results = std::move(r); });
  cluster.RunFor(absl::Milliseconds(1));
  absl::StatusOr<ChangeAccountResult> frozen =
      cluster.Change(2, kAlice, [](AccountSettings& settings) { settings.frozen = Frozen::kDebits; });
  ASSERT_TRUE(frozen.ok()) << frozen.status();
  EXPECT_EQ(frozen->status, ChangeStatus::kDone);
  EXPECT_EQ(frozen->account.version, 2u);
  EXPECT_EQ(cluster.Pay(3, "late", kAlice, kBob, 1).refusal, Outcome::kAccountFrozen);
  ASSERT_TRUE(cluster.RunUntil([&] { return !results.empty(); }));
  int64_t paid = 0;
  for (const TransactionResult& result : results)
    paid += result.state == TransactionState::kCommitted ? 1 : 0;
  EXPECT_EQ(cluster.Balance(1, kAlice), 1000 - paid);
  auto close = [](AccountSettings& settings) { settings.closed = true; };
  EXPECT_EQ(cluster.Change(1, kAlice, close)->refusal, Outcome::kAccountNotEmpty);
  EXPECT_EQ(cluster.Change(1, kDave, close)->status, ChangeStatus::kDone);
  EXPECT_EQ(cluster.Pay(2, "to-dave", kBob, kDave, 1).refusal, Outcome::kAccountClosed);
}

}  // namespace
}  // namespace paxledger
