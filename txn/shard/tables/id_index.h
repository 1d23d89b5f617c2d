#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/container/inlined_vector.h"
#include "absl/functional/any_invocable.h"
#include "absl/status/statusor.h"
#include "base/digest.h"
#include "base/strong_id.h"
#include "replication/store/engine.h"
#include "txn/shard/command.h"
#include "txn/shard/id_store/id_store.h"
#include "txn/shard/state/history_layout.h"
#include "txn/shard/state/packed_changes.h"
#include "txn/shard/tables/id_filter.h"

namespace paxledger {

/// What is kept for ever of an id and digest that was finished (transactions.md rule 5).
struct IdRecord {
  Digest digest;
  uint32_t attempt = 1;  // that the decision is of
  LogIndex body_at;      // the entry that holds its body; 0: only Resolve was seen
  Decision decision;
};

/// All records of an id: one at its home, where others are conflicts; elsewhere perhaps one per digest.
struct IdEntry {
  LogIndex made_by;  // the last entry that changed it
  absl::InlinedVector<IdRecord, 1> records;

  const IdRecord* Find(const Digest& digest) const;
};

/// Whether an id may have a row on disk, as somebody who looked before knows.
enum class RowHint : uint8_t { kNone, kPossible };

/// The index of finished ids of one shard: what changed since the last checkpoint in a hash table in memory,
/// the rest in the IdStore. Below format level 11, and until they are converted, ids have one row each instead.
/// Such a row holds two versions, the newest and the one as
/// of the checkpoint before it, so that rows which were ingested for a checkpoint that a crash prevented are
/// read as if they were not.
/// Threads: the node's strand.
/// Format:  docs/formats.md#shard-state, #state-digest
class IdIndex {
 public:
  static constexpr size_t kLearntAtOnce = 100'000;  // ids, before the node starts

  IdIndex(ShardId shard, Engine& engine, MultisetDigest& digest, StateMemory* memory = nullptr);

  /// nullptr: the id has no record. Good until the next call of a function that is not const. A damaged row
  /// stops the process.
  const IdEntry* Find(const HashedKey& key);
  /// `Find` will be asked soon.
  void Prefetch(const HashedKey& key) const;
  /// Adds `record` to the id, in place of one of the same digest, and to the state digest. `made_by` is the
  /// entry being applied.
  void Put(const HashedKey& key, const IdRecord& record, LogIndex made_by, RowHint hint);

  /// Begins a checkpoint of all changes since the last one, which stay in memory until `RowsWritten`. Until then the function that is
  /// returned appends their rows, sorted, and may do so on another thread. Null: there are none.
  absl::AnyInvocable<void(std::string* packed) const> Freeze();
  /// From now on, checkpoints write to the store. Returns the last checkpoint that wrote rows.
  LogIndex CreateStore(uint64_t seed);
  IdStore& store() { return store_; }
  /// `Freeze` for a checkpoint that writes to the store.
  std::shared_ptr<const PackedChanges> FreezeChanges();
  /// The shard's rows are about to be removed. A read that resumes meanwhile finds nothing, and must not take that for damage.
  void Release() { released_ = true; }
  /// The store has the ids of all rows now.
  void ForgetRows();
  /// The checkpoint at `base` is complete: from now on its rows are true.
  void RowsWritten(LogIndex base);
  /// Before `Recover`: all ids that have a row, which it then need not read.
  void Know(IdFilter ids);
  /// After a restart: the checkpoint that was found. Reads the keys of the rows; of many, most are read later, and until then each new id is
  /// looked for on the disk.
  /// Errors: kDataLoss  rows are missing
  [[nodiscard]] absl::Status Recover(LogIndex base);
  /// The same for a checkpoint that has a store.
  [[nodiscard]] absl::Status Recover(const HistoryLayout& layout);
  /// Some ids of rows are not in the filter yet.
  bool learns() const { return learning_ != nullptr; }
  /// It is still reading them; false after a failed read.
  bool reads_rows() const { return learns() && !learning_failed_; }
  /// Adds what a row, as the checkpoint at `base` has it, is of the state digest.
  /// Errors: kDataLoss  it is damaged
  static absl::Status AddRow(std::string_view key, std::string_view value, LogIndex base,
                             MultisetDigest* digest);
  /// Replaces the encoded entry `before` by `now` in the state digest. Either may be empty.
  static absl::Status AddChange(std::string_view key, std::string_view now, std::string_view before,
                                MultisetDigest* digest);
  /// The encoded entry that a row has as of the checkpoint at `base`. Empty if it has none.
  static absl::StatusOr<std::string> EntryInRow(std::string_view row, LogIndex base);

 private:
  /// `Put` for an id whose encoded entry is `current`.
  void PutBeside(const HashedKey& key, const IdRecord& record, LogIndex made_by, std::string_view current);
  absl::Status LearnRows(std::string_view begin);
  /// The id's encoded entry on disk. Empty if it has none.
  std::string ReadStored(std::string_view key);
  /// The version of the id's row that `base_` contains, encoded; empty: none.
  std::string ReadRow(std::string_view key);
  /// Reads the keys of the rows from `begin` on, away from the strand.
  void LearnFrom(std::string begin);

  ShardId shard_;
  Engine& engine_;
  MultisetDigest& digest_;
  IdStore store_;
  bool has_store_ = false;
  bool has_rows_ = true;
  bool released_ = false;
  bool learning_failed_ = false;
  LogIndex base_;  // the last checkpoint that wrote rows
  std::shared_ptr<PackedChanges> active_ = std::make_shared<PackedChanges>();
  std::shared_ptr<PackedChanges> frozen_ =
      std::make_shared<PackedChanges>();      // of the checkpoint that is being written
  IdFilter filter_;                           // of all ids with a row, or a change
  bool knows_all_ = false;                    // the filter, before `Recover`
  std::unique_ptr<EngineSnapshot> learning_;  // rows that the filter does not know all of yet
  std::shared_ptr<IdIndex*> self_;            // ends with this
  IdEntry loaded_;                            // the answer of `Find`
  ByteBuffer scratch_;                        // an entry, encoded
};

}  // namespace paxledger
