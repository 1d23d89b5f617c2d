#pragma once

#include <cstdint>

#include "rocksdb/db.h"

namespace paxledger {

/// Says when the blob files of the journal are collected. RocksDB, once told to, copies the oldest quarter of them in each compaction that meets
/// their keys, whether or not they hold garbage; and a journal only grows. So they are collected only after much has become garbage, until all files of
/// that time are gone.
/// Borrows: the database.
/// Threads: one.
class BlobSweep {
 public:
  BlobSweep(rocksdb::DB& db, rocksdb::ColumnFamilyHandle* family) : db_(db), family_(family) {}
  /// Now and then. `deletion`: changes whenever a shard's log is removed; RocksDB does not count all that those make garbage.
  void Look(uint64_t deletion);

 private:
  rocksdb::DB& db_;
  rocksdb::ColumnFamilyHandle* family_;
  uint64_t deletion_ = 0;
  uint64_t through_file_ = 0;  // those up to this number are to go
  bool collects_ = false;
};

}  // namespace paxledger
