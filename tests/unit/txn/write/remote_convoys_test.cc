// Batches that arrive at a node without their shards (ADR 0065).
#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "cluster/directory_command.h"
#include "tests/unit/txn/txn_shell_cluster.h"
#include "txn/context/batch_pace.h"
#include "txn/context/node_messages.h"
#include "txn/context/watch_lists.h"
#include "txn/shard/limits.h"
#include "txn/shard/placement.h"

namespace paxledger::remote_convoys {
namespace {

constexpr uint32_t kShards = ShellCluster::kShards;
constexpr size_t kPayers = 8;

/// A cluster whose payers have no limit and all pay the account "shop".
class Shop {
 public:
  explicit Shop(LedgerPlacement placement, uint32_t nodes_per_dc = 2, uint32_t level = kLevelMax)
      : cluster(1, nodes_per_dc, ShellCluster::Founders::kAll, kShards, {}, level),
        ledger(placement == LedgerPlacement::kTogether ? TogetherName("main", kShards) : "main"),
        shard(ShardOfAccount(ledger, "shop", kShards)),
        host(cluster.HostIn(1, shard)),
        via(host == 1 && nodes_per_dc > 1 ? 4 : 1) {
    Open("shop", LimitRule::kNone);
    for (size_t i = 0; i < kPayers; ++i) Open(absl::StrCat("payer-", i), LimitRule::kNone);
    Settle();
  }

  void Open(std::string id, LimitRule limit) {
    AccountSpec spec;
    spec.asset = "USD/2";
    spec.limit = limit;
    std::optional<absl::Status> failure;
    cluster.node(1).OpenAccounts(
        {{LedgerKey{ledger, std::move(id)}, spec}}, cluster.In(1, absl::Seconds(5)),
        [&](std::vector<OpenAccountResult> results) { failure = results[0].failure; });
    ASSERT_TRUE(cluster.RunUntil([&] { return failure.has_value(); }));
    ASSERT_TRUE(failure->ok()) << *failure;
  }

  Transaction Pay(std::string from, std::string to, Amount amount) {
    Transaction payment = Payment(absl::StrCat("payment-", ++ids_), std::move(from), std::move(to), amount);
    payment.ledger = ledger;
    return payment;
  }

  /// New payments of 1 to the shop. Every second one names its asset.
  std::vector<Transaction> Batch(size_t size = 40) {
    std::vector<Transaction> batch;
    for (size_t i = 0; i < size; ++i) {
      batch.push_back(Pay(absl::StrCat("payer-", i % kPayers), "shop", 1));
      if (i % 2 == 0) batch.back().transfers[0].asset = "USD/2";
    }
    sold_ += size;
    return batch;
  }

  using Results = std::optional<std::vector<TransactionResult>>;
  void Start(std::vector<Transaction> batch, Results* results, absl::Duration timeout = absl::Seconds(30)) {
    cluster.node(via).Execute(
        std::move(batch), LogTime{}, cluster.In(via, timeout),
        [results](std::vector<TransactionResult> given) { *results = std::move(given); });
  }
  void Expect(TransactionState state, const Results& results) {
    ASSERT_TRUE(cluster.RunUntil([&] { return results.has_value(); }));
    for (const TransactionResult& result : *results) ASSERT_EQ(result.state, state) << result.reason;
  }
  void Commit(std::vector<Transaction> batch) {
    Results results;
    Start(std::move(batch), &results);
    Expect(TransactionState::kCommitted, results);
  }

  void Settle() {
    ASSERT_TRUE(cluster.RunUntil([&] { return cluster.Settled(); }));
  }
  Totals TotalsOf(const std::string& id) {
    return cluster.MachineOf(ShardOfAccount(ledger, id, kShards)).FindAccount({ledger, id})->totals;
  }
  void ExpectEachPaidOnce() {
    Settle();
    EXPECT_EQ(static_cast<uint64_t>(TotalsOf("shop").credits_posted), sold_);
  }
  uint64_t Entries() {
    uint64_t entries = 0;
    for (uint32_t i = 0; i < kShards; ++i) entries += cluster.MachineOf(ShardId{i}).applied().value;
    return entries;
  }
  int64_t Watches() {
    int64_t watches = 0;
    for (uint32_t id = 1; id <= cluster.nodes(); ++id) watches += cluster.Level(id, "paxledger_host_watches");
    return watches;
  }
  void Send(uint32_t from, uint32_t to, const std::vector<NodeMessage>& messages) {
    std::string frame;
    for (const NodeMessage& message : messages) AppendNodeMessage(message, &frame);
    cluster.node(from).replica().SendApp(
        ReplicaId{static_cast<uint16_t>(to)},
        AppMessage{static_cast<uint32_t>(MachineId::kTxn), std::move(frame)});
  }
  /// Uses up all the watches that node `at` allows the coordinator.
  void Overload(uint32_t at) {
    std::vector<Try> tries;
    for (size_t i = 0; i < limits::kTriesAskedMax; ++i) tries.push_back(TryOf(Pay("payer-0", "shop", 1), 1));
    for (uint64_t id = 0; id < limits::kVoteWatchesPerPeerMax / tries.size(); ++id) {
      Send(via, at, {WatchTries{id, shard, tries}});
      cluster.RunFor(absl::Milliseconds(2));
    }
  }

