// Events by their time over all shards, as webhooks read them, and what an outbox keeps for that.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "absl/strings/str_cat.h"
#include "base/random.h"
#include "tests/unit/replication/memory_engine.h"
#include "tests/unit/txn/txn_shell_cluster.h"
#include "txn/shard/placement.h"
#include "txn/shard/tables/closed_period.h"
#include "txn/shard/tables/outbox.h"

namespace paxledger {
namespace {

constexpr uint32_t kAllTypes = (2U << static_cast<int>(kLastEventType)) - 1;

/// Reads span after span, as a sender does.
struct Follower {
  /// True: there is more.
  bool Read(ShellCluster& cluster, uint32_t via, size_t limit = 100) {
    const EventsRequest request{ledger, {}, next, limit, {}, {kAllTypes, ""}, EventSpan{after}};
    const absl::StatusOr<EventsPage> page = cluster.ReadEvents(via, request);
    if (!page.ok()) return true;
    EXPECT_EQ(page->gone_until, LogTime{});
    EXPECT_GE(page->until, after);
    for (const CommittedEvent& event : page->events) {
      EXPECT_GT(event.ordered_at, after);
      EXPECT_LE(event.ordered_at, page->until);
      told.push_back(event.notice->type == EventType::kHoldExpiring ? "expiring " + event.notice->id
                                                                    : event.transaction.id);
      times.push_back(event.ordered_at);
    }
    after = page->until;
    next = page->next;
    return page->has_more || !page->events.empty();
  }
  /// False: it came to no end.
  bool ReadAll(ShellCluster& cluster, uint32_t via, size_t limit = 100) {
    for (int round = 0; round < 2000; ++round) {
      if (!Read(cluster, via, limit)) return true;
    }
    return false;
  }

