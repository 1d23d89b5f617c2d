// What does not grow with the number of shards (ADR 0066). Each test counts the same work in a small and in a large cluster.
#include <gtest/gtest.h>

#include <algorithm>
#include <functional>
#include <string>
#include <vector>

#include "absl/strings/str_cat.h"
#include "tests/unit/txn/txn_shell_cluster.h"
#include "txn/shard/ledger_entry.h"
#include "txn/shard/placement.h"
#include "txn/shard/state/digest_ring.h"

namespace paxledger {
namespace {

constexpr uint32_t kFewShards = 12;
constexpr uint32_t kManyShards = 96;
constexpr ShardId kShopShard{4};  // with two nodes in a data centre, node 1 does not host it
const std::string kShop = NameOnShard("shop", kShopShard);
const std::string kBank = NameOnShard("bank", ShardId{7});

/// A cluster with two `together` ledgers. Requests go to node 1.
class Tenants {
 public:
  explicit Tenants(uint32_t shards, uint32_t nodes_per_dc = 2)
      : cluster(1, nodes_per_dc, ShellCluster::Founders::kAll, shards, {}, kLevelMax), shards_(shards) {
    Open(kShop);
    Open(kBank);
    Rest();
  }

  template <class Answer, class Method, class Request>
  absl::StatusOr<Answer> Ask(Method method, Request request) {
    return cluster.Await<Answer>([&](auto done) { (cluster.node(1).*method)(request, Soon(), done); });
  }
  void Open(const std::string& ledger) {
    AccountSpec spec;
    spec.asset = "USD/2";
    spec.limit = LimitRule::kNone;
    const auto opened = cluster.Await<std::vector<OpenAccountResult>>([&](auto done) {
      cluster.node(1).OpenAccounts({{{ledger, "a"}, spec}, {{ledger, "b"}, spec}}, Soon(), done);
    });
    for (const OpenAccountResult& result : *opened) EXPECT_TRUE(result.failure.ok()) << result.failure;
  }
  void Commit(const Transaction& transaction) {
    EXPECT_EQ(cluster.Execute(1, {transaction}).front().state, TransactionState::kCommitted);
  }
  static Transaction Sale(const std::string& id, const std::string& ledger = kShop) {
    Transaction sale = Payment(id, "a", "b", 1);
    sale.ledger = ledger;
    sale.transfers.front().reference = "sale";
    return sale;
  }
  /// A hold of the shop on an account of the bank. Its notice comes from the bank's shard.
  void HoldAtBank(const std::string& id) {
    Transaction hold = Sale(id);
    hold.transfers.front().kind = TransferKind::kHold;
    hold.transfers.front().debit_ledger = kBank;
    hold.transfers.front().timeout_us = 60'000'000;
    hold.transfers.front().extras.Edit().notice_us = 58'000'000;
    Commit(hold);
  }
  EventsPage Feed(const std::vector<QueuePosition>& from = {}, const std::string& ledger = kShop) {
    const auto start = from.empty() ? EventsRequest::Start::kOldest : EventsRequest::Start::kPositions;
    const absl::StatusOr<EventsPage> page =
        cluster.ReadEvents(1, {ledger, start, from, 1000, {}, {EventFilter::kAllTypes, ""}});
    EXPECT_TRUE(page.ok()) << page.status();
    return page.value_or(EventsPage());
  }
  /// Starts a feed of the bank that waits for longer than any test runs.
  void StartWaitingFeed() {
    cluster.node(1).ReadEvents(
        {kBank, EventsRequest::Start::kNewest, {}, 1, cluster.In(1, absl::Seconds(30))},
        [](const absl::StatusOr<EventsPage>&) { ADD_FAILURE() << "the bank has no event"; });
    Rest();
  }
  void Rest() { cluster.RunFor(absl::Seconds(3)); }

  /// Questions that node 1 sends to other nodes during `work`.
  uint64_t Questions(const std::function<void()>& work) {
    const uint64_t before = cluster.Metric(1, "paxledger_remote_questions_total");
    work();
    return cluster.Metric(1, "paxledger_remote_questions_total") - before;
  }
  uint64_t Entries() {
    uint64_t entries = 0;
    for (ShardId shard; shard.value < shards_; ++shard.value)
      entries += cluster.MachineOf(shard).applied().value;
    return entries;
  }
  size_t ShardsWhoseRules(const std::function<bool(const LedgerRules&)>& hold) {
    Rest();
    size_t count = 0;
    for (ShardId shard; shard.value < shards_; ++shard.value)
      count += hold(cluster.MachineOf(shard).rules().Of(kShop).rules) ? 1 : 0;
    return count;
  }

  ShellCluster cluster;

 private:
  Deadline Soon() { return cluster.In(1, absl::Seconds(5)); }

