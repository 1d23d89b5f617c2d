#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "backup/format/journal_feed.h"
#include "backup/replay/replayer.h"
#include "backup/snapshots/catalog.h"
#include "backup/snapshots/download.h"
#include "backup/snapshots/local_file.h"
#include "backup/snapshots/reread.h"
#include "backup/snapshots/upload.h"
#include "backup/snapshots/verify_state.h"
#include "base/durable_file.h"
#include "replication/core/envelope.h"
#include "tests/unit/backup/backup_world.h"
#include "tests/unit/txn/test_level.h"

namespace paxledger::backup {
namespace {

std::string Incompressible(size_t bytes, const std::string& seed) {
  std::string text;
  while (text.size() < bytes) text.append(Sha256(seed, std::to_string(text.size())).view());
  return text.substr(0, bytes);
}

class SnapshotTest : public testing::Test {
 protected:
  SnapshotTest() {
    std::filesystem::remove_all(folder_);
    for (const char* name : {"/store", "/data/db", "/copy"})
      std::filesystem::create_directories(folder_ + name);
    Write("FORMAT", "format");
  }
  ~SnapshotTest() override { std::filesystem::remove_all(folder_); }

  void Write(const std::string& name, const std::string& bytes) {
    EXPECT_TRUE(ReplaceFile(folder_ + "/data/" + name, bytes, 0600).ok());
  }
  /// Returns the uploaded bytes.
  absl::StatusOr<uint64_t> Upload(std::vector<SnapshotFile>* files) {
    *files = PlanSnapshotFiles(folder_ + "/data", *files).value();
    return UploadChunks({open_, kCluster, folder_ + "/data", keys_, [] { return absl::OkStatus(); }, 2},
                        files);
  }
  static SnapshotManifest ManifestAt(uint64_t first, uint64_t second) {
    const std::vector<Mark> marks = {{LogIndex{first}, Sha256("a"), {}, 5},
                                     {LogIndex{second}, Sha256("b"), {}, 6}};
    return {kCluster,
            1'700'000'000'000'001,
            {marks, {{"writer", 7}}},
            {{Sha256("c"), Sha256("d")}, {"segment"}},
            {}};
  }

