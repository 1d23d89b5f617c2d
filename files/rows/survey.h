#pragma once

#include "absl/status/status.h"
#include "files/rows/file.h"

namespace paxledger::files {

/// Goes through all rows, and adds to the file's mapping what they prove: the decimal mark, the order of dates, the rule of signs. Finds
/// the columns of states. Memory: a little for each column.
/// Errors: kInvalidArgument     two readings are left; the message names a cell and the option that decides
///         kFailedPrecondition  none is
[[nodiscard]] absl::Status Survey(File* file);

}  // namespace paxledger::files
