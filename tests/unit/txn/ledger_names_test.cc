// Ledgers that stay together, as clients meet them: by one name, whatever the books call them.
#include "txn/ledger_names.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <optional>
#include <utility>

#include "base/limits.h"
#include "tests/unit/txn/txn_shell_cluster.h"

namespace paxledger {
namespace {

using testing::SizeIs;

TEST(TogetherNames, AreGolden) {
  EXPECT_EQ(TogetherName("main", 12), "main!000b");
  EXPECT_EQ(TogetherName("shop-eu", 1024), "shop-eu!00cz");
  EXPECT_EQ(ClientsName("main!000b"), "main");
  EXPECT_EQ(ClientsName("main"), "main");
  EXPECT_EQ(ClientsName("!ledgers"), "!ledgers");
  EXPECT_EQ(ShardOfAccount("main!000b", "alice", 12), ShardOfTransaction("main!000b", "x@0003", 12));
}

class TogetherLedgers : public testing::Test {
 protected:
  TogetherLedgers() {
    for (uint32_t id = 1; id <= cluster_.nodes(); ++id)
      doors_.push_back(std::make_unique<LedgerNames>(cluster_.node(id), LedgerPlacement::kTogether));
    Create("shop", LedgerPlacement::kTogether);
    Create("wide", LedgerPlacement::kSpread);
    for (const char* ledger : {"main", "shop", "wide"}) {
      for (const char* account : {"world", "alice", "bob", "carol"}) OpenAccount({ledger, account});
    }
  }
  template <class T, class Service, class... Parameters, class... Arguments>
  T Ask(uint32_t via, void (Service::*call)(Parameters...), Arguments... arguments) {
    std::optional<T> result;
    (doors_[via - 1].get()->*call)(std::move(arguments)..., [&](T r) { result = std::move(r); });
    EXPECT_TRUE(cluster_.RunUntil([&] { return result.has_value(); }));
    return *std::move(result);
  }
  Deadline Soon(uint32_t via) { return cluster_.In(via, absl::Seconds(5)); }
  void Open(LedgerKey key, std::string_view asset) {
    OpenAccountRequest request{std::move(key), {}};
    request.spec.asset = asset;
    const auto opened = Ask<std::vector<OpenAccountResult>>(
        1, &AccountService::OpenAccounts, std::vector<OpenAccountRequest>{request}, Soon(1));
    EXPECT_TRUE(opened.front().failure.ok()) << opened.front().failure;
    EXPECT_EQ(opened.front().status, OpenStatus::kOpened);
  }
  void Create(std::string_view ledger, LedgerPlacement placement) {
    Open({std::string(kBookOfLedgers), std::string(ledger)}, EntryAsset(placement));
  }
  void OpenAccount(LedgerKey key) { Open(std::move(key), "USD/2"); }
  TransactionResult Pay(uint32_t via, Transaction transaction) {
    auto results = Ask<std::vector<TransactionResult>>(
        via, &PaymentService::Execute, TransactionBatch::Of(std::move(transaction)), LogTime{}, Soon(via));
    return std::move(results.front());
  }
  static Transaction In(std::string ledger, std::string id, std::string credit_ledger = "") {
    Transaction transaction = Payment(std::move(id), "world", "alice", 7);
    transaction.ledger = std::move(ledger);
    transaction.transfers.front().credit_ledger = std::move(credit_ledger);
    return transaction;
  }
  Amount Credits(uint32_t via, LedgerKey key) {
    const auto read = Ask<absl::StatusOr<AccountRead>>(via, &AccountService::ReadAccount, std::move(key),
                                                       ReadMode::kStrong, LogTime{}, Soon(via));
    return read.ok() && read->account.has_value() ? read->account->totals.credits_posted : Amount{0};
  }

