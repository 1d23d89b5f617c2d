#include "ops/ledgerctl/payments/order_check.h"

#include <set>
#include <string>
#include <vector>

#include "absl/strings/str_cat.h"
#include "ops/ledgerctl/cli/filters.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/listing.h"
#include "ops/ledgerctl/cli/table.h"
#include "ops/ledgerctl/cli/terminal.h"
#include "ops/ledgerctl/payments/payment_calls.h"
#include "ops/ledgerctl/payments/payment_lists.h"

namespace paxledger {
namespace {

/// The order that a transaction of this ledger follows. Empty if that has one leg or is declared, and so cannot have broken a guard.
std::string OrderToCheck(const boost::json::object& transaction, const std::string& ledger) {
  if (JsonText(transaction, "ledger") != ledger) return "";
  for (const boost::json::object& transfer : JsonObjects(transaction, "transfers")) {
    const std::string leg = JsonText(JsonObject(transfer, "original"), "id");
    if (const size_t end = leg.find('~'); end != std::string::npos && !transfer.contains("customer"))
      return leg.substr(0, end);
  }
  return "";
}

/// Errors: also kFailedPrecondition  the response does not list what followed the order
absl::StatusOr<std::vector<boost::json::object>> ReadWarnings(const Arguments& arguments, Client& client,
                                                              const std::string& id) {
  const absl::StatusOr<boost::json::object> order = ReadObject(
      client.Call({.target = absl::StrCat(LedgerPath(arguments), "/transactions/", UrlEncode(id))}));
  if (!order.ok()) return order.status();
  if (!order->contains("related"))
    return absl::FailedPreconditionError(
        absl::StrCat(id,
                     " could not be checked: the ledger's index is being built, or the order has too many "
                     "captures and refunds"));
  std::vector<boost::json::object> warned = JsonObjects(*order, "related");
  std::erase_if(warned, [](const boost::json::object& one) { return !one.contains("warning"); });
  for (boost::json::object& one : warned) one["order"] = id;
  return warned;
}

ExitCode CheckOrders(const Arguments& arguments, Client& client) {
  TextTable table({"committed at", "order", "request", "amount", "asset", "warning"});
  size_t warnings = 0;
  absl::Status unchecked;
  std::set<std::string> checked;
  const absl::StatusOr<bool> walked = WalkList(
      client, {LedgerPath(arguments) + "/events", "", QueryOf(arguments, {"account"})}, UINT64_MAX,
      [&](const boost::json::object& event, const auto&) {
        const std::string order = OrderToCheck(JsonObject(event, "transaction"), arguments.Get("ledger"));
        if (order.empty() || !checked.insert(order).second) return;
        const absl::StatusOr<std::vector<boost::json::object>> warned =
            ReadWarnings(arguments, client, order);
        unchecked.Update(warned.status());
        for (const boost::json::object& one : warned.value_or(std::vector<boost::json::object>())) {
          ++warnings;
          if (arguments.Given("json")) WriteJson(ExactJsonText(one));
          table.Add({JsonText(one, "committed_at"), JsonText(one, "order"), JsonText(one, "id"),
                     DecimalAmount(one, "amount"), JsonText(one, "asset"), JsonText(one, "warning")});
        }
      });
  if (!arguments.Given("json") && warnings != 0) WriteTable(table);
  unchecked.Update(walked.status());
  if (!unchecked.ok()) return ReportFailure(kTransactionName, unchecked);
  if (!arguments.Given("json") && warnings == 0)
    Say("No capture or refund breaks a guard. Only the ledger %s was checked.\n", arguments.Get("ledger"));
  return warnings == 0 ? ExitCode::kOk : ExitCode::kDifference;
}

}  // namespace

Subcommand CheckOrdersSubcommand() { return {"check", "account", CheckOrders}; }

}  // namespace paxledger
