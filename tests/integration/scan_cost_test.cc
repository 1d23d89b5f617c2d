#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include "absl/strings/str_cat.h"
#include "base/random.h"
#include "replication/store/range_deletions.h"
#include "replication/store/rocks_options.h"
#include "replication/store/rocks_reader.h"
#include "tests/integration/rocks_engine_fixture.h"

namespace paxledger {
namespace {

using ScanCostTest = RocksEngineTest;

TEST_F(ScanCostTest, DISABLED_Pairs) {
  ASSERT_TRUE(TryOpen(size_t{256} << 20).ok());
  Random random(7);
  for (int file = 0; file < 8; ++file) {
    std::vector<EngineRow> rows;
    for (int i = 0; i < 100'000; ++i)
      rows.push_back({absl::StrCat("k", 1'000'000 + i * 8 + file), std::string(100, 'v')});
    Ingest(Table::kState, rows);
    Ingest(Table::kTables, rows);
  }
  std::this_thread::sleep_for(std::chrono::seconds(3));
  if (std::getenv("WITH_DELETIONS") != nullptr) {
    for (Table table : {Table::kState, Table::kTables}) {
      EngineBatch batch;
      batch.Add(EngineBatch::DeleteRange{table, "k1000000", "k1000100"});
      WriteSynced(std::move(batch));
    }
  }
  engine_.reset();
  RocksSetup setup = MakeRocksSetup(size_t{256} << 20);
  std::vector<rocksdb::ColumnFamilyHandle*> handles;
  rocksdb::DB* raw = nullptr;
  rocksdb::Status opened =
      rocksdb::DB::Open(setup.database, Directory() + "/db", setup.families, &handles, &raw);
  ASSERT_TRUE(opened.ok()) << opened.ToString();
  std::unique_ptr<rocksdb::DB> db(raw);
  {
    RangeDeletions deletions;
    Counter rows_read;
    RocksReader reader(*db, handles, deletions, executor_, rows_read);
    auto ns = [](auto since) {
      return std::chrono::duration<double, std::nano>(std::chrono::steady_clock::now() - since).count();
    };
    constexpr int kShort = 20'000;
    for (int round = 0; round < 5; ++round) {
      for (Table table : {Table::kState, Table::kTables}) {
        rocksdb::ColumnFamilyHandle* family = handles[static_cast<size_t>(table) + 1];
        std::string end = "l";
        rocksdb::Slice bound(end);
        rocksdb::ReadOptions options;
        options.iterate_upper_bound = &bound;
        int rows = 0;
        auto began = std::chrono::steady_clock::now();
        {
          std::unique_ptr<rocksdb::Iterator> it(db->NewIterator(options, family));
          for (it->Seek("k"); it->Valid(); it->Next()) ++rows;
        }
        const double plain = ns(began) / rows;
        rows = 0;
        began = std::chrono::steady_clock::now();
        for (auto cursor = reader.Scan(nullptr, table, "k", "l"); cursor->valid(); cursor->Next()) ++rows;
        const double checked = ns(began) / rows;
        began = std::chrono::steady_clock::now();
        for (int i = 0; i < kShort; ++i) {
          std::string begin = absl::StrCat("k", 1'000'200 + random.Below(790'000));
          std::unique_ptr<rocksdb::Iterator> it(db->NewIterator(options, family));
          int taken = 0;
          for (it->Seek(begin); it->Valid() && taken < 10; it->Next()) ++taken;
        }
        const double plain_short = ns(began) / kShort / 1000;
        began = std::chrono::steady_clock::now();
        for (int i = 0; i < kShort; ++i) {
          std::string begin = absl::StrCat("k", 1'000'200 + random.Below(790'000));
          int taken = 0;
          for (auto cursor = reader.Scan(nullptr, table, begin, "l"); cursor->valid() && taken < 10;
               cursor->Next())
            ++taken;
        }
        const double checked_short = ns(began) / kShort / 1000;
        std::printf(
            "%-6s %d rows: plain %.0f ns, checked %.0f ns a row; ten rows: plain %.2f us, checked %.2f us\n",
            std::string(TableName(table)).c_str(), rows, plain, checked, plain_short, checked_short);
      }
    }
  }
  for (rocksdb::ColumnFamilyHandle* handle : handles) db->DestroyColumnFamilyHandle(handle);
  db->Close();
}

}  // namespace
}  // namespace paxledger
