#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/wide_amount.h"

namespace paxledger {

/// The value of one major unit of an asset in major units of another, as an exact decimal number.
class ExchangeRate {
 public:
  static constexpr size_t kDigitsMax = 18;  // on each side of the point
  /// Any number of results of this size that a report can have add up to less than 2^191.
  static constexpr size_t kResultDigitsMax = 50;

  /// A rate of 1.
  ExchangeRate() = default;
  /// Parses "1.0850". Returns nullopt for a sign, an exponent, or too many digits.
  static std::optional<ExchangeRate> Parse(std::string_view text);

  /// As it was parsed.
  const std::string& text() const { return text_; }
  /// Converts signed minor units between assets with these scales, and rounds half away from zero.
  /// Returns nullopt if the result has more than kResultDigitsMax digits.
  std::optional<WideAmount> Convert(const WideAmount& amount, uint32_t from_scale, uint32_t to_scale) const;

 private:
  std::string text_ = "1";
};

}  // namespace paxledger
