#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/function_ref.h"
#include "clients/cpp/src/requests.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/payments/transfer_writes.h"

/// What `ledgerctl transfer` and `ledgerctl transaction` share: flags, sending a request, and showing its outcome.
namespace paxledger {

inline constexpr std::string_view kTransferName = "ledgerctl transfer";
inline constexpr std::string_view kTransactionName = "ledgerctl transaction";
inline constexpr char kPaymentExitCodes[] = R"(
Exit codes:
  0  success
  1  the request was declined or rejected, or the item was not found
  2  the command line is wrong
  3  the outcome is not known: run it again with the same --id, or cancel that id
  4  no node could process the request
)";
/// The flags of every subcommand that books money.
inline constexpr char kWriteFlags[] = " id date concerns code reference metadata dry-run";

/// `own`, and the flags that both commands have.
std::vector<Flag> WithPaymentFlags(std::vector<Flag> own);

/// Sends the request that `prepare` makes, and shows the outcome.
ExitCode SendPayment(std::string_view command, const Arguments& arguments, Client& client,
                     absl::FunctionRef<absl::StatusOr<TransferWrite>()> prepare);
/// `get ID`
ExitCode GetPayment(std::string_view command, const Arguments& arguments, Client& client);
/// `cancel ID`
ExitCode CancelPayment(std::string_view command, const Arguments& arguments, Client& client);

/// `transaction create`, under the name in `usage`.
Subcommand CreateTransactionAs(std::string_view usage);

}  // namespace paxledger
