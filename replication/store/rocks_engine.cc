#include "replication/store/rocks_engine.h"

#include <algorithm>
#include <array>
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <functional>
#include <memory>
#include <mutex>
#include <system_error>
#include <thread>
#include <tuple>
#include <type_traits>
#include <utility>
#include <variant>

#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "base/check.h"
#include "base/durable_file.h"
#include "base/log.h"
#include "base/system_clock.h"
#include "replication/core/limits.h"
#include "replication/store/batch_file.h"
#include "replication/store/blob_sweep.h"
#include "replication/store/compaction_room.h"
#include "replication/store/damage.h"
#include "replication/store/data_directory.h"
#include "replication/store/gathering_queue.h"
#include "replication/store/history_files.h"
#include "replication/store/manifest_check.h"
#include "replication/store/merges_under_way.h"
#include "replication/store/obsolete_files.h"
#include "replication/store/packed_rows.h"
#include "replication/store/range_deletions.h"
#include "replication/store/range_reclaimer.h"
#include "replication/store/rocks_options.h"
#include "replication/store/rocks_reader.h"
#include "replication/store/write_ahead_check.h"
#include "rocksdb/convenience.h"
#include "rocksdb/db.h"
#include "rocksdb/listener.h"
#include "rocksdb/sst_file_manager.h"
#include "rocksdb/sst_file_writer.h"
#include "rocksdb/write_batch.h"
#include "rocksdb/write_buffer_manager.h"

// RocksDB 8 moved the definition of Cache.
#if __has_include("rocksdb/advanced_cache.h")
#include "rocksdb/advanced_cache.h"
#endif

namespace paxledger {
namespace {

using Done = absl::AnyInvocable<void()>;

constexpr size_t kGroupBytesMax = size_t{16} << 20;
constexpr int64_t kMemorySampleMicros = 1'000'000;

size_t BytesOf(const EngineBatch& batch) {
  size_t bytes = 0;
  for (const EngineBatch::Change& change : batch.changes()) {
    bytes += std::visit(
        [](const auto& c) -> size_t {
          using Kind = std::decay_t<decltype(c)>;
          if constexpr (std::is_same_v<Kind, EngineBatch::Put>) {
            return c.key.size() + c.value.size();
          } else if constexpr (std::is_same_v<Kind, EngineBatch::Delete>) {
            return c.key.size();
          } else {
            return c.begin.size() + c.end.size();
          }
        },
        change);
  }
  return bytes;
}

/// With long runs of rows in the order of their keys, as those of a checkpoint: a memtable takes each beside the one before, and need not look
/// for its place. What comes to the same key keeps its order.
std::vector<const EngineBatch::Change*> InOrderOfKeys(const EngineBatch& batch) {
  constexpr std::ptrdiff_t kLongRun = 64;
  std::vector<const EngineBatch::Change*> changes;
  changes.reserve(batch.changes().size());
  for (const EngineBatch::Change& change : batch.changes()) changes.push_back(&change);
  auto is_put = [](const EngineBatch::Change* change) {
    return std::holds_alternative<EngineBatch::Put>(*change);
  };
  for (auto begin = changes.begin(); begin != changes.end();) {
    const auto end = std::find_if_not(begin, changes.end(), is_put);
    if (end - begin >= kLongRun) {
      std::sort(begin, end, [](const EngineBatch::Change* a, const EngineBatch::Change* b) {
        const auto& left = std::get<EngineBatch::Put>(*a);
        const auto& right = std::get<EngineBatch::Put>(*b);
        return std::tie(left.table, left.key, a) < std::tie(right.table, right.key, b);  // they lie in order
      });
    }
    begin = std::find_if(end, changes.end(), is_put);
  }
  return changes;
}

constexpr int64_t kDiskSampleMicros = 5'000'000;
constexpr uint64_t kLeftByMerges = uint64_t{64} << 20;

rocksdb::Slice ToSlice(std::string_view s) { return {s.data(), s.size()}; }

/// Ends the process: what is on disk after a failed write or sync is unknown, so it may be neither reported
/// nor retried (consensus.md rule 2).
class StopOnError : public rocksdb::EventListener {
 public:
  explicit StopOnError(std::function<void(DiskFailure)> stop) : stop_(std::move(stop)) {}
  [[noreturn]] void Stop(std::string_view what, const rocksdb::Status& status) const {
    const absl::Status error = ReportDamage(DiskDamage::kFile, ToStatus(ToAbsl(what), status));
    {
      Log(LogLevel::kError, "engine",
          "a write to the disk failed: this node is stopping; confirmed payments are safe")
          .With("doing", what)
          .With("error", status.ToString());
    }
    bool no_room = absl::IsResourceExhausted(error);
    stop_(no_room ? DiskFailure::kNoRoom : DiskFailure::kDevice);
    std::abort();
  }
  void OnBackgroundError(rocksdb::BackgroundErrorReason, rocksdb::Status* status) override {
    Stop("background work", *status);
  }

