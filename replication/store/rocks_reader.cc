#include "replication/store/rocks_reader.h"

#include <pthread.h>

#include <chrono>
#include <utility>

#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "replication/store/checked_rows.h"
#include "replication/store/damage.h"
#include "replication/store/packed_rows.h"

namespace paxledger {
namespace {

constexpr size_t kReadAheadBytes = size_t{1} << 20;

rocksdb::Slice ToSlice(std::string_view s) { return {s.data(), s.size()}; }

class RocksStream {
 public:
  RocksStream(rocksdb::Iterator* rows, Counter& read) : rows_(rows), read_(&read) {}
  void Seek(std::string_view key) {
    read_->Add();
    rows_->Seek(ToSlice(key));
  }
  void Next() {
    read_->Add();
    rows_->Next();
  }
  bool valid() const { return rows_->Valid(); }
  std::string_view key() const { return rows_->key().ToStringView(); }
  std::string_view value() const { return rows_->value().ToStringView(); }
  absl::Status status() const {
    return rows_->status().ok() ? absl::OkStatus()
                                : ReportDamage(DiskDamage::kFile, ToStatus("scan", rows_->status()));
  }

 private:
  std::unique_ptr<rocksdb::Iterator> rows_;
  Counter* read_;
};

/// What is given up with a scan that has no snapshot of its caller.
class OwnSnapshot {
 public:
  explicit OwnSnapshot(rocksdb::DB& db) : db_(db), snapshot_(db.GetSnapshot()) {}
  OwnSnapshot(const OwnSnapshot&) = delete;
  OwnSnapshot& operator=(const OwnSnapshot&) = delete;
  ~OwnSnapshot() { db_.ReleaseSnapshot(snapshot_); }
  const rocksdb::Snapshot* get() const { return snapshot_; }

 private:
  rocksdb::DB& db_;
  const rocksdb::Snapshot* snapshot_;
};

/// See CheckedRows. Each file says whether range deletions are in it when a stream opens it, and a stream has opened all that
/// may cover the row where it stands; of rows in memory `RangeDeletions` knows.
class RocksRows {
 public:
  using All = RocksStream;
  using Live = RocksStream;

  RocksRows(rocksdb::DB& db, rocksdb::ColumnFamilyHandle* family, rocksdb::ReadOptions options,
            const RangeDeletions::OfTable& in_memory, std::string_view end, Counter& read)
      : db_(db),
        family_(family),
        options_(std::move(options)),
        in_memory_(in_memory),
        read_(read),
        end_(end),
        bound_(end_) {
    if (!end_.empty()) options_.iterate_upper_bound = &bound_;
    if (options_.snapshot == nullptr) options_.snapshot = own_.emplace(db).get();
  }
  RocksStream all() {
    const uint64_t flushed = in_memory_.flushed();
    rocksdb::ReadOptions options = options_;
    options.ignore_range_deletions = true;
    options.table_filter = [this](const rocksdb::TableProperties& file) {
      deletions_ = deletions_ || file.num_range_deletions > 0;
      return true;
    };
    RocksStream rows(db_.NewIterator(options, family_), read_);
    deletions_ = deletions_ || in_memory_.newest() > flushed;
    return rows;
  }
  RocksStream live() { return {db_.NewIterator(options_, family_), read_}; }
  bool deletions() const { return deletions_; }

 private:
  rocksdb::DB& db_;
  rocksdb::ColumnFamilyHandle* family_;
  rocksdb::ReadOptions options_;
  const RangeDeletions::OfTable& in_memory_;
  Counter& read_;
  std::string end_;
  rocksdb::Slice bound_;  // points into end_
  std::optional<OwnSnapshot> own_;
  bool deletions_ = false;
};

using RocksCursor = CheckedRows<RocksRows>;

}  // namespace

absl::Status ToStatus(absl::string_view what, const rocksdb::Status& status) {
  std::string text = absl::StrCat(what, ": ", status.ToString());
  if (status.IsCorruption() || status.IsPathNotFound()) return absl::DataLossError(text);
  bool no_room = status.IsNoSpace() || status.subcode() == rocksdb::Status::kSpaceLimit;
  return no_room ? absl::ResourceExhaustedError(text) : absl::InternalError(text);
}

/// Shared by a snapshot and the pages of it that are being read.
struct RocksReader::Held : OwnSnapshot {
  using OwnSnapshot::OwnSnapshot;
};

class RocksReader::Snapshotted : public EngineSnapshot {
 public:
  explicit Snapshotted(RocksReader& reader) : reader_(reader), held_(std::make_shared<Held>(reader.db_)) {}
  absl::StatusOr<std::optional<std::string>> Get(Table table, std::string_view key) override {
    return reader_.Get(held_->get(), table, key);
  }
  std::unique_ptr<EngineCursor> Scan(Table table, std::string_view begin, std::string_view end) override {
    return reader_.Scan(held_->get(), table, begin, end);
  }
  void Read(Table table, std::string begin, std::string end, size_t bytes,
            absl::AnyInvocable<void(absl::StatusOr<EnginePage>)> done) override {
    reader_.Add({held_, table, std::move(begin), std::move(end), bytes, std::move(done)});
  }

