#include <utility>

#include "absl/strings/str_cat.h"
#include "api/client/requests.h"
#include "api/wire/fields.h"
#include "base/bytes.h"
#include "base/decimal.h"
#include "ops/ledgerctl/change_words.h"
#include "ops/ledgerctl/commands.h"
#include "ops/ledgerctl/json_read.h"
#include "ops/ledgerctl/listing.h"
#include "ops/ledgerctl/postings_command.h"
#include "ops/ledgerctl/table.h"
#include "ops/ledgerctl/terminal.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl account";
constexpr absl::Duration kTimeout = absl::Seconds(15);
constexpr char kHelp[] = R"(ledgerctl account open ID --asset CODE/SCALE [flags]
ledgerctl account get ID [flags]
ledgerctl account list [flags]
ledgerctl account statement ID [flags]
ledgerctl account limit ID [RULE] [--overdraft DECIMAL]
ledgerctl account freeze|unfreeze|close|reopen ID
ledgerctl account metadata ID NAME=TEXT... | NAME=... | JSON

Opens an account (again: no change), shows one with its balances, lists them in order of id, prints the statement of one (also called
postings), or changes one and shows it as it is then. In metadata, NAME=TEXT sets a member and NAME= removes it; the others stay.

Flags:
)";
constexpr char kExitCodes[] = R"(
Exit codes: 0 done; 1 refused or not found; 2 wrong usage; 3 not known whether it was changed: the same again is harmless;
            4 no data centre answers
)";

std::vector<Flag> AccountFlags() {
  return WithConnectionFlags({
      {"asset", "CODE/SCALE", "", "open: as USD/2; needed"},
      {"limit", "RULE", "none",
       "open: none, debits_must_not_exceed_credits or credits_must_not_exceed_debits"},
      {"overdraft", "DECIMAL", "", "limit: how far the account may go beyond it, as 50.00"},
      {"side", "SIDE", "both", "freeze: debits, credits or both"},
      {"if-version", "N", "",
       "limit, freeze, ...: only if the account still has this version, as `get` shows it"},
      {"normal-side", "SIDE", "credit", "open: credit or debit"},
      {"prefix", "TEXT", "", "list: ids that begin so"},
      {"max", "N", "100", "list, statement: at most so many; 0: all"},
      kAllFlag,
      {"from", "TIME", "", "statement: committed at this time (RFC 3339, UTC) or later"},
      {"until", "TIME", "", "statement: committed at this time or before"},
      {"newest-first", "", "", "statement: the newest line first"},
      {"dry-run", "", "", "open, limit, freeze, ...: show what would happen, and change nothing"},
      {"local", "", "", "get, list, statement: from one data centre alone, perhaps not up to date"},
  });
}

std::string Signed(const boost::json::object& account, std::string_view name) {
  return JsonMoney(JsonObject(account, "balances"), name, JsonText(account, "asset"));
}

std::string StatusOf(const boost::json::object& account) {
  const bool overdrawn = JsonAmount(JsonObject(account, "balances"), "overdraft_used") > 0;
  return JsonText(account, "status") + (overdrawn ? ", overdrawn" : "");
}

void PrintAccount(const boost::json::object& account) {
  const absl::StatusOr<uint32_t> scale = AssetScale(JsonText(account, "asset"));
  const boost::json::object& balances = JsonObject(account, "balances");
  Table table({"account", JsonText(account, "id")});
  for (const char* name : {"asset", "normal_side", "limit", "frozen"}) {
    table.Add({name, JsonText(account, name)});
  }
  table.Add({"status", StatusOf(account)});
  for (const char* name : {"debits_posted", "credits_posted", "debits_pending", "credits_pending"}) {
    table.Add({name, FormatDecimal(JsonAmount(balances, name), scale.ok() ? *scale : 0)});
  }
  table.Add({"balance", Signed(account, "balance")});
  table.Add({"available", Signed(account, "available")});
  if (balances.contains("overdraft_used")) {
    table.Add({"overdraft", JsonMoney(account, "overdraft", JsonText(account, "asset"))});
    for (const char* name : {"overdraft_used", "overdraft_left"}) table.Add({name, Signed(account, name)});
  }
  if (const boost::json::object& metadata = JsonObject(account, "metadata"); !metadata.empty())
    table.Add({"metadata", boost::json::serialize(metadata)});
  table.Add({"version", std::to_string(JsonInteger(account, "version"))});
  table.Add({"opened", JsonText(account, "created_at")});
  WriteTable(table);
}

ExitCode PrintAnswer(const Arguments& arguments, const ClientAnswer& answer) {
  if (absl::IsDeadlineExceeded(answer.failure)) {
    ReportFailure(kName, answer.failure);
    Complain("%s: the outcome is not known yet: run the same command again\n", kName);
    return ExitCode::kUnfinished;
  }
  if (const absl::Status status = AnswerStatus(answer); !status.ok()) return ReportFailure(kName, status);
  if (arguments.Given("json")) {
    WriteJson(answer.body);
    return ExitCode::kOk;
  }
  const absl::StatusOr<boost::json::object> account = ParseJsonObject(answer.body);
  if (!account.ok()) return ReportFailure(kName, account.status());
  if (JsonTrue(*account, "dry_run")) Say("dry run: nothing was changed\n");
  PrintAccount(*account);
  return ExitCode::kOk;
}

