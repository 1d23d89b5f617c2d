#include "base/bytes.h"

#include <array>
#include <bit>
#include <cstring>

namespace paxledger {
namespace {

template <class T>
void AppendLittle(std::string* out, T v) {
  char raw[sizeof(T)];
  std::memcpy(raw, &v, sizeof(T));
  out->append(raw, sizeof(T));
}

template <size_t kMost, class Field>
[[gnu::noinline]] void AppendToString(std::string* out, Field write) {
  std::array<char, kMost> raw{};
  ByteCursor cursor(raw.data());
  write(cursor);
  out->append(raw.data(), static_cast<size_t>(cursor.at() - raw.data()));
}

template <class T>
T ReadLittle(std::string_view raw) {
  T v;
  std::memcpy(&v, raw.data(), sizeof(T));
  return v;
}

}  // namespace

char* ByteWriter::GrowString(size_t bytes) {
  out_->append(bytes, '\0');
  return out_->data() + (out_->size() - bytes);
}

void ByteWriter::TrimString(size_t bytes) { out_->resize(out_->size() - bytes); }

template <size_t kMost, class Field>
void ByteWriter::Append(Field write) {
  buffer_ != nullptr ? Write(kMost, write) : AppendToString<kMost>(out_, write);
}

void ByteWriter::AppendByte(uint8_t v) { out_->push_back(static_cast<char>(v)); }
void ByteWriter::U16(uint16_t v) {
  Append<sizeof(v)>([v](ByteCursor& out) { out.Fixed(v); });
}
void ByteWriter::U32(uint32_t v) {
  Append<sizeof(v)>([v](ByteCursor& out) { out.Fixed(v); });
}
void ByteWriter::U64(uint64_t v) {
  Append<sizeof(v)>([v](ByteCursor& out) { out.Fixed(v); });
}
void ByteWriter::U128(Uint128 v) {
  Append<sizeof(v)>([v](ByteCursor& out) { out.Fixed(v); });
}

void ByteWriter::LongVarint(uint64_t v) {
  Append<ByteCursor::kVarintMax>([v](ByteCursor& out) { out.Varint(v); });
}

void ByteWriter::Trimmed(Uint128 v) {
  Append<ByteCursor::kTrimmedMax>([v](ByteCursor& out) { out.Trimmed(v); });
}

void ByteWriter::Raw(std::string_view v) {
  if (buffer_ != nullptr) return buffer_->Append(v);
  out_->append(v);
}

void ByteWriter::Bytes(std::string_view v) {
  if (buffer_ != nullptr) return Write(ByteCursor::BytesMax(v), [v](ByteCursor& out) { out.Bytes(v); });
  Varint(v.size());
  out_->append(v);
}

uint16_t ByteReader::U16() {
  std::string_view raw = Raw(2);
  return ok_ ? ReadLittle<uint16_t>(raw) : uint16_t{0};
}
uint32_t ByteReader::U32() {
  std::string_view raw = Raw(4);
  return ok_ ? ReadLittle<uint32_t>(raw) : 0;
}
uint64_t ByteReader::U64() {
  std::string_view raw = Raw(8);
  return ok_ ? ReadLittle<uint64_t>(raw) : 0;
}
Uint128 ByteReader::U128() {
  std::string_view raw = Raw(16);
  return ok_ ? ReadLittle<Uint128>(raw) : 0;
}

uint64_t ByteReader::LongVarint() {
  uint64_t value = 0;
  size_t size = 0;
  const uint64_t word = in_.size() >= sizeof(uint64_t) ? ReadLittle<uint64_t>(in_) : UINT64_MAX;
  if (const uint64_t last_bytes = ~word & 0x8080'8080'8080'8080; last_bytes != 0) {
    // The reverse of ByteCursor::LongVarint.
    size = static_cast<size_t>(std::countr_zero(last_bytes)) / 8 + 1;
    value = word & (last_bytes ^ (last_bytes - 1));
    value = (value & 0x007f'007f'007f'007f) | (value & 0x7f00'7f00'7f00'7f00) >> 1;
    value = (value & 0x0000'3fff'0000'3fff) | (value & 0x3fff'0000'3fff'0000) >> 2;
    value = (value & 0x0fff'ffff) | (value & 0x0fff'ffff'0000'0000) >> 4;
  } else {
    for (uint8_t byte = 0x80; byte >= 0x80; ++size) {
      byte = size < in_.size() ? static_cast<uint8_t>(in_[size]) : 0;
      // The tenth byte holds one bit.
      if (size == in_.size() || (size + 1 == ByteCursor::kVarintMax && byte > 1)) {
        Fail();
        return 0;
      }
      value |= static_cast<uint64_t>(byte & 0x7f) << (7 * size);
    }
  }
  // A last byte of zero would be a second encoding of a shorter number.
  if (in_[size - 1] == 0) {
    Fail();
    return 0;
  }
  in_.remove_prefix(size);
  return value;
}

void AppendBigEndian32(std::string* out, uint32_t v) { AppendLittle(out, __builtin_bswap32(v)); }
void AppendBigEndian64(std::string* out, uint64_t v) { AppendLittle(out, __builtin_bswap64(v)); }

uint32_t ReadBigEndian32(std::string_view at) {
  Check(at.size() >= 4, "a big-endian key part is whole");
  return __builtin_bswap32(ReadLittle<uint32_t>(at));
}
uint64_t ReadBigEndian64(std::string_view at) {
  Check(at.size() >= 8, "a big-endian key part is whole");
  return __builtin_bswap64(ReadLittle<uint64_t>(at));
}

std::string ToHex(std::string_view bytes) {
  static constexpr char kDigits[] = "0123456789abcdef";
  std::string hex;
  hex.reserve(bytes.size() * 2);
  for (char c : bytes) {
    auto byte = static_cast<unsigned char>(c);
    hex.push_back(kDigits[byte >> 4]);
    hex.push_back(kDigits[byte & 15]);
  }
  return hex;
}

}  // namespace paxledger
