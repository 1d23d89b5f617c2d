#pragma once

#include <algorithm>
#include <cstdint>
#include <string_view>
#include <vector>

#include "files/formats/spool.h"

namespace paxledger::files {

/// Items on disk, parted by a hash, so that those which belong together can be met with a small share of all in memory.
class Buckets {
 public:
  /// `items`: about so many will come.
  Buckets(const Spool& origin, uint64_t items) {
    while (spools_.size() < std::min<uint64_t>(1 + items / 16'384, 128)) spools_.push_back(origin.Another());
  }
  size_t size() const { return spools_.size(); }
  size_t Of(uint64_t hash) const { return hash % spools_.size(); }
  void Add(uint64_t hash, std::string_view item) { spools_[Of(hash)].AppendItem(item); }
  SpoolReader Reader(size_t bucket) const { return SpoolReader(spools_[bucket]); }

 private:
  std::vector<Spool> spools_;
};

}  // namespace paxledger::files