 private:
  std::function<void(DiskFailure)> stop_;
};

}  // namespace

class RocksEngine::State {
 public:
  State(std::unique_ptr<DataDirectory> directory, RocksEngineOptions options, Executor& executor,
        Metrics& metrics)
      : directory_(std::move(directory)),
        setup_(MakeRocksSetup(options.memory_budget_bytes)),
        on_error_(std::make_shared<StopOnError>(std::move(options.stop))),
        room_options_{directory_->path(), options.min_free_bytes, std::move(options.measure)},
        executor_(executor),
        metrics_(metrics),
        syncs_(metrics.counter("paxledger_engine_syncs_total")),
        groups_(metrics.counter("paxledger_engine_groups_total")),
        batches_(metrics.counter("paxledger_engine_batches_total")),
        bytes_(metrics.counter("paxledger_engine_bytes_total")),
        queued_gauge_(metrics.gauge("paxledger_engine_queued_bytes")),
        backlogged_gauge_(metrics.gauge("paxledger_engine_backlogged")),
        ingested_rows_(metrics.counter("paxledger_engine_ingested_rows_total")),
        memory_(metrics.gauge("paxledger_engine_memory_bytes")),
        sync_latency_(metrics.latency("paxledger_engine_sync_seconds")),
        write_ahead_bytes_(metrics.gauge("paxledger_disk_bytes{table=\"write_ahead\",part=\"log\"}")) {
    for (int i = 0; i < kTableCount; ++i) {
      absl::string_view name = ToAbsl(TableName(static_cast<Table>(i)));
      auto gauge = [&](absl::string_view part) {
        return &metrics.gauge(absl::StrCat("paxledger_disk_bytes{table=\"", name, "\",part=\"", part, "\"}"));
      };
      disk_bytes_[static_cast<size_t>(i)] = {gauge("rows"), gauge("blobs")};
    }
    setup_.database.listeners.insert(setup_.database.listeners.end(), {on_error_, deletions_, merges_});
    setup_.database.sst_file_manager->SetCompactionBufferSize(kLeftByMerges);
    if (options.note_manifest_size) manifest_note_.emplace();
  }

  ~State() {
    writes_.Close();
    ingests_.Close();
    if (writer_.joinable()) writer_.join();
    if (ingester_.joinable()) ingester_.join();
    reclaimer_.reset();
    watch_.Close();
    if (watcher_.joinable()) watcher_.join();
    reader_.reset();
    compactions_.reset();
    if (db_ == nullptr) return;
    if (manifest_note_.has_value()) manifest_note_->Update(*db_);
    for (rocksdb::ColumnFamilyHandle* handle : handles_) db_->DestroyColumnFamilyHandle(handle);
    rocksdb::Status closed = db_->Close();
    if (!closed.ok()) Log(LogLevel::kError, "engine", "close failed").With("error", closed.ToString());
  }

  absl::Status Start() {
    absl::StatusOr<std::unique_ptr<DiskRoom>> room = DiskRoom::Open(room_options_, metrics_);
    if (!room.ok()) return room.status();
    room_ = *std::move(room);
    absl::Status readable = CheckManifest(directory_->database());
    if (readable.ok()) readable = CutWriteAheadLogs(directory_->database(), directory_->cut());
    if (!readable.ok()) return readable;
    std::error_code error;
    was_cut_ = std::filesystem::exists(directory_->cut(), error);
    rocksdb::DB* db = nullptr;
    rocksdb::Status status =
        rocksdb::DB::Open(setup_.database, directory_->database(), setup_.families, &handles_, &db);
    if (!status.ok()) return ToStatus(absl::StrCat("cannot open ", directory_->database()), status);
    db_.reset(db);
    // RocksDB syncs the names in its folder, not that of the folder. Without it a power cut would leave an empty disk.
    absl::Status named = SyncFolder(directory_->path());
    if (!named.ok()) return named;
    reader_ = std::make_unique<RocksReader>(*db_, handles_, *deletions_, executor_,
                                            metrics_.counter("paxledger_engine_rows_read_total"));
    reclaimer_ = std::make_unique<RangeReclaimer>(*db_, executor_);
    Look();
    SampleDisk();
    compactions_ = std::make_unique<CompactionRoom>(
        *db_, handles_, [this] { return room_->spare_bytes(); }, *merges_, metrics_);
    watcher_ = std::thread([this] { WatchLoop(); });
    writer_ = std::thread([this] { WriteLoop(); });
    ingester_ = std::thread([this] { IngestLoop(); });
    return absl::OkStatus();
  }

