#include "replication/store/blob_sweep.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <memory>
#include <string>

namespace paxledger {
namespace {

TEST(BlobSweep, CopiesNoFileOfAJournalThatOnlyGrowsAndGivesBackWhatWasDeleted) {
  const std::string path = testing::TempDir() + "/blob_sweep_test." + std::to_string(::getpid());
  rocksdb::Options options;
  options.create_if_missing = true;
  options.enable_blob_files = true;
  rocksdb::DB* opened = nullptr;
  ASSERT_TRUE(rocksdb::DB::Open(options, path, &opened).ok());
  std::unique_ptr<rocksdb::DB> db(opened);
  BlobSweep sweep(*db, db->DefaultColumnFamily());
  const auto compact = [&](uint64_t deletion) {
    sweep.Look(deletion);
    rocksdb::CompactRangeOptions all;
    all.bottommost_level_compaction = rocksdb::BottommostLevelCompaction::kForce;
    EXPECT_TRUE(db->CompactRange(all, nullptr, nullptr).ok());
    rocksdb::ColumnFamilyMetaData files;
    db->GetColumnFamilyMetaData(&files);
    return files;
  };
  for (int file = 0; file < 16; ++file) {
    for (const char* shard : {"a", "b"})
      ASSERT_TRUE(db->Put({}, shard + std::to_string(file), std::string(10'000, 'v')).ok());
    ASSERT_TRUE(db->Flush({}).ok());
  }
  const rocksdb::ColumnFamilyMetaData before = compact(0);
  EXPECT_EQ(before.blob_file_count, 16U);
  EXPECT_EQ(compact(0).blob_files.front().blob_file_number, before.blob_files.front().blob_file_number);

  ASSERT_TRUE(db->DeleteRange({}, db->DefaultColumnFamily(), "a", "b").ok());
  for (int round = 0; round < 16; ++round) compact(1);
  EXPECT_LT(compact(1).blob_file_size, before.blob_file_size * 6 / 10);
  EXPECT_FALSE(db->GetOptions().enable_blob_garbage_collection);
  db.reset();
  EXPECT_TRUE(rocksdb::DestroyDB(path, options).ok());
}

}  // namespace
}  // namespace paxledger
