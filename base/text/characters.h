#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "base/text/utf8.h"

/// Text of others, character by character: which of them act where they are shown, and which are not seen.
namespace paxledger {

struct Character {
  char32_t code = 0;
  size_t bytes = 0;  // 0: the text is over
  friend bool operator==(const Character&, const Character&) = default;
};
inline constexpr char32_t kMalformed = 0xFFFFFFFF;  // one byte that is no UTF-8

inline Character FirstCharacter(std::string_view text) {
  if (text.empty()) return {};
  const auto bits = [&](size_t i) { return static_cast<char32_t>(static_cast<uint8_t>(text[i]) & 0x3F); };
  const auto lead = static_cast<char32_t>(static_cast<uint8_t>(text[0]));
  switch (const size_t bytes = Utf8Sequence(text)) {
    case 1:
      return {lead, bytes};
    case 2:
      return {(lead & 0x1F) << 6 | bits(1), bytes};
    case 3:
      return {(lead & 0x0F) << 12 | bits(1) << 6 | bits(2), bytes};
    case 4:
      return {(lead & 0x07) << 18 | bits(1) << 12 | bits(2) << 6 | bits(3), bytes};
    default:
      return {kMalformed, 1};
  }
}

/// Whether it does something instead of being seen: a control character of ASCII or Latin-1, one that ends a line or a paragraph, one that
/// turns the direction of writing, or a tag.
inline constexpr bool IsActing(char32_t c) {
  if (c < 0x20 || (c >= 0x7F && c < 0xA0)) return true;
  return c == 0x61C || c == 0x200E || c == 0x200F || (c >= 0x2028 && c <= 0x202E) ||
         (c >= 0x2066 && c <= 0x206F) || (c >= 0xFFF9 && c <= 0xFFFB) || (c >= 0xE0000 && c <= 0xE007F);
}

/// White space, and what takes no space at all.
inline constexpr bool IsBlank(char32_t c) {
  return IsActing(c) || c == ' ' || c == 0xA0 || c == 0xAD || c == 0x1680 || c == 0x180E ||
         (c >= 0x2000 && c <= 0x200D) || c == 0x202F || (c >= 0x205F && c <= 0x2065) || c == 0x3000 ||
         c == 0xFEFF;
}

}  // namespace paxledger
