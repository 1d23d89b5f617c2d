#pragma once

#include <span>

#include "rocksdb/db.h"

namespace paxledger {

/// Deletes the table files that RocksDB no longer needs. If an ingestion or a point read is the last user of a compacted file, RocksDB keeps
/// that file until its next flush or compaction, which an idle node may never run.
void PurgeObsoleteFiles(rocksdb::DB& db, std::span<rocksdb::ColumnFamilyHandle* const> families);

}  // namespace paxledger
