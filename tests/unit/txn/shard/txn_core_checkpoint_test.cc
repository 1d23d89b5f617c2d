// Checkpoints: a state that was written, lost and replayed is the state that was never lost.

#include <gtest/gtest.h>

#include <map>
#include <set>
#include <string>
#include <vector>

#include "base/mark.h"
#include "base/random.h"
#include "ledger/encoding.h"
#include "tests/unit/txn/shard/test_shard.h"
#include "txn/shard/id_store/id_block.h"
#include "txn/shard/tables/account_cache.h"

namespace paxledger {
namespace {

constexpr uint32_t kShards = 2;
constexpr ShardId kHere{0};

// Commands as they might come in any order, also ones that make no sense.
class RandomCommands {
 public:
  explicit RandomCommands(uint64_t seed) : random_(seed) {
    for (int i = 0; i < 6; ++i) here_.push_back(AccountOn(kHere, kShards, "h" + std::to_string(i) + "-"));
    for (int i = 0; i < 3; ++i)
      there_.push_back(AccountOn(ShardId{1}, kShards, "t" + std::to_string(i) + "-"));
  }
  TxnCommand Next() {
    if (random_.Chance(1, 20))
      return Open(here_[random_.Below(here_.size())], random_.Chance(1, 3) ? Unlimited() : Limited());
    // Few ids, two bodies each: attempts, replays and conflicts are common.
    Transaction body = Body(random_.Below(60), random_.Below(8) == 0 ? 1u : 0u);
    uint32_t attempt = 1 + static_cast<uint32_t>(random_.Below(3));
    bool single = Participants(body, kShards).size() == 1;
    switch (random_.Below(4)) {
      case 0:
        return Resolve(body, kShards, attempt);
      case 1: {
        auto kind = static_cast<DecisionKind>(1 + random_.Below(4));
        return Finish(body, kind, LogTime{1 + static_cast<int64_t>(random_.Below(100'000))}, attempt);
      }
      default:
        if (single) return Execute(body, attempt);
        return Prepare(body, kShards, attempt);
    }
  }
  std::vector<TxnCommand> Entry() {
    std::vector<TxnCommand> commands;
    for (uint64_t n = random_.Below(6); n > 0; --n) commands.push_back(Next());
    return commands;
  }

 private:
  Transaction Body(uint64_t id, uint64_t variant) {
    Random r(id * 2 + variant);
    auto pick = [&](const std::vector<std::string>& from) { return from[r.Below(from.size())]; };
    bool far = r.Chance(2, 3);
    std::string debit = pick(here_);
    std::string credit = far ? pick(there_) : pick(here_);
    if (r.Chance(1, 2)) std::swap(debit, credit);
    return Pay(PlacedTransactionId("id" + std::to_string(id), ShardId{static_cast<uint32_t>(id % 2)}), debit,
               credit, 1 + r.Below(20));
  }
  Random random_;
  std::vector<std::string> here_, there_;
};

void ExpectSame(TestShard& a, TestShard& b) {
  ASSERT_EQ(a.machine->applied(), b.machine->applied());
  EXPECT_EQ(a.machine->digests().state, b.machine->digests().state) << "at " << a.machine->applied().value;
  EXPECT_EQ(a.machine->digests().journal, b.machine->digests().journal);
  EXPECT_EQ(a.machine->clock(), b.machine->clock());
  EXPECT_EQ(a.machine->in_doubt(), b.machine->in_doubt());
}

TEST(Checkpoint, RestartReadsWhatWasWritten) {
  TestShard shard;
  shard.Apply({Open("a", Limited()), Open("w", Unlimited())});
  shard.Say(Execute(Pay("t", "w", "a", 5)));
  DigestsAtIndex before = shard.machine->digests();
  shard.CheckpointNow();
  shard.Crash();
  EXPECT_EQ(shard.machine->applied(), before.index);
  EXPECT_EQ(shard.machine->digests().state, before.state);
  EXPECT_EQ(shard.machine->digests().journal, before.journal);
  EXPECT_EQ(shard.machine->DigestsAt(before.index)->state, before.state);
  EXPECT_EQ(shard.machine->DigestsAt(LogIndex{1}), std::nullopt);
  EXPECT_TRUE(shard.machine->FindAccount({"main", "a"})->totals.credits_posted == 5);
  EXPECT_EQ(shard.Say(Execute(Pay("t", "w", "a", 5))).kind, VoteKind::kFinished);
  EXPECT_TRUE(shard.machine->FindAccount({"main", "a"})->totals.credits_posted == 5);
}

// The crash that skips money if the index of ids is read without regard to what made a row.
TEST(Checkpoint, IdsIngestedForALostCheckpointAreNotSeen) {
  TestShard shard;
  shard.Apply({Open("a", Limited()), Open("w", Unlimited())});
  shard.Say(Execute(Pay("t", "w", "a", 5)));
  shard.CheckpointAllButHead();
  EXPECT_EQ(shard.engine.rows(shard.postings_table()).size(), 2u)
      << "the id and what was posted are there, the accounts are not";
  EXPECT_EQ(shard.engine.rows(Table::kTables).size(), 2u) << "in the id store, also a page and its filter";
  DigestsAtIndex before = shard.machine->digests();
  shard.Crash();
  EXPECT_EQ(shard.machine->applied(), LogIndex{0});
  shard.Replay();
  EXPECT_EQ(shard.machine->digests().state, before.state);
  EXPECT_TRUE(shard.machine->FindAccount({"main", "a"})->totals.credits_posted == 5);
}

TEST(Checkpoint, VersionBeforeALostCheckpointIsStillThere) {
  constexpr ShardId kOther{1};
  TestShard shard(kHere, kShards);
  std::string a = AccountOn(kHere, kShards, "a");
  Transaction body = Pay(PlacedTransactionId("t", kHere), a, AccountOn(kOther, kShards, "b"), 1);
  shard.Apply({Open(a, Unlimited())});
  shard.Say(Prepare(body, kShards));
  shard.Say(Finish(body, DecisionKind::kAborted));
  shard.CheckpointNow();
  shard.Say(Prepare(body, kShards, 2));
  shard.Say(Finish(body, DecisionKind::kCommitted, LogTime{5}, 2));
  shard.CheckpointAllButHead();
  Digest before = shard.machine->digests().state;
  shard.Crash();
  EXPECT_EQ(shard.machine->FindVote(TryOf(body))->finished.kind, DecisionKind::kAborted);
  EXPECT_EQ(shard.machine->FindVote(TryOf(body, 2)), std::nullopt);
  shard.Replay();
  EXPECT_EQ(shard.machine->digests().state, before);
}

TEST(Checkpoint, EachRequestIsAnsweredByOneThatBeganAfterIt) {
  TestShard shard;
  shard.Apply({Open("a", Limited())});
  int done = 0;
  shard.machine->Checkpoint([&] { ++done; });
  shard.Apply({Open("b", Limited())});
  shard.machine->Checkpoint([&] { ++done; });
  EXPECT_EQ(done, 0);
  shard.engine.PumpAll();
  EXPECT_EQ(done, 2);
  shard.Crash();
  EXPECT_EQ(shard.machine->applied(), LogIndex{2});
}

TEST(AccountCache, ForgetsNothingThatIsNewerThanItsRowAndThenFitsIntoItsMemory) {
  constexpr int kAccounts = 3000;
  const auto key = [](int i) { return "main-" + std::to_string(i); };
  Metrics metrics;
  StateMemory memory(size_t{1} << 20, 0, metrics);
  MemoryEngine engine;
  {
    Books books;
    MultisetDigest digest("cluster");
    AccountCache cache(kHere, 0, engine, books, digest, &memory);
    for (int i = 0; i < kAccounts; ++i) {
      Account account;
      account.spec = Limited();
      cache.Create(key(i), account);
    }
    cache.EndEntry();
    EXPECT_EQ(cache.size(), size_t{kAccounts});
    EXPECT_FALSE(memory.accounts.HasRoom(0));
    EngineBatch rows;
    cache.BeginRows(&rows);
    EXPECT_FALSE(cache.AddRows(kAccounts / 2));
    EXPECT_TRUE(cache.AddRows(kAccounts));
    engine.Write(std::move(rows), Durability::kSync, [&cache] { cache.RowsWritten(); });
    engine.PumpAll();
    for (int i = 0; i < 20; ++i) cache.Shrink();
    EXPECT_TRUE(memory.accounts.HasRoom(0));
    EXPECT_LT(cache.size(), size_t{kAccounts});
    for (int i = 0; i < kAccounts; ++i) ASSERT_NE(cache.Find(key(i)), nullptr) << i;
  }
  EXPECT_EQ(memory.accounts.taken(), 0u);
}

// As where a node is stopped while a shard's state is being replaced with a peer's.
TEST(Checkpoint, WhoGaveUpItsRowsWritesNone) {
  TestShard shard;
  shard.Apply({Open(AccountOn(kHere, 1, "a"), Limited())});
  shard.machine->Release([] {});
  shard.engine.PumpAll();
  const auto rows = shard.engine.rows(Table::kState);
  int answered = 0;
  shard.machine->Checkpoint([&] { ++answered; });
  shard.engine.PumpAll();
  EXPECT_EQ(answered, 1);
  EXPECT_EQ(shard.engine.rows(Table::kState), rows);
}

TEST(Checkpoint, MachineMayGoBeforeItIsDone) {
  TestShard shard;
  shard.Apply({Open("a", Limited()), Open("w", Unlimited())});
  shard.Say(Execute(Pay("t", "w", "a", 5)));
  shard.machine->Checkpoint([] { FAIL(); });
  shard.machine.reset();
  shard.engine.PumpAll();
}

TEST(Checkpoint, DamagedRowIsDataLoss) {
  TestShard shard;
  shard.Apply({Open("a", Limited())});
  shard.CheckpointNow();
  for (auto& [key, value] : shard.engine.rows(Table::kState)) {
    if (key[4] == 1) value.pop_back();
  }
  ShardMachine machine({ShardId{0}, 1, "cluster"}, shard.engine, shard);
  EXPECT_EQ(machine.Recover().code(), absl::StatusCode::kDataLoss);
}

TEST(Checkpoint, DamagedRowOfAnAccountInDoubtIsDataLoss) {
  const std::string payer = AccountOn(ShardId{0}, 2, "payer");
  TestShard shard(ShardId{0}, 2);
  shard.Apply({Open(payer, Unlimited())});
  shard.Say(Prepare(Pay("t", payer, AccountOn(ShardId{1}, 2, "payee"), 5), 2));
  ASSERT_EQ(shard.machine->in_doubt(), 1u);
  shard.CheckpointNow();
  for (auto& [key, value] : shard.engine.rows(Table::kState)) {
    if (key.ends_with(payer)) value.pop_back();
  }
  ShardMachine machine({ShardId{0}, 2, "cluster"}, shard.engine, shard);
  EXPECT_EQ(machine.Recover().code(), absl::StatusCode::kDataLoss);
}

TEST(Checkpoint, DamagedRowOfAScheduledTransferIsDataLossWhereTheStartIndexesIt) {
  TestShard shard;
  shard.level = LevelOf(Feature::kTenants) - 1;
  shard.Apply({Open("a", Unlimited()), Open("b", Unlimited())});
  Transaction plan = Pay("rent", "a", "b", 5);
  plan.transfers[0].kind = TransferKind::kPlan;
  plan.transfers[0].extras.Edit().execute_on = Date{3};
  shard.Say(Execute(plan));
  shard.CheckpointNow();
  const std::string prefix = StateRowKey(ShardId{0}, StateRow::kFollowUp, {});
  for (auto& [key, value] : shard.engine.rows(Table::kState)) {
    if (key.starts_with(prefix)) value.resize(2);
  }
  ShardMachine machine({ShardId{0}, 1, "cluster"}, shard.engine, shard);
  EXPECT_EQ(machine.Recover().code(), absl::StatusCode::kDataLoss);
}

TEST(Checkpoint, HoldOrScheduledTransferWithADamagedAccountIsDataLoss) {
  using enum TransferKind;
  for (const auto& [kind, in_doubt] :
       {std::pair{kHold, false}, {kHold, true}, {kPlan, false}, {kPlan, true}}) {
    SCOPED_TRACE(kind == kHold ? "hold" : "scheduled transfer");
    TestShard shard(ShardId{0}, 2);
    shard.level = LevelOf(Feature::kTenants) - 1;  // the start indexes them
    const std::string payer = AccountOn(ShardId{0}, 2, "payer");
    const std::string shop = AccountOn(ShardId{in_doubt ? 1U : 0U}, 2, "shop");
    shard.Apply({Open(payer, Unlimited())});
    if (!in_doubt) shard.Apply({Open(shop, Unlimited())});
    Transaction body = Pay(PlacedTransactionId("open", ShardId{0}), payer, shop, 5);
    body.transfers[0].kind = kind;
    if (kind == kPlan) body.transfers[0].extras.Edit().execute_on = Date{3};
    in_doubt ? shard.Say(Prepare(body, 2)) : shard.Say(Execute(body));
    shard.CheckpointNow();
    int damaged = 0;
    for (auto& [key, value] : shard.engine.rows(Table::kState)) {
      const size_t at = value.rfind(std::string("main") + '\0' + shop);
      if (at == std::string::npos) continue;
      value[at + 4] = '-';
      ++damaged;
    }
    ASSERT_EQ(damaged, 1) << in_doubt;
    ShardMachine machine({ShardId{0}, 2, "cluster"}, shard.engine, shard);
    EXPECT_EQ(machine.Recover().code(), absl::StatusCode::kDataLoss) << in_doubt;
  }
}

// The state digest as docs/formats.md defines it, from the rows of a checkpoint with nothing in doubt.
Digest DigestOfRows(TestShard& shard) {
  MultisetDigest digest("cluster");
  auto add = [&](uint8_t kind, std::string_view key, std::string_view bytes) {
    std::string element;
    ByteWriter out(&element);
    out.U8(kind);
    out.Bytes(key);
    out.Raw(bytes);
    digest.Add(digest.Element(element));
  };
  for (const auto& [key, value] : shard.engine.rows(Table::kState)) {
    if (key[4] != 2) continue;
    ByteReader row(value);  // the account; its chain of postings is in no digest
    ReadAccount(row);
    add(1, key.substr(5), std::string_view(value).substr(0, value.size() - row.remaining()));
  }
  std::map<std::string, std::string> ids;  // the latest entry of each
  for (const auto& [key, value] : shard.engine.rows(Table::kTables)) {
    if (key[4] != 1) continue;
    ByteReader row(value);
    row.U8();
    ids[key.substr(5)] = row.Bytes();
  }
  for (const auto& [key, value] : shard.engine.rows(Table::kHistory)) {
    if (key[4] != 6) continue;
    for (IdBlockReader block(value); block.Next();) ids[std::string(block.key())] = block.now();
  }
  for (const auto& [key, entry] : ids) {
    ByteReader current(entry);
    current.Varint();
    uint64_t records = current.Varint();
    EXPECT_EQ(records, 1u);
    add(3, key, current.Raw(current.remaining()));
  }
  return digest.value();
}

TEST(Checkpoint, StateDigestIsThatOfTheRows) {
  TestShard shard(kHere, kShards);
  std::string a = AccountOn(kHere, kShards, "a");
  Transaction body = Pay(PlacedTransactionId("t", kHere), a, AccountOn(ShardId{1}, kShards, "b"), 1);
  shard.Apply({Open(a, Unlimited())});
  for (uint32_t attempt = 1; attempt <= 3; ++attempt) {
    shard.Say(Prepare(body, kShards, attempt));
    bool last = attempt == 3;
    shard.Say(Finish(body, last ? DecisionKind::kCommitted : DecisionKind::kAborted, LogTime{last ? 5 : 0},
                     attempt));
    if (attempt == 2) shard.CheckpointNow();
    EXPECT_EQ(shard.machine->in_doubt(), 0u);
  }
  shard.CheckpointNow();
  EXPECT_EQ(shard.machine->digests().state, DigestOfRows(shard));
}

// The rows of many accounts are made over several turns, in which entries go on changing them.
void ChangeAccountsDuringACheckpoint(int accounts) {
  constexpr Amount kMoved = 7;
  const auto account = [](int i) { return "a" + std::to_string(i); };
  TestShard shard;
  std::vector<TxnCommand> opened;
  for (int i = 0; i < accounts; ++i) opened.emplace_back(Open(account(i), Unlimited()));
  shard.Apply(opened);
  const DigestsAtIndex then = shard.machine->digests();
  bool done = false;
  shard.machine->Checkpoint([&] { done = true; });
  for (int i = 0; !done; ++i) {
    const std::string id = "t" + std::to_string(i);
    // Of the accounts whose rows are made first and last.
    shard.Say(Execute(Pay(id, account(i), account(accounts - 1 - i), kMoved)));
    ASSERT_TRUE(shard.engine.Pump());
  }
  const DigestsAtIndex before = shard.machine->digests();
  shard.Crash();
  EXPECT_EQ(shard.machine->digests().state, then.state);
  EXPECT_TRUE(shard.CheckRows().ok()) << shard.CheckRows();
  for (int i : {0, 1, accounts - 1}) {
    EXPECT_EQ(shard.machine->FindAccount({"main", account(i)})->totals, Totals()) << account(i);
  }
  shard.Replay();
  EXPECT_EQ(shard.machine->digests().state, before.state);
  EXPECT_EQ(shard.machine->FindAccount({"main", account(0)})->totals.debits_posted, kMoved);
}

TEST(Checkpoint, IsOfOneMomentHoweverManyAccountsItHas) { ChangeAccountsDuringACheckpoint(2500); }

TEST(Checkpoint, IsOfOneMomentHoweverSlowlyItsRowsAreMade) {
  Marks marks(1);
  marks.set_faults_per_thousand(1000);
  Marks::Install(&marks);
  ChangeAccountsDuringACheckpoint(100);
  Marks::Install(nullptr);
  EXPECT_GT(marks.hits().at("txn.rows_made_slowly"), 10U);
}

TEST(Checkpoint, RowsAreTheStateThatTheirHeadNames) {
  size_t in_doubt = 0;
  for (uint64_t seed = 1; seed <= 20; ++seed) {
    SCOPED_TRACE(seed);
    RandomCommands commands(seed);
    TestShard shard(kHere, kShards, 10);
    for (int i = 0; i < 60; ++i) shard.Apply(commands.Entry());
    shard.CheckpointNow();
    in_doubt += shard.machine->in_doubt();
    EXPECT_TRUE(shard.CheckRows().ok()) << shard.CheckRows();
    // They empty the account log, whose records take the place of rows.
    for (int i = 0; i < 4; ++i) shard.CheckpointNow();
    for (auto& [key, value] : shard.engine.rows(Table::kState)) {
      if (key[4] != 2) continue;
      absl::StatusOr<StoredAccount> stored = AccountCache::DecodeRow(value);
      ASSERT_TRUE(stored.ok());
      ++stored->account.totals.credits_posted;
      value.clear();
      ByteWriter out(&value);
      WriteAccount(out, stored->account);
      WritePostingChain(out, stored->chain);
      break;
    }
    EXPECT_EQ(shard.CheckRows().code(), absl::StatusCode::kDataLoss);
  }
  EXPECT_GT(in_doubt, 0u);
}

// Random entries; one shard never restarts, another has small caches, checkpoints often, and is killed at any
// step.
TEST(Checkpoint, KilledAtAnyStepItBecomesTheSame) {
  for (uint64_t seed = 1; seed <= 60; ++seed) {
    SCOPED_TRACE(seed);
    Random random(seed);
    RandomCommands commands(seed);
    TestShard steady(kHere, kShards);
    TestShard killed(kHere, kShards, 10, 2);
    for (int i = 0; i < 250; ++i) {
      std::vector<TxnCommand> entry = commands.Entry();
      auto stamp = static_cast<int64_t>(random.Below(1'000'000));
      steady.Apply(entry, stamp);
      killed.Apply(entry, stamp);
      if (random.Chance(1, 2)) killed.engine.Pump();
      if (random.Chance(1, 12)) {
        killed.Crash();
        killed.Replay();
      }
      ExpectSame(steady, killed);
      if (testing::Test::HasFailure()) return;
    }
    killed.engine.PumpAll();
    std::vector<AccountRow> rows = steady.machine->ListAccounts("main", "", "", 100);
    std::vector<AccountRow> others = killed.machine->ListAccounts("main", "", "", 100);
    ASSERT_EQ(rows.size(), others.size());
    for (size_t i = 0; i < rows.size(); ++i) EXPECT_EQ(rows[i].account.totals, others[i].account.totals);
  }
}

}  // namespace
}  // namespace paxledger
