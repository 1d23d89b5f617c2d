#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace paxledger {

/// Replaces the bytes from 128 on with `words`, because random bytes would hardly ever make an HTTP message.
inline std::string ExpandWords(std::string_view input, const std::vector<std::string>& words) {
  std::string text;
  for (const char c : input) {
    const size_t byte = static_cast<uint8_t>(c);
    if (byte >= 128 && byte - 128 < words.size()) {
      text.append(words[byte - 128]);
    } else {
      text.push_back(c);
    }
  }
  return text;
}

}  // namespace paxledger