  struct PendingWrite {
    EngineBatch batch;
    size_t bytes;
    Durability durability;
    Done done;
  };
  struct PendingIngest {
    Table table;
    size_t bytes;  // as far as they are known
    absl::AnyInvocable<absl::StatusOr<PackedPieces>()> make;
    absl::AnyInvocable<void(absl::Status)> done;
    EngineBatch batch{};  // instead of `table` and `make`
  };

  void Add(EngineBatch batch, Durability durability, Done done) {
    size_t bytes = BytesOf(batch);
    Queued(bytes);
    writes_.Add({std::move(batch), bytes, durability, std::move(done)});
  }
  void Add(PendingIngest ingest) {
    Queued(ingest.bytes);
    ingests_.Add(std::move(ingest));
  }
  void Reclaim(EngineBatch::DeleteRange range, Done done) {
    reclaimer_->Add({family(range.table), std::move(range.begin), std::move(range.end), std::move(done)});
  }
  EnginePressure pressure() const {
    constexpr uint64_t kLittleRoomBytes = uint64_t{1} << 30;
    return {!room_->has_room(), backlogged_.load(std::memory_order_relaxed),
            room_->spare_bytes() < kLittleRoomBytes};
  }
  bool was_cut() const { return was_cut_; }
  void ForgetCut() {
    if (!std::exchange(was_cut_, false)) return;
    std::error_code error;  // what is left of it is removed the next time
    std::filesystem::remove_all(directory_->cut(), error);
  }
  RocksReader& reader() { return *reader_; }
  size_t memory_bytes() const { return setup_.cache->GetUsage(); }
  DiskUse disk_use() const {
    DiskUse use;
    for (size_t i = 0; i < disk_bytes_.size(); ++i) {
      use.tables[i].rows = static_cast<uint64_t>(disk_bytes_[i].rows->value());
      use.tables[i].blobs = static_cast<uint64_t>(disk_bytes_[i].blobs->value());
    }
    use.write_ahead = static_cast<uint64_t>(write_ahead_bytes_.value());
    return use;
  }

 private:
  rocksdb::ColumnFamilyHandle* family(Table table) { return handles_[FamilyOf(table)]; }

  void Queued(size_t bytes) {
    size_t queued = queued_bytes_.fetch_add(bytes, std::memory_order_relaxed) + bytes;
    queued_gauge_.Set(static_cast<int64_t>(queued));
    if (queued >= limits::kDiskQueueBytesMax) SetBacklogged(true);
  }
  // Only well below the bound, lest it flicker.
  void Written(size_t bytes) {
    written_since_look_.fetch_add(bytes, std::memory_order_relaxed);
    size_t queued = queued_bytes_.fetch_sub(bytes, std::memory_order_relaxed) - bytes;
    queued_gauge_.Set(static_cast<int64_t>(queued));
    if (queued <= limits::kDiskQueueBytesMax / 2) SetBacklogged(false);
  }
  void SetBacklogged(bool backlogged) {
    if (backlogged_.exchange(backlogged, std::memory_order_relaxed) == backlogged) return;
    backlogged_gauge_.Set(backlogged ? 1 : 0);
    Log(backlogged ? LogLevel::kWarn : LogLevel::kInfo, "disk",
        backlogged
            ? "the disk is too slow for the load: this node rejects new payments until the disk catches up"
            : "the disk has caught up: this node accepts new payments again")
        .With("queued_bytes", queued_bytes_.load(std::memory_order_relaxed));
  }

  bool Look() {
    std::lock_guard lock(room_mutex_);
    written_since_look_.store(0, std::memory_order_relaxed);
    const MergesUnderWay::Room merges = merges_->Measure();
    bool room = room_->Look(merges.rest);
    rocksdb::SstFileManager& files = *setup_.database.sst_file_manager;
    // RocksDB holds each compaction against this bound as it begins, and again as its files are done, when to be past it is a failed write
    // and the end of the process. So those under way have all of theirs in it, and what only a beginning must leave free.
    files.SetMaxAllowedSpaceUsage(files.GetTotalSize() + merges.all + room_->spare_bytes() + kLeftByMerges);
    return room;
  }
  /// Waits for room for `bytes` on the disk; false: the queue was closed before there was any.
  template <class Queue>
  bool AwaitRoom(Queue& queue, size_t bytes) {
    while (!Look() || !room_->Fits(bytes)) {
      if (queue.ClosedSoon()) return false;
    }
    return true;
  }

