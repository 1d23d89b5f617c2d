#include "replication/store/rocks_options.h"

#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <cstdarg>
#include <cstdio>
#include <limits>
#include <memory>
#include <string>
#include <string_view>
#include <thread>
#include <utility>

#include "base/log.h"
#include "replication/store/history_files.h"
#include "replication/store/open_files.h"
#include "rocksdb/convenience.h"
#include "rocksdb/env.h"
#include "rocksdb/filter_policy.h"
#include "rocksdb/listener.h"
#include "rocksdb/slice_transform.h"
#include "rocksdb/sst_file_manager.h"
#include "rocksdb/table.h"
#include "rocksdb/write_buffer_manager.h"

namespace paxledger {
namespace {

constexpr size_t kMiB = size_t{1} << 20;
constexpr double kFilterBitsPerKey = 10;

/// RocksDB warns when it creates a database, and version 9 also for each file that it ingests.
bool IsRoutine(std::string_view warning) {
  return warning.find(" dir NotFound") != std::string_view::npos ||
         warning.find("Tail prefetch size") != std::string_view::npos ||
         warning.find("opened without unique ID") != std::string_view::npos;
}

/// RocksDB's warnings go to our log; it keeps no file of its own, whose writing fails, by an assertion, on a full disk.
class Warnings : public rocksdb::Logger {
 public:
  Warnings() : Logger(rocksdb::InfoLogLevel::WARN_LEVEL) {}
  using Logger::Logv;
  void Logv(const char* format, va_list arguments) override {
    char text[1024];
    if (std::vsnprintf(text, sizeof text, format, arguments) < 0) return;
    if (!IsRoutine(text)) Log(LogLevel::kWarn, "rocksdb", text);
  }
};

/// Where all cores are busy, payments go before compactions; not far before, as writes wait for those in the end.
class CompactionsYield : public rocksdb::EventListener {
 public:
  void OnCompactionBegin(rocksdb::DB* /*db*/, const rocksdb::CompactionJobInfo& job) override {
    constexpr int kNiceness = 5;
    constexpr size_t kBehindFiles = 24;  // twice what begins a compaction of ingested files
    constexpr rlim_t kBackToZero = 20;
    rlimit may{};
    if (::geteuid() != 0 && (::getrlimit(RLIMIT_NICE, &may) != 0 || may.rlim_cur < kBackToZero))
      return;  // it could not be undone
    // Of this thread alone: Linux keeps a niceness for each. Flushes have another one.
    (void)::setpriority(PRIO_PROCESS, 0, job.input_files.size() < kBehindFiles ? kNiceness : 0);
  }
};

rocksdb::CompressionType FastCompression() {
  std::vector<rocksdb::CompressionType> known = rocksdb::GetSupportedCompressions();
  bool lz4 = std::find(known.begin(), known.end(), rocksdb::kLZ4Compression) != known.end();
  return lz4 ? rocksdb::kLZ4Compression : rocksdb::kNoCompression;
}

rocksdb::BlockBasedTableOptions TableOptions(const std::shared_ptr<rocksdb::Cache>& cache) {
  rocksdb::BlockBasedTableOptions table;
  table.block_cache = cache;
  table.format_version = 5;
  // Index and filters live in the cache, in parts: outside it they would grow with the data, whatever the
  // budget.
  table.cache_index_and_filter_blocks = true;
  table.cache_index_and_filter_blocks_with_high_priority = true;
  table.pin_top_level_index_and_filter = true;
  table.index_type = rocksdb::BlockBasedTableOptions::kTwoLevelIndexSearch;
  table.partition_filters = true;
  table.metadata_block_size = 4096;
  return table;
}

rocksdb::ColumnFamilyOptions FamilyOptions(const rocksdb::BlockBasedTableOptions& table) {
  rocksdb::ColumnFamilyOptions family;
  family.max_write_buffer_number = 2;
  family.compression = FastCompression();
  family.force_consistency_checks = true;
  // RocksDB may slow writes down, but never stop them: the compaction that it waits for may not fit on the disk.
  family.level0_stop_writes_trigger = std::numeric_limits<int>::max();
  family.hard_pending_compaction_bytes_limit = 0;
  family.table_factory.reset(rocksdb::NewBlockBasedTableFactory(table));
  return family;
}

/// Values of the log are written once and must not be rewritten by every compaction of their small keys: long ones lie in blob
/// files. What a sync promises is the write-ahead log's; a flush moves a value to its blob file, synced, before that log may go.
/// Blob files are collected (blob_sweep.h), since a row is written again where its index is decided anew: a blob goes only when no row names it,
/// and the row of a chosen entry stays until it is archived.
rocksdb::ColumnFamilyOptions LogFamily(const std::shared_ptr<rocksdb::Cache>& cache) {
  rocksdb::ColumnFamilyOptions family = FamilyOptions(TableOptions(cache));
  family.enable_blob_files = true;
  family.min_blob_size = 1024;
  family.blob_file_size = 64 * kMiB;
  family.blob_compression_type = FastCompression();
  return family;
}

rocksdb::ColumnFamilyOptions FilteredFamily(const std::shared_ptr<rocksdb::Cache>& cache) {
  rocksdb::BlockBasedTableOptions table = TableOptions(cache);
  table.filter_policy.reset(rocksdb::NewBloomFilterPolicy(kFilterBitsPerKey));
  table.whole_key_filtering = true;
  return FamilyOptions(table);
}

/// Each large checkpoint adds a file that overlaps all rows of its shard, so more files are gathered for one compaction.
rocksdb::ColumnFamilyOptions ForCheckpoints(rocksdb::ColumnFamilyOptions family, int files) {
  family.level0_file_num_compaction_trigger = files;
  family.level0_slowdown_writes_trigger = files + 28;
  return family;
}

/// A checkpoint writes thousands of rows in the order of their keys (see InOrderOfKeys in the engine): each is put beside the one before, of the
/// same shard and kind.
rocksdb::ColumnFamilyOptions StateFamily(const std::shared_ptr<rocksdb::Cache>& cache) {
  constexpr size_t kShardAndKindBytes = 5;
  rocksdb::ColumnFamilyOptions family = FilteredFamily(cache);
  family.memtable_insert_with_hint_prefix_extractor.reset(
      rocksdb::NewFixedPrefixTransform(kShardAndKindBytes));
  return family;
}

/// Rows at random keys that come as ingested files and are never changed: universal compaction rewrites each
/// a few times only, and the filter answers for the files that do not hold a key. Ids and amounts hardly compress: LZ4 took 5 %
/// of a busy node's time here.
rocksdb::ColumnFamilyOptions TablesFamily(const std::shared_ptr<rocksdb::Cache>& cache) {
  rocksdb::ColumnFamilyOptions family = FilteredFamily(cache);
  family.compaction_style = rocksdb::kCompactionStyleUniversal;
  family.compression = rocksdb::kNoCompression;
  // More files to look at (most are ruled out by shard or filter) against a third of the rewriting.
  family.level0_file_num_compaction_trigger = 12;
  // A snapshot's files follow one another without overlap: they are moved to a lower level as they are.
  family.compaction_options_universal.allow_trivial_move = true;
  // Only ingestion brings files here. To slow down writers, which are those of the other tables, would not make them fewer; where
  // merging falls behind for long it must show all the same.
  family.level0_slowdown_writes_trigger = 60;
  return family;
}

rocksdb::ColumnFamilyOptions HistoryFamily(const std::shared_ptr<rocksdb::Cache>& cache) {
  rocksdb::ColumnFamilyOptions family = FamilyOptions(TableOptions(cache));
  family.table_properties_collector_factories = {CompactRangeDeletions()};
  return family;
}

// Files that are not needed any more are renamed, and a thread of their own deletes them: the file system takes 30 ms for one of 64 MiB, and the
// writer, who drops hundreds with a shard, would hold up payments meanwhile. The rate is above what a disk does, so nothing waits for it.
constexpr int64_t kDeletedBytesPerSecond = int64_t{8} << 30;
constexpr double kTrashMax = 1e6;  // in databases: never so much that it is deleted at once

uint64_t DescriptorsMax() {
  rlimit limit{};
  return ::getrlimit(RLIMIT_NOFILE, &limit) == 0 ? limit.rlim_cur : 1024;
}

}  // namespace

RocksSetup MakeRocksSetup(size_t memory_budget_bytes) {
  RocksSetup setup;
  setup.cache =
      rocksdb::NewLRUCache(memory_budget_bytes, /*num_shard_bits=*/2, /*strict_capacity_limit=*/false,
                           /*high_pri_pool_ratio=*/0.5);
  rocksdb::DBOptions& db = setup.database;
  db.create_if_missing = true;
  db.create_missing_column_families = true;
  // Memtables get a third of the budget. Near it the oldest is flushed, at it the writer waits for the flush.
  size_t memtables = std::max(memory_budget_bytes / 3, 4 * kMiB);
  db.write_buffer_manager =
      std::make_shared<rocksdb::WriteBufferManager>(memtables, setup.cache, /*allow_stall=*/true);
  db.max_open_files = static_cast<int>(EngineFilesMax(DescriptorsMax()));
  db.max_total_wal_size = 64 * kMiB;
  db.max_background_jobs = static_cast<int>(std::clamp(std::thread::hardware_concurrency() / 2, 2U, 8U));
  db.listeners = {std::make_shared<CompactionsYield>()};
  db.bytes_per_sync = kMiB;
  db.info_log = std::make_shared<Warnings>();
  // One writer: nothing to hand over between, or insert concurrently.
  db.allow_concurrent_memtable_write = false;
  db.enable_write_thread_adaptive_yield = false;
  // Only an unsynced torn tail may be dropped (consensus.md rule 19). The default would cut the log at the
  // first damaged record and lose the synced ones after it in silence. A log that ends too early, and is not
  // the last, is found by the sizes in the manifest.
  db.wal_recovery_mode = rocksdb::WALRecoveryMode::kTolerateCorruptedTailRecords;
  db.track_and_verify_wals_in_manifest = true;
  // What recovery reads from the write-ahead log is written anew and synced before anything is said: after a sync that
  // failed, the page cache may show what the disk does not hold.
  db.avoid_flush_during_recovery = false;
  db.paranoid_checks = true;
  // Refuses to begin a compaction that would not fit; the engine tells it how much that is.
  db.sst_file_manager.reset(rocksdb::NewSstFileManager(
      rocksdb::Env::Default(), /*info_log=*/nullptr, /*trash_dir=*/"", kDeletedBytesPerSecond,
      /*delete_existing_trash=*/true, /*status=*/nullptr, kTrashMax));
  // Rule 2: never retried.
  db.max_bgerror_resume_count = 0;

  rocksdb::ColumnFamilyOptions plain = FamilyOptions(TableOptions(setup.cache));
  setup.families = {{rocksdb::kDefaultColumnFamilyName, HistoryFamily(setup.cache)},
                    {"log", LogFamily(setup.cache)},
                    {"meta", plain},
                    {"state", ForCheckpoints(StateFamily(setup.cache), 16)},
                    {"queues", ForCheckpoints(plain, 8)},
                    {"tables", TablesFamily(setup.cache)}};
  for (rocksdb::ColumnFamilyDescriptor& family : setup.families)
    family.options.write_buffer_size = memtables / 4;
  return setup;
}

}  // namespace paxledger
