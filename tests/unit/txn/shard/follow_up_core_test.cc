// Holds, reversals, exact values and gates as one shard of several judges them (transactions.md rules 6, 12 to 15).
#include <gtest/gtest.h>

#include <string>

#include "base/level.h"
#include "base/mark.h"
#include "tests/unit/txn/shard/test_shard.h"

namespace paxledger {
namespace {

constexpr uint32_t kShards = 2;
constexpr ShardId kHere{0};
constexpr ShardId kThere{1};

class FollowUpOnAShard : public testing::Test {
 protected:
  FollowUpOnAShard() : shard(kHere, kShards) {
    Marks::Install(&marks);
    shard.Apply({Open(rich, Limited()), Open(poor, Limited()), Open(world, Unlimited())}, 1000);
    shard.Say(Execute(Homed("fund", world, rich, 100)));
  }
  ~FollowUpOnAShard() override { Marks::Install(nullptr); }
  static Transaction Homed(const std::string& stem, const std::string& debit, const std::string& credit,
                           Amount amount, TransferKind kind = TransferKind::kMove,
                           const std::string& of = "") {
    Transaction body = Pay(PlacedTransactionId(stem, kHere), debit, credit, amount);
    body.transfers.front().kind = kind;
    body.transfers.front().of = of;
    return body;
  }
  /// With the other shard's consent.
  void Commit(const Transaction& body) {
    const Vote vote = shard.Say(Prepare(body, kShards));
    ASSERT_EQ(vote.kind, VoteKind::kPrepared);
    shard.Say(Finish(body, DecisionKind::kCommitted, vote.at));
  }
  const Account& AccountOf(const std::string& id) { return *shard.machine->FindAccount({"main", id}); }

  uint64_t Hits(const std::string& mark) const {
    auto found = marks.hits().find(mark);
    return found == marks.hits().end() ? 0 : found->second;
  }

