#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <string>
#include <vector>

#include "backup/format/listing.h"
#include "backup/format/slice.h"
#include "backup/writer/slice_writer.h"
#include "object_store/folder_store.h"
#include "tests/unit/backup/backup_world.h"

namespace paxledger::backup {
namespace {

using ::testing::HasSubstr;

Mark At(uint64_t index) {
  return {LogIndex{index}, Sha256(std::to_string(index)), Sha256(std::to_string(index - 1)), 0};
}

/// A writer of one shard, each of whose slices has one entry.
class BackupFormat : public testing::Test {
 protected:
  SliceWriter Begin(const std::string& name, uint64_t from) {
    SliceWriter writer(store_, kCluster, name, {key_.recipient()}, {from == 0 ? Mark{} : At(from)});
    EXPECT_TRUE(writer.Begin().ok());
    return writer;
  }
  void Write(SliceWriter& writer, uint64_t until) {
    for (uint64_t index = writer.standing().shards[0].index.value + 1; index <= until; ++index) {
      Slice slice;
      slice.head.cluster_id = kCluster;
      slice.head.parts = {{ShardId{0}, writer.standing().shards[0], At(index)}};
      slice.pages = {"page"};
      EXPECT_TRUE(writer.Write(std::move(slice), 5, 7).ok());
    }
  }
  BackupListing Read() {
    absl::StatusOr<BackupListing> view = ReadListing(store_, kCluster);
    EXPECT_TRUE(view.ok()) << view.status();
    return *std::move(view);
  }