  /// Files of which every row was just deleted, durably, give their room back at once: a compaction that would do it may have
  /// none to begin with. Nothing was written since that could be in them; where a snapshot still sees the rows they stay, as do those of
  /// level 0, which RocksDB drops in their order alone.
  void DropFiles() {
    for (const EngineBatch::DeleteRange& range : deleted_) {
      uint64_t snapshots = 0;
      uint64_t oldest = 0;
      const bool known = db_->GetIntProperty(rocksdb::DB::Properties::kNumSnapshots, &snapshots) &&
                         db_->GetIntProperty(rocksdb::DB::Properties::kOldestSnapshotSequence, &oldest);
      if (!known) return;
      if (snapshots > 0 && oldest < deletions_->of(range.table).newest()) continue;
      const rocksdb::Slice begin(range.begin);
      const rocksdb::Slice end(range.end);
      const rocksdb::RangePtr files(&begin, &end);
      rocksdb::Status status =
          rocksdb::DeleteFilesInRanges(db_.get(), family(range.table), &files, 1, /*include_end=*/false);
      if (!status.ok()) on_error_->Stop("dropping files", status);
    }
  }

  /// What looks at the disk and asks RocksDB for figures, which may have it wait for other work, is kept from the writer.
  void WatchLoop() {
    int64_t sampled_us = clock_.MonotonicMicros();
    BlobSweep sweep(*db_, family(Table::kLog));
    while (!watch_.ClosedSoon()) {
      Look();
      if (clock_.MonotonicMicros() - sampled_us < kDiskSampleMicros) continue;
      PurgeObsoleteFiles(*db_, handles_);
      SampleDisk();
      sweep.Look(logs_removed_.load(std::memory_order_relaxed));
      sampled_us = clock_.MonotonicMicros();
    }
  }

  void WriteLoop() {
    std::vector<PendingWrite> pending;
    while (writes_.TakeAll(&pending)) {
      for (size_t next = 0; next < pending.size();) {
        if (!room_->IsAmple(written_since_look_.load(std::memory_order_relaxed)) && !AwaitRoom(writes_, 0))
          return;
        next = WriteGroup(pending, next);
      }
    }
  }

  /// Writes the batches from `first` on, as far as one group may hold; returns the first one left.
  size_t WriteGroup(std::vector<PendingWrite>& pending, size_t first) {
    group_.Clear();
    bool sync = false;
    std::vector<Done> dones;
    size_t bytes = 0;
    size_t i = first;
    for (; i < pending.size() && group_.GetDataSize() < kGroupBytesMax && deleted_.empty(); ++i) {
      PendingWrite& write = pending[i];
      for (const EngineBatch::Change* change : InOrderOfKeys(write.batch)) AddToGroup(*change);
      if (absl::Status named = directory_->RaiseLevel(write.batch.level()); !named.ok()) {
        on_error_->Stop("recording the format level of the data",
                        rocksdb::Status::IOError(std::string(named.message())));
      }
      write.batch = EngineBatch();
      bytes += write.bytes;
      sync = sync || write.durability == Durability::kSync;
      if (write.done != nullptr) dones.push_back(std::move(write.done));
    }
    Commit(sync);
    if (sync) DropFiles();
    deleted_.clear();
    batches_.Add(i - first);
    Written(bytes);
    if (!dones.empty()) {
      executor_.Post([dones = std::move(dones)]() mutable {
        for (Done& done : dones) done();
      });
    }
    return i;
  }

  void AddToGroup(const EngineBatch::Change& change) {
    rocksdb::Status status = std::visit(
        [this](const auto& c) {
          using Kind = std::decay_t<decltype(c)>;
          if constexpr (std::is_same_v<Kind, EngineBatch::Put>) {
            std::erase_if(deleted_, [&c](const EngineBatch::DeleteRange& range) {
              return range.table == c.table && range.begin <= c.key && c.key < range.end;
            });
            return group_.Put(family(c.table), c.key, c.value);
          } else if constexpr (std::is_same_v<Kind, EngineBatch::Delete>) {
            return group_.Delete(family(c.table), c.key);
          } else {
            // RocksDB 7 would insert it with the hint of the rows of its shard and kind (StateFamily), and damage the memtable.
            Check(c.table != Table::kState || c.begin.size() <= sizeof(uint32_t),
                  "of the state, only whole shards are deleted as ranges");
            deletions_->Add(c.table, group_.Count() + 1);
            // Old entries leave in the order of their blob files. Only a whole shard's leave holes in them.
            if (c.table == Table::kLog && !c.end.starts_with(c.begin.substr(0, sizeof(uint32_t))))
              ++logs_removed_;
            deleted_.push_back(c);
            return group_.DeleteRange(family(c.table), c.begin, c.end);
          }
        },
        change);
    if (!status.ok()) on_error_->Stop("assembling a group of writes", status);
  }

