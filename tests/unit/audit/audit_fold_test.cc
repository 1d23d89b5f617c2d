// The auditor's fold over journals of real machines: sound ones pass, and each planted fault is found and named.
#include <gtest/gtest.h>
#include <rocksdb/perf_context.h>
#include <rocksdb/perf_level.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "audit/fold/findings.h"
#include "audit/fold/scratch.h"
#include "audit/proof/signing.h"
#include "tests/unit/audit/audit_world.h"
#include "txn/shard/state/entry_row.h"

namespace paxledger {
namespace {

Transaction FollowUp(std::string id, TransferKind kind, std::string of, const Transaction& original) {
  Transaction body = original;
  body.id = std::move(id);
  Transfer& transfer = body.transfers.front();
  transfer.id = body.id;
  transfer.kind = kind;
  transfer.of = std::move(of);
  transfer.timeout_us = 0;
  if (kind == TransferKind::kReverse) {
    std::swap(transfer.debit_account, transfer.credit_account);
  } else {
    transfer.amount = 0;
  }
  return body;
}

Transaction Hold(std::string id, std::string debit, std::string credit, Amount amount) {
  Transaction body = Pay(std::move(id), std::move(debit), std::move(credit), amount);
  body.transfers.front().kind = TransferKind::kHold;
  return body;
}

/// Of each kind of transfer one, within a shard and across.
void LiveALittle(World& world) {
  for (const std::string& to : {world.bob, world.world}) {
    const std::string stem = "to-" + to;
    const Transaction pay = Pay(stem, world.alice, to, 10);
    const Transaction hold = Hold(stem + "-hold", world.alice, to, 20);
    world.MustCommit(pay);
    world.MustCommit(FollowUp(stem + "-back", TransferKind::kReverse, pay.id, pay));
    world.MustCommit(hold);
    Transaction part = FollowUp(stem + "-part", TransferKind::kPost, hold.id, hold);
    part.transfers.front().amount = 5;
    part.transfers.front().keeps_rest = true;
    world.MustCommit(part);
    world.MustCommit(FollowUp(stem + "-rest", TransferKind::kPost, hold.id, hold));
    const Transaction given_up = Hold(stem + "-hold-2", world.alice, to, 30);
    world.MustCommit(given_up);
    world.MustCommit(FollowUp(stem + "-void", TransferKind::kVoid, given_up.id, given_up));
    Transaction most = Pay(stem + "-most", world.alice, to, 1'000'000);
    most.transfers.front().amount_mode = AmountMode::kUpTo;
    world.MustCommit(most);
    world.MustCommit(Pay(stem + "-again", world.world, world.alice, 500));
    EXPECT_EQ(world.Run(Pay(stem + "-too-much", world.alice, to, 501)).kind, DecisionKind::kRefused);
  }
}

TEST(AuditFold, SoundBooksPass) {
  World world;
  LiveALittle(world);
  // One transaction is under way.
  world.VoteOn(Pay("late", world.alice, world.bob, 1));
  AuditedBooks books(world.shards);
  const audit::AuditReport report = books.Audit();
  EXPECT_EQ(report.verdict, audit::Verdict::kPass) << Text(report);
  EXPECT_EQ(report.shards.size(), kShards);
  EXPECT_EQ(report.shards[0].until, LogIndex{books.books[0].entries.size()});
  ASSERT_EQ(report.assets.size(), 1u);
  EXPECT_EQ(report.assets.front().accounts, 3u);
  EXPECT_TRUE(report.assets.front().debits_posted == report.assets.front().credits_posted);
  EXPECT_FALSE(report.flows.empty());
  ASSERT_FALSE(report.largest.empty());
  EXPECT_EQ(audit::AmountText(report.largest.front().amount), "1000");
  ASSERT_EQ(report.in_flight.size(), 1u);
  EXPECT_EQ(report.in_flight.front().id, "late");
  EXPECT_EQ(report.in_flight.front().waiting_for, (std::vector<ShardId>{kOne, kTwo}));
}

TEST(AuditFold, KeepsReferencesInACheckpoint) {
  World world;
  Transaction largest = Pay("largest", world.world, world.alice, 1'000'000);
  largest.transfers.front().reference = "invoice 7";
  world.MustCommit(largest);
  IdsInMemory ids;
  std::string saved;
  const audit::AuditReport first = AuditedBooks(world.shards).Continue(ids, &saved);
  ASSERT_FALSE(first.largest.empty());
  EXPECT_EQ(first.largest.front().reference, "invoice 7");

  EXPECT_EQ(AuditedBooks(world.shards).Continue(ids, &saved).largest.at(0).reference, "invoice 7");
}

TEST(AuditFold, WhatComesTooLateIsNotInFlight) {
  World world;
  const Transaction given_up = Pay("given-up", world.alice, world.bob, 1);
  world.VoteOn(given_up);
  for (ShardId shard : Participants(given_up, kShards))
    world.shards[shard.value]->Say(Finish(given_up, DecisionKind::kAborted), world.Now());
  world.PrepareAgain(given_up);
  const Transaction paid = Pay("paid", world.alice, world.bob, 1);
  world.MustCommit(paid);
  world.PrepareAgain(paid);
  const Transaction refused = Pay(PlacedTransactionId("refused", kOne), world.alice, world.alice, 1);
  EXPECT_EQ(world.Run(refused).kind, DecisionKind::kRefused);
  world.shards[0]->Say(Resolve(refused, kShards), world.Now());
  const audit::AuditReport report = AuditedBooks(world.shards).Audit();
  EXPECT_EQ(report.verdict, audit::Verdict::kPass) << Text(report);
  EXPECT_TRUE(report.in_flight.empty()) << report.in_flight.front().id;
}

TEST(AuditFold, AVoteThatNobodyFinishesIsFound) {
  World world;
  world.VoteOn(Pay("forgotten", world.alice, world.bob, 1));
  world.PassAnHour(kTwo);
  const audit::AuditReport report = AuditedBooks(world.shards).Audit();
  EXPECT_EQ(report.verdict, audit::Verdict::kFail);
  ASSERT_TRUE(Names(report, audit::Check::kTransactionsFinish)) << Text(report);
  EXPECT_EQ(report.findings.front().ids, std::vector<std::string>{"main/forgotten"});
  ASSERT_EQ(report.in_flight.size(), 1u);
  EXPECT_GT(report.in_flight.front().age_us, 3'000'000'000);
  // The other shard may only be behind.
  EXPECT_EQ(report.not_checked.size(), 1u) << Text(report);
}

TEST(AuditFold, AReversalMayBeFinishedBeforeItsOriginal) {
  World world;
  const Transaction pay = Pay("pay", world.alice, world.bob, 10);
  const Decision decision = world.VoteOn(pay);
  world.shards[1]->Say(FinishCommand{TryOf(pay), decision}, world.Now());
  world.MustCommit(FollowUp("back", TransferKind::kReverse, pay.id, pay));
  world.shards[0]->Say(FinishCommand{TryOf(pay), decision}, world.Now());
  const audit::AuditReport report = AuditedBooks(world.shards).Audit();
  EXPECT_EQ(report.verdict, audit::Verdict::kPass) << Text(report);
}

TEST(AuditFold, WhatIsFinishedOnOneSideIsInFlight) {
  World world;
  const Transaction late = Pay("late", world.alice, world.bob, 1);
  world.shards[0]->Say(FinishCommand{TryOf(late), world.VoteOn(late)}, world.Now());
  const audit::AuditReport report = AuditedBooks(world.shards).Audit();
  EXPECT_EQ(report.verdict, audit::Verdict::kPass) << Text(report);
  ASSERT_EQ(report.in_flight.size(), 1u);
  EXPECT_EQ(report.in_flight.front().id, "late");
  EXPECT_EQ(report.in_flight.front().waiting_for, std::vector<ShardId>{kTwo});
}

TEST(AuditFold, GoesOnWhereItEnded) {
  World world;
  LiveALittle(world);
  const Transaction hold = Hold("kept", world.alice, world.bob, 3);
  world.MustCommit(hold);
  const Transaction late = Pay("late", world.alice, world.bob, 1);
  const Decision decision = world.VoteOn(late);
  world.shards[0]->Say(FinishCommand{TryOf(late), decision}, world.Now());
  IdsInMemory ids;
  std::string saved;
  const audit::AuditReport first = AuditedBooks(world.shards).Continue(ids, &saved);
  ASSERT_EQ(first.verdict, audit::Verdict::kPass) << Text(first);
  // What was open is closed now.
  world.shards[1]->Say(FinishCommand{TryOf(late), decision}, world.Now());
  world.MustCommit(FollowUp("posted", TransferKind::kPost, hold.id, hold));
  AuditedBooks books(world.shards);
  const audit::AuditReport second = books.Continue(ids, &saved);
  EXPECT_EQ(second.verdict, audit::Verdict::kPass) << Text(second);
  EXPECT_EQ(second.shards[0].from, Next(first.shards[0].until));
  EXPECT_TRUE(second.in_flight.empty());
  const audit::AuditReport whole = books.Audit();
  EXPECT_EQ(second.shards[0].transfers, whole.shards[0].transfers);
  EXPECT_EQ(second.flows.size(), whole.flows.size());
  // Damage is noticed, or at least changes nothing but figures.
  for (size_t n = 0; n < saved.size(); n += 7) {
    audit::Auditor cut(books, ids, nullptr);
    EXPECT_FALSE(n > 0 && cut.Run(saved.substr(0, n)).ok()) << n;
  }
}

TEST(AuditFold, KeepsAsMuchOfManyTransfersAsOfFew) {
  World world;
  const auto kept_after = [&](int transfers) {
    for (int i = 0; i < transfers; ++i) {
      const std::string id = std::to_string(world.Now());
      world.MustCommit(Pay("there-" + id, world.alice, world.bob, 1));
      world.MustCommit(Pay("back-" + id, world.bob, world.alice, 1));
      world.MustCommit(FollowUp("undone-" + id, TransferKind::kReverse, "back-" + id,
                                Pay("back-" + id, world.bob, world.alice, 1)));
      world.MustCommit(Pay("again-" + id, world.bob, world.alice, 1));
    }
    IdsInMemory ids;
    std::string saved;
    EXPECT_EQ(AuditedBooks(world.shards).Continue(ids, &saved).verdict, audit::Verdict::kPass);
    return saved.size();
  };
  const size_t of_few = kept_after(50);
  EXPECT_LT(kept_after(500), of_few + 50) << "numbers get longer, and nothing else";
}

class ScratchTest : public testing::Test {
 protected:
  ScratchTest() {
    std::filesystem::remove_all(folder);
    std::filesystem::create_directories(folder);
    key = audit::SigningKey::ReadOrMake(key_path);
  }
  ~ScratchTest() override { std::filesystem::remove_all(folder); }
  std::unique_ptr<audit::Scratch> Open() {
    absl::StatusOr<std::unique_ptr<audit::Scratch>> scratch = audit::Scratch::Open(folder, *key);
    EXPECT_TRUE(scratch.ok()) << scratch.status();
    return *std::move(scratch);
  }
  const std::string folder = testing::TempDir() + "/audit-scratch-" + std::to_string(getpid());
  const std::string key_path = folder + "/signing.key";
  absl::StatusOr<audit::SigningKey> key = absl::UnknownError("");
};

TEST_F(ScratchTest, BelievesOnlyAuditsThatSavedAndSigned) {
  const audit::IdFate fate{audit::IdFate::Kind::kCommitted, 7, 9};
  {
    std::unique_ptr<audit::Scratch> scratch = Open();
    EXPECT_EQ(scratch->saved(), "");
    scratch->Put("kept", fate);
    EXPECT_EQ(scratch->Find("kept"), fate);
    ASSERT_TRUE(scratch->Save("fold").ok());
  }
  {
    std::unique_ptr<audit::Scratch> scratch = Open();
    scratch->Put("lost", fate);
  }
  {
    std::unique_ptr<audit::Scratch> scratch = Open();
    EXPECT_EQ(scratch->saved(), "fold");
    EXPECT_EQ(scratch->Find("kept"), fate);
    EXPECT_EQ(scratch->Find("lost"), std::nullopt);
    scratch->Put("lost", fate);
    EXPECT_EQ(scratch->Find("lost"), fate);
  }
  const absl::StatusOr<audit::SigningKey> other = audit::SigningKey::ReadOrMake(key_path + ".2");
  ASSERT_TRUE(other.ok());
  EXPECT_EQ(audit::Scratch::Open(folder, *other).status().code(), absl::StatusCode::kDataLoss);
  EXPECT_TRUE(audit::Scratch::Open(folder, *audit::SigningKey::ReadOrMake(key_path)).ok()) << "the same key";
  const std::string path = folder + "/checkpoint";
  const auto size = static_cast<std::streamoff>(std::filesystem::file_size(path));
  for (std::streamoff at = 0; at < size; at += 5) {
    std::fstream file(path, std::ios::in | std::ios::out | std::ios::binary);
    file.seekg(at);
    const char byte = static_cast<char>(file.get());
    file.seekp(at).put(static_cast<char>(byte ^ 1)).flush();
    EXPECT_EQ(audit::Scratch::Open(folder, *key).status().code(), absl::StatusCode::kDataLoss) << at;
    file.seekp(at).put(byte);
  }
}

TEST_F(ScratchTest, LookupsDoNotReopenFiles) {
  constexpr int kFiles = 40;
  const auto id = [](int file) { return "id-" + std::to_string(100 + file); };
  std::unique_ptr<audit::Scratch> scratch = Open();
  // Each save writes a file. Their keys do not overlap, so no compaction merges them.
  for (int file = 0; file < kFiles; ++file) {
    scratch->Put(id(file), {});
    ASSERT_TRUE(scratch->Save("state").ok());
  }
  const auto blocks_read = [&] {
    rocksdb::get_perf_context()->Reset();
    for (int file = 0; file < kFiles; ++file) EXPECT_TRUE(scratch->Find(id(file)).has_value());
    return rocksdb::get_perf_context()->block_read_count;
  };
  rocksdb::SetPerfLevel(rocksdb::PerfLevel::kEnableCount);
  EXPECT_GT(blocks_read(), 0U);
  EXPECT_EQ(blocks_read(), 0U);
}

TEST_F(ScratchTest, AnAuditThatIsNotSavedChangesNothingForTheNext) {
  World world;
  const Transaction pay = Pay("pay", world.alice, world.bob, 10);
  world.MustCommit(pay);
  auto audit = [&](audit::Scratch& scratch) {
    std::string saved = scratch.saved();
    const audit::AuditReport report = AuditedBooks(world.shards).Continue(scratch, &saved);
    EXPECT_EQ(report.verdict, audit::Verdict::kPass) << Text(report);
    return saved;
  };
  {
    std::unique_ptr<audit::Scratch> scratch = Open();
    ASSERT_TRUE(scratch->Save(audit(*scratch)).ok());
  }
  world.MustCommit(FollowUp("back", TransferKind::kReverse, pay.id, pay));
  for (ShardId shard : {kOne, kTwo}) world.PassAnHour(shard);
  audit(*Open());
  audit(*Open());
}

// --- planted faults -------------------------------------------------------------------------------------------------

/// The books of a world that lived a little, and the means to lie about them.
struct Forgery {
  World& world;
  AuditedBooks& books;

  /// Adds an entry, and what the replica would say that it did.
  void Append(ShardId shard, const TxnCommand& command, const EntryRow& row) {
    AuditedBooks::Book& book = books.books[shard.value];
    const std::string encoded = EncodeCommand(MachineId::kTxn, EncodeTxnCommand(command));
    book.clock = LogTime{book.clock.value + 1000};
    book.entries.push_back({EncodeEnvelope(Owner{}, book.clock.value, {encoded}, {}, TestLevel()),
                            EncodeEntryRow(LogIndex{book.entries.size() + 1}, row)});
    books.Rehash();
  }
  void PassAnHour(ShardId shard) {
    AuditedBooks::Book& book = books.books[shard.value];
    book.clock = LogTime{book.clock.value + 3'600'000'000};
    book.entries.push_back({EncodeEnvelope(Owner{}, book.clock.value, {}, {}, TestLevel()), ""});
    books.Rehash();
  }
  /// Within shard one, as if it had been committed.
  void AppendCommitted(const Transaction& body) {
    const AuditedBooks::Book& book = books.books[0];
    EntryRow row;
    row.transactions = {{body.id, LogTime{book.clock.value + 1000}, LogIndex{book.entries.size() + 1},
                         world.shards[0]->first_command()}};
    Append(kOne, Execute(body), row);
  }
  /// The last Finish of `id` in the shard decides otherwise.
  void Redecide(ShardId shard, std::string_view id, const std::function<void(FinishCommand&)>& change) {
    std::vector<AuditedBooks::Entry>& entries = books.books[shard.value].entries;
    for (size_t i = entries.size(); i-- > 0;) {
      absl::StatusOr<Envelope> entry = DecodeEnvelope(entries[i].value);
      if (entry->commands.empty() || entry->commands.back().machine != MachineId::kTxn) continue;
      absl::StatusOr<TxnCommand> command = DecodeTxnCommand(entry->commands.back().bytes);
      auto* finish = std::get_if<FinishCommand>(&*command);
      if (finish == nullptr || finish->of.key.id != id) continue;
      change(*finish);
      const std::string encoded = EncodeCommand(MachineId::kTxn, EncodeTxnCommand(*command));
      entries[i].value = EncodeEnvelope(entry->owner, entry->stamp_us, {encoded}, {}, entry->level);
      return books.Rehash();
    }
    Check(false, "the transaction was finished");
  }
};

struct Fault {
  const char* name;
  audit::Check found_by;
  std::function<void(Forgery&)> plant;
};

const std::string& CrossingId(const Forgery& f) {
  static std::string id;
  id = "to-" + f.world.bob;
  return id;
}

/// In the journals.
const std::vector<Fault>& RewrittenHistory() {
  using audit::Check;
  static const std::vector<Fault> kFaults = {
      {"AByteOfAValueIsChanged", Check::kJournalWhole,
       [](Forgery& f) { f.books.books[0].entries[5].value[3] ^= 1; }},
      {"AnEntryIsDropped", Check::kJournalWhole,
       [](Forgery& f) { f.books.books[0].entries.erase(f.books.books[0].entries.begin() + 6); }},
      {"TwoEntriesAreSwapped", Check::kJournalWhole,
       [](Forgery& f) { std::swap(f.books.books[0].entries[6], f.books.books[0].entries[7]); }},
      {"TheLastEntryIsCutOff", Check::kJournalWhole, [](Forgery& f) { f.books.books[1].entries.pop_back(); }},
      {"ABodyIsRewrittenAndRehashed", Check::kJournalWhole,
       [](Forgery& f) {
         // The amount of the first transfer, in the journal alone.
         std::string& value = f.books.books[0].entries[2].value;
         const size_t id = value.find("fund-alice");
         paxledger::Check(id != std::string::npos, "it is there");
         const size_t amount = value.find("\x02\xe8\x03", id);
         paxledger::Check(amount != std::string::npos, "1000");
         value[amount + 1] = '\xe7';
         f.books.Rehash();
       }},
      {"HalfATransactionIsNeverFinished", Check::kTransactionsFinish,
       [](Forgery& f) {
         f.Redecide(kTwo, CrossingId(f), [](FinishCommand& finish) {
           finish.of.key.id = "another";
           finish.of.digest = Digest{};
           finish.decision = {};
         });
         f.PassAnHour(kTwo);
       }},
      {"ParticipantsDecideDifferently", Check::kOutcomesAgree,
       [](Forgery& f) {
         f.Redecide(kTwo, CrossingId(f), [](FinishCommand& finish) { finish.decision = {}; });
       }},
      {"ParticipantsCommitAtDifferentTimes", Check::kOutcomesAgree,
       [](Forgery& f) {
         f.Redecide(kTwo, CrossingId(f), [](FinishCommand& finish) { ++finish.decision.committed_at.value; });
       }},
      {"ATransactionIsCommittedBeforeItsVotes", Check::kTimeMonotonic,
       [](Forgery& f) {
         for (ShardId shard : {kOne, kTwo})
           f.Redecide(shard, CrossingId(f),
                      [](FinishCommand& finish) { finish.decision.committed_at.value -= 5000; });
       }},
  };
  return kFaults;
}

/// Committed by a shard that should have refused it.
const std::vector<Fault>& FalseCommits() {
  using audit::Check;
  static const std::vector<Fault> kFaults = {
      {"AnIdIsCommittedTwice", Check::kIdsUnique,
       [](Forgery& f) { f.AppendCommitted(Pay("fund-alice", f.world.world, f.world.alice, 1000)); }},
      {"AnIdIsCommittedWithTwoBodies", Check::kIdsUnique,
       [](Forgery& f) { f.AppendCommitted(Pay("fund-alice", f.world.world, f.world.alice, 7)); }},
      {"ALimitIsCrossed", Check::kLimitsHold,
       [](Forgery& f) { f.AppendCommitted(Pay("greedy", f.world.alice, f.world.world, 1'000'000)); }},
      {"AHoldIsPostedTwice", Check::kHoldsResolvedOnce,
       [](Forgery& f) {
         const std::string hold = "to-" + f.world.world + "-hold";
         f.AppendCommitted(
             FollowUp("once-more", TransferKind::kPost, hold, Hold(hold, f.world.alice, f.world.world, 20)));
       }},
      {"ATransferIsReversedTwice", Check::kHoldsResolvedOnce,
       [](Forgery& f) {
         const std::string pay = "to-" + f.world.world;
         f.AppendCommitted(
             FollowUp("back-again", TransferKind::kReverse, pay, Pay(pay, f.world.alice, f.world.world, 10)));
       }},
      {"MoreIsReversedThanWasMoved", Check::kHoldsResolvedOnce,
       [](Forgery& f) {
         const std::string pay = "to-" + f.world.world + "-again";
         f.AppendCommitted(FollowUp("too-much-back", TransferKind::kReverse, pay,
                                    Pay(pay, f.world.world, f.world.alice, 501)));
       }},
      {"ATransferIsReversedThatNeverWas", Check::kHoldsResolvedOnce,
       [](Forgery& f) {
         f.AppendCommitted(FollowUp("out-of-thin-air", TransferKind::kReverse, "none",
                                    Pay("none", f.world.world, f.world.alice, 1)));
         f.PassAnHour(kOne);
       }},
      {"AShardCarriesOutAloneWhatConcernsTwo", Check::kOutcomesAgree,
       [](Forgery& f) { f.AppendCommitted(Pay("alone", f.world.alice, f.world.bob, 1)); }},
      {"AShardBooksWhatTheOtherNeverHearsOf", Check::kClearingPairs,
       [](Forgery& f) {
         f.AppendCommitted(Pay("alone", f.world.alice, f.world.bob, 1));
         // Its accounts are what its journal adds up to.
         f.books.AccountOf(kOne, f.world.alice).account.totals.debits_posted += 1;
         f.books.AccountOf(kOne, "clearing:1:USD/2").account.totals.credits_posted += 1;
       }},
      {"AShardCarriesOutWhoseHomeIsAnother", Check::kOutcomesAgree,
       [](Forgery& f) {
         f.AppendCommitted(Pay(PlacedTransactionId("stray", kTwo), f.world.alice, f.world.world, 1));
       }},
  };
  return kFaults;
}

/// In what the replica makes of its journal.
const std::vector<Fault>& FalseClaims() {
  using audit::Check;
  static const std::vector<Fault> kFaults = {
      {"TheClockOfTheReplicaIsBehindItsJournal", Check::kTimeMonotonic,
       [](Forgery& f) { f.books.books[0].clock.value -= 1; }},
      {"TotalsAreAltered", Check::kTotalsEqualFold,
       [](Forgery& f) { f.books.AccountOf(kOne, f.world.alice).account.totals.credits_posted += 1; }},
      {"ALimitIsAltered", Check::kTotalsEqualFold,
       [](Forgery& f) { f.books.AccountOf(kOne, f.world.alice).account.spec.overdraft += 1; }},
      {"AnAccountIsInvented", Check::kTotalsEqualFold,
       [](Forgery& f) {
         f.books.books[0].accounts.push_back(f.books.books[0].accounts.back());
         f.books.books[0].accounts.back().key.id += "x";
       }},
      {"ClearingIsNotPaired", Check::kClearingPairs,
       [](Forgery& f) { f.books.AccountOf(kTwo, "clearing:0:USD/2").account.totals.debits_posted += 1; }},
      {"ALineIsPostedToOneSideWithAnotherAmount", Check::kTransactionsBalance,
       [](Forgery& f) {
         for (AuditedBooks::Entry& entry : f.books.books[0].entries) {
           const LogIndex index{static_cast<uint64_t>(&entry - f.books.books[0].entries.data()) + 1};
           if (entry.row.empty()) continue;
           absl::StatusOr<EntryRow> row = DecodeEntryRow(index, entry.row);
           if (row->postings.empty()) continue;
           row->postings.front().amount += 1;
           entry.row = EncodeEntryRow(index, *row);
           return;
         }
       }},
  };
  return kFaults;
}

class PlantedFaults : public testing::TestWithParam<Fault> {};
std::string NameOf(const testing::TestParamInfo<Fault>& info) { return info.param.name; }
INSTANTIATE_TEST_SUITE_P(RewrittenHistory, PlantedFaults, testing::ValuesIn(RewrittenHistory()), NameOf);
INSTANTIATE_TEST_SUITE_P(FalseCommits, PlantedFaults, testing::ValuesIn(FalseCommits()), NameOf);
INSTANTIATE_TEST_SUITE_P(FalseClaims, PlantedFaults, testing::ValuesIn(FalseClaims()), NameOf);

TEST_P(PlantedFaults, IsFoundAndNamed) {
  World world;
  LiveALittle(world);
  AuditedBooks books(world.shards);
  Forgery forgery{world, books};
  GetParam().plant(forgery);
  const audit::AuditReport report = books.Audit();
  EXPECT_EQ(report.verdict, audit::Verdict::kFail) << Text(report);
  EXPECT_TRUE(Names(report, GetParam().found_by)) << Text(report);
}

}  // namespace
}  // namespace paxledger
