#include "tests/sim/sim_engine.h"

#include <algorithm>
#include <utility>

#include "base/bytes.h"
#include "base/check.h"
#include "replication/store/checked_rows.h"
#include "replication/store/packed_rows.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger::sim {

/// Reads the live rows for as long as nothing changes, and a copy after that.
class SimCursor : public EngineCursor {
 public:
  SimCursor(SimDisk& disk, Table table, std::string_view begin, std::string_view end)
      : disk_(disk), rows_(&disk.tables_[static_cast<size_t>(table)]), end_(end) {
    at_ = rows_->lower_bound(std::string(begin));
    disk_.open_cursors_.push_back(this);
  }
  ~SimCursor() override { Forget(); }

  bool valid() const override { return at_ != rows_->end() && (end_.empty() || at_->first < end_); }
  std::string_view key() const override { return at_->first; }
  std::string_view value() const override { return at_->second; }
  void Next() override {
    ++disk_.rows_read();
    ++at_;
  }
  absl::Status status() const override { return absl::OkStatus(); }

  /// Keeps the rows that are left as they stand now.
  void Copy() {
    for (; valid(); ++at_) copy_.insert(copy_.end(), {at_->first, at_->second});
    rows_ = &copy_;
    at_ = copy_.begin();
  }

 private:
  void Forget() { std::erase(disk_.open_cursors_, this); }

  SimDisk& disk_;
  const Rows* rows_;
  Rows copy_;
  std::string end_;
  Rows::const_iterator at_;
};

/// The rows as they stood when it was made: what changed since is kept here, the rest is read from the disk.
class SimView {
 public:
  explicit SimView(SimDisk& disk) : disk_(&disk) { disk_->open_views_.push_back(this); }
  SimView(const SimView&) = delete;
  SimView& operator=(const SimView&) = delete;
  ~SimView() {
    if (disk_ != nullptr) std::erase(disk_->open_views_, this);
  }
  /// The world ends; whoever still holds this will not read it.
  void DiskGone() { disk_ = nullptr; }

  void BeforeChange(Table table, const std::string& key, const std::string* value) {
    auto& old = old_[static_cast<size_t>(table)];
    if (!old.contains(key)) old.emplace(key, value == nullptr ? std::nullopt : std::optional(*value));
  }
  std::optional<std::string> Get(Table table, std::string_view key) const {
    const auto& old = old_[static_cast<size_t>(table)];
    auto changed = old.find(ToAbsl(key));
    if (changed != old.end()) return changed->second;
    const Rows& rows = disk_->rows(table);
    auto at = rows.find(ToAbsl(key));
    return at == rows.end() ? std::nullopt : std::optional(at->second);
  }
  /// Calls `row(key, value)` in order until it returns false.
  template <class F>
  void ForEach(Table table, const std::string& begin, const std::string& end, F row) const {
    const Rows& rows = disk_->rows(table);
    const auto& old = old_[static_cast<size_t>(table)];
    auto live = rows.lower_bound(begin);
    auto changed = old.lower_bound(begin);
    auto more = [&end](const auto& at, const auto& map) {
      return at != map.end() && (end.empty() || at->first < end);
    };
    for (;;) {
      bool has_live = more(live, rows);
      bool has_changed = more(changed, old);
      if (!has_live && !has_changed) return;
      if (has_changed && (!has_live || changed->first <= live->first)) {
        if (has_live && live->first == changed->first) ++live;
        if (changed->second.has_value() && !row(changed->first, *changed->second)) return;
        ++changed;
      } else {
        if (!row(live->first, live->second)) return;
        ++live;
      }
    }
  }

 private:
  SimDisk* disk_;
  absl::btree_map<std::string, std::optional<std::string>> old_[kTableCount];
};

/// Rows that were read already.
class SimRowsCursor : public EngineCursor {
 public:
  explicit SimRowsCursor(std::vector<EngineRow> rows) : rows_(std::move(rows)) {}
  bool valid() const override { return at_ < rows_.size(); }
  std::string_view key() const override { return rows_[at_].key; }
  std::string_view value() const override { return rows_[at_].value; }
  void Next() override { ++at_; }
  absl::Status status() const override { return absl::OkStatus(); }

 private:
  std::vector<EngineRow> rows_;
  size_t at_ = 0;
};

