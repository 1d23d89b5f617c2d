// The auditor's fold over refunds in parts, plans, closed periods and limits on spending. Real machines write sound journals; a fault is
// made by writing other words into one, which move the same money.
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "absl/strings/str_cat.h"
#include "audit/fold/saved.h"
#include "audit/fold/scratch.h"
#include "audit/proof/signing.h"
#include "tests/unit/audit/forged_books.h"
#include "txn/shard/tables/closed_period.h"

namespace paxledger {
namespace {

constexpr int64_t kHourUs = 3'600'000'000;

Transaction With(Transaction body, const std::function<void(Transfer&, TransferExtras&)>& edit) {
  edit(body.transfers.front(), body.transfers.front().extras.Edit());
  return body;
}

/// What moves `amount` the other way, and follows nothing up.
Transaction Back(std::string id, const Transaction& payment, Amount amount) {
  const Transfer& paid = payment.transfers.front();
  return Pay(std::move(id), paid.credit_account, paid.debit_account, amount);
}

Transaction Whole(std::string id, const Transaction& payment) {
  return With(Back(std::move(id), payment, payment.transfers.front().amount),
              [&](Transfer& transfer, TransferExtras&) {
                transfer.kind = TransferKind::kReverse;
                transfer.of = payment.id;
              });
}

/// 0: the rest.
Transaction Part(std::string id, const Transaction& payment, Amount amount) {
  return With(Whole(std::move(id), payment), [&](Transfer& transfer, TransferExtras& extras) {
    extras.paid = std::exchange(transfer.amount, amount);
  });
}

Transaction Plan(Transaction body, int32_t day) {
  return With(std::move(body), [&](Transfer& transfer, TransferExtras& extras) {
    transfer.kind = TransferKind::kPlan;
    extras.execute_on = Date{day};
  });
}

Transaction CarryingOut(Transaction body, const std::string& plan, uint32_t number = 1) {
  return With(std::move(body), [&](Transfer&, TransferExtras& extras) {
    extras.plan = plan;
    extras.plan_try = number;
  });
}

/// Of a plan or a hold.
Transaction GivingUp(std::string id, const Transaction& original) {
  const Transfer& first = original.transfers.front();
  return With(Pay(std::move(id), first.debit_account, first.credit_account, 0), [&](Transfer& transfer,
                                                                                    TransferExtras&) {
    transfer.kind = first.kind == TransferKind::kPlan ? TransferKind::kCancel : TransferKind::kVoid;
    transfer.of = original.id;
  });
}

Transaction Held(Transaction body) {
  body.transfers.front().kind = TransferKind::kHold;
  return body;
}

Transaction Dated(Transaction body, int32_t day) {
  return With(std::move(body), [&](Transfer&, TransferExtras& extras) { extras.effective_on = Date{day}; });
}

/// A ledger whose days last an hour.
class AuditCorrections : public testing::Test {
 protected:
  AuditCorrections() {
    rules.calendar.day_us = kHourUs;
    SetRules();
  }
  /// The next version, in all shards; returns when the last one took it.
  LogTime SetRules() {
    ++rules.version;
    for (const auto& shard : world.shards) shard->Apply({SetRulesCommand{"main", rules}}, world.Now());
    return world.shards.back()->machine->clock();
  }
  void NextDay() { world.PassAnHour(kOne); }
  void Limit(const std::string& id, SpendingLimits limits,
             std::optional<SpendingOrigin> base = std::nullopt) {
    const Account& account = *world.shards[0]->machine->FindAccount({"main", id});
    AccountSettings settings = SettingsOf(account);
    settings.extras.Edit().spending = limits;
    world.shards[0]->Apply({ChangeAccountCommand{{"main", id}, account.version, settings, {}, base}},
                           world.Now());
    ASSERT_EQ(world.shards[0]->changed.back().status, ChangeStatus::kDone);
  }
  /// To bob.
  Transaction Spend(std::string id, Amount amount) const {
    return Pay(std::move(id), world.alice, world.bob, amount);
  }