std::string WritePath(const Arguments& arguments, std::string_view path) {
  return absl::StrCat(LedgerPath(arguments), ToAbsl(path), arguments.Given("dry-run") ? "?dry_run=true" : "");
}

ExitCode Open(const Arguments& arguments, Client& client, const std::string& id) {
  if (const absl::StatusOr<uint32_t> scale = AssetScale(arguments.Get("asset")); !scale.ok()) {
    return ReportUsage(kName,
                       absl::InvalidArgumentError(absl::StrCat("--asset: ", scale.status().message())));
  }
  std::string body;
  AppendAccountJson(&body, {.id = id,
                            .asset = arguments.Get("asset"),
                            .limit = arguments.Get("limit"),
                            .normal_side = arguments.Get("normal-side")});
  return PrintAnswer(arguments, client.Call({.method = HttpMethod::kPost,
                                             .target = WritePath(arguments, "/accounts"),
                                             .body = std::move(body),
                                             .timeout = kTimeout}));
}

ExitCode Get(const Arguments& arguments, Client& client, const std::string& id) {
  std::string target = absl::StrCat(LedgerPath(arguments), "/accounts/", UrlEncode(id));
  if (arguments.Given("local")) target += "?consistency=local";
  return PrintAnswer(arguments, client.Call({.target = std::move(target), .timeout = kTimeout}));
}

/// An amount of the account as people write it, in minor units.
absl::StatusOr<std::string> MinorUnits(const Arguments& arguments, Client& client, const std::string& id,
                                       const std::string& decimal) {
  const absl::StatusOr<boost::json::object> account = ReadObject(client.Call(
      {.target = absl::StrCat(LedgerPath(arguments), "/accounts/", UrlEncode(id)), .timeout = kTimeout}));
  if (!account.ok()) return account.status();
  const absl::StatusOr<uint32_t> scale = AssetScale(JsonText(*account, "asset"));
  if (!scale.ok()) return scale.status();
  const absl::StatusOr<Amount> amount = ParseDecimal(decimal, *scale);
  if (!amount.ok()) return amount.status();
  std::string units;
  AppendAmount(&units, *amount);
  return units;
}

/// `given`: verb, id and what follows them.
ExitCode Change(const Arguments& arguments, Client& client, const std::vector<std::string>& given) {
  AccountVerb verb{given[0], {given.begin() + 2, given.end()}, arguments.Get("side"), ""};
  if (verb.name == "limit" && arguments.Given("overdraft")) {
    absl::StatusOr<std::string> units = MinorUnits(arguments, client, given[1], arguments.Get("overdraft"));
    if (absl::IsInvalidArgument(units.status())) return ReportUsage(kName, units.status());
    if (!units.ok()) return ReportFailure(kName, units.status());
    verb.overdraft = *std::move(units);
  }
  absl::StatusOr<std::string> body = AccountChangeJson(verb);
  if (!body.ok()) return ReportUsage(kName, body.status());
  ClientRequest request{.method = HttpMethod::kPatch,
                        .target = WritePath(arguments, "/accounts/" + UrlEncode(given[1])),
                        .body = *std::move(body),
                        .timeout = kTimeout};
  if (arguments.Given("if-version")) {
    const absl::StatusOr<uint64_t> version = arguments.GetNumber("if-version", 1, UINT64_MAX);
    if (!version.ok()) return ReportUsage(kName, version.status());
    request.if_match = absl::StrCat("\"", *version, "\"");
  }
  return PrintAnswer(arguments, client.Call(std::move(request)));
}

ExitCode List(const Arguments& arguments, Client& client) {
  Table table({"account", "asset", "limit", "status", "balance"});
  const ListAddress list{LedgerPath(arguments) + "/accounts", "&prefix=" + UrlEncode(arguments.Get("prefix")),
                         arguments.Given("local") ? "&consistency=local" : ""};
  return ShowList(kName, arguments, client, list, &table,
                  [&](const boost::json::object& account, const auto&) {
                    table.Add({JsonText(account, "id"), JsonText(account, "asset"),
                               JsonText(account, "limit"), StatusOf(account), Signed(account, "balance")});
                  });
}

ExitCode Run(const Arguments& arguments) {
  const std::vector<std::string>& given = arguments.positional();
  const std::string verb = given.empty() ? "" : given[0];
  const bool statement = verb == "statement" || verb == "postings";
  const bool one = verb == "open" || verb == "get" || statement;
  const bool sound = verb == "list" ? given.size() == 1
                     : one          ? given.size() == 2
                                    : ChangesAccount(verb) && given.size() >= 2;
  if (!sound) {
    return ReportUsage(kName,
                       absl::InvalidArgumentError(
                           "'list', or 'open', 'get', 'statement', 'limit', 'freeze', 'unfreeze', 'close', "
                           "'reopen' or 'metadata' with an ID is needed"));
  }
  absl::StatusOr<std::unique_ptr<Client>> client = Connect(arguments, 1);
  if (!client.ok()) return ReportUsage(kName, client.status());
  if (verb == "open") return Open(arguments, **client, given[1]);
  if (verb == "get") return Get(arguments, **client, given[1]);
  if (statement) return PrintPostings(arguments, **client, given[1]);
  if (verb == "list") return List(arguments, **client);
  return Change(arguments, **client, given);
}

}  // namespace

ExitCode RunAccount(const Words& words) {
  return RunCommand({kName, kHelp, AccountFlags(), kExitCodes}, words, Run);
}

}  // namespace paxledger
