#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "base/bulk/byte_buffer.h"
#include "base/bulk/hashed_key.h"
#include "base/strong_id.h"
#include "replication/store/engine.h"
#include "txn/shard/account_log/account_block.h"
#include "txn/shard/state/state_memory.h"

namespace paxledger {

/// Where the newest record of an account stands in the account log. Only in memory.
class LogPlace {
 public:
  LogPlace() = default;  // nowhere
  /// `bytes`: what the account takes in memory when it is packed.
  LogPlace(uint64_t block, size_t position, size_t bytes)
      : value_(((block + 1) * kAccountBlockRecordsMax + position) * kSizes +
               std::min(bytes / kSizeStep, kSizes - 1)) {}

  bool any() const { return value_ != 0; }
  uint64_t block() const { return value_ / kSizes / kAccountBlockRecordsMax - 1; }
  size_t position() const { return value_ / kSizes % kAccountBlockRecordsMax; }
  /// Approximately.
  size_t bytes() const { return value_ % kSizes * kSizeStep + kSizeStep / 2; }
  bool IsAt(uint64_t in_block, size_t at) const { return any() && block() == in_block && position() == at; }

 private:
  static constexpr size_t kSizes = 1024;
  static constexpr size_t kSizeStep = 32;

  uint64_t value_ = 0;
};

/// Lets a checkpoint append its changed accounts to blocks that are written once, instead of rewriting their rows. An account's newest record
/// is *live*, and takes the place of its row. Blocks are *retired* oldest first: the checkpoint writes the rows of their live records.
/// The log decides which accounts are appended and which blocks are retired. It is local to the replica, and no digest depends on it.
/// Owns:    its rows in kHistory. Borrows the engine and `memory`, which may be null.
/// Threads: the event loop.
/// Source:  ADR 0082
class AccountLog {
 public:
  AccountLog(ShardId shard, Engine& engine, StateMemory* memory)
      : shard_(shard), engine_(engine), memory_(memory) {}
  ~AccountLog();
  AccountLog(const AccountLog&) = delete;
  AccountLog& operator=(const AccountLog&) = delete;

  /// All sizes are in proportion to it, so that tests with tiny checkpoints meet every case.
  void set_checkpoint_commands(size_t commands) { checkpoint_commands_ = commands; }
  /// The shard has applied an entry of format level 14.
  void Allow() { is_allowed_ = true; }
  /// Of the last checkpoint, once it has all its records.
  AccountBlocks blocks() const { return {first_, end_}; }
  /// A checkpoint should begin, because the node's logs take too much memory: with their accounts, as after a snapshot from a larger node,
  /// or with records that are not stored yet. `shards`: at least as many as share the memory.
  bool ExceedsMemory(uint32_t shards) const;

  /// Reads the blocks, newest first. `keep(key, row, place)` returns false if it has had that account already.
  /// Before that, `prefetch` gets the keys of the whole block.
  /// Errors: kDataLoss  a block is damaged or missing
  absl::Status Recover(AccountBlocks blocks, absl::FunctionRef<void(std::span<const HashedKey>)> prefetch,
                       absl::FunctionRef<bool(const HashedKey&, std::string_view, LogPlace)> keep);

  /// False: the record was superseded.
  bool IsLive(LogPlace place) const {
    return !IsGone(place) && blocks_[place.block() - oldest_].hashes[place.position()] != 0;
  }
  /// A durable checkpoint has retired its block.
  bool IsGone(LogPlace place) const { return place.block() < oldest_; }
  /// The account of that record gets a newer one, or its row.
  void Supersede(LogPlace place);
  /// Between `EndRecords` and `Begin`, the record belongs to the next checkpoint.
  LogPlace Append(const HashedKey& key, std::string_view row);
  /// Whether changed accounts may be appended then, so that they can be packed. If it is short of memory, only those with a record may.
  bool is_allowed() const { return is_allowed_; }
  bool IsShortOfMemory() const;
  size_t appended_early() const { return appended_early_; }

  // The steps of a checkpoint, in their order.

  /// Call it after `Supersede` for all changed accounts.
  void Begin(size_t changed_accounts);
  /// Whether a changed account whose last record was at `place` is to be appended. A record that stays would hide a newer row.
  bool Takes(LogPlace place) const { return appends_all_ || (place.any() && !IsRetired(place)); }
  bool IsRetired(LogPlace place) const { return place.any() && place.block() < first_; }
  struct LiveRecord {
    size_t hash;
    uint64_t block;
    size_t position;
  };
  /// The first live record of the retired blocks. Its account needs its row.
  std::optional<LiveRecord> NextRetired();
  void EndRecords();
  /// Stores the new blocks, which count only once the checkpoint's head names them. `done` may be called inside the call.
  void Ingest(absl::AnyInvocable<void()> done);
  /// The checkpoint is durable.
  void End();

 private:
  struct Block {
    std::vector<size_t> hashes;  // of each record's key; 0: it is not live
    size_t live = 0;
  };

  uint64_t next_block() const { return oldest_ + blocks_.size(); }
  void MakeLive(Block& block, LogPlace place, size_t hash);
  void CloseBlock();
  void IngestBlocks(absl::AnyInvocable<void()> done);

  ShardId shard_;
  Engine& engine_;
  StateMemory* memory_;
  size_t checkpoint_commands_ = 0;
  bool is_allowed_ = false;
  bool appends_all_ = false;  // in the running checkpoint
  bool is_shrinking_ = false;
  std::deque<Block> blocks_;  // from `oldest_` on
  uint64_t deleted_ = 0;      // the disk has no block below this one
  uint64_t oldest_ = 0;       // the first block of the durable checkpoint
  uint64_t first_ = 0;        // that of the running one
  uint64_t end_ = 0;
  uint64_t retiring_block_ = 0;
  size_t retiring_position_ = 0;
  size_t records_ = 0;  // from `first_` on
  size_t live_ = 0;
  size_t live_bytes_ = 0;
  size_t appended_early_ = 0;  // since `EndRecords`
  size_t unsaved_bytes_ = 0;   // of `closed_blocks_`
  ByteBuffer open_block_;      // the last of `blocks_`; empty: it is closed
  PackedPieces closed_blocks_;
  PackedPieces frozen_blocks_;  // of the running checkpoint
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

}  // namespace paxledger
