// The tree hash of RFC 9162 against its own definition, written down once more, and against the vectors of
// certificate-transparency.
#include "base/merkle.h"

#include <gtest/gtest.h>

#include <string>

#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "base/text/hex.h"

namespace paxledger::merkle {
namespace {

using Leaves = std::vector<std::string>;

/// MTH(D[begin:end]), word for word.
Digest Naive(const Leaves& leaves, size_t begin, size_t end) {
  if (begin == end) return Sha256({});
  if (end - begin == 1) return Sha256(std::string(1, '\0') + leaves[begin]);
  size_t k = 1;
  while (2 * k < end - begin) k *= 2;
  return Sha256("\x01" + std::string(Naive(leaves, begin, begin + k).view()) +
                std::string(Naive(leaves, begin + k, end).view()));
}

Subtrees Of(const Leaves& leaves) {
  return [&leaves](uint32_t level, uint64_t number) -> absl::StatusOr<Digest> {
    const size_t begin = number << level;
    const size_t end = (number + 1) << level;
    if (end > leaves.size())
      return absl::OutOfRangeError("the tree does not have all leaves of this subtree");
    return Naive(leaves, begin, end);
  };
}

Leaves Numbered(size_t count) {
  Leaves leaves;
  for (size_t i = 0; i < count; ++i) leaves.push_back(absl::StrCat("leaf ", i));
  return leaves;
}

std::string Hex(const Path& path) {
  std::string text;
  for (const Digest& digest : path) absl::StrAppend(&text, digest.hex(), "\n");
  return text;
}

TEST(Merkle, HashesAreThoseOfCertificateTransparency) {
  Leaves leaves;
  for (const char* hex :
       {"", "00", "10", "2021", "3031", "40414243", "5051525354555657", "606162636465666768696a6b6c6d6e6f"})
    leaves.push_back(FromHex(hex));
  const std::vector<std::string> roots = {"e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855",
                                          "6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d",
                                          "fac54203e7cc696cf0dfcb42c92a1d9dbaf70ad9e621f4bd8d98662f00e3c125",
                                          "aeb6bcfe274b70a14fb067a5e5578264db0fa9b51af5e0ba159158f329e06e77",
                                          "d37ee418976dd95753c1c73862b9398fa2a2cf9b4ff0fdfe8b30cd95209614b7",
                                          "4e3bbb1f7b478dcfe71fb631631519a3bca12c9aefca1612bfce4c13a86264d4",
                                          "76e67dadbcdf1e10e1b74ddc608abd2f98dfb16fbce75277b5232a127f2087ef",
                                          "ddb89be403809e325750d3d263cd78929c2942b7942a34b77e122c9594a74c8c",
                                          "5dc9da79a70659a9ad559cb701ded9a2ab9d823aad2f4960cfe370eff4604328"};
  for (size_t size = 0; size < roots.size(); ++size)
    EXPECT_EQ(Root(Of(leaves), size)->hex(), roots[size]) << size;
  EXPECT_EQ(Hex(*InclusionPath(Of(leaves), 0, 8)),
            "96a296d224f285c67bee93c30f8a309157f0daa35dc5b87e410b78630a09cfc7\n"
            "5f083f0a1a33ca076a95279832580db3e0ef4584bdff1f54c8a360f50de3031e\n"
            "6b47aaf29ee3c2af9af889bc1fb9254dabd31177f16232dd6aab035ca39bf6e4\n");
  EXPECT_EQ(Hex(*ConsistencyPath(Of(leaves), 6, 8)),
            "0ebc5d3437fbe2db158b9f126a1d118e308181031d0a949f8dededebc558ef6a\n"
            "ca854ea128ed050b41b35ffc1b87b8eb2bde461e9e3b5596ece6b9d5975a0ae0\n"
            "d37ee418976dd95753c1c73862b9398fa2a2cf9b4ff0fdfe8b30cd95209614b7\n");
}

constexpr size_t kSizes = 131;

/// All small ones, and those around powers of two.
std::vector<size_t> Sizes() {
  std::vector<size_t> sizes;
  for (size_t size = 1; size <= kSizes; ++size) {
    if (size <= 34 || (size >= 63 && size <= 66) || size >= 127) sizes.push_back(size);
  }
  return sizes;
}

TEST(Merkle, EveryLeafIsProvenAndNoOtherPlace) {
  const Leaves leaves = Numbered(kSizes);
  const Subtrees subtrees = Of(leaves);
  for (size_t size : Sizes()) {
    const Digest root = Naive(leaves, 0, size);
    EXPECT_EQ(*Root(subtrees, size), root);
    for (size_t leaf = 0; leaf < size; ++leaf) {
      Path path = *InclusionPath(subtrees, leaf, size);
      const Digest hash = LeafHash(leaves[leaf]);
      ASSERT_EQ(RootOfInclusion(hash, leaf, size, path), root) << leaf << " of " << size;
      EXPECT_NE(RootOfInclusion(hash, leaf ^ 1, size, path), root);
      EXPECT_EQ(RootOfInclusion(hash, size, size, path), std::nullopt);
      EXPECT_NE(RootOfInclusion(LeafHash("another"), leaf, size, path), root);
      if (!path.empty()) {
        Path shorter(path.begin(), path.end() - 1);
        EXPECT_NE(RootOfInclusion(hash, leaf, size, shorter), root);
        path.front().bytes[7] ^= 1;
        EXPECT_NE(RootOfInclusion(hash, leaf, size, path), root);
        path.front().bytes[7] ^= 1;
      }
      path.push_back(root);
      EXPECT_NE(RootOfInclusion(hash, leaf, size, path), root);
    }
  }
}

TEST(Merkle, EveryOlderTreeIsProvenToBeTheBeginning) {
  const Leaves leaves = Numbered(kSizes);
  const Subtrees subtrees = Of(leaves);
  Leaves rewritten = leaves;
  rewritten[0] = "another";
  for (size_t to : Sizes()) {
    const Tree newer{to, Naive(leaves, 0, to)};
    for (size_t from = 0; from <= to; ++from) {
      const Tree older{from, Naive(leaves, 0, from)};
      Path path = *ConsistencyPath(subtrees, from, to);
      ASSERT_TRUE(IsConsistent(older, newer, path)) << from << " of " << to;
      EXPECT_FALSE(IsConsistent(newer, older, path) && from != to);
      if (from == 0) continue;
      EXPECT_FALSE(IsConsistent({from, Naive(rewritten, 0, from)}, newer, path));
      EXPECT_FALSE(IsConsistent(older, {to, Naive(rewritten, 0, to)}, path));
      path.push_back(newer.root);
      EXPECT_FALSE(IsConsistent(older, newer, path));
      path.pop_back();
      if (path.empty()) continue;
      path.back().bytes[0] ^= 1;
      EXPECT_FALSE(IsConsistent(older, newer, path));
      path.pop_back();
      EXPECT_FALSE(IsConsistent(older, newer, path));
    }
  }
}

}  // namespace
}  // namespace paxledger::merkle
