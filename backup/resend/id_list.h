#pragma once

#include <cstddef>
#include <map>
#include <string_view>

#include "absl/status/statusor.h"
#include "ledger/account.h"

namespace paxledger::backup {

/// Transactions and changes by ledger and id, each with its first line in the file.
using IdList = std::map<LedgerKey, size_t>;

/// Reads the columns `transaction_id` and `ledger` of a table as a spreadsheet saves it, or else one id a line.
/// It keeps the rows of `ledger`, and a row without a ledger column is one of them. If `ledger` is empty, it keeps all rows.
/// A file without rows is an empty list.
/// Errors: kInvalidArgument  it has rows but no id, the ledger of a row is not known, or the text cannot be read; the message says why
[[nodiscard]] absl::StatusOr<IdList> ReadIdList(std::string_view text, std::string_view ledger);

}  // namespace paxledger::backup
