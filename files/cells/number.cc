#include "files/cells/number.h"

#include <algorithm>

#include "base/text/decimal.h"
#include "files/cells/text.h"

namespace paxledger::files {

Number::Number(Int128 units, uint32_t decimals) : units_(units), decimals_(decimals) {
  // Division of 128 bits is slow, and an odd number needs none.
  for (; decimals_ > 0 && (units_ & 1) == 0 && units_ % 10 == 0; --decimals_) units_ /= 10;
}

std::optional<Number> Number::Of(std::string_view whole, std::string_view fraction) {
  constexpr size_t kDecimalsMax = 30;
  if (whole.empty() && fraction.empty()) return std::nullopt;
  fraction = fraction.substr(0, fraction.find_last_not_of('0') + 1);
  if (fraction.size() > kDecimalsMax) return std::nullopt;
  Int128 units = 0;
  for (std::string_view digits : {whole, fraction}) {
    for (char c : digits) {
      if (!IsDigit(c) || __builtin_mul_overflow(units, 10, &units) ||
          __builtin_add_overflow(units, c - '0', &units))
        return std::nullopt;
    }
  }
  return Number(units, static_cast<uint32_t>(fraction.size()));
}

std::optional<Number> Number::Parse(std::string_view text) {
  const bool minus = !Take(&text, "+") && Take(&text, "-");
  const std::string_view whole = TakeUntil(&text, ".");
  const std::optional<Number> number = Of(whole, text);
  return minus && number.has_value() ? -*number : number;
}

std::optional<Int128> Number::Scaled(uint32_t scale) const {
  if (overflow_ || scale < decimals_) return std::nullopt;
  Int128 units = units_;
  for (uint32_t i = decimals_; i < scale; ++i) {
    if (__builtin_mul_overflow(units, 10, &units)) return std::nullopt;
  }
  return units;
}

std::optional<Uint128> Number::MinorUnits(uint32_t scale) const {
  const std::optional<Int128> units = Scaled(scale);
  return units.has_value() ? std::optional(static_cast<Uint128>(*units * sign())) : std::nullopt;
}

uint32_t Number::digits() const {
  uint32_t digits = 0;
  for (Int128 rest = units_; rest != 0; rest /= 10) ++digits;
  return digits;
}

Number Number::WithoutResidue(uint32_t scale) const {
  constexpr uint32_t kPlacesMax = 36;  // of which 10 to the power fits into 128 bits
  if (overflow_ || decimals_ <= scale || decimals_ - scale > kPlacesMax) return *this;
  Int128 unit = 1;
  for (uint32_t i = scale; i < decimals_; ++i) unit *= 10;
  const Int128 magnitude = units_ * sign(), rest = magnitude % unit;
  if (std::min(rest, unit - rest) >= unit / 10'000) return *this;
  return {(magnitude / unit + (rest > unit / 2 ? 1 : 0)) * sign(), scale};
}

std::string Number::Text(uint32_t decimals_min) const {
  if (overflow_) return "more than 38 digits";
  const uint32_t scale = Scaled(decimals_min).has_value() ? decimals_min : decimals_;
  return (sign() < 0 ? "-" : "") + FormatDecimal(*MinorUnits(scale), scale);
}

Number Number::operator-() const {
  Number turned = *this;
  turned.units_ = -units_;
  return turned;
}

Number Number::operator+(const Number& other) const {
  const uint32_t scale = std::max(decimals_, other.decimals_);
  const std::optional<Int128> a = Scaled(scale), b = other.Scaled(scale);
  Int128 sum = 0, turned = 0;
  if (a.has_value() && b.has_value() && !__builtin_add_overflow(*a, *b, &sum) &&
      !__builtin_sub_overflow(0, sum, &turned))
    return {sum, scale};
  Number beyond;
  beyond.overflow_ = true;
  return beyond;
}

}  // namespace paxledger::files
