#include "txn/shard/id_store/id_store_update.h"

#include <algorithm>
#include <utility>

#include "base/digest.h"
#include "base/mark.h"
#include "base/planted.h"
#include "replication/store/packed_rows.h"
#include "txn/shard/id_store/run_filter.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {
namespace {

absl::Status ReadRun(const IdRun& run, std::string_view pages, std::vector<IdPointer>* pointers) {
  const size_t expected = pointers->size() + run.size;
  PackedRowReader rows(pages);
  uint32_t page = 0;
  for (; rows.Next(); ++page) {
    if (absl::Status read = run.ReadPage(page, rows.value(), pointers); !read.ok()) return read;
  }
  const bool whole = page == run.pages() && pointers->size() == expected;
  return whole ? absl::OkStatus() : absl::DataLossError("an id run is incomplete");
}

}  // namespace

void IdStoreUpdate::Reserve(size_t ids) {
  constexpr size_t kUsualBytes = 60;
  pointers_.reserve(pointers_.size() + ids);
  packed_blocks_.reserve(packed_blocks_.size() + ids * kUsualBytes);
}

void IdStoreUpdate::Add(std::string_view key, std::string_view now, std::string_view before) {
  pointers_.push_back({IdFingerprint(head_.seed, key), head_.blocks});
  block_.Add(key, now, before);
  if (block_.size() == IdBlockWriter::kIdsMax) EndBlock();
}

void IdStoreUpdate::EndBlock() {
  AppendPackedRow(&packed_blocks_, NumberedRowKey(shard_, TableRow::kIdBlock, head_.blocks++),
                  block_.bytes());
  block_.Clear();
}

std::string IdStoreUpdate::TakeBlocks() {
  if (block_.size() > 0) EndBlock();
  if (!pointers_.empty()) {
    SortPointers({}, &pointers_);
    AddRun({}, std::exchange(pointers_, {}));
  }
  return std::move(packed_blocks_);
}

void IdStoreUpdate::AddRun(IdPartition partition, std::span<const IdPointer> sorted) {
  std::string filter = RunFilter::Build(sorted);
  if (Bug("ids.filter_lacks_an_id")) {
    std::vector<IdPointer> others(sorted.begin(), sorted.end());
    ++others.back().fingerprint;
    filter = RunFilter::Build(others);
  }
  const IdRun run{head_.next_run++, partition, sorted.size(),
                  std::ranges::min(sorted, {}, &IdPointer::block).block, Checksum64(filter)};
  run.AppendPages(shard_, sorted, &packed_pages_);
  head_.runs_checksum += Checksum64(run.Encode());
  added_.push_back({run, std::move(filter)});
}

absl::Status IdStoreUpdate::Merge(std::span<const IdRun> runs, std::span<const std::string> pages,
                                  size_t split_size) {
  if (runs.empty()) return absl::OkStatus();
  size_t size = 0;
  for (const IdRun& run : runs) size += run.size;
  std::vector<IdPointer> pointers;
  pointers.reserve(size);
  for (size_t i = 0; i < runs.size(); ++i) {
    if (absl::Status read = ReadRun(runs[i], pages[i], &pointers); !read.ok()) return read;
    head_.runs_checksum -= Checksum64(runs[i].Encode());
    removed_.push_back(runs[i]);
  }
  const IdPartition from = runs.front().partition;
  SortPointers(from, &pointers);
  const bool splits = size >= split_size && from.depth < IdPartition::kDepthMax;
  Mark("ids.runs_merged");
  if (splits) Mark("ids.partition_split");
  for (auto begin = pointers.begin(); begin != pointers.end();) {
    const IdPartition to = IdPartition::Of(begin->fingerprint, from.depth + (splits ? 1 : 0));
    const auto end = std::partition_point(begin, pointers.end(), [to](const IdPointer& pointer) {
      return IdPartition::Of(pointer.fingerprint, to.depth) == to;
    });
    AddRun(to, {std::exchange(begin, end), end});
  }
  return absl::OkStatus();
}

std::string IdStoreUpdate::TakeRuns() {
  for (const auto& [run, filter] : added_) AppendPackedRow(&packed_pages_, run.FilterKey(shard_), filter);
  return std::move(packed_pages_);
}

}  // namespace paxledger
