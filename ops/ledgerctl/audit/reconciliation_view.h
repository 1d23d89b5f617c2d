#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "ledger/account.h"
#include "ops/ledgerctl/cli/connection.h"
#include "ops/ledgerctl/cli/json_read.h"

namespace paxledger {

/// --max, --csv and --html, behind `own`.
std::vector<Flag> WithResultFlags(std::vector<Flag> own);
/// Errors: kInvalidArgument
[[nodiscard]] absl::Status CheckResultFlags(const Arguments& arguments);
std::string ReconciliationPath(std::string_view id, std::string_view ledger = {});
std::string AccountReconciliationPath(const LedgerKey& account);
/// Compares the account's open items with the ledger again, and returns the finished job. Each parameter in `query` follows an `&`.
[[nodiscard]] absl::StatusOr<boost::json::object> ReconcileAgain(Client& client, const LedgerKey& account,
                                                                 const std::string& query);
/// Prints the result of a job that is done, and writes the files that are asked for. kOk only where everything is explained.
ExitCode ShowReconciliation(std::string_view name, const Arguments& arguments, Client& client,
                            const boost::json::object& job, const std::string& path);
/// Of one of theirs: as a decision names it.
std::string NameOfLine(const boost::json::object& line);

}  // namespace paxledger
