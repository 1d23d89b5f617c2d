#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace paxledger {

/// What others wrote, for a record of bounded size: whole characters of up to `bytes_max`, and a space for each control character.
inline std::string Clipped(std::string_view text, size_t bytes_max) {
  size_t size = std::min(text.size(), bytes_max);
  while (size > 0 && size < text.size() && (static_cast<uint8_t>(text[size]) & 0xC0) == 0x80) --size;
  std::string clipped(text.substr(0, size));
  std::ranges::replace_if(clipped, [](char c) { return static_cast<uint8_t>(c) < 0x20 || c == 0x7F; }, ' ');
  return clipped;
}

}  // namespace paxledger
