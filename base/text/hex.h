#pragma once

#include <charconv>
#include <cstdint>
#include <string>
#include <string_view>

namespace paxledger {

/// One byte for each pair of hexadecimal digits, in either case. It does not validate: a pair that is not hexadecimal gives some byte.
inline std::string FromHex(std::string_view hex) {
  std::string bytes;
  for (; hex.size() >= 2; hex.remove_prefix(2)) {
    uint8_t byte = 0;
    const std::string_view pair = hex.substr(0, 2);
    std::from_chars(pair.data(), pair.data() + pair.size(), byte, 16);
    bytes.push_back(static_cast<char>(byte));
  }
  return bytes;
}

}  // namespace paxledger
