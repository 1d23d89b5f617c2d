#pragma once

#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string>
#include <string_view>

namespace paxledger {

/// The first position from `at` on whose byte is a quote, a backslash, a control character or not ASCII; or the end of `text`.
inline size_t SkipPlainJson(std::string_view text, size_t at) {
  constexpr uint64_t kEachByte = UINT64_MAX / 255;
  for (uint64_t word = 0; at + sizeof(word) <= text.size(); at += sizeof(word)) {
    std::memcpy(&word, &text[at], sizeof(word));
    // A subtraction sets the top bit of the first byte that is too low. Only later bytes can be marked by mistake.
    const uint64_t marks = word | (word - kEachByte * ' ') | ((word ^ kEachByte * '"') - kEachByte) |
                           ((word ^ kEachByte * '\\') - kEachByte);
    if (const uint64_t found = marks & kEachByte * 0x80; found != 0)
      return at + static_cast<size_t>(std::countr_zero(found)) / 8;
  }
  for (; at < text.size(); ++at) {
    const auto byte = static_cast<uint8_t>(text[at]);
    if (byte < ' ' || byte >= 0x80 || byte == '"' || byte == '\\') break;
  }
  return at;
}

/// Appends `text` as a JSON string with its quotes. What is not UTF-8 is shown as U+FFFD.
void AppendJsonString(std::string* out, std::string_view text);

}  // namespace paxledger
