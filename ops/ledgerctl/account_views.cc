#include "ops/ledgerctl/account_views.h"

#include <utility>

#include "absl/strings/str_cat.h"
#include "ops/ledgerctl/filters.h"
#include "ops/ledgerctl/json_read.h"
#include "ops/ledgerctl/listing.h"
#include "ops/ledgerctl/table.h"
#include "ops/ledgerctl/terminal.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl account";

std::string PathOf(const Arguments& arguments, const std::string& account) {
  return absl::StrCat(LedgerPath(arguments), "/accounts/", UrlEncode(account));
}

void PrintBalances(const boost::json::object& answer) {
  Say("%s %s\n", JsonText(answer, "account"), MomentInWords(answer));
  const std::string asset = JsonText(answer, "asset");
  const boost::json::object& balances = JsonObject(answer, "balances");
  Table table({"asset", asset});
  for (const char* name :
       {"debits_posted", "credits_posted", "debits_pending", "credits_pending", "balance", "available"}) {
    if (balances.contains(name)) table.Add({name, JsonMoney(balances, name, asset)});
  }
  WriteTable(table);
}

/// With its ledger, where that is another.
std::string NameOf(const boost::json::object& hold, std::string_view ledger, std::string_view id) {
  const std::string other = JsonText(hold, ledger);
  return absl::StrCat(other, other.empty() ? "" : "/", JsonText(hold, id));
}

}  // namespace

std::string MomentInWords(const boost::json::object& balance) {
  if (JsonText(balance, "on").empty()) return "at " + JsonText(balance, "at");
  return absl::StrCat(
      "at the end of ", JsonText(balance, "on"),
      JsonTrue(balance, "final") ? ": closed, and final" : ", as booked until " + JsonText(balance, "at"));
}

ExitCode PrintAccountBalance(const Arguments& arguments, Client& client, const std::string& account) {
  const std::string query = QueryOf(arguments, {"at", "on"});
  const ClientAnswer answer =
      client.Call({.target = absl::StrCat(PathOf(arguments, account), "/balance",
                                          query.empty() ? "" : "?" + query.substr(1))});
  const absl::StatusOr<boost::json::object> balance = ReadObject(answer);
  if (!balance.ok()) return ReportFailure(kName, balance.status());
  if (arguments.Given("json")) {
    WriteJson(answer.body);
  } else {
    PrintBalances(*balance);
  }
  return ExitCode::kOk;
}

ExitCode PrintHolds(const Arguments& arguments, Client& client, const std::string& account) {
  ListAddress list{PathOf(arguments, account) + "/holds"};
  bool titled = arguments.Given("json");
  list.on_page = [&](const boost::json::object& page) {
    if (std::exchange(titled, true)) return;
    PrintBalances(page);
    Say("\n");
  };
  Table table({"hold", "side", "counterpart", "amount", "remaining", "expires at"});
  return ShowList(
      kName, arguments, client, list, &table,
      [&](const boost::json::object& hold, const boost::json::object& page) {
        const std::string asset = JsonText(page, "asset");
        table.Add({NameOf(hold, "ledger", "id"), JsonText(hold, "side"),
                   NameOf(hold, "counterpart_ledger", "counterpart"), JsonMoney(hold, "amount", asset),
                   JsonMoney(hold, "remaining_amount", asset), JsonText(hold, "expires_at")});
      });
}

}  // namespace paxledger
