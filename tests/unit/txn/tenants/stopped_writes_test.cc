// What a node must not write once a ledger is suspended (ADR 0078).
#include <gtest/gtest.h>

#include <optional>
#include <string>

#include "tests/unit/txn/txn_shell_cluster.h"
#include "txn/write/write_gate.h"

namespace paxledger {
namespace {

/// The balance of the payee after a node was cut off for `time`, with a payment in its queue, while the others went on.
int64_t PaidAfterCut(absl::Duration time) {
  ShellCluster cluster(1, 1, ShellCluster::Founders::kAll, 1);
  cluster.Fund("alice", 100);
  cluster.Fund("bob", 0);
  EXPECT_EQ(cluster.Pay(3, "first", "alice", "bob", 1).state, TransactionState::kCommitted);
  // Only the replica that proposes keeps a command.
  cluster.Kill(1);
  EXPECT_EQ(cluster.Pay(3, "second", "alice", "bob", 1).state, TransactionState::kCommitted);
  cluster.Kill(2);
  cluster.Isolate(3);
  EXPECT_EQ(cluster.Pay(3, "stranded", "alice", "bob", 10, absl::Milliseconds(800)).state,
            TransactionState::kInDoubt);
  cluster.StartNode(1);
  cluster.StartNode(2);
  cluster.RunFor(absl::Seconds(3));
  EXPECT_EQ(cluster.Pay(1, "third", "alice", "bob", 1).state, TransactionState::kCommitted);
  cluster.RunFor(time);
  cluster.network().HealAll();
  cluster.RunFor(absl::Seconds(10));
  return cluster.Balance(1, "bob");
}

TEST(LateCommands, ANodeThatReturnsProposesOnlyThoseThatHaveNotExpired) {
  EXPECT_EQ(PaidAfterCut(absl::ZeroDuration()), 13) << "otherwise the next line shows nothing";
  EXPECT_EQ(PaidAfterCut(absl::Microseconds(kCommandLifetimeUs)), 3);
}

class GatedPlanner : public testing::Test {
 protected:
  static constexpr int64_t kDayUs = 48'000'000;
  static constexpr Date kToday{20'000};

  GatedPlanner() {
    for (uint32_t id = 1; id <= cluster_.nodes(); ++id) cluster_.node(id).set_write_gate(&gate_);
    cluster_.Fund("alice", 100);
    cluster_.Fund("bob", 0);
    const int64_t begin_us = cluster_.clock(1).WallMicros() - kDayUs + 5'000'000;
    const RulesRequest days{"main",
                            Calendar{"Test", 0, kDayUs, {{kToday, begin_us - kToday.value * kDayUs}}}};
    const auto change = [&](auto done) {
      cluster_.node(1).ChangeRules(days, cluster_.In(1, absl::Seconds(5)), std::move(done));
    };
    EXPECT_TRUE(cluster_.Await<LedgerRules>(change).ok());
    Transaction plan = Payment("rent", "alice", "bob", 10);
    plan.transfers.front().kind = TransferKind::kPlan;
    plan.transfers.front().extras.Edit().execute_on = Next(kToday);
    EXPECT_EQ(cluster_.Execute(2, {plan}).front().state, TransactionState::kCommitted);
  }
  void RenewForEver() { gate_.Renew(INT64_MAX / 2); }
  int64_t PaidAfter(absl::Duration time) {
    cluster_.RunFor(time);
    return cluster_.Balance(1, "bob");
  }
  FollowUpStatus Status() { return cluster_.ReadTransaction(3, "rent")->follow_ups.front()->status; }

  WriteGate gate_{WriteGate::Lease::kRequired};
  ShellCluster cluster_ = ShellCluster::Newest();
};

TEST_F(GatedPlanner, PaysNothingWithoutALease) {
  EXPECT_EQ(PaidAfter(absl::Seconds(15)), 0);
  RenewForEver();
  EXPECT_EQ(PaidAfter(absl::Seconds(5)), 10);
}

TEST_F(GatedPlanner, PaysAfterTheResume) {
  RenewForEver();
  gate_.Install({{"main", 1, {LedgerState::kSuspended, "2:copier"}}});
  EXPECT_EQ(PaidAfter(absl::Seconds(15)), 0);
  gate_.Install({{"main", 2, {}}});
  EXPECT_EQ(PaidAfter(absl::Seconds(5)), 10);
}

TEST_F(GatedPlanner, LetsATransferExpireWhoseLastDayEndedInTheSuspension) {
  RenewForEver();
  gate_.Install({{"main", 1, {LedgerState::kSuspended}}});
  EXPECT_EQ(PaidAfter(absl::Seconds(60)), 0);
  EXPECT_EQ(Status(), FollowUpStatus::kPlanned);
  gate_.Install({{"main", 2, {}}});
  EXPECT_EQ(PaidAfter(absl::Seconds(5)), 0);
  EXPECT_EQ(Status(), FollowUpStatus::kLapsed);
}

}  // namespace
}  // namespace paxledger