  ShellCluster cluster;
  const std::string ledger;
  const ShardId shard;  // of the shop
  const uint32_t host;  // of that shard in data centre 1
  const uint32_t via;   // the other node of that data centre, if it has two

 private:
  uint64_t ids_ = 0;
  uint64_t sold_ = 0;
};

/// Everything in a result but its times.
std::string Describe(const TransactionResult& result) {
  return absl::StrCat("state ", result.state, ", decline ", result.refusal, " of ", result.transfer,
                      ", moved ", static_cast<uint64_t>(result.moved), ", left ",
                      static_cast<uint64_t>(result.figures->left),
                      result.figures.any() ? ", with details" : "", ", shards ", result.shards.size(),
                      result.replayed ? ", replayed" : "", ", assets ", absl::StrJoin(result.assets, " "));
}

struct History {
  std::vector<std::string> results;
  std::vector<Totals> totals;
};

/// Sends declines, holds, duplicates, replays and conflicts, whose results do not depend on their order in a batch.
History PlayUnusualItems(Shop& shop) {
  for (const char* id : {"poor", "wallet"}) shop.Open(id, LimitRule::kDebitsMustNotExceedCredits);
  History history;
  const auto play = [&](const std::vector<Transaction>& batch) {
    for (const TransactionResult& result : shop.cluster.Execute(shop.via, batch))
      history.results.push_back(Describe(result));
    shop.Settle();
  };
  play({shop.Pay("payer-0", "poor", 3), shop.Pay("payer-1", "wallet", 70)});

  std::vector<Transaction> batch = shop.Batch();
  for (size_t i = 0; i < 6; ++i) {
    batch.push_back(shop.Pay("poor", "shop", 5));
    batch.push_back(shop.Pay("payer-2", "nobody", 5));
    batch.push_back(shop.Pay("nobody", "shop", 5));
    batch.push_back(shop.Pay("payer-3", "shop", 9));
    batch.back().transfers[0].kind = TransferKind::kHold;
    batch.push_back(batch[i]);
  }
  batch.push_back(shop.Pay("wallet", "payer-4", 100));
  batch.back().transfers[0].amount_mode = AmountMode::kUpTo;
  play(batch);
  play(batch);

  std::vector<Transaction> mixed = shop.Batch(10);
  for (size_t i = 0; i < 10; ++i) {
    mixed.push_back(batch[i]);
    mixed.back().transfers[0].amount += i % 2;
  }
  play(mixed);
  for (const char* id : {"shop", "poor", "wallet", "payer-3", "payer-4"})
    history.totals.push_back(shop.TotalsOf(id));
  return history;
}

class RemoteConvoys : public testing::TestWithParam<LedgerPlacement> {};

TEST_P(RemoteConvoys, GiveTheResultsOfLocalOnes) {
  History local;
  {
    Shop shop(GetParam(), 1);
    local = PlayUnusualItems(shop);
    EXPECT_EQ(shop.cluster.Hits("txn.remote_convoy_arrived"), 0u);
  }
  Shop shop(GetParam());
  const History remote = PlayUnusualItems(shop);
  ASSERT_EQ(remote.results.size(), local.results.size());
  for (size_t i = 0; i < local.results.size(); ++i) EXPECT_EQ(remote.results[i], local.results[i]) << i;
  EXPECT_EQ(remote.totals, local.totals);
  EXPECT_GT(shop.cluster.Hits("txn.remote_convoy_arrived"), 40u);
  EXPECT_GT(shop.cluster.Hits("txn.remote_convoy_left_unsent"), 0u);
  if (GetParam() == LedgerPlacement::kTogether)
    EXPECT_GT(shop.cluster.Hits("txn.remote_convoy_left_for_an_asset"), 0u);
  shop.cluster.RunFor(absl::Seconds(1));
  EXPECT_EQ(shop.Watches(), 0);
}

TEST_P(RemoteConvoys, KeepAllPlainItems) {
  Shop shop(GetParam());
  shop.Commit(shop.Batch(600));
  EXPECT_EQ(shop.cluster.Hits("txn.remote_convoy_arrived"), 600u);
  shop.ExpectEachPaidOnce();
  shop.cluster.RunFor(absl::Milliseconds(10));
  EXPECT_EQ(shop.Watches(), 0);
  EXPECT_EQ(shop.cluster.Hits("txn.convoy_left_unfinished"), 0u);
}

TEST_P(RemoteConvoys, NeedNoEntryForReplaysAndConflicts) {
  Shop shop(GetParam());
  std::vector<Transaction> batch = shop.Batch();
  shop.Commit(batch);
  shop.Settle();
  const uint64_t entries = shop.Entries();
  for (const TransactionResult& result : shop.cluster.Execute(shop.via, batch)) EXPECT_TRUE(result.replayed);
  for (Transaction& item : batch) ++item.transfers[0].amount;
  for (const TransactionResult& result : shop.cluster.Execute(shop.via, batch))
    EXPECT_EQ(result.state, TransactionState::kConflict);
  shop.ExpectEachPaidOnce();
  EXPECT_EQ(shop.Entries(), entries);
}

TEST_P(RemoteConvoys, NeverOverdrawAContendedAccount) {
  Shop shop(GetParam());
  shop.Open("wallet", LimitRule::kDebitsMustNotExceedCredits);
  shop.Commit({shop.Pay("payer-0", "wallet", 7)});
  std::vector<Transaction> batch;
  for (int i = 0; i < 20; ++i) batch.push_back(shop.Pay("wallet", "shop", 1));
  size_t committed = 0;
  for (const TransactionResult& result : shop.cluster.Execute(shop.via, batch)) {
    if (result.state == TransactionState::kCommitted) {
      ++committed;
    } else {
      EXPECT_EQ(result.refusal, Outcome::kInsufficientFunds);
    }
  }
  EXPECT_EQ(committed, 7u);
  shop.Settle();
  EXPECT_EQ(static_cast<uint64_t>(shop.TotalsOf("shop").credits_posted), 7u);
}

TEST_P(RemoteConvoys, MarkOnlyTheRetryAsAReplayWheneverItArrives) {
  Shop shop(GetParam());
  for (int64_t after_us = 0; after_us <= 12'000; after_us += 300) {
    SCOPED_TRACE(after_us);
    const std::vector<Transaction> batch = shop.Batch(4);
    Shop::Results first, retry;
    shop.Start(batch, &first);
    shop.cluster.RunFor(absl::Microseconds(after_us));
    shop.Start(batch, &retry);
    shop.Expect(TransactionState::kCommitted, first);
    shop.Expect(TransactionState::kCommitted, retry);
    for (size_t i = 0; i < batch.size(); ++i) {
      EXPECT_FALSE(first.value()[i].replayed);
      EXPECT_TRUE(retry.value()[i].replayed);
    }
  }
  shop.ExpectEachPaidOnce();
}

TEST_P(RemoteConvoys, SurviveAHostThatRestartsAtAnyMoment) {
  Shop shop(GetParam());
  for (int64_t after_us = 100; after_us <= 10'000; after_us += 700) {
    SCOPED_TRACE(after_us);
    Shop::Results results;
    shop.Start(shop.Batch(10), &results);
    shop.cluster.RunFor(absl::Microseconds(after_us));
    shop.cluster.Kill(shop.host);
    shop.cluster.StartNode(shop.host);
    shop.Expect(TransactionState::kCommitted, results);
    shop.cluster.RunFor(absl::Seconds(2));
    shop.ExpectEachPaidOnce();
  }
  EXPECT_GT(shop.cluster.Hits("txn.convoy_dissolved"), 0u);
}

TEST_P(RemoteConvoys, SurviveLostMessages) {
  Shop shop(GetParam());
  shop.cluster.network().set_profile({.tail_per_thousand = 0, .loss_per_million = 50'000});
  for (int i = 0; i < 30; ++i) shop.Commit(shop.Batch(10));
  shop.cluster.network().Calm();
  shop.ExpectEachPaidOnce();
  EXPECT_GT(shop.cluster.Hits("txn.convoy_dissolved"), 0u);
}

TEST_P(RemoteConvoys, CommitWhileTheShardMovesToTheCoordinatorAndBack) {
  Shop shop(GetParam());
  for (const auto& [from, to] : {std::pair(shop.host, shop.via), std::pair(shop.via, shop.host)}) {
    const std::string name = absl::StrCat("node", to);
    shop.cluster.node(2).ChangeCluster(
        {"pin-" + name, 0, PinShard{shop.shard, name}}, shop.cluster.In(2, absl::Seconds(5)),
        [](absl::StatusOr<DirectoryResult> result) { EXPECT_TRUE(result.ok()); });
    const int64_t until_us = shop.cluster.now_us() + 30'000'000;
    while (shop.cluster.node(from).Hosts(shop.shard) || !shop.cluster.node(to).Hosts(shop.shard)) {
      ASSERT_LT(shop.cluster.now_us(), until_us);
      shop.Commit(shop.Batch(4));
    }
    shop.Commit(shop.Batch(4));
  }
  shop.ExpectEachPaidOnce();
}

TEST_P(RemoteConvoys, DoNotCountTheVotesOfAHostThatWithdrawsThem) {
  Shop shop(GetParam());
  shop.cluster.FixTimes(absl::Milliseconds(3), absl::Microseconds(500));
  std::optional<uint64_t> watch;
  shop.cluster.node(shop.host).replica().set_app_handler([&](ReplicaId, const AppMessage& message) {
    for (const NodeMessage& one : DecodeNodeMessages(message.bytes).value_or(std::vector<NodeMessage>())) {
      const auto* list = std::get_if<WatchTries>(&one);
      if (list == nullptr) continue;
      shop.Send(shop.host, shop.via, {ToldVotes{list->watch, ToldVote::Why::kAsked, {}}});
      if (list->shard == shop.shard) watch = list->watch;
    }
  });
  std::vector<Transaction> batch = shop.Batch(4);
  for (Transaction& item : batch) item.transfers[0].asset = "USD/2";
  Shop::Results results;
  shop.Start(batch, &results);
  ASSERT_TRUE(shop.cluster.RunUntil([&] { return watch.has_value(); }));
  shop.cluster.RunFor(absl::Milliseconds(1));

  Vote wrong;
  wrong.kind = VoteKind::kRefused;
  wrong.refusal = Outcome::kAccountFrozen;
  std::string votes;
  // The last position is beyond the watch.
  for (uint32_t position = 0; position <= batch.size(); ++position) AppendListedVote(position, wrong, &votes);
  shop.Send(
      shop.host, shop.via,
      {ToldVotes{*watch, ToldVote::Why::kApplied, votes}, ToldVotes{*watch, ToldVote::Why::kRefused, {}}});
  shop.Expect(TransactionState::kCommitted, results);
  EXPECT_EQ(shop.cluster.Hits("txn.remote_convoy_rejected"), 1u);
  shop.ExpectEachPaidOnce();
}

TEST_P(RemoteConvoys, PassOverAHostThatDoesNotRespond) {
  Shop shop(GetParam());
  shop.cluster.node(shop.host).replica().set_app_handler([](ReplicaId, const AppMessage&) {});
  Shop::Results first, second;
  shop.Start(shop.Batch(), &first);
  ASSERT_TRUE(shop.cluster.RunUntil([&] { return shop.cluster.Hits("txn.host_kept_waiting") > 0; }));
  shop.Start(shop.Batch(), &second);
  shop.Expect(TransactionState::kCommitted, second);
  EXPECT_EQ(shop.cluster.Hits("txn.remote_convoy_arrived"), 40u);
  shop.Expect(TransactionState::kCommitted, first);
  shop.ExpectEachPaidOnce();
}

TEST_P(RemoteConvoys, ReportNoEffectOnlyIfTheySentNothing) {
  Shop shop(GetParam());
  shop.cluster.FixTimes(absl::Milliseconds(4), absl::Microseconds(500));
  std::vector<Transaction> batch = shop.Batch();
  for (Transaction& item : batch) item.transfers[0].asset = "USD/2";
  Shop::Results unsent, sent;
  shop.Start(batch, &unsent, absl::Milliseconds(1));
  shop.Expect(TransactionState::kUnavailable, unsent);
  shop.cluster.RunFor(absl::Seconds(2));
  EXPECT_EQ(shop.TotalsOf("shop"), Totals{});

  shop.Start(batch, &sent, absl::Milliseconds(11));
  shop.Expect(TransactionState::kInDoubt, sent);
  shop.cluster.RunFor(absl::Seconds(1));
  shop.ExpectEachPaidOnce();
}

TEST_P(RemoteConvoys, UseSingleWatchesAtOlderLevels) {
  Shop shop(GetParam(), 2, static_cast<uint32_t>(Feature::kPipeline) - 1);
  shop.Commit(shop.Batch());
  shop.ExpectEachPaidOnce();
  EXPECT_EQ(shop.cluster.Hits("txn.remote_convoy_arrived"), 0u);
  EXPECT_GE(shop.cluster.Metric(shop.via, "paxledger_node_messages_sent_total"), 2 * 40u);
}

INSTANTIATE_TEST_SUITE_P(Placements, RemoteConvoys,
                         testing::Values(LedgerPlacement::kTogether, LedgerPlacement::kSpread),
                         [](const auto& test) {
                           return test.param == LedgerPlacement::kTogether ? "Together" : "Spread";
                         });

TEST(SlowHost, DoesNotDissolveAConvoyBeforeThePaceSeesCongestion) {
  Shop shop(LedgerPlacement::kTogether);
  shop.cluster.FixTimes(absl::Milliseconds(3), absl::Microseconds(500));
  shop.cluster.RunFor(absl::Seconds(1));
  shop.cluster.node(shop.host).replica().set_app_handler([](ReplicaId, const AppMessage&) {});
  Shop::Results results;
  shop.Start(shop.Batch(), &results);
  shop.cluster.RunFor(absl::Microseconds(BatchPace::kCongestedUs));
  EXPECT_EQ(shop.cluster.Hits("txn.convoy_dissolved"), 0u);
  shop.Expect(TransactionState::kCommitted, results);
  shop.ExpectEachPaidOnce();
}

TEST(ListWatches, AreBoundedAndExpire) {
  Shop shop(LedgerPlacement::kTogether);
  shop.Overload(shop.host);
  shop.Commit(shop.Batch());
  EXPECT_EQ(shop.cluster.Hits("txn.list_watch_redirected"), 1u);
  EXPECT_EQ(shop.cluster.Hits("txn.remote_convoy_arrived"), 40u);
  EXPECT_EQ(shop.cluster.Level(shop.host, "paxledger_host_watches"), int64_t{limits::kVoteWatchesPerPeerMax});

  for (uint32_t dc : {2u, 3u}) shop.Overload(shop.cluster.HostIn(dc, shop.shard));
  shop.Commit(shop.Batch());
  EXPECT_EQ(shop.cluster.Hits("txn.remote_convoy_rejected"), 1u);
  EXPECT_EQ(shop.cluster.Hits("txn.remote_convoy_left_unsent"), 40u);

  shop.cluster.RunFor(absl::Microseconds(limits::kVoteWatchUs + 1'000'000));
  EXPECT_EQ(shop.Watches(), 0);
  shop.Commit(shop.Batch());
  EXPECT_EQ(shop.cluster.Hits("txn.remote_convoy_arrived"), 80u);
  shop.ExpectEachPaidOnce();
}

TEST(ListWatches, SplitTheVotesOfALongEntry) {
  Shop shop(LedgerPlacement::kTogether);
  size_t votes = 0;
  shop.cluster.node(shop.via).replica().set_app_handler([&](ReplicaId, const AppMessage& message) {
    for (const NodeMessage& one : DecodeNodeMessages(message.bytes).value_or(std::vector<NodeMessage>())) {
      if (const auto* told = std::get_if<ToldVotes>(&one))
        ReadVoteList(told->votes, [&](uint32_t, const Vote&) { ++votes; });
    }
  });
  const Transaction payment = shop.Batch(1).front();
  shop.Send(shop.via, shop.host, {WatchTries{1, shop.shard, {TryOf(payment, 1)}}});
  shop.cluster.RunFor(absl::Milliseconds(10));
  const std::string command = EncodeTxnCommand(ExecuteCommand{TryOf(payment, 1), payment, LogTime{}});
  constexpr size_t kCopies = 2 * limits::kTriesAskedMax + 1;
  Replica& replica = shop.cluster.node(shop.host).replica();
  for (size_t i = 0; i < kCopies; ++i)
    ASSERT_TRUE(replica.Submit(shop.shard, MachineId::kTxn, command, Urgency::kNow, 0).ok());
  shop.cluster.RunFor(absl::Seconds(1));
  EXPECT_EQ(votes, kCopies);
  shop.ExpectEachPaidOnce();
}

}  // namespace
}  // namespace paxledger::remote_convoys