  AuditedBooks Forged(const Transaction& forged) { return ForgedBooks(world, {forged}); }
  /// As if alice had always had these.
  AuditedBooks Stricter(SpendingLimits limits) {
    AuditedBooks books(world.shards);
    RewriteCommands(&books, [&](TxnCommand& command) {
      if (auto* change = std::get_if<ChangeAccountCommand>(&command))
        change->settings.extras.Edit().spending = limits;
    });
    books.AccountOf(kOne, world.alice).account.spec.extras.Edit().spending = limits;
    return books;
  }

  /// From the beginning, and from where the last call ended.
  void ExpectSound() {
    AuditedBooks books(world.shards);
    for (const audit::AuditReport& report : {books.Audit(), books.Continue(ids, &saved)})
      EXPECT_EQ(report.verdict, audit::Verdict::kPass) << Text(report);
  }
  static void ExpectFinding(AuditedBooks books, const std::string& words) {
    const audit::AuditReport report = books.Audit();
    ASSERT_FALSE(report.findings.empty()) << words;
    for (const audit::Finding& finding : report.findings)
      EXPECT_NE(finding.text.find(words), std::string::npos) << Text(report);
  }

  World world;
  LedgerRules rules;
  IdsInMemory ids;
  std::string saved;
};

// --- refunds --------------------------------------------------------------------------------------------------------

TEST_F(AuditCorrections, PassesRefundsInParts) {
  for (const std::string& to : {world.bob, world.world}) {
    const Transaction pay = Pay("to-" + to, world.alice, to, 100);
    const Transaction other = Pay("other-" + to, world.alice, to, 5);
    world.MustCommit(pay);
    world.MustCommit(other);
    for (int i = 0; i < 11; ++i) world.MustCommit(Part(absl::StrCat(pay.id, "-", i), pay, 3));
    ExpectSound();
    Transaction both = Part("both-" + to, pay, 7);
    both.transfers.push_back(Part(both.id, other, 5).transfers.front());
    for (size_t i = 0; i < 2; ++i) both.transfers[i].id = absl::StrCat(both.id, "~", i);
    world.MustCommit(both);
    EXPECT_TRUE(world.Run(Part("much-" + to, pay, 61)).figures.any());
    world.MustCommit(Part("rest-" + to, pay, 0));
    ExpectSound();
  }
}

TEST_F(AuditCorrections, FindsRefundsThatThePaymentDoesNotBear) {
  const Transaction pay = Spend("pay", 100);
  world.MustCommit(pay);
  for (int i = 0; i < 6; ++i) world.MustCommit(Part(absl::StrCat("part-", i), pay, 10));
  world.MustCommit(Back("41", pay, 41));
  world.MustCommit(Back("100", pay, 100));
  ExpectFinding(Forged(Part("41", pay, 41)), "refunded than was paid");
  ExpectFinding(Forged(Part("41", Spend("pay", 200), 41)), "different amount");
  ExpectFinding(Forged(Whole("100", pay)), "refunded in part too");
}

TEST_F(AuditCorrections, FindsAPartOfOtherAccountsOrBesideAReversal) {
  const Transaction pay = Spend("pay", 100);
  const Transaction other = Pay("pay", world.world, world.bob, 100);
  world.MustCommit(pay);
  world.MustCommit(Back("astray", other, 1));
  ExpectFinding(Forged(Part("astray", other, 1)), "different account");
  world.MustCommit(Whole("whole", pay));
  world.MustCommit(Back("late", pay, 1));
  ExpectFinding(Forged(Part("late", pay, 1)), "refunded in part too");
}

TEST_F(AuditCorrections, FindsARestThatIsNotTheRest) {
  const Transaction pay = Pay("pay", world.alice, world.world, 100);
  world.MustCommit(pay);
  const Transaction part = Part("part", pay, 30);
  world.MustCommit(part);
  ExpectFinding(Forged(Part("part", pay, 0)), "did not refund the rest");
}

TEST_F(AuditCorrections, KeepsTheSumsOfTheLastAuditThatWasSaved) {
  const std::string folder = absl::StrCat(testing::TempDir(), "/audit-parts-", getpid());
  std::filesystem::create_directories(folder);
  const absl::StatusOr<audit::SigningKey> key = audit::SigningKey::ReadOrMake(folder + "/signing.key");
  ASSERT_TRUE(key.ok());
  const Transaction pay = Spend("pay", 100);
  world.MustCommit(pay);
  for (int run = 0; run < 3; ++run) {
    world.MustCommit(Part(absl::StrCat("part-", run), pay, run == 2 ? 0 : 40));
    const absl::StatusOr<std::unique_ptr<audit::Scratch>> scratch = audit::Scratch::Open(folder, *key);
    ASSERT_TRUE(scratch.ok());
    saved = (*scratch)->saved();
    const audit::AuditReport report = AuditedBooks(world.shards).Continue(**scratch, &saved);
    EXPECT_EQ(report.verdict, audit::Verdict::kPass) << Text(report);
    EXPECT_TRUE(run != 0 || (*scratch)->Save(saved).ok());
  }
  std::filesystem::remove_all(folder);
}

// --- plans ----------------------------------------------------------------------------------------------------------

TEST_F(AuditCorrections, FindsPlansThatEndOtherwiseThanTheyMay) {
  const Transaction given_up = Plan(Spend("given-up", 5), 1);
  for (const char* id : {"rent", "open"}) world.MustCommit(Plan(Spend(id, 5), 1));
  world.MustCommit(Plan(Pay("near", world.alice, world.world, 5), 1));
  world.MustCommit(given_up);
  world.MustCommit(GivingUp("void", given_up));
  world.MustCommit(Spend("early", 5));
  ExpectSound();
  NextDay();
  world.MustCommit(CarryingOut(Spend("paid", 5), "rent"));
  world.MustCommit(CarryingOut(Pay("paid-near", world.alice, world.world, 5), "near"));
  world.MustCommit(Spend("5", 5));
  world.MustCommit(Spend("6", 6));
  ExpectSound();
  ExpectFinding(Forged(CarryingOut(Spend("5", 5), "rent")), "carried out twice");
  ExpectFinding(Forged(CarryingOut(Spend("5", 5), "given-up")), "after it was voided");
  ExpectFinding(Forged(CarryingOut(Spend("5", 5), "none")), "never created");
  ExpectFinding(Forged(CarryingOut(Spend("6", 6), "open")), "different amount");
  ExpectFinding(Forged(CarryingOut(Spend("early", 5), "open")), "before it was due");
  ExpectFinding(Forged(CarryingOut(Spend("5", 5), "open", 2)), "before it was due");
}

TEST_F(AuditCorrections, APlanIsDueByTheNewCalendarOrBelowLevel7ByThatOfItsVote) {
  const Transaction plan = Plan(Spend("rent", 5), 1);
  const Decision decision = world.VoteOn(plan);
  rules.calendar.shifts = {{Date{0}, kHourUs / 2}};
  SetRules();
  ExpectSound();
  for (const auto& shard : world.shards) shard->Say(FinishCommand{TryOf(plan), decision}, world.Now());
  NextDay();
  if (IsActive(Feature::kStrictOrder, TestLevel())) {
    // By the new calendar, day 1 begins in half an hour (corrections.md rule 4).
    EXPECT_EQ(world.Run(CarryingOut(Spend("blocked", 5), "rent")).kind, DecisionKind::kAborted);
    world.MustCommit(Spend("early", 5));
    ExpectFinding(Forged(CarryingOut(Spend("early", 5), "rent")), "before it was due");
    NextDay();
  }
  world.MustCommit(CarryingOut(Spend("paid", 5), "rent"));
  ExpectSound();
}

// --- periods --------------------------------------------------------------------------------------------------------

class AuditPeriods : public AuditCorrections {
 protected:
  /// Day 0 has 2,000 from the world, and 10 from alice to bob that were in doubt at the gates; day 1 has 3.
  AuditPeriods() {
    world.MustCommit(Dated(Spend("ahead", 1), 1));
    NextDay();
    world.MustCommit(Spend("today", 2));
    const Transaction late =
        With(Spend("late", 10), [](Transfer& t, TransferExtras&) { t.effective_at_us = kHourUs - 1; });
    const Decision decision = world.VoteOn(late);
    rules.closed_through = Date{0};
    first = {"main", kDateMin, Date{0}, LogTime{kHourUs}, SetRules(), {}};
    SetRules();
    first.report = Sha256(absl::StrCat(
        R"({"ledger":"main","from":null,"through":"1970-01-01","ends_at":"1970-01-01T01:00:00.000000Z",)",
        CutAndAccounts(first), Line(world.alice, 0, 10, 1000), ",", Line(world.bob, 0, 0, 1010), ",",
        Line(world.world, 0, 2000, 0), "\n]}\n"));
    finish_late = FinishCommand{TryOf(late), decision};
  }
  static std::string CutAndAccounts(const ClosedPeriod& period) {
    return absl::StrCat(R"("cut":"1970-01-01T0)", period.cut.value / kHourUs, ":00:01.",
                        absl::Dec(period.cut.value % 1'000'000, absl::kZeroPad6), R"(Z","accounts":[)");
  }
  static std::string Line(const std::string& id, int opening, int debits, int credits) {
    return absl::StrCat("\n", R"({"account":")", id,
                        R"(","asset":"USD/2","normal_side":"credit","opening":")", opening, R"(","debits":")",
                        debits, R"(","credits":")", credits, R"(","closing":")", opening - debits + credits,
                        R"("})");
  }
  void Record(const ClosedPeriod& period) {
    world.shards[0]->Apply(
        {OpenAccountCommand{{std::string(kBookOfPeriods), PeriodId("main", period.through)},
                            EntryOf(period)}},
        world.Now());
  }
  void FinishLate() {
    for (const auto& shard : world.shards) shard->Say(finish_late, world.Now());
  }
  /// The next period, with nothing wrong.
  ClosedPeriod CloseSecond() {
    NextDay();
    rules.closed_through = Date{1};
    ClosedPeriod second{"main", Date{1}, Date{1}, LogTime{2 * kHourUs}, SetRules(), {}};
    second.report = Sha256(absl::StrCat(
        R"({"ledger":"main","from":"1970-01-02","through":"1970-01-02","ends_at":"1970-01-01T02:00:00.000000Z",)",
        CutAndAccounts(second), Line(world.alice, 990, 3, 0), ",", Line(world.bob, 1010, 0, 3), ",",
        Line(world.world, -2000, 0, 0), "\n]}\n"));
    return second;
  }

