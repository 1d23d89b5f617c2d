#pragma once

#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "base/metrics/metrics.h"
#include "base/system_clock.h"
#include "replication/store/merges_under_way.h"
#include "rocksdb/db.h"

namespace paxledger {

/// Keeps compactions going where the one that RocksDB chooses does not fit on the disk. RocksDB is refused that one, chooses it again
/// a second later, for ever, and meanwhile compacts little else; files pile up in level 0 until it slows all writes. Here
/// the column family is taken from it instead, which also ends those stalls; the smallest neighbours in level 0 are merged as
/// far as they fit; and it is given back once there is more room.
/// Owns:    a thread. Borrows the rest, which outlive it.
/// Threads: any one.
class CompactionRoom {
 public:
  /// `spare`: the bytes that a compaction may take now.
  CompactionRoom(rocksdb::DB& db, const std::vector<rocksdb::ColumnFamilyHandle*>& families,
                 std::function<uint64_t()> spare, MergesUnderWay& merges, Metrics& metrics);
  /// Ends what is under way; the database can then only be read and closed.
  ~CompactionRoom();
  CompactionRoom(const CompactionRoom&) = delete;
  CompactionRoom& operator=(const CompactionRoom&) = delete;

 private:
  struct Family {
    rocksdb::ColumnFamilyHandle* handle;
    bool taken = false;
    uint64_t spare_then = 0;  // when it was taken
    int64_t taken_us = 0;
  };
  struct Run {
    std::string file;
    uint64_t bytes;
    bool busy;
  };

  void Loop();
  void Look();
  /// The largest family of which RocksDB wants to compact something.
  Family* Refused();
  void Take(Family& family);
  bool MayGiveBack(const Family& family);
  void GiveBack(Family& family);
  void MergeSmallest(const Family& family);
  /// So many runs, one after the other, that take the least; none: they do not fit.
  static std::vector<std::string> Smallest(const std::vector<Run>& runs, size_t count, uint64_t bytes_max);
  uint64_t Number(const Family& family, const std::string& property) const;
  void DisableChoice(const Family& family, const char* disabled);

  rocksdb::DB& db_;
  std::vector<Family> families_;
  std::function<uint64_t()> spare_;
  MergesUnderWay& merges_;
  Gauge& taken_;
  SystemClock clock_;
  uint64_t refusals_ = 0;  // seen so far
  std::mutex mutex_;
  std::condition_variable wake_;
  bool closed_ = false;  // guarded by mutex_
  std::thread thread_;
};

}  // namespace paxledger
