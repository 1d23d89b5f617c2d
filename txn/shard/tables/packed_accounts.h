#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string_view>

#include "absl/container/flat_hash_map.h"
#include "txn/shard/state/state_memory.h"

namespace paxledger {

/// The second tier of the account cache: encoded rows, at about a quarter of the memory of a decoded account. Any row can be dropped.
/// Each call takes the hash of the key, which the first tier has already computed.
/// Threads: the event loop.
class PackedAccounts {
 public:
  /// Borrows `pool`. Without one, `Put` must not be called.
  explicit PackedAccounts(MemoryPool* pool) : pool_(pool) {}
  ~PackedAccounts();
  PackedAccounts(const PackedAccounts&) = delete;
  PackedAccounts& operator=(const PackedAccounts&) = delete;

  void Put(size_t hash, std::string_view key, std::string_view row);
  /// Valid until the next change.
  std::optional<std::string_view> Find(size_t hash, std::string_view key) const;
  void Erase(size_t hash);
  /// Drops an arbitrary row, if there is any.
  void Evict();

  void PrefetchSlot(size_t hash) const { entries_.prefetch(hash); }
  void PrefetchRow(size_t hash) const;
  bool empty() const { return entries_.empty(); }
  size_t bytes() const { return bytes_; }

 private:
  MemoryPool* pool_;
  absl::flat_hash_map<size_t, std::unique_ptr<char[]>>
      entries_;  // NOLINT(*-avoid-c-arrays) two sizes, the key and the row
  size_t next_victim_ = 0;
  size_t bytes_ = 0;
};

}  // namespace paxledger