  ClosedPeriod first;
  FinishCommand finish_late;
};

TEST_F(AuditPeriods, MakesReportsAgain) {
  Record(first);
  ExpectSound();
  FinishLate();
  EXPECT_EQ(world.Run(Dated(Spend("too-late", 1), 0)).refusal, Outcome::kPeriodClosed);
  ExpectSound();
  Record(CloseSecond());
  world.MustCommit(Spend("open", 50));
  ExpectSound();
}

TEST_F(AuditPeriods, FindsAnotherReport) {
  FinishLate();
  Record(first);
  ClosedPeriod second = CloseSecond();
  second.report = first.report;
  Record(second);
  ExpectFinding(AuditedBooks(world.shards), "through 1970-01-02 has a report that does not match");
}

TEST_F(AuditPeriods, FindsOneThatLeavesDaysOut) {
  FinishLate();
  Record(CloseSecond());
  ExpectFinding(AuditedBooks(world.shards), "does not begin where the one before it ends");
}

TEST_F(AuditPeriods, FindsAnotherCutAlsoWhereItGoesOn) {
  first.cut = world.shards[1]->machine->clock();  // of the version after the closing
  Record(first);
  ExpectSound();
  FinishLate();
  const audit::AuditReport report = AuditedBooks(world.shards).Continue(ids, &saved);
  ASSERT_EQ(report.findings.size(), 1u) << Text(report);
  EXPECT_NE(Text(report).find("not cut at the time of its latest period lock"), std::string::npos)
      << Text(report);
}

