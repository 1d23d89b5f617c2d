#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <memory>

#include "base/level.h"
#include "base/status/cause.h"
#include "tests/unit/txn/shard/annotation_commands.h"
#include "tests/unit/txn/shard/test_shard.h"
#include "tests/unit/warehouse/export_world.h"

namespace paxledger::warehouse {

namespace {

using testing::ElementsAre;

class ExporterTest : public testing::Test {
 protected:
  ExporterTest() {
    Connect();
    Apply(0, {Open(a_, Unlimited()), Open(b_, Limited())});
    Apply(1, {Open(far_, Unlimited())});
  }

  void Connect() {
    source_.shards.clear();
    for (const auto& shard : shards_) source_.shards.push_back({shard->machine.get(), &shard->journal});
  }
  void Apply(size_t shard, const std::vector<TxnCommand>& commands) {
    shards_[shard]->Apply(commands, now_us_ += 1000);
  }
  /// Its home is shard 0, and its amount names it.
  static Transaction Payment(const std::string& from, const std::string& to, Amount amount) {
    return Pay(PlacedTransactionId(absl::StrCat("t", static_cast<uint64_t>(amount)), ShardId{0}), from, to,
               amount);
  }
  absl::Status CatchUp(size_t window_size = 100) {
    source_.moment = LogTime{now_us_};
    for (size_t shard = 0; shard < shards_.size(); ++shard) Apply(shard, {});
    return Export(source_, destination_, window_size);
  }
  std::vector<std::string> Column(TableNumber table, std::string_view name) const {
    std::vector<std::string> values;
    for (const boost::json::object& row : destination_.Rows(table)) values.push_back(JsonText(row, name));
    return values;
  }

