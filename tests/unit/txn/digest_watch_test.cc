// Replicas that do not have the state of the others: they are found, serve nobody, and are made anew.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <optional>
#include <string>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "base/bytes.h"
#include "ledger/encoding.h"
#include "tests/unit/txn/txn_shell_cluster.h"
#include "txn/compare/digest_verdict.h"
#include "txn/shard/placement.h"
#include "txn/shard/state/checkpoint.h"
#include "txn/shard/state/state_rows.h"
#include "txn/shard/tables/account_cache.h"

namespace paxledger {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

constexpr ShardId kShard{0};
constexpr ReplicaId kThird{3};

DigestsAtIndex StateOf(std::string_view state) { return {LogIndex{9}, Sha256("journal"), Sha256(state)}; }

TEST(JudgeDigests, AMajorityOfTheMembersDecidesWhoIsWrong) {
  struct Case {
    std::vector<std::string> states;  // of replicas 1, 2, ...; empty: not heard
    uint16_t self;
    Agreement agreement;
    std::vector<ReplicaId> odd;
  };
  const ReplicaId r1{1}, r2{2}, r3{3};
  const Case cases[] = {
      {{"a", "a", "a"}, 1, Agreement::kAgree, {}},
      {{"a", "a", ""}, 1, Agreement::kAgree, {}},
      {{"a", "", ""}, 1, Agreement::kUnknown, {}},
      {{"a", "a", "b"}, 1, Agreement::kOthersDiffer, {r3}},
      {{"a", "a", "b"}, 3, Agreement::kHereDiffers, {r3}},
      {{"b", "a", "a"}, 1, Agreement::kHereDiffers, {r1}},
      {{"a", "b", ""}, 1, Agreement::kSplit, {r2}},
      {{"a", "b", "c"}, 2, Agreement::kSplit, {r1, r3}},
      {{"a", "a", "b", "", ""}, 3, Agreement::kSplit, {r1, r2}},
      {{"a", "a", "b", "a", "b"}, 3, Agreement::kHereDiffers, {r3, ReplicaId{5}}},
  };
  for (const Case& c : cases) {
    std::vector<SaidDigests> said;
    for (size_t i = 0; i < c.states.size(); ++i) {
      if (!c.states[i].empty())
        said.push_back({ReplicaId{static_cast<uint16_t>(i + 1)}, StateOf(c.states[i])});
    }
    DigestVerdict verdict = JudgeDigests(c.states.size(), ReplicaId{c.self}, said);
    std::string name = absl::StrCat(absl::StrJoin(c.states, ","), " at ", c.self);
    EXPECT_EQ(verdict.agreement, c.agreement) << name;
    EXPECT_EQ(verdict.odd, c.odd) << name;
  }
}

TEST(JudgeDigests, AnotherJournalIsAVerdictOfItsOwn) {
  DigestsAtIndex other = StateOf("a");
  other.journal = Sha256("another journal");
  DigestVerdict verdict =
      JudgeDigests(3, kThird, {{ReplicaId{1}, StateOf("a")}, {ReplicaId{2}, StateOf("a")}, {kThird, other}});
  EXPECT_EQ(verdict.agreement, Agreement::kJournalsDiffer);
  EXPECT_EQ(verdict.sound, ReplicaId{2});
  EXPECT_TRUE(verdict.IsOdd(kThird));
}

// With five members one odd journal must not keep another's state from being made anew.
TEST(JudgeDigests, AnotherJournalElsewhereDoesNotHideThatOnlyTheStateIsWrongHere) {
  const ReplicaId r4{4}, r5{5};
  DigestsAtIndex other = StateOf("a");
  other.journal = Sha256("another journal");
  const std::vector<SaidDigests> said = {{ReplicaId{1}, StateOf("a")},
                                         {ReplicaId{2}, StateOf("a")},
                                         {kThird, StateOf("a")},
                                         {r4, StateOf("b")},
                                         {r5, other}};
  EXPECT_EQ(JudgeDigests(5, r4, said).agreement, Agreement::kHereDiffers);
  EXPECT_EQ(JudgeDigests(5, r5, said).agreement, Agreement::kJournalsDiffer);
  EXPECT_EQ(JudgeDigests(5, kThird, said).agreement, Agreement::kJournalsDiffer);
}

TEST(JudgeDigests, ACopyIsNoSecondWitness) {
  const SaidDigests wrong{ReplicaId{1}, StateOf("b")};
  const SaidDigests copy{ReplicaId{2}, StateOf("b"), true};
  const SaidDigests right{kThird, StateOf("a")};
  EXPECT_EQ(JudgeDigests(3, kThird, {wrong, copy, right}).agreement, Agreement::kSplit);
  EXPECT_EQ(JudgeDigests(3, ReplicaId{2}, {wrong, copy, right}).agreement, Agreement::kSplit);
  EXPECT_EQ(JudgeDigests(3, ReplicaId{1}, {wrong, copy}).agreement, Agreement::kAgree);
}

TEST(JudgeDigests, WhoIsKnownToBeWrongHasNoSay) {
  const SaidDigests right{ReplicaId{1}, StateOf("a")};
  const SaidDigests wrong{kThird, StateOf("b"), false, true};
  const DigestVerdict there = JudgeDigests(3, kThird, {wrong, right});
  EXPECT_EQ(there.agreement, Agreement::kHereDiffers);
  EXPECT_EQ(there.sound, ReplicaId{1});
  EXPECT_FALSE(there.by_majority);
  const DigestVerdict here = JudgeDigests(3, ReplicaId{1}, {right, wrong});
  EXPECT_EQ(here.agreement, Agreement::kOthersDiffer);
  EXPECT_THAT(here.odd, ElementsAre(kThird));
  // That all who are left are equal says nothing where all of them are wrong.
  const SaidDigests as_wrong{ReplicaId{2}, StateOf("b"), true, true};
  EXPECT_FALSE(JudgeDigests(3, kThird, {wrong, as_wrong}).all_level);
  // Where the others are not of one mind, nobody knows which of them to follow.
  const SaidDigests another{ReplicaId{2}, StateOf("c")};
  EXPECT_EQ(JudgeDigests(5, kThird, {wrong, right, another}).agreement, Agreement::kSplit);
}

TEST(JudgeDigests, ThoseWhoAreLeftAndEqualMayBeMostThoughSomeAreCopies) {
  const SaidDigests own{ReplicaId{1}, StateOf("a")};
  const SaidDigests copy{kThird, StateOf("a"), true};
  EXPECT_TRUE(JudgeDigests(3, kThird, {own, copy}).all_level);
  EXPECT_FALSE(JudgeDigests(3, kThird, {own, copy}).by_majority);
  EXPECT_FALSE(JudgeDigests(5, kThird, {own, copy}).all_level) << "two of five";
  EXPECT_FALSE(JudgeDigests(3, kThird, {own, copy, {ReplicaId{2}, StateOf("b")}}).all_level);
}

TEST(IndexesBetween, PartTheRangeEvenly) {
  EXPECT_THAT(IndexesBetween(LogIndex{5}, LogIndex{6}, 9), IsEmpty());
  EXPECT_THAT(IndexesBetween(LogIndex{5}, LogIndex{9}, 9),
              ElementsAre(LogIndex{6}, LogIndex{7}, LogIndex{8}));
  EXPECT_THAT(IndexesBetween(LogIndex{0}, LogIndex{400}, 3),
              ElementsAre(LogIndex{100}, LogIndex{200}, LogIndex{300}));
}

class DigestWatchTest : public testing::Test {
 protected:
  enum class Checksums : uint8_t { kAsTheyWere, kMadeAnew };

