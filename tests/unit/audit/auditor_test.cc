// What the auditor makes of replicas that are behind, lost, or say what cannot be.
#include "audit/fold/auditor.h"

#include <gtest/gtest.h>

#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "audit/fold/fold.h"
#include "tests/unit/audit/audit_world.h"

namespace paxledger {
namespace {

/// Pages of sound books, but for what a test puts in their place.
class OddSource : public audit::PageSource {
 public:
  using Answer = std::function<absl::StatusOr<std::string>(const audit::PageWish&)>;
  explicit OddSource(
      Answer answer, std::function<void()> pause = [] {})
      : answer_(std::move(answer)), pause_(std::move(pause)) {}
  std::vector<absl::StatusOr<std::string>> Read(const std::vector<audit::PageWish>& wishes) override {
    std::vector<absl::StatusOr<std::string>> pages;
    for (const audit::PageWish& wish : wishes) pages.push_back(answer_(wish));
    return pages;
  }
  void Pause() override { pause_(); }

  audit::AuditReport Audit(size_t in_flight_bytes_max = audit::Auditor::kInFlightBytesMax) {
    IdsInMemory ids;
    absl::StatusOr<audit::AuditReport> report =
        audit::Auditor(*this, ids, nullptr, in_flight_bytes_max).Run();
    Check(report.ok(), "something can be read");
    return *std::move(report);
  }

 private:
  Answer answer_;
  std::function<void()> pause_;
};

void PayOften(World& world, int times) {
  for (int i = 0; i < times; ++i)
    world.MustCommit(Pay("pay-" + std::to_string(i), world.alice, world.bob, 1));
}

/// A replica of `world` as it was, and one as it is. The newer one answers first, the other until the auditor pauses.
class Behind {
 public:
  explicit Behind(World& world) : old_(world.shards) {
    PayOften(world, 20);
    new_ = AuditedBooks(world.shards);
  }
  absl::StatusOr<std::string> Answer(const audit::PageWish& wish) {
    const bool first = ++asked_ <= 1 + kShards;
    return (first || caught_up ? new_ : old_).Read({wish}).front();
  }
  bool caught_up = false;

