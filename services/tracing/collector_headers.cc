#include "services/tracing/collector_headers.h"

#include <algorithm>

#include "absl/strings/ascii.h"
#include "absl/strings/match.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_split.h"
#include "absl/strings/strip.h"
#include "base/bytes.h"

namespace paxledger {
namespace {

constexpr size_t kHeadersBytesMax = 16 << 10;

bool IsHeaderName(absl::string_view name) {
  return !name.empty() && std::ranges::all_of(name, [](unsigned char c) {
    return absl::ascii_isalnum(c) || c == '-' || c == '_' || c == '.';
  });
}

bool IsSetByNode(absl::string_view name) {
  return absl::StartsWithIgnoreCase(name, "Content-") || absl::EqualsIgnoreCase(name, "Host") ||
         absl::EqualsIgnoreCase(name, "Transfer-Encoding");
}

}  // namespace

absl::StatusOr<std::string> ParseCollectorHeaders(std::string_view text) {
  if (text.size() > kHeadersBytesMax) return absl::InvalidArgumentError("the file is larger than 16 KiB");
  std::string headers;
  int number = 0;
  for (absl::string_view line : absl::StrSplit(absl::StripPrefix(ToAbsl(text), "\xEF\xBB\xBF"), '\n')) {
    ++number;
    line = absl::StripAsciiWhitespace(line);
    if (line.empty() || line.front() == '#') continue;
    const size_t colon = std::min(line.find(':'), line.size() - 1);
    const absl::string_view name = absl::StripAsciiWhitespace(line.substr(0, colon));
    const absl::string_view value = absl::StripAsciiWhitespace(line.substr(colon + 1));
    if (!IsHeaderName(name) || value.empty() || !std::ranges::all_of(value, absl::ascii_isprint))
      return absl::InvalidArgumentError(
          absl::StrCat("line ", number, " must have the form `Name: value`, in ASCII"));
    if (IsSetByNode(name))
      return absl::InvalidArgumentError(
          absl::StrCat("line ", number, " names a header that the node sets itself"));
    absl::StrAppend(&headers, name, ": ", value, "\r\n");
  }
  return headers;
}

}  // namespace paxledger