/// A range of a library that forgets read errors, as RocksDB does: who does not see deleted rows misses a stretch of the others
/// too, until he seeks again.
class ForgetfulRows {
 public:
  class All {
   public:
    explicit All(const std::vector<EngineRow>& rows) : rows_(rows) {}
    void Seek(std::string_view key) {
      at_ = static_cast<size_t>(std::ranges::lower_bound(rows_, key, {}, &EngineRow::key) - rows_.begin());
    }
    void Next() { ++at_; }
    bool valid() const { return at_ < rows_.size(); }
    std::string_view key() const { return rows_[at_].key; }
    std::string_view value() const { return rows_[at_].value; }
    absl::Status status() const { return absl::OkStatus(); }

   protected:
    const std::vector<EngineRow>& rows_;
    size_t at_ = 0;
  };
  class Live : public All {
   public:
    Live(const std::vector<EngineRow>& rows, size_t from, size_t to) : All(rows), from_(from), to_(to) {}
    void Seek(std::string_view key) {
      if (std::exchange(sought_, true)) to_ = from_;
      All::Seek(key);
      Skip();
    }
    void Next() {
      All::Next();
      Skip();
    }

   private:
    void Skip() {
      if (at_ >= from_ && at_ < to_) at_ = to_;
    }
    size_t from_;
    size_t to_;
    bool sought_ = false;
  };

  ForgetfulRows(std::vector<EngineRow> rows, size_t from, size_t to)
      : rows_(std::make_unique<std::vector<EngineRow>>(std::move(rows))), from_(from), to_(to) {}
  All all() { return All(*rows_); }
  Live live() { return Live(*rows_, from_, to_); }
  bool deletions() const { return true; }

 private:
  std::unique_ptr<std::vector<EngineRow>> rows_;  // streams point there
  size_t from_;
  size_t to_;
};

class SimSnapshot : public EngineSnapshot {
 public:
  SimSnapshot(SimEngine& engine, SimDisk& disk)
      : engine_(engine), disk_(disk), view_(std::make_shared<SimView>(disk)) {}
  absl::StatusOr<std::optional<std::string>> Get(Table table, std::string_view key) override {
    ++disk_.rows_read();
    return view_->Get(table, key);
  }
  std::unique_ptr<EngineCursor> Scan(Table table, std::string_view begin, std::string_view end) override {
    ++disk_.scans();
    std::vector<EngineRow> rows;
    view_->ForEach(table, std::string(begin), std::string(end), [&rows](const auto& key, const auto& value) {
      rows.push_back({key, value});
      return true;
    });
    std::unique_ptr<EngineCursor> forgetful = engine_.Forgetful(begin, [&rows] { return rows; });
    return forgetful != nullptr ? std::move(forgetful) : std::make_unique<SimRowsCursor>(std::move(rows));
  }
  void Read(Table table, std::string begin, std::string end, size_t bytes,
            absl::AnyInvocable<void(absl::StatusOr<EnginePage>)> done) override {
    engine_.Read(view_, table, std::move(begin), std::move(end), bytes, std::move(done));
  }

 private:
  SimEngine& engine_;
  SimDisk& disk_;
  std::shared_ptr<SimView> view_;
};

SimDisk::~SimDisk() {
  for (SimView* view : open_views_) view->DiskGone();
}

void SimDisk::BeforeChange() {
  for (SimCursor* cursor : open_cursors_) cursor->Copy();
  open_cursors_.clear();
}

void SimDisk::Set(Table table, const std::string& key, std::optional<std::string> value,
                  std::vector<Old>* undo) {
  Rows& rows = tables_[static_cast<size_t>(table)];
  auto at = rows.find(key);
  for (SimView* view : open_views_) view->BeforeChange(table, key, at == rows.end() ? nullptr : &at->second);
  if (undo != nullptr) {
    undo->push_back(Old{table, key, at == rows.end() ? std::nullopt : std::optional(std::move(at->second))});
  }
  if (!value.has_value()) {
    if (at != rows.end()) rows.erase(at);
  } else if (at != rows.end()) {
    at->second = *std::move(value);
  } else {
    rows.emplace(key, *std::move(value));
  }
}

