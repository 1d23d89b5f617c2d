#pragma once

#include <string>

#include "absl/status/status.h"
#include "files/rows/file.h"

/// Which bank account a file, or each of its rows, belongs to.
namespace paxledger::files {

/// Applies the option `statement`, or asks for it if a file has several accounts. The second step is for a table in which only the
/// balances show that, and follows the survey.
/// Errors: kInvalidArgument
[[nodiscard]] absl::Status ChooseAccount(File* file);
[[nodiscard]] absl::Status ChooseAccountByBalances(File* file);

/// Whether `statement` or `take` leaves the record out because of its account.
bool IsOfOtherAccount(const File& file, const Record& record);
/// Of a line such as "IBAN:;DE12 3456 …". Empty: it names none.
std::string AccountOfLine(const Cells& cells);

}  // namespace paxledger::files
