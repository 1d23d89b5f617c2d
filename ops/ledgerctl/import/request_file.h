#pragma once

#include <cstdint>
#include <string_view>

#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "files/formats/spool.h"

namespace paxledger {

/// Calls `each` with the number and the text of each line that is not blank. A byte order mark and the line ends are left out.
/// Errors: kFailedPrecondition  the file is not UTF-8, has a line that is too long to read, or has no lines; `each` may have been called
[[nodiscard]] absl::Status ForEachRequestLine(const files::Spool& file,
                                              absl::FunctionRef<void(uint64_t, std::string_view)> each);

}  // namespace paxledger