void SimDisk::Apply(Pending& pending) {
  BeforeChange();
  for (const EngineBatch::Change& change : pending.batch.changes()) {
    if (const auto* put = std::get_if<EngineBatch::Put>(&change)) {
      Set(put->table, put->key, put->value, &pending.undo);
    } else if (const auto* erase = std::get_if<EngineBatch::Delete>(&change)) {
      Set(erase->table, erase->key, std::nullopt, &pending.undo);
    } else if (const auto* range = std::get_if<EngineBatch::DeleteRange>(&change)) {
      const Rows& rows = tables_[static_cast<size_t>(range->table)];
      std::vector<std::string> keys;
      for (auto at = rows.lower_bound(range->begin); at != rows.end() && at->first < range->end; ++at) {
        keys.push_back(at->first);
      }
      for (const std::string& key : keys) Set(range->table, key, std::nullopt, &pending.undo);
    }
  }
  pending.readable = true;
}

void SimDisk::Undo(Pending& pending) {
  BeforeChange();
  for (auto old = pending.undo.rbegin(); old != pending.undo.rend(); ++old) {
    Set(old->table, old->key, std::move(old->value), nullptr);
  }
}

void SimDisk::MakeReadable(size_t count) {
  for (Pending& pending : unsynced_) {
    if (count == 0) break;
    if (pending.readable) continue;
    Apply(pending);
    --count;
  }
}

void SimDisk::MakeDurable(size_t count) {
  Check(count <= unsynced_.size(), "only what was written is synced");
  for (size_t i = 0; i < count; ++i) {
    Check(unsynced_.front().readable, "a durable batch is readable");
    unsynced_.pop_front();
  }
  ++syncs_;
}

void SimDisk::AddRows(Table table, std::vector<EngineRow> rows) {
  BeforeChange();
  for (EngineRow& row : rows) Set(table, row.key, std::move(row.value), nullptr);
}

namespace {

/// The rows of the id store that have their own checksums, and are verified at each start.
std::vector<std::string*> RunsAndFilters(Rows& state, Rows& tables) {
  std::vector<std::string*> values;
  for (auto& [key, value] : state) {
    if (key[kRowPrefixBytes - 1] == static_cast<char>(StateRow::kIdRun)) values.push_back(&value);
  }
  for (auto& [key, value] : tables) {
    if (KindOfRow(key) == TableRow::kIdFilter) values.push_back(&value);
  }
  return values;
}

bool FlipBitOf(std::string& value, Random& random) {
  if (value.empty()) return false;
  char& byte = value[random.Below(value.size())];
  byte = static_cast<char>(byte ^ (1 << random.Below(8)));
  return true;
}

}  // namespace

bool SimDisk::FlipBit(Random& random) {
  constexpr uint64_t kOf = 40;
  uint64_t drawn = random.Below(kOf);
  const std::vector<std::string*> of_ids = RunsAndFilters(tables_[static_cast<size_t>(Table::kState)],
                                                          tables_[static_cast<size_t>(Table::kTables)]);
  if (drawn >= kOf - kOf / 5 && !of_ids.empty()) {
    BeforeChange();
    return FlipBitOf(*of_ids[random.Below(of_ids.size())], random);
  }
  // Of the machines' other rows only the first of a shard, its head: damage to others stops the process once something meets it.
  Table table = drawn == 0 ? Table::kState : drawn < kOf / 10 ? Table::kMeta : Table::kLog;
  Rows& rows = tables_[static_cast<size_t>(table)];
  if (rows.empty()) return false;
  BeforeChange();
  auto at = std::next(rows.begin(), static_cast<std::ptrdiff_t>(random.Below(rows.size())));
  constexpr size_t kShardBytes = 4;
  if (table == Table::kState) at = rows.lower_bound(at->first.substr(0, kShardBytes));
  return FlipBitOf(at->second, random);
}

void SimDisk::Crash(Random& random) {
  size_t kept = random.Below(unsynced_.size() + 1);
  while (unsynced_.size() > kept) {
    if (unsynced_.back().readable) Undo(unsynced_.back());
    unsynced_.pop_back();
    ++batches_lost_;
  }
  for (Pending& pending : unsynced_) {
    if (!pending.readable) Apply(pending);
  }
  unsynced_.clear();
}

void SimEngine::Write(EngineBatch batch, Durability durability, absl::AnyInvocable<void()> done) {
  disk_.Append(std::move(batch));
  waiting_.push_back({durability, std::move(done)});
  if (!writing_) StartWriter();
}

