#include <string>

#include "absl/strings/str_cat.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/personal.h"
#include "ops/ledgerctl/cli/terminal.h"
#include "ops/ledgerctl/payments/annotations_command.h"
#include "ops/ledgerctl/payments/order_check.h"
#include "ops/ledgerctl/payments/payment_calls.h"
#include "ops/ledgerctl/payments/payment_lists.h"

namespace paxledger {
namespace {

constexpr char kTransactionHelp[] = R"(Book, hold, capture or refund several transfers atomically.

Usage: ledgerctl transaction COMMAND [flags]

See docs/guides/payments.md and docs/guides/orders.md.
)";

/// `create` and `hold`, and the legacy form `transfer transaction`.
ExitCode CreateTransaction(const Arguments& arguments, Client& client) {
  const Words& given = arguments.positional();
  const std::string_view command = given[0] == "transaction" ? kTransferName : kTransactionName;
  if (const absl::Status personal = CheckPersonal(arguments); !personal.ok())
    return ReportUsage(command, personal);
  return SendPayment(command, arguments, client, [&] {
    return WriteTransaction(arguments, client, given[0], {given.begin() + 1, given.end()});
  });
}

/// `capture`, `void`, `adjust` and `refund`.
ExitCode ChangeTransaction(const Arguments& arguments, Client& client) {
  const Words& given = arguments.positional();
  return SendPayment(kTransactionName, arguments, client, [&] {
    return WriteTransactionFollowUp(arguments, client, FollowUpRouteName(given[0]), given[1],
                                    {given.begin() + 2, given.end()});
  });
}

}  // namespace

Subcommand CreateTransactionAs(std::string_view usage) {
  return {usage,
          absl::StrCat("timeout notice force advice asset subject personal customer-pays customer-receives",
                       kWriteFlags),
          CreateTransaction,
          {Needs("notice", "timeout"), Needs("customer-receives", "customer-pays")}};
}

CliCommand TransactionCommand() {
  return {
      kTransactionName,
      kTransactionHelp,
      WithPaymentFlags(
          {{"amount", "DECIMAL", "", "a part of the total, in the asset of the first leg"},
           {"only-named", "", "", "skip the legs that you do not name"},
           {"customer-pays", "NAME,...", "",
            "declare the order: the items, and the shares that the customer pays on top"},
           {"customer-receives", "NAME,...", "", "the shares that the customer receives, such as a coupon"},
           {"only", "TRANSFER,...", "", "only these items of a declared order, with their shares"},
           {"keep", "TRANSFER,...", "", "do not refund these legs, such as a booking fee"},
           {"paid-by", "TRANSFER=ACCOUNT,...", "",
            "take the refund of these legs from another account; its class needs pays_refunds"},
           {"over-refund", "", "",
            "let a chargeback exceed what is left to refund; needs --force or --advice"},
           {"if-version", "N", "",
            "change the annotations only if this is their version; 0: only if there never were any"}}),
      kPaymentExitCodes,
      {
          CreateTransactionAs("create DEBIT,CREDIT,AMOUNT..."),
          CreateTransactionAs("hold DEBIT,CREDIT,AMOUNT..."),
          {"capture ID [TRANSFER=AMOUNT...]",
           absl::StrCat("amount only only-named keep-rest over-capture force advice asset", kWriteFlags),
           ChangeTransaction},
          {"void ID", "id code reference metadata dry-run", ChangeTransaction},
          {"adjust ID [TRANSFER=AMOUNT...]",
           "amount timeout expected-amount asset id code reference metadata dry-run", ChangeTransaction},
          {"refund|reverse ID [TRANSFER=AMOUNT...]",
           absl::StrCat("amount rest only only-named pending timeout force advice keep paid-by over-refund",
                        kWriteFlags),
           ChangeTransaction,
           {Excludes("amount", "rest"), Needs("timeout", "pending"), Needs("over-refund", "force advice"),
            Excludes("over-refund", "rest pending")}},
          {"cancel ID", "",
           +[](const Arguments& arguments, Client& client) {
             return CancelPayment(kTransactionName, arguments, client);
           }},
          {"get ID", "with-annotations",
           +[](const Arguments& arguments, Client& client) {
             return GetPayment(kTransactionName, arguments, client);
           }},
          AnnotateSubcommand(),
          ShowAnnotationsSubcommand(),
          ListTransactionsSubcommand(),
          CheckOrdersSubcommand(),
      }};
}

}  // namespace paxledger
