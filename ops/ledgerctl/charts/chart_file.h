#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <string_view>

#include "absl/status/statusor.h"

namespace paxledger {

inline constexpr size_t kChartFileBytesMax = 4 << 20;

/// A chart of accounts that somebody wrote as YAML or JSON. The server checks its meaning.
struct ChartFile {
  std::string json;                     // the body of PUT .../chart
  std::map<std::string, size_t> lines;  // by JSON pointer

  /// The line of the value, or of the nearest value that contains it.
  size_t LineOf(std::string_view pointer) const;
};

/// Accepts any encoding that imports accept. Field names and keywords can be in any letter case.
/// Errors: kInvalidArgument  the message starts with "line N: " if the cause has a place
[[nodiscard]] absl::StatusOr<ChartFile> ParseChartFile(std::string_view bytes);

}  // namespace paxledger
