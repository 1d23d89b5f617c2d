// What is sent again: whichever data centre it comes through and however soon, one answer is the first and the others say so.
#include <gtest/gtest.h>

#include <algorithm>
#include <optional>
#include <vector>

#include "absl/strings/str_cat.h"
#include "tests/unit/txn/txn_shell_cluster.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

const std::string kAlice = AccountOn(ShardId{0});
const std::string kBob = AccountOn(ShardId{1});
const std::string kDave = AccountOn(ShardId{0}, 1);

class Replays : public testing::TestWithParam<uint32_t> {
 protected:
  Replays() : cluster(1, GetParam()) {
    cluster.Fund(kAlice, 1000);
    cluster.Fund(kBob, 0);
    cluster.Fund(kDave, 0);
  }
  OpenAccountResult Open(uint32_t via, const AccountSpec& spec) {
    std::optional<OpenAccountResult> result;
    cluster.node(via).OpenAccounts({{LedgerKey{"main", "shop"}, spec}}, cluster.In(via, absl::Seconds(5)),
                                   [&](std::vector<OpenAccountResult> r) { result = r.front(); });
    cluster.RunUntil([&] { return result.has_value(); });
    return *result;
  }
  /// Over two shards, with the home on either or on a third; within one; refused by one shard, and by one of two.
  static std::vector<Transaction> Payments(const std::string& stem) {
    return {Payment(IdAt(ShardId{0}, stem + "-a"), kAlice, kBob, 1),
            Payment(IdAt(ShardId{1}, stem + "-b"), kAlice, kBob, 1),
            Payment(IdAt(ShardId{2}, stem + "-c"), kAlice, kBob, 1),
            Payment(IdAt(ShardId{0}, stem + "-d"), kAlice, kDave, 1),
            Payment(IdAt(ShardId{0}, stem + "-e"), kAlice, kDave, 5000),
            Payment(IdAt(ShardId{1}, stem + "-f"), kAlice, kBob, 5000)};
  }

  ShellCluster cluster;
};
INSTANTIATE_TEST_SUITE_P(NodesPerDataCentre, Replays, testing::Values(1u, 2u));

TEST_P(Replays, AnAccountIsOpenedAgainByTheSameWordsWhateverWasChangedSince) {
  AccountSpec spec;
  spec.asset = "USD/2";
  AccountSpec changed = spec;
  changed.metadata = R"({"tier":"gold"})";
  EXPECT_EQ(Open(1, spec).status, OpenStatus::kOpened);
  ASSERT_EQ(cluster.Change(2, "shop", [&](AccountSettings& s) { s.metadata = changed.metadata; })->status,
            ChangeStatus::kDone);
  for (uint32_t via = 1; via <= cluster.nodes(); ++via) {
    EXPECT_EQ(Open(via, spec).status, OpenStatus::kExists) << via;
    EXPECT_EQ(Open(via, changed).status, OpenStatus::kExistsWithOtherFields) << via;
  }
  ASSERT_TRUE(cluster.RunUntil([&] { return cluster.Settled(); }));
  EXPECT_EQ(Open(3, spec).account.spec.metadata, changed.metadata) << "it is shown as it is";
}

TEST_P(Replays, WhatWasAnsweredAMomentAgoIsAReplayEverywhere) {
  for (int i = 0; i < 12; ++i) {
    for (const Transaction& payment : Payments(absl::StrCat("pay-", i))) {
      const uint32_t first_via = 1 + static_cast<uint32_t>(i) % cluster.nodes();
      const TransactionResult first = cluster.Execute(first_via, {payment}).front();
      EXPECT_FALSE(first.replayed) << payment.id;
      for (uint32_t k = 1; k < cluster.nodes(); ++k) {
        const uint32_t via = 1 + (first_via + k - 1) % cluster.nodes();
        const TransactionResult again = cluster.Execute(via, {payment}).front();
        EXPECT_EQ(again.state, first.state);
        EXPECT_TRUE(again.replayed) << payment.id << " via " << via << " after " << first_via;
      }
    }
  }
}

TEST_P(Replays, OfSeveralAtOnceOneIsTheFirst) {
  for (int i = 0; i < 24; ++i) {
    std::vector<std::vector<TransactionResult>> answers;
    const std::vector<Transaction> payments = Payments(absl::StrCat("pay-", i));
    for (uint32_t via = 1; via <= cluster.nodes(); ++via) {
      cluster.node(via).Execute(payments, LogTime{}, cluster.In(via, absl::Seconds(5)),
                                [&](std::vector<TransactionResult> r) { answers.push_back(std::move(r)); });
      cluster.RunFor(absl::Microseconds(200 * i));
    }
    ASSERT_TRUE(cluster.RunUntil([&] { return answers.size() == cluster.nodes(); }));
    for (size_t k = 0; k < payments.size(); ++k) {
      EXPECT_EQ(std::count_if(answers.begin(), answers.end(), [k](const auto& a) { return !a[k].replayed; }),
                1)
          << payments[k].id;
    }
  }
}

}  // namespace
}  // namespace paxledger
