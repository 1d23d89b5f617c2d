#pragma once

#include <atomic>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <string>
#include <thread>

#include "absl/functional/any_invocable.h"
#include "base/async/executor.h"
#include "rocksdb/db.h"

namespace paxledger {

/// Compacts deleted ranges, one at a time. RocksDB by itself keeps their files until new writes overlap them, which may never happen.
/// Owns:    a thread. Borrows the database and the executor.
/// Threads: any.
class RangeReclaimer {
 public:
  RangeReclaimer(rocksdb::DB& db, Executor& executor);
  /// Cancels what is left, without its callbacks.
  ~RangeReclaimer();
  RangeReclaimer(const RangeReclaimer&) = delete;
  RangeReclaimer& operator=(const RangeReclaimer&) = delete;

  struct Range {
    rocksdb::ColumnFamilyHandle* family = nullptr;
    std::string begin;
    std::string end;
    absl::AnyInvocable<void()> done;  // is posted to the executor
  };
  void Add(Range range);

 private:
  void Run();

  rocksdb::DB& db_;
  Executor& executor_;
  std::mutex mutex_;
  std::condition_variable wake_;
  std::deque<Range> waiting_;  // guarded by mutex_
  bool stopped_ = false;       // guarded by mutex_
  std::atomic<bool> cancelled_{false};
  std::thread thread_;
};

}  // namespace paxledger