  uint32_t shards_;
};

/// Expects that a large cluster counts at most 1.2 times as much as a small one.
void ExpectFlat(const std::function<uint64_t(uint32_t shards)>& count, uint32_t many = kManyShards) {
  const uint64_t small = count(kFewShards);
  EXPECT_GT(small, 0U);
  EXPECT_LE(count(many), small * 6 / 5);
}

TEST(ManyShards, APaymentSendsNoMoreMessages) {
  ExpectFlat(
      [](uint32_t shards) {
        Tenants tenants(shards, 1);
        const uint64_t before = tenants.cluster.network().messages();
        for (int i = 0; i < 100; ++i) tenants.Commit(Tenants::Sale(absl::StrCat("sale-", i)));
        return tenants.cluster.network().messages() - before;
      },
      limits::kShardsMax);
}

TEST(ManyShards, AWaitingFeedLooksAtOneShardForEachPayment) {
  for (const uint32_t shards : {kFewShards, kManyShards}) {
    Tenants tenants(shards, 1);
    tenants.StartWaitingFeed();
    const uint64_t before = tenants.cluster.Hits("feed.shard_looked_at");
    const int64_t began_us = tenants.cluster.now_us();
    for (int i = 0; i < 100; ++i) tenants.Commit(Tenants::Sale(absl::StrCat("sale-", i)));
    // It also scans all shards ten times a second, however many payments there are.
    const auto scans = static_cast<uint64_t>(1 + (tenants.cluster.now_us() - began_us) / 100'000);
    EXPECT_LT(scans, 10U);
    EXPECT_LE(tenants.cluster.Hits("feed.shard_looked_at") - before, 100 + scans * shards);
  }
}

TEST(ManyShards, AnIdleClusterWritesAndAsksNothing) {
  Tenants tenants(kManyShards);
  const uint64_t entries = tenants.Entries();
  EXPECT_EQ(tenants.Questions([&] { tenants.Rest(); }), 0U);
  EXPECT_EQ(tenants.Entries(), entries);
}

TEST(ManyShards, AWaitingFeedPollsEachHostWithOneQuestion) {
  ExpectFlat([](uint32_t shards) {
    Tenants tenants(shards);
    tenants.StartWaitingFeed();
    return tenants.Questions([&] { tenants.Rest(); });
  });
}

TEST(ManyShards, ChangesOfRemoteShardsArriveWhileTheirHostStandsStill) {
  Tenants tenants(kFewShards);
  const absl::StatusOr<ChangesPage> start = tenants.Ask<ChangesPage>(&Node::ReadChanges, ChangesRequest());
  ASSERT_TRUE(start.ok()) << start.status();
  tenants.Commit(Tenants::Sale("sale"));
  tenants.Rest();
  tenants.cluster.Pause(tenants.cluster.HostIn(1, kShopShard));
  const auto changes = tenants.Ask<ChangesPage>(&Node::ReadChanges, ChangesRequest{"", start->next});
  ASSERT_TRUE(changes.ok()) << changes.status();
  EXPECT_TRUE(changes->is_complete);
  EXPECT_EQ(changes->ledgers, std::vector<std::string>{"shop"});
}

TEST(ManyShards, ReadsOfALocalLedgerAskNoMoreShards) {
  ExpectFlat([](uint32_t shards) {
    Tenants tenants(shards);
    tenants.Commit(Tenants::Sale("sale"));
    tenants.Rest();
    return tenants.Questions([&] {
      const EventsPage page = tenants.Feed();
      EXPECT_EQ(page.events.size(), 1U);
      EXPECT_EQ(std::ranges::count(page.next, QueuePosition{}), shards - 2);
      EXPECT_TRUE(tenants.Feed(page.next).events.empty());
      const EventsRequest of_webhook{kShop, {}, {}, 100, {}, {EventFilter::kAllTypes, ""}, EventSpan{}};
      EXPECT_EQ(tenants.cluster.ReadEvents(1, of_webhook).value_or(EventsPage()).events.size(), 1U);
      const TransferListRequest by_reference{kShop, "", "", "sale", {}, {}, 10};
      const auto listed = tenants.Ask<TransferPage>(&Node::ListTransfers, by_reference);
      EXPECT_EQ(listed.value_or(TransferPage()).transfers.size(), 1U);
    });
  });
}

TEST(ManyShards, TheCursorOfALocalLedgerMissesNothingWhenTheLedgerDealsWithAnother) {
  Tenants tenants(kFewShards);
  tenants.Commit(Tenants::Sale("sale"));
  const EventsPage local = tenants.Feed();
  tenants.HoldAtBank("hold");
  tenants.cluster.RunFor(absl::Seconds(5));
  const EventsPage page = tenants.Feed(local.next);
  EXPECT_EQ(std::ranges::count(page.events, EventType::kHoldExpiring,
                               [](const CommittedEvent& event) { return event.notice->type; }),
            1);
  EXPECT_EQ(std::ranges::count(page.next, QueuePosition{}), 0);
  EXPECT_TRUE(tenants.Feed(page.next).events.empty());
}

TEST(ManyShards, AShardRemembersAfterARestartWhichLedgersAreLocal) {
  Tenants tenants(kFewShards, 1);
  const std::string neighbour = NameOnShard("neighbour", kShopShard);
  tenants.Open(neighbour);
  tenants.Commit(Tenants::Sale("sale", neighbour));
  tenants.HoldAtBank("hold");
  tenants.Rest();
  size_t written = 0;
  for (const ShardId shard : {kShopShard, ShardId{7}})
    tenants.cluster.MachineOf(shard).Checkpoint([&] { ++written; });
  ASSERT_TRUE(tenants.cluster.RunUntil([&] { return written == 2; }));
  tenants.cluster.Kill(3);
  tenants.cluster.StartNode(3);
  tenants.Rest();
  EXPECT_TRUE(tenants.cluster.MachineOf(kShopShard).IsLocalLedger(neighbour));
  EXPECT_FALSE(tenants.cluster.MachineOf(kShopShard).IsLocalLedger(kShop));
  EXPECT_FALSE(tenants.cluster.MachineOf(ShardId{7}).IsLocalLedger(kBank));
}

TEST(ManyShards, SettingsStayOnTheLedgersShardUnlessOtherShardsVoteByThem) {
  Tenants tenants(kManyShards);
  const auto set_search = [&](SearchRules search) {
    EXPECT_TRUE(tenants.Ask<LedgerRules>(&Node::ChangeRules, RulesRequest{kShop, {}, search}).ok());
  };
  const auto keeps_declines = [](const LedgerRules& rules) { return rules.search.refused; };
  set_search({.metadata = {}, .reference = true});
  EXPECT_EQ(tenants.ShardsWhoseRules([](const LedgerRules& rules) { return rules.version != 0; }), 1U);
  set_search({.metadata = {}, .refused = true});
  EXPECT_EQ(tenants.ShardsWhoseRules(keeps_declines), kManyShards);
  set_search({});
  EXPECT_EQ(tenants.ShardsWhoseRules(keeps_declines), 0U);
}

TEST(ManyShards, ThePeriodLockOfALocalLedgerReachesEveryShard) {
  Tenants tenants(kManyShards);
  const Date day = Calendar().DateOf(LogTime{tenants.cluster.clock(1).WallMicros() - 2 * kDayUs});
  const auto closed = tenants.Ask<CloseResult>(&Node::ClosePeriod, CloseRequest{kShop, day});
  ASSERT_TRUE(closed.ok()) << closed.status();
  EXPECT_EQ(closed->state, CloseResult::State::kClosed);
  EXPECT_EQ(tenants.ShardsWhoseRules([&](const LedgerRules& rules) { return rules.closed_through == day; }),
            kManyShards);
}

TEST(ManyShards, TheFeedOfASpreadLedgerAsksRemoteShardsInParallel) {
  Tenants tenants(kManyShards);
  constexpr int64_t kOneWayUs = 5'000;
  tenants.cluster.FixTimes(absl::Microseconds(kOneWayUs), absl::Microseconds(100));
  const int64_t began_us = tenants.cluster.now_us();
  EXPECT_GE(tenants.Questions([&] { tenants.Feed({}, "main"); }), kManyShards / 2);
  const int64_t round_trips = (tenants.cluster.now_us() - began_us) / (2 * kOneWayUs);  // in simulated time
  EXPECT_EQ(round_trips, 2);
}

TEST(ManyShards, AFeedOfLargeEventsDropsItsReadAheadAndKeepsItsOrder) {
  Tenants tenants(kFewShards);
  tenants.Open("main");
  std::vector<std::string> sent;
  for (uint32_t i = 0; i < 8 * kFewShards; ++i) {
    Transaction large = Tenants::Sale(IdAt(ShardId{i % kFewShards}, absl::StrCat("large-", i)), "main");
    large.transfers.front().metadata = absl::StrCat(R"({"note":")", std::string(4000, 'x'), R"("})");
    large.transfers.resize(16, Transfer(large.transfers.front()));
    for (size_t n = 0; n < large.transfers.size(); ++n)
      large.transfers[n].id = absl::StrCat(large.id, "~", n);
    tenants.Commit(large);
    tenants.cluster.RunFor(absl::Milliseconds(50));
    sent.push_back(large.id);
  }
  tenants.Rest();
  std::vector<std::string> told;
  EventsPage page;
  do {
    page = tenants.Feed(page.next, "main");
    for (const CommittedEvent& event : page.events) told.push_back(event.transaction.id);
  } while (page.has_more);
  EXPECT_GT(tenants.cluster.Hits("feed.read_ahead_dropped"), 0U);
  EXPECT_EQ(told, sent);
}

TEST(ManyShards, AShardThatIsIdleAfterARestartKeepsOneDigest) {
  DigestRing ring;
  constexpr uint64_t kFirst = 3 * DigestRing::kSlots - 1;
  ring.Add({LogIndex{kFirst}, {}, {}});
  EXPECT_EQ(ring.slots(), 1U);
  for (uint64_t i = 1; i <= DigestRing::kSlots; ++i) ring.Add({LogIndex{kFirst + i}, {}, {}});
  EXPECT_EQ(ring.slots(), DigestRing::kSlots);
  EXPECT_FALSE(ring.At(LogIndex{kFirst}).has_value());
  EXPECT_TRUE(ring.At(LogIndex{kFirst + 1}).has_value());
}

}  // namespace
}  // namespace paxledger
