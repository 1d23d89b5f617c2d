#pragma once

#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string_view>

namespace paxledger {

__extension__ using Uint128 = unsigned __int128;

static_assert(std::endian::native == std::endian::little, "the canonical encoding is little-endian");

/// Writes the canonical encoding into memory that the caller has reserved, without any check. A field may store bytes past its end, but never
/// past its maximum size. `ByteWriter::Write` reserves the memory.
/// Format:  docs/internals/formats.md#canonical-encoding
class ByteCursor {
 public:
  static constexpr size_t kVarintMax = 10;
  static constexpr size_t kTrimmedMax = 17;
  static constexpr size_t BytesMax(std::string_view bytes) { return kVarintMax + bytes.size(); }

  explicit ByteCursor(char* at) : at_(at) {}
  char* at() const { return at_; }

  [[gnu::always_inline]] void U8(uint8_t value) { *at_++ = static_cast<char>(value); }
  template <class Integer>
  [[gnu::always_inline]] void Fixed(Integer value) {
    Store(value, sizeof(value));
  }
  [[gnu::always_inline]] void Varint(uint64_t value) {
    if (value < 0x80) return U8(static_cast<uint8_t>(value));
    at_ = LongVarint(at_, value);
  }
  /// The number of significant bytes, then these bytes.
  [[gnu::always_inline]] void Trimmed(Uint128 value) {
    if (value == 0) return U8(0);
    const auto high = static_cast<uint64_t>(value >> 64);
    const auto bits = static_cast<size_t>(high != 0 ? 64 + std::bit_width(high)
                                                    : std::bit_width(static_cast<uint64_t>(value)));
    const size_t size = (bits + 7) / 8;
    U8(static_cast<uint8_t>(size));
    Store(value, size);
  }
  /// Varint length, then the bytes.
  [[gnu::always_inline]] void Bytes(std::string_view bytes) {
    Varint(bytes.size());
    Raw(bytes);
  }
  [[gnu::always_inline]] void Raw(std::string_view bytes) {
    const size_t size = bytes.size();
    if (size > 32) {
      std::memcpy(at_, bytes.data(), size);
    } else if (size >= 16) {
      CopyBothEnds<16>(bytes);
    } else if (size >= 8) {
      CopyBothEnds<8>(bytes);
    } else if (size >= 4) {
      CopyBothEnds<4>(bytes);
    } else if (size >= 2) {
      CopyBothEnds<2>(bytes);
    } else if (size == 1) {
      *at_ = bytes.front();
    }
    at_ += size;
  }

 private:
  template <class Integer>
  [[gnu::always_inline]] void Store(Integer value, size_t kept) {
    std::memcpy(at_, &value, sizeof(value));
    at_ += kept;
  }
  /// Copies `kWidth` to twice `kWidth` bytes with two moves that may overlap.
  template <size_t kWidth>
  [[gnu::always_inline]] void CopyBothEnds(std::string_view from) {
    std::memcpy(at_, &from.front(), kWidth);
    std::memcpy(at_ + from.size() - kWidth, &from[from.size() - kWidth], kWidth);
  }
  /// Returns the end.
  static char* LongVarint(char* at, uint64_t value);

  char* at_;
};

}  // namespace paxledger
