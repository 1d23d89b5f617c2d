// What the engine makes of a disk that fails it: reads that fail, room that runs out, and files that take long to delete.
#include <fcntl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <atomic>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <thread>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "base/random.h"
#include "gtest/gtest.h"
#include "replication/store/merges_under_way.h"
#include "rocksdb/db.h"
#include "rocksdb/version.h"
#include "tests/integration/rocks_engine_fixture.h"

namespace {

std::atomic<bool> deletes_take_long{false};
std::atomic<int> deletes_under_way{0};

}  // namespace

// The file system's, as RocksDB calls it.
extern "C" int unlink(const char* path) noexcept {
  if (deletes_take_long && std::string_view(path).find("/db/") != std::string_view::npos) {
    ++deletes_under_way;
    while (deletes_take_long) std::this_thread::sleep_for(std::chrono::milliseconds(10));
  }
  return static_cast<int>(::syscall(SYS_unlinkat, AT_FDCWD, path, 0));
}

namespace paxledger {
namespace {

using EngineTroubleTest = RocksEngineTest;

constexpr Table kAllTables[] = {Table::kLog,    Table::kMeta,   Table::kState,
                                Table::kQueues, Table::kTables, Table::kHistory};

std::vector<EngineRow> RowsOf(char first, int count) {
  std::vector<EngineRow> rows;
  for (int i = 0; i < count; ++i) {
    rows.push_back(
        {absl::StrCat(std::string(1, first), 1000 + i), std::string(100, static_cast<char>('a' + i % 26))});
  }
  return rows;
}

// The library loses the error, and with it every later row of the level, unless range deletions are ignored.
TEST_F(EngineTroubleTest, DamageWhereAFileBeginsIsAnErrorOfEveryScanThatComesThere) {
  for (Table table : kAllTables) {
    for (bool deletions : {false, true}) {
      SCOPED_TRACE(absl::StrCat(std::string(TableName(table)), deletions ? ", beside a deleted range" : ""));
      ASSERT_TRUE(TryOpen().ok());
      std::vector<fs::path> files;
      for (char first : {'a', 'b', 'c'}) {
        std::set<std::string> before = SortedFiles();
        Ingest(table, RowsOf(first, 500));
        for (const std::string& name : SortedFiles()) {
          if (!before.contains(name)) files.push_back(fs::path(Directory()) / "db" / name);
        }
      }
      ASSERT_EQ(files.size(), 3u);
      if (deletions) {
        EngineBatch batch;
        batch.Add(EngineBatch::DeleteRange{table, "a110", "a120"});
        WriteSynced(std::move(batch));
      }
      engine_.reset();
      {
        std::fstream file(files[1], std::ios::in | std::ios::out | std::ios::binary);
        file.seekp(20);
        file.put('\x7f');
      }
      ASSERT_TRUE(TryOpen().ok());
      int rows = 0;
      std::unique_ptr<EngineCursor> cursor = engine_->Scan(table, "a", "d");
      for (; cursor->valid(); cursor->Next()) ++rows;
      // RocksDB 7 ingests files of `tables` as separate runs, which a scan opens all at once. RocksDB 9 puts them in one level.
      const bool separate_runs = ROCKSDB_MAJOR < 9 && table == Table::kTables;
      const int before_damage = deletions ? 400 : 500;
      EXPECT_EQ(rows, separate_runs ? 0 : before_damage);
      EXPECT_EQ(cursor->status().code(), absl::StatusCode::kDataLoss) << cursor->status();
      cursor.reset();
      std::optional<absl::Status> read;
      std::unique_ptr<EngineSnapshot> snapshot = engine_->Snapshot();
      snapshot->Read(table, "a", "d", 1 << 20,
                     [&](const absl::StatusOr<EnginePage>& page) { read = page.status(); });
      RunUntil([&] { return read.has_value(); });
      EXPECT_EQ(read->code(), absl::StatusCode::kDataLoss) << *read;
      snapshot.reset();
      engine_.reset();
      fs::remove_all(Directory());
    }
  }
}

TEST_F(EngineTroubleTest, ScansAgreeWithAMapWhateverIsWrittenDeletedAndIngested) {
  Random random(20261219);
  ASSERT_TRUE(TryOpen(size_t{12} << 20).ok());
  std::map<std::string, std::string> expected[kTableCount];
  auto key = [&random] { return absl::StrCat("k", 1000 + random.Below(3000)); };
  for (int step = 0; step < 1500; ++step) {
    const Table table = kAllTables[random.Below(kTableCount)];
    std::map<std::string, std::string>& rows = expected[static_cast<size_t>(table)];
    const uint64_t what = random.Below(100);
    if (what < 30) {
      const std::string at = key();
      rows[at] = absl::StrCat("put ", step, std::string(2000, 'v'));
      PutSynced(table, at, rows[at]);
    } else if (what < 40) {
      std::string begin = key();
      std::string end = key();
      if (end < begin) std::swap(begin, end);
      if (table == Table::kState) begin = begin.substr(0, 4);  // the engine takes no other ranges there
      rows.erase(rows.lower_bound(begin), rows.lower_bound(end));
      EngineBatch batch;
      batch.Add(EngineBatch::DeleteRange{table, begin, end});
      WriteSynced(std::move(batch));
    } else if (what < 60) {
      std::vector<EngineRow> file;
      const uint64_t first = 1000 + random.Below(2900);
      for (uint64_t at = first; at < first + 100; ++at)
        file.push_back({absl::StrCat("k", at), absl::StrCat("file ", step)});
      for (const EngineRow& row : file) rows[row.key] = row.value;
      Ingest(table, std::move(file));
    } else if (what < 98) {
      const std::string begin = key();
      const std::string end = random.Chance(1, 2) ? key() : "";
      auto row = rows.lower_bound(begin);
      std::unique_ptr<EngineCursor> cursor = engine_->Scan(table, begin, end);
      for (; cursor->valid(); cursor->Next(), ++row) {
        ASSERT_TRUE(row != rows.end() && cursor->key() == row->first && cursor->value() == row->second)
            << "step " << step << ", " << cursor->key();
      }
      ASSERT_TRUE(cursor->status().ok()) << cursor->status();
      ASSERT_TRUE(row == rows.end() || (!end.empty() && row->first >= end))
          << "step " << step << ", " << row->first;
    } else {
      engine_.reset();
      ASSERT_TRUE(TryOpen(size_t{12} << 20).ok());
    }
  }
}

TEST_F(EngineTroubleTest, FilesOfADeletedRangeGiveTheirRoomBackAtOnceUnlessASnapshotSeesThem) {
  for (Table table : {Table::kLog, Table::kState}) {
    ASSERT_TRUE(TryOpen().ok());
    for (char first : {'a', 'b', 'c', 'd'}) Ingest(table, RowsOf(first, 500));
    ASSERT_EQ(SortedFiles().size(), 4u);
    std::unique_ptr<EngineSnapshot> snapshot = engine_->Snapshot();
    EngineBatch first;
    first.Add(EngineBatch::DeleteRange{table, "b", "c"});
    WriteSynced(std::move(first));
    EXPECT_EQ(SortedFiles().size(), 4u);
    EXPECT_TRUE((*snapshot->Get(table, "b1000")).has_value());
    snapshot.reset();
    EngineBatch second;
    second.Add(EngineBatch::DeleteRange{table, "b", "d"});
    second.Add(EngineBatch::Put{table, "e", "1"});
    WriteSynced(std::move(second));
    EXPECT_EQ(SortedFiles().size(), 2u);
    EXPECT_EQ(Read(table, "b1000"), std::nullopt);
    EXPECT_EQ(Read(table, "d1000"), std::string(100, 'a'));
    engine_.reset();
    ASSERT_TRUE(TryOpen().ok());
    EXPECT_EQ(Read(table, "c1499"), std::nullopt);
    EXPECT_EQ(Read(table, "a1499").has_value(), true);
    engine_.reset();
    fs::remove_all(Directory());
  }
}

TEST_F(EngineTroubleTest, WritesGoOnWhileTheFileSystemDeletesAFile) {
  ASSERT_TRUE(TryOpen(size_t{12} << 20).ok());
  Ingest(Table::kState, RowsOf('a', 500));
  deletes_take_long = true;
  EngineBatch dropped;
  dropped.Add(EngineBatch::DeleteRange{Table::kState, "a", "b"});
  WriteSynced(std::move(dropped));
  // Until a log is deleted as well; then for longer than it takes until the engine looks at its figures.
  const std::string value(100'000, 'v');
  for (int i = 0; i < 1000 && deletes_under_way == 0; ++i)
    PutSynced(Table::kLog, absl::StrCat("k", i), value);
  EXPECT_GT(deletes_under_way, 0);
  const auto until = std::chrono::steady_clock::now() + std::chrono::seconds(6);
  for (int i = 0; std::chrono::steady_clock::now() < until && !HasFatalFailure(); ++i) {
    PutSynced(Table::kMeta, absl::StrCat("k", i), "v");
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
  }
  deletes_take_long = false;
}

// Of what there is, a merge of all of `tables` needs more than may be taken.
TEST_F(EngineTroubleTest, WritesAndSmallerCompactionsGoOnWhereTheChosenOneHasNoRoom) {
  free_bytes_ = kMinFree + (kMinFree / 4);  // 48 MiB of it for compactions
  ASSERT_TRUE(TryOpen().ok());
  constexpr int kFiles = 200;
  Random random(1);
  std::string value(1000, 0);
  for (int i = 0; i < kFiles; ++i) {
    std::vector<EngineRow> rows;
    for (int row = 0; row < 1000; ++row) {
      for (char& byte : value) byte = static_cast<char>(random.Below(256));
      rows.push_back({absl::StrCat("k", 10'000 + row * 7, "-", 1000 + i), value});
    }
    Ingest(Table::kTables, std::move(rows));
    PutSynced(Table::kLog, absl::StrCat("k", i), "v");
  }
  EXPECT_EQ(metrics_.gauge("paxledger_compactions_without_room").value(), 1);
  RunUntil([&] { return SortedFiles().size() < 40; });
  EXPECT_EQ(Read(Table::kTables, "k10000-1000").has_value(), true);
  free_bytes_ = uint64_t{1} << 40;
  RunUntil([&] { return metrics_.gauge("paxledger_compactions_without_room").value() == 0; });
}

TEST_F(EngineTroubleTest, WhatACompactionStillTakesIsLeftToIt) {
  fs::create_directories(Directory());
  uint64_t free_bytes = 10 * kMinFree;
  DiskRoomOptions options{.directory = Directory(), .min_free_bytes = kMinFree};
  options.measure = [&](const std::string&) -> absl::StatusOr<DiskSpace> { return DiskSpace{free_bytes}; };
  absl::StatusOr<std::unique_ptr<DiskRoom>> opened = DiskRoom::Open(std::move(options), metrics_);
  ASSERT_TRUE(opened.ok()) << opened.status();
  DiskRoom& room = **opened;
  ASSERT_TRUE(room.Look());
  const uint64_t merge = room.spare_bytes();
  EXPECT_GT(merge, 7 * kMinFree);
  // As it begins there is room for payments beside it, and for a small one more; all together they fit.
  EXPECT_TRUE(room.Look(merge));
  EXPECT_TRUE(room.Fits(kMinFree));
  EXPECT_LT(room.spare_bytes(), free_bytes - merge);
  // Half of it is written, and payments have taken what they may.
  free_bytes -= merge / 2 + 2 * kMinFree;
  EXPECT_TRUE(room.Look(merge - merge / 2));
  free_bytes -= kMinFree / 4;
  EXPECT_FALSE(room.Look(merge - merge / 2));
  EXPECT_GT(free_bytes, 3 * kMinFree);
  // It has ended, and the files it was made of are deleted.
  free_bytes += merge / 2;
  EXPECT_TRUE(room.Look());
  EXPECT_TRUE(room.Fits(kMinFree));
}

// Asks about a merge when it has made its file.
class AsksInTheMiddle : public rocksdb::EventListener {
 public:
  explicit AsksInTheMiddle(const MergesUnderWay& merges) : merges_(merges) {}
  void OnTableFileCreated(const rocksdb::TableFileCreationInfo& file) override {
    if (file.reason == rocksdb::TableFileCreationReason::kCompaction) room = merges_.Measure();
  }
  MergesUnderWay::Room room;

 private:
  const MergesUnderWay& merges_;
};

TEST_F(EngineTroubleTest, AMergeThatRocksDbWasToldToDoIsUnderWayToo) {
  auto merges = std::make_shared<MergesUnderWay>();
  auto asks = std::make_shared<AsksInTheMiddle>(*merges);
  rocksdb::Options options;
  options.create_if_missing = true;
  options.disable_auto_compactions = true;
  options.listeners = {merges, asks};
  rocksdb::DB* opened = nullptr;
  ASSERT_TRUE(rocksdb::DB::Open(options, Directory(), &opened).ok());
  const std::unique_ptr<rocksdb::DB> db(opened);
  for (const char* key : {"a", "b"}) {
    ASSERT_TRUE(db->Put({}, key, std::string(100'000, 'v')).ok());
    ASSERT_TRUE(db->Flush({}).ok());
  }
  std::vector<rocksdb::LiveFileMetaData> files;
  db->GetLiveFilesMetaData(&files);
  ASSERT_EQ(files.size(), 2U);
  const uint64_t bytes = files[0].size + files[1].size;
  {
    const MergesUnderWay::Ordered ordered(*merges, bytes);
    EXPECT_EQ(merges->Measure().rest, bytes);
    ASSERT_TRUE(db->CompactFiles({}, {files[0].name, files[1].name}, 0).ok());
  }
  EXPECT_EQ(asks->room.all, bytes);
  EXPECT_LT(asks->room.rest, bytes);
  EXPECT_EQ(merges->Measure().all, 0U);
}

// Started by full_disk_test.py, on a file system of its own.
TEST(EngineTroubleChild, DISABLED_FillsADisk) {
  const char* directory = std::getenv("ROCKS_ENGINE_DIRECTORY");
  ASSERT_NE(directory, nullptr);
  boost::asio::io_context context;
  auto guard = boost::asio::make_work_guard(context);
  AsioExecutor executor(context);
  Metrics metrics;
  RocksEngineOptions options{.path = directory, .memory_budget_bytes = size_t{12} << 20};
  constexpr uint64_t kReserve = uint64_t{64} << 20;
  constexpr uint64_t kOneMore = uint64_t{2} << 20;  // of what is written in each turn
  options.min_free_bytes = kReserve;
  auto engine = RocksEngine::Open(std::move(options), executor, metrics);
  ASSERT_TRUE(engine.ok()) << engine.status();
  Random random(1);
  std::string value(1000, 0);
  int files = 0;
  const auto has_no_room = [&] {
    const int64_t free_bytes = metrics.gauge("paxledger_disk_free_bytes").value();
    return (*engine)->pressure().no_room || free_bytes < static_cast<int64_t>(kReserve + kOneMore);
  };
  // A merge that is under way has some of the room for a while.
  const auto is_full = [&] {
    const auto until = std::chrono::steady_clock::now() + std::chrono::seconds(5);
    while (has_no_room() && std::chrono::steady_clock::now() < until)
      context.run_one_for(std::chrono::milliseconds(50));
    return has_no_room();
  };
  while (!is_full()) {
    std::vector<EngineRow> rows;
    for (int row = 0; row < 1000; ++row) {
      for (char& byte : value) byte = static_cast<char>(random.Next());
      rows.push_back({absl::StrCat("k", 10'000 + row, "-", 1000 + files), value});
    }
    int done = 0;
    (*engine)->Ingest(Table::kTables, std::move(rows), [&] { ++done; });
    EngineBatch batch;
    batch.Add(EngineBatch::Put{Table::kMeta, "files", absl::StrCat(files)});
    (*engine)->Write(std::move(batch), Durability::kSync, [&] { ++done; });
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(20);
    while (done < 2 && !is_full()) {
      context.run_one_for(std::chrono::milliseconds(50));
      ASSERT_LT(std::chrono::steady_clock::now(), deadline)
          << "nothing is written after " << files << " MB, though "
          << metrics.gauge("paxledger_disk_free_bytes").value() << " bytes are free";
    }
    ++files;
  }
  std::printf("%d MB were written\n", files);
  EXPECT_GT(files, 500);
}

}  // namespace
}  // namespace paxledger