  /// When the memtables are full, RocksDB flushes one of them, and blocks the writer until they are below the limit. If that one is too
  /// small, nothing flushes another, and the writer waits for ever.
  void FlushOverfullMemtables() {
    const rocksdb::WriteBufferManager& memory = *setup_.database.write_buffer_manager;
    for (int i = 0; i < kTableCount && memory.mutable_memtable_memory_usage() >= memory.buffer_size(); ++i)
      FlushMemtable(static_cast<Table>(i));
  }

  void Commit(bool sync) {
    int64_t begin_us = clock_.MonotonicMicros();
    rocksdb::Status status;
    if (group_.Count() > 0) {
      rocksdb::WriteOptions options;
      options.sync = sync;
      FlushOverfullMemtables();
      std::lock_guard lock(write_mutex_);
      deletions_->Begin();
      status = db_->Write(options, &group_);
      deletions_->End(db_->GetLatestSequenceNumber() - group_.Count());
      bytes_.Add(group_.GetDataSize());
    } else if (sync) {
      status = db_->SyncWAL();  // nothing new, but what was written lazily before must be durable now
    }
    if (!status.ok()) on_error_->Stop("storing a group of writes", status);
    groups_.Add();
    int64_t end_us = clock_.MonotonicMicros();
    if (sync) {
      syncs_.Add();
      sync_latency_.Record(end_us - begin_us);
    }
    if (end_us - memory_sampled_us_ >= kMemorySampleMicros) {
      memory_sampled_us_ = end_us;
      memory_.Set(static_cast<int64_t>(memory_bytes()));
    }
  }

  void SampleDisk() {
    if (manifest_note_.has_value()) manifest_note_->Update(*db_);
    for (int i = 0; i < kTableCount; ++i) {
      auto bytes = [&](const rocksdb::Slice& property) {
        uint64_t value = 0;
        return db_->GetIntProperty(family(static_cast<Table>(i)), property, &value)
                   ? static_cast<int64_t>(value)
                   : 0;
      };
      const DiskGauges& gauges = disk_bytes_[static_cast<size_t>(i)];
      gauges.rows->Set(bytes(rocksdb::DB::Properties::kTotalSstFilesSize));
      gauges.blobs->Set(bytes(rocksdb::DB::Properties::kTotalBlobFileSize));
    }
    write_ahead_bytes_.Set(static_cast<int64_t>(WriteAheadBytes()));
  }

  // RocksDB's own list of these files waits until none is being deleted, and may miss the word that none is any more
  // (facebook/rocksdb#14069).
  uint64_t WriteAheadBytes() const {
    uint64_t bytes = 0;
    std::error_code error;
    for (std::filesystem::directory_iterator file(directory_->database(), error), end; !error && file != end;
         file.increment(error)) {
      std::error_code gone;
      const uint64_t size = file->path().extension() == ".log" ? file->file_size(gone) : 0;
      if (!gone) bytes += size;
    }
    return bytes;
  }

  void IngestLoop() {
    std::vector<PendingIngest> pending;
    while (ingests_.TakeAll(&pending)) {
      for (size_t next = 0; next < pending.size();) {
        size_t end = IngestGroup(pending, next);
        if (end == next) return;
        next = end;
      }
    }
  }

  /// Ingests from `first` on, as far as one group may hold, so that whoever waits for the first ones can go on while the others are
  /// made. Returns the first one left; `first`: closed before there was room on the disk.
  size_t IngestGroup(std::vector<PendingIngest>& pending, size_t first) {
    std::vector<absl::Status> made;
    std::array<std::vector<std::string>, kTableCount> files;
    size_t gathered = 0;
    size_t end = first;
    for (; end < pending.size() && gathered < kGroupBytesMax; ++end) {
      PendingIngest& ingest = pending[end];
      if (ingest.make == nullptr) {
        if (!AwaitRoom(ingests_, BytesOf(ingest.batch))) return first;
        IngestAtomically(std::exchange(ingest.batch, {}));
        made.emplace_back();
        continue;
      }
      absl::StatusOr<PackedPieces> pieces = ingest.make();
      ingest.make = nullptr;
      made.push_back(pieces.status());
      if (!pieces.ok() || pieces->empty()) continue;
      size_t bytes = 0;
      for (const std::string& piece : *pieces) bytes += piece.size();
      if (!AwaitRoom(ingests_, bytes)) return first;
      gathered += bytes;
      std::vector<std::string>& of_table = files[static_cast<size_t>(ingest.table)];
      made.back() = MakeFiles(ingest.table, *pieces, &of_table);
      if (ingest.table == Table::kHistory) IngestHistory(std::exchange(of_table, {}));
    }
    for (int i = 0; i < kTableCount; ++i) IngestFiles(static_cast<Table>(i), files[static_cast<size_t>(i)]);
    for (size_t i = first; i < end; ++i) {
      Written(pending[i].bytes);
      executor_.Post([done = std::move(pending[i].done), status = std::move(made[i - first])]() mutable {
        done(status);
      });
    }
    return end;
  }

