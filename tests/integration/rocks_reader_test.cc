#include "replication/store/rocks_reader.h"

#include <chrono>
#include <future>
#include <limits>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include "gtest/gtest.h"
#include "replication/store/rocks_options.h"
#include "rocksdb/listener.h"
#include "tests/integration/rocks_engine_fixture.h"
#include "txn/shard/pending/row_changes.h"

namespace paxledger {
namespace {

/// Holds up the first compaction.
struct SlowCompaction : rocksdb::EventListener {
  void OnCompactionBegin(rocksdb::DB* /*db*/, const rocksdb::CompactionJobInfo& /*job*/) override {
    began.set_value();
    may_continue.get_future().wait();
  }
  std::promise<void> began;
  std::promise<void> may_continue;
};

TEST(RocksOptions, NoTableStopsWritesToWaitForCompaction) {
  for (const rocksdb::ColumnFamilyDescriptor& family : MakeRocksSetup(64 << 20).families) {
    EXPECT_EQ(family.options.level0_stop_writes_trigger, std::numeric_limits<int>::max()) << family.name;
    EXPECT_EQ(family.options.hard_pending_compaction_bytes_limit, 0U) << family.name;
  }
}

TEST_F(RocksEngineTest, OffloadedWorkCanReadWhileTheEngineCloses) {
  ASSERT_TRUE(TryOpen().ok());
  PutSynced(Table::kState, "key", "value");
  constexpr int kReads = 200;
  int found = 0;
  std::promise<void> began;
  engine_->Offload(
      [&, &engine = *engine_] {
        began.set_value();
        for (int read = 0; read < kReads; ++read) {
          std::this_thread::sleep_for(std::chrono::milliseconds(1));
          found += engine.Get(Table::kState, "key").value_or(std::nullopt) == "value";
        }
      },
      [] {});
  began.get_future().wait();
  engine_.reset();
  EXPECT_EQ(found, kReads);
}

TEST_F(RocksEngineTest, WrittenRowsAreFreedBeforeTheNextCheckpointWhileIndexWorkWaits) {
  ASSERT_TRUE(TryOpen().ok());
  std::promise<void> may_continue;
  engine_->Offload([waited = may_continue.get_future()] { waited.wait(); }, [] {});
  constexpr size_t kRows = 5000;
  const auto change = std::make_shared<int>();
  RowChanges<std::shared_ptr<int>> changes;
  for (size_t row = 0; row < kRows; ++row) changes.recent[std::to_string(row)] = change;
  changes.BeginRows();
  size_t budget = kRows;
  changes.AddRows(&budget, [](const auto&, const auto&) {});
  changes.RowsWritten(*engine_);
  Ingest(Table::kTables, {{"key", "value"}});
  EXPECT_EQ(change.use_count(), 1);
  may_continue.set_value();
}

TEST_F(RocksEngineTest, IndexWorkWaitsWhileCompactionIsBehind) {
  constexpr int kFiles = 20;
  const auto compaction = std::make_shared<SlowCompaction>();
  rocksdb::Options options;
  options.create_if_missing = true;
  options.level0_file_num_compaction_trigger = kFiles;
  options.listeners = {compaction};
  rocksdb::DB* opened = nullptr;
  ASSERT_TRUE(rocksdb::DB::Open(options, Directory(), &opened).ok());
  const std::unique_ptr<rocksdb::DB> db(opened);
  for (int file = 0; file < kFiles; ++file)
    ASSERT_TRUE(db->Put({}, "key", "value").ok() && db->Flush({}).ok());
  compaction->began.get_future().wait();

  std::string files_seen;
  bool has_worked = false;
  bool has_read = false;
  const RangeDeletions deletions;
  RocksReader reader(*db, std::vector(kTableCount + 1, db->DefaultColumnFamily()), deletions, executor_,
                     metrics_.counter("paxledger_engine_rows_read_total"));
  reader.Offload([&] { db->GetProperty("rocksdb.num-files-at-level0", &files_seen); },
                 [&] { has_worked = true; });
  // Payments still get their rows.
  reader.GetAhead(Table::kState, {"absent"}, [&](const std::vector<EngineRow>&) { has_read = true; });
  RunUntil([&] { return has_read; });
  compaction->may_continue.set_value();
  RunUntil([&] { return has_worked; });
  EXPECT_EQ(files_seen, "0");
}

}  // namespace
}  // namespace paxledger
