#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <memory>
#include <ostream>

#include "tests/unit/txn/shard/test_shard.h"
#include "tests/unit/warehouse/export_world.h"
#include "warehouse/usage/usage_meter.h"

namespace paxledger::warehouse {

std::ostream& operator<<(std::ostream& out, const Usage& usage) {
  return out << usage.transactions << " transactions, " << usage.legs << " legs, " << usage.declines
             << " declines, " << usage.new_accounts << " accounts, " << usage.journal_bytes << " bytes";
}

namespace {

using enum IdEvent::Kind;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Pair;

constexpr Date kDay{20'000};
constexpr int64_t kMidnightUs = (kDay.value + 1) * kDayUs;  // at the end of kDay
constexpr Usage kPaid{.transactions = 1, .legs = 2, .journal_bytes = 100};
constexpr Usage kDecline{.declines = 1, .journal_bytes = 100};

IdEvent Event(IdEvent::Kind kind, uint32_t attempt = 1, uint64_t digest = 7,
              int64_t at_us = kMidnightUs - 1) {
  const bool has_body = kind == kExecuted || kind == kNotExecuted || kind == kPrepared;
  return {kind, digest, attempt, LogTime{at_us}, has_body ? 2U : 0U, has_body ? 100U : 0U};
}

/// Each state passes through its encoding, as it does in a store.
std::map<Date, Usage> Count(const std::vector<IdEvent>& events) {
  std::map<Date, Usage> days;
  IdState state;
  for (const IdEvent& event : events) {
    const IdStep step = CountId(state, event);
    state = DecodeIdState(EncodeIdState(step.state)).value();
    EXPECT_EQ(state, step.state);
    for (const DayUsage& change : {step.undone, step.added}) days[change.day] += change.usage;
  }
  std::erase_if(days, [](const auto& day) { return day.second == Usage{}; });
  return days;
}

TEST(CountId, RepeatedCommandsCountOnce) {
  EXPECT_THAT(Count({Event(kExecuted), Event(kNotExecuted), Event(kNotExecuted, 2)}),
              ElementsAre(Pair(kDay, kPaid)));
  EXPECT_THAT(Count({Event(kNotExecuted), Event(kNotExecuted, 1, 7, kMidnightUs)}),
              ElementsAre(Pair(kDay, kDecline)));
  for (const auto& [outcome, usage] : {std::pair(kCommitted, kPaid), std::pair(kDeclined, kDecline)}) {
    EXPECT_THAT(Count({Event(kPrepared), Event(kPrepared), Event(outcome), Event(kPrepared), Event(outcome)}),
                ElementsAre(Pair(kDay, usage)));
  }
}

TEST(CountId, AConflictOrACancelledIdIsNoDecline) {
  EXPECT_THAT(Count({Event(kNotExecuted), Event(kNotExecuted, 2, 8), Event(kAbandoned, 1, 8)}),
              ElementsAre(Pair(kDay, kDecline)));
  EXPECT_THAT(Count({Event(kResolved, kCancellationAttempt, 8), Event(kNotExecuted)}), IsEmpty());
  EXPECT_THAT(Count({Event(kResolved), Event(kNotExecuted)}), IsEmpty());
}

TEST(CountId, ABlockedAttemptIsNoDecline) {
  EXPECT_THAT(Count({Event(kNotExecuted), Event(kAbandoned), Event(kAbandoned), Event(kNotExecuted)}),
              IsEmpty());
  EXPECT_THAT(Count({Event(kNotExecuted), Event(kExecuted, 2, 7, kMidnightUs)}),
              ElementsAre(Pair(Next(kDay), kPaid)));
  EXPECT_THAT(Count({Event(kNotExecuted), Event(kNotExecuted, 2), Event(kAbandoned)}),
              ElementsAre(Pair(kDay, kDecline)));
}

TEST(CountId, OnlyTheLastAttemptHasLegsAndBytes) {
  IdEvent first = Event(kPrepared);
  first.legs = 5;
  first.bytes = 900;
  EXPECT_THAT(Count({first, Event(kPrepared, 2), first, Event(kAbandoned), Event(kCommitted, 2)}),
              ElementsAre(Pair(kDay, kPaid)));
}

class MemoryStore : public UsageStore {
 public:
  absl::StatusOr<std::string> Get(std::string_view key) override {
    const auto found = rows.find(key);
    return found == rows.end() ? "" : found->second;
  }
  absl::Status Scan(std::string_view first, std::string_view end, Visitor visit) override {
    for (auto at = rows.lower_bound(first); at != rows.lower_bound(end); ++at) visit(at->first, at->second);
    return absl::OkStatus();
  }
  absl::Status Write(const Rows& written) override {
    if (writes_left-- == 0) return absl::InternalError("the disk failed");
    for (const auto& [key, value] : written) rows[key] = value;
    return absl::OkStatus();
  }
  absl::Status Clear() override {
    rows.clear();
    return absl::OkStatus();
  }

  Rows rows;
  int writes_left = INT32_MAX;
};

class UsageMeterTest : public testing::Test {
 protected:
  UsageMeterTest() { Begin(); }

  void Begin() {
    source_.shards.clear();
    now_us_ = kMidnightUs - 1'000'000;
    for (uint32_t i = 0; i < shards_.size(); ++i) {
      shards_[i] = std::make_unique<TestShard>(ShardId{i}, 3);
      source_.shards.push_back({shards_[i]->machine.get(), &shards_[i]->journal});
    }
    Apply(0, {Open(a_, Unlimited()), Open(b_, Limited()), Open(a_, Unlimited())});
    Apply(1, {Open(far_, Unlimited())});
  }
  void Apply(size_t shard, const std::vector<TxnCommand>& commands) {
    shards_[shard]->Apply(commands, now_us_ += 1000);
  }
  static Transaction Payment(const std::string& from, const std::string& to, Amount amount,
                             uint32_t home = 0) {
    return Pay(PlacedTransactionId(absl::StrCat("t", static_cast<uint64_t>(amount)), ShardId{home}), from, to,
               amount);
  }
  /// Returns the first day that is not complete.
  absl::StatusOr<Date> Run(MemoryStore& store, int64_t now_us = 0) {
    UsageMeter meter(source_, store, {.save_every = 1});
    const absl::StatusOr<UsageMeter::Beginning> beginning = meter.Start();
    if (!beginning.ok()) return beginning.status();
    beginning_ = *beginning;
    return meter.CatchUp(LogTime{now_us});
  }
  /// Without bytes. It also checks that the runs so far equal one fresh run.
  std::map<Date, Usage> Days() {
    MemoryStore fresh;
    EXPECT_TRUE(Run(fresh).ok());
    EXPECT_TRUE(Run(store_).ok());
    EXPECT_TRUE(store_.rows == fresh.rows);
    std::map<Date, Usage> days;
    const std::vector<UsageRow> rows = UsageState(store_).ReadRows(kDateMin, kDateMax).value();
    for (const UsageRow& row : rows) (days[row.day] = row.usage).journal_bytes = 0;
    return days;
  }

  const std::string a_ = AccountOn(ShardId{0}, 3, "a");
  const std::string b_ = AccountOn(ShardId{0}, 3, "b");
  const std::string far_ = AccountOn(ShardId{1}, 3, "far");
  std::array<std::unique_ptr<TestShard>, 3> shards_;
  int64_t now_us_ = 0;
  MachineSource source_;
  MemoryStore store_;
  UsageMeter::Beginning beginning_ = UsageMeter::Beginning::kContinued;
};

TEST_F(UsageMeterTest, RetriesChangeNoRow) {
  const std::vector<TxnCommand> commands{Execute(Payment(a_, b_, 100)), Execute(Payment(b_, a_, 500)),
                                         Open(b_, Limited())};
  Apply(0, commands);
  EXPECT_THAT(Days(), ElementsAre(Pair(kDay, Usage{1, 1, 1, 3})));
  const std::vector<UsageRow> before = UsageState(store_).ReadRows(kDay, kDay).value();
  EXPECT_GT(before.at(0).usage.journal_bytes, 0);
  now_us_ += kDayUs;
  Apply(0, commands);
  Days();
  EXPECT_TRUE(UsageState(store_).ReadRows(kDateMin, kDateMax).value() == before);
}

TEST_F(UsageMeterTest, ADayIsNotCompleteWhileATransactionCanStillCommitOnIt) {
  const Transaction payment = Payment(a_, far_, 5, 2);  // its home has none of its accounts
  for (size_t shard = 0; shard < 3; ++shard) Apply(shard, {Prepare(payment, 3)});
  const LogTime committed_at{now_us_};
  EXPECT_EQ(Run(store_, kMidnightUs + kDayUs / 2).value(), kDay);
  now_us_ = kMidnightUs + 1;
  for (size_t shard = 0; shard < 3; ++shard)
    Apply(shard, {Finish(payment, DecisionKind::kCommitted, committed_at), Prepare(payment, 3)});
  EXPECT_THAT(Days(), ElementsAre(Pair(kDay, Usage{1, 1, 0, 3})));
  EXPECT_EQ(Run(store_, kMidnightUs + UsageMeter::kSettledAfterUs - 1).value(), kDay);
  EXPECT_EQ(Run(store_, kMidnightUs + UsageMeter::kSettledAfterUs).value(), Next(kDay));
}

TEST_F(UsageMeterTest, APaymentThatWaitsForAReservationIsNoDecline) {
  const Transaction credit = Payment(far_, b_, 50);
  const Transaction debit = Payment(b_, a_, 40);
  for (size_t shard = 0; shard < 2; ++shard) Apply(shard, {Prepare(credit, 3)});
  const LogTime committed_at{now_us_};
  Apply(0, {Execute(debit)});
  ASSERT_EQ(shards_[0]->votes.back().kind, VoteKind::kBlocked);
  Days();
  for (size_t shard = 0; shard < 2; ++shard)
    Apply(shard, {Finish(credit, DecisionKind::kCommitted, committed_at)});
  Apply(0, {Execute(debit, 2)});
  EXPECT_THAT(Days(), ElementsAre(Pair(kDay, Usage{2, 2, 0, 3})));
}

TEST_F(UsageMeterTest, ContinuesAfterAFailureAtEachSave) {
  for (Amount amount = 1; amount <= 10; ++amount)
    Apply(0, {Execute(Payment(a_, b_, amount)), Execute(Payment(b_, a_, 100 + amount))});
  for (int writes = 0; writes < 5; ++writes) {
    store_.rows.clear();
    store_.writes_left = writes;
    EXPECT_FALSE(Run(store_).ok());
    EXPECT_THAT(Days(), ElementsAre(Pair(kDay, Usage{10, 10, 10, 3})));
  }
}

TEST_F(UsageMeterTest, CountsAgainOnlyIfARestoreRemovedCountedEntries) {
  Apply(0, {Execute(Payment(a_, b_, 1))});
  Days();
  source_.books = {"cluster", 1, {{1, 0, {LogIndex{2}, LogIndex{1}, LogIndex{}}}}};
  EXPECT_THAT(Days(), ElementsAre(Pair(kDay, Usage{1, 1, 0, 3})));
  EXPECT_EQ(beginning_, UsageMeter::Beginning::kContinued);
  Begin();
  source_.books = {"cluster", 2, {{2, 0, {LogIndex{1}, LogIndex{1}, LogIndex{}}}}};
  EXPECT_THAT(Days(), ElementsAre(Pair(kDay, Usage{0, 0, 0, 3})));
  EXPECT_EQ(beginning_, UsageMeter::Beginning::kRestored);
}

TEST_F(UsageMeterTest, LeavesTheStateOfOtherDataAlone) {
  source_.books = {"cluster", 1};
  Apply(0, {Execute(Payment(a_, b_, 1))});
  Days();
  const UsageStore::Rows before = store_.rows;
  const auto failure = [&](const BooksId& books) {
    source_.books = books;
    return std::string(Run(store_).status().message());
  };
  EXPECT_THAT(failure({"other", 1}), HasSubstr("of another cluster"));
  EXPECT_THAT(failure({"cluster", 0}), HasSubstr("from before that restore"));
  EXPECT_THAT(failure({"cluster", 2, {}, true}), HasSubstr("restore drill"));
  Begin();
  Apply(0, {Execute(Payment(a_, b_, 2))});
  EXPECT_THAT(failure({"cluster", 1}), HasSubstr("no restore explains this"));
  EXPECT_TRUE(store_.rows == before);
}

}  // namespace
}  // namespace paxledger::warehouse
