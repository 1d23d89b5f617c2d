#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "absl/strings/string_view.h"
#include "base/bulk/byte_buffer.h"
#include "base/bulk/byte_cursor.h"
#include "base/check.h"

namespace paxledger {

/// Bridges the two string_view types of this toolchain (Debian's Abseil has its own).
inline absl::string_view ToAbsl(std::string_view s) { return {s.data(), s.size()}; }
inline std::string_view ToStd(absl::string_view s) { return {s.data(), s.size()}; }

/// Appends to a string or a buffer in the canonical encoding: fixed-width integers little-endian, byte strings with a varint length.
/// Format:  docs/formats.md#canonical-encoding
class ByteWriter {
 public:
  explicit ByteWriter(std::string* out) : out_(out) {}
  explicit ByteWriter(ByteBuffer* out) : buffer_(out) {}

  /// Reserves `bytes_max` once, and lets `write` write several fields through a ByteCursor. That is much cheaper than a call for each.
  template <class Fields>
  [[gnu::always_inline]] void Write(size_t bytes_max, Fields write) {
    char* const begin = buffer_ != nullptr ? buffer_->Room(bytes_max) : GrowString(bytes_max);
    ByteCursor cursor(begin);
    write(cursor);
    const auto size = static_cast<size_t>(cursor.at() - begin);
    Check(size <= bytes_max, "an encoder stays within the room that it has reserved");
    buffer_ != nullptr ? buffer_->Advance(size) : TrimString(bytes_max - size);
  }

  void U8(uint8_t v) {
    if (buffer_ == nullptr) return AppendByte(v);
    *buffer_->Room(1) = static_cast<char>(v);
    buffer_->Advance(1);
  }
  void U16(uint16_t v);
  void U32(uint32_t v);
  void U64(uint64_t v);
  void I64(int64_t v) { U64(static_cast<uint64_t>(v)); }
  void U128(Uint128 v);
  void Varint(uint64_t v) { v < 0x80 ? U8(static_cast<uint8_t>(v)) : LongVarint(v); }
  /// The number of significant bytes, then these bytes.
  void Trimmed(Uint128 v);
  /// Varint length, then the bytes.
  void Bytes(std::string_view v);
  /// The bytes alone; the reader must know how many.
  void Raw(std::string_view v);

 private:
  void AppendByte(uint8_t v);
  void LongVarint(uint64_t v);
  char* GrowString(size_t bytes);
  void TrimString(size_t bytes);
  /// `Write` for one short field, which is appended to a string without growing it first.
  template <size_t kMost, class Field>
  void Append(Field write);

  std::string* out_ = nullptr;
  ByteBuffer* buffer_ = nullptr;  // instead of `out_`
};

/// Reads the canonical encoding. A read past the end, or a varint that is too long, makes `ok()` false for good, and
/// this and all later reads return zeros: so check `ok()` (or `AtEnd()`) once, after the last read.
class ByteReader {
 public:
  explicit ByteReader(std::string_view in) : in_(in) {}
  uint8_t U8() {
    if (in_.empty()) [[unlikely]] {
      Fail();
      return 0;
    }
    const auto byte = static_cast<uint8_t>(in_.front());
    in_.remove_prefix(1);
    return byte;
  }
  uint16_t U16();
  uint32_t U32();
  uint64_t U64();
  int64_t I64() { return static_cast<int64_t>(U64()); }
  Uint128 U128();
  uint64_t Varint() { return !in_.empty() && static_cast<uint8_t>(in_[0]) < 0x80 ? U8() : LongVarint(); }
  /// Points into the input.
  std::string_view Bytes() { return Raw(Varint()); }
  std::string_view Raw(size_t n) {
    if (in_.size() < n) [[unlikely]] {
      Fail();
      return {};
    }
    const std::string_view taken(in_.data(), n);  // NOLINT(bugprone-suspicious-stringview-data-usage)
    in_.remove_prefix(n);
    return taken;
  }
  /// Marks the input as malformed, for a value that a caller finds out of range. Nothing remains then.
  void Fail() {
    ok_ = false;
    in_ = {};
  }
  bool ok() const { return ok_; }
  /// Everything was read, and nothing failed.
  bool AtEnd() const { return ok_ && in_.empty(); }
  size_t remaining() const { return in_.size(); }

 private:
  uint64_t LongVarint();

  std::string_view in_;
  bool ok_ = true;
};

/// Big-endian, for keys that must sort by number.
void AppendBigEndian32(std::string* out, uint32_t v);
void AppendBigEndian64(std::string* out, uint64_t v);
uint32_t ReadBigEndian32(std::string_view at);
uint64_t ReadBigEndian64(std::string_view at);

/// Lower-case hexadecimal.
std::string ToHex(std::string_view bytes);

}  // namespace paxledger