TEST_F(AuditPeriods, FindsAVoteFromBehindAGate) {
  FinishLate();
  world.MustCommit(Spend("far", 1));
  world.MustCommit(Pay("near", world.alice, world.world, 1));
  ExpectFinding(Forged(Dated(Spend("far", 1), 0)), "after its period lock");
  ExpectFinding(Forged(With(Pay("near", world.alice, world.world, 1),
                            [](Transfer& t, TransferExtras&) { t.effective_at_us = kHourUs - 1; })),
                "after its period lock");
  EXPECT_EQ(Forged(Dated(Spend("far", 1), 1)).Audit().verdict, audit::Verdict::kPass);
}

TEST_F(AuditPeriods, FindsAShardWithoutAGate) {
  FinishLate();
  Record(first);
  Record({"main", Date{1}, Date{1}, LogTime{2 * kHourUs}, LogTime{2 * kHourUs}, {}});
  ExpectSound();
  world.PassAnHour(kTwo);
  world.PassAnHour(kTwo);
  ExpectFinding(AuditedBooks(world.shards), "without a period lock in shard 1");
}

// --- limits ---------------------------------------------------------------------------------------------------------

TEST_F(AuditCorrections, CountsWhatIsSpentByItsVote) {
  world.MustCommit(Spend("before", 10));
  Limit(world.alice, {60, 100, 200}, SpendingOrigin{});
  const Transaction kept = Held(Spend("kept", 30));
  const Transaction freed = Held(Spend("freed", 60));
  const Transaction pay = Spend("pay", 50);
  for (const Transaction& body : {kept, freed, GivingUp("void", freed), pay, Part("back", pay, 50)})
    world.MustCommit(body);
  const Transaction slow = Spend("slow", 10);
  const Decision decision = world.VoteOn(slow);
  ExpectSound();
  NextDay();
  world.MustCommit(Dated(Spend("dated", 60), 0));
  for (const auto& shard : world.shards) shard->Say(FinishCommand{TryOf(slow), decision}, world.Now());
  world.MustCommit(GivingUp("void-old", kept));
  world.MustCommit(Spend("last", 40));
  EXPECT_EQ(world.Run(Spend("more", 1)).refusal, Outcome::kSpendingLimitExceeded);
  ExpectSound();
  ExpectFinding(Stricter({59, 100, 200}), "limit for one payment");
  ExpectFinding(Stricter({60, 100, 169}), "limit for a month");
  ExpectFinding(Stricter({60, 99, 200}), "limit for a day");
  std::vector<std::string> over;
  for (const audit::Finding& finding : Stricter({60, 99, 200}).Audit().findings)
    over.push_back(finding.ids.back());
  EXPECT_EQ(over, (std::vector<std::string>{"main/freed", "main/slow", "main/last"}));
}

