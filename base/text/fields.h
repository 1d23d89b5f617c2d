#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/amount.h"
#include "base/text/decimal.h"

namespace paxledger {

/// `[A-Za-z0-9._:@-]{1,64}`.
bool IsId(std::string_view text);
/// The id of an account or a transaction: the same characters, and up to 128 of them.
bool IsLongId(std::string_view text);

/// A decimal without sign, fraction, exponent or leading zero, 0..2^127-1; nullopt: anything else.
std::optional<Amount> ParseAmount(std::string_view digits);
/// As `ParseAmount`, for the source of a JSON number: up to 2^53, where every parser still sees the same
/// integer.
std::optional<Amount> ParseJsonIntegerAmount(std::string_view number);

/// What is left of a sum; total over everything that can be stored.
class SignedAmount {
 public:
  explicit SignedAmount(Amount amount) : magnitude_(amount) {}
  SignedAmount& operator-=(Amount amount);
  void AppendTo(std::string* out) const;

 private:
  bool negative_ = false;
  Amount magnitude_;
};

/// "2026-01-31T12:00:00.000000Z".
void AppendTime(std::string* out, int64_t micros);
/// RFC 3339, with any offset and any number of digits of a second; microseconds since the epoch, finer digits cut off.
/// nullopt: no such time, or not in the years 1 to 9999 of UTC.
std::optional<int64_t> ParseTime(std::string_view text);

std::optional<uint64_t> ParseUint64(std::string_view digits);
void AppendUint64(std::string* out, uint64_t value);
void AppendInt64(std::string* out, int64_t value);

/// Exactly `digits` lower-case hexadecimal digits.
void AppendHex(std::string* out, uint64_t value, int digits);
std::optional<uint64_t> ParseHex(std::string_view text);

}  // namespace paxledger
