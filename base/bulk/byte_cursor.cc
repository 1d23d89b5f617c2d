#include "base/bulk/byte_cursor.h"

namespace paxledger {

char* ByteCursor::LongVarint(char* at, uint64_t value) {
  if (value >> 56 != 0) {
    for (; value >= 0x80; value >>= 7) *at++ = static_cast<char>(value | 0x80);
    *at = static_cast<char>(value);
    return at + 1;
  }
  // Spreads the groups of seven bits over eight bytes, by halving them three times.
  const auto last = static_cast<size_t>(std::bit_width(value) - 1) / 7;
  uint64_t word = (value & 0x0fff'ffff) | (value & 0x00ff'ffff'f000'0000) << 4;
  word = (word & 0x0000'3fff'0000'3fff) | (word & 0x0fff'c000'0fff'c000) << 2;
  word = (word & 0x007f'007f'007f'007f) | (word & 0x3f80'3f80'3f80'3f80) << 1;
  word |= 0x8080'8080'8080'8080 & ((uint64_t{1} << 8 * last) - 1);
  std::memcpy(at, &word, sizeof(word));
  return at + last + 1;
}

}  // namespace paxledger