TEST_F(AuditCorrections, ATransactionIsOnePayment) {
  Limit(world.alice, {10, {}, {}}, SpendingOrigin{});
  Transaction both = Spend("both", 5);
  both.transfers.push_back(both.transfers.front());
  for (size_t i = 0; i < 2; ++i) both.transfers[i].id = absl::StrCat("both~", i);
  world.MustCommit(both);
  ExpectSound();
  ExpectFinding(Stricter({9, {}, {}}), "limit for one payment");
}

TEST_F(AuditCorrections, JudgesWindowsAgainAfterAChangeOfCalendar) {
  Limit(world.alice, {{}, 100, {}}, SpendingOrigin{});
  world.MustCommit(Spend("first", 50));
  rules.calendar.shifts = {{Date{0}, 0}, {Date{1}, kHourUs / 2}};
  SetRules();
  world.MustCommit(Spend("second", 50));
  ExpectSound();
  NextDay();
  // It is the same day, which is longer now. Below level 7, its window has ended at the old time.
  if (IsActive(Feature::kStrictOrder, TestLevel())) {
    EXPECT_EQ(world.Run(Spend("same-day", 1)).refusal, Outcome::kSpendingLimitExceeded);
    ExpectSound();
    NextDay();
  }
  world.MustCommit(Spend("third", 100));
  ExpectSound();
  ExpectFinding(Stricter({{}, 99, {}}), "limit for a day");
}

