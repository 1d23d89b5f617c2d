#include "audit/report/text.h"

#include "absl/strings/str_cat.h"
#include "absl/time/time.h"
#include "base/text/decimal.h"

namespace paxledger::audit {

std::string TimeText(int64_t at_us) {
  return absl::FormatTime("%Y-%m-%dT%H:%M:%E6SZ", absl::FromUnixMicros(at_us), absl::UTCTimeZone());
}

std::string GroupedText(std::string digits) {
  const size_t point = digits.find('.');
  for (size_t at = point == std::string::npos ? digits.size() : point; at > 3;) {
    at -= 3;
    digits.insert(at, ",");
  }
  return digits;
}

std::string MoneyText(const WideAmount& amount, std::string_view asset) {
  return GroupedText(WithDecimalPoint(amount.Text(), AssetScale(asset).value_or(0)));
}

std::string SpanText(int64_t span_us) {
  struct Unit {
    int64_t us;
    const char* name;
  };
  constexpr Unit kUnits[] = {{86'400'000'000, " days"},
                             {3'600'000'000, " hours"},
                             {60'000'000, " minutes"},
                             {1'000'000, " s"},
                             {1'000, " ms"}};
  for (const Unit& unit : kUnits) {
    if (span_us >= 2 * unit.us) return absl::StrCat(span_us / unit.us, unit.name);
  }
  return absl::StrCat(span_us, " µs");
}

}  // namespace paxledger::audit
