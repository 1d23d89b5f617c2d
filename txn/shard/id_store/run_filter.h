#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "txn/shard/id_store/id_run.h"
#include "txn/shard/state/state_memory.h"

namespace paxledger {

/// The blocked Bloom filter of one id run, in memory. When a node's filters exceed their budget, the most precise ones are halved. A halved
/// filter causes more reads, but never lacks a fingerprint.
/// Threads: the event loop; `Build` may run on any.
/// Format:  docs/internals/formats.md#id-store
class RunFilter {
 public:
  struct alignas(64) Line {
    std::array<uint64_t, 8> words;
  };
  /// The bits of a fingerprint, computed once for all filters.
  struct Probe {
    explicit Probe(uint64_t fingerprint);
    Line bits;
    uint64_t position;  // a fraction of 2^32
  };

  /// The stored form.
  static std::string Build(std::span<const IdPointer> pointers);
  static size_t StoredBytes(uint64_t pointers);

  /// `stored` comes from `Build`. `memory` must outlive the filter; null means no limit.
  RunFilter(std::string_view stored, StateMemory* memory);
  ~RunFilter();
  RunFilter(const RunFilter&) = delete;
  RunFilter& operator=(const RunFilter&) = delete;

  void Prefetch(const Probe& probe) const { __builtin_prefetch(&LineOf(probe)); }
  bool MayContain(const Probe& probe) const {
    const Line& line = LineOf(probe);
    uint64_t missing = 0;
    for (size_t i = 0; i < line.words.size(); ++i) missing |= probe.bits.words[i] & ~line.words[i];
    return missing == 0;
  }

 private:
  const Line& LineOf(const Probe& probe) const {
    return lines_[probe.position * stored_lines_ >> 32 >> halvings_];
  }
  void Halve();
  void Register();
  void Unregister();

  std::vector<Line> lines_;
  uint64_t stored_lines_;
  uint32_t halvings_ = 0;
  StateMemory* memory_;
  std::multimap<uint32_t, RunFilter*>::iterator registered_;
};

}  // namespace paxledger
