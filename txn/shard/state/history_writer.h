#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>

#include "absl/functional/any_invocable.h"
#include "absl/status/statusor.h"
#include "replication/store/engine.h"
#include "txn/shard/state/history_layout.h"
#include "txn/shard/state/shard_state.h"

namespace paxledger {

/// The first phase of a checkpoint from format level 11: it ingests new history and index rows. Each checkpoint also does a bounded amount of
/// maintenance, which is one merge of id runs and one page of the conversion. None of this counts until the checkpoint's batch is durable.
/// Threads: the event loop. Rows are read and built on the engine's threads.
/// Source:  ADR 0043
class HistoryWriter {
 public:
  /// Merges and conversion pages are sized in proportion to `checkpoint_commands`. Borrows the rest; `memory` may be null.
  HistoryWriter(ShardState& state, Engine& engine, StateMemory* memory, uint32_t checkpoint_commands,
                Conversion conversion);
  ~HistoryWriter() { End(); }
  HistoryWriter(const HistoryWriter&) = delete;
  HistoryWriter& operator=(const HistoryWriter&) = delete;

  /// The checkpoint is durable.
  void End();
  /// Freezes the state's rows now. When they are ingested, it adds its changes to `batch` and calls `done`, unless it was destroyed.
  void Begin(EngineBatch* batch, absl::AnyInvocable<void()> done);
  HistoryLayout layout() const { return {state_.ids.store().head(), conversion_}; }
  bool converting() const { return !conversion_.done(); }
  /// After a failed read, the conversion waits for the next regular checkpoint.
  bool wants_checkpoint() const { return MayConvert() && !read_failed_; }

 private:
  struct Job;

  bool MayConvert() const;
  void ReadRuns();
  void ReadOldRows();
  void IngestOldRows();
  void IngestHistory();
  void IngestIndexes();
  void Commit();
  void Read(std::string begin, std::string end, size_t bytes,
            absl::AnyInvocable<void(absl::StatusOr<EnginePage>)> then);
  void Ingest(Table table, absl::StatusOr<PackedPieces> (Job::*make)(), void (HistoryWriter::*then)());

  ShardState& state_;
  Engine& engine_;
  StateMemory* memory_;
  size_t checkpoint_commands_;
  Conversion conversion_;
  bool has_turn_ = false;  // the running checkpoint converts a page
  bool read_failed_ = false;
  std::shared_ptr<Job> job_;
  EngineBatch* batch_ = nullptr;
  absl::AnyInvocable<void()> done_;
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

}  // namespace paxledger
