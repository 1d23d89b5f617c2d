#include "backup/replay/reclaim_space.h"

#include <memory>

#include "absl/strings/str_cat.h"
#include "replication/store/rocks_options.h"
#include "replication/store/rocks_reader.h"

namespace paxledger::backup {
namespace {

constexpr size_t kCompactionMemoryBytes = size_t{64} << 20;

rocksdb::Status CompactDeleted(rocksdb::DB& db, const std::vector<rocksdb::ColumnFamilyHandle*>& families,
                               const std::vector<EngineBatch::DeleteRange>& deleted, JournalBlobs blobs) {
  rocksdb::CompactRangeOptions options;
  options.blob_garbage_collection_policy = rocksdb::BlobGarbageCollectionPolicy::kDisable;
  for (const EngineBatch::DeleteRange& range : deleted) {
    const rocksdb::Slice begin(range.begin);
    const rocksdb::Slice end(range.end);
    rocksdb::Status status = db.CompactRange(options, families[FamilyOf(range.table)], &begin, &end);
    if (!status.ok()) return status;
  }
  if (blobs == JournalBlobs::kKeep) return rocksdb::Status::OK();
  options.bottommost_level_compaction = rocksdb::BottommostLevelCompaction::kForceOptimized;
  options.blob_garbage_collection_policy = rocksdb::BlobGarbageCollectionPolicy::kForce;
  options.blob_garbage_collection_age_cutoff = 1;
  return db.CompactRange(options, families[FamilyOf(Table::kLog)], nullptr, nullptr);
}

}  // namespace

absl::Status ReclaimSpace(const std::string& data_dir, const std::vector<EngineBatch::DeleteRange>& deleted,
                          JournalBlobs blobs) {
  RocksSetup setup = MakeRocksSetup(kCompactionMemoryBytes);
  // Obsolete files must be gone when the database is closed, and not wait for a background thread.
  setup.database.sst_file_manager = nullptr;
  std::vector<rocksdb::ColumnFamilyHandle*> families;
  rocksdb::DB* opened = nullptr;
  rocksdb::Status status =
      rocksdb::DB::Open(setup.database, data_dir + "/db", setup.families, &families, &opened);
  if (status.ok()) {
    const std::unique_ptr<rocksdb::DB> db(opened);
    status = CompactDeleted(*db, families, deleted, blobs);
    for (rocksdb::ColumnFamilyHandle* family : families) db->DestroyColumnFamilyHandle(family);
    const rocksdb::Status closed = db->Close();
    if (status.ok()) status = closed;
  }
  return status.ok() ? absl::OkStatus() : ToStatus(absl::StrCat("cannot compact ", data_dir), status);
}

}  // namespace paxledger::backup
