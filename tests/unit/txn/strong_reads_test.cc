// Read fences and the order of statements (transactions.md rules 10c and 20). tests/sim/overtaken_read_scene.cc has rule 10b.
#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "tests/unit/txn/txn_shell_cluster.h"
#include "txn/shard/tables/fence_table.h"

namespace paxledger {
namespace {

constexpr ShardId kAhead{0};
constexpr ShardId kBehind{1};

class StrongReads : public testing::Test {
 protected:
  StrongReads() {
    cluster_.Fund(alice_, 100);
    for (const std::string& account : {bob_, dave_}) cluster_.Fund(account, 0);
    EXPECT_TRUE(cluster_.RunUntil([&] { return cluster_.Settled(); }, absl::Seconds(5)));
  }

  ShellCluster cluster_ = ShellCluster::Newest();
  const std::string alice_ = AccountOn(kAhead);
  const std::string dave_ = AccountOn(kAhead, 1);
  const std::string bob_ = AccountOn(kBehind);
};

TEST_F(StrongReads, APaymentDoesNotWaitForTheFenceOfALostNode) {
  cluster_.RunFor(absl::Seconds(2));
  const LogTime until{cluster_.clock(2).WallMicros() + FenceTable::kReadFenceUs};
  HandTo(cluster_, {kAhead}, FenceCommand{{"main", alice_}, FenceAction::kBlockWrites, until});
  cluster_.Kill(3);
  EXPECT_EQ(cluster_.Pay(1, "pay", alice_, bob_, 1, absl::Milliseconds(750)).state,
            TransactionState::kCommitted);
  EXPECT_GT(cluster_.Hits("txn.orphaned_fence_lifted"), 0U);
}

TEST_F(StrongReads, AFenceOfAReaderThatDiedDelaysAPaymentAndExpires) {
  cluster_.RunFor(absl::Seconds(2));  // the start counts as a loss of peers
  const LogTime until{cluster_.clock(2).WallMicros() + 30'000'000};
  HandTo(cluster_, {kAhead}, FenceCommand{{"main", alice_}, FenceAction::kBlockWrites, until});
  const FenceTable::Fences fences = cluster_.MachineOf(kAhead).FencesOn({"main", alice_});
  EXPECT_EQ(fences.writes_until.value - fences.writes_since.value, FenceTable::kReadFenceUs);
  const TransactionResult paid = cluster_.Pay(1, "delayed", alice_, bob_, 1);
  EXPECT_EQ(paid.state, TransactionState::kCommitted);
  EXPECT_GE(paid.committed_at, fences.writes_until);
  EXPECT_EQ(cluster_.Hits("txn.read_fence_set"), 3U);  // once on each replica
}

TEST_F(StrongReads, AStatementShowsATopUpBeforeThePurchaseOfTheSameEntry) {
  for (const Transaction& body : {Payment(IdAt(kAhead, "z-top-up"), alice_, dave_, 40),
                                  Payment(IdAt(kAhead, "a-purchase"), dave_, alice_, 40)}) {
    const std::string command = EncodeTxnCommand(ExecuteCommand{TryOf(body, 1), body, LogTime{}});
    ASSERT_TRUE(cluster_.node(2).replica().Submit(kAhead, MachineId::kTxn, command, Urgency::kNow, 1).ok());
  }
  cluster_.RunFor(absl::Milliseconds(100));
  StatementRequest request;
  request.account = {"main", dave_};
  std::vector<LedgerLine> lines;
  for (int page = 0; page < 2; ++page) {  // of one line each, so the cursor lies between them
    const absl::StatusOr<StatementPage> read = cluster_.ReadStatement(1, request);
    ASSERT_TRUE(read.ok() && read->lines.size() == 1);
    lines.push_back(read->lines.front().line);
    request.after = lines.back().key;
  }
  EXPECT_EQ(lines[0].key.committed_at, lines[1].key.committed_at);
  EXPECT_EQ(lines[0].side, Side::kCredit);
  EXPECT_EQ(lines[1].side, Side::kDebit);
}

TEST(FenceTable, WritesGetThreeTimesAsLongAsTheLastReadFenceLasted) {
  FenceTable table;
  table.Apply("a", FenceAction::kBlockWrites, LogTime{5'000}, LogTime{1'000});
  EXPECT_TRUE(table.On("a").BlockWrites(LogTime{1'050}));
  EXPECT_FALSE(table.On("b").BlockWrites(LogTime{1'050}));
  table.Apply("a", FenceAction::kLift, LogTime{1'000}, LogTime{1'100});
  table.Apply("a", FenceAction::kBlockWrites, LogTime{5'000}, LogTime{1'399});
  EXPECT_FALSE(table.On("a").BlockWrites(LogTime{1'399}));
  table.Apply("a", FenceAction::kBlockWrites, LogTime{5'000}, LogTime{1'400});
  EXPECT_TRUE(table.On("a").BlockWrites(LogTime{1'400}));
}

TEST(FenceTable, ALateLiftLeavesANewerFenceAndThatOfPlans) {
  FenceTable table;
  table.Apply("a", FenceAction::kBlockWrites, LogTime{1'100}, LogTime{1'000});
  table.Apply("a", FenceAction::kBlockWrites, LogTime{3'000}, LogTime{2'000});
  table.Apply("a", FenceAction::kBlockPlans, LogTime{9'000}, LogTime{2'000});
  table.Apply("a", FenceAction::kLift, LogTime{1'000}, LogTime{2'100});
  EXPECT_TRUE(table.On("a").BlockWrites(LogTime{2'200}));
  table.Apply("a", FenceAction::kLift, LogTime{2'000}, LogTime{2'300});
  EXPECT_FALSE(table.On("a").BlockWrites(LogTime{2'300}));
  table.Forget(LogTime{8'999});
  EXPECT_TRUE(table.On("a").BlockPlans(LogTime{8'999}));
  table.Forget(LogTime{9'000});
  EXPECT_TRUE(table.empty());
}

}  // namespace
}  // namespace paxledger