  const std::string folder_ = testing::TempDir() + "snapshot-" + Sha256(Identity::Make().key).hex();
  const StoreOpener open_ = [this] { return OpenStore(folder_ + "/store"); };
  const std::vector<Identity> keys_ = {Identity::Make()};
};

TEST_F(SnapshotTest, OnlyThePrivateKeyCanWriteAManifest) {
  const SnapshotManifest manifest = ManifestAt(1, 2);
  const std::string object = EncryptManifest(manifest, keys_);
  EXPECT_TRUE(DecryptManifest(object, keys_).value() == manifest);
  const std::vector<Identity> others = {Identity::Make()};
  EXPECT_TRUE(absl::IsPermissionDenied(DecryptManifest(object, others).status()));

  const std::string own = EncryptManifest(manifest, others);
  const size_t line = own.find('\n') + 1;
  const std::vector<Recipient> victim = {keys_.front().recipient()};
  const std::string forged = own.substr(0, line) + Encrypt(Decrypt(own.substr(line), others).value(), victim);
  EXPECT_THAT(DecryptManifest(forged, keys_).status().ToString(), testing::HasSubstr("private key"));
}

TEST_F(SnapshotTest, AManifestNamesNoFileOutsideTheDatabase) {
  SnapshotManifest manifest = ManifestAt(1, 2);
  for (const char* name : {"../x", "db/../x", "/etc/x", "db/", "db/..", "NODE"}) {
    manifest.files = {{name, {}}};
    EXPECT_TRUE(absl::IsDataLoss(DecodeManifest(EncodeManifest(manifest)).status())) << name;
  }
}

TEST_F(SnapshotTest, UploadsOnlyNewFilesAndDownloadsAll) {
  const std::string large = Incompressible(kChunkBytesMax + 1000, "large");
  Write("db/1.sst", large);
  Write("db/CURRENT", "old");
  SnapshotManifest manifest = ManifestAt(1, 2);
  EXPECT_GT(Upload(&manifest.files).value(), large.size());
  Write("db/2.sst", std::string(1 << 20, 'x'));
  Write("db/3.log", "");
  Write("db/CURRENT", "new");
  EXPECT_LT(Upload(&manifest.files).value(), 2000U);

  std::set<Digest> damaged;
  ASSERT_TRUE(DownloadSnapshot(open_, manifest, keys_, folder_ + "/copy", &damaged).ok());
  EXPECT_EQ(ListDataFiles(folder_ + "/copy").value().size(), 5U);
  EXPECT_TRUE(ReadFileRange(folder_ + "/copy/db/1.sst", 0, large.size()).value() == large);
  EXPECT_EQ(ReadFileRange(folder_ + "/copy/db/2.sst", (1 << 20) - 2, 2).value(), "xx");
  EXPECT_EQ(ReadFileRange(folder_ + "/copy/db/CURRENT", 0, 3).value(), "new");
}

TEST_F(SnapshotTest, RotationFindsADamagedChunkAndTheNextUploadReplacesIt) {
  for (const char* name : {"db/1.sst", "db/2.sst", "db/3.sst"}) Write(name, Incompressible(100, name));
  VerifyProgress progress;
  ASSERT_TRUE(Upload(&progress.files).ok());
  SnapshotManifest manifest = ManifestAt(1, 2);
  manifest.files = progress.files;
  ASSERT_TRUE(open_().value()->Put(ChunkName(kCluster, progress.files[2].chunks[0].object), "damaged").ok());
  std::set<Digest> damaged;
  EXPECT_TRUE(absl::IsDataLoss(DownloadSnapshot(open_, manifest, keys_, folder_ + "/copy", &damaged)));
  EXPECT_FALSE(CheckAvoids(manifest, damaged).ok());

  size_t found = 0;
  for (size_t run = 0; run < progress.files.size(); ++run) {
    const RereadChunksResult read = RereadSnapshot(open_, {kCluster, keys_, 1}, &progress).value();
    EXPECT_LE(read.bytes, 100U);
    found += read.damaged.size();
  }
  EXPECT_EQ(found, 1U);
  Write("db/2.sst", Incompressible(100, "changed"));
  EXPECT_TRUE(absl::IsInternal(Upload(&progress.files).status()));
  Write("db/2.sst", Incompressible(100, "db/2.sst"));
  ASSERT_TRUE(Upload(&progress.files).ok());
  manifest.files = progress.files;
  EXPECT_TRUE(CheckAvoids(manifest, damaged).ok());
  EXPECT_TRUE(DownloadSnapshot(open_, manifest, keys_, folder_ + "/copy", &damaged).ok());
}

TEST_F(SnapshotTest, OneMissingChunkMakesItLookForAllOthers) {
  for (const char* name : {"db/1.sst", "db/2.sst", "db/3.sst"}) Write(name, Incompressible(100, name));
  VerifyProgress progress;
  ASSERT_TRUE(Upload(&progress.files).ok());
  SnapshotManifest manifest = ManifestAt(1, 2);
  manifest.files = progress.files;
  progress.snapshot = ManifestName(manifest);
  ASSERT_TRUE(open_().value()->Put(progress.snapshot, EncryptManifest(manifest, keys_)).ok());
  std::filesystem::remove_all(folder_ + "/store/" + ChunkFolder(kCluster));

  ASSERT_TRUE(RereadSnapshot(open_, {kCluster, keys_, 1}, &progress).ok());
  ASSERT_TRUE(Upload(&progress.files).ok());
  manifest.files = progress.files;
  std::set<Digest> damaged;
  EXPECT_TRUE(DownloadSnapshot(open_, manifest, keys_, folder_ + "/copy", &damaged).ok());
}

TEST_F(SnapshotTest, ChoosesTheNewestSnapshotAtOrBeforeTheCut) {
  MemoryStore store;
  for (const SnapshotManifest& manifest : {ManifestAt(1, 1), ManifestAt(2, 2), ManifestAt(2, 5)})
    store.objects[ManifestName(manifest)] = EncryptManifest(manifest, keys_);
  const auto chosen = [&](const SnapshotQuery& query) {
    const std::optional<Snapshot> snapshot = ChooseSnapshot(store, keys_, query).value();
    return snapshot.has_value() ? snapshot->manifest.position.entries() : 0;
  };
  SnapshotQuery query{kCluster, ManifestAt(9, 4).position.shards, "", nullptr};
  EXPECT_EQ(chosen(query), 4U);
  query.cut = ManifestAt(2, 5).position.shards;
  EXPECT_EQ(chosen(query), 7U);
  query.cut[1].chain = Sha256("another journal");
  EXPECT_EQ(chosen(query), 4U);
  store.objects[ManifestName(ManifestAt(2, 2))].back() ^= 1;
  EXPECT_EQ(chosen(query), 2U);
  query.filter = [](const Snapshot&) { return absl::NotFoundError("its segments are gone"); };
  EXPECT_EQ(chosen(query), 0U);
}

TEST_F(SnapshotTest, WorkWithoutACommitLeavesTheStateUnchanged) {
  for (const uint64_t bytes : {1U, 2U}) {
    const std::unique_ptr<VerifyState> state = VerifyState::Open(folder_, kCluster).value();
    EXPECT_FALSE(VerifyState::Open(folder_, kCluster).ok());
    const std::string work = state->BeginWork().value();
    std::filesystem::create_directories(work + "/db");
    ASSERT_TRUE(WriteFileRange(work + "/FORMAT", 0, std::to_string(bytes)).ok());
    state->progress().ranges.push_back({ManifestAt(bytes, 0).position, bytes});
    if (bytes == 2) continue;
    ASSERT_TRUE(state->Commit().ok());
  }
  const std::unique_ptr<VerifyState> state = VerifyState::Open(folder_, kCluster).value();
  EXPECT_TRUE(state->progress().position() == ManifestAt(1, 0).position);
  EXPECT_EQ(ReadFileRange(state->BeginWork().value() + "/FORMAT", 0, 1).value(), "1");
}

TEST_F(SnapshotTest, DeletedRowsLeaveTheFiles) {
  ReplayerOptions options;
  options.data_dir = folder_ + "/built";
  options.shards = 2;
  options.hosted = {ShardId{0}, ShardId{1}};
  options.books = kCluster;
  options.min_free_bytes = 8 << 20;
  options.engine_memory_bytes = options.accounts_memory_bytes = options.id_filters_memory_bytes = 32 << 20;
  options.stop = [](DiskFailure) { std::abort(); };
  const auto entry = [](size_t bytes, int number) {
    const std::string command = EncodeCommand(MachineId::kTxn, Incompressible(bytes, std::to_string(number)));
    return EncodeEnvelope(Owner{}, number, {command}, {}, TestLevel());
  };
  std::unique_ptr<Replayer> replayer = Replayer::Open(options).value();
  for (int number = 1; number <= 40; ++number)
    ASSERT_TRUE(replayer->Add(ShardId{0}, entry(100'000, number)).ok());
  ASSERT_TRUE(replayer->Add(ShardId{1}, entry(5000, 1)).ok());
  replayer->Finish();
  ASSERT_TRUE(replayer->Close().ok());

  options.hosted = {ShardId{1}};
  replayer = Replayer::Open(options).value();
  replayer->RemoveShard(ShardId{0});
  ASSERT_TRUE(replayer->Close().ok());
  const std::vector<DataFile> files = ListDataFiles(options.data_dir).value();
  uint64_t bytes = 0;
  for (const DataFile& file : files) bytes += file.bytes;
  EXPECT_LT(bytes, 200'000U);
  EXPECT_EQ(*Replayer::Open(options).value()->ReadValue(ShardId{1}, LogIndex{1}).value(), entry(5000, 1));
}

/// A backup of one shard with one entry in each slice.
class SliceRangeTest : public testing::Test {
 protected:
  SliceRangeTest() {
    Copier copier(cluster_, store_, clock_, {{keys_[0].recipient()}, 1000, 32 << 20, [] { return "w"; }});
    for (int slice = 0; slice < 6; ++slice) {
      cluster_.Append(0, 1);
      clock_.now_us += 1;
      for (const int64_t begun_us = clock_.WallMicros(); copier.complete_at_us() < begun_us;)
        clock_.now_us += copier.Turn().value();
    }
  }
  JournalPosition PositionOf(uint64_t index) {
    return AdvancePosition(store_, ReadListing(store_, kCluster).value(), {},
                           {{LogIndex{index}, cluster_.ChainAt(ShardId{0}, index), {}, 0}});
  }

  FakeCluster cluster_{1};
  MemoryStore store_;
  ManualClock clock_;
  const std::vector<Identity> keys_ = {Identity::Make()};
};

TEST_F(SliceRangeTest, RotationStopsAtADamagedSliceUntilItIsRepaired) {
  VerifyProgress progress;
  for (const uint64_t index : {2U, 4U, 6U}) progress.ranges.push_back({PositionOf(index), 10});
  const auto reread = [&] { return RereadSlices(store_, {kCluster, keys_, 10}, 3, &progress); };
  EXPECT_EQ(reread().value(), 10U);
  char& byte = store_.objects.at(SliceName(kCluster, "w", 1, 1)).back();
  byte ^= 1;
  EXPECT_TRUE(reread().ok());
  EXPECT_TRUE(reread().ok());
  EXPECT_TRUE(absl::IsDataLoss(reread().status()));
  EXPECT_TRUE(absl::IsDataLoss(reread().status()));
  byte ^= 1;
  EXPECT_TRUE(reread().ok());
}

TEST_F(SliceRangeTest, ListsOnlyTheSlicesNearAPosition) {
  JournalPosition from = PositionOf(6);
  Standing newest = ReadListing(store_, kCluster).value().writers.at(0).newest;
  newest.slice.number = 30'000;
  store_.objects[ProgressName(kCluster, "w", 1000)] = StandingJson(newest);
  for (uint64_t number = 7; number <= 30'000; ++number)
    store_.objects[SliceName(kCluster, "w", number, number)] = "";
  from.slices["w"] = 29'500;
  WriterView writer = ReadListingFrom(store_, kCluster, from).value().writers.at(0);
  EXPECT_EQ(writer.slices.front().first, 25'000U);
  EXPECT_EQ(writer.first_missing, 0U);
  store_.objects.erase(SliceName(kCluster, "w", 29'600, 29'600));
  EXPECT_EQ(ReadListingFrom(store_, kCluster, from).value().writers.at(0).first_missing, 29'600U);
}

}  // namespace
}  // namespace paxledger::backup