  std::string ledger = "main";
  LogTime after;
  std::vector<QueuePosition> next;
  std::vector<std::string> told;
  std::vector<LogTime> times;
};

class EventSpans : public testing::TestWithParam<uint32_t> {};
INSTANTIATE_TEST_SUITE_P(NodesPerDataCentre, EventSpans, testing::Values(1u, 2u));

TEST_P(EventSpans, WaitForAPaymentThatIsDecidedAndNotFinishedAtAHomeWithoutAnAccount) {
  ShellCluster cluster(1, GetParam());
  const std::string alice = AccountOn(ShardId{0});
  const std::string bob = AccountOn(ShardId{1});
  cluster.Fund(alice, 100);
  cluster.Fund(bob, 100);
  cluster.RunFor(absl::Seconds(1));
  Follower follower;
  ASSERT_TRUE(follower.ReadAll(cluster, 1));
  follower.told.clear();
  const Transaction first = Payment(IdAt(ShardId{2}, "first"), alice, bob, 10);
  // Its gateway dies before it finishes anything, and recovery is a minute away.
  HandTo(cluster, Participants(first, ShellCluster::kShards),
         PrepareOf(first, 1, cluster.clock(1).WallMicros() + 60'000'000));
  const std::string second = IdAt(ShardId{3}, "second");
  ASSERT_EQ(cluster.Pay(2, second, bob, alice, 1).state, TransactionState::kCommitted);
  for (int round = 0; round < 10; ++round) {
    cluster.RunFor(absl::Milliseconds(100));
    follower.Read(cluster, 3);
  }
  EXPECT_EQ(follower.told, (std::vector{first.id, second}));
}

TEST_P(EventSpans, TellEachEventOnceAndByTimeWhileGatewaysDie) {
  for (uint64_t seed = 1; seed <= 3; ++seed) {
    SCOPED_TRACE(seed);
    ShellCluster cluster(seed, GetParam());
    Random random(seed);
    const auto some_node = [&] { return 1 + static_cast<uint32_t>(random.Below(cluster.nodes())); };
    const std::vector<std::string> accounts = {AccountOn(ShardId{0}), AccountOn(ShardId{1}),
                                               AccountOn(ShardId{0}, 1)};
    for (const std::string& id : accounts) cluster.Fund(id, 1'000'000);
    Follower follower;
    for (int round = 0; round < 50; ++round) {
      std::vector<Transaction> payments;
      for (uint64_t n = 1 + random.Below(40); n > 0; --n) {
        const uint64_t from = random.Below(3);
        const Amount amount = random.Chance(1, 10) ? 5'000'000 : 1;
        payments.push_back(
            Payment(absl::StrCat("p", round, "-", n), accounts[from], accounts[(from + 1) % 3], amount));
      }
      const uint32_t via = some_node();
      cluster.node(via).Execute(payments, LogTime{}, cluster.In(via, absl::Seconds(1)),
                                [](const std::vector<TransactionResult>&) {});
      cluster.RunFor(absl::Microseconds(static_cast<int64_t>(random.Below(10'000))));
      if (random.Chance(1, 20)) {
        cluster.Kill(via);
        cluster.StartNode(via);
        cluster.RunFor(absl::Milliseconds(300));
      }
      if (random.Chance(1, 10)) follower.next.clear();  // another sender
      follower.Read(cluster, some_node(), 4 + random.Below(100));
    }
    cluster.RunFor(absl::Seconds(8));
    ASSERT_TRUE(cluster.RunUntil([&] { return cluster.Settled(); }));
    ASSERT_TRUE(follower.ReadAll(cluster, 1));
    std::multiset<std::string> feed;
    EventsRequest request{"main", EventsRequest::Start::kOldest, {}, 1000, {}, {kAllTypes, ""}};
    for (bool more = true; more; request.start = EventsRequest::Start::kPositions) {
      const absl::StatusOr<EventsPage> page = cluster.ReadEvents(1, request);
      ASSERT_TRUE(page.ok());
      for (const CommittedEvent& event : page->events) feed.insert(event.transaction.id);
      request.from = page->next;
      more = page->has_more;
    }
    EXPECT_GT(feed.size(), 500u);
    EXPECT_EQ(std::multiset(follower.told.begin(), follower.told.end()), feed);
    EXPECT_TRUE(std::ranges::is_sorted(follower.times));
    Follower later;
    ASSERT_TRUE(later.ReadAll(cluster, 2, 8));
    EXPECT_EQ(later.told, follower.told);
  }
}

/// A ledger on one shard, whose transfers debit accounts of the spread ledger `main`.
class CrossLedgerNotices : public testing::TestWithParam<uint32_t> {
 protected:
  CrossLedgerNotices() {
    follower_.ledger = TogetherName("shop", ShellCluster::kShards);
    for (uint32_t shard = 0; shard < ShellCluster::kShards; ++shard)
      cluster_.Fund(AccountOn(ShardId{shard}), 100);
    cluster_.Open(AccountOn(home_, 1));
  }
  /// Its notice is due after two seconds.
  void Hold(const std::string& id, ShardId debited) {
    Transaction hold = Payment(id, AccountOn(debited), AccountOn(home_, 1), 1);
    hold.ledger = follower_.ledger;
    Transfer& transfer = hold.transfers.front();
    transfer.kind = TransferKind::kHold;
    transfer.debit_ledger = transfer.credit_ledger = "main";
    transfer.timeout_us = 3'600'000'000;
    transfer.extras.Edit().notice_us = transfer.timeout_us - 2'000'000;
    EXPECT_EQ(cluster_.Execute(1, {hold}).front().state, TransactionState::kCommitted);
  }
  void Follow() {
    for (uint32_t round = 0; round < 20; ++round) {
      cluster_.RunFor(absl::Milliseconds(250));
      ASSERT_TRUE(follower_.ReadAll(cluster_, 1 + round % cluster_.nodes()));
    }
  }

  ShellCluster cluster_ = ShellCluster::Newest(GetParam());
  const ShardId home_ =
      ShardsOfLedger(TogetherName("shop", ShellCluster::kShards), ShellCluster::kShards).front();
  Follower follower_;
};
INSTANTIATE_TEST_SUITE_P(NodesPerDataCentre, CrossLedgerNotices, testing::Values(1u, 2u));

TEST_P(CrossLedgerNotices, ComeFromTheShardOfTheDebitAccount) {
  std::vector<std::string> expected;
  for (uint32_t shard = 0; shard < ShellCluster::kShards; ++shard) {
    const std::string id = absl::StrCat("hold-", shard);
    Hold(id, ShardId{shard});
    Follow();
    expected.insert(expected.end(), {id, "expiring " + id});
  }
  EXPECT_EQ(follower_.told, expected);
}

TEST_P(CrossLedgerNotices, AreInTheFeed) {
  std::multiset<std::string> expected;
  for (uint32_t shard = 0; shard < ShellCluster::kShards; ++shard) {
    const std::string id = absl::StrCat("hold-", shard);
    Hold(id, ShardId{shard});
    expected.insert({id, "expiring " + id});
  }
  cluster_.RunFor(absl::Seconds(5));
  const absl::StatusOr<EventsPage> page =
      cluster_.ReadEvents(1, {follower_.ledger, EventsRequest::Start::kOldest, {}, 100, {}, {kAllTypes, ""}});
  ASSERT_TRUE(page.ok()) << page.status();
  std::multiset<std::string> told;
  for (const CommittedEvent& event : page->events)
    told.insert(event.notice.any() ? "expiring " + event.notice->id : event.transaction.id);
  EXPECT_EQ(told, expected);
}

TEST_P(CrossLedgerNotices, CostNoWriteOnAShardWithoutAHoldOfTheLedger) {
  ShardId other{0};
  while (other == home_ || other == ShardOfAccount(kBookOfPeriods, "", ShellCluster::kShards)) ++other.value;
  cluster_.RunFor(absl::Seconds(10));
  const LogIndex before = cluster_.MachineOf(other).applied();
  Hold("hold", home_);
  Follow();
  EXPECT_EQ(follower_.told, (std::vector<std::string>{"hold", "expiring hold"}));
  EXPECT_EQ(cluster_.MachineOf(other).applied(), before);
}

TEST(EventSpan, OfALedgerWhereNothingHappensWritesNothing) {
  ShellCluster cluster;
  cluster.Fund(AccountOn(ShardId{0}), 100);
  cluster.RunFor(absl::Seconds(1));
  Follower follower;
  ASSERT_TRUE(follower.ReadAll(cluster, 1));
  const auto entries = [&] {
    cluster.RunFor(absl::Seconds(1));
    uint64_t sum = 0;
    for (uint32_t shard = 0; shard < ShellCluster::kShards; ++shard)
      sum += cluster.MachineOf(ShardId{shard}).applied().value;
    return sum;
  };
  const uint64_t before = entries();
  for (uint32_t via = 1; via <= 3; ++via) EXPECT_FALSE(follower.Read(cluster, via));
  EXPECT_EQ(entries(), before);
}

/// Entry n has one event, and both have the time n.
class OwedEvents : public testing::Test {
 protected:
  static constexpr uint64_t kKeptMin = 1024;
  static constexpr uint64_t kOwedMax = 8 * kKeptMin;

  OwedEvents() { Restart(); }
  void Restart() {
    outbox_ = std::make_unique<Outbox>(ShardId{0}, kKeptMin, engine_);
    outbox_->set_owed_max(kOwedMax);
    EXPECT_TRUE(outbox_->Recover().ok());
  }
  void AppendUntil(uint64_t last) {
    while (applied_ < last) {
      const LogIndex index{++applied_};
      const LogTime at{static_cast<int64_t>(applied_)};
      outbox_->Add("main", at, index, 0, 0);
      if (outbox_->EndEntry(index) && notes_times_) outbox_->NoteTime(index, at, at);
      if (applied_ % 100 != 0) continue;
      EngineBatch batch;
      outbox_->AppendRows(&batch);
      engine_.Write(std::move(batch), Durability::kSync, [] {});
      engine_.PumpAll();
      outbox_->RowsWritten();
    }
  }
  /// 0: all that is later can be read.
  int64_t GoneUntil(int64_t after) {
    const absl::StatusOr<Outbox::Place> place = outbox_->Seek(LogTime{after});
    EXPECT_TRUE(place.ok());
    if (place->gone_until != LogTime{}) return place->gone_until.value;
    const int64_t first = outbox_->Read(place->from, 1)->at(0).committed_at.value;
    EXPECT_LE(first, after + 1);
    EXPECT_GT(first, after - 256);
    return 0;
  }

  MemoryEngine engine_;
  std::unique_ptr<Outbox> outbox_;
  uint64_t applied_ = 0;
  bool notes_times_ = true;  // older releases do not
};

TEST_F(OwedEvents, AreKeptAlsoBeforeAnybodyHasSaidWhichTheyAre) {
  AppendUntil(3000);
  EXPECT_EQ(GoneUntil(0), 0);
  outbox_->Owe(LogTime{1500});
  AppendUntil(5000);
  EXPECT_NE(GoneUntil(1000), 0);
  EXPECT_EQ(GoneUntil(1500), 0);
  Restart();
  AppendUntil(7000);
  EXPECT_EQ(GoneUntil(1500), 0);
  outbox_->Owe(LogTime{7000});
  AppendUntil(7100);
  EXPECT_NE(GoneUntil(5000), 0);
  EXPECT_EQ(GoneUntil(6400), 0);
}

TEST_F(OwedEvents, AreFoundAndTrimmedInAnOutboxThatAnOlderReleaseFilled) {
  notes_times_ = false;
  outbox_->set_owed_max(kKeptMin);
  AppendUntil(3000);
  notes_times_ = true;
  Restart();
  ASSERT_TRUE(outbox_->lacks_times());
  outbox_->NoteTime(LogIndex{3000}, LogTime{3000}, LogTime{3000});
  EXPECT_EQ(GoneUntil(1000), 3000);
  AppendUntil(3100);
  EXPECT_EQ(GoneUntil(3000), 0);
  Restart();
  EXPECT_FALSE(outbox_->lacks_times());
  outbox_->Owe(LogTime{3000});
  AppendUntil(6000);
  EXPECT_EQ(GoneUntil(3000), 0);
  EXPECT_GT(outbox_->head().batch, LogIndex{2900});
}

TEST_F(OwedEvents, BeyondTheBoundAreGoneAndItIsSaidUntilWhen) {
  outbox_->Owe(LogTime{100});
  AppendUntil(kOwedMax / 2 + 4);
  EXPECT_EQ(outbox_->kept_percent(), 50u);
  AppendUntil(10'000);
  const int64_t gone_until = GoneUntil(100);
  const int64_t last_gone = static_cast<int64_t>(outbox_->head().batch.value) - 1;
  EXPECT_GE(gone_until, last_gone);
  EXPECT_LT(gone_until, last_gone + 256);
  EXPECT_GT(last_gone, 1700);
  EXPECT_EQ(GoneUntil(gone_until), 0);
}

}  // namespace
}  // namespace paxledger