  enum class Rows : uint8_t { kCompressed, kAsTheyAre };
  std::unique_ptr<rocksdb::SstFileWriter> FileWriter(Table table, Rows rows) {
    // It is read soon: by a machine that finds out what it holds, or by a compaction.
    constexpr bool kForgetPages = false;
    rocksdb::Options options(setup_.database, setup_.families[FamilyOf(table)].options);
    if (rows == Rows::kAsTheyAre) options.compression = rocksdb::kNoCompression;
    // With `bytes_per_sync`: one sync of a whole file would delay those of the journal.
    return std::make_unique<rocksdb::SstFileWriter>(rocksdb::EnvOptions(setup_.database), options,
                                                    family(table), kForgetPages);
  }
  std::string NextFileName() { return absl::StrCat(directory_->ingest(), "/", ++ingest_files_, ".sst"); }
  void RequireWritten(const rocksdb::Status& status) const {
    if (!status.ok()) on_error_->Stop("making a file of rows", status);
  }

  void IngestAtomically(const EngineBatch& batch) {
    std::vector<Table> tables;
    std::vector<rocksdb::IngestExternalFileArg> files;
    for (int i = 0; i < kTableCount; ++i) {
      const auto table = static_cast<Table>(i);
      if (!ChangesTable(batch, table)) continue;
      tables.push_back(table);
      rocksdb::IngestExternalFileArg& file = files.emplace_back();
      file.column_family = family(table);
      file.options = HowToIngest();
      const auto writer = FileWriter(table, Rows::kAsTheyAre);  // a compaction soon rewrites them
      RequireWritten(writer->Open(file.external_files.emplace_back(NextFileName())));
      RequireWritten(AddChanges(batch, table, *writer));
      RequireWritten(writer->Finish());
    }
    if (files.empty()) return;
    for (const Table table : tables) FlushMemtable(table);
    std::lock_guard lock(write_mutex_);
    for (const Table table : tables) FlushMemtable(table);
    // While a snapshot exists, each file gets a sequence number. So any other snapshot sees all of them or none.
    const rocksdb::ManagedSnapshot snapshot(db_.get());
    const rocksdb::Status status = db_->IngestExternalFiles(files);
    if (!status.ok()) on_error_->Stop("ingesting a file of rows", status);
  }

  /// Makes one file, or for kHistory one for each series.
  absl::Status MakeFiles(Table table, const PackedPieces& pieces, std::vector<std::string>* files) {
    std::unique_ptr<rocksdb::SstFileWriter> writer;
    const size_t series_bytes = table == Table::kHistory ? kSeriesPrefixBytes : 0;
    std::string_view series;
    std::vector<std::string> made;
    uint64_t rows = 0;
    for (const std::string& piece : pieces) {
      PackedRowReader reader(piece);
      for (; reader.Next(); ++rows) {
        if (made.empty() || !reader.key().starts_with(series)) {
          if (!made.empty()) RequireWritten(writer->Finish());
          const bool has_hashes = table == Table::kHistory && IsMostlyHashes(reader.value());
          writer = FileWriter(table, has_hashes ? Rows::kAsTheyAre : Rows::kCompressed);
          RequireWritten(writer->Open(made.emplace_back(NextFileName())));
          series = reader.key().substr(0, reader.key().size() > series_bytes ? series_bytes : 0);
        }
        RequireWritten(writer->Put(ToSlice(reader.key()), ToSlice(reader.value())));
      }
      if (!reader.ok()) return absl::InvalidArgumentError("packed rows are malformed");
    }
    if (!made.empty()) RequireWritten(writer->Finish());
    ingested_rows_.Add(rows);
    files->insert(files->end(), made.begin(), made.end());
    return absl::OkStatus();
  }

  /// The files do not overlap, so one call takes all of them, and RocksDB puts each as low as it can.
  void IngestHistory(const std::vector<std::string>& files) {
    if (files.empty()) return;
    {
      std::lock_guard lock(write_mutex_);
      FlushMemtable(Table::kHistory);
      rocksdb::Status status = db_->IngestExternalFile(family(Table::kHistory), files, HowToIngest());
      if (!status.ok()) on_error_->Stop("ingesting a file of rows", status);
    }
    constexpr uint64_t kIngestsPerJoin = 16;
    if (history_ingests_++ % kIngestsPerJoin == 0) JoinSmallFiles(*db_, family(Table::kHistory));
  }

