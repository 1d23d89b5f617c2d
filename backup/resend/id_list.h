#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <string_view>

#include "absl/status/statusor.h"

namespace paxledger::backup {

/// Ids of transactions, each with its first line: the column `transaction_id` of a table as a spreadsheet saves it, or else one a line.
/// A file without rows is an empty list.
/// Errors: kInvalidArgument  it has rows but no id, or the text cannot be read; the message says why
[[nodiscard]] absl::StatusOr<std::map<std::string, size_t>> ReadIdList(std::string_view text);

}  // namespace paxledger::backup