 private:
  RocksReader& reader_;
  std::shared_ptr<Held> held_;
};

RocksReader::RocksReader(rocksdb::DB& db, std::vector<rocksdb::ColumnFamilyHandle*> families,
                         const RangeDeletions& deletions, Executor& executor, Counter& rows_read)
    : db_(db),
      families_(std::move(families)),
      deletions_(deletions),
      executor_(executor),
      rows_read_(rows_read),
      thread_([this] { Loop(); }) {
  worker_->Post([] { (void)pthread_setname_np(pthread_self(), "indexer"); });
}

RocksReader::~RocksReader() {
  Close();
  thread_.join();
}

void RocksReader::Close() {
  {
    std::lock_guard lock(mutex_);
    closed_ = true;
  }
  wake_.notify_all();
  worker_.reset();
}

absl::StatusOr<std::optional<std::string>> RocksReader::Get(const rocksdb::Snapshot* as_of, Table table,
                                                            std::string_view key) const {
  rocksdb::ReadOptions options;
  options.snapshot = as_of;
  std::string value;
  rows_read_.Add();
  rocksdb::Status status = db_.Get(options, family(table), ToSlice(key), &value);
  if (status.ok()) return std::optional<std::string>(std::move(value));
  if (status.IsNotFound()) return std::optional<std::string>();
  return ReportDamage(DiskDamage::kFile, ToStatus("read", status));
}

std::unique_ptr<EngineCursor> RocksReader::Scan(const rocksdb::Snapshot* as_of, Table table,
                                                std::string_view begin, std::string_view end) const {
  rocksdb::ReadOptions options;
  options.snapshot = as_of;
  return std::make_unique<RocksCursor>(begin, db_, family(table), options, deletions_.of(table), end,
                                       rows_read_);
}

std::unique_ptr<EngineSnapshot> RocksReader::Snapshot() { return std::make_unique<Snapshotted>(*this); }

void RocksReader::GetAhead(Table table, std::vector<std::string> keys,
                           absl::AnyInvocable<void(std::vector<EngineRow>)> done) {
  rows_read_.Add(keys.size());
  ahead_.Post([this, table, keys = std::move(keys), done = std::move(done)]() mutable {
    const std::vector<rocksdb::Slice> slices(keys.begin(), keys.end());
    std::vector<rocksdb::PinnableSlice> values(keys.size());
    std::vector<rocksdb::Status> found(keys.size());
    db_.MultiGet(rocksdb::ReadOptions(), family(table), keys.size(), slices.data(), values.data(),
                 found.data());
    std::vector<EngineRow> rows;
    for (size_t i = 0; i < keys.size(); ++i) {
      if (found[i].ok()) rows.push_back({std::move(keys[i]), values[i].ToString()});
    }
    executor_.Post([done = std::move(done), rows = std::move(rows)]() mutable { done(std::move(rows)); });
  });
}

// Indexes can add files faster than they are compacted. RocksDB would then slow down all writes, including those of payments.
void RocksReader::AwaitCompaction() {
  constexpr uint64_t kFilesMax =
      20;  // well below the slowdown trigger, because checkpoints go on adding files
  const auto number = [this](const std::string& property) {
    std::string text;
    uint64_t value = 0;
    return db_.GetProperty(family(Table::kState), property, &text) && absl::SimpleAtoi(text, &value) ? value
                                                                                                     : 0;
  };
  using Properties = rocksdb::DB::Properties;
  while (number(Properties::kNumFilesAtLevelPrefix + "0") >= kFilesMax &&
         number(Properties::kNumRunningCompactions) > 0) {
    std::unique_lock lock(mutex_);
    if (wake_.wait_for(lock, std::chrono::milliseconds(20), [this] { return closed_; })) return;
  }
}

void RocksReader::Offload(absl::AnyInvocable<void()> work, absl::AnyInvocable<void()> done) {
  worker_->Post([this, work = std::move(work), done = std::move(done)]() mutable {
    AwaitCompaction();
    std::exchange(work, nullptr)();
    executor_.Post(std::move(done));
  });
}

void RocksReader::Add(Request request) {
  {
    std::lock_guard lock(mutex_);
    requests_.push_back(std::move(request));
  }
  wake_.notify_all();
}

void RocksReader::Loop() {
  for (;;) {
    std::unique_lock lock(mutex_);
    wake_.wait(lock, [this] { return closed_ || !requests_.empty(); });
    if (requests_.empty()) return;
    Request request = std::move(requests_.front());
    requests_.pop_front();
    lock.unlock();
    absl::StatusOr<EnginePage> page = ReadPage(request);
    request.snapshot.reset();
    executor_.Post(
        [done = std::move(request.done), page = std::move(page)]() mutable { done(std::move(page)); });
  }
}

absl::StatusOr<EnginePage> RocksReader::ReadPage(const Request& request) const {
  rocksdb::ReadOptions options;
  options.snapshot = request.snapshot->get();
  options.fill_cache = false;  // what is read once must not push out what is read often
  // Of each file that may hold a part. Ingested ones lie there by the dozen, and RocksDB finds by itself where reading goes on.
  if (request.table == Table::kLog) options.readahead_size = kReadAheadBytes;
  RocksCursor rows(request.begin, db_, family(request.table), options, deletions_.of(request.table),
                   request.end, rows_read_);
  EnginePage page;
  page.rows.reserve(request.bytes + request.bytes / 8);
  for (; rows.valid(); rows.Next()) {
    if (page.rows.size() >= request.bytes) {
      page.next = rows.key();
      break;
    }
    AppendPackedRow(&page.rows, rows.key(), rows.value());
  }
  absl::Status status = rows.status();
  if (!status.ok()) return status;
  return page;
}

}  // namespace paxledger
