#pragma once

#include <cstdint>
#include <memory>
#include <string_view>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/digest.h"
#include "base/strong_id.h"
#include "replication/core/envelope.h"

namespace paxledger {

class EngineReader;
class EngineSnapshot;
enum class Table : uint8_t;

/// Names a checkpoint.
struct CheckpointMark {
  LogIndex applied;
  Digest journal;
};

/// Reads the rows of a snapshot as they come, and says whether they are the state that they claim to be. Shares nothing with its machine.
/// Threads: any, one at a time.
class RowsCheck {
 public:
  virtual ~RowsCheck() = default;
  /// All rows of a shard, each once, table by table in the order in which a snapshot is sent, and in order of key.
  virtual void Add(Table table, std::string_view key, std::string_view value) = 0;
  /// After the last row: it has to read some of them again, in another order.
  virtual bool wants_rows() const = 0;
  /// Does a bounded part of that. `rows` has all that `Add` got.
  virtual void Reread(EngineReader& rows) = 0;
  /// When it wants no rows any more.
  /// Errors: kDataLoss  they are another state, or none
  virtual absl::Status End() const = 0;
};

/// What a shard's log drives. Implemented by the layers above. Its rows stand in the tables for state, queues, tables and history, their
/// keys begin with the shard's number (32 bits big-endian), and those that one checkpoint leaves are a whole.
/// Threads: the node's strand.
class StateMachine {
 public:
  virtual ~StateMachine() = default;
  /// The last entry that the recovered state contains; the replica applies from the next one.
  virtual LogIndex applied() const = 0;
  /// Applies the chosen entry at `applied() + 1`. Deterministic: a function of the state and the arguments.
  /// `value_digest` is the SHA-256 of the value's bytes.
  virtual void Apply(LogIndex index, const Envelope& entry, const Digest& value_digest) = 0;
  /// This chosen value will be applied soon. True: the machine has begun to read what it needs, and will call `done` on the strand, even if it
  /// is reloaded first. Applying the entry earlier is allowed, but waits for the disk.
  virtual bool ReadAhead(std::string_view /*value*/, absl::AnyInvocable<void()> /*done*/) { return false; }
  /// The hash chain over the values applied (docs/formats.md#journal-chain).
  virtual Digest journal() const = 0;
  /// Writes a checkpoint of what is applied now, or as soon as the running one is complete; `done` when it is durable.
  virtual void Checkpoint(absl::AnyInvocable<void()> done) = 0;
  /// What `applied` and `journal` were at the checkpoint that stands in `rows`; index 0 where there is none.
  /// Errors: kDataLoss  its row is damaged
  virtual absl::StatusOr<CheckpointMark> CheckpointIn(EngineSnapshot& rows) const = 0;
  /// For the rows of a peer's machine.
  virtual std::unique_ptr<RowsCheck> CheckRows() const = 0;
  /// Its rows are about to be replaced or removed: finishes what it is writing, then calls `done` (on the strand, not inside
  /// the call). Nothing is applied until `Reload`.
  virtual void Release(absl::AnyInvocable<void()> done) = 0;
  /// Forgets what is in memory and reads its rows again; none are a shard at index 0. `seen`: one of its `CheckRows`, which saw all of
  /// these rows and found them sound, so that not all need be read; nullptr: nobody did.
  /// Errors: kDataLoss  a row is damaged
  virtual absl::Status Reload(RowsCheck* seen) = 0;
};

}  // namespace paxledger