 private:
  AuditedBooks old_;
  AuditedBooks new_;
  uint32_t asked_ = 0;
};

TEST(Auditor, WaitsForAReplicaThatIsBehind) {
  World world;
  Behind replicas(world);
  OddSource source([&](const audit::PageWish& wish) { return replicas.Answer(wish); },
                   [&] { replicas.caught_up = true; });
  const audit::AuditReport report = source.Audit();
  EXPECT_TRUE(replicas.caught_up);
  EXPECT_EQ(report.verdict, audit::Verdict::kPass) << Text(report);
}

TEST(Auditor, AReplicaThatStaysBehindIsNoEndOfTheJournal) {
  World world;
  Behind replicas(world);
  int pauses = 0;
  OddSource source([&](const audit::PageWish& wish) { return replicas.Answer(wish); }, [&] { ++pauses; });
  const audit::AuditReport report = source.Audit();
  EXPECT_GT(pauses, 0);
  EXPECT_EQ(report.verdict, audit::Verdict::kIncomplete) << Text(report);
  ASSERT_EQ(report.not_checked.size(), kShards);
  EXPECT_NE(report.not_checked.front().find("replica is behind one"), std::string::npos) << Text(report);
}

TEST(Auditor, ALostShardTakesNoMemory) {
  World world;
  PayOften(world, 200);
  AuditedBooks books(world.shards);
  OddSource source([&](const audit::PageWish& wish) -> absl::StatusOr<std::string> {
    if (wish.shard == kTwo && wish.from > LogIndex{20}) return absl::UnavailableError("nobody has it");
    return books.Read({wish}).front();
  });
  constexpr size_t kBytesOfSome = 20'000;
  const audit::AuditReport report = source.Audit(kBytesOfSome);
  EXPECT_EQ(report.verdict, audit::Verdict::kIncomplete) << Text(report);
  ASSERT_EQ(report.not_checked.size(), 1u) << Text(report);
  EXPECT_NE(report.not_checked.front().find("nobody has it"), std::string::npos);
}

TEST(Auditor, LetsNoShardGoFarAhead) {
  World world;
  AuditedBooks first(world.shards);
  world.PassAnHour(kOne);
  PayOften(world, 200);
  AuditedBooks grown(world.shards);
  bool folded = false;  // what there was in the beginning
  OddSource source([&](const audit::PageWish& wish) {
    folded = folded || wish.part == audit::PagePart::kAccounts;
    return (folded ? grown : first).Read({wish}).front();
  });
  constexpr size_t kBytesOfSome = 20'000;
  const audit::AuditReport report = source.Audit(kBytesOfSome);
  EXPECT_EQ(report.verdict, audit::Verdict::kPass) << Text(report);
}

TEST(Auditor, EndsAtOnceWhereItIsCancelled) {
  World world;
  PayOften(world, 200);
  AuditedBooks books(world.shards);
  OddSource source([&](const audit::PageWish& wish) -> absl::StatusOr<std::string> {
    if (wish.shard == kTwo && wish.from > LogIndex{20}) return absl::CancelledError("the server stops");
    return books.Read({wish}).front();
  });
  const audit::AuditReport report = source.Audit();
  EXPECT_EQ(report.not_checked.size(), kShards) << Text(report);
  EXPECT_LT(report.shards[0].until, LogIndex{50});
}

TEST(Auditor, EndsWhereTooMuchIsInFlight) {
  World world;
  for (int i = 0; i < 200; ++i) world.VoteOn(Pay("pay-" + std::to_string(i), world.alice, world.bob, 1));
  AuditedBooks books(world.shards);
  OddSource source([&](const audit::PageWish& wish) { return books.Read({wish}).front(); });
  EXPECT_EQ(source.Audit().verdict, audit::Verdict::kPass);
  const audit::AuditReport report = source.Audit(20'000);
  EXPECT_EQ(report.verdict, audit::Verdict::kIncomplete) << Text(report);
  EXPECT_EQ(report.not_checked.size(), kShards);
}

/// A page of accounts that no sound node sends.
std::string AccountsPage(const AuditedBooks& books, uint32_t shard, std::vector<std::string> keys) {
  std::string page;
  ByteWriter out(&page);
  out.U8(1);
  out.U8(static_cast<uint8_t>(audit::PagePart::kAccounts));
  out.Bytes("cluster");
  out.Bytes("dc1");
  out.Varint(kShards);
  out.Varint(shard);
  out.Varint(books.books[0].entries.size());
  out.Varint(static_cast<uint64_t>(books.books[0].clock.value));
  out.Raw(books.books[0].chain.view());
  out.Raw(Digest{}.view());
  out.U8(1);  // more follow
  for (const std::string& key : keys) {
    out.Bytes(key);
    std::string account;
    ByteWriter writer(&account);
    WriteAccount(writer, books.books[0].accounts.front().account);
    out.Bytes(account);
  }
  return page;
}

TEST(Auditor, DoesNotBelieveImpossiblePagesOfAccounts) {
  World world;
  AuditedBooks books(world.shards);
  for (const std::string& page : {AccountsPage(books, 77, {}), AccountsPage(books, 1, {}),
                                  AccountsPage(books, 0, {}), AccountsPage(books, 0, {"b", "a"})}) {
    OddSource source([&](const audit::PageWish& wish) -> absl::StatusOr<std::string> {
      if (wish.part == audit::PagePart::kAccounts && wish.shard == kOne) return page;
      return books.Read({wish}).front();
    });
    const audit::AuditReport report = source.Audit();
    EXPECT_EQ(report.verdict, audit::Verdict::kIncomplete) << Text(report);
  }
}

TEST(Decisions, CountTheHalvesThatTheyKeep) {
  audit::AssetNames assets;
  IdsInMemory ids;
  audit::Findings findings;
  audit::Decisions decisions(assets, ids, findings);
  audit::OpenTry open;
  open.participants = {kOne, kTwo};
  audit::Decision committed;
  committed.kind = audit::DecisionKind::kCommitted;
  constexpr uint32_t kTransfers = 1000;
  auto finish = [&](ShardId here, ShardId other, audit::Side side) {
    const audit::Place place{here, LogIndex{1}, 0};
    decisions.Finish(place, "pay", Digest{}, open, committed);
    for (uint32_t i = 0; i < kTransfers; ++i) decisions.Half(place, Digest{}, {i, side, here, other, 0, {}});
    decisions.EndFinish(place, Digest{});
  };
  finish(kOne, kTwo, audit::Side::kDebit);
  EXPECT_GE(decisions.bytes(), kTransfers * sizeof(audit::Decisions::HalfBooked));
  finish(kTwo, kOne, audit::Side::kCredit);
  EXPECT_EQ(decisions.bytes(), 0u);
  EXPECT_EQ(findings.total(), 0u);
}

TEST(Fold, JudgesTheNewestPositionThatAReplicaNamed) {
  World world;
  AuditedBooks books(world.shards);
  const AuditedBooks::Book& book = books.books[0];
  IdsInMemory ids;
  audit::Fold fold(kShards, ids);
  std::vector<audit::JournalValue> values(book.entries.size());
  for (size_t i = 0; i < values.size(); ++i)
    ASSERT_TRUE(audit::ReadJournalValue(book.entries[i].value, &values[i]));
  audit::PageHead head;
  head.applied = LogIndex{2};
  for (size_t i = 0; i < head.applied.value; ++i)
    head.journal = Sha256(head.journal.view(), Sha256(book.entries[i].value).view());
  head.clock_us = values[1].stamp_us;
  fold.Expect(head);
  head.applied = LogIndex{book.entries.size()};  // whose chain is another
  fold.Expect(head);
  for (size_t i = 0; i < values.size(); ++i) {
    EXPECT_EQ(fold.findings(), 0u) << i;
    fold.Add(kOne, {book.entries[i].value, book.entries[i].row}, values[i]);
  }
  EXPECT_EQ(fold.findings(), 1u);
}

}  // namespace
}  // namespace paxledger
