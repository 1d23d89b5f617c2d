#pragma once

#include <algorithm>
#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>

#include "replication/store/engine.h"
#include "rocksdb/db.h"
#include "rocksdb/listener.h"

namespace paxledger {

/// Knows of each table whether range deletions may be in memory, which RocksDB does not say. A start finds none there: what it
/// recovers it writes to files.
/// Threads: any; `Add`, `Begin` and `End` are the writer's.
class RangeDeletions : public rocksdb::EventListener {
 public:
  class OfTable {
   public:
    /// A scan may meet one in memory if this, read after the scan began, is above what `flushed` was before.
    uint64_t newest() const { return newest_.load(); }
    uint64_t flushed() const { return flushed_.load(); }

   private:
    friend class RangeDeletions;
    std::atomic<uint64_t> newest_{0};
    std::atomic<uint64_t> flushed_{0};
    uint32_t in_group_ = 0;  // its number there; 0: none
  };
  const OfTable& of(Table table) const { return tables_[static_cast<size_t>(table)]; }

  /// The change with this number, from 1 on, of the next group of writes deletes a range of the table.
  void Add(Table table, uint32_t number) { tables_[static_cast<size_t>(table)].in_group_ = number; }
  /// The group is about to be written...
  void Begin() {
    for (OfTable& table : tables_) {
      if (table.in_group_ > 0) table.newest_.store(UINT64_MAX);
    }
  }
  /// ...and has been, after this sequence number.
  void End(uint64_t before) {
    for (OfTable& table : tables_) {
      if (table.in_group_ > 0) table.newest_.store(before + table.in_group_);
      table.in_group_ = 0;
    }
  }
  void OnFlushCompleted(rocksdb::DB*, const rocksdb::FlushJobInfo& flushed) override {
    for (size_t i = 0; i < tables_.size(); ++i) {
      const auto table = static_cast<Table>(i);
      if (flushed.cf_name !=
          (table == Table::kHistory ? rocksdb::kDefaultColumnFamilyName : TableName(table)))
        continue;
      std::atomic<uint64_t>& through = tables_[i].flushed_;
      through.store(std::max<uint64_t>(through.load(), flushed.largest_seqno));
    }
  }

 private:
  std::array<OfTable, kTableCount> tables_;
};

}  // namespace paxledger
