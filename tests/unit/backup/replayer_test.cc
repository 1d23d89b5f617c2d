#include "backup/replay/replayer.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>

#include "backup/replay/replayed_ledgers.h"
#include "base/level.h"
#include "base/status/cause.h"
#include "tests/unit/backup/backup_world.h"
#include "tests/unit/txn/shard/test_shard.h"
#include "txn/shard/audit_pages.h"

namespace paxledger::backup {

namespace {

/// One real shard, which reports `state` as its digest.
class ReportingCluster : public FakeCluster {
 public:
  ReportingCluster() : FakeCluster(1) {}

  absl::StatusOr<std::string> ReadPage(ShardId /*shard*/, LogIndex from) override {
    std::string page;
    AppendJournalHead({kCluster, "dc1", 1, ShardId{0}},
                      {shard.machine->applied(), shard.machine->journal(), state}, shard.machine->clock(),
                      from, &page);
    for (size_t i = from.value - 1; i < shard.journal.size(); ++i)
      AppendJournalEntry(shard.journal[i], "", &page);
    return page;
  }

  TestShard shard;
  Digest state;
};

class ReplayerTest : public testing::Test {
 protected:
  ReplayerTest() {
    std::filesystem::create_directories(folder_);
    cluster_.shard.Apply({Open("a", Unlimited()), Open("b", Unlimited())}, 10);
    cluster_.shard.Apply({Execute(Pay("t1", "a", "b", 100))}, 20);
  }
  ~ReplayerTest() override { std::filesystem::remove_all(folder_); }

  /// Backs the shard up, and returns what the backup has posted until `at_us`.
  absl::StatusOr<uint64_t> PostedUntil(int64_t at_us) {
    const BackupSource source{"", std::make_unique<MemoryStore>(), {Identity::Make()}, kCluster};
    ManualClock clock;
    Copier copier(cluster_, *source.store, clock,
                  {{source.identities.front().recipient()}, 1'000'000, 32 << 20, [] { return "writer"; }});
    while (copier.complete_at_us() <= 0) clock.now_us += copier.Turn().value();
    BackupListing listing = ReadListing(*source.store, kCluster).value();
    listing.books.id = "cluster";  // as TestShard keys its digest
    const absl::StatusOr<Cut> cut = CutAt(*source.store, listing, source.identities, at_us);
    if (!cut.ok()) return cut.status();
    std::filesystem::remove_all(folder_ + "/books");
    uint64_t posted = 0;
    absl::Status read = ReadReplayed(
        source, listing, *cut, {folder_, [] { std::abort(); }, [](const RunProgress&) {}},
        [&](Replayer& replayed) {
          return ForEachTransfer(
              replayed, [&](const Booked& booked) { posted += static_cast<uint64_t>(booked.posted); });
        });
    if (!read.ok()) return read;
    return posted;
  }

  const std::string folder_ = testing::TempDir() + "replayer-" + std::to_string(::getpid());
  ReportingCluster cluster_;
};

TEST_F(ReplayerTest, EveryReadComparesTheStateDigest) {
  cluster_.state = cluster_.shard.machine->digests().state;
  EXPECT_EQ(PostedUntil(20).value(), 100U);
  cluster_.state = Sha256("another state");
  EXPECT_TRUE(absl::IsDataLoss(PostedUntil(20).status()));
}

TEST_F(ReplayerTest, ANewerEntryStopsOnlyTheReadsThatNeedIt) {
  cluster_.shard.level = kLevelMax + 1;
  cluster_.shard.Apply({Execute(Pay("t2", "a", "b", 5000))}, 30);
  EXPECT_EQ(CauseOf(PostedUntil(30).status()), Cause::kNewerFormat);
  EXPECT_EQ(PostedUntil(25).value(), 100U);
}

}  // namespace

}  // namespace paxledger::backup