  ShellCluster cluster_;
  std::vector<std::unique_ptr<LedgerNames>> doors_;
};

TEST_F(TogetherLedgers, NoTransferWithinOneCrossesShards) {
  // Whatever the id says: clients choose their own.
  for (const char* id : {"pay-1", "pay-2", "pay-3@0001", "pay-4@0003"}) {
    EXPECT_THAT(Pay(2, In("shop", id)).shards, SizeIs(1)) << id;
    EXPECT_THAT(Pay(3, In("main", id)).shards, SizeIs(1)) << id;
  }
  EXPECT_TRUE(Credits(1, {"shop", "alice"}) == 28);
  EXPECT_TRUE(Credits(1, {"main", "alice"}) == 28);
}

TEST_F(TogetherLedgers, AReplayIsOneThroughEveryServer) {
  EXPECT_EQ(Pay(1, In("shop", "once")).state, TransactionState::kCommitted);
  for (uint32_t via : {2u, 3u}) EXPECT_TRUE(Pay(via, In("shop", "once")).replayed);
  EXPECT_TRUE(Credits(2, {"shop", "alice"}) == 7);
}

TEST_F(TogetherLedgers, AnswersHaveTheNamesThatClientsGave) {
  EXPECT_EQ(Pay(1, In("shop", "out", "wide")).state, TransactionState::kCommitted);
  EXPECT_EQ(Pay(1, In("wide", "in", "shop")).state, TransactionState::kCommitted);
  const auto read = Ask<absl::StatusOr<TransferRead>>(3, &PaymentService::ReadTransaction,
                                                      LedgerKey{"wide", "in"}, std::string(), Soon(3));
  ASSERT_TRUE(read.ok()) << read.status();
  EXPECT_EQ(read->transaction, In("wide", "in", "shop"));
  // As its digest was taken: the API server has learnt the other ledger from the answer.
  EXPECT_EQ(doors_[2]->AsRecorded(read->transaction).transfers.front().credit_ledger,
            TogetherName("shop", 4));

  StatementRequest statement;
  statement.account = {"shop", "alice"};
  statement.limit = 10;
  const auto page = Ask<absl::StatusOr<StatementPage>>(2, &HistoryService::ReadStatement, statement,
                                                       ReadMode::kStrong, LogTime{}, Soon(2));
  ASSERT_TRUE(page.ok()) << page.status();
  ASSERT_THAT(page->lines, SizeIs(1));
  EXPECT_EQ(page->lines.front().counterpart_ledger, "wide");

  const auto list =
      Ask<absl::StatusOr<AccountPage>>(2, &AccountService::ListAccounts, std::string("shop"), std::string(),
                                       std::string(), size_t{10}, ReadMode::kStrong, Soon(2));
  ASSERT_TRUE(list.ok()) << list.status();
  ASSERT_THAT(list->accounts, SizeIs(4));
  EXPECT_EQ(list->accounts.front().key, (LedgerKey{"shop", "alice"}));

  EventsRequest events;
  events.ledger = "shop";
  events.limit = 10;
  events.wait = Soon(1);
  const auto feed = Ask<absl::StatusOr<EventsPage>>(1, &HistoryService::ReadEvents, events);
  ASSERT_TRUE(feed.ok()) << feed.status();
  ASSERT_THAT(feed->events, SizeIs(1));
  EXPECT_EQ(feed->events.front().transaction.ledger, "shop");
  EXPECT_EQ(feed->events.front().transaction.transfers.front().credit_ledger, "wide");
}

TEST_F(TogetherLedgers, AFollowUpIsMadeWhereTheHoldIs) {
  Transaction hold = In("shop", "hold");
  hold.transfers.front().kind = TransferKind::kHold;
  EXPECT_EQ(Pay(1, hold).state, TransactionState::kCommitted);
  FollowUpRequest post;
  post.ledger = "shop";
  post.of = "hold";
  post.stem = "posted";
  const auto posted =
      Ask<absl::StatusOr<FollowUpResult>>(2, &PaymentService::ExecuteFollowUp, post, LogTime{}, Soon(2));
  ASSERT_TRUE(posted.ok()) << posted.status();
  EXPECT_EQ(posted->result.state, TransactionState::kCommitted);
  EXPECT_EQ(posted->transaction.ledger, "shop");
  EXPECT_TRUE(Credits(3, {"shop", "alice"}) == 7);
}

TEST_F(TogetherLedgers, ATrialBalanceIsOfTheWholeLedger) {
  EXPECT_EQ(Pay(1, In("shop", "pay")).state, TransactionState::kCommitted);
  const auto balance = Ask<absl::StatusOr<TrialBalance>>(
      3, &AccountingService::ReadTrialBalance, std::string("shop"), std::optional<LogTime>(), Soon(3));
  ASSERT_TRUE(balance.ok()) << balance.status();
  ASSERT_THAT(balance->assets, SizeIs(1));
  EXPECT_EQ(balance->assets.front().accounts, 4u);
  EXPECT_TRUE(balance->assets.front().credits_posted == 7);
}

TEST_F(TogetherLedgers, ALedgerThatNobodyCreatedHasNoAccounts) {
  const TransactionResult result = Pay(1, In("shop", "lost", "nowhere"));
  EXPECT_EQ(result.state, TransactionState::kRefused);
  EXPECT_EQ(result.refusal, Outcome::kCreditAccountNotFound);
  // It was never taken for spread: whoever creates it later decides.
  Create("nowhere", LedgerPlacement::kTogether);
  OpenAccount({"nowhere", "alice"});
  EXPECT_EQ(Pay(1, In("shop", "found", "nowhere")).state, TransactionState::kCommitted);
  EXPECT_EQ(Pay(1, In("shop", "lost", "nowhere")).state, TransactionState::kConflict) << "its id is used up";
}

// The books' name of it is longer than any that a client may give.
TEST_F(TogetherLedgers, TheLongestNameIsAsGoodAsAnother) {
  const std::string longest(limits::kIdBytesMax, 'l');
  Create(longest, LedgerPlacement::kTogether);
  for (const char* account : {"world", "alice"}) OpenAccount({longest, account});
  EXPECT_EQ(Pay(1, In(longest, "own")).state, TransactionState::kCommitted);
  EXPECT_EQ(Pay(2, In("wide", "in", longest)).state, TransactionState::kCommitted);
  EXPECT_TRUE(Credits(3, {longest, "alice"}) == 14);
  StatementRequest statement;
  statement.account = {"wide", "world"};
  statement.limit = 10;
  const auto page = Ask<absl::StatusOr<StatementPage>>(2, &HistoryService::ReadStatement, statement,
                                                       ReadMode::kStrong, LogTime{}, Soon(2));
  ASSERT_TRUE(page.ok()) << page.status();
  ASSERT_THAT(page->lines, SizeIs(1));
  EXPECT_EQ(page->lines.front().counterpart_ledger, longest);
  // From the disk too.
  bool stored = false;
  cluster_.node(3)
      .machine(ShardOfAccount(TogetherName(longest, ShellCluster::kShards), "alice", ShellCluster::kShards))
      .Checkpoint([&] { stored = true; });
  ASSERT_TRUE(cluster_.RunUntil([&] { return stored; }));
  cluster_.Kill(3);
  cluster_.StartNode(3);
  doors_[2] = std::make_unique<LedgerNames>(cluster_.node(3), LedgerPlacement::kTogether);
  cluster_.RunFor(absl::Seconds(2));
  EXPECT_TRUE(Credits(3, {longest, "alice"}) == 14);
}

TEST_F(TogetherLedgers, NothingHappensWhereALedgerCannotBeLookedUp) {
  cluster_.Isolate(3);
  const TransactionResult result = Pay(3, In("shop", "alone"));
  EXPECT_EQ(result.state, TransactionState::kUnavailable);
}

}  // namespace
}  // namespace paxledger
