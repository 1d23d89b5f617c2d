#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "backup/format/journal_feed.h"
#include "backup/replay/recovery_point.h"
#include "backup/writer/copier.h"
#include "replication/core/envelope.h"
#include "tests/unit/backup/backup_world.h"
#include "tests/unit/txn/shard/test_shard.h"
#include "tests/unit/txn/test_level.h"
#include "txn/shard/command.h"
#include "txn/shard/placement.h"
#include "txn/shard/tables/closed_period.h"

namespace paxledger::backup {
namespace {

using ::testing::HasSubstr;

constexpr int64_t kSecondUs = 1'000'000;
constexpr int64_t kBeganUs = 1'700'000'000 * kSecondUs;

std::string Entry(int64_t second, const std::vector<TxnCommand>& commands = {}) {
  std::vector<std::string> encoded;
  for (const TxnCommand& command : commands)
    encoded.push_back(EncodeCommand(MachineId::kTxn, EncodeTxnCommand(command)));
  return EncodeEnvelope(Owner{}, kBeganUs + second * kSecondUs, {encoded.begin(), encoded.end()}, {},
                        TestLevel());
}

class CutTest : public testing::Test {
 protected:
  CutTest() : cluster_(2) { clock_.now_us = 100 * kSecondUs; }

  BackupListing Copy() {
    Copier copier = NewCopier(std::to_string(++writers_));
    return Run(copier);
  }
  Copier NewCopier(const std::string& name) {
    return Copier(cluster_, store_, clock_,
                  {{key_.recipient()}, kSecondUs, 32 << 20, [name] { return name; }});
  }
  BackupListing Run(Copier& copier) {
    const int64_t begun_us = clock_.WallMicros();
    while (copier.complete_at_us() < begun_us) {
      const absl::StatusOr<int64_t> wait_us = copier.Turn();
      EXPECT_TRUE(wait_us.ok()) << wait_us.status();
      clock_.now_us += *wait_us;
    }
    return *ReadListing(store_, kCluster);
  }
  std::vector<uint64_t> Indexes(const absl::StatusOr<Cut>& cut) {
    EXPECT_TRUE(cut.ok()) << cut.status();
    std::vector<uint64_t> indexes;
    for (const Mark& mark : cut->shards) indexes.push_back(mark.index.value);
    return indexes;
  }

  // Of accounts on both shards.
  const Transaction body_ = Pay("t1", AccountOn(ShardId{0}, 2, "a"), AccountOn(ShardId{1}, 2, "b"), 5);
  const Try try_ = TryOf(body_);
  const LogTime committed_at_{kBeganUs + 96 * kSecondUs};

