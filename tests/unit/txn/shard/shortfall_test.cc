// What a transaction in doubt reserves on an account that it both credits and debits (transactions.md rule 6).
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <string>
#include <vector>

#include "base/random.h"
#include "tests/unit/txn/shard/test_shard.h"

namespace paxledger {
namespace {

/// One of two shards, with a limited account. A positive leg gives the account room, and a negative one takes room.
class Shortfall : public testing::TestWithParam<LimitRule> {
 protected:
  using Legs = std::vector<int>;

  void OpenWith(int room) {
    AccountSpec spec = Limited();
    spec.limit = GetParam();
    spec.overdraft = static_cast<Amount>(room);
    account_ = AccountOn(ShardId{0}, 2, "clearing" + std::to_string(++ids_));
    shard_.Apply({Open(account_, spec)});
  }
  VoteKind Vote(const Legs& legs) {
    Transaction& order = orders_.emplace_back(Transaction{"main", "order" + std::to_string(++ids_), {}});
    for (const int leg : legs) {
      const std::string id = DerivedTransferId(order.id, order.transfers.size(), legs.size());
      const bool debits = (leg < 0) == (GetParam() == LimitRule::kDebitsMustNotExceedCredits);
      order.transfers.push_back(
          Pay(id, debits ? account_ : far_, debits ? far_ : account_, static_cast<Amount>(std::abs(leg)))
              .transfers[0]);
    }
    return shard_.Say(Prepare(order, 2)).kind;
  }

  TestShard shard_{ShardId{0}, 2};
  std::string account_;
  std::vector<Transaction> orders_;

 private:
  std::string far_ = AccountOn(ShardId{1}, 2, "far");
  int ids_ = 0;
};

TEST_P(Shortfall, OrdersPassAnEmptyClearingAccountTogetherAcrossAnUpgradeAndARestart) {
  shard_.level = LevelOf(Feature::kShortfall) - 1;
  OpenWith(2);
  EXPECT_EQ(Vote({2, -1, -1}), VoteKind::kPrepared);  // reserves all the room
  shard_.level = kLevelMax;
  for (int i = 0; i < 18; ++i) EXPECT_EQ(Vote({2, -1, -1}), VoteKind::kPrepared);
  shard_.CheckpointNow();
  shard_.Crash();
  EXPECT_EQ(Vote({2, -1, -1}), VoteKind::kPrepared);
  const std::vector<Transaction> prepared = orders_;
  EXPECT_EQ(Vote({-1, 1}), VoteKind::kBlocked);
  for (const Transaction& order : prepared)
    shard_.Apply({Finish(order, DecisionKind::kCommitted, shard_.machine->clock())});
  EXPECT_FALSE(AnythingInDoubt(*shard_.machine->FindAccount({"main", account_})));
  EXPECT_EQ(Vote({-3}), VoteKind::kRefused);
  EXPECT_EQ(Vote({-2}), VoteKind::kPrepared);
}

TEST_P(Shortfall, NoOrderOfCommitsCrossesTheLimit) {
  shard_.level = kLevelMax;
  Random random(1);
  size_t together = 0;
  for (int round = 0; round < 1'000; ++round) {
    const int room = static_cast<int>(random.Below(4));
    OpenWith(room);
    std::vector<Legs> prepared;
    for (int order = 0; order < 3; ++order) {
      Legs legs(1 + random.Below(3));
      for (int& leg : legs) leg = Legs{-2, -1, 1, 2}[random.Below(4)];
      if (Vote(legs) == VoteKind::kPrepared) prepared.push_back(legs);
    }
    together += prepared.size() / 3;
    std::ranges::sort(prepared);
    for (bool more = true; more; more = std::ranges::next_permutation(prepared).found) {
      int left = room;
      for (const Legs& legs : prepared) {
        for (const int leg : legs) ASSERT_GE(left += leg, 0) << "round " << round;
      }
    }
  }
  EXPECT_GT(together, 100U);
}

INSTANTIATE_TEST_SUITE_P(Limits, Shortfall,
                         testing::Values(LimitRule::kDebitsMustNotExceedCredits,
                                         LimitRule::kCreditsMustNotExceedDebits),
                         [](const auto& limit) { return limit.index == 0 ? "OnDebits" : "OnCredits"; });

}  // namespace
}  // namespace paxledger
