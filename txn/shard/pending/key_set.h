#pragma once

#include <array>
#include <bit>
#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/container/btree_map.h"
#include "absl/functional/function_ref.h"
#include "absl/types/compare.h"
#include "base/bulk/byte_arena.h"
#include "txn/shard/pending/row_changes.h"

namespace paxledger {

/// Parts of keys.
inline constexpr std::string_view kKeySeparator{"\0", 1};
class KeyTime {
 public:
  explicit KeyTime(LogTime at)
      : bytes_(std::bit_cast<decltype(bytes_)>(__builtin_bswap64(static_cast<uint64_t>(at.value)))) {}
  std::string_view view() const { return {bytes_.data(), bytes_.size()}; }

 private:
  std::array<char, sizeof(uint64_t)> bytes_;
};

/// A sorted set of keys in a shard's state. It is on disk; what changed since the last checkpoint is in memory.
/// Owns:    its rows in kState, which have empty values and which a checkpoint writes. Borrows the engine.
/// Threads: the event loop.
class StoredKeySet {
 public:
  StoredKeySet(ShardId shard, StateRow kind, Engine& engine)
      : prefix_(StateRowKey(shard, kind, {})), engine_(engine) {}

  /// Only a missing key may be added, and only a present one removed. The two then cancel out before they reach the disk.
  enum class Change : uint8_t { kAdd, kRemove };
  /// The key is all of `parts`, one after the other.
  void Apply(Change change, std::initializer_list<std::string_view> parts);

  /// Visits the keys from `begin` and below `end`, until `visit` returns false. A read error stops the process.
  void ForEach(std::string_view begin, std::string_view end,
               absl::FunctionRef<bool(std::string_view)> visit) const;
  /// The rest of the first `limit` keys that have `prefix`, where that rest is above `after`.
  std::vector<std::string> Suffixes(const std::string& prefix, std::string_view after, size_t limit) const;

  size_t unwritten() const { return changes_.recent.size(); }
  /// See RowChanges.
  void BeginRows() { changes_.BeginRows(); }
  void AddRows(size_t* budget, EngineBatch* batch);
  void RowsWritten() { changes_.RowsWritten(engine_); }

 private:
  // With its own string type, the tree makes one three-way comparison for each step, and no checks of the comparator.
  struct PackedKeys : absl::btree_map<absl::string_view, Change> {
    ByteArena bytes;
    size_t unused_bytes = 0;  // of keys whose changes have cancelled out
  };

  void Repack();

  std::string prefix_;
  Engine& engine_;
  RowChanges<Change, PackedKeys> changes_;
};

}  // namespace paxledger
