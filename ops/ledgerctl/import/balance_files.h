#pragma once

#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/text/arguments.h"
#include "files/rows/row.h"
#include "ops/ledgerctl/import/import_plan.h"

/// Files that list accounts and their balances, for `import --accounts` and `audit compare`.
namespace paxledger {

/// Gives `each` the rows that name an account, and prints which rows were skipped. It stops at the first error of `each`.
/// Errors: kFailedPrecondition  a row cannot be read, or the rows differ from the file's total
[[nodiscard]] absl::Status ForEachBalance(const files::File& file,
                                          absl::FunctionRef<absl::Status(const files::Row&)> each);

/// Opens the file of `--accounts`. It is read with `--accounts-mapping`, and otherwise like the file of payments.
/// Errors: those of files::Inspect; kInvalidArgument also if an option of the payments may or may not be meant for this file
[[nodiscard]] absl::StatusOr<files::File> OpenAccountsFile(const Arguments& arguments,
                                                           const files::Mapping& of_payments);

/// Whether every account can be opened and get its balance. `setup` has the ledger's chart.
/// Errors: kInvalidArgument, with the row
[[nodiscard]] absl::Status CheckAccountsFile(const files::File& file, const ImportOptions& setup);

}  // namespace paxledger