  MemoryStore store_;
  Identity key_ = Identity::Make();
};

TEST_F(BackupFormat, ASliceIsReadAsItWasWritten) {
  Slice slice;
  slice.head = {kCluster, "w", 3, Sha256("before"), 12, {{ShardId{4}, Mark{}, At(9)}}};
  slice.pages = {"one", "", std::string(100'000, 'x')};
  const std::string object = SealSlice(slice, std::vector<Recipient>{key_.recipient()});
  EXPECT_EQ(object.find("one"), std::string::npos);
  const absl::StatusOr<Slice> read = OpenSlice(object, std::vector<Identity>{key_});
  ASSERT_TRUE(read.ok()) << read.status();
  EXPECT_EQ(read->head, slice.head);
  EXPECT_EQ(read->pages, slice.pages);
  EXPECT_EQ(*ReadSliceHead(object), slice.head);
}

TEST_F(BackupFormat, AHeadOfAnotherSliceIsNoticed) {
  Slice slice;
  slice.head.number = 3;
  std::string object = SealSlice(slice, std::vector<Recipient>{key_.recipient()});
  const size_t at = object.find("\"3\"");
  ASSERT_NE(at, std::string::npos) << object;
  object[at + 1] = '4';
  EXPECT_EQ(ReadSliceHead(object)->number, 4U);
  EXPECT_THAT(OpenSlice(object, std::vector<Identity>{key_}).status().ToString(),
              HasSubstr("header was modified"));
  EXPECT_THAT(ReadSliceHead("paxledger slice 2 3\nabc").status().ToString(), HasSubstr("later release"));
}

TEST_F(BackupFormat, WritersGoOnFromEachOther) {
  SliceWriter first = Begin("a", 0);
  Write(first, 3);
  SliceWriter second = Begin("b", 3);
  Write(second, 5);
  const BackupListing view = Read();
  EXPECT_EQ(view.whole, std::vector<Mark>{At(5)});
  EXPECT_FALSE(view.has_hole());
  EXPECT_EQ(view.complete_at_us(), 7);
}

TEST_F(BackupFormat, ALostSliceIsAHoleUntilAnotherWriterHasIt) {
  SliceWriter first = Begin("a", 0);
  Write(first, 5);
  store_.objects.erase(SliceName(kCluster, "a", 4, 4));
  EXPECT_TRUE(Read().has_hole());
  EXPECT_EQ(Read().whole, std::vector<Mark>{At(3)});
  EXPECT_EQ(Read().writers[0].before_gap.complete_at_us, 7);
  SliceWriter second = Begin("b", 3);
  Write(second, 6);
  EXPECT_EQ(Read().whole, std::vector<Mark>{At(6)});
}

TEST_F(BackupFormat, WhatWasCheckedIsNotCopiedAgain) {
  SliceWriter writer = Begin("a", 0);
  Write(writer, 3);
  EXPECT_TRUE(*writer.CheckStored());
  Write(writer, 5);
  store_.objects.erase(SliceName(kCluster, "a", 5, 5));
  EXPECT_FALSE(*writer.CheckStored());
  EXPECT_EQ(Read().whole, std::vector<Mark>{At(4)});
}

TEST_F(BackupFormat, ADamagedHeadMovesTheGapBack) {
  SliceWriter writer = Begin("a", 0);
  Write(writer, 5);
  store_.objects.erase(SliceName(kCluster, "a", 4, 4));
  store_.objects[SliceName(kCluster, "a", 3, 3)].resize(30);
  EXPECT_EQ(Read().whole, std::vector<Mark>{At(2)});
}

TEST_F(BackupFormat, TheSlicesStandInForLostDocuments) {
  SliceWriter writer = Begin("a", 0);
  writer.set_main_ledger("spread");
  Write(writer, 3);
  for (const std::string& name :
       {StartName(kCluster, "a"), NewestName(kCluster, "a"), ProgressName(kCluster, "a", 4)})
    store_.objects.erase(name);
  EXPECT_THAT(*ListBackups(store_), testing::ElementsAre(kCluster));
  EXPECT_EQ(Read().whole, std::vector<Mark>{At(3)});
  EXPECT_FALSE(Read().has_hole());
}

TEST_F(BackupFormat, TwoHistoriesAreNoticed) {
  SliceWriter first = Begin("a", 0);
  Write(first, 3);
  SliceWriter second(store_, kCluster, "b", {key_.recipient()}, {{LogIndex{3}, Sha256("other"), {}, 0}});
  EXPECT_TRUE(second.Begin().ok());
  EXPECT_THAT(ReadListing(store_, kCluster).status().ToString(),
              HasSubstr("a journal of shard 0 that differs"));
}

TEST_F(BackupFormat, SmallSlicesAreJoinedAndTheSame) {
  SliceWriter writer = Begin("a", 0);
  Write(writer, 6);
  EXPECT_TRUE(*JoinSlices(store_, kCluster, "a", Read().writers[0].slices, 5, 5));
  EXPECT_TRUE(store_.objects.contains(SliceName(kCluster, "a", 1, 5)));
  EXPECT_FALSE(store_.objects.contains(SliceName(kCluster, "a", 3, 3)));
  EXPECT_FALSE(*JoinSlices(store_, kCluster, "a", Read().writers[0].slices, 6, 5));
  EXPECT_FALSE(Read().has_hole());
  const absl::StatusOr<std::vector<std::string_view>> slices =
      SplitObject(store_.objects[SliceName(kCluster, "a", 1, 5)]);
  ASSERT_TRUE(slices.ok());
  ASSERT_EQ(slices->size(), 5U);
  EXPECT_EQ(ReadSliceHead(slices->back())->number, 5U);
}

TEST_F(BackupFormat, AJoinThatWasInterruptedIsFinished) {
  SliceWriter writer = Begin("a", 0);
  Write(writer, 4);
  const std::map<std::string, std::string> before = store_.objects;
  EXPECT_TRUE(*JoinSlices(store_, kCluster, "a", Read().writers[0].slices, 3, 3));
  store_.objects.insert(before.begin(), before.end());
  EXPECT_TRUE(*JoinSlices(store_, kCluster, "a", Read().writers[0].slices, 4, 3));
  EXPECT_FALSE(store_.objects.contains(SliceName(kCluster, "a", 2, 2)));
  EXPECT_TRUE(store_.objects.contains(SliceName(kCluster, "a", 4, 4)));
  EXPECT_FALSE(Read().has_hole());
}

TEST_F(BackupFormat, ADamagedSliceIsMissedThen) {
  SliceWriter writer = Begin("a", 0);
  Write(writer, 3);
  store_.objects[SliceName(kCluster, "a", 2, 2)].back() ^= 1;
  EXPECT_TRUE(absl::IsDataLoss(JoinSlices(store_, kCluster, "a", Read().writers[0].slices, 3, 3).status()));
  EXPECT_TRUE(store_.objects.contains(SliceName(kCluster, "a", 1, 1)));
  EXPECT_TRUE(Read().has_hole());
}

TEST_F(BackupFormat, JoinedOnesAreJoinedOnceMore) {
  SliceWriter writer = Begin("a", 0);
  Write(writer, 9);
  for (int i = 0; i < 4; ++i)
    EXPECT_TRUE(*JoinSlices(store_, kCluster, "a", Read().writers[0].slices, 9, 3)) << i;
  EXPECT_TRUE(store_.objects.contains(SliceName(kCluster, "a", 1, 9)));
  EXPECT_EQ(Read().writers[0].slices.size(), 1U);
  EXPECT_FALSE(Read().has_hole());
}

TEST_F(BackupFormat, ADiskThatIsNotMountedIsNoEmptyStore) {
  SliceWriter writer = Begin("a", 0);
  Write(writer, 3);
  EXPECT_TRUE(*writer.CheckStored());
  store_.objects.clear();
  Write(writer, 4);
  EXPECT_TRUE(absl::IsUnavailable(writer.CheckStored().status()));
}

TEST_F(BackupFormat, ADamagedDocumentIsNamedAndTheOthersAreRead) {
  SliceWriter first = Begin("a", 0);
  Write(first, 3);
  SliceWriter second = Begin("b", 0);
  Write(second, 5);
  store_.objects[StartName(kCluster, "a")] = "{";
  EXPECT_EQ(Read().whole, std::vector<Mark>{At(5)});
  EXPECT_EQ(Read().damaged.size(), 1U);
}

TEST_F(BackupFormat, DamagedProgressIsReportedAndLosesNoSlice) {
  SliceWriter writer = Begin("a", 0);
  Write(writer, 3);
  store_.objects[ProgressName(kCluster, "a", 4)] = "{";
  EXPECT_EQ(Read().whole, std::vector<Mark>{At(3)});
  EXPECT_EQ(Read().damaged.size(), 1U);
  std::erase_if(store_.objects,
                [](const auto& object) { return absl::StrContains(object.first, "progress"); });
  EXPECT_THAT(Read().damaged, testing::ElementsAre("a: the writer's progress documents are missing"));
}

TEST_F(BackupFormat, AWriterOfAnEarlierReleaseIsContinued) {
  SliceWriter earlier = Begin("a", 0);
  Write(earlier, 3);
  std::erase_if(store_.objects,
                [](const auto& object) { return absl::StrContains(object.first, "progress"); });
  store_.objects[NewestName(kCluster, "a")] = StandingJson(earlier.standing());
  EXPECT_EQ(Read().whole, std::vector<Mark>{At(3)});
  SliceWriter later = Begin("b", 3);
  Write(later, 5);
  EXPECT_EQ(Read().whole, std::vector<Mark>{At(5)});
  EXPECT_THAT(Read().damaged, testing::IsEmpty());
}

TEST_F(BackupFormat, OldProgressDocumentsAreRemoved) {
  SliceWriter writer = Begin("a", 0);
  Write(writer, 30);
  EXPECT_TRUE(*writer.upkeep()->Run(store_, writer.unchecked()));
  EXPECT_EQ(store_.List(absl::StrCat(kCluster, "/a/progress/"))->size(), kProgressKept);
  EXPECT_EQ(Read().whole, std::vector<Mark>{At(30)});
}

TEST_F(BackupFormat, BothEndsOfABrokenLinkAreMissedWithoutDeleting) {
  SliceWriter writer = Begin("a", 0);
  Write(writer, 4);
  store_.objects[SliceName(kCluster, "a", 2, 2)].back() ^= 1;
  EXPECT_TRUE(absl::IsDataLoss(JoinSlices(store_, kCluster, "a", Read().writers[0].slices, 4, 4).status()));
  EXPECT_TRUE(store_.objects.contains(SliceName(kCluster, "a", 3, 3)));
  EXPECT_EQ(Read().writers[0].first_missing, 2U);
}

TEST_F(BackupFormat, AFolderWhoseDiskIsGoneIsUnavailableAndNotDamaged) {
  std::string path = testing::TempDir() + "backup-XXXXXX";
  ASSERT_NE(mkdtemp(path.data()), nullptr);
  object_store::FolderStore folder(path);
  ASSERT_TRUE(folder.Put("c/w/1", "slice").ok());
  EXPECT_TRUE(absl::IsNotFound(folder.Get("c/w/2").status()));
  std::filesystem::remove_all(path + "/c");
  EXPECT_TRUE(absl::IsUnavailable(folder.Get("c/w/1").status()));
  EXPECT_TRUE(absl::IsUnavailable(folder.GetStart("c/w/1", 2).status()));
  std::filesystem::remove(path);
  EXPECT_TRUE(absl::IsUnavailable(folder.ListFolder("c/", kAllObjects).status()));
}

}  // namespace
}  // namespace paxledger::backup
