#include "txn/shard/id_store/id_store.h"

#include <optional>
#include <utility>

#include "base/digest.h"
#include "base/planted.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {
namespace {

/// An entry begins with the index of the log entry that made it.
bool IsLater(std::string_view entry, std::string_view than) {
  return than.empty() || ByteReader(entry).Varint() > ByteReader(than).Varint();
}

}  // namespace

absl::Status IdStore::Recover(const IdStoreHead& head) {
  head_ = head;
  std::vector<IdRun> runs;
  uint64_t checksum = 0;
  const std::string prefix = StateRowKey(shard_, StateRow::kIdRun, {});
  const std::unique_ptr<EngineCursor> rows = engine_.Scan(Table::kState, prefix, PrefixEnd(prefix));
  for (; rows->valid(); rows->Next()) {
    const absl::StatusOr<IdRun> run = IdRun::Decode(rows->value());
    if (!run.ok()) return run.status();
    runs.push_back(*run);
    checksum += Checksum64(rows->value());
  }
  if (!rows->status().ok()) return rows->status();
  if (checksum != head.runs_checksum) return absl::DataLossError("the id runs do not match their checkpoint");
  for (const IdRun& run : runs) {
    const absl::StatusOr<std::string> filter = ReadRequired(Table::kTables, run.FilterKey(shard_));
    if (!filter.ok()) return filter.status();
    if (filter->size() != RunFilter::StoredBytes(run.size) || Checksum64(*filter) != run.filter_checksum)
      return absl::DataLossError("the filter of an id run is damaged");
    Load(run, *filter);
  }
  return absl::OkStatus();
}

void IdStore::Load(const IdRun& run, std::string_view filter) {
  while (partitions_.size() <= run.partition.depth)
    partitions_.emplace_back(size_t{1} << (partitions_.size() * IdPartition::kDigitBits));
  partitions_[run.partition.depth][run.partition.prefix].push_back(
      {run, std::make_unique<RunFilter>(filter, memory_)});
}

const IdStore::Partition& IdStore::PartitionOf(uint64_t fingerprint, uint32_t depth) const {
  return partitions_[depth][IdPartition::Of(fingerprint, depth).prefix];
}

absl::StatusOr<std::string> IdStore::ReadRequired(Table table, std::string_view key) const {
  absl::StatusOr<std::optional<std::string>> read = engine_.Get(table, key);
  if (!read.ok()) return read.status();
  std::optional<std::string>& row = *read;
  if (!row.has_value()) return absl::DataLossError("a row of the id store is missing");
  return *std::move(row);
}

void IdStore::Prefetch(std::string_view key) const {
  const uint64_t fingerprint = IdFingerprint(head_.seed, key);
  const RunFilter::Probe probe(fingerprint);
  for (uint32_t depth = 0; depth < partitions_.size(); ++depth) {
    for (const LoadedRun& loaded : PartitionOf(fingerprint, depth)) loaded.filter->Prefetch(probe);
  }
}

bool IdStore::MayContain(std::string_view key) const {
  const uint64_t fingerprint = IdFingerprint(head_.seed, key);
  const RunFilter::Probe probe(fingerprint);
  for (uint32_t depth = 0; depth < partitions_.size(); ++depth) {
    for (const LoadedRun& loaded : PartitionOf(fingerprint, depth)) {
      if (loaded.filter->MayContain(probe)) return true;
    }
  }
  return false;
}

// A converted entry can stand in a later block than its successor, so all runs are searched.
absl::StatusOr<std::string> IdStore::Find(std::string_view key) const {
  const uint64_t fingerprint = IdFingerprint(head_.seed, key);
  const RunFilter::Probe probe(fingerprint);
  std::string newest;
  for (uint32_t depth = 0; depth < partitions_.size(); ++depth) {
    for (const LoadedRun& loaded : PartitionOf(fingerprint, depth)) {
      if (!loaded.filter->MayContain(probe)) continue;
      if (absl::Status read = SearchRun(loaded.run, fingerprint, key, &newest); !read.ok()) return read;
    }
  }
  return newest;
}

absl::Status IdStore::SearchRun(const IdRun& run, uint64_t fingerprint, std::string_view key,
                                std::string* newest) const {
  const uint32_t page = run.PageOf(fingerprint);
  const absl::StatusOr<std::string> value = ReadRequired(Table::kTables, run.PageKey(shard_, page));
  if (!value.ok()) return value.status();
  std::vector<IdPointer> pointers;
  absl::Status status = run.ReadPage(page, *value, &pointers, fingerprint);
  for (const IdPointer& pointer : pointers) {
    if (status.ok()) status = SearchBlock(pointer.block, key, newest);
  }
  return status;
}

absl::Status IdStore::SearchBlock(uint64_t block, std::string_view key, std::string* newest) const {
  const absl::StatusOr<std::string> value =
      ReadRequired(Table::kHistory, NumberedRowKey(shard_, TableRow::kIdBlock, block));
  if (!value.ok()) return value.status();
  IdBlockReader changes(*value);
  while (changes.Next()) {
    if (changes.key() != key) continue;
    std::string entry = changes.now();
    if (Bug("ids.first_entry_wins") ? newest->empty() : IsLater(entry, *newest)) *newest = std::move(entry);
  }
  return changes.ok() ? absl::OkStatus() : absl::DataLossError("a block of ids is damaged");
}

std::vector<IdRun> IdStore::RunsToMerge(size_t count) const {
  std::vector<IdRun> runs;
  for (const std::vector<Partition>& of_depth : partitions_) {
    for (const Partition& partition : of_depth) {
      if (partition.size() < count || partition.size() <= runs.size()) continue;
      runs.clear();
      for (const LoadedRun& loaded : partition) runs.push_back(loaded.run);
    }
  }
  return runs;
}

void IdStore::Commit(const IdStoreUpdate& update, EngineBatch* batch) {
  head_ = update.head();
  for (const IdRun& run : update.removed()) {
    std::erase_if(partitions_[run.partition.depth][run.partition.prefix],
                  [&run](const LoadedRun& loaded) { return loaded.run.number == run.number; });
    batch->Add(EngineBatch::Delete{Table::kState, run.RowKey(shard_)});
    batch->Add(EngineBatch::Delete{Table::kTables, run.FilterKey(shard_)});
    // One by one, because range deletions slow down every scan of the table.
    for (uint32_t page = 0; page < run.pages(); ++page)
      batch->Add(EngineBatch::Delete{Table::kTables, run.PageKey(shard_, page)});
  }
  for (const auto& [run, filter] : update.added()) {
    Load(run, filter);
    batch->Add(EngineBatch::Put{Table::kState, run.RowKey(shard_), run.Encode()});
  }
}

}  // namespace paxledger