  DigestWatchTest() {
    for (int i = 0; i < 3; ++i) cluster_.Open(Account(i), LimitRule::kNone);
    cluster_.Open(Elsewhere(), LimitRule::kNone);
    Pay(9);
    EXPECT_TRUE(cluster_.RunUntil([&] { return cluster_.Settled(); }));
  }

  static std::string Account(int i) { return AccountOn(kShard, i); }
  static std::string Elsewhere() { return AccountOn(ShardId{1}); }
  void Pay(int count) {
    for (int i = 0; i < count; ++i) PayFrom(Account(i % 3), Account((i + 1) % 3));
  }
  void PayFrom(const std::string& from, const std::string& to) {
    TransactionResult paid = cluster_.Pay(1, IdAt(kShard, absl::StrCat("pay-", ++paid_)), from, to, 7);
    EXPECT_EQ(paid.state, TransactionState::kCommitted);
  }
  /// With all that it has applied in its rows.
  void Kill(uint32_t id) {
    bool done = false;
    cluster_.node(id).machine(kShard).Checkpoint([&done] { done = true; });
    ASSERT_TRUE(cluster_.RunUntil([&done] { return done; }));
    cluster_.Kill(id);
  }
  /// While the node is down, a bit of the journal's hash chain is changed in its shard's head row.
  void FlipInHeadOn(uint32_t id, Checksums checksums) {
    sim::Rows rows[kTableCount];
    cluster_.disk(id).CopyRowsTo(rows);
    const std::string key = StateRowKey(kShard, StateRow::kHead, {});
    std::string& row = rows[static_cast<size_t>(Table::kState)].at(key);
    const absl::StatusOr<CheckpointHead> head = Checkpoints::ReadHead(kShard, row);
    ASSERT_TRUE(head.ok()) << head.status();
    const size_t byte = row.find(head->journal.view());
    row[byte] = static_cast<char>(row[byte] ^ 1);
    if (checksums == Checksums::kMadeAnew) {
      row.resize(row.size() - 8);
      const uint64_t checksum = Checksum64(key + row);
      ByteWriter(&row).U64(checksum);
    }
    cluster_.disk(id).Replace(rows);
  }
  /// While the node is down, somebody writes another balance into the row of an account, checksums and all.
  void AlterOn(uint32_t id, const std::string& account, const std::string& ledger = "main") {
    Kill(id);
    std::string key;
    AppendLedgerKey(&key, ledger, account);
    sim::Rows rows[kTableCount];
    cluster_.disk(id).CopyRowsTo(rows);
    std::string& row =
        rows[static_cast<size_t>(Table::kState)].at(StateRowKey(kShard, StateRow::kAccount, key));
    absl::StatusOr<StoredAccount> stored = AccountCache::DecodeRow(row);
    ASSERT_TRUE(stored.ok());
    stored->account.totals.credits_posted += 1000;
    row.clear();
    ByteWriter out(&row);
    WriteAccount(out, stored->account);
    WritePostingChain(out, stored->chain);
    cluster_.disk(id).Replace(rows);
  }
  /// As a faulty memory might; the digest follows with the next entry that touches the account.
  void SpoilOn(uint32_t id, const std::string& account) {
    const auto* found = cluster_.node(id).machine(kShard).FindAccount({"main", account});
    const_cast<Totals&>(found->totals).credits_posted += 1000;
  }
  /// For the second time the state is not cured at once.
  void GoWrongTwice() {
    for (int i = 0; i < 2; ++i) {
      ASSERT_TRUE(cluster_.RunUntil([&] { return cluster_.node(3).Hosts(kShard); }, absl::Seconds(10)));
      SpoilOn(3, Account(1));
      Pay(5);
      ASSERT_TRUE(cluster_.RunUntil([&] { return !cluster_.node(3).Hosts(kShard); }, absl::Seconds(3)));
    }
  }
  void Start(uint32_t id) {
    cluster_.StartNode(id);
    bool ready = false;
    ASSERT_TRUE(cluster_.RunUntil([&] {
      cluster_.node(id).Ready([&ready](const absl::Status& status) { ready = ready || status.ok(); });
      cluster_.RunFor(absl::Milliseconds(1));
      return ready && cluster_.AllHearEachOther();
    }));
  }
  ShardComparison ComparisonAt(uint32_t id) {
    std::optional<NodeReport> report;
    cluster_.node(id).Report({}, [&](NodeReport r) { report = std::move(r); });
    EXPECT_TRUE(cluster_.RunUntil([&] { return report.has_value(); }));
    return report->shards[kShard.value].comparison;
  }
  bool IsOver(uint32_t id) {
    ShardComparison comparison = ComparisonAt(id);
    return comparison.divergence.has_value() && comparison.divergence->over;
  }
  /// The third's state, to itself and to the first.
  bool KnownToBeWrong() {
    return !cluster_.node(3).Hosts(kShard) && ComparisonAt(1).agreement == Agreement::kOthersDiffer;
  }
  uint64_t Replaced(uint32_t id) { return cluster_.Metric(id, "paxledger_states_damaged_total"); }