void SimEngine::StartWriter() {
  writing_ = true;
  // The writer starts a moment later, so that it collects what the strand writes in one go.
  scheduler_.After(1, EventKind::kDisk, nullptr, [this] {
    if (crashed_) return;
    size_t count = waiting_.size();
    bool sync =
        std::ranges::any_of(waiting_, [](const Waiting& w) { return w.durability == Durability::kSync; });
    int64_t delay = profile_.lazy_us;
    if (sync) {
      delay = random_.Between(profile_.sync_us_min, profile_.sync_us_max);
      if (random_.Chance(profile_.slow_per_thousand, 1000)) delay += random_.Between(0, profile_.slow_us_max);
      const DiskTrouble& trouble = disk_.trouble();
      if (scheduler_.now_us() < trouble.slow_until_us) delay += random_.Between(0, trouble.slow_us_max);
    }
    Durability durability = sync ? Durability::kSync : Durability::kLazy;
    scheduler_.After(delay, EventKind::kDisk, nullptr, [this, count, durability] {
      if (crashed_) return;
      if (WriteFails()) {
        on_failed_write();
      } else {
        WriterDone(count, durability);
      }
    });
  });
}

bool SimEngine::WriteFails() {
  DiskTrouble& trouble = disk_.trouble();
  return std::exchange(trouble.next_write_fails, false) || scheduler_.now_us() < trouble.full_until_us;
}

void SimEngine::WriterDone(size_t count, Durability durability) {
  disk_.MakeReadable(count);
  if (durability == Durability::kSync) disk_.MakeDurable(disk_.unsynced() - (waiting_.size() - count));
  for (size_t i = 0; i < count; ++i) {
    absl::AnyInvocable<void()> done = std::move(waiting_.front().done);
    waiting_.pop_front();
    if (done) strand_.Post(std::move(done));
  }
  writing_ = false;
  if (!waiting_.empty()) StartWriter();
}

void SimEngine::Ingest(Table table, std::vector<EngineRow> rows, absl::AnyInvocable<void()> done) {
  auto file = std::make_shared<File>(File{table, std::move(rows), std::move(done)});
  files_.push_back(file);
  int64_t delay = random_.Between(100, profile_.ingest_us_max);
  scheduler_.After(delay, EventKind::kDisk, nullptr, [this, file] {
    if (!crashed_ && WriteFails()) {
      on_failed_write();
      return;
    }
    if (!crashed_) {
      disk_.AddRows(file->table, std::move(file->rows));
      std::erase(files_, file);
      on_ingested();
    }
    if (file->done) strand_.Post(std::move(file->done));
  });
}

void SimEngine::IngestPacked(Table table, absl::AnyInvocable<absl::StatusOr<PackedPieces>()> make,
                             absl::AnyInvocable<void(absl::Status)> done) {
  absl::StatusOr<PackedPieces> pieces = make();
  std::vector<EngineRow> rows;
  for (const std::string& piece : pieces.ok() ? *pieces : PackedPieces()) {
    PackedRowReader reader(piece);
    while (reader.Next()) rows.push_back({std::string(reader.key()), std::string(reader.value())});
    Check(reader.ok(), "packed rows are well formed");
  }
  for (size_t i = 1; i < rows.size(); ++i) Check(rows[i - 1].key < rows[i].key, "ingested rows ascend");
  Ingest(table, std::move(rows),
         [done = std::move(done), status = pieces.status()]() mutable { done(status); });
}

// Later writes overtake it.
void SimEngine::IngestBatch(EngineBatch batch, absl::AnyInvocable<void()> done) {
  scheduler_.After(random_.Between(100, profile_.ingest_us_max), EventKind::kDisk, nullptr,
                   [this, batch = std::move(batch), done = std::move(done)]() mutable {
                     if (!crashed_) Write(std::move(batch), Durability::kSync, std::move(done));
                   });
}

// The rows are as old as they may be, and now and then arrive after a checkpoint.
void SimEngine::GetAhead(Table table, std::vector<std::string> keys,
                         absl::AnyInvocable<void(std::vector<EngineRow>)> done) {
  constexpr int64_t kLateUs = 500'000;
  auto deliver = [rows = GetAll(table, std::move(keys)), done = std::move(done)]() mutable {
    done(std::move(rows));
  };
  const int64_t delay_max_us = random_.Chance(1, 16) ? kLateUs : profile_.page_us_max;
  scheduler_.After(random_.Between(50, delay_max_us), EventKind::kDisk, nullptr,
                   [this, deliver = std::move(deliver)]() mutable {
                     if (!crashed_) strand_.Post(std::move(deliver));
                   });
}

