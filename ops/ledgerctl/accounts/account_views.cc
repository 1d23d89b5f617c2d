#include "ops/ledgerctl/accounts/account_views.h"

#include <utility>

#include "absl/strings/str_cat.h"
#include "ops/ledgerctl/cli/consistency.h"
#include "ops/ledgerctl/cli/filters.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/listing.h"
#include "ops/ledgerctl/cli/qualified_id.h"
#include "ops/ledgerctl/cli/table.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl account";

std::string PathOf(const Arguments& arguments) {
  return absl::StrCat(LedgerPath(arguments), "/accounts/", UrlEncode(arguments.positional()[1]));
}

void PrintBalances(const boost::json::object& answer) {
  Say("%s %s\n", JsonText(answer, "account"), MomentInWords(answer));
  const std::string asset = JsonText(answer, "asset");
  const boost::json::object& balances = JsonObject(answer, "balances");
  TextTable table({"asset", asset});
  for (const char* name :
       {"debits_posted", "credits_posted", "debits_pending", "credits_pending", "balance", "available"}) {
    if (balances.contains(name)) table.Add({name, JsonMoney(balances, name, asset)});
  }
  WriteTable(table);
}

}  // namespace

std::string MomentInWords(const boost::json::object& balance) {
  if (JsonText(balance, "on").empty()) return "at " + JsonText(balance, "at");
  return absl::StrCat("at the end of ", JsonText(balance, "on"),
                      JsonTrue(balance, "final") ? ": final, because the day is closed"
                                                 : ": not final, as booked until " + JsonText(balance, "at"));
}

ExitCode PrintAccountBalance(const Arguments& arguments, Client& client) {
  const ClientAnswer answer =
      CallRead(client, {.target = WithQuery(PathOf(arguments) + "/balance",
                                            QueryOf(arguments, {"at", "on"}) + ConsistencyQuery(arguments))});
  const absl::StatusOr<boost::json::object> balance = ReadObject(answer);
  if (!balance.ok()) return ReportFailure(kName, balance.status());
  if (arguments.Given("json")) {
    WriteJson(answer.body);
  } else {
    PrintBalances(*balance);
  }
  return ExitCode::kOk;
}

ExitCode PrintHolds(const Arguments& arguments, Client& client) {
  ListAddress list{PathOf(arguments) + "/holds"};
  bool titled = arguments.Given("json");
  list.on_page = [&](const boost::json::object& page) {
    if (std::exchange(titled, true)) return;
    PrintBalances(page);
    Say("\n");
  };
  TextTable table({"hold", "side", "counterpart", "amount", "remaining", "expires at"});
  return ShowList(
      kName, arguments, client, list, &table,
      [&](const boost::json::object& hold, const boost::json::object& page) {
        const std::string asset = JsonText(page, "asset");
        const QualifiedIds ids(hold, arguments.Get("ledger"));
        table.Add({ids.Id("id"), JsonText(hold, "side"), ids.Counterpart(), JsonMoney(hold, "amount", asset),
                   JsonMoney(hold, "remaining_amount", asset), JsonText(hold, "expires_at")});
      });
}

}  // namespace paxledger
