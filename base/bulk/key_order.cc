#include "base/bulk/key_order.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <tuple>

#include "base/bytes.h"

namespace paxledger {
namespace {

constexpr uint32_t kChunkBytes = sizeof(uint64_t);

struct KeyChunk {
  uint64_t bytes = 0;  // big-endian; zero past the end of the key
  uint32_t size = 0;
  uint32_t position = 0;
};

/// Keys whose first `depth` bytes are equal.
struct TiedKeys {
  std::span<KeyChunk> chunks;
  size_t depth;
};

size_t CommonPrefixSize(std::span<const std::string_view> keys, const TiedKeys& tied) {
  std::string_view common = keys[tied.chunks.front().position].substr(tied.depth);
  for (const KeyChunk& chunk : tied.chunks) {
    const std::string_view key = keys[chunk.position].substr(tied.depth);
    if (!key.starts_with(common))
      common = common.substr(0, static_cast<size_t>(std::ranges::mismatch(common, key).in1 - common.begin()));
    if (common.empty()) break;
  }
  return tied.depth + common.size();
}

void LoadChunk(std::string_view rest, KeyChunk* chunk) {
  chunk->size = static_cast<uint32_t>(std::min<size_t>(rest.size(), kChunkBytes));
  std::array<char, kChunkBytes> padded{};
  if (chunk->size < kChunkBytes) {
    std::ranges::copy(rest, padded.begin());
    rest = {padded.data(), padded.size()};
  }
  chunk->bytes = ReadBigEndian64(rest);
}

}  // namespace

std::vector<uint32_t> KeyOrder(std::span<const std::string_view> keys) {
  if (keys.empty()) return {};
  std::vector<KeyChunk> chunks(keys.size());
  for (uint32_t i = 0; i < chunks.size(); ++i) chunks[i].position = i;
  for (std::vector<TiedKeys> open{{chunks, 0}}; !open.empty();) {
    const TiedKeys tied = open.back();
    open.pop_back();
    const size_t depth = CommonPrefixSize(keys, tied);
    for (KeyChunk& chunk : tied.chunks) LoadChunk(keys[chunk.position].substr(depth), &chunk);
    const auto before = [](const KeyChunk& a, const KeyChunk& b) {
      return a.bytes != b.bytes ? a.bytes < b.bytes
                                : std::tie(a.size, a.position) < std::tie(b.size, b.position);
    };
    if (!std::ranges::is_sorted(tied.chunks, before)) std::ranges::sort(tied.chunks, before);
    for (auto begin = tied.chunks.begin(); begin != tied.chunks.end();) {
      const auto end = std::find_if(begin, tied.chunks.end(), [&](const KeyChunk& chunk) {
        return chunk.bytes != begin->bytes || chunk.size != begin->size;
      });
      if (end - begin > 1 && begin->size == kChunkBytes) open.push_back({{begin, end}, depth + kChunkBytes});
      begin = end;
    }
  }
  std::vector<uint32_t> order(chunks.size());
  std::ranges::transform(chunks, order.begin(), &KeyChunk::position);
  return order;
}

}  // namespace paxledger