  void IngestFiles(Table table, const std::vector<std::string>& files) {
    // In order, since a later file counts where both hold a row.
    auto above = std::find_if_not(files.begin(), files.end(),
                                  [&](const std::string& file) { return IngestAtBottom(table, file); });
    if (above == files.end()) return;
    const rocksdb::IngestExternalFileOptions how = HowToIngest();
    constexpr uint64_t kLittleBytes = 4 << 20;
    if (Property(table, rocksdb::DB::Properties::kCurSizeAllMemTables) > kLittleBytes) FlushMemtable(table);
    std::lock_guard lock(write_mutex_);
    FlushMemtable(table);
    for (; above != files.end(); ++above) {
      rocksdb::Status status = db_->IngestExternalFile(family(table), {*above}, how);
      if (!status.ok()) on_error_->Stop("ingesting a file of rows", status);
    }
  }

  static rocksdb::IngestExternalFileOptions HowToIngest() {
    rocksdb::IngestExternalFileOptions how;
    how.move_files = true;
    how.write_global_seqno = false;
    return how;
  }

  /// Where no row of the file's range is there yet, as in a journal that is filled in, it goes below all others without a sequence
  /// number: then nothing needs to be flushed, and the writer does not wait. False: the file is as it was.
  bool IngestAtBottom(Table table, const std::string& file) {
    const rocksdb::ColumnFamilyOptions& options = setup_.families[FamilyOf(table)].options;
    if (options.compaction_style != rocksdb::kCompactionStyleLevel) return false;
    rocksdb::IngestExternalFileOptions how = HowToIngest();
    how.allow_global_seqno = false;
    how.allow_blocking_flush = false;
    how.fail_if_not_bottommost_level = true;
    rocksdb::Status status = db_->IngestExternalFile(family(table), {file}, how);
    if (!status.ok() && !status.IsInvalidArgument() && !status.IsTryAgain()) {
      on_error_->Stop("ingesting a file of rows", status);
    }
    return status.ok();
  }

  uint64_t Property(Table table, const rocksdb::Slice& property) {
    uint64_t value = 0;
    return db_->GetIntProperty(family(table), property, &value) ? value : UINT64_MAX;
  }

  // RocksDB before 7.10 orders files of level 0 by the sequence numbers in them. A memtable that is older than an ingested file and
  // is flushed later spans the numbers of ingested files, and once two of these are compacted RocksDB takes that for corruption and
  // stops (facebook/rocksdb#5913, #10922). So no memtable of the family may hold anything when files are ingested; most of it is
  // flushed before the writer has to wait.
  void FlushMemtable(Table table) {
    if (Property(table, rocksdb::DB::Properties::kNumEntriesActiveMemTable) == 0 &&
        Property(table, rocksdb::DB::Properties::kNumImmutableMemTable) == 0) {
      return;
    }
    rocksdb::FlushOptions how;
    how.allow_write_stall = true;
    rocksdb::Status status = db_->Flush(how, family(table));
    if (!status.ok()) on_error_->Stop("flushing rows from memory", status);
  }

  std::unique_ptr<DataDirectory> directory_;
  RocksSetup setup_;
  std::shared_ptr<StopOnError> on_error_;
  std::shared_ptr<MergesUnderWay> merges_ = std::make_shared<MergesUnderWay>();
  std::shared_ptr<RangeDeletions> deletions_ = std::make_shared<RangeDeletions>();
  bool was_cut_ = false;  // and nobody has said yet whether that counted
  DiskRoomOptions room_options_;
  std::unique_ptr<DiskRoom> room_;
  std::mutex room_mutex_;   // one look at a time
  std::mutex write_mutex_;  // nothing is written between the flush and the ingestion of a family
  Executor& executor_;
  Metrics& metrics_;
  Counter& syncs_;
  Counter& groups_;
  Counter& batches_;
  Counter& bytes_;
  Gauge& queued_gauge_;
  Gauge& backlogged_gauge_;
  Counter& ingested_rows_;
  Gauge& memory_;
  LatencyHistogram& sync_latency_;
  struct DiskGauges {
    Gauge* rows;
    Gauge* blobs;
  };
  std::array<DiskGauges, kTableCount> disk_bytes_{};
  Gauge& write_ahead_bytes_;
  std::unique_ptr<rocksdb::DB> db_;
  std::vector<rocksdb::ColumnFamilyHandle*> handles_;
  std::unique_ptr<RocksReader> reader_;
  std::unique_ptr<CompactionRoom> compactions_;
  std::unique_ptr<RangeReclaimer> reclaimer_;
  std::optional<ManifestNote> manifest_note_;
  std::atomic<uint64_t> logs_removed_{0};