  ShellCluster cluster_;
  int paid_ = 0;
};

TEST_F(DigestWatchTest, AReplicaWithAnotherStateIsFoundLocatedAndMadeAnew) {
  const std::string altered = Account(1);
  AlterOn(3, altered);
  Start(3);
  ASSERT_EQ(cluster_.Balance(3, altered), cluster_.Balance(1, altered) + 1000) << "nothing shows it yet";
  LogIndex before = cluster_.node(1).machine(kShard).applied();
  Pay(5);
  ASSERT_TRUE(cluster_.RunUntil([&] { return !cluster_.node(3).Hosts(kShard); }, absl::Seconds(3)));
  // Another data centre answers for it.
  EXPECT_EQ(cluster_.Balance(3, altered), cluster_.Balance(1, altered));

  ASSERT_TRUE(cluster_.RunUntil([&] { return IsOver(3); }));
  EXPECT_TRUE(cluster_.node(3).Hosts(kShard));
  EXPECT_EQ(cluster_.Balance(3, altered), cluster_.Balance(1, altered));
  EXPECT_EQ(Replaced(3), 1u);
  EXPECT_EQ(Replaced(1) + Replaced(2), 0u);
  EXPECT_EQ(cluster_.Level(3, "paxledger_shards_diverged"), 0);
  EXPECT_EQ(cluster_.Metric(3, "paxledger_state_divergences_total"), 1u);
  EXPECT_GE(cluster_.Hits("digests.diverged"), 1u);

  std::optional<Divergence> found = ComparisonAt(3).divergence;
  ASSERT_TRUE(found.has_value());
  EXPECT_EQ(found->first, Next(before)) << "the first entry that touched the account";
  EXPECT_THAT(found->odd, ElementsAre(kThird));
  ASSERT_EQ(found->keys.size(), 1u);
  EXPECT_EQ(found->keys[0].key, "main/" + altered);
  EXPECT_NE(found->keys[0].here, found->keys[0].there);
  Pay(3);
  EXPECT_TRUE(cluster_.RunUntil([&] { return cluster_.Settled(); }));
}

TEST_F(DigestWatchTest, AReplicaThatIsKnownToBeWrongDecidesNothing) {
  const std::string poor = AccountOn(kShard, 9);
  cluster_.Open(poor);
  ASSERT_TRUE(cluster_.RunUntil([&] { return cluster_.Settled(); }));
  AlterOn(3, poor);
  Start(3);
  PayFrom(Account(0), poor);
  ASSERT_TRUE(cluster_.RunUntil([&] { return !cluster_.node(3).Hosts(kShard); }, absl::Seconds(3)));
  cluster_.network().Cut(2, 3);  // so that it goes on looking where the states came apart
  for (int i = 0; i < 5; ++i) {
    TransactionResult greedy =
        cluster_.Pay(3, IdAt(kShard, absl::StrCat("greedy-", i)), poor, Account(0), 500);
    EXPECT_EQ(greedy.refusal, Outcome::kInsufficientFunds) << "only the third believes that there is so much";
  }
  AccountSpec spec;
  spec.asset = "USD/2";
  std::optional<std::vector<OpenAccountResult>> opened;
  cluster_.node(3).OpenAccounts({{LedgerKey{"main", AccountOn(kShard, 10)}, spec}},
                                cluster_.In(3, absl::Seconds(5)),
                                [&](std::vector<OpenAccountResult> results) { opened = std::move(results); });
  ASSERT_TRUE(cluster_.RunUntil([&] { return opened.has_value(); }, absl::Milliseconds(50)));
  EXPECT_TRUE(opened->front().failure.ok()) << opened->front().failure;
  EXPECT_FALSE(cluster_.node(3).Hosts(kShard));
  cluster_.network().HealAll();
  EXPECT_TRUE(cluster_.RunUntil([&] { return IsOver(3); }));
}

TEST_F(DigestWatchTest, WhatWasNotPostedYetIsNamedByWhatItsEntryTouched) {
  AlterOn(3, Account(2));
  Start(3);
  PayFrom(Account(2), Elsewhere());  // prepared first
  ASSERT_TRUE(cluster_.RunUntil([&] { return IsOver(3); }));
  std::optional<Divergence> found = ComparisonAt(3).divergence;
  ASSERT_EQ(found->keys.size(), 1u);
  EXPECT_EQ(found->keys[0].key, "main/" + Account(2));
}

TEST_F(DigestWatchTest, WhatOnlyOneOfThemPostedIsNamedAsThat) {
  const std::string poor = AccountOn(kShard, 9);
  cluster_.Open(poor);
  ASSERT_TRUE(cluster_.RunUntil([&] { return cluster_.Settled(); }));
  AlterOn(3, poor);
  Start(3);
  // One entry: only the third believes that there is so much, and the other payment is its second.
  std::vector<TransactionResult> paid =
      cluster_.Execute(1, {Payment(IdAt(kShard, "greedy"), poor, Account(1), 500),
                           Payment(IdAt(kShard, "modest"), Account(0), Account(2), 7)});
  EXPECT_EQ(paid[0].refusal, Outcome::kInsufficientFunds);
  EXPECT_EQ(paid[1].state, TransactionState::kCommitted);
  ASSERT_TRUE(cluster_.RunUntil([&] { return IsOver(3); }));
  std::optional<Divergence> found = ComparisonAt(3).divergence;
  ASSERT_EQ(found->keys.size(), 2u);
  EXPECT_EQ(found->keys[0].key, "main/" + poor);
  EXPECT_EQ(found->keys[0].there, "nothing posted");
  EXPECT_EQ(found->keys[1].key, "main/" + Account(1));
}

TEST_F(DigestWatchTest, NoStateIsReplacedBecauseTheJournalsDiffer) {
  Kill(3);
  FlipInHeadOn(3, Checksums::kMadeAnew);
  Start(3);
  Pay(3);
  ASSERT_TRUE(cluster_.RunUntil([&] { return ComparisonAt(3).agreement == Agreement::kJournalsDiffer; }));
  Pay(3);
  cluster_.RunFor(absl::Seconds(10));
  EXPECT_EQ(ComparisonAt(1).agreement, Agreement::kJournalsDiffer);
  EXPECT_EQ(Replaced(3), 0u);
  EXPECT_FALSE(cluster_.node(3).Hosts(kShard));
  EXPECT_EQ(cluster_.Level(3, "paxledger_shards_diverged"), 1);
  EXPECT_EQ(cluster_.Balance(3, Account(0)), cluster_.Balance(1, Account(0))) << "others answer";

  Kill(3);
  Start(3);
  EXPECT_FALSE(cluster_.node(3).Hosts(kShard)) << "a restart cures nothing";
  // Whatever brings it a state that is as most: it serves again.
  cluster_.node(3).replica().ReplaceState(kShard, absl::DataLossError("a row cannot be read"));
  EXPECT_TRUE(cluster_.RunUntil([&] { return cluster_.node(3).Hosts(kShard); }));
}

TEST_F(DigestWatchTest, TwoJournalsThatDifferAreReportedAndTheThirdDecides) {
  Kill(3);
  FlipInHeadOn(3, Checksums::kMadeAnew);
  Start(3);
  cluster_.Kill(2);
  Pay(3);
  auto differs = [&](uint32_t id) { return ComparisonAt(id).agreement == Agreement::kJournalsDiffer; };
  ASSERT_TRUE(cluster_.RunUntil([&] { return differs(1) && differs(3); }));
  EXPECT_THAT(ComparisonAt(3).divergence->odd, ElementsAre(ReplicaId{1}));
  EXPECT_TRUE(cluster_.node(1).Hosts(kShard) && cluster_.node(3).Hosts(kShard)) << "either could be right";

  cluster_.StartNode(2);
  ASSERT_TRUE(cluster_.RunUntil([&] { return ComparisonAt(3).divergence->odd == std::vector{kThird}; }));
  EXPECT_FALSE(cluster_.node(3).Hosts(kShard));
  EXPECT_TRUE(cluster_.node(1).Hosts(kShard));
}

TEST_F(DigestWatchTest, AStateThatIsKnownToBeWrongIsSoAfterARestart) {
  AlterOn(3, Account(1));
  Start(3);
  Pay(5);
  ASSERT_TRUE(cluster_.RunUntil([&] { return !cluster_.node(3).Hosts(kShard); }, absl::Seconds(3)));
  cluster_.network().Cut(2, 3);  // so that it goes on looking where the states came apart
  Kill(3);
  ASSERT_EQ(Replaced(3), 0u);
  cluster_.network().HealAll();
  Start(3);
  EXPECT_FALSE(cluster_.node(3).Hosts(kShard)) << "before anybody compared it";
  ASSERT_TRUE(cluster_.RunUntil([&] { return cluster_.node(3).Hosts(kShard); }));
  EXPECT_EQ(Replaced(3), 1u);
  EXPECT_EQ(cluster_.node(3).machine(kShard).digests().state,
            cluster_.node(1).machine(kShard).digests().state);
  Kill(3);
  Start(3);
  EXPECT_TRUE(cluster_.node(3).Hosts(kShard));
}

TEST_F(DigestWatchTest, AnAccountIsNamedWithItsOwnLedger) {
  const std::string shop = AccountOn(kShard, 9);
  AccountSpec spec;
  spec.asset = "USD/2";
  bool opened = false;
  std::string other = "other";
  for (int i = 0; ShardOfAccount(other, shop, ShellCluster::kShards) != kShard; ++i)
    other = absl::StrCat("other-", i);
  cluster_.node(1).OpenAccounts({{LedgerKey{other, shop}, spec}}, cluster_.In(1, absl::Seconds(5)),
                                [&](const std::vector<OpenAccountResult>&) { opened = true; });
  ASSERT_TRUE(cluster_.RunUntil([&] { return opened && cluster_.Settled(); }));
  AlterOn(3, shop, other);
  Start(3);
  Transaction payment = Payment(IdAt(kShard, "abroad"), Account(0), shop, 7);
  payment.transfers.front().credit_ledger = other;
  ASSERT_EQ(cluster_.Execute(1, {payment}).front().state, TransactionState::kCommitted);
  ASSERT_TRUE(cluster_.RunUntil([&] { return IsOver(3); }));
  EXPECT_EQ(ComparisonAt(3).divergence->keys.front().key, absl::StrCat(other, "/", shop));
}

TEST_F(DigestWatchTest, OneAgainstOneIsSaidAndTheThirdDecides) {
  AlterOn(3, Account(0));
  Start(3);
  cluster_.Kill(2);
  Pay(4);
  auto is_split = [&](uint32_t id) { return ComparisonAt(id).agreement == Agreement::kSplit; };
  ASSERT_TRUE(cluster_.RunUntil([&] { return is_split(1) && is_split(3); }));
  cluster_.RunFor(absl::Seconds(5));
  EXPECT_EQ(Replaced(1) + Replaced(3), 0u) << "nobody can say whose state is wrong";
  EXPECT_EQ(cluster_.Level(1, "paxledger_shards_diverged"), 1);
  EXPECT_EQ(ComparisonAt(1).divergence->keys.front().key, "main/" + Account(0));
  cluster_.StartNode(2);
  ASSERT_TRUE(cluster_.RunUntil([&] { return IsOver(1) && IsOver(3); }));
  EXPECT_EQ(Replaced(3), 1u);
  EXPECT_EQ(Replaced(1), 0u);
  EXPECT_EQ(cluster_.Balance(3, Account(0)), cluster_.Balance(1, Account(0)));
}

TEST_F(DigestWatchTest, AStateThatGoesWrongAgainRestsBeforeItServes) {
  GoWrongTwice();
  cluster_.RunFor(absl::Seconds(50));
  EXPECT_FALSE(cluster_.node(3).Hosts(kShard));
  EXPECT_EQ(cluster_.Level(3, "paxledger_shards_distrusted"), 1);
  EXPECT_EQ(ComparisonAt(3).divergence->times, 2u);
  EXPECT_TRUE(IsOver(3)) << "it is compared while it rests";
  EXPECT_EQ(cluster_.Balance(3, Account(1)), cluster_.Balance(1, Account(1))) << "others answer meanwhile";
  ASSERT_TRUE(cluster_.RunUntil([&] { return cluster_.node(3).Hosts(kShard); }, absl::Seconds(20)));
  EXPECT_EQ(cluster_.Level(3, "paxledger_shards_distrusted"), 0);
  EXPECT_GE(cluster_.Hits("digests.wrong_again"), 1u);
}

TEST_F(DigestWatchTest, AStateThatGoesWrongWhileItRestsIsFoundThen) {
  GoWrongTwice();
  ASSERT_TRUE(cluster_.RunUntil([&] { return IsOver(3); }, absl::Seconds(10)));
  SpoilOn(3, Account(1));
  Pay(5);
  EXPECT_TRUE(cluster_.RunUntil([&] { return Replaced(3) == 3; }, absl::Seconds(10)));
  EXPECT_FALSE(cluster_.node(3).Hosts(kShard));
}

TEST_F(DigestWatchTest, AStateInThePlaceOfAWrongOneIsGivenToNobodyBeforeItIsAsMost) {
  cluster_.catch_up.snapshot_behind_entries = 20;
  GoWrongTwice();
  ASSERT_TRUE(cluster_.RunUntil([&] { return Replaced(3) == 2; }, absl::Seconds(10)));
  cluster_.Kill(2);
  ASSERT_TRUE(cluster_.RunUntil([&] { return cluster_.node(3).replica().Serves(kShard); }));
  SpoilOn(3, Account(1));
  Pay(40);
  cluster_.network().Cut(1, 2);
  cluster_.StartNode(2);
  const LogIndex last = cluster_.node(1).machine(kShard).applied();
  ASSERT_TRUE(cluster_.RunUntil([&] {
    return cluster_.node(2).replica().Serves(kShard) && cluster_.node(2).machine(kShard).applied() >= last;
  }));
  EXPECT_EQ(cluster_.Metric(2, "paxledger_snapshot_bytes_total"), 0u) << "entries, though they are many";
  EXPECT_EQ(cluster_.node(2).machine(kShard).digests().state,
            cluster_.node(1).machine(kShard).digests().state);
}

// The second lost its state, and the journal before it is not whole yet. The others differ: only the journal can say who is right.
TEST_F(DigestWatchTest, AJournalWithAGapIsFilledAndDecidesWhereNobodyGivesAState) {
  cluster_.catch_up.snapshot_behind_entries = 20;
  cluster_.Kill(2);
  Pay(40);
  const uint64_t closed = cluster_.Hits("backfill.closed");
  cluster_.StartNode(2);
  ASSERT_TRUE(cluster_.RunUntil(
      [&] { return cluster_.Hits("snapshot.received") > 0 && cluster_.node(2).replica().Serves(kShard); }));
  cluster_.Kill(2);
  ASSERT_EQ(cluster_.Hits("backfill.closed"), closed);
  FlipInHeadOn(2, Checksums::kAsTheyWere);
  SpoilOn(3, Account(0));
  Pay(3);
  ASSERT_TRUE(cluster_.RunUntil([&] {
    return ComparisonAt(1).agreement == Agreement::kSplit && ComparisonAt(3).agreement == Agreement::kSplit;
  }));
  cluster_.StartNode(2);
  EXPECT_TRUE(cluster_.RunUntil([&] { return IsOver(1) && IsOver(3); }));
  EXPECT_GE(cluster_.Hits("snapshot.replayed_instead"), 1u);
  EXPECT_EQ(Replaced(3), 1u);
  EXPECT_EQ(Replaced(1), 0u);
}

// Between a wrong state and a right one, who comes back must not take either for the truth.
TEST_F(DigestWatchTest, WhoIsBehindTakesNoStateWhileNobodyKnowsWhoseIsWrong) {
  cluster_.catch_up.snapshot_behind_entries = 20;
  for (uint32_t wrong : {3u, 1u}) {
    const uint32_t right = wrong == 3 ? 1 : 3;
    const uint64_t replaced = Replaced(right);
    AlterOn(wrong, Account(0));
    Start(wrong);
    cluster_.Kill(2);
    Pay(40);
    ASSERT_TRUE(cluster_.RunUntil([&] {
      return ComparisonAt(1).agreement == Agreement::kSplit && ComparisonAt(3).agreement == Agreement::kSplit;
    }));
    cluster_.StartNode(2);
    ASSERT_TRUE(cluster_.RunUntil([&] { return IsOver(1) && IsOver(3); }));
    EXPECT_EQ(Replaced(wrong), 1u);
    EXPECT_EQ(Replaced(right), replaced);
    EXPECT_TRUE(cluster_.RunUntil([&] { return cluster_.Settled(); }));
  }
  EXPECT_GE(cluster_.Hits("repair.state_withheld"), 2u);
}

TEST_F(DigestWatchTest, AWrongStateDoesNotWinByBeingCopied) {
  cluster_.catch_up.snapshot_behind_entries = 20;
  cluster_.Kill(2);
  SpoilOn(3, Account(0));
  Pay(40);
  const int64_t right = cluster_.Balance(1, Account(0));
  cluster_.Kill(1);
  Start(2);
  EXPECT_GE(cluster_.Hits("snapshot.received"), 1u) << "before anybody knew";
  cluster_.StartNode(1);
  cluster_.RunFor(absl::Seconds(10));
  EXPECT_EQ(ComparisonAt(1).agreement, Agreement::kSplit);
  EXPECT_EQ(Replaced(1), 0u);
  EXPECT_EQ(cluster_.Balance(1, Account(0)), right);
}

TEST_F(DigestWatchTest, AStateThatIsNotWhatItClaimsToBeIsTakenByNobody) {
  cluster_.catch_up.snapshot_behind_entries = 20;
  AlterOn(3, Account(2));
  Start(3);
  cluster_.Kill(2);
  for (int i = 0; i < 40; ++i) PayFrom(Account(0), Account(1));  // so that no digest shows it
  const int64_t right = cluster_.Balance(1, Account(2));
  cluster_.Kill(1);
  cluster_.StartNode(2);
  ASSERT_TRUE(cluster_.RunUntil([&] { return cluster_.Hits("snapshot.unsound") > 0; }));
  cluster_.StartNode(1);
  ASSERT_TRUE(cluster_.RunUntil([&] { return cluster_.node(2).Hosts(kShard); }));
  EXPECT_EQ(cluster_.Balance(2, Account(2)), right);
}

TEST_F(DigestWatchTest, QuietShardsAreNotAskedAbout) {
  cluster_.RunFor(absl::Seconds(5));
  uint64_t asked = cluster_.Metric(1, "paxledger_remote_questions_total");
  cluster_.RunFor(absl::Seconds(20));
  EXPECT_EQ(cluster_.Metric(1, "paxledger_remote_questions_total"), asked);
  EXPECT_EQ(ComparisonAt(1).agreement, Agreement::kAgree);
  EXPECT_EQ(ComparisonAt(1).at, cluster_.node(1).machine(kShard).applied());
}

TEST_F(DigestWatchTest, QuietShardsAreNotAskedAboutWhileADataCentreIsDown) {
  cluster_.Kill(2);
  Pay(3);
  cluster_.RunFor(absl::Seconds(5));
  uint64_t asked = cluster_.Metric(1, "paxledger_remote_questions_total");
  cluster_.RunFor(absl::Seconds(20));
  EXPECT_EQ(cluster_.Metric(1, "paxledger_remote_questions_total"), asked);
  EXPECT_EQ(ComparisonAt(1).agreement, Agreement::kAgree);
}

TEST_F(DigestWatchTest, ADivergenceIsOverThoughAThirdIsDown) {
  AlterOn(3, Account(1));
  Start(3);
  Pay(5);
  ASSERT_TRUE(cluster_.RunUntil([&] { return !cluster_.node(3).Hosts(kShard); }, absl::Seconds(3)));
  ASSERT_TRUE(cluster_.RunUntil([&] { return Replaced(3) == 1 && cluster_.node(3).Hosts(kShard); }));
  cluster_.Kill(2);
  Pay(1);
  EXPECT_TRUE(cluster_.RunUntil([&] { return IsOver(3); }, absl::Seconds(20)));
}

// There is no majority to compare with but the one node that is left, and the state that came from it or from its equal.
TEST_F(DigestWatchTest, AHealedStateServesThoughAnotherDataCentreIsDown) {
  cluster_.catch_up.snapshot_behind_entries = 20;
  AlterOn(3, Account(1));
  Start(3);
  Pay(5);
  ASSERT_TRUE(cluster_.RunUntil([&] { return !cluster_.node(3).Hosts(kShard); }, absl::Seconds(3)));
  cluster_.network().Cut(2, 3);  // so that it goes on looking where the states came apart...
  Pay(1);                        // ...and never hears what the second has here
  cluster_.Kill(2);
  cluster_.network().HealAll();
  ASSERT_TRUE(cluster_.RunUntil([&] { return Replaced(3) == 1; }, absl::Seconds(10)));
  ASSERT_FALSE(cluster_.node(3).Hosts(kShard));
  ASSERT_TRUE(cluster_.RunUntil([&] { return cluster_.node(3).Hosts(kShard); }, absl::Seconds(5)));
  EXPECT_GE(cluster_.Hits("digests.trusted_by_those_left"), 1u);
  EXPECT_EQ(cluster_.Level(3, "paxledger_shards_distrusted"), 0);
  EXPECT_TRUE(cluster_.node(3).replica().StateOf(kShard).copied()) << "it is no second witness";
  EXPECT_EQ(cluster_.Balance(3, Account(1)), cluster_.Balance(1, Account(1)));

  // Others may have it too: the second comes back, far behind, and hears the third alone.
  Pay(60);
  cluster_.network().Cut(1, 2);
  cluster_.network().Cut(2, 1);
  cluster_.StartNode(2);
  const LogIndex last = cluster_.node(1).machine(kShard).applied();
  ASSERT_TRUE(cluster_.RunUntil([&] {
    return cluster_.node(2).replica().Serves(kShard) && cluster_.node(2).machine(kShard).applied() >= last;
  }));
  EXPECT_GT(cluster_.Metric(2, "paxledger_snapshot_bytes_total"), 0u);
  cluster_.network().HealAll();
  EXPECT_TRUE(cluster_.RunUntil([&] { return cluster_.Settled() && IsOver(3); }));
}

// A majority found it wrong; that stays true though a restart and an outage leave one against one.
TEST_F(DigestWatchTest, AStateThatIsKnownToBeWrongIsReplacedThoughTheThirdIsDown) {
  AlterOn(3, Account(1));
  Start(3);
  Pay(5);
  ASSERT_TRUE(cluster_.RunUntil([&] { return !cluster_.node(3).Hosts(kShard); }, absl::Seconds(3)));
  cluster_.network().Cut(2, 3);  // so that it goes on looking where the states came apart
  ASSERT_TRUE(cluster_.RunUntil([&] { return KnownToBeWrong(); }, absl::Seconds(2)));
  Kill(3);
  ASSERT_EQ(Replaced(3), 0u);
  cluster_.Kill(2);
  cluster_.network().HealAll();
  Start(3);
  ASSERT_FALSE(cluster_.node(3).Hosts(kShard));
  // Sooner than it would give up asking for a state, and make one from the whole journal.
  ASSERT_TRUE(cluster_.RunUntil([&] { return cluster_.node(3).Hosts(kShard); }, absl::Seconds(9)));
  EXPECT_EQ(Replaced(3), 1u);
  EXPECT_EQ(Replaced(1), 0u);
  EXPECT_EQ(cluster_.Balance(3, Account(1)), cluster_.Balance(1, Account(1)));
}

// Who has just seen, with the one that is gone now, which state is wrong, gives its own.
TEST_F(DigestWatchTest, AWrongStateIsReplacedThoughTheThirdDiesBeforeThat) {
  AlterOn(3, Account(1));
  Start(3);
  Pay(5);
  ASSERT_TRUE(cluster_.RunUntil([&] { return !cluster_.node(3).Hosts(kShard); }, absl::Seconds(3)));
  cluster_.network().Cut(2, 3);  // so that it goes on looking where the states came apart
  ASSERT_TRUE(cluster_.RunUntil([&] { return KnownToBeWrong(); }, absl::Seconds(3)));
  cluster_.Kill(2);
  cluster_.network().HealAll();
  ASSERT_TRUE(cluster_.RunUntil([&] { return cluster_.node(3).Hosts(kShard); }, absl::Seconds(9)));
  EXPECT_EQ(Replaced(1), 0u);
  EXPECT_EQ(cluster_.Balance(3, Account(1)), cluster_.Balance(1, Account(1)));
}

TEST_F(DigestWatchTest, ARestEndsThoughAnotherDataCentreIsDown) {
  GoWrongTwice();
  ASSERT_TRUE(cluster_.RunUntil([&] { return Replaced(3) == 2; }, absl::Seconds(10)));
  cluster_.Kill(2);
  cluster_.RunFor(absl::Seconds(50));
  EXPECT_FALSE(cluster_.node(3).Hosts(kShard));
  EXPECT_TRUE(cluster_.RunUntil([&] { return cluster_.node(3).Hosts(kShard); }, absl::Seconds(20)));
}

/// How all shards compare, asked at a node that hosts half of them.
std::vector<ShardComparison> Survey(ShellCluster& cluster, uint32_t id) {
  std::optional<std::vector<ShardComparison>> answer;
  cluster.node(id).CompareReplicas(Deadline{cluster.clock(id).MonotonicMicros() + 5'000'000},
                                   [&](std::vector<ShardComparison> all) { answer = std::move(all); });
  EXPECT_TRUE(cluster.RunUntil([&] { return answer.has_value(); }));
  return *std::move(answer);
}

TEST(DigestSurvey, ComparesShardsOfOtherNodesAndSaysWhoWasNotHeard) {
  ShellCluster cluster(1, 2);
  for (uint32_t i = 0; i < ShellCluster::kShards; ++i) cluster.Open(AccountOn(ShardId{i}), LimitRule::kNone);
  cluster.RunFor(absl::Seconds(1));  // all replicas have all entries
  for (const ShardComparison& comparison : Survey(cluster, 1)) {
    EXPECT_EQ(comparison.agreement, Agreement::kAgree);
    ASSERT_EQ(comparison.replicas.size(), 3u);
    for (const ReplicaComparison& replica : comparison.replicas) {
      EXPECT_GT(replica.compared_at, LogIndex{});
      EXPECT_FALSE(replica.data_centre.empty());
    }
  }
  cluster.Kill(3);
  cluster.Kill(6);
  cluster.RunFor(absl::Seconds(5));
  for (const ShardComparison& comparison : Survey(cluster, 1)) {
    EXPECT_EQ(comparison.agreement, Agreement::kAgree);
    for (const ReplicaComparison& replica : comparison.replicas)
      EXPECT_EQ(replica.compared_at > LogIndex{},
                replica.replica != ReplicaId{3} && replica.replica != ReplicaId{6});
  }
}

}  // namespace
}  // namespace paxledger