// The event loop runs before the work, and between the work and its completion.
void SimEngine::Offload(absl::AnyInvocable<void()> work, absl::AnyInvocable<void()> done) {
  scheduler_.After(random_.Between(50, 500), EventKind::kDisk, nullptr,
                   [this, work = std::move(work), done = std::move(done)]() mutable {
                     if (crashed_) return;
                     work();
                     scheduler_.After(random_.Between(1, 500), EventKind::kDisk, nullptr,
                                      [this, done = std::move(done)]() mutable {
                                        if (!crashed_) strand_.Post(std::move(done));
                                      });
                   });
}

std::unique_ptr<EngineSnapshot> SimEngine::Snapshot() { return std::make_unique<SimSnapshot>(*this, disk_); }

void SimEngine::Read(std::shared_ptr<SimView> view, Table table, std::string begin, std::string end,
                     size_t bytes, absl::AnyInvocable<void(absl::StatusOr<EnginePage>)> done) {
  scheduler_.After(
      random_.Between(50, profile_.page_us_max), EventKind::kDisk, nullptr,
      [this, view = std::move(view), table, begin = std::move(begin), end = std::move(end), bytes,
       done = std::move(done)]() mutable {
        if (crashed_) return;
        EnginePage page;
        view->ForEach(table, begin, end, [&page, bytes](const auto& key, const auto& value) {
          if (page.rows.size() >= bytes) {
            page.next = key;
            return false;
          }
          AppendPackedRow(&page.rows, key, value);
          return true;
        });
        if (ReadFails()) {
          strand_.Post([done = std::move(done)]() mutable { done(absl::InternalError("a read fails")); });
          return;
        }
        strand_.Post([done = std::move(done), page = std::move(page)]() mutable { done(std::move(page)); });
      });
}

absl::StatusOr<std::optional<std::string>> SimEngine::Get(Table table, std::string_view key) {
  ++disk_.rows_read();
  const Rows& rows = disk_.rows(table);
  auto at = rows.find(ToAbsl(key));
  if (at == rows.end()) return std::optional<std::string>();
  bool misdirected = table == Table::kLog && profile_.misdirected_per_million > 0 && disk_.trouble().rots &&
                     random_.Chance(profile_.misdirected_per_million, 1'000'000);
  if (misdirected) at = std::next(at) != rows.end() ? std::next(at) : rows.begin();
  return std::optional<std::string>(at->second);
}

bool SimEngine::ReadFails() {
  return scheduler_.now_us() < disk_.trouble().reads_fail_until_us && failing_reads_.Chance(1, 4);
}

std::unique_ptr<EngineCursor> SimEngine::Forgetful(std::string_view begin,
                                                   absl::FunctionRef<std::vector<EngineRow>()> rows) {
  if (!ReadFails()) return nullptr;
  std::vector<EngineRow> read = rows();
  if (read.empty()) return nullptr;
  ++*disk_.trouble().forgotten;
  const size_t from = failing_reads_.Below(read.size());
  const size_t to = from + 1 + failing_reads_.Below(read.size() - from);
  return std::make_unique<CheckedRows<ForgetfulRows>>(begin, std::move(read), from, to);
}

std::unique_ptr<EngineCursor> SimEngine::Scan(Table table, std::string_view begin, std::string_view end) {
  std::unique_ptr<EngineCursor> forgetful = Forgetful(begin, [&] {
    const Rows& rows = disk_.rows(table);
    std::vector<EngineRow> read;
    for (auto at = rows.lower_bound(std::string(begin)); at != rows.end() && (end.empty() || at->first < end);
         ++at) {
      read.push_back({at->first, at->second});
    }
    return read;
  });
  if (forgetful != nullptr) return forgetful;
  return std::make_unique<SimCursor>(disk_, table, begin, end);
}

DiskUse SimEngine::disk_use() const {
  DiskUse use;
  for (size_t i = 0; i < use.tables.size(); ++i) {
    for (const auto& [key, value] : disk_.rows(static_cast<Table>(i)))
      use.tables[i].rows += key.size() + value.size();
  }
  return use;
}

void SimEngine::Crash(Random& random) {
  crashed_ = true;
  disk_.Crash(random);
  for (const std::shared_ptr<File>& file : files_) {
    // A file that was linked just before the end is there, one that was not is not.
    if (random.Chance(1, 2)) disk_.AddRows(file->table, std::move(file->rows));
  }
  files_.clear();
}

}  // namespace paxledger::sim
