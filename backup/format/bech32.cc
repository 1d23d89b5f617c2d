#include "backup/format/bech32.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <vector>

#include "absl/strings/ascii.h"
#include "absl/strings/str_cat.h"
#include "base/bytes.h"

namespace paxledger::backup {
namespace {

constexpr std::string_view kLetters = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
constexpr size_t kChecksumLetters = 6;

/// Of a polynomial over the letters' values; 1 where prefix, data and checksum belong together.
uint32_t Remainder(std::string_view prefix, const std::vector<uint8_t>& values) {
  constexpr std::array<uint32_t, 5> kGenerator = {0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3};
  uint32_t remainder = 1;
  auto add = [&](unsigned value) {
    const uint32_t top = remainder >> 25;
    remainder = ((remainder & 0x1ffffff) << 5) ^ value;
    for (size_t i = 0; i < kGenerator.size(); ++i) {
      if ((top >> i) & 1) remainder ^= kGenerator[i];
    }
  };
  for (char c : prefix) add(static_cast<uint8_t>(c) >> 5);
  add(0);
  for (char c : prefix) add(static_cast<uint8_t>(c) & 31);
  for (uint8_t value : values) add(value);
  return remainder;
}

/// Groups of `from` bits as groups of `to` bits; what is left over goes to `rest`, as high bits of a last group.
std::vector<uint8_t> Regroup(const std::vector<uint8_t>& in, unsigned from, unsigned to, uint8_t* rest,
                             unsigned* rest_bits) {
  std::vector<uint8_t> out;
  uint32_t held = 0;
  unsigned bits = 0;
  for (uint8_t group : in) {
    held = (held << from) | group;
    bits += from;
    while (bits >= to) {
      bits -= to;
      out.push_back(static_cast<uint8_t>((held >> bits) & ((1U << to) - 1)));
    }
    held &= (1U << bits) - 1;
  }
  *rest = static_cast<uint8_t>((held << (to - bits)) & ((1U << to) - 1));
  *rest_bits = bits;
  return out;
}

}  // namespace

std::string Bech32(std::string_view prefix, std::string_view bytes) {
  uint8_t rest = 0;
  unsigned rest_bits = 0;
  std::vector<uint8_t> values = Regroup({bytes.begin(), bytes.end()}, 8, 5, &rest, &rest_bits);
  if (rest_bits > 0) values.push_back(rest);
  std::vector<uint8_t> checked = values;
  checked.resize(values.size() + kChecksumLetters);
  const uint32_t checksum = Remainder(prefix, checked) ^ 1;
  for (size_t i = 0; i < kChecksumLetters; ++i)
    values.push_back(static_cast<uint8_t>((checksum >> (5 * (kChecksumLetters - 1 - i))) & 31));
  std::string text = absl::StrCat(ToAbsl(prefix), "1");
  for (uint8_t value : values) text.push_back(kLetters[value]);
  return text;
}

absl::StatusOr<std::string> ReadBech32(std::string_view prefix, std::string_view text) {
  const std::string small = absl::AsciiStrToLower(ToAbsl(text));
  if (small != text && absl::AsciiStrToUpper(ToAbsl(text)) != text)
    return absl::InvalidArgumentError(
        "the key mixes lower-case and upper-case letters: copy it again exactly");
  if (small.size() < prefix.size() + 1 + kChecksumLetters || small.compare(0, prefix.size(), prefix) != 0 ||
      small[prefix.size()] != '1')
    return absl::InvalidArgumentError(absl::StrCat("the key does not begin with ", ToAbsl(prefix), "1"));
  std::vector<uint8_t> values;
  for (char c : small.substr(prefix.size() + 1)) {
    const size_t value = kLetters.find(c);
    if (value == std::string_view::npos)
      return absl::InvalidArgumentError(
          absl::StrCat("the key has an invalid character at position ", prefix.size() + 2 + values.size()));
    values.push_back(static_cast<uint8_t>(value));
  }
  if (Remainder(prefix, values) != 1)
    return absl::InvalidArgumentError("a character is wrong or missing: the key's checksum does not match");
  values.resize(values.size() - kChecksumLetters);
  uint8_t rest = 0;
  unsigned rest_bits = 0;
  const std::vector<uint8_t> bytes = Regroup(values, 5, 8, &rest, &rest_bits);
  if (rest != 0 || rest_bits >= 5) return absl::InvalidArgumentError("the key has too many characters");
  return std::string(bytes.begin(), bytes.end());
}

}  // namespace paxledger::backup
