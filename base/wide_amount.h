#pragma once

#include <compare>
#include <cstdint>
#include <string>

#include "base/bytes.h"

namespace paxledger {

/// A sum of amounts that cannot overflow: it holds up to 2^64 values of 128 bits.
struct WideAmount {
  uint64_t high = 0;  // times 2^128
  Uint128 low = 0;

  constexpr WideAmount() = default;
  constexpr WideAmount(Uint128 amount) : low(amount) {}  // NOLINT(google-explicit-constructor) it only widens
  constexpr WideAmount(uint64_t carries, Uint128 rest) : high(carries), low(rest) {}

  constexpr void Add(const WideAmount& other) {
    const Uint128 sum = low + other.low;
    high += other.high + (sum < low ? 1 : 0);
    low = sum;
  }
  /// Of a difference: more was subtracted than there was.
  constexpr bool is_negative() const { return high >> 63 != 0; }
  /// Decimal digits, without leading zeros.
  std::string Text() const;

  friend constexpr WideAmount operator+(WideAmount sum, const WideAmount& more) {
    sum.Add(more);
    return sum;
  }
  /// Modulo 2^192. A negative result can be added to and tested for equality, but not ordered or printed.
  friend constexpr WideAmount operator-(const WideAmount& sum, const WideAmount& less) {
    return {sum.high - less.high - (sum.low < less.low ? 1 : 0), sum.low - less.low};
  }
  friend constexpr bool operator==(const WideAmount&, const WideAmount&) = default;
  friend constexpr auto operator<=>(const WideAmount&, const WideAmount&) = default;
};

}  // namespace paxledger
