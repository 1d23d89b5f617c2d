#include <string>

#include "absl/strings/str_cat.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/personal.h"
#include "ops/ledgerctl/cli/terminal.h"
#include "ops/ledgerctl/payments/payment_calls.h"
#include "ops/ledgerctl/payments/payment_lists.h"

namespace paxledger {
namespace {

constexpr char kHelp[] = R"(Create, hold, adjust, capture, void, refund, settle and find transfers.

Usage: ledgerctl transfer COMMAND [flags]

These older forms still work: `post` (create), `post ID` (capture), `reverse` (refund) and `transaction` (ledgerctl transaction create).
See docs/guides/payments.md.
)";

std::vector<Flag> TransferFlags() {
  return WithPaymentFlags({
      {"debit", "ID", "", "the account that pays (required)"},
      {"credit", "ID", "", "the account that is paid (required)"},
      {"amount", "DECIMAL", "", "the amount, such as 10.50 (required)"},
      {"up-to", "", "", "move as much as the limits of both accounts allow, up to --amount"},
      {"min-balance", "DECIMAL", "",
       "leave at least this much available in the debit account; needs --up-to"},
      {"execute-on", "DATE", "",
       "schedule it for this business day; a declined attempt is retried every hour"},
      {"retry-until", "DATE", "", "the last day for those retries (default: the day of --execute-on)"},
      {"until", "TIME", "", "the cut-off: pay the lines that were committed up to this time (required)"},
      {"reserve-rate", "N/D", "", "withhold this part of the recent credits, such as 10/100"},
      {"reserve-days", "N", "", "how many days of credits before --until the reserve covers"},
      {"customer-pays", "NAME,...", "",
       "declare the order: the items, and the shares that the customer pays on top"},
      {"customer-receives", "NAME,...", "", "the shares that the customer receives, such as a coupon"},
      {"reserve-of-net", "", "", "subtract the debits of those days from the credits first"},
      {"min-amount", "DECIMAL", "", "pay nothing rather than less than this, after the fee"},
      {"fee-account", "ID", "", "deduct a fee from the payout, and credit it to this account"},
      {"fee-rate", "N/D", "", "the fee's part of what can be paid, such as 1/100"},
      {"fee-fixed", "DECIMAL", "", "the fee's fixed part"},
  });
}

/// `create`, `hold` and `settle`.
ExitCode Pay(const Arguments& arguments, Client& client) {
  for (const char* name : {"execute-on", "retry-until"}) {
    if (arguments.Given(name) && arguments.Get(name).empty())
      return ReportUsage(kTransferName, absl::InvalidArgumentError(absl::StrCat("--", name, " is empty")));
  }
  if (const absl::Status personal = CheckPersonal(arguments); !personal.ok())
    return ReportUsage(kTransferName, personal);
  return SendPayment(kTransferName, arguments, client,
                     [&] { return WritePayment(arguments, client, arguments.positional()[0]); });
}

/// `capture`, `void`, `adjust` and `refund`.
ExitCode Resolve(const Arguments& arguments, Client& client) {
  const Words& given = arguments.positional();
  return SendPayment(kTransferName, arguments, client,
                     [&] { return WriteFollowUp(arguments, client, FollowUpRouteName(given[0]), given[1]); });
}

ExitCode GetPersonal(const Arguments& arguments, Client& client) {
  return PrintPersonal(kTransferName, arguments, client, "transfers", arguments.positional()[1]);
}

Subcommand CreateTransferAs(std::string_view usage) {
  return {
      usage,
      absl::StrCat(
          "debit credit amount up-to min-balance force advice execute-on retry-until asset subject personal",
          kWriteFlags),
      Pay,
      {Needs("retry-until", "execute-on"), Needs("min-balance", "up-to"),
       Excludes("execute-on", "up-to date"), Excludes("force advice", "up-to execute-on")}};
}

Subcommand CaptureAs(std::string_view usage) {
  return {usage,
          absl::StrCat("amount keep-rest over-capture force advice asset", kWriteFlags),
          Resolve,
          {Needs("keep-rest over-capture advice asset", "amount")}};
}

}  // namespace

CliCommand TransferCommand() {
  return {
      kTransferName,
      kHelp,
      TransferFlags(),
      kPaymentExitCodes,
      {
          CreateTransferAs("create"),
          {"hold",
           absl::StrCat(
               "debit credit amount up-to min-balance force advice timeout notice asset subject personal",
               kWriteFlags),
           Pay,
           {Needs("notice", "timeout"), Needs("min-balance", "up-to"), Excludes("force advice", "up-to")}},
          {"settle",
           absl::StrCat("debit credit amount until reserve-rate reserve-days reserve-of-net min-amount "
                        "fee-account fee-rate fee-fixed pending asset subject personal",
                        kWriteFlags),
           Pay,
           {Needs("reserve-rate", "reserve-days"), Needs("reserve-days", "reserve-rate"),
            Needs("reserve-of-net", "reserve-rate"), Needs("fee-account", "fee-rate fee-fixed"),
            Needs("fee-rate", "fee-account"), Needs("fee-fixed", "fee-account")}},
          {"adjust ID",
           "amount timeout expected-amount asset id code reference metadata dry-run",
           Resolve,
           {Needs("asset", "amount expected-amount")}},
          CaptureAs("capture ID"),
          {"void ID", "id code reference metadata dry-run", Resolve},
          {"refund|reverse ID",
           absl::StrCat("amount rest pending timeout force advice asset", kWriteFlags),
           Resolve,
           {Excludes("amount pending", "rest"), Needs("asset", "amount rest"), Needs("timeout", "pending")}},
          {"cancel ID", "",
           +[](const Arguments& arguments, Client& client) {
             return CancelPayment(kTransferName, arguments, client);
           }},
          {"get ID", "with-annotations",
           +[](const Arguments& arguments, Client& client) {
             return GetPayment(kTransferName, arguments, client);
           }},
          {"personal ID", "", GetPersonal},
          ListTransfersSubcommand(),
          Legacy(CreateTransferAs("post")),
          Legacy(CaptureAs("post ID")),
          Legacy(CreateTransactionAs("transaction DEBIT,CREDIT,AMOUNT...")),
      }};
}

}  // namespace paxledger
