#include "replication/store/blob_sweep.h"

#include <algorithm>
#include <utility>

namespace paxledger {

void BlobSweep::Look(uint64_t deletion) {
  constexpr uint64_t kBytesForOneOfGarbage = 10;
  rocksdb::ColumnFamilyMetaData family;
  db_.GetColumnFamilyMetaData(family_, &family);
  uint64_t oldest = UINT64_MAX;
  uint64_t newest = 0;
  uint64_t garbage = 0;
  for (const rocksdb::BlobMetaData& file : family.blob_files) {
    oldest = std::min(oldest, file.blob_file_number);
    newest = std::max(newest, file.blob_file_number);
    garbage += file.garbage_blob_bytes;
  }
  const bool deleted = std::exchange(deletion_, deletion) != deletion;
  if (deleted || (!collects_ && garbage * kBytesForOneOfGarbage > family.blob_file_size))
    through_file_ = newest;
  const bool wanted = oldest <= through_file_;
  if (wanted == collects_) return;
  // It writes a file; where that fails it is tried at the next look.
  if (db_.SetOptions(family_, {{"enable_blob_garbage_collection", wanted ? "true" : "false"}}).ok())
    collects_ = wanted;
}

}  // namespace paxledger
