#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/digest.h"
#include "base/strong_id.h"
#include "replication/core/state_machine.h"
#include "replication/store/engine.h"
#include "txn/shard/state/history_writer.h"
#include "txn/shard/state/shard_state.h"

namespace paxledger {

/// What the head row of a checkpoint says first.
struct CheckpointHead {
  LogIndex applied;
  LogTime clock;
  Digest journal;
  Digest state;
  std::optional<HistoryLayout> layout;  // from format level 11
  AccountBlocks account_blocks;         // from format level 14
};

/// Writes a shard's state to disk now and then, while entries go on being applied, and reads it back. First
/// the rows of ids and statements are ingested, which a reader at an older checkpoint ignores; when they are durable,
/// everything else follows in one synced batch with the applied index. Synced, because the next checkpoint's
/// rows keep only the version of this one beside their own: they must never outlive a lost batch.
/// Owns:    the order of these steps. Borrows state and engine.
/// Threads: the node's strand.
/// Format:  docs/formats.md#shard-state
class Checkpoints {
 public:
  /// With `memory`, a shard may go longer without a checkpoint while the node's other shards have little to replay.
  Checkpoints(ShardState& state, Engine& engine, uint32_t commands_between, StateMemory* memory = nullptr);
  ~Checkpoints();
  Checkpoints(const Checkpoints&) = delete;
  Checkpoints& operator=(const Checkpoints&) = delete;

  /// Loads the newest checkpoint; none is a shard at index 0.
  /// Errors: kDataLoss  a row is damaged
  [[nodiscard]] absl::Status Recover();

  /// Errors: kDataLoss  the row is damaged
  [[nodiscard]] static absl::StatusOr<CheckpointHead> ReadHead(ShardId shard, std::string_view row);
  /// The checkpoint that stands in `rows`; index 0: none.
  [[nodiscard]] static absl::StatusOr<CheckpointMark> In(ShardId shard, EngineSnapshot& rows);

  /// An entry with `commands` commands was applied: begins a checkpoint where it is time.
  void AfterEntry(uint32_t commands);
  /// Begins a checkpoint of the state as it is now, or as soon as the running one is complete; `done` once it
  /// is durable.
  void Request(absl::AnyInvocable<void()> done);
  /// No checkpoint begins any more; `done` when the running one, if any, is complete. Requests for a later one end with it.
  void Release(absl::AnyInvocable<void()> done);
  /// Begins a checkpoint if one is due.
  void BeginIfDue();
  /// Rows from before format level 11 still have to move.
  bool converting() const { return history_ != nullptr && history_->converting(); }
  /// All history is in the layout of format level 11.
  bool converted() const { return history_ != nullptr && !history_->converting(); }
  /// The index of the newest durable checkpoint.
  LogIndex durable() const { return durable_; }
  /// The same, of the newest one that lacked no lookups.
  LogIndex lookups_durable() const { return lookups_durable_; }

 private:
  void Confirm(absl::AnyInvocable<void()> done);
  bool IsDue() const;
  void Begin();
  /// The first phase below format level 11.
  void IngestRows();
  /// Some rows of the batch; true: the last.
  bool MakeRows();
  void OnIngested();
  void OnAccountsLogged();
  void WriteBatch();
  void OnWritten();
  /// A callback that does nothing once this object is gone.
  absl::AnyInvocable<void()> Then(void (Checkpoints::*step)());
  void IngestBatch();
  void SetCommands(uint32_t commands);
  bool MayWait() const;
  /// The part of the head that describes the state.
  std::string EncodeState() const;
  void AddHead();
  absl::StatusOr<CheckpointHead> DecodeHead(std::string_view row, uint64_t* next_sequence);

  ShardState& state_;
  Engine& engine_;
  uint32_t commands_between_;
  StateMemory* memory_;
  bool may_ingest_ = false;                 // the running checkpoint's batch
  uint32_t commands_ = 0;                   // applied since the last checkpoint began
  uint32_t entries_ = 0;                    // likewise
  bool history_allowed_ = false;            // an entry of level 11 was applied
  bool written_ = false;                    // the disk has a checkpoint
  std::unique_ptr<HistoryWriter> history_;  // from the first checkpoint after that entry
  std::string frozen_state_;                // EncodeState of the running checkpoint
  bool running_ = false;
  bool over_ = false;  // released: no other begins
  LogIndex durable_;
  LogIndex lookups_durable_;
  bool has_all_lookups_ = false;  // the checkpoint at base_
  LogIndex base_;                 // of the running checkpoint
  EngineBatch batch_;             // of the running checkpoint, until its other rows are ingested
  std::vector<absl::AnyInvocable<void()>> waiting_;       // for the running checkpoint
  std::vector<absl::AnyInvocable<void()>> waiting_next_;  // for the one after it
  absl::AnyInvocable<void()> released_;
  // The engine may call back after this is gone.
  std::shared_ptr<Checkpoints*> self_;
};

}  // namespace paxledger
