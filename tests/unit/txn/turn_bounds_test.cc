// However much one client, or one peer that was away, wants at once: a turn of the strand does a bounded part of it.
#include <gtest/gtest.h>

#include <algorithm>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "base/limits.h"
#include "replication/core/limits.h"
#include "tests/unit/txn/txn_shell_cluster.h"
#include "txn/context/wakeup.h"
#include "txn/shard/limits.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

const std::string kPayer = AccountOn(ShardId{0});
const std::string kPayee = AccountOn(ShardId{1});

std::vector<Transaction> BatchOf(int count, size_t metadata_bytes) {
  std::vector<Transaction> batch;
  for (int i = 0; i < count; ++i) {
    batch.push_back(Payment(absl::StrCat("batch-", i), kPayer, kPayee, 1));
    batch.back().transfers[0].metadata = absl::StrCat("{\"n\":\"", std::string(metadata_bytes, 'x'), "\"}");
  }
  return batch;
}

class TurnBounds : public testing::Test {
 protected:
  TurnBounds() {
    cluster_.Open(kPayer, LimitRule::kNone);
    cluster_.Open(kPayee, LimitRule::kNone);
  }

  /// Bytes of entries that node `id` has applied, of all shards, beyond those that were asked about before.
  size_t AppliedSince(uint32_t id, std::vector<LogIndex>* before) {
    size_t bytes = 0;
    before->resize(ShellCluster::kShards);
    for (uint32_t shard = 0; shard < ShellCluster::kShards; ++shard) {
      LogIndex& last = (*before)[shard];
      const LogIndex now = cluster_.node(id).replica().Status(ShardId{shard}).chosen;
      while (last < now) {
        last = Next(last);
        absl::StatusOr<SharedBytes> entry = cluster_.node(id).replica().ReadEntry(ShardId{shard}, last);
        EXPECT_TRUE(entry.ok()) << entry.status();
        if (entry.ok()) bytes += (*entry)->size();
      }
    }
    return bytes;
  }

  ShellCluster cluster_;
};

TEST_F(TurnBounds, ABatchIsBegunInParts) {
  std::vector<TransactionResult> results;
  cluster_.node(1).Execute(BatchOf(2000, 10), LogTime{}, cluster_.In(1, absl::Seconds(30)),
                           [&](std::vector<TransactionResult> all) { results = std::move(all); });
  uint64_t begun = cluster_.Metric(1, "paxledger_transaction_attempts_total");
  uint64_t most = 0;
  ASSERT_TRUE(cluster_.RunUntil([&] {
    const uint64_t now = cluster_.Metric(1, "paxledger_transaction_attempts_total");
    most = std::max(most, now - std::exchange(begun, now));
    return !results.empty();
  }));
  EXPECT_LE(most, limits::kBegunPerTurn);
  for (const TransactionResult& result : results) ASSERT_EQ(result.state, TransactionState::kCommitted);
  EXPECT_EQ(cluster_.Balance(2, kPayee), 2000);
}

TEST_F(TurnBounds, APaymentPassesTheRestOfABatch) {
  bool batch_done = false;
  cluster_.node(1).Execute(BatchOf(8000, 800), LogTime{}, cluster_.In(1, absl::Seconds(60)),
                           [&](const std::vector<TransactionResult>&) { batch_done = true; });
  cluster_.RunFor(absl::Milliseconds(2));
  EXPECT_EQ(cluster_.Pay(1, "single", kPayer, kPayee, 5).state, TransactionState::kCommitted);
  EXPECT_FALSE(batch_done) << "it was begun before, and most of it is still to come";
  ASSERT_TRUE(cluster_.RunUntil([&] { return batch_done; }));
  EXPECT_EQ(cluster_.Balance(2, kPayee), 8005);
}

TEST_F(TurnBounds, WhatHadNoTurnBeforeTheDeadlineIsSaidNotToHaveHappened) {
  std::vector<TransactionResult> results = cluster_.Execute(1, BatchOf(8000, 800), absl::Milliseconds(30));
  ASSERT_EQ(results.size(), 8000u);
  EXPECT_EQ(results.back().state, TransactionState::kUnavailable);
  cluster_.RunFor(absl::Seconds(10));
  int64_t moved = cluster_.Balance(2, kPayee);
  int64_t said = std::count_if(results.begin(), results.end(), [](const TransactionResult& result) {
    return result.state == TransactionState::kCommitted;
  });
  int64_t unknown = std::count_if(results.begin(), results.end(), [](const TransactionResult& result) {
    return result.state == TransactionState::kInDoubt;
  });
  EXPECT_GE(moved, said);
  EXPECT_LE(moved, said + unknown);
}

TEST_F(TurnBounds, WhoCatchesUpAppliesInPartsAndEachStateIsThatOfAWholeEntry) {
  cluster_.Kill(3);
  for (int i = 0; i < 60; ++i) {
    std::vector<Transaction> one = BatchOf(1, limits::kMetadataBytesMax - 10);
    one[0].id = one[0].transfers[0].id = absl::StrCat("missed-", i);
    ASSERT_EQ(cluster_.Execute(1, std::move(one))[0].state, TransactionState::kCommitted);
  }
  cluster_.StartNode(3);
  std::vector<LogIndex> applied;
  AppliedSince(3, &applied);
  size_t most = 0;
  size_t all = 0;
  ASSERT_TRUE(cluster_.RunUntil([&] {
    const size_t bytes = AppliedSince(3, &applied);
    most = std::max(most, bytes);
    all += bytes;
    return cluster_.Settled();
  }));
  EXPECT_GT(all, 2 * limits::kAppliedBytesPerTurn) << "there was enough to do";
  EXPECT_LE(most, limits::kAppliedBytesPerTurn + 2 * limits::kMetadataBytesMax);
}