  const std::string a_ = AccountOn(ShardId{0}, 2, "a");
  const std::string b_ = AccountOn(ShardId{0}, 2, "b");
  const std::string far_ = AccountOn(ShardId{1}, 2, "far");
  std::array<std::unique_ptr<TestShard>, 2> shards_{std::make_unique<TestShard>(ShardId{0}, 2),
                                                    std::make_unique<TestShard>(ShardId{1}, 2)};
  int64_t now_us_ = 1'800'000'000'000'000;
  MachineSource source_;
  MemoryDestination destination_;
};

TEST_F(ExporterTest, RetriesAndDeclinesGetNoRow) {
  Apply(0, {Execute(Payment(a_, b_, 100)), Execute(Payment(a_, b_, 100)), Execute(Payment(b_, a_, 500))});
  Apply(0, {Execute(Payment(b_, a_, 30)), Execute(Payment(a_, b_, 100)), Open(a_, Limited())});
  ASSERT_EQ(CatchUp(), absl::OkStatus());
  EXPECT_THAT(Column(kTransfers, "amount"), ElementsAre("100", "30"));
  EXPECT_THAT(Column(kStatementLines, "balance"), ElementsAre("-100", "100", "70", "-70"));
  EXPECT_THAT(Column(kAccountChanges, "account"), ElementsAre(a_, b_, far_));
  EXPECT_EQ(destination_.Verify(source_), absl::OkStatus());
}

TEST_F(ExporterTest, EachVersionOfAnnotationsGetsOneRowDespiteRacesAndRestarts) {
  const Transaction paid = Payment(a_, b_, 100);
  Apply(0, {Execute(paid)});
  AnnotationRecord record{{"main", paid.id}};
  for (const char* winner : {"first", "second", "third"}) {
    const AnnotationRecord loser = NextAnnotationRecord(record, R"({"a":1})", {"loser", ""});
    record = NextAnnotationRecord(record, "{}", {winner, ""});
    Apply(0, {WriteAnnotations(record, 2), WriteAnnotations(loser, 2), WriteAnnotations(record, 2)});
    Apply(0, {WriteAnnotations(loser, 2)});
  }
  Apply(0, {WriteAnnotations(NextAnnotationRecord({{"other", paid.id}}, "{}", {"neighbour", ""}), 2)});
  destination_.loses_responses = true;
  ASSERT_EQ(CatchUp(1), absl::OkStatus());
  ASSERT_EQ(CatchUp(1), absl::OkStatus());
  EXPECT_THAT(Column(kAnnotationChanges, "caller"), ElementsAre("first", "second", "third"));
  EXPECT_THAT(Column(kTransfers, "amount"), ElementsAre("100"));
  EXPECT_THAT(Column(kAccountChanges, "account"), ElementsAre(a_, b_, far_));
  EXPECT_EQ(destination_.Verify(source_), absl::OkStatus());
}

TEST_F(ExporterTest, ARestartAfterEveryWindowLosesAndDoublesNothing) {
  std::vector<std::string> amounts;
  for (uint64_t amount = 1; amount <= 20; ++amount) {
    Apply(0, {Execute(Payment(a_, b_, amount))});
    amounts.push_back(std::to_string(amount));
  }
  destination_.loses_responses = true;
  ASSERT_EQ(CatchUp(1), absl::OkStatus());
  EXPECT_GT(destination_.windows.size(), 5U);
  EXPECT_EQ(Column(kTransfers, "amount"), amounts);
  EXPECT_EQ(destination_.Verify(source_), absl::OkStatus());
}

TEST_F(ExporterTest, NoWindowIsWrittenBeforeEveryShardIsRead) {
  for (uint64_t amount = 1; amount <= 20; ++amount) Apply(0, {Execute(Payment(a_, b_, amount))});
  ASSERT_EQ(CatchUp(1), absl::OkStatus());
  for (const ShardPosition& shard : destination_.windows.at(0).head.position.shards)
    EXPECT_GT(shard.through.value, 0U);
}

TEST_F(ExporterTest, AWindowWaitsForBothHalvesOfATransfer) {
  const Transaction body = Payment(a_, far_, 7);
  Apply(0, {Prepare(body, 2)});
  Apply(1, {Prepare(body, 2)});
  const FinishCommand finish = Finish(body, DecisionKind::kCommitted, LogTime{now_us_});
  Apply(0, {finish});
  source_.moment = LogTime{now_us_};
  Apply(1, {});
  int pauses = 0;
  const auto finish_late = [&](absl::Duration pause) {
    if (pause > absl::ZeroDuration() && ++pauses == 3) Apply(1, {finish});
    return true;
  };
  Exporter exporter(source_, destination_, {1, [](const Window&) {}, finish_late});
  ASSERT_EQ(exporter.Start(), absl::OkStatus());
  ASSERT_EQ(exporter.CatchUp(Exporter::Look::kNo), absl::OkStatus());
  EXPECT_THAT(Column(kStatementLines, "balance"), ElementsAre("-7", "7"));
  EXPECT_EQ(destination_.Verify(source_), absl::OkStatus());
}

TEST_F(ExporterTest, ANewerEntryStopsTheExportBeforeItsPositionMoves) {
  ASSERT_EQ(CatchUp(), absl::OkStatus());
  shards_[0]->level = kLevelMax + 1;
  shards_[0]->ApplyEncoded({EncodeCommand(MachineId::kTxn, "a new kind of command")}, ++now_us_);
  shards_[0]->level = kLevelMax;
  Apply(0, {Execute(Payment(a_, b_, 5))});
  EXPECT_EQ(CauseOf(CatchUp()), Cause::kNewerFormat);
  EXPECT_EQ(destination_.windows.size(), 1U);
}

TEST_F(ExporterTest, OnlyARestoreExplainsAnotherJournal) {
  ASSERT_EQ(CatchUp(), absl::OkStatus());
  const std::vector<std::string> backed_up = shards_[0]->journal;
  Apply(0, {Execute(Payment(a_, b_, 5))});
  ASSERT_EQ(CatchUp(), absl::OkStatus());
  shards_[0] = std::make_unique<TestShard>(ShardId{0}, 2);
  shards_[0]->journal = backed_up;
  shards_[0]->Replay();
  Connect();
  Apply(0, {Execute(Payment(a_, b_, 6))});
  EXPECT_TRUE(absl::IsFailedPrecondition(CatchUp()));
  source_.books.generation = 1;
  ASSERT_EQ(CatchUp(), absl::OkStatus());
  ASSERT_EQ(destination_.windows.size(), 4U);
  EXPECT_EQ(destination_.windows[2].head.keeps_through, 1U);
  destination_.windows.erase(destination_.windows.begin() + 1);
  EXPECT_THAT(Column(kStatementLines, "balance"), ElementsAre("-6", "6"));
  EXPECT_EQ(destination_.Verify(source_), absl::OkStatus());
}

}  // namespace

}  // namespace paxledger::warehouse
