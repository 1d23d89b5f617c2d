#include "base/bytes.h"

#include <bit>
#include <cstring>

#include "base/check.h"

namespace paxledger {
namespace {

static_assert(std::endian::native == std::endian::little, "the canonical encoding is little-endian");

template <class T>
void AppendLittle(std::string* out, T v) {
  char raw[sizeof(T)];
  std::memcpy(raw, &v, sizeof(T));
  out->append(raw, sizeof(T));
}

// Not inlined, so that writing to a buffer stays a few instructions.
[[gnu::noinline]] void AppendToString(std::string* out, std::string_view bytes) { out->append(bytes); }

template <size_t kMost, class Store>
[[gnu::noinline]] void AppendStored(std::string* out, Store store) {
  char raw[kMost];
  const size_t size = store(raw);
  if (size == 1) return out->push_back(raw[0]);
  out->append(raw, size);
}

template <class T>
T ReadLittle(std::string_view raw) {
  T v;
  std::memcpy(&v, raw.data(), sizeof(T));
  return v;
}

}  // namespace

template <size_t kMost, class Store>
void ByteWriter::Append(Store store) {
  if (buffer_ != nullptr) return buffer_->Advance(store(buffer_->Room(kMost)));
  AppendStored<kMost>(out_, store);
}

template <class T>
void ByteWriter::Fixed(T v) {
  Append<sizeof(T)>([v](char* to) {
    std::memcpy(to, &v, sizeof(T));
    return sizeof(T);
  });
}

void ByteWriter::AppendByte(uint8_t v) { out_->push_back(static_cast<char>(v)); }
void ByteWriter::U16(uint16_t v) { Fixed(v); }
void ByteWriter::U32(uint32_t v) { Fixed(v); }
void ByteWriter::U64(uint64_t v) { Fixed(v); }
void ByteWriter::U128(Uint128 v) { Fixed(v); }

void ByteWriter::LongVarint(uint64_t v) {
  Append<10>([v](char* to) mutable {
    size_t size = 0;
    for (; v >= 0x80; v >>= 7) to[size++] = static_cast<char>(v | 0x80);
    to[size] = static_cast<char>(v);
    return size + 1;
  });
}

void ByteWriter::Trimmed(Uint128 v) {
  Append<1 + sizeof(v)>([v](char* to) {
    const auto high = static_cast<uint64_t>(v >> 64);
    const auto bits =
        static_cast<size_t>(high != 0 ? 64 + std::bit_width(high) : std::bit_width(static_cast<uint64_t>(v)));
    const size_t size = (bits + 7) / 8;
    to[0] = static_cast<char>(size);
    std::memcpy(to + 1, &v, sizeof(v));
    return size + 1;
  });
}

void ByteWriter::Raw(std::string_view v) {
  if (buffer_ != nullptr) return buffer_->Append(v);
  AppendToString(out_, v);
}

void ByteWriter::Bytes(std::string_view v) {
  Varint(v.size());
  Raw(v);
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
  uint64_t v = 0;
  const std::string_view bytes = in_.substr(0, ok_ ? 10 : 0);
  for (size_t i = 0; i < bytes.size(); ++i) {
    const auto byte = static_cast<uint8_t>(bytes[i]);
    v |= static_cast<uint64_t>(byte & 0x7f) << (7 * i);
    if ((byte & 0x80) != 0) continue;
    in_.remove_prefix(i + 1);
    // The tenth byte holds one bit; a last byte of zero would be a second encoding of a shorter number.
    ok_ = (i < 9 || byte <= 1) && (i == 0 || byte != 0);
    return ok_ ? v : 0;
  }
  in_.remove_prefix(bytes.size());
  ok_ = false;
  return 0;
}

std::string_view ByteReader::Bytes() {
  uint64_t n = Varint();
  if (n > in_.size()) ok_ = false;
  return Raw(ok_ ? static_cast<size_t>(n) : 0);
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
