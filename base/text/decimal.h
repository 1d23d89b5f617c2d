#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "absl/status/statusor.h"
#include "base/bytes.h"

namespace paxledger {

/// `CODE/scale`: a capital letter and up to 15 capitals or digits, and how many digits follow the decimal
/// `CODE/scale`. The code has 1 to 16 letters, digits, `.` and `_`, and begins with a letter or digit. The scale is 0 to 30.
bool IsAsset(std::string_view text);
/// The asset's code is a capital letter followed by capitals and digits, as all codes are before format level 8.
bool HasPlainCode(std::string_view asset);

/// Any value of a total, 0..2^128-1.
void AppendAmount(std::string* out, Uint128 amount);

/// Reads "163.3" as minor units: 16330 at scale 2. Exact: digits alone, no sign, exponent or separators, and
/// no digit other than 0 beyond the scale. Zero is a number; spaces around are not minded. Errors:
/// kInvalidArgument  no such number, or above 2^127-1
[[nodiscard]] absl::StatusOr<Uint128> ParseDecimal(std::string_view text, uint32_t scale);

/// 16330 at scale 2 is "163.30".
std::string FormatDecimal(Uint128 amount, uint32_t scale);
/// The same for decimal digits of any length.
std::string WithDecimalPoint(std::string digits, uint32_t scale);

/// The scale of `USD/2`.
/// Errors: kInvalidArgument
[[nodiscard]] absl::StatusOr<uint32_t> AssetScale(std::string_view asset);

}  // namespace paxledger
