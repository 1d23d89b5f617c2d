#include "base/text/decimal.h"

#include <algorithm>

#include "absl/status/status.h"
#include "absl/strings/ascii.h"
#include "absl/strings/numbers.h"
#include "absl/strings/str_cat.h"
#include "base/bytes.h"

namespace paxledger {

namespace {

constexpr Uint128 kAmountMax = (Uint128{1} << 127) - 1;

bool IsDigit(char c) { return c >= '0' && c <= '9'; }
bool IsUpper(char c) { return c >= 'A' && c <= 'Z'; }

}  // namespace

bool HasPlainCode(std::string_view asset) {
  const std::string_view code = asset.substr(0, asset.find('/'));
  return !code.empty() && IsUpper(code.front()) &&
         std::ranges::all_of(code, [](char c) { return IsUpper(c) || IsDigit(c); });
}

bool IsAsset(std::string_view text) {
  constexpr size_t kCodeMax = 16;
  constexpr int kScaleMax = 30;
  const size_t slash = text.find('/');
  if (slash == std::string_view::npos || slash == 0 || slash > kCodeMax) return false;
  if (text.front() == '.' || text.front() == '_') return false;
  for (char c : text.substr(0, slash)) {
    if (!IsUpper(c) && !IsDigit(c) && (c < 'a' || c > 'z') && c != '.' && c != '_') return false;
  }
  const std::string_view scale = text.substr(slash + 1);
  if (scale.empty() || scale.size() > 2 || (scale.size() == 2 && scale.front() == '0')) return false;
  int value = 0;
  for (char c : scale) {
    if (!IsDigit(c)) return false;
    value = value * 10 + (c - '0');
  }
  return value <= kScaleMax;
}

void AppendAmount(std::string* out, Uint128 amount) {
  char digits[40];
  size_t at = sizeof(digits);
  // Division of 128 bits is slow: peel off 18 digits at a time, most amounts have fewer.
  constexpr uint64_t kChunk = 1'000'000'000'000'000'000;
  while (amount >= kChunk) {
    uint64_t low = static_cast<uint64_t>(amount % kChunk);
    amount /= kChunk;
    for (int i = 0; i < 18; ++i) {
      digits[--at] = static_cast<char>('0' + low % 10);
      low /= 10;
    }
  }
  auto rest = static_cast<uint64_t>(amount);
  do {
    digits[--at] = static_cast<char>('0' + rest % 10);
    rest /= 10;
  } while (rest != 0);
  out->append(digits + at, sizeof(digits) - at);
}

absl::StatusOr<Uint128> ParseDecimal(std::string_view text, uint32_t scale) {
  const std::string_view trimmed = ToStd(absl::StripAsciiWhitespace(ToAbsl(text)));
  const auto bad = [&](std::string_view why) {
    return absl::InvalidArgumentError(
        absl::StrCat("amount '", ToAbsl(text.substr(0, 60)), "': ", ToAbsl(why)));
  };
  Uint128 amount = 0;
  const auto push = [&](unsigned digit) {
    if (amount > (kAmountMax - digit) / 10) return false;
    amount = amount * 10 + digit;
    return true;
  };
  size_t digits = 0;
  uint32_t fraction_digits = 0;
  bool in_fraction = false;
  for (const char c : trimmed) {
    if (c == '.' && !in_fraction) {
      in_fraction = true;
      continue;
    }
    if (c < '0' || c > '9') return bad("not a plain decimal number");
    ++digits;
    if (in_fraction && fraction_digits == scale) {
      if (c != '0') return bad("more decimals than the asset has");
      continue;
    }
    if (in_fraction) ++fraction_digits;
    if (!push(static_cast<unsigned>(c - '0'))) return bad("too large");
  }
  if (digits == 0) return bad("not a plain decimal number");
  for (; fraction_digits < scale; ++fraction_digits) {
    if (!push(0)) return bad("too large");
  }
  return amount;
}

std::string FormatDecimal(Uint128 amount, uint32_t scale) {
  std::string digits;
  AppendAmount(&digits, amount);
  return WithDecimalPoint(std::move(digits), scale);
}

std::string WithDecimalPoint(std::string digits, uint32_t scale) {
  if (scale == 0) return digits;
  if (digits.size() <= scale) digits.insert(0, scale + 1 - digits.size(), '0');
  digits.insert(digits.size() - scale, 1, '.');
  return digits;
}

absl::StatusOr<uint32_t> AssetScale(std::string_view asset) {
  const size_t slash = asset.rfind('/');
  uint32_t scale = 0;
  if (!IsAsset(asset) || !absl::SimpleAtoi(ToAbsl(asset.substr(slash + 1)), &scale)) {
    return absl::InvalidArgumentError(
        absl::StrCat("asset '", ToAbsl(asset), "' must have the form CODE/scale, such as USD/2"));
  }
  return scale;
}

}  // namespace paxledger