// What has to wait for another turn changes when something happens, never what.
TEST_F(TurnBounds, TurnsThatEndEarlyLoseAndDoubleNothing) {
  Marks::installed()->set_faults_per_thousand(300);
  int64_t committed = 0;
  int64_t unknown = 0;
  for (uint32_t i = 0; i < 150; ++i) {
    TransactionResult result =
        cluster_.Pay(1 + i % 3, absl::StrCat("pay-", i), kPayer, kPayee, 1, absl::Seconds(1));
    committed += result.state == TransactionState::kCommitted ? 1 : 0;
    unknown += result.state == TransactionState::kInDoubt ? 1 : 0;
  }
  Marks::installed()->set_faults_per_thousand(0);
  ASSERT_TRUE(cluster_.RunUntil([&] { return cluster_.Settled(); }));
  EXPECT_GE(cluster_.Balance(2, kPayee), committed);
  EXPECT_LE(cluster_.Balance(2, kPayee), committed + unknown);
  for (const char* mark :
       {"replica.applies_the_rest_later", "txn.resumes_the_rest_later", "txn.single_waits_its_turn",
        "txn.turn_comes_later", "txn.turn_comes_late", "txn.given_up_before_its_turn"}) {
    EXPECT_GE(cluster_.Hits(mark), 1u) << mark;
  }
}

TEST_F(TurnBounds, ABatchOfAccountsIsOpenedInParts) {
  const std::string ledger = TogetherName("many", ShellCluster::kShards);
  const ShardId shard = ShardsOfLedger(ledger, ShellCluster::kShards).front();
  std::vector<OpenAccountRequest> requests(3000);
  for (size_t i = 0; i < requests.size(); ++i) {
    requests[i].key = {ledger, absl::StrCat("many-", i)};
    requests[i].spec.asset = "USD/2";
  }
  std::vector<OpenAccountResult> results;
  cluster_.node(1).OpenAccounts(requests, cluster_.In(1, absl::Seconds(10)),
                                [&](std::vector<OpenAccountResult> all) { results = std::move(all); });
  size_t opened = 0;
  size_t most = 0;
  ASSERT_TRUE(cluster_.RunUntil([&] {
    const size_t now = cluster_.node(1).machine(shard).ListAccounts(ledger, "", "", requests.size()).size();
    most = std::max(most, now - std::exchange(opened, now));
    return !results.empty();
  }));
  EXPECT_EQ(opened, requests.size());
  EXPECT_LE(most, limits::kOpenedPerTurn * limits::kOpenedPartsMax);
  ASSERT_EQ(results.size(), requests.size());
  for (const OpenAccountResult& result : results) {
    ASSERT_TRUE(result.failure.ok()) << result.failure;
    EXPECT_EQ(result.status, OpenStatus::kOpened);
    EXPECT_EQ(result.account.spec.asset, "USD/2");
  }
}

TEST(WakeQueue, ResumesSoManyTasksInATurn) {
  sim::Scheduler scheduler;
  sim::SimExecutor strand(scheduler, 1);
  sim::SimClock clock(scheduler);
  Timers timers(strand, clock);
  WakeQueue queue(strand, timers);
  TaskGroup tasks;
  size_t resumed = 0;
  std::vector<std::unique_ptr<Wakeup>> wakeups;
  auto wait = [&resumed](Wakeup& wakeup) -> Task<void> {
    bool set = co_await wakeup.Wait(INT64_MAX);
    resumed += set ? 1 : 0;
  };
  for (size_t i = 0; i < 1000; ++i) {
    wakeups.push_back(std::make_unique<Wakeup>(queue));
    tasks.Spawn(wait(*wakeups.back()));
  }
  for (const std::unique_ptr<Wakeup>& wakeup : wakeups) wakeup->Set();
  size_t most = 0;
  for (size_t before = 0; resumed < wakeups.size(); before = resumed) {
    ASSERT_TRUE(scheduler.RunOne());
    most = std::max(most, resumed - before);
  }
  EXPECT_LE(most, limits::kResumedPerTurn);
}

// A node that stood still, and reads afterwards what peers said long ago, has no wrong clock.
TEST_F(TurnBounds, WhoStoodStillTakesNobodysClockForWrong) {
  cluster_.RunFor(absl::Seconds(2));
  for (int pause = 0; pause < 5; ++pause) {
    cluster_.Pause(3);
    cluster_.RunFor(absl::Milliseconds(900));
    cluster_.Resume(3);
    int64_t furthest_us = 0;
    const int64_t until_us = cluster_.now_us() + 300'000;
    cluster_.RunUntil([&] {
      for (uint32_t id = 1; id <= 3; ++id)
        furthest_us = std::max(furthest_us, std::abs(cluster_.node(id).replica().ClockOffsetMicros()));
      return cluster_.now_us() >= until_us;
    });
    EXPECT_LT(furthest_us, limits::kClockSkewMaxUs / 2);
  }
}

}  // namespace
}  // namespace paxledger
