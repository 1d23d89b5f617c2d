#pragma once

#include <condition_variable>
#include <deque>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include "absl/status/status.h"
#include "absl/strings/string_view.h"
#include "base/async/executor.h"
#include "base/async/work_thread.h"
#include "base/metrics/metrics.h"
#include "replication/store/engine.h"
#include "replication/store/range_deletions.h"
#include "replication/store/rocks_options.h"
#include "rocksdb/db.h"

namespace paxledger {

/// kDataLoss where RocksDB found a checksum that does not match, else kInternal.
absl::Status ToStatus(absl::string_view what, const rocksdb::Status& status);

/// The reading side of `RocksEngine`: cursors, snapshots, and a thread that reads pages of them.
/// Owns:    the thread. Borrows the rest, which outlive it.
/// Threads: the node's strand.
class RocksReader {
 public:
  RocksReader(rocksdb::DB& db, std::vector<rocksdb::ColumnFamilyHandle*> families,
              const RangeDeletions& deletions, Executor& executor, Counter& rows_read);
  /// Carries out what was asked for.
  ~RocksReader();
  /// Waits for the offloaded work that is running, which may still read, and drops the rest. Nothing may be asked for afterwards.
  void Close();

  absl::StatusOr<std::optional<std::string>> Get(const rocksdb::Snapshot* as_of, Table table,
                                                 std::string_view key) const;
  std::unique_ptr<EngineCursor> Scan(const rocksdb::Snapshot* as_of, Table table, std::string_view begin,
                                     std::string_view end) const;
  std::unique_ptr<EngineSnapshot> Snapshot();
  void Offload(absl::AnyInvocable<void()> work, absl::AnyInvocable<void()> done);
  void GetAhead(Table table, std::vector<std::string> keys,
                absl::AnyInvocable<void(std::vector<EngineRow>)> done);

 private:
  class Snapshotted;
  struct Held;
  struct Request {
    std::shared_ptr<Held> snapshot;
    Table table;
    std::string begin;
    std::string end;
    size_t bytes;
    absl::AnyInvocable<void(absl::StatusOr<EnginePage>)> done;
  };
  void Add(Request request);
  void Loop();
  void AwaitCompaction();
  absl::StatusOr<EnginePage> ReadPage(const Request& request) const;
  rocksdb::ColumnFamilyHandle* family(Table table) const { return families_[FamilyOf(table)]; }

  rocksdb::DB& db_;
  std::vector<rocksdb::ColumnFamilyHandle*> families_;  // by FamilyOf
  const RangeDeletions& deletions_;
  Executor& executor_;
  Counter& rows_read_;
  std::mutex mutex_;
  std::condition_variable wake_;
  std::deque<Request> requests_;  // guarded by mutex_
  bool closed_ = false;           // guarded by mutex_
  std::thread thread_;
  std::optional<WorkThread> worker_{std::in_place};  // nullopt: closed
  WorkThread ahead_;  // payments wait for these reads, so they do not queue behind pages
};

}  // namespace paxledger
