#pragma once

#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "base/text/arguments.h"
#include "clients/cpp/client.h"

namespace paxledger {

/// What `ledgerctl transfer` sends to change the books. Sent again as it is, it does nothing twice.
struct TransferWrite {
  ClientRequest request;
  std::string id;         // to be shown where the outcome is not known; empty: the server makes it
  std::string asset{};    // for the figures of a refusal; empty: there are several, or it was not looked for
  std::string follows{};  // the id of what it captures, voids or refunds
  bool is_refund = false;
};

// Each reads what it needs of the accounts: amounts are written as decimals of their asset.
// Errors: kInvalidArgument  the command line is wrong; the message says what is needed
//         others            a read failed

/// `create` (or `post`), `hold` and `settle`: one transfer, of --debit, --credit and --amount.
[[nodiscard]] absl::StatusOr<TransferWrite> WritePayment(const Arguments& arguments, Client& client,
                                                         const std::string& verb);
/// `transaction create DEBIT,CREDIT,AMOUNT...`, whose transfers are separate holds with --timeout; or `transaction hold`.
[[nodiscard]] absl::StatusOr<TransferWrite> WriteTransaction(const Arguments& arguments, Client& client,
                                                             const std::string& verb,
                                                             const std::vector<std::string>& moves);
/// The last part of the route of a subcommand: `post` for capture, `reverse` for refund, `void` or `adjust`.
std::string FollowUpRouteName(const std::string& subcommand);
/// A capture, void, adjustment or refund. `verb` is the name of its route.
[[nodiscard]] absl::StatusOr<TransferWrite> WriteFollowUp(const Arguments& arguments, Client& client,
                                                          const std::string& verb, const std::string& of);
/// The same of a transaction. `parts` are words of the form TRANSFER=AMOUNT.
[[nodiscard]] absl::StatusOr<TransferWrite> WriteTransactionFollowUp(const Arguments& arguments,
                                                                     Client& client, const std::string& verb,
                                                                     const std::string& of,
                                                                     const std::vector<std::string>& parts);
/// That of --asset, or else of the account.
[[nodiscard]] absl::StatusOr<std::string> FindAsset(const Arguments& arguments, Client& client,
                                                    const std::string& account);

}  // namespace paxledger
