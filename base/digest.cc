#include "base/digest.h"

#include <openssl/sha.h>
#define XXH_INLINE_ALL
#include <xxhash.h>

#include <algorithm>

#include "base/bytes.h"

namespace paxledger {

std::string Digest::hex() const { return ToHex(view()); }

Digest Sha256(std::string_view bytes) { return Sha256(bytes, {}); }

namespace {

constexpr size_t kPaddingMin = 9;  // the byte 0x80 and the length in bits (FIPS 180-4, section 5.1.1)
constexpr size_t kShortBytes = size_t{4} * SHA256_CBLOCK;

/// Pads the message itself, so that OpenSSL compresses all blocks in one call and buffers nothing.
Digest ShortSha256(std::string_view first, std::string_view second) {
  const size_t size = first.size() + second.size();
  const size_t padded = (size + kPaddingMin + SHA256_CBLOCK - 1) / SHA256_CBLOCK * SHA256_CBLOCK;
  std::array<char, kShortBytes> blocks{};
  std::copy(second.begin(), second.end(), std::copy(first.begin(), first.end(), blocks.begin()));
  blocks[size] = '\x80';
  const uint64_t bits = __builtin_bswap64(8 * size);
  std::memcpy(&blocks[padded - sizeof(bits)], &bits, sizeof(bits));
  SHA256_CTX context;
  SHA256_Init(&context);
  SHA256_Update(&context, blocks.data(), padded);
  for (SHA_LONG& word : context.h) word = __builtin_bswap32(word);
  Digest digest;
  std::memcpy(digest.bytes.data(), context.h, digest.bytes.size());
  return digest;
}

}  // namespace

// The low-level calls: OpenSSL 3.0's EVP interface costs more than hashing 100 bytes does.
Digest Sha256(std::string_view first, std::string_view second) {
  if (first.size() + second.size() + kPaddingMin <= kShortBytes) return ShortSha256(first, second);
  Digest d;
  SHA256_CTX context;
  SHA256_Init(&context);
  SHA256_Update(&context, first.data(), first.size());
  SHA256_Update(&context, second.data(), second.size());
  SHA256_Final(d.bytes.data(), &context);
  return d;
}

namespace {
std::array<uint64_t, 4> Limbs(const Digest& d) {
  std::array<uint64_t, 4> limbs;
  std::memcpy(limbs.data(), d.bytes.data(), sizeof(limbs));
  return limbs;
}

void AddTo(std::array<uint64_t, 4>& sum, const Digest& element) {
  Uint128 carry = 0;
  std::array<uint64_t, 4> limbs = Limbs(element);
  for (size_t i = 0; i < 4; ++i) {
    carry += sum[i];
    carry += limbs[i];
    sum[i] = static_cast<uint64_t>(carry);
    carry >>= 64;
  }
}

void SubtractFrom(std::array<uint64_t, 4>& sum, const Digest& element) {
  uint64_t borrow = 0;
  std::array<uint64_t, 4> limbs = Limbs(element);
  for (size_t i = 0; i < 4; ++i) {
    Uint128 take = static_cast<Uint128>(limbs[i]) + borrow;
    borrow = take > sum[i] ? 1 : 0;
    sum[i] -= static_cast<uint64_t>(take);
  }
}

}  // namespace

void MultisetDigest::Add(const Digest& element) { AddTo(sum_, element); }
void MultisetDigest::Remove(const Digest& element) { SubtractFrom(sum_, element); }

void MultisetDigest::Settle() const {
  std::array<Digest, Sha256Batch::kFull> room;
  const std::span<Digest> added(room.data(), added_.size());
  added_.Finish(added);
  for (const Digest& element : added) AddTo(sum_, element);
  const std::span<Digest> removed(room.data(), removed_.size());
  removed_.Finish(removed);
  for (const Digest& element : removed) SubtractFrom(sum_, element);
}

Digest MultisetDigest::value() const {
  Settle();
  Digest d;
  std::memcpy(d.bytes.data(), sum_.data(), d.bytes.size());
  return d;
}

void MultisetDigest::set_value(const Digest& value) {
  Settle();
  sum_ = Limbs(value);
}

uint64_t Checksum64(std::string_view bytes) { return XXH3_64bits(bytes.data(), bytes.size()); }
uint64_t SeededHash64(uint64_t seed, std::string_view bytes) {
  return XXH3_64bits_withSeed(bytes.data(), bytes.size(), seed);
}
uint64_t PlacementHash64(std::string_view bytes) { return XXH64(bytes.data(), bytes.size(), 0); }

}  // namespace paxledger
