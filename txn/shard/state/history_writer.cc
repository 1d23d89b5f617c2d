#include "txn/shard/state/history_writer.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/level.h"
#include "base/mark.h"
#include "base/planted.h"
#include "replication/store/packed_rows.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {
namespace {

// Tests use tiny checkpoints, and get earlier merges and smaller pages.
size_t RunsPerMerge(size_t commands) { return std::clamp<size_t>(commands / 8, 2, 8); }
size_t SplitSize(size_t commands) { return 4 * commands; }
size_t ConversionPageBytes(size_t commands) { return std::min(128 * commands, size_t{8} << 20); }

/// Above the size of any run's packed pages.
size_t PackedBytesMax(const IdRun& run) { return 16 * run.size + size_t{32} * run.pages(); }

}  // namespace

/// The input of one checkpoint. The event loop and the engine's thread use it in turn.
struct HistoryWriter::Job {
  Job(ShardState& state, Conversion at, size_t commands)
      : conversion(std::move(at)),
        split_size(SplitSize(commands)),
        update(state.shard, state.ids.store().head()),
        ids(state.ids.FreezeChanges()),
        lookups(state.lookups.Freeze()),
        merged(state.ids.store().RunsToMerge(RunsPerMerge(commands))) {
    entries = state.statements.FreezeHistory(&cells);
    leaf_tiles = state.tree.FreezeHistory(&upper_tiles);
  }

  absl::StatusOr<PackedPieces> MakeOldRows() {
    PackedPieces pieces;
    if (!conversion.has_ids()) {
      pieces.push_back(std::move(old.rows));
      return pieces;
    }
    std::vector<std::pair<std::string_view, std::string>> converted;
    for (PackedRowReader rows(old.rows); rows.Next();) {
      absl::StatusOr<std::string> entry = IdIndex::EntryInRow(rows.value(), conversion.base);
      // Stopping the process would only meet the row again after each restart.
      has_damaged_row = !entry.ok();
      if (has_damaged_row) return pieces;
      if (!entry->empty()) converted.emplace_back(rows.key().substr(kRowPrefixBytes), *std::move(entry));
      if (Bug("ids.conversion_skips_rows")) rows.Next();
    }
    for (const auto& [key, entry] : converted) update.Add(key, entry, {});
    return pieces;
  }

  // Pieces are in the order of their kinds, and so of their keys.
  absl::StatusOr<PackedPieces> MakeHistory() {
    update.Reserve(ids->size());
    for (const auto& [key, change] : ids->rows()) update.Add(ToStd(key), change.now, change.before);
    PackedPieces pieces;
    pieces.push_back(entries());
    pieces.push_back(leaf_tiles());
    pieces.push_back(update.TakeBlocks());
    return pieces;
  }

  absl::StatusOr<PackedPieces> MakeIndexes() {
    if (absl::Status status = update.Merge(merged, std::exchange(merged_pages, {}), split_size); !status.ok())
      return status;
    PackedPieces pieces;
    pieces.push_back(PackRows(cells));
    if (lookups != nullptr) lookups(&pieces.emplace_back());
    pieces.push_back(PackRows(upper_tiles));
    pieces.push_back(update.TakeRuns());
    return pieces;
  }

  const Conversion conversion;
  const size_t split_size;
  IdStoreUpdate update;
  std::shared_ptr<const PackedChanges> ids;
  absl::AnyInvocable<void(std::string*) const> lookups;
  absl::AnyInvocable<std::string() const> entries;
  absl::AnyInvocable<std::string() const> leaf_tiles;
  std::vector<EngineRow> cells;
  std::vector<EngineRow> upper_tiles;
  std::vector<IdRun> merged;
  std::vector<std::string> merged_pages;
  EnginePage old;  // the rows to convert
  bool has_old_rows = false;
  bool has_damaged_row = false;
};

HistoryWriter::HistoryWriter(ShardState& state, Engine& engine, StateMemory* memory,
                             uint32_t checkpoint_commands, Conversion conversion)
    : state_(state),
      engine_(engine),
      memory_(memory),
      checkpoint_commands_(checkpoint_commands),
      conversion_(std::move(conversion)) {}