  GatheringQueue<PendingWrite> writes_;
  GatheringQueue<PendingIngest> ingests_;
  GatheringQueue<Done> watch_;  // stays empty: it is closed at the end
  std::atomic<size_t> queued_bytes_{0};
  std::atomic<uint64_t> written_since_look_{0};
  std::atomic<bool> backlogged_{false};

  // The writer's own.
  SystemClock clock_;
  rocksdb::WriteBatch group_;
  std::vector<EngineBatch::DeleteRange> deleted_;  // in the group, and nothing was put there after it
  int64_t memory_sampled_us_ = 0;
  // The ingester's own.
  uint64_t ingest_files_ = 0;
  uint64_t history_ingests_ = 0;

  std::thread writer_;
  std::thread ingester_;
  std::thread watcher_;
};

absl::StatusOr<std::unique_ptr<RocksEngine>> RocksEngine::Open(RocksEngineOptions options, Executor& executor,
                                                               Metrics& metrics) {
  absl::StatusOr<std::unique_ptr<DataDirectory>> directory = DataDirectory::Open(options.path);
  if (!directory.ok()) return directory.status();
  auto state = std::make_unique<State>(*std::move(directory), std::move(options), executor, metrics);
  absl::Status started = state->Start();
  if (!started.ok()) return started;
  return std::unique_ptr<RocksEngine>(new RocksEngine(std::move(state)));
}

RocksEngine::RocksEngine(std::unique_ptr<State> state) : state_(std::move(state)) {}
// Offloaded work reads through this object.
RocksEngine::~RocksEngine() { state_->reader().Close(); }

void RocksEngine::Write(EngineBatch batch, Durability durability, absl::AnyInvocable<void()> done) {
  state_->Add(std::move(batch), durability, std::move(done));
}

void RocksEngine::Ingest(Table table, std::vector<EngineRow> rows, absl::AnyInvocable<void()> done) {
  size_t bytes = 0;
  for (const EngineRow& row : rows) bytes += row.key.size() + row.value.size();
  auto pack = [rows = std::move(rows)]() -> absl::StatusOr<PackedPieces> {
    PackedPieces pieces(1);
    for (const EngineRow& row : rows) AppendPackedRow(&pieces.front(), row.key, row.value);
    return pieces;
  };
  state_->Add({table, bytes, std::move(pack), [done = std::move(done)](absl::Status) mutable {
                 if (done != nullptr) done();
               }});
}

void RocksEngine::IngestPacked(Table table, absl::AnyInvocable<absl::StatusOr<PackedPieces>()> make,
                               absl::AnyInvocable<void(absl::Status)> done) {
  state_->Add({table, 0, std::move(make), std::move(done)});
}

void RocksEngine::IngestBatch(EngineBatch batch, absl::AnyInvocable<void()> done) {
  state_->Add({Table::kState, 0, nullptr, [done = std::move(done)](const absl::Status&) mutable { done(); },
               std::move(batch)});
}

void RocksEngine::GetAhead(Table table, std::vector<std::string> keys,
                           absl::AnyInvocable<void(std::vector<EngineRow>)> done) {
  state_->reader().GetAhead(table, std::move(keys), std::move(done));
}

void RocksEngine::Offload(absl::AnyInvocable<void()> work, absl::AnyInvocable<void()> done) {
  state_->reader().Offload(std::move(work), std::move(done));
}

void RocksEngine::Reclaim(EngineBatch::DeleteRange range, absl::AnyInvocable<void()> done) {
  state_->Reclaim(std::move(range), std::move(done));
}

std::unique_ptr<EngineSnapshot> RocksEngine::Snapshot() { return state_->reader().Snapshot(); }

absl::StatusOr<std::optional<std::string>> RocksEngine::Get(Table table, std::string_view key) {
  return state_->reader().Get(nullptr, table, key);
}

std::unique_ptr<EngineCursor> RocksEngine::Scan(Table table, std::string_view begin, std::string_view end) {
  return state_->reader().Scan(nullptr, table, begin, end);
}

EnginePressure RocksEngine::pressure() const { return state_->pressure(); }
bool RocksEngine::was_cut() const { return state_->was_cut(); }
void RocksEngine::ForgetCut() { state_->ForgetCut(); }
DiskUse RocksEngine::disk_use() const { return state_->disk_use(); }
size_t RocksEngine::MemoryBytes() const { return state_->memory_bytes(); }

}  // namespace paxledger
