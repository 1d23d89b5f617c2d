#include <string>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_split.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/filters.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/listing.h"
#include "ops/ledgerctl/cli/table.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl balances";
constexpr char kHelp[] = R"(Sum a group of accounts.

Usage: ledgerctl balances [PATTERN] [flags]

This sums the accounts that match PATTERN, or all accounts, in one snapshot. In a pattern, * matches one segment of an id, and a final **
any number of segments. Debit and credit balances are shown apart, so that an overdraft cannot hide.
See docs/guides/chart-of-accounts.md.

Examples:
  ledgerctl balances 'seller:*:payable'
  ledgerctl balances --group-by class --on 2026-03-31
  ledgerctl balances --accounts alice,bob
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  success
  1  the request was rejected, or an account was not found
  2  the command line is wrong
  4  no node could process the request
)";

std::vector<Flag> BalancesFlags() {
  return WithConnectionFlags({
      {"group-by", "N|class", "", "a row for each distinct first N segments, or for each class of the chart"},
      {"unclassified", "", "", "only the accounts that have no class"},
      {"accounts", "ID,...", "", "show each of these accounts instead of sums"},
      {"at", "TIME", "", "the balances at this time"},
      {"on", "DATE", "", "the balances at the end of this business day"},
      {"max", "N", "1000", "show at most this many rows; 0 shows all"},
      kAllFlag,
  });
}

ExitCode ShowNamedBalances(const Arguments& arguments, Client& client) {
  std::string query = QueryOf(arguments, {"at", "on"});
  for (const absl::string_view id : absl::StrSplit(arguments.Get("accounts"), ','))
    absl::StrAppend(&query, "&account=", UrlEncode(ToStd(id)));
  const ClientAnswer answer = client.Call({.target = WithQuery(LedgerPath(arguments) + "/balances", query)});
  const absl::StatusOr<boost::json::object> page = ReadObject(answer);
  if (!page.ok()) return ReportFailure(kName, page.status());
  TextTable table({"account", "asset", "normal side", "balance", "available"});
  for (const boost::json::object& row : JsonObjects(*page, "data")) {
    const std::string asset = JsonText(row, "asset");
    const boost::json::object& balances = JsonObject(row, "balances");
    table.Add({JsonText(row, "account"), asset, JsonText(row, "normal_side"),
               JsonMoney(balances, "balance", asset), JsonMoney(balances, "available", asset)});
  }
  if (arguments.Given("json")) {
    WriteJson(answer.body);
  } else {
    WriteTable(table);
  }
  const boost::json::array& missing = JsonArray(*page, "not_found");
  if (missing.empty()) return ExitCode::kOk;
  return ReportFailure(
      kName, absl::NotFoundError("these accounts were not found: " + boost::json::serialize(missing)));
}

ExitCode ShowBalances(const Arguments& arguments, Client& client) {
  const bool has_pattern = !arguments.positional().empty();
  if (arguments.Given("accounts") && has_pattern)
    return ReportUsage(kName, absl::InvalidArgumentError("give a PATTERN or --accounts, not both"));
  if (arguments.Given("accounts")) return ShowNamedBalances(arguments, client);
  const std::string query =
      absl::StrCat(QueryOf(arguments, {"group-by", "at", "on"}),
                   arguments.Given("unclassified") ? "&unclassified=true" : "",
                   has_pattern ? "&match=" + UrlEncode(arguments.positional().front()) : "");
  const std::string all = has_pattern ? arguments.positional().front() : "**";
  TextTable table({"group", "asset", "accounts", "debit balances", "credit balances", "debits pending",
                   "credits pending"});
  return ShowList(
      kName, arguments, client,
      {.path = LedgerPath(arguments) + "/balances",
       .first_query = query,
       .server_deadline = absl::Seconds(25)},
      &table, [&](const boost::json::object& row, const auto&) {
        const std::string asset = JsonText(row, "asset");
        const std::string group = row.contains("group") ? JsonText(row, "group") : all;
        table.Add({group.empty() ? "(no class)" : group, asset,
                   Grouped(static_cast<uint64_t>(JsonInteger(row, "accounts"))),
                   JsonMoney(row, "debit_balances", asset), JsonMoney(row, "credit_balances", asset),
                   JsonMoney(row, "debits_pending", asset), JsonMoney(row, "credits_pending", asset)});
      });
}

}  // namespace

CliCommand BalancesCommand() {
  return {kName,
          kHelp,
          BalancesFlags(),
          kExitCodes,
          {{"[PATTERN]",
            kEveryFlag,
            ShowBalances,
            {kAllOrMax, Excludes("at", "on"), Excludes("accounts", "group-by unclassified max all")}}}};
}

}  // namespace paxledger
