#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "base/digest.h"

/// The Merkle tree of RFC 9162, section 2.1, over SHA-256: hashes, proofs, and what checks them. Pure.
/// Format:  docs/proofs.md
namespace paxledger::merkle {

using Path = std::vector<Digest>;  // from the leaves upwards

Digest LeafHash(std::string_view leaf);
Digest NodeHash(const Digest& left, const Digest& right);
/// Lets `batch` compute the LeafHash of what `write` writes to a ByteWriter.
template <class Write>
void EnqueueLeaf(Sha256Batch* batch, Write write) {
  batch->Add([&](ByteWriter& out) {
    out.U8(0);
    write(out);
  });
}
/// The root above the concatenated `hashes`, whose number is a power of two. `batch` is empty before and after.
Digest FoldHashes(std::string_view hashes, Sha256Batch* batch);

/// The hash over the 2^level leaves from `number`·2^level on, all of which the tree has.
using Subtrees = std::function<absl::StatusOr<Digest>(uint32_t level, uint64_t number)>;

/// Each asks for O(log size) subtrees. `leaf` < `size`; `from` <= `to`; leaves beyond `size` or `to` make no difference.
/// Errors: those of `subtrees`
absl::StatusOr<Digest> Root(const Subtrees& subtrees, uint64_t size);
absl::StatusOr<Path> InclusionPath(const Subtrees& subtrees, uint64_t leaf, uint64_t size);
/// That the tree of `from` leaves is the beginning of that of `to`; empty where `from` is 0 or `to`.
absl::StatusOr<Path> ConsistencyPath(const Subtrees& subtrees, uint64_t from, uint64_t to);

/// The root that a tree of `size` leaves has, if this one is its leaf number `leaf`; nullopt: no such path has this length.
std::optional<Digest> RootOfInclusion(const Digest& leaf_hash, uint64_t leaf, uint64_t size,
                                      const Path& path);

struct Tree {
  uint64_t size = 0;
  Digest root;
  friend bool operator==(const Tree&, const Tree&) = default;
};
/// `path` shows that `older` is the beginning of `newer`.
bool IsConsistent(const Tree& older, const Tree& newer, const Path& path);

}  // namespace paxledger::merkle
