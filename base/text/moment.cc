#include "base/text/moment.h"

#include "absl/strings/str_cat.h"
#include "absl/time/time.h"

namespace paxledger {

absl::StatusOr<int64_t> ParseMoment(const std::string& text) {
  absl::Time at;
  for (const char* format : {absl::RFC3339_full, "%Y-%m-%d %H:%M:%E*S%Ez", "%Y-%m-%d %H:%M:%E*S %Ez",
                             "%Y-%m-%d %H:%M%Ez", "%Y-%m-%dT%H:%M%Ez"}) {
    if (absl::ParseTime(format, text, &at, nullptr)) return absl::ToUnixMicros(at);
  }
  return absl::InvalidArgumentError(absl::StrCat("\"", text,
                                                 "\" is not a time with a time zone. Use a form such as "
                                                 "2026-12-19T11:59:00Z or 2026-12-19 12:59:00+01:00"));
}

}  // namespace paxledger
