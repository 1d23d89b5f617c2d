#pragma once

#include <string>
#include <string_view>

#include "absl/status/statusor.h"

namespace paxledger {

/// Turns the text of `traces.headers_file`, with one `Name: value` on each line, into TracerOptions::headers.
/// Skips empty lines and lines that start with #.
/// Errors: kInvalidArgument  names the line, but never repeats it: it usually holds a secret
absl::StatusOr<std::string> ParseCollectorHeaders(std::string_view text);

}  // namespace paxledger
