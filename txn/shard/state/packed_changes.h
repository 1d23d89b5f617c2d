#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/strings/string_view.h"
#include "base/bulk/byte_arena.h"
#include "base/bulk/hashed_key.h"

namespace paxledger {

/// Rows that changed since a checkpoint began, encoded, each with what it was before. There are as many as transfers, so their bytes lie one
/// after the other in a few large pieces, which the next checkpoint uses again.
/// Owns:    copies of all that it is given.
/// Threads: one.
class PackedChanges {
 public:
  /// Good until `Clear`.
  struct Row {
    std::string_view now;
    std::string_view before;  // as of the last checkpoint; empty: it had none
  };

  /// nullptr: no change of `key`. Good until the next call of a function that is not const.
  const Row* Find(const HashedKey& key) const;
  /// Of a key that has changed already `before` stays as it was given first.
  void Put(const HashedKey& key, std::string_view now, std::string_view before);

  /// `Find` will be asked soon.
  void Prefetch(const HashedKey& key) const { __builtin_prefetch(&slots_[key.hash & (slots_.size() - 1)]); }

  bool empty() const { return rows_.empty(); }
  size_t size() const { return rows_.size(); }
  /// In the order of their first change.
  const std::vector<std::pair<absl::string_view, Row>>& rows() const { return rows_; }
  std::vector<std::pair<absl::string_view, Row>> Sorted() const;
  /// Forgets all. `expected`: how many will come next, about.
  void Clear(size_t expected);

 private:
  static constexpr size_t kSlotsMin = 16;

  /// A place of the table, which is probed linearly.
  struct Slot {
    uint32_t hash = 0;
    uint32_t row = 0;  // its number in `rows_`, from 1; 0: free
  };
  /// That of `key`, or the free one where it would be.
  size_t PlaceOf(std::string_view key, uint32_t hash) const;
  void Grow();

  std::vector<std::pair<absl::string_view, Row>>
      rows_;  // as they came, which is nearly sorted where ids count up
  std::vector<Slot> slots_ = std::vector<Slot>(
      kSlotsMin);  // a power of two, half of them free at least: one cache line tells that a key is new
  ByteArena bytes_;
};

}  // namespace paxledger
