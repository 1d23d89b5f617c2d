#pragma once

#include <cstddef>
#include <memory>
#include <vector>

#include "replication/store/engine.h"
#include "rocksdb/cache.h"
#include "rocksdb/db.h"
#include "rocksdb/options.h"

namespace paxledger {

/// How RocksDB is set up: what is bounded, what is checked, and how it recovers. Every non-default has its
/// reason there.
struct RocksSetup {
  rocksdb::DBOptions database;
  std::vector<rocksdb::ColumnFamilyDescriptor>
      families;                           // "default", which stays empty, then in the order of `Table`
  std::shared_ptr<rocksdb::Cache> cache;  // memtables are charged to it too
};

RocksSetup MakeRocksSetup(size_t memory_budget_bytes);

/// A table's position in `RocksSetup::families`. History uses RocksDB's default family, because an older release could not open a database
/// with an additional one, and so could not be rolled back to.
constexpr size_t FamilyOf(Table table) {
  return table == Table::kHistory ? 0 : static_cast<size_t>(table) + 1;
}

}  // namespace paxledger
