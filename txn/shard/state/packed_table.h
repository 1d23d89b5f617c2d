#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string_view>

#include "absl/container/flat_hash_map.h"
#include "base/bulk/hashed_key.h"
#include "txn/shard/state/state_memory.h"

namespace paxledger {

/// Encoded rows in memory, by the hash of their keys. A row takes about a quarter of the memory of what it decodes to.
/// Threads: the event loop.
class PackedTable {
 public:
  /// Borrows `pool`, which may be null.
  explicit PackedTable(MemoryPool* pool) : pool_(pool) {}
  ~PackedTable();
  PackedTable(const PackedTable&) = delete;
  PackedTable& operator=(const PackedTable&) = delete;

  /// Valid until the next change.
  struct Row {
    std::string_view key;
    std::string_view value;
  };

  /// False: a row with that hash is there already, and stays.
  bool Add(const HashedKey& key, std::string_view value);
  std::optional<Row> FindByHash(size_t hash) const;
  std::optional<std::string_view> Find(const HashedKey& key) const;
  void Erase(size_t hash);
  /// Drops an arbitrary row, if there is any.
  void Evict();

  void PrefetchSlot(size_t hash) const {
    if (!empty()) entries_.prefetch(hash);
  }
  /// False: no row has that hash.
  bool PrefetchRow(size_t hash) const;
  bool empty() const { return entries_.empty(); }
  size_t size() const { return entries_.size(); }
  size_t bytes() const { return bytes_; }

 private:
  MemoryPool* pool_;
  absl::flat_hash_map<size_t, std::unique_ptr<char[]>>
      entries_;  // NOLINT(*-avoid-c-arrays) two sizes, the key and the value
  size_t next_victim_ = 0;
  size_t bytes_ = 0;
};

}  // namespace paxledger