TEST_F(AuditCorrections, FindsLimitsThatTheJournalDoesNotHave) {
  AccountSpec spec = Limited();
  spec.extras.Edit() = {{1, 2, 3}, 4, {"subject", "sealed", ""}};
  const std::string carol = AccountOn(kOne, kShards, "carol-");
  world.Open(kOne, carol, spec);
  world.MustCommit(With(Pay("gift", world.alice, carol, 9), [](Transfer&, TransferExtras& extras) {
    extras.concerns = Date{0};
    extras.personal = {"subject", "sealed", ""};
  }));
  world.MustCommit(Pay("spent", carol, world.bob, 1));
  ExpectSound();
  ExpectSound();  // with what a checkpoint keeps of them
  AuditedBooks books(world.shards);
  books.AccountOf(kOne, carol).account.spec.extras.Edit().spending.day = 3;
  ExpectFinding(books, "the settings of account");
}

// --- checkpoints ----------------------------------------------------------------------------------------------------

/// As the releases of levels 1 to 4 saved one shard that had opened one account.
std::string OlderCheckpoint(uint8_t version, const std::string& account, ShardMachine& machine) {
  std::string bytes;
  ByteWriter out(&bytes);
  out.Bytes("cluster");
  out.U8(version);
  out.Varint(1);
  out.Bytes("USD/2");
  out.Varint(1);  // shards
  out.Varint(machine.applied().value);
  out.I64(machine.clock().value);
  out.Raw(machine.digests().journal.view());
  out.Varint(0);  // transfers
  out.Varint(1);  // accounts
  out.Bytes(audit::KeyOf("main", account));
  out.Raw(std::string(1 + 1 + 16 + 2, '\0'));  // the first asset, and no limit
  out.Varint(1);
  out.I64(machine.clock().value);
  audit::WriteTotals(out, {});
  // Version 3 adds an account's flags, and the lists of rules, spending and periods.
  out.Raw(std::string(version == 2 ? 8 : 13, '\0'));  // so many lists are empty
  return bytes;
}

void ContinueFromVersion(uint8_t version) {
  std::vector<std::unique_ptr<TestShard>> shards;
  TestShard& shard = *shards.emplace_back(std::make_unique<TestShard>());
  AccountSpec cash = Unlimited();
  cash.normal_side = Side::kDebit;
  shard.Apply({Open("cash", cash)}, 1000);
  std::string saved = OlderCheckpoint(version, "cash", *shard.machine);
  shard.Apply({Open("bob", Limited()), Execute(Pay("pay", "cash", "bob", 5))}, 2000);
  IdsInMemory ids;
  for (int run = 0; run < 2; ++run) {
    const audit::AuditReport report = AuditedBooks(shards).Continue(ids, &saved);
    EXPECT_EQ(report.verdict, audit::Verdict::kPass) << Text(report);
    EXPECT_EQ(report.shards[0].from, LogIndex{run == 0 ? 2u : 0u});
  }
}

TEST(AuditCheckpoint, OfVersionTwoIsGoneOnFrom) { ContinueFromVersion(2); }
TEST(AuditCheckpoint, OfVersionThreeIsContinued) { ContinueFromVersion(3); }

}  // namespace
}  // namespace paxledger
