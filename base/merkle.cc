#include "base/merkle.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cstring>

#include "base/check.h"

namespace paxledger::merkle {
namespace {

/// Of a tree of `size` > 1 leaves, those on the left: the largest power of two below `size`.
uint64_t LeftOf(uint64_t size) { return std::bit_floor(size - 1); }

/// Over the leaves from `begin` to `end`, a part that the tree's own division makes.
absl::StatusOr<Digest> RangeHash(const Subtrees& subtrees, uint64_t begin, uint64_t end) {
  const uint64_t size = end - begin;
  if (std::has_single_bit(size)) {
    const auto level = static_cast<uint32_t>(std::countr_zero(size));
    return subtrees(level, begin >> level);
  }
  const uint64_t middle = begin + LeftOf(size);
  absl::StatusOr<Digest> left = RangeHash(subtrees, begin, middle);
  if (!left.ok()) return left;
  absl::StatusOr<Digest> right = RangeHash(subtrees, middle, end);
  if (!right.ok()) return right;
  return NodeHash(*left, *right);
}

/// A node's number on its level, and that of the last node there.
struct Climb {
  uint64_t node;
  uint64_t last;

  void Up() {
    node >>= 1;
    last >>= 1;
  }
  bool IsRight() const { return (node & 1) != 0; }
  /// Its sibling, the next in the path, stands on the left. The last node of a level may have none for some levels.
  bool SiblingIsLeft() {
    if (!IsRight() && node != last) return false;
    while (!IsRight() && node != 0) Up();
    return true;
  }
};

}  // namespace

Digest LeafHash(std::string_view leaf) { return Sha256(std::string_view("\0", 1), leaf); }

Digest NodeHash(const Digest& left, const Digest& right) {
  std::array<char, 1 + 2 * sizeof(Digest)> bytes;
  bytes[0] = 1;
  std::memcpy(&bytes[1], left.bytes.data(), sizeof(Digest));
  std::memcpy(&bytes[1 + sizeof(Digest)], right.bytes.data(), sizeof(Digest));
  return Sha256(std::string_view(bytes.data(), bytes.size()));
}

Digest FoldHashes(std::string_view hashes, Sha256Batch* batch) {
  constexpr size_t kPairBytes = 2 * sizeof(Digest);
  std::vector<Digest> parents(hashes.size() / kPairBytes);
  while (hashes.size() >= kPairBytes) {
    for (size_t at = 0; at < hashes.size(); at += kPairBytes) {
      batch->Add([&](ByteWriter& out) {
        out.U8(1);
        out.Raw(hashes.substr(at, kPairBytes));
      });
    }
    batch->Finish(parents);
    hashes = {reinterpret_cast<const char*>(parents.data()), hashes.size() / 2};
  }
  return Digest::FromRaw(hashes);
}

absl::StatusOr<Digest> Root(const Subtrees& subtrees, uint64_t size) {
  if (size == 0) return Sha256({});
  return RangeHash(subtrees, 0, size);
}

absl::StatusOr<Path> InclusionPath(const Subtrees& subtrees, uint64_t leaf, uint64_t size) {
  Check(leaf < size, "a proof of inclusion is of a leaf that the tree has");
  Path path;
  for (uint64_t begin = 0, end = size; end - begin > 1;) {
    const uint64_t middle = begin + LeftOf(end - begin);
    const bool is_left = leaf < middle;
    absl::StatusOr<Digest> sibling =
        is_left ? RangeHash(subtrees, middle, end) : RangeHash(subtrees, begin, middle);
    if (!sibling.ok()) return sibling.status();
    path.push_back(*sibling);
    (is_left ? end : begin) = middle;
  }
  std::reverse(path.begin(), path.end());
  return path;
}

absl::StatusOr<Path> ConsistencyPath(const Subtrees& subtrees, uint64_t from, uint64_t to) {
  Check(from <= to, "a tree only grows");
  Path path;
  if (from == 0) return path;
  uint64_t begin = 0;
  uint64_t end = to;
  while (end != from) {
    const uint64_t middle = begin + LeftOf(end - begin);
    const bool is_left = from <= middle;
    absl::StatusOr<Digest> sibling =
        is_left ? RangeHash(subtrees, middle, end) : RangeHash(subtrees, begin, middle);
    if (!sibling.ok()) return sibling.status();
    path.push_back(*sibling);
    (is_left ? end : begin) = middle;
  }
  // Where the older tree is itself a subtree of the newer one, whoever checks knows its root.
  if (begin != 0) {
    absl::StatusOr<Digest> rest = RangeHash(subtrees, begin, end);
    if (!rest.ok()) return rest.status();
    path.push_back(*rest);
  }
  std::reverse(path.begin(), path.end());
  return path;
}

// RFC 9162, section 2.1.3.2.
std::optional<Digest> RootOfInclusion(const Digest& leaf_hash, uint64_t leaf, uint64_t size,
                                      const Path& path) {
  if (leaf >= size) return std::nullopt;
  Climb at{leaf, size - 1};
  Digest root = leaf_hash;
  for (const Digest& sibling : path) {
    if (at.last == 0) return std::nullopt;
    root = at.SiblingIsLeft() ? NodeHash(sibling, root) : NodeHash(root, sibling);
    at.Up();
  }
  if (at.last != 0) return std::nullopt;
  return root;
}

// RFC 9162, section 2.1.4.2.
bool IsConsistent(const Tree& older, const Tree& newer, const Path& path) {
  if (older.size > newer.size) return false;
  if (older.size == newer.size) return path.empty() && older.root == newer.root;
  if (older.size == 0) return path.empty() && older.root == Sha256({});
  Climb at{older.size - 1, newer.size - 1};
  while (at.IsRight()) at.Up();
  auto next = path.begin();
  Digest first = older.root;
  if (!std::has_single_bit(older.size)) {
    if (path.empty()) return false;
    first = *next++;
  }
  Digest older_root = first;
  Digest newer_root = first;
  for (; next != path.end(); ++next) {
    if (at.last == 0) return false;
    if (at.SiblingIsLeft()) {
      older_root = NodeHash(*next, older_root);
      newer_root = NodeHash(*next, newer_root);
    } else {
      newer_root = NodeHash(newer_root, *next);
    }
    at.Up();
  }
  return at.last == 0 && older_root == older.root && newer_root == newer.root;
}

}  // namespace paxledger::merkle
