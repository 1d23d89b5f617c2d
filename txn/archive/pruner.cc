#include "txn/archive/pruner.h"

#include <algorithm>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "base/log.h"
#include "base/mark.h"
#include "base/planted.h"
#include "replication/driver/log_store.h"
#include "txn/archive/collected_history.h"
#include "txn/archive/segment_check.h"
#include "txn/segments/local_history.h"
#include "txn/shard/archive/line_links.h"

namespace paxledger {
namespace {

// Each deletion costs a compaction of the files at its edge, so several segments share one.
constexpr size_t kSegmentsPerPrune = 32;
constexpr uint32_t kDefectsBeforeReplacing = 3;

}  // namespace

const ArchiveCatalog::Segment* Pruner::Next(ShardId shard) {
  const ArchiveCatalog& catalog = node_.machine(shard).archive();
  const std::span<const ArchiveCatalog::Segment> local = catalog.SegmentsAfter(catalog.pruned_through());
  return local.empty() ? nullptr : &local.front();
}

bool Pruner::IsOwn(const SegmentRecord& segment) const {
  return segment.cluster_id == node_.options().cluster_id || Bug("archive.segment_reused_after_restore");
}

std::optional<SegmentRecord> Pruner::Defective(ShardId shard) {
  const auto defect = defects_.find(shard);
  const ArchiveCatalog::Segment* next = Next(shard);
  if (defect == defects_.end() || defect->second.times < kDefectsBeforeReplacing || next == nullptr ||
      next->name != defect->second.name)
    return std::nullopt;
  return SegmentRecord(*next);
}

Task<absl::Status> Pruner::Check(ShardId shard, SegmentRecord segment) {
  if (Bug("archive.pruned_without_read_back")) co_return absl::OkStatus();
  const ArchiveOptions& options = node_.options().archive;
  const uint64_t generation = node_.machine(shard).generation();
  auto job = [shard, segment, keys = options.keys](ObjectStore& store) -> absl::StatusOr<EngineBatch> {
    const absl::StatusOr<SegmentRows> rows = FetchSegment(store, shard, segment, *keys);
    if (!rows.ok()) return rows.status();
    return MakeLineLinks(
        shard, ParseHistoryRows(RowsOf(*rows, Series::kEntryRows)).value_or(std::vector<HistoryRow>()),
        segment.through);
  };
  absl::StatusOr<EngineBatch> links =
      co_await RunInBackground(*options.workers, *node_.ports().executor, std::move(job));
  absl::Status fetched = links.status();
  if (fetched.ok() && node_.Hosts(shard) && node_.machine(shard).generation() == generation &&
      IsActive(Feature::kTenants, node_.level()))
    co_await Write(*std::move(links));
  if (fetched.ok() || segment.through <= node_.machine(shard).archive().pruned_through()) co_return fetched;
  Defect& defect = defects_[shard];
  if (IsObjectDefect(fetched)) defect = {segment.name, defect.name == segment.name ? defect.times + 1 : 1};
  co_return absl::UnavailableError(
      absl::StrCat("cannot read ", SegmentObjectName(shard, segment),
                   " from the archive, so this node keeps that history: ", fetched.message()));
}

Task<void> Pruner::LinkOlder(ShardId shard) {
  constexpr int64_t kPauseAfterFailureUs = 600'000'000;
  Linked& linked = linked_[shard];
  if (!IsActive(Feature::kTenants, node_.level()) || node_.now_us() < linked.pause_until_us) co_return;
  const ArchiveCatalog& catalog = node_.machine(shard).archive();
  for (size_t n = 0; n < kSegmentsPerPrune && linked.through < catalog.pruned_through(); ++n) {
    const SegmentRecord segment(catalog.SegmentsAfter(linked.through).front());
    linked.through = segment.through;
    if (HasLineLinks(*node_.ports().engine, shard, segment.through)) continue;
    // After a failure, the segment has its next turn when the node restarts.
    const absl::Status fetched = co_await Check(shard, segment);
    if (!fetched.ok()) linked.pause_until_us = node_.now_us() + kPauseAfterFailureUs;
    co_return;
  }
}

Task<absl::Status> Pruner::Prune(ShardId shard, LogTime before) {
  const uint64_t generation = node_.machine(shard).generation();
  const auto usable = [&] { return node_.Hosts(shard) && node_.machine(shard).generation() == generation; };
  std::vector<ArchiveCatalog::Segment> due;
  const ArchiveCatalog& catalog = node_.machine(shard).archive();
  for (const ArchiveCatalog::Segment& segment : catalog.SegmentsAfter(catalog.pruned_through())) {
    if (segment.until > before || !IsOwn(segment) || due.size() == kSegmentsPerPrune) break;
    due.push_back(segment);
  }
  absl::Status status;
  LogIndex through;
  LogIndex recorded_at;
  for (const ArchiveCatalog::Segment& segment : due) {
    status = co_await Check(shard, segment);
    if (!status.ok()) break;
    through = segment.through;
    recorded_at = std::max(recorded_at, segment.recorded_at);
  }
  if (through == LogIndex{} || !usable()) co_return status;
  // After a crash, the replay must begin above the floor, with the segments known.
  if (node_.machine(shard).checkpointed() < recorded_at || !node_.machine(shard).converted()) {
    const bool written = co_await AwaitCheckpoint(&node_, shard);
    if (!written || !usable()) co_return status;
  }
  if (!node_.machine(shard).converted())
    co_return absl::UnavailableError("the shard's history is still being converted");
  if (node_.replica().Status(shard).durable < recorded_at)
    co_return absl::UnavailableError("the shard's newest entries are not on this disk yet");
  Mark("archive.pruned");
  EngineBatch batch;
  node_.machine(shard).PruneHistory(through, &batch);
  co_await RaiseFloor(shard, through, std::move(batch));
  co_return status;
}

Task<void> Pruner::RaiseFloor(ShardId shard, LogIndex through, EngineBatch batch) {
  const LogIndex floor = node_.replica().Status(shard).pruned;
  if (through <= floor) {
    co_await Write(std::move(batch));
    co_return;
  }
  const JournalFloor raised = AddArchiveNotes(shard, node_.machine(shard).archive(), floor, through, &batch);
  const Completion<bool> written(*node_.ports().executor);
  node_.replica().SetFloor(shard, raised, std::move(batch), [written] { written.Set(true); });
  const bool done = co_await written;
  (void)done;
}

Task<void> Pruner::Write(EngineBatch batch) {
  const Completion<bool> written(*node_.ports().executor);
  node_.ports().engine->Write(std::move(batch), Durability::kSync, [written] { written.Set(true); });
  const bool done = co_await written;
  (void)done;
}

// Whoever pruned those entries has checked their segments.
LogIndex Pruner::WantedFloor(ShardId shard) {
  ShardMachine& machine = node_.machine(shard);
  const ShardStatus status = node_.replica().Status(shard);
  LogIndex wanted = machine.archive().pruned_through();
  for (const ArchiveCatalog::Segment& segment :
       machine.archive().SegmentsAfter(std::max(wanted, status.pruned))) {
    if (segment.through > status.pruned_in_gap) break;
    wanted = segment.through;
  }
  return wanted;
}

Pruner::Swept Pruner::Floors(ShardId shard) {
  ShardMachine& machine = node_.machine(shard);
  return {machine.generation(), node_.replica().Status(shard).pruned, machine.archive().pruned_through()};
}

bool Pruner::NeedsSweep(ShardId shard) {
  if (node_.machine(shard).archive().archived_through() == LogIndex{}) return false;
  const Swept floors = Floors(shard);
  return WantedFloor(shard) > floors.journal || floors != swept_[shard];
}

Task<void> Pruner::Sweep(ShardId shard) {
  AbandonRestore(shard);
  const LogIndex wanted = WantedFloor(shard);
  if (wanted > node_.replica().Status(shard).pruned) {
    const LogIndex recorded_at =
        node_.machine(shard).archive().SegmentsAfter(LogIndex{wanted.value - 1}).front().recorded_at;
    if (node_.machine(shard).checkpointed() < recorded_at) {
      const bool written = co_await AwaitCheckpoint(&node_, shard);
      if (!written) co_return;
    }
    if (node_.replica().Status(shard).durable < recorded_at) co_return;
    co_await RaiseFloor(shard, wanted, EngineBatch());
    if (!node_.Hosts(shard)) co_return;
  }
  const Swept floors = Floors(shard);
  // One range at a time: a file with two deletions would overlap, and so rewrite, all rows between them.
  for (const Series series : {Series::kJournal, Series::kEntryRows, Series::kLeafTiles, Series::kEvents}) {
    if (!node_.Hosts(shard) || Floors(shard) != floors) co_return;
    SegmentRecord last = node_.machine(shard).archive().EndingAt(floors.state);
    if (series == Series::kJournal) last.through = floors.journal;
    const EngineBatch::DeleteRange range = LocalRowsOf(shard, series, {}, last);
    if (range.begin >= range.end ||
        node_.ports().engine->Scan(range.table, range.begin, range.end)->exhausted())
      continue;
    EngineBatch batch;
    batch.Add(range);
    co_await Write(std::move(batch));
    const Completion<bool> freed(*node_.ports().executor);
    node_.ports().engine->Reclaim(range, [freed] { freed.Set(true); });
    const bool done = co_await freed;
    (void)done;
  }
  swept_[shard] = floors;
}

Task<absl::Status> Pruner::RestoreJournal(ShardId shard) {
  const ArchiveOptions& options = node_.options().archive;
  const LogIndex floor = node_.replica().Status(shard).pruned;
  const absl::StatusOr<std::vector<std::string>> notes =
      LogStore(*node_.ports().engine).ReadArchiveNotes(shard);
  if (!notes.ok()) co_return notes.status();
  Log(LogLevel::kWarn, "archive",
      "no node has a good copy of the shard: fetching its journal from the archive, to rebuild the balances")
      .With("shard", shard.value)
      .With("entries", floor.value);
  SegmentRecord previous;
  for (size_t i = 0; previous.through < floor; ++i) {
    const std::optional<SegmentRecord> segment =
        i < notes->size() ? DecodeSegmentRecord((*notes)[i]) : std::nullopt;
    if (!segment.has_value() || segment->after != previous.through)
      co_return absl::DataLossError("this node's list of archived segments is incomplete");
    if (segment->through <= restored_[shard]) {
      previous = *segment;
      continue;
    }
    auto job = [shard, previous, wanted = *segment,
                keys = options.keys](ObjectStore& store) -> absl::StatusOr<EngineBatch> {
      const absl::StatusOr<SegmentRows> rows = FetchSegment(store, shard, wanted, *keys);
      if (!rows.ok()) return rows.status();
      if (!ContinuesChain(*rows, previous, wanted))
        return absl::DataLossError("a segment does not match the hash chain");
      const absl::StatusOr<std::vector<HistoryRow>> entries =
          ParseHistoryRows(RowsOf(*rows, Series::kJournal));
      EngineBatch batch;
      for (const HistoryRow& entry : *entries)
        LogStore::AddChosenRow(shard, LogIndex{entry.number}, entry.value, batch);
      return batch;
    };
    absl::StatusOr<EngineBatch> batch =
        co_await RunInBackground(*options.workers, *node_.ports().executor, std::move(job));
    if (!batch.ok())
      co_return absl::UnavailableError(
          absl::StrCat("cannot read the journal from the archive: ", batch.status().message()));
    if (!node_.replica().Status(shard).needs_whole_journal) co_return absl::OkStatus();
    co_await Write(*std::move(batch));
    previous = *segment;
    restored_[shard] = segment->through;
  }
  restored_.erase(shard);
  if (!node_.replica().Status(shard).needs_whole_journal) co_return absl::OkStatus();
  const Completion<bool> written(*node_.ports().executor);
  node_.replica().SetFloor(shard, JournalFloor{}, EngineBatch(), [written] { written.Set(true); });
  const bool done = co_await written;
  (void)done;
  co_return absl::OkStatus();
}

}  // namespace paxledger
