#include "replication/store/compaction_room.h"

#include <algorithm>
#include <chrono>
#include <numeric>
#include <utility>

#include "base/bytes.h"
#include "base/log.h"
#include "rocksdb/convenience.h"
#include "rocksdb/metadata.h"

namespace paxledger {
namespace {

constexpr std::chrono::milliseconds kLookEvery{250};
constexpr size_t kRunsMax = 12;  // in level 0, before some are merged here
constexpr size_t kMergedAtOnce = 32;
constexpr int64_t kTakenAtLeastUs = 10'000'000;

}  // namespace

CompactionRoom::CompactionRoom(rocksdb::DB& db, const std::vector<rocksdb::ColumnFamilyHandle*>& families,
                               std::function<uint64_t()> spare, MergesUnderWay& merges, Metrics& metrics)
    : db_(db),
      spare_(std::move(spare)),
      merges_(merges),
      taken_(metrics.gauge("paxledger_compactions_without_room")) {
  for (rocksdb::ColumnFamilyHandle* handle : families) families_.push_back({handle});
  thread_ = std::thread([this] { Loop(); });
}

CompactionRoom::~CompactionRoom() {
  {
    std::lock_guard lock(mutex_);
    closed_ = true;
  }
  wake_.notify_one();
  rocksdb::CancelAllBackgroundWork(&db_, /*wait=*/false);
  thread_.join();
}

void CompactionRoom::Loop() {
  std::unique_lock lock(mutex_);
  while (!wake_.wait_for(lock, kLookEvery, [this] { return closed_; })) {
    lock.unlock();
    Look();
    lock.lock();
  }
}

void CompactionRoom::Look() {
  // Whatever else is counted there has ended the process.
  const uint64_t refusals = Number(families_.front(), rocksdb::DB::Properties::kBackgroundErrors);
  if (std::exchange(refusals_, refusals) < refusals) {
    if (Family* family = Refused()) Take(*family);
  }
  for (Family& family : families_) {
    if (!family.taken) continue;
    if (MayGiveBack(family)) {
      GiveBack(family);
    } else {
      MergeSmallest(family);
    }
  }
}

CompactionRoom::Family* CompactionRoom::Refused() {
  Family* largest = nullptr;
  uint64_t bytes_max = 0;
  for (Family& family : families_) {
    if (family.taken || Number(family, rocksdb::DB::Properties::kCompactionPending) == 0) continue;
    const uint64_t bytes = Number(family, rocksdb::DB::Properties::kLiveSstFilesSize);
    if (bytes <= bytes_max) continue;
    bytes_max = bytes;
    largest = &family;
  }
  return largest;
}

void CompactionRoom::Take(Family& family) {
  family.taken = true;
  family.spare_then = spare_();
  family.taken_us = clock_.MonotonicMicros();
  Log(LogLevel::kWarn, "disk",
      "not enough free disk space to compact a large table: only small compactions run until more space is "
      "free")
      .With("table", family.handle->GetName())
      .With("table_bytes", Number(family, rocksdb::DB::Properties::kLiveSstFilesSize))
      .With("spare_bytes", family.spare_then);
  DisableChoice(family, "true");
}

bool CompactionRoom::MayGiveBack(const Family& family) {
  if (clock_.MonotonicMicros() - family.taken_us < kTakenAtLeastUs) return false;
  const uint64_t spare = spare_();
  return spare > family.spare_then + family.spare_then / 4 ||
         spare > Number(family, rocksdb::DB::Properties::kLiveSstFilesSize);
}

void CompactionRoom::GiveBack(Family& family) {
  family.taken = false;
  Log(LogLevel::kInfo, "disk", "there is enough free disk space to compact the table again")
      .With("table", family.handle->GetName());
  DisableChoice(family, "false");
}

void CompactionRoom::DisableChoice(const Family& family, const char* disabled) {
  taken_.Set(
      std::count_if(families_.begin(), families_.end(), [](const Family& each) { return each.taken; }));
  rocksdb::Status set = db_.SetOptions(family.handle, {{"disable_auto_compactions", disabled}});
  if (!set.ok()) Log(LogLevel::kWarn, "disk", "RocksDB rejected an option").With("error", set.ToString());
}

void CompactionRoom::MergeSmallest(const Family& family) {
  rocksdb::ColumnFamilyMetaData found;
  db_.GetColumnFamilyMetaData(family.handle, &found);
  std::vector<Run> runs;  // the newest first
  for (const rocksdb::SstFileMetaData& file : found.levels.front().files) {
    runs.push_back({file.name, file.size, file.being_compacted});
  }
  if (runs.size() < kRunsMax) return;
  const uint64_t spare = spare_();
  std::vector<std::string> chosen;
  for (size_t count = std::min(runs.size() - kRunsMax + 2, kMergedAtOnce); chosen.empty() && count > 1;
       --count) {
    chosen = Smallest(runs, count, spare);
  }
  if (chosen.empty()) return;
  uint64_t bytes = 0;
  for (const Run& run : runs) {
    if (std::find(chosen.begin(), chosen.end(), run.file) != chosen.end()) bytes += run.bytes;
  }
  const MergesUnderWay::Ordered ordered(merges_, bytes);
  rocksdb::CompactionOptions how;
  how.compression = rocksdb::kDisableCompressionOption;  // that is, as the family has it
  // Where it conflicts with another one, or no longer fits, the next look chooses anew. A failure ends the process by itself.
  db_.CompactFiles(how, family.handle, chosen, /*output_level=*/0).PermitUncheckedError();
}

std::vector<std::string> CompactionRoom::Smallest(const std::vector<Run>& runs, size_t count,
                                                  uint64_t bytes_max) {
  std::vector<std::string> chosen;
  for (size_t first = 0; first + count <= runs.size(); ++first) {
    auto begin = runs.begin() + static_cast<std::ptrdiff_t>(first);
    auto end = begin + static_cast<std::ptrdiff_t>(count);
    if (std::any_of(begin, end, [](const Run& run) { return run.busy; })) continue;
    const uint64_t bytes = std::accumulate(begin, end, uint64_t{0},
                                           [](uint64_t sum, const Run& run) { return sum + run.bytes; });
    if (bytes > bytes_max) continue;
    bytes_max = bytes;
    chosen.clear();
    for (auto run = begin; run != end; ++run) chosen.push_back(run->file);
  }
  return chosen;
}

uint64_t CompactionRoom::Number(const Family& family, const std::string& property) const {
  uint64_t number = 0;
  return db_.GetIntProperty(family.handle, property, &number) ? number : 0;
}

}  // namespace paxledger
