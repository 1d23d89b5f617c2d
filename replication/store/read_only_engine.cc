#include "replication/store/read_only_engine.h"

#include <utility>
#include <vector>

#include "base/check.h"
#include "replication/store/rocks_options.h"
#include "replication/store/rocks_reader.h"

namespace paxledger {
namespace {

class ReadOnlyEngine : public Engine {
 public:
  ReadOnlyEngine(rocksdb::DB* db, const std::vector<rocksdb::ColumnFamilyHandle*>& families,
                 Executor& executor)
      : db_(db),
        families_(families.begin(), families.end()),
        reader_(*db, families, deletions_, executor, rows_read_) {}

  absl::StatusOr<std::optional<std::string>> Get(Table table, std::string_view key) override {
    return reader_.Get(nullptr, table, key);
  }
  std::unique_ptr<EngineCursor> Scan(Table table, std::string_view begin, std::string_view end) override {
    return reader_.Scan(nullptr, table, begin, end);
  }
  std::unique_ptr<EngineSnapshot> Snapshot() override { return reader_.Snapshot(); }
  DiskUse disk_use() const override { return {}; }

  void Write(EngineBatch, Durability, absl::AnyInvocable<void()>) override { Refuse(); }
  void Ingest(Table, std::vector<EngineRow>, absl::AnyInvocable<void()>) override { Refuse(); }
  void IngestPacked(Table, absl::AnyInvocable<absl::StatusOr<PackedPieces>()>,
                    absl::AnyInvocable<void(absl::Status)>) override {
    Refuse();
  }

  /// What the write-ahead log held stays in memory here, deleted ranges too.
  void ExpectDeletions() {
    for (int table = 0; table < kTableCount; ++table) deletions_.Add(static_cast<Table>(table), 1);
    deletions_.Begin();
  }

 private:
  static void Refuse() { Check(false, "nothing is written to a disk that is only read"); }

  std::unique_ptr<rocksdb::DB> db_;
  std::vector<std::unique_ptr<rocksdb::ColumnFamilyHandle>> families_;
  RangeDeletions deletions_;
  Counter rows_read_;
  RocksReader reader_;
};

}  // namespace

absl::StatusOr<std::unique_ptr<Engine>> OpenReadOnlyEngine(const std::string& data_dir, Executor& executor) {
  RocksSetup setup = MakeRocksSetup(size_t{512} << 20);
  setup.database.create_if_missing = false;
  setup.database.paranoid_checks = false;  // a lost file fails only the reads that need it
  setup.database.wal_recovery_mode = rocksdb::WALRecoveryMode::kPointInTimeRecovery;
  rocksdb::DB* db = nullptr;
  std::vector<rocksdb::ColumnFamilyHandle*> families;
  const rocksdb::Status opened =
      rocksdb::DB::OpenForReadOnly(setup.database, data_dir + "/db", setup.families, &families, &db);
  if (!opened.ok()) return ToStatus("cannot read " + data_dir, opened);
  auto engine = std::make_unique<ReadOnlyEngine>(db, families, executor);
  engine->ExpectDeletions();
  return engine;
}

}  // namespace paxledger
