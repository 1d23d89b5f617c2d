#pragma once

#include <cstdint>
#include <cstdlib>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "txn/shard/state/state_memory.h"

namespace paxledger {

/// Says of most ids that were never seen that they were not, without a look at the disk: nearly every new transaction asks
/// that of each of its shards, and a lookup in RocksDB, its own filters included, took a fifth of a busy node's time.
/// Blocked Bloom filters in few layers, since each new id is looked for in all. Where the budget leaves no room for another one, the last takes
/// what comes, and sends more and more new ids to the disk: it saves time, and no answer depends on it.
/// Threads: one at a time.
class IdFilter {
 public:
  /// `memory`: outlives it; nullptr: there is always room.
  explicit IdFilter(StateMemory* memory = nullptr) : memory_(memory) {}
  ~IdFilter() { GiveBack(); }
  IdFilter(IdFilter&& other) noexcept { *this = std::move(other); }
  IdFilter& operator=(IdFilter&& other) noexcept {
    if (this == &other) return *this;
    GiveBack();
    layers_ = std::exchange(other.layers_, {});
    memory_ = other.memory_;
    return *this;
  }
  IdFilter(const IdFilter&) = delete;
  IdFilter& operator=(const IdFilter&) = delete;

  void Add(std::string_view key);
  /// False: `key` was never added.
  bool MayContain(std::string_view key) const;
  /// `MayContain` will be asked soon.
  void Prefetch(std::string_view key) const;
  size_t bytes() const;

 private:
  static constexpr size_t kFirstLayerKeys = 1 << 12;
  static constexpr size_t kLayerGrowth = 8;
  static constexpr size_t kLayerKeysMax = size_t{1} << 24;
  static constexpr size_t kBitsPerKey = 20;  // three of 10,000 new ids go to the disk for each full layer
  static constexpr size_t kBlockWords = 8;   // one cache line
  struct Free {
    void operator()(uint64_t* words) const { std::free(words); }
  };
  struct Layer {
    std::unique_ptr<uint64_t[], Free> words;
    size_t size = 0;  // of `words`
    size_t keys = 0;  // that it is made for
    size_t room = 0;
    uint64_t* first = nullptr;  // block: in `words`, where a cache line begins
    // Of its keys. Ids that count up or carry a time lie outside those of all older layers.
    std::string least{};
    std::string greatest{};
    bool Spans(std::string_view key) const { return key <= greatest && key >= least; }
  };
  struct Probe;
  void AddLayer();
  void GiveBack();

  StateMemory* memory_ = nullptr;
  std::vector<Layer> layers_;
};

}  // namespace paxledger
