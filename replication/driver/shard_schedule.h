#pragma once

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "base/strong_id.h"

// These two classes let a turn of the event loop visit only the shards that have work. Both give shards in ascending order, which the
// simulator needs, and both may be changed during a visit: a shard that is added ahead of the current one is visited too.

namespace paxledger {

/// A set of shard numbers below a fixed count.
class ShardSet {
 public:
  explicit ShardSet(size_t shards) : words_((shards + kBits - 1) / kBits) {}

  void Add(ShardId shard) { words_[shard.value / kBits] |= BitOf(shard); }
  void Remove(ShardId shard) { words_[shard.value / kBits] &= ~BitOf(shard); }

  /// The lowest member that is at least `from`.
  std::optional<ShardId> First(uint32_t from = 0) const {
    uint64_t wanted = ~uint64_t{0} << (from % kBits);
    for (uint32_t word = from / kBits; word < words_.size(); ++word, wanted = ~uint64_t{0}) {
      if (const uint64_t found = words_[word] & wanted; found != 0)
        return ShardId{word * kBits + static_cast<uint32_t>(std::countr_zero(found))};
    }
    return std::nullopt;
  }

  /// Calls `visit` with each member in [from, end).
  template <class Visit>
  void ForEach(Visit visit, uint32_t from = 0, uint32_t end = UINT32_MAX) const {
    for (auto shard = First(from); shard.has_value() && shard->value < end; shard = First(shard->value + 1))
      visit(*shard);
  }

 private:
  static constexpr uint32_t kBits = 64;
  static uint64_t BitOf(ShardId shard) { return uint64_t{1} << (shard.value % kBits); }

  std::vector<uint64_t> words_;
};

/// When each shard next needs attention. A binary tree whose inner nodes hold the earliest time below them.
class WakeTimes {
 public:
  static constexpr int64_t kNever = INT64_MAX;

  explicit WakeTimes(size_t shards) : leaves_(std::bit_ceil(shards)), tree_(2 * leaves_, kNever) {}

  void Set(ShardId shard, int64_t at_us) {
    for (size_t node = leaves_ + shard.value; node > 0 && tree_[node] != at_us; node /= 2) {
      tree_[node] = at_us;
      at_us = std::min(at_us, tree_[node ^ 1]);
    }
  }

  int64_t earliest_us() const { return tree_[1]; }

  /// Calls `visit` with each shard whose time is at most `now_us`.
  template <class Visit>
  void ForEachDue(int64_t now_us, Visit visit) const {
    VisitBelow(1, now_us, visit);
  }

 private:
  template <class Visit>
  void VisitBelow(size_t node, int64_t now_us, Visit& visit) const {
    if (tree_[node] > now_us) return;
    if (node >= leaves_) return visit(ShardId{static_cast<uint32_t>(node - leaves_)});
    VisitBelow(2 * node, now_us, visit);
    VisitBelow(2 * node + 1, now_us, visit);
  }

  size_t leaves_;
  std::vector<int64_t> tree_;  // the root is at 1
};

}  // namespace paxledger
