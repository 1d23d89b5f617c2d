#include "replication/store/obsolete_files.h"

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "absl/strings/numbers.h"
#include "rocksdb/version.h"

namespace paxledger {

namespace {

bool HasBackgroundWork(rocksdb::DB& db) {
  uint64_t compactions = 0;
  uint64_t flushes = 0;
  db.GetIntProperty(rocksdb::DB::Properties::kNumRunningCompactions, &compactions);
  db.GetIntProperty(rocksdb::DB::Properties::kNumRunningFlushes, &flushes);
  return compactions + flushes > 0;
}

int64_t CountLiveTableFiles(rocksdb::DB& db, rocksdb::ColumnFamilyHandle* family) {
  int64_t live = 0;
  for (int level = 0; level < db.NumberLevels(family); ++level) {
    std::string text;
    int64_t files = 0;
    db.GetProperty(family, rocksdb::DB::Properties::kNumFilesAtLevelPrefix + std::to_string(level), &text);
    if (absl::SimpleAtoi(text, &files)) live += files;
  }
  return live;
}

}  // namespace

void PurgeObsoleteFiles(rocksdb::DB& db, std::span<rocksdb::ColumnFamilyHandle* const> families) {
  std::vector<std::string> names;
  if (HasBackgroundWork(db) || !db.GetEnv()->GetChildren(db.GetName(), &names).ok()) return;
  int64_t surplus =
      std::ranges::count_if(names, [](const std::string& name) { return name.ends_with(".sst"); });
  for (rocksdb::ColumnFamilyHandle* family : families) surplus -= CountLiveTableFiles(db, family);
  // Enabling deletions starts a purge. It lists the directory under the database's mutex, so it must not run without need.
  if (surplus <= 0 || !db.DisableFileDeletions().ok()) return;
#if ROCKSDB_MAJOR < 9
  db.EnableFileDeletions(/*force=*/false).PermitUncheckedError();
#else
  db.EnableFileDeletions().PermitUncheckedError();
#endif
}

}  // namespace paxledger
