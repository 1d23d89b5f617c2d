#pragma once

#include <cstdint>
#include <vector>

#include "base/digest.h"

namespace paxledger::warehouse {

/// The hash over the 2^level leaves of a Merkle tree from `first` on, which is a multiple of that number.
struct Subtree {
  uint64_t first = 0;
  uint32_t level = 0;
  Digest hash;

  uint64_t end() const { return first + (uint64_t{1} << level); }
};

/// Appends `next`, which begins at or after the end of the last of `subtrees`. Two siblings are replaced by their parent, so a run of n leaves
/// takes O(log n) hashes.
void AppendSubtree(std::vector<Subtree>* subtrees, Subtree next);

/// The root of the tree (RFC 9162) whose leaves were all appended to `subtrees`, which is not empty.
Digest RootOf(const std::vector<Subtree>& subtrees);

}  // namespace paxledger::warehouse