  FakeCluster cluster_;
  MemoryStore store_;
  ManualClock clock_;
  Identity key_ = Identity::Make();
  std::vector<Identity> keys_ = {key_};
  int writers_ = 0;
};

TEST_F(CutTest, AMomentHasAllEntriesUpToIt) {
  cluster_.journals[0] = {Entry(10), Entry(20), Entry(30), Entry(40)};
  cluster_.journals[1] = {Entry(25)};
  const BackupListing listing = Copy();
  auto at = [&](int64_t second) {
    return Indexes(CutAt(store_, listing, keys_, kBeganUs + second * kSecondUs));
  };
  EXPECT_EQ(at(5), (std::vector<uint64_t>{0, 0}));
  EXPECT_EQ(at(20), (std::vector<uint64_t>{2, 0}));
  EXPECT_EQ(at(29), (std::vector<uint64_t>{2, 1}));
  EXPECT_EQ(at(90), (std::vector<uint64_t>{4, 1}));
  // By clocks that differ a little something may still have come then.
  EXPECT_THAT(CutAt(store_, listing, keys_, kBeganUs + 95 * kSecondUs).status().ToString(),
              HasSubstr("the latest time that you can give with --at"));
}

TEST_F(CutTest, RulesNeedTheShardThatGaveTheirVersionOut) {
  const uint32_t giver = ShardOfRules("main", 2).value;
  SetRulesCommand rules{"main", {}};
  rules.rules.version = 1;
  cluster_.journals[1 - giver] = {Entry(97, {rules})};
  EXPECT_EQ(Indexes(NewestCut(store_, Copy(), keys_)), (std::vector<uint64_t>{0, 0}));
  cluster_.journals[giver] = {Entry(96, {rules})};
  EXPECT_EQ(Indexes(NewestCut(store_, Copy(), keys_)), (std::vector<uint64_t>{1, 1}));
}

TEST_F(CutTest, AClosedPeriodNeedsAllThatItsReportIsOf) {
  const ClosedPeriod period{"main", kDateMin, Date{1}, LogTime{kBeganUs}, committed_at_, {}};
  const OpenAccountCommand entry{{std::string(kBookOfPeriods), PeriodId("main", period.through)},
                                 EntryOf(period)};
  cluster_.journals[0] = {Entry(97, {entry})};
  cluster_.journals[1] = {Entry(95)};
  EXPECT_EQ(Indexes(NewestCut(store_, Copy(), keys_)), (std::vector<uint64_t>{0, 1}));
  cluster_.journals[1].push_back(Entry(96));
  EXPECT_EQ(Indexes(NewestCut(store_, Copy(), keys_)), (std::vector<uint64_t>{1, 2}));
}

TEST_F(CutTest, AClosedPeriodIsKeptIfItsLockIsTheLastEntryOfAnotherShard) {
  const auto close = [&](Date through, int64_t locked_at, int64_t recorded_at) {
    const LogTime cut{kBeganUs + ((locked_at + 1) * kSecondUs)};
    const ClosedPeriod period{"main!0000", kDateMin, through, LogTime{kBeganUs}, cut, {}};
    SetRulesCommand lock{period.ledger, {}};
    lock.rules.version = static_cast<uint64_t>(through.value);
    lock.rules.closed_through = through;
    for (auto& journal : cluster_.journals) journal.push_back(Entry(locked_at, {lock}));
    const OpenAccountCommand record{{std::string(kBookOfPeriods), PeriodId(period.ledger, through)},
                                    EntryOf(period)};
    cluster_.journals[0].push_back(Entry(recorded_at, {record}));
    return Indexes(NewestCut(store_, Copy(), keys_));
  };
  EXPECT_EQ(close(Date{1}, 10, 80), (std::vector<uint64_t>{2, 1}));
  EXPECT_EQ(close(Date{2}, 97, 99), (std::vector<uint64_t>{4, 2}));
}

TEST_F(CutTest, ATimeBetweenACopyOfRulesAndTheirOriginalRestoresNeither) {
  SetRulesCommand rules{"main", {}};
  rules.rules.version = 1;
  const uint32_t giver = ShardOfRules("main", 2).value;
  cluster_.journals[giver] = {Entry(10), Entry(21, {rules}), Entry(60)};
  cluster_.journals[1 - giver] = {Entry(10), Entry(20, {rules}), Entry(60)};
  EXPECT_EQ(Indexes(CutAt(store_, Copy(), keys_, kBeganUs + (20 * kSecondUs))),
            (std::vector<uint64_t>{1, 1}));
  EXPECT_EQ(Indexes(CutAt(store_, Copy(), keys_, kBeganUs + (21 * kSecondUs))),
            (std::vector<uint64_t>{2, 2}));
}

TEST_F(CutTest, ATimeBetweenAPeriodAndItsLastLockRestoresNeither) {
  const ClosedPeriod period{"main", kDateMin, Date{1}, LogTime{kBeganUs}, committed_at_, {}};
  const OpenAccountCommand entry{{std::string(kBookOfPeriods), PeriodId("main", period.through)},
                                 EntryOf(period)};
  cluster_.journals[0] = {Entry(10), Entry(95, {entry}), Entry(99)};
  cluster_.journals[1] = {Entry(10), Entry(96), Entry(99)};
  EXPECT_EQ(Indexes(CutAt(store_, Copy(), keys_, committed_at_.value - 1)), (std::vector<uint64_t>{1, 1}));
  EXPECT_EQ(Indexes(CutAt(store_, Copy(), keys_, committed_at_.value)), (std::vector<uint64_t>{2, 2}));
}

TEST_F(CutTest, AClosedPeriodNeedsTheGatesOfShardsWithoutItsAccounts) {
  const ClosedPeriod period{"main!0000", kDateMin, Date{1}, LogTime{kBeganUs}, committed_at_, {}};
  const OpenAccountCommand entry{{std::string(kBookOfPeriods), PeriodId(period.ledger, period.through)},
                                 EntryOf(period)};
  cluster_.journals[0] = {Entry(97, {entry})};
  cluster_.journals[1] = {Entry(95)};
  EXPECT_EQ(Indexes(NewestCut(store_, Copy(), keys_)), (std::vector<uint64_t>{0, 1}));
}

TEST_F(CutTest, WhatIsFinishedNeedsTheVotesOfAll) {
  cluster_.journals[0] = {Entry(95, {Prepare(body_, 2)}),
                          Entry(97, {Finish(body_, DecisionKind::kCommitted, committed_at_)}), Entry(98)};
  EXPECT_EQ(Indexes(NewestCut(store_, Copy(), keys_)), (std::vector<uint64_t>{1, 0}));
  cluster_.journals[1] = {Entry(96, {Prepare(body_, 2)})};
  EXPECT_EQ(Indexes(NewestCut(store_, Copy(), keys_)), (std::vector<uint64_t>{3, 1}));
}

TEST_F(CutTest, AShardThatWentOnBehindACommitHasItsVote) {
  const Transaction other = Pay("t2", AccountOn(ShardId{0}, 2, "a"), AccountOn(ShardId{1}, 2, "b"), 5);
  const LogTime later{kBeganUs + 98 * kSecondUs};
  cluster_.journals[0] = {Entry(95, {Prepare(body_, 2)}),
                          Entry(97, {Finish(body_, DecisionKind::kCommitted, committed_at_)}),
                          Entry(98, {Prepare(other, 2)})};
  cluster_.journals[1] = {Entry(94), Entry(95, {Prepare(other, 2)}),
                          Entry(99, {Finish(other, DecisionKind::kCommitted, later)})};
  const BackupListing listing = Copy();
  EXPECT_EQ(Indexes(NewestCut(store_, listing, keys_)), (std::vector<uint64_t>{3, 3}));
  cluster_.journals[1].resize(2);
  store_.objects.clear();
  EXPECT_EQ(Indexes(NewestCut(store_, Copy(), keys_)), (std::vector<uint64_t>{1, 2}));
}

TEST_F(CutTest, AnIdleShardCutsNothingOfOthers) {
  cluster_.journals.emplace_back();
  cluster_.journals[0] = cluster_.journals[1] = {Entry(10, {Prepare(body_, 2)})};
  Copy();
  for (size_t shard = 0; shard < 2; ++shard) {
    cluster_.journals[shard].push_back(
        Entry(11, {Finish(body_, DecisionKind::kCommitted, LogTime{kBeganUs + 10 * kSecondUs})}));
    cluster_.journals[shard].push_back(Entry(30));
  }
  const BackupListing listing = Copy();
  EXPECT_EQ(Indexes(NewestCut(store_, listing, keys_)), (std::vector<uint64_t>{3, 3, 0}));
  EXPECT_EQ(Indexes(CutAt(store_, listing, keys_, kBeganUs + 30 * kSecondUs)),
            (std::vector<uint64_t>{3, 3, 0}));
}

TEST_F(CutTest, ItClaimsNoMoreThanItKeptWhereTheWritersClockIsAhead) {
  const LogTime committed{kBeganUs + 11 * kSecondUs};
  cluster_.journals[0] = {Entry(10, {Prepare(body_, 2)}),
                          Entry(12, {Finish(body_, DecisionKind::kCommitted, committed)})};
  const absl::StatusOr<Cut> cut = NewestCut(store_, Copy(), keys_);
  EXPECT_EQ(Indexes(cut), (std::vector<uint64_t>{1, 0}));
  EXPECT_LT(cut->at_us, committed.value);
}

TEST_F(CutTest, AWriterThatStoppedEarlierHidesNothing) {
  cluster_.journals[0] = {Entry(90), Entry(91)};
  Copier stopped = NewCopier("later name");
  Copier going_on = NewCopier("a name");
  Run(stopped);
  Run(going_on);
  cluster_.journals[0].push_back(Entry(92));
  cluster_.journals[0].push_back(Entry(93));
  clock_.now_us += kSecondUs;
  const BackupListing listing = Run(going_on);
  EXPECT_EQ(Indexes(NewestCut(store_, listing, keys_)), (std::vector<uint64_t>{4, 0}));
}

TEST_F(CutTest, TheFeedGivesTheEntriesUpToTheCutAndNoOthers) {
  cluster_.journals[0] = {Entry(10), Entry(20), Entry(30)};
  cluster_.journals[1] = {Entry(15), Entry(16)};
  Copy();
  cluster_.journals[0].push_back(Entry(40));
  cluster_.journals[1].push_back(Entry(17));
  const BackupListing listing = Copy();
  const absl::StatusOr<Cut> cut = CutAt(store_, listing, keys_, kBeganUs + 16 * kSecondUs);
  ASSERT_TRUE(cut.ok()) << cut.status();
  struct : JournalSink {
    absl::Status Take(const CopiedEntry& entry) override {
      fed[entry.shard.value].emplace_back(entry.value);
      return absl::OkStatus();
    }
    std::vector<std::vector<std::string>> fed{2};
  } sink;
  ASSERT_TRUE(FeedJournal(store_, listing, keys_, cut->shards, sink).ok());
  EXPECT_EQ(sink.fed[0], std::vector<std::string>{Entry(10)});
  EXPECT_EQ(sink.fed[1], (std::vector<std::string>{Entry(15), Entry(16)}));
  std::vector<Mark> another = cut->shards;
  another[0].chain = Sha256("another");
  EXPECT_TRUE(absl::IsDataLoss(FeedJournal(store_, listing, keys_, another, sink)));
  EXPECT_TRUE(absl::IsPermissionDenied(FeedJournal(store_, listing, {Identity::Make()}, cut->shards, sink)));
}

}  // namespace
}  // namespace paxledger::backup