// The engine frees converted files only while nobody reads a snapshot. So shards take turns, and wait for the scan of their ids.
bool HistoryWriter::MayConvert() const {
  return converting() && (memory_ == nullptr || !memory_->converting) && !state_.ids.reads_rows() &&
         !engine_.pressure().little_room;
}

void HistoryWriter::End() {
  if (std::exchange(has_turn_, false) && memory_ != nullptr) memory_->converting = false;
}

void HistoryWriter::Begin(EngineBatch* batch, absl::AnyInvocable<void()> done) {
  batch_ = batch;
  done_ = std::move(done);
  job_ = std::make_shared<Job>(state_, conversion_, checkpoint_commands_);
  has_turn_ = MayConvert();
  if (has_turn_ && memory_ != nullptr) memory_->converting = true;
  ReadRuns();
}

// A failed read only postpones maintenance. The scrub finds lasting damage and has the state replaced.
void HistoryWriter::ReadRuns() {
  if (job_->merged_pages.size() >= job_->merged.size()) return ReadOldRows();
  const IdRun& run = job_->merged[job_->merged_pages.size()];
  Read(run.PageKey(state_.shard, 0), run.PageKey(state_.shard, run.pages()), PackedBytesMax(run),
       [this](absl::StatusOr<EnginePage> page) {
         if (page.ok()) {
           job_->merged_pages.push_back(std::move(page->rows));
         } else {
           job_->merged.clear();
         }
         ReadRuns();
       });
}

void HistoryWriter::ReadOldRows() {
  if (!has_turn_) return IngestHistory();
  Read(conversion_.next, conversion_.range().end, ConversionPageBytes(checkpoint_commands_),
       [this](absl::StatusOr<EnginePage> page) {
         read_failed_ = !page.ok();
         if (read_failed_) return IngestHistory();
         job_->has_old_rows = !page->rows.empty();
         job_->old = *std::move(page);
         IngestOldRows();
       });
}

void HistoryWriter::IngestOldRows() {
  Ingest(Table::kHistory, &Job::MakeOldRows, &HistoryWriter::IngestHistory);
}
void HistoryWriter::IngestHistory() {
  Ingest(Table::kHistory, &Job::MakeHistory, &HistoryWriter::IngestIndexes);
}
void HistoryWriter::IngestIndexes() { Ingest(Table::kTables, &Job::MakeIndexes, &HistoryWriter::Commit); }

// Lookups switch to the new rows here, because the batch's deletions become visible before the engine reports them.
void HistoryWriter::Commit() {
  const std::shared_ptr<Job> job = std::move(job_);
  batch_->Need(LevelOf(Feature::kHistory));
  state_.ids.store().Commit(job->update, batch_);
  if (job->has_damaged_row) read_failed_ = true;
  if (has_turn_ && !read_failed_) {
    // From the start of the range, so that the engine can drop files that span several pages.
    EngineBatch::DeleteRange moved = conversion_.range();
    if (!job->old.next.empty()) moved.end = job->old.next;
    if (job->has_old_rows) {
      Mark("history.rows_converted");
      batch_->Add(std::move(moved));
    }
    conversion_.Advance(job->old.next);
    if (!conversion_.has_ids()) state_.ids.ForgetRows();
  }
  std::exchange(done_, nullptr)();
}

void HistoryWriter::Read(std::string begin, std::string end, size_t bytes,
                         absl::AnyInvocable<void(absl::StatusOr<EnginePage>)> then) {
  engine_.Snapshot()->Read(
      Table::kTables, std::move(begin), std::move(end), bytes,
      [alive = std::weak_ptr(alive_), then = std::move(then)](absl::StatusOr<EnginePage> page) mutable {
        if (!alive.expired()) then(std::move(page));
      });
}

void HistoryWriter::Ingest(Table table, absl::StatusOr<PackedPieces> (Job::*make)(),
                           void (HistoryWriter::*then)()) {
  engine_.IngestPacked(
      table, [job = job_, make] { return (*job.*make)(); },
      [this, alive = std::weak_ptr(alive_), then](const absl::Status& status) {
        if (alive.expired()) return;
        if (!status.ok()) StopOnDamage(status);
        (this->*then)();
      });
}

}  // namespace paxledger
