#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "api/wire/json.h"
#include "ops/ledgerctl/commands.h"
#include "ops/ledgerctl/json_read.h"
#include "ops/ledgerctl/listing.h"
#include "ops/ledgerctl/table.h"
#include "ops/ledgerctl/terminal.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl ledger";
constexpr absl::Duration kTimeout = absl::Seconds(60);
constexpr char kHelp[] = R"(ledgerctl ledger create [--placement together|spread] ID
ledgerctl ledger list
ledgerctl ledger balance [--accounts [--prefix TEXT]] [--at TIME] [--ledger ID]

Creates a ledger, a namespace of accounts and transactions (again: no change); lists them; or sums the accounts of one at one moment, its
trial balance, which --accounts shows account by account.

Flags:
)";
constexpr char kExitCodes[] = R"(
Exit codes: 0 done; 1 refused or not found; 2 wrong usage; 4 no data centre answers
)";

std::vector<Flag> LedgerFlags() {
  return WithConnectionFlags(
      {{"placement", "together|spread", "",
        "create: on one shard, which is the default, or over all, so that several nodes share the work"},
       {"at", "TIME", "", "balance: as 2026-01-31T00:00:00Z; else now"},
       {"accounts", "", "", "balance: a row for each account"},
       {"prefix", "TEXT", "", "balance --accounts: ids that begin so"},
       {"max", "N", "0", "list, balance --accounts: at most so many; 0: all"},
       kAllFlag});
}

std::string MoneyOf(const boost::json::object& row, std::string_view name) {
  return JsonMoney(row, name, JsonText(row, "asset"));
}

void PrintBalance(const boost::json::object& balance) {
  Say("%s at %s\n", JsonText(balance, "ledger"), JsonText(balance, "at"));
  Table table({"asset", "accounts", "debits posted", "credits posted", "debit balances", "credit balances"});
  for (const boost::json::value& row : JsonArray(balance, "data")) {
    if (!row.is_object()) continue;
    const boost::json::object& asset = row.get_object();
    table.Add({JsonText(asset, "asset"), absl::StrCat(JsonInteger(asset, "accounts")),
               MoneyOf(asset, "debits_posted"), MoneyOf(asset, "credits_posted"),
               MoneyOf(asset, "debit_balances"), MoneyOf(asset, "credit_balances")});
  }
  WriteTable(table);
}

ExitCode List(const Arguments& arguments, Client& client) {
  Table table({"ledger", "placement", "created at"});
  return ShowList(
      kName, arguments, client, {"/v1/ledgers"}, &table, [&](const boost::json::object& ledger, const auto&) {
        table.Add({JsonText(ledger, "id"), JsonText(ledger, "placement"), JsonText(ledger, "created_at")});
      });
}

ExitCode ListBalances(const Arguments& arguments, Client& client) {
  ListAddress list{LedgerPath(arguments) + "/trial-balance/accounts"};
  for (const char* name : {"at", "prefix"}) {
    if (arguments.Given(name))
      absl::StrAppend(&list.first_query, "&", name, "=", UrlEncode(arguments.Get(name)));
  }
  Table table({"account", "asset", "debits posted", "credits posted", "normal side", "balance"});
  bool titled = false;
  return ShowList(
      kName, arguments, client, list, &table,
      [&](const boost::json::object& row, const boost::json::object& page) {
        if (!std::exchange(titled, true)) Say("%s at %s\n", JsonText(page, "ledger"), JsonText(page, "at"));
        table.Add({JsonText(row, "account"), JsonText(row, "asset"), MoneyOf(row, "debits_posted"),
                   MoneyOf(row, "credits_posted"), JsonText(row, "normal_side"), MoneyOf(row, "balance")});
      });
}

/// What the words ask for; no target: they make no sense.
ClientRequest RequestOf(const Arguments& arguments) {
  const std::vector<std::string>& given = arguments.positional();
  ClientRequest request;
  request.timeout = kTimeout;
  if (given.size() == 2 && given[0] == "create") {
    request.method = HttpMethod::kPost;
    request.target = "/v1/ledgers";
    AppendJsonString(&request.body.append("{\"id\":"), given[1]);
    if (arguments.Given("placement"))
      AppendJsonString(&request.body.append(",\"placement\":"), arguments.Get("placement"));
    request.body.push_back('}');
  } else if (given.size() == 1 && given[0] == "balance") {
    request.target = absl::StrCat(LedgerPath(arguments), "/trial-balance");
    if (arguments.Given("at")) absl::StrAppend(&request.target, "?at=", UrlEncode(arguments.Get("at")));
  }
  return request;
}

ExitCode Run(const Arguments& arguments) {
  const bool list = arguments.positional() == Words{"list"};
  ClientRequest request = RequestOf(arguments);
  if (request.target.empty() && !list)
    return ReportUsage(kName, absl::InvalidArgumentError("'create ID', 'list' or 'balance' is needed"));
  absl::StatusOr<std::unique_ptr<Client>> client = Connect(arguments, 1);
  if (!client.ok()) return ReportUsage(kName, client.status());
  if (list) return List(arguments, **client);
  if (arguments.positional() == Words{"balance"} &&
      (arguments.Given("accounts") || arguments.Given("prefix")))
    return ListBalances(arguments, **client);
  const ClientAnswer answer = (*client)->Call(std::move(request));
  if (absl::Status failed = AnswerStatus(answer); !failed.ok()) return ReportFailure(kName, failed);
  if (arguments.Given("json")) {
    WriteJson(answer.body);
    return ExitCode::kOk;
  }
  const absl::StatusOr<boost::json::object> object = ParseJsonObject(answer.body);
  if (!object.ok()) return ReportFailure(kName, object.status());
  if (arguments.positional()[0] == "balance") {
    PrintBalance(*object);
  } else {
    Say("ledger %s is there\n", JsonText(*object, "id"));
  }
  return ExitCode::kOk;
}

}  // namespace

ExitCode RunLedger(const Words& words) {
  return RunCommand({kName, kHelp, LedgerFlags(), kExitCodes}, words, Run);
}

}  // namespace paxledger