  Marks marks{1};
  TestShard shard;
  const std::string rich = AccountOn(kHere, kShards, "rich");
  const std::string poor = AccountOn(kHere, kShards, "poor");
  const std::string world = AccountOn(kHere, kShards, "world");
  const std::string far = AccountOn(kThere, kShards, "far");
};

TEST_F(FollowUpOnAShard, AnEarlyExpiryIsToldNotYet) {
  Transaction hold = Homed("hold", rich, poor, 40, TransferKind::kHold);
  hold.transfers.front().timeout_us = 1000;
  const Vote held = shard.Say(Execute(hold), 10'000);
  ASSERT_EQ(held.finished.kind, DecisionKind::kCommitted);
  // Which is no refusal: the same transaction commits later.
  const Transaction expiry = Homed("expiry", rich, poor, 0, TransferKind::kExpire, hold.id);
  EXPECT_EQ(shard.Say(Execute(expiry), 10'500).kind, VoteKind::kBlocked);
  EXPECT_EQ(Hits("txn.expiry_too_early"), 1u);
  EXPECT_EQ(shard.Say(Execute(expiry, 2), 11'000).finished.kind, DecisionKind::kCommitted);
  EXPECT_TRUE(AccountOf(rich).totals.debits_pending == 0);
}

TEST_F(FollowUpOnAShard, TheCreditAccountsShardRefusesNothingThatTheArbiterDecides) {
  const Transaction unknown = Homed("post-1", far, poor, 0, TransferKind::kPost, "unknown");
  EXPECT_EQ(shard.Say(Prepare(unknown, kShards)).kind, VoteKind::kBlocked);
  EXPECT_EQ(Hits("txn.hold_not_here"), 1u);
  const Transaction hold = Homed("hold", far, poor, 60, TransferKind::kHold);
  Commit(hold);
  Commit(Homed("void", far, poor, 0, TransferKind::kVoid, hold.id));
  const Transaction late = Homed("post-2", far, poor, 0, TransferKind::kPost, hold.id);
  EXPECT_EQ(shard.Say(Prepare(late, kShards)).kind, VoteKind::kBlocked);
  EXPECT_EQ(Hits("txn.hold_not_here"), 2u);
}

TEST_F(FollowUpOnAShard, AVoidInDoubtMayFreeMoneyAndAHoldInDoubtIsNotEarned) {
  const Transaction hold = Homed("hold", rich, far, 100, TransferKind::kHold);
  ASSERT_EQ(shard.Say(Prepare(hold, kShards)).kind, VoteKind::kPrepared);
  // Spent at worst: whoever wants the same money waits.
  EXPECT_EQ(shard.Say(Execute(Homed("a", rich, poor, 1))).kind, VoteKind::kBlocked);
  shard.Say(Finish(hold, DecisionKind::kCommitted, LogTime{20'000}));
  EXPECT_EQ(shard.Say(Execute(Homed("b", rich, poor, 1))).finished.refusal, Outcome::kInsufficientFunds);
  const Transaction release = Homed("void", rich, far, 0, TransferKind::kVoid, hold.id);
  ASSERT_EQ(shard.Say(Prepare(release, kShards)).kind, VoteKind::kPrepared);
  EXPECT_EQ(shard.Say(Execute(Homed("c", rich, poor, 1))).kind, VoteKind::kBlocked) << "it may be freed yet";
  shard.Say(Finish(release, DecisionKind::kAborted));
  EXPECT_EQ(shard.Say(Execute(Homed("d", rich, poor, 1))).finished.refusal, Outcome::kInsufficientFunds);
  const Transaction incoming = Homed("in", far, poor, 50, TransferKind::kHold);
  ASSERT_EQ(shard.Say(Prepare(incoming, kShards)).kind, VoteKind::kPrepared);
  EXPECT_EQ(shard.Say(Execute(Homed("e", poor, world, 1))).finished.refusal, Outcome::kInsufficientFunds)
      << "what would only be held can pay for nothing, however it ends";
}

TEST_F(FollowUpOnAShard, AForcedTransferDoesNotTakeWhatAnUndecidedOneWasPromised) {
  const auto forced = [&](const std::string& id) {
    Transaction transaction = Homed(id, rich, poor, 50);
    transaction.transfers.front().extras.Edit().force = true;
    return Execute(transaction);
  };
  const Transaction out = Homed("out", rich, far, 100);
  ASSERT_EQ(shard.Say(Prepare(out, kShards)).kind, VoteKind::kPrepared);
  EXPECT_EQ(shard.Say(forced("early")).kind, VoteKind::kBlocked);
  shard.Say(Finish(out, DecisionKind::kCommitted, LogTime{20'000}));
  EXPECT_EQ(shard.Say(forced("late")).finished.kind, DecisionKind::kCommitted);
  EXPECT_EQ(shard.Say(Execute(Homed("plain", rich, poor, 1))).finished.refusal, Outcome::kInsufficientFunds);
}

TEST_F(FollowUpOnAShard, ACeilingBlocksARequestWithoutUsingItsId) {
  shard.level = kLevelMax;
  const Transaction hold = Homed("hold", rich, poor, 40, TransferKind::kHold);
  shard.Say(Execute(hold));
  Transaction capture = Homed("capture", rich, poor, 0, TransferKind::kPost, hold.id);
  capture.submission = Boxed(Submission{{"key", "person"}, 39});
  EXPECT_EQ(shard.Say(Execute(capture)).kind, VoteKind::kBlocked);
  capture.submission = Boxed(Submission{{"another key", ""}, 40});
  EXPECT_EQ(shard.Say(Execute(capture, 2)).finished.kind, DecisionKind::kCommitted);
}

TEST_F(FollowUpOnAShard, AChangeWaitsForWhatIsInDoubtBehindAGate) {
  const Transaction out = Homed("out", rich, far, 10);
  ASSERT_EQ(shard.Say(Prepare(out, kShards), 30'000).kind, VoteKind::kPrepared);
  AccountSettings frozen = SettingsOf(AccountOf(rich));
  frozen.frozen = Frozen::kDebits;
  const ChangeAccountCommand change{{"main", rich}, 1, frozen, LogTime{40'000}};
  shard.Apply({change}, 31'000);
  EXPECT_EQ(shard.changed.back().status, ChangeStatus::kInDoubt);
  EXPECT_EQ(shard.changed.back().blockers.size(), 1u);
  EXPECT_EQ(Hits("txn.gate_set"), 1u);
  EXPECT_EQ(shard.Say(Execute(Homed("behind", rich, poor, 1)), 32'000).kind, VoteKind::kBlocked);
  shard.Say(Finish(out, DecisionKind::kCommitted, LogTime{30'000}), 33'000);
  shard.Apply({change}, 34'000);
  EXPECT_EQ(shard.changed.back().status, ChangeStatus::kDone);
  EXPECT_EQ(shard.Say(Execute(Homed("frozen", rich, poor, 1)), 35'000).finished.refusal,
            Outcome::kAccountFrozen);
  // Whoever opens it again as it was opened is told that it exists.
  shard.Apply({Open(rich, Limited())});
  EXPECT_EQ(shard.opened.back(), OpenStatus::kExists);
}

// corrections.md rule 17. Entries below level 7 must still replay as they did.
TEST_F(FollowUpOnAShard, ACloseThatArrivesAfterItsFenceHasExpiredIsRejected) {
  AccountSettings closed = SettingsOf(AccountOf(poor));
  closed.closed = true;
  shard.Apply({ChangeAccountCommand{{"main", poor}, 1, closed, LogTime{40'000}}}, 40'000);
  const bool rejected = IsActive(Feature::kStrictOrder, shard.level);
  EXPECT_EQ(shard.changed.back().status, rejected ? ChangeStatus::kOtherVersion : ChangeStatus::kDone);
  EXPECT_EQ(AccountOf(poor).closed, !rejected);
}

TEST_F(FollowUpOnAShard, AGateWhoseSenderDiedIsOverByItself) {
  const Transaction out = Homed("out", rich, far, 10);
  shard.Say(Prepare(out, kShards), 30'000);
  AccountSettings closed = SettingsOf(AccountOf(rich));
  closed.frozen = Frozen::kBoth;
  shard.Apply({ChangeAccountCommand{{"main", rich}, 1, closed, LogTime{40'000}}}, 31'000);
  shard.Say(Finish(out, DecisionKind::kAborted), 32'000);
  EXPECT_EQ(shard.Say(Execute(Homed("early", rich, poor, 1)), 39'000).kind, VoteKind::kBlocked);
  EXPECT_EQ(shard.Say(Execute(Homed("late", rich, poor, 1)), 41'000).finished.kind, DecisionKind::kCommitted);
}

}  // namespace
}  // namespace paxledger
