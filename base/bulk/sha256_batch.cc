#include "base/bulk/sha256_batch.h"

#include <openssl/sha.h>
#ifdef __x86_64__
#include <cpuid.h>
#endif

#include <algorithm>
#include <array>
#include <cstring>
#include <string_view>
#include <utility>

#include "base/check.h"
#include "base/digest.h"

namespace paxledger {
namespace {

constexpr size_t kBlockBytes = SHA256_CBLOCK;
constexpr size_t kLanes = 8;
using Messages = std::array<std::string_view, kLanes>;  // padded; empty in an unused lane

void HashPadded(std::string_view message, Digest* digest) {
  SHA256_CTX context;
  SHA256_Init(&context);
  SHA256_Update(&context, message.data(), message.size());
  for (SHA_LONG& word : context.h) word = __builtin_bswap32(word);
  std::memcpy(digest->bytes.data(), context.h, digest->bytes.size());
}

#ifdef __x86_64__

// FIPS 180-4, sections 4.2.2 and 5.3.3.
constexpr std::array<uint32_t, 64> kRoundConstants = {
    0x428a2f98, 0x71374491, 0xb5c0fbcf, 0xe9b5dba5, 0x3956c25b, 0x59f111f1, 0x923f82a4, 0xab1c5ed5,
    0xd807aa98, 0x12835b01, 0x243185be, 0x550c7dc3, 0x72be5d74, 0x80deb1fe, 0x9bdc06a7, 0xc19bf174,
    0xe49b69c1, 0xefbe4786, 0x0fc19dc6, 0x240ca1cc, 0x2de92c6f, 0x4a7484aa, 0x5cb0a9dc, 0x76f988da,
    0x983e5152, 0xa831c66d, 0xb00327c8, 0xbf597fc7, 0xc6e00bf3, 0xd5a79147, 0x06ca6351, 0x14292967,
    0x27b70a85, 0x2e1b2138, 0x4d2c6dfc, 0x53380d13, 0x650a7354, 0x766a0abb, 0x81c2c92e, 0x92722c85,
    0xa2bfe8a1, 0xa81a664b, 0xc24b8b70, 0xc76c51a3, 0xd192e819, 0xd6990624, 0xf40e3585, 0x106aa070,
    0x19a4c116, 0x1e376c08, 0x2748774c, 0x34b0bcb5, 0x391c0cb3, 0x4ed8aa4a, 0x5b9cca4f, 0x682e6ff3,
    0x748f82ee, 0x78a5636f, 0x84c87814, 0x8cc70208, 0x90befffa, 0xa4506ceb, 0xbef9a3f7, 0xc67178f2};
constexpr std::array<uint32_t, 8> kInitialHash = {0x6a09e667, 0xbb67ae85, 0x3c6ef372, 0xa54ff53a,
                                                  0x510e527f, 0x9b05688c, 0x1f83d9ab, 0x5be0cd19};

using Words = uint32_t __attribute__((vector_size(4 * kLanes)));
using Octets = uint8_t __attribute__((vector_size(4 * kLanes)));

// The helpers are inlined into each entry point, and compiled for its instruction set.
[[gnu::always_inline, gnu::target("avx2")]] inline Words Rotate(Words x, int bits) {
  return x >> bits | x << (32 - bits);
}

[[gnu::always_inline, gnu::target("avx2")]] inline Words SwapBytes(Words words) {
  const auto octets = __builtin_bit_cast(Octets, words);
  return __builtin_bit_cast(
      Words, __builtin_shufflevector(octets, octets, 3, 2, 1, 0, 7, 6, 5, 4, 11, 10, 9, 8, 15, 14, 13, 12, 19,
                                     18, 17, 16, 23, 22, 21, 20, 27, 26, 25, 24, 31, 30, 29, 28));
}

/// Transposes eight vectors, by interleaving their two halves three times.
[[gnu::always_inline, gnu::target("avx2")]] inline void Transpose(Words* rows) {
#pragma GCC unroll 3
  for (int pass = 0; pass < 3; ++pass) {
    Words mixed[kLanes];
#pragma GCC unroll 4
    for (size_t i = 0; i < kLanes / 2; ++i) {
      mixed[2 * i] = __builtin_shufflevector(rows[i], rows[i + 4], 0, 8, 1, 9, 2, 10, 3, 11);
      mixed[2 * i + 1] = __builtin_shufflevector(rows[i], rows[i + 4], 4, 12, 5, 13, 6, 14, 7, 15);
    }
    std::memcpy(rows, mixed, sizeof(mixed));
  }
}

/// FIPS 180-4, section 6.2.2. `schedule` has the block's 16 words. Only the lanes in `active` change.
[[gnu::always_inline, gnu::target("avx2")]] inline void Compress(Words* hash, Words* schedule, Words active) {
  Words working[8];
  std::memcpy(working, hash, sizeof(working));
  auto& [a, b, c, d, e, f, g, h] = working;
  for (size_t round = 0; round < kRoundConstants.size(); round += 16) {
#pragma GCC unroll 16
    for (size_t i = 0; i < 16; ++i) {
      if (round > 0) {
        const Words early = schedule[(i + 1) % 16];
        const Words late = schedule[(i + 14) % 16];
        schedule[i] += (Rotate(early, 7) ^ Rotate(early, 18) ^ early >> 3) + schedule[(i + 9) % 16] +
                       (Rotate(late, 17) ^ Rotate(late, 19) ^ late >> 10);
      }
      const Words t1 = h + kRoundConstants[round + i] + schedule[i] +
                       (Rotate(e, 6) ^ Rotate(e, 11) ^ Rotate(e, 25)) + (g ^ (e & (f ^ g)));
      const Words t2 = (Rotate(a, 2) ^ Rotate(a, 13) ^ Rotate(a, 22)) + ((a & b) | (c & (a | b)));
      h = g;
      g = f;
      f = e;
      e = d + t1;
      d = c;
      c = b;
      b = a;
      a = t1 + t2;
    }
  }
  for (size_t i = 0; i < 8; ++i) hash[i] += working[i] & active;
}

[[gnu::always_inline, gnu::target("avx2")]] inline void HashLanes(const Messages& messages,
                                                                  std::span<Digest> digests) {
  Words hash[8];
  for (size_t i = 0; i < 8; ++i) hash[i] = Words{} + kInitialHash[i];
  const size_t longest = std::ranges::max(messages, {}, &std::string_view::size).size();
  for (size_t at = 0; at < longest; at += kBlockBytes) {
    Words schedule[16];
    Words active{};
#pragma GCC unroll 8
    for (size_t lane = 0; lane < kLanes; ++lane) {
      const bool has_block = at < messages[lane].size();
      active[lane] = has_block ? UINT32_MAX : 0;
      const char* block = has_block ? &messages[lane][at] : messages.front().data();
      std::memcpy(&schedule[lane], block, sizeof(Words));
      std::memcpy(&schedule[kLanes + lane], block + sizeof(Words), sizeof(Words));
    }
#pragma GCC unroll 16
    for (Words& words : schedule) words = SwapBytes(words);
    Transpose(schedule);
    Transpose(schedule + kLanes);
    Compress(hash, schedule, active);
  }
  Transpose(hash);
  for (size_t lane = 0; lane < digests.size(); ++lane)
    digests[lane] = __builtin_bit_cast(Digest, SwapBytes(hash[lane]));
}

[[gnu::target("avx2")]] void HashWithAvx2(const Messages& messages, std::span<Digest> digests) {
  HashLanes(messages, digests);
}

// Registers of 256 bits, because wider ones lower the clock rate of the processors that need this code.
[[gnu::target("avx2,avx512f,avx512vl")]] void HashWithAvx512(const Messages& messages,
                                                             std::span<Digest> digests) {
  HashLanes(messages, digests);
}

bool HasShaInstructions() {
  std::array<unsigned, 4> registers{};
  auto& [eax, ebx, ecx, edx] = registers;
  return __get_cpuid_count(7, 0, &eax, &ebx, &ecx, &edx) != 0 && (ebx & bit_SHA) != 0;
}

#endif

void HashGroup(const Messages& messages, std::span<Digest> digests,
               [[maybe_unused]] Sha256Batch::Method method) {
#ifdef __x86_64__
  constexpr size_t kUsedLanesMin = 3;
  if (digests.size() >= kUsedLanesMin && method == Sha256Batch::Method::kAvx512)
    return HashWithAvx512(messages, digests);
  if (digests.size() >= kUsedLanesMin && method == Sha256Batch::Method::kAvx2)
    return HashWithAvx2(messages, digests);
#endif
  for (size_t i = 0; i < digests.size(); ++i) HashPadded(messages[i], &digests[i]);
}

}  // namespace

bool Sha256Batch::Supports(Method method) {
#ifdef __x86_64__
  if (method == Method::kAvx2) return __builtin_cpu_supports("avx2");
  if (method == Method::kAvx512) return __builtin_cpu_supports("avx512vl");
#endif
  return method == Method::kOneByOne;
}

Sha256Batch::Method Sha256Batch::Fastest() {
  static const Method kFastest = [] {
#ifdef __x86_64__
    if (HasShaInstructions()) return Method::kOneByOne;
#endif
    if (Supports(Method::kAvx512)) return Method::kAvx512;
    return Supports(Method::kAvx2) ? Method::kAvx2 : Method::kOneByOne;
  }();
  return kFastest;
}

// FIPS 180-4, section 5.1.1.
void Sha256Batch::Pad(size_t begin) {
  const size_t size = blocks_.size() - begin;
  const uint64_t bits = __builtin_bswap64(8 * size);
  const size_t padding = (size + sizeof(bits)) / kBlockBytes * kBlockBytes + kBlockBytes - size;
  char* end = blocks_.Room(kBlockBytes + sizeof(bits));
  std::memset(end, 0, kBlockBytes);
  *end = '\x80';
  std::memcpy(end + padding - sizeof(bits), &bits, sizeof(bits));
  blocks_.Advance(padding);
  ends_.push_back(blocks_.size());
}

void Sha256Batch::Finish(std::span<Digest> digests, Method method) {
  Check(digests.size() >= size(), "there is room for each digest");
  size_t begin = 0;
  for (size_t first = 0; first < size(); first += kLanes) {
    const size_t count = std::min(kLanes, size() - first);
    Messages messages;
    for (size_t lane = 0; lane < count; ++lane) {
      messages[lane] = blocks_.view().substr(begin, ends_[first + lane] - begin);
      begin = ends_[first + lane];
    }
    HashGroup(messages, digests.subspan(first, count), method);
  }
  blocks_.Clear();
  ends_.clear();
}

}  // namespace paxledger
