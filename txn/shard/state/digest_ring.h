#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "txn/shard/shard_machine.h"

namespace paxledger {

/// The digests of the last indexes, so that replicas that are not equally far can be compared.
class DigestRing {
 public:
  static constexpr size_t kSlots = 4096;

  void Add(const DigestsAtIndex& digests) {
    if (ring_.empty()) first_ = digests.index;
    size_t slot = SlotOf(digests.index);
    if (slot >= ring_.size()) ring_.resize(slot + 1);
    ring_[slot] = digests;
  }
  std::optional<DigestsAtIndex> At(LogIndex index) const {
    size_t slot = SlotOf(index);
    if (slot >= ring_.size() || ring_[slot].index != index) return std::nullopt;
    return ring_[slot];
  }
  size_t slots() const { return ring_.size(); }

 private:
  size_t SlotOf(LogIndex index) const { return static_cast<size_t>((index.value - first_.value) % kSlots); }
  LogIndex first_;  // it has slot 0, so a shard that is idle after a restart needs one slot
  std::vector<DigestsAtIndex> ring_;
};

}  // namespace paxledger
