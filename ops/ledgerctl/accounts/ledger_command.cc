#include <string>
#include <utility>
#include <vector>

#include "absl/functional/function_ref.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "absl/strings/str_split.h"
#include "absl/strings/strip.h"
#include "absl/time/clock.h"
#include "base/limits.h"
#include "ops/ledgerctl/accounts/account_views.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/filters.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/listing.h"
#include "ops/ledgerctl/cli/metadata_flag.h"
#include "ops/ledgerctl/cli/table.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl ledger";
constexpr absl::Duration kTimeout = absl::Seconds(60);
constexpr char kHelp[] = R"(Create, configure, suspend and delete ledgers, and show trial balances.

Usage: ledgerctl ledger COMMAND [flags]

A ledger is a namespace of accounts and transfers. See docs/guides/ledgers.md.
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  success
  1  the request was declined or rejected, or the item was not found
  2  the command line is wrong
  3  the outcome is not known: run the same command again
  4  no node could process the request
)";

std::vector<Flag> LedgerFlags() {
  return WithConnectionFlags(
      {{"placement", "together|spread", "", "use one shard or all shards (default: together)"},
       {"shard", "NUMBER", "", "the shard that stores it, counted from 0 (default: the least loaded)"},
       {"sandbox", "", "", "create a test ledger without real money; ID must start with sandbox-"},
       {"time-zone", "NAME", "", "the time zone of its business days, such as Europe/Berlin"},
       {"day-ends", "HH:MM", "",
        "the cut-off time of a business day; a time before 12:00 is on the next calendar day"},
       {"search", "WHAT,...", "",
        "the indexes to keep: any of reference, amount, refused and metadata.NAME, or none"},
       kMetadataFlag,
       {"on", "DATE", "", "the balances at the end of this business day, such as 2026-03-31"},
       {"at", "TIME", "", "the balances at this time, such as 2026-03-31T12:00:00Z (default: now)"},
       {"accounts", "", "", "show one row for each account"},
       {"prefix", "TEXT", "", "show one row for each account whose id starts with this text"},
       {"reason", "TEXT", "", "why, for other operators"},
       {"no-wait", "", "", "do not wait until the suspension is confirmed"},
       {"force", "", "", "skip the checks that the help of the command describes"},
       {"dry-run", "", "", "only check whether it is possible"},
       {"max", "N", "0", "show at most this many; 0 shows all"},
       kAllFlag});
}

std::string MoneyOf(const boost::json::object& row, std::string_view name) {
  return JsonMoney(row, name, JsonText(row, "asset"));
}

void PrintBalance(const boost::json::object& balance) {
  Say("%s %s\n", JsonText(balance, "ledger"), MomentInWords(balance));
  TextTable table(
      {"asset", "accounts", "debits posted", "credits posted", "debit balances", "credit balances"});
  for (const boost::json::value& row : JsonArray(balance, "data")) {
    if (!row.is_object()) continue;
    const boost::json::object& asset = row.get_object();
    table.Add({JsonText(asset, "asset"), absl::StrCat(JsonInteger(asset, "accounts")),
               MoneyOf(asset, "debits_posted"), MoneyOf(asset, "credits_posted"),
               MoneyOf(asset, "debit_balances"), MoneyOf(asset, "credit_balances")});
  }
  WriteTable(table);
}

/// Empty for a spread ledger, and from a node of an older release.
std::string ShardText(const boost::json::object& ledger) {
  return ledger.contains("shard") ? absl::StrCat(JsonInteger(ledger, "shard")) : "";
}

ExitCode List(const Arguments& arguments, Client& client) {
  TextTable table({"ledger", "placement", "shard", "created at", "status"});
  return ShowList(
      kName, arguments, client, {"/v1/ledgers"}, &table, [&](const boost::json::object& ledger, const auto&) {
        const std::string placement = JsonTrue(ledger, "sandbox") ? "sandbox" : JsonText(ledger, "placement");
        table.Add({JsonText(ledger, "id"), placement, ShardText(ledger), JsonText(ledger, "created_at"),
                   JsonText(ledger, "status")});
      });
}

ExitCode ListBalances(const Arguments& arguments, Client& client) {
  const ListAddress list{LedgerPath(arguments) + "/trial-balance/accounts",
                         QueryOf(arguments, {"at", "on", "prefix"})};
  TextTable table({"account", "asset", "debits posted", "credits posted", "normal side", "balance"});
  bool titled = false;
  return ShowList(
      kName, arguments, client, list, &table,
      [&](const boost::json::object& row, const boost::json::object& page) {
        if (!std::exchange(titled, true)) Say("%s %s\n", JsonText(page, "ledger"), MomentInWords(page));
        table.Add({JsonText(row, "account"), JsonText(row, "asset"), MoneyOf(row, "debits_posted"),
                   MoneyOf(row, "credits_posted"), JsonText(row, "normal_side"), MoneyOf(row, "balance")});
      });
}

/// Errors: kInvalidArgument
absl::StatusOr<boost::json::value> SearchOf(const std::string& text) {
  if (text == "none") return boost::json::value(nullptr);
  boost::json::object search{{"reference", false}, {"amount", false}, {"refused", false}};
  boost::json::array names;
  for (absl::string_view word : absl::StrSplit(text, ',')) {
    if (absl::ConsumePrefix(&word, "metadata.")) {
      names.emplace_back(ToStd(word));
    } else if (search.contains(ToStd(word))) {
      search[ToStd(word)] = true;
    } else {
      return absl::InvalidArgumentError(absl::StrCat(
          "--search: '", word, "' is not an index; use reference, amount, refused or metadata.NAME"));
    }
  }
  search["metadata"] = std::move(names);
  return boost::json::value(std::move(search));
}

/// What the flags say of a ledger's rules.
absl::StatusOr<boost::json::object> RulesOf(const Arguments& arguments) {
  boost::json::object rules;
  if (arguments.Given("time-zone")) rules["time_zone"] = arguments.Get("time-zone");
  if (arguments.Given("day-ends")) rules["day_ends"] = arguments.Get("day-ends");
  if (!arguments.Given("search")) return rules;
  absl::StatusOr<boost::json::value> search = SearchOf(arguments.Get("search"));
  if (!search.ok()) return search.status();
  rules["search"] = *std::move(search);
  return rules;
}

void PrintLedger(const boost::json::object& ledger) {
  TextTable table({"ledger", JsonText(ledger, "id")});
  if (JsonTrue(ledger, "sandbox"))
    table.Add({"sandbox", absl::StrCat("no real money; generation ", JsonInteger(ledger, "generation"))});
  if (const std::string shard = ShardText(ledger); !shard.empty()) table.Add({"shard", shard});
  for (const char* name : {"status", "placement", "created_at", "time_zone", "day_ends", "closed_through"}) {
    if (const std::string text = JsonText(ledger, name); !text.empty()) table.Add({name, text});
  }
  const boost::json::object& search = JsonObject(ledger, "search");
  std::vector<std::string> words;
  for (const char* name : {"reference", "amount", "refused"}) {
    if (JsonTrue(search, name)) words.emplace_back(name);
  }
  for (const boost::json::value& name : JsonArray(search, "metadata")) {
    if (name.is_string()) words.push_back("metadata." + std::string(name.get_string()));
  }
  table.Add({"search", words.empty() ? "none" : absl::StrJoin(words, ",")});
  WriteTable(table);
}

/// The ledger that the command line names, as its argument or with --ledger.
std::string PathOf(const Arguments& arguments) {
  const Words& given = arguments.positional();
  return given.size() == 2 ? "/v1/ledgers/" + UrlEncode(given[1]) : LedgerPath(arguments);
}

/// `print`: for people.
ExitCode Send(const Arguments& arguments, Client& client, ClientRequest request,
              absl::FunctionRef<void(const boost::json::object&)> print) {
  request.timeout = kTimeout;
  const ClientAnswer answer = client.Call(std::move(request));
  const absl::StatusOr<boost::json::object> object = ReadObject(answer);
  if (!object.ok()) return ReportFailure(kName, object.status());
  arguments.Given("json") ? WriteJson(answer.body) : print(*object);
  return ExitCode::kOk;
}

ExitCode Create(const Arguments& arguments, Client& client) {
  absl::StatusOr<boost::json::object> body = RulesOf(arguments);
  if (!body.ok()) return ReportUsage(kName, body.status());
  const absl::StatusOr<std::string> metadata = MetadataToWrite(arguments);
  if (!metadata.ok()) return ReportUsage(kName, metadata.status());
  (*body)["id"] = arguments.positional()[1];
  if (arguments.Given("placement")) (*body)["placement"] = arguments.Get("placement");
  if (arguments.Given("shard")) {
    const absl::StatusOr<uint64_t> shard = arguments.GetNumber("shard", 0, limits::kShardsMax - 1);
    if (!shard.ok()) return ReportUsage(kName, shard.status());
    (*body)["shard"] = *shard;
  }
  if (arguments.Given("sandbox")) (*body)["sandbox"] = true;
  return Send(arguments, client,
              {.method = HttpMethod::kPost,
               .target = "/v1/ledgers",
               .body = WithMetadata(boost::json::serialize(*body), *metadata)},
              [](const boost::json::object& ledger) {
                const std::string shard = ShardText(ledger);
                Say("ledger %s is ready%s\n", JsonText(ledger, "id"),
                    shard.empty() ? "" : " on shard " + shard);
                if (ledger.contains("time_zone")) PrintLedger(ledger);
              });
}

ExitCode ShowLedger(const Arguments& arguments, Client& client) {
  return Send(arguments, client, {.target = PathOf(arguments)}, PrintLedger);
}

ExitCode Set(const Arguments& arguments, Client& client) {
  const absl::StatusOr<boost::json::object> rules = RulesOf(arguments);
  if (!rules.ok()) return ReportUsage(kName, rules.status());
  if (rules->empty())
    return ReportUsage(kName, absl::InvalidArgumentError("'set' needs --time-zone, --day-ends or --search"));
  return Send(
      arguments, client,
      {.method = HttpMethod::kPatch, .target = PathOf(arguments), .body = boost::json::serialize(*rules)},
      PrintLedger);
}

/// It names the books that it means, so that sending it again does not empty the next ones.
ExitCode Empty(const Arguments& arguments, Client& client) {
  const std::string& id = arguments.positional()[1];
  const absl::StatusOr<boost::json::object> ledger =
      ReadObject(client.Call({.target = PathOf(arguments), .timeout = kTimeout}));
  if (!ledger.ok()) return ReportFailure(kName, ledger.status());
  if (!ledger->contains("generation"))
    return ReportFailure(kName, absl::FailedPreconditionError(absl::StrCat(
                                    "ledger ", id, " is not a sandbox, so it cannot be emptied")));
  return Send(arguments, client,
              {.method = HttpMethod::kPost,
               .target = PathOf(arguments) + "/empty",
               .body = absl::StrCat(R"({"generation":)", JsonInteger(*ledger, "generation"), "}")},
              [&](const boost::json::object&) { Say("emptied %s\n", id); });
}

std::string WaitingFor(const boost::json::object& status) {
  std::vector<std::string> nodes;
  for (const boost::json::value& node : JsonArray(status, "waiting_for")) {
    if (node.is_string()) nodes.emplace_back(node.get_string());
  }
  return absl::StrJoin(nodes, ", ");
}

void PrintLedgerStatus(const boost::json::object& status) {
  if (JsonTrue(status, "dry_run")) Say("dry run: nothing was changed\n");
  TextTable table({"ledger", JsonText(status, "ledger")});
  for (const char* name :
       {"status", "reason", "changed_at", "changed_by", "copy_of", "allowed_caller", "erase_at"}) {
    if (const std::string text = JsonText(status, name); !text.empty()) table.Add({name, text});
  }
  if (status.contains("erased")) table.Add({"erased", JsonTrue(status, "erased") ? "yes" : "no"});
  if (const std::string nodes = WaitingFor(status); !nodes.empty()) table.Add({"waiting_for", nodes});
  WriteTable(table);
}

ClientRequest StatusChange(const Arguments& arguments, boost::json::object body) {
  if (arguments.Given("reason")) body["reason"] = arguments.Get("reason");
  return {.method = HttpMethod::kPut,
          .target = PathOf(arguments) + "/status",
          .body = boost::json::serialize(body),
          .timeout = kTimeout};
}

ExitCode ShowLedgerStatus(const Arguments& arguments, Client& client) {
  return Send(arguments, client, {.target = PathOf(arguments) + "/status"}, PrintLedgerStatus);
}

ExitCode SuspendLedger(const Arguments& arguments, Client& client) {
  constexpr absl::Duration kPatience = absl::Minutes(5);
  const absl::Time until = absl::Now() + kPatience;
  ClientAnswer answer = client.Call(StatusChange(arguments, {{"status", "suspended"}}));
  absl::StatusOr<boost::json::object> status = ReadObject(answer);
  if (!status.ok()) return ReportFailure(kName, status.status());
  for (std::string told; JsonText(*status, "status") == "suspending" && !arguments.Given("no-wait");) {
    const std::string nodes = WaitingFor(*status);
    if (absl::Now() >= until)
      return ReportFailure(
          kName,
          absl::UnknownError(
              "the suspension is stored, but not confirmed yet. Check the cluster with `ledgerctl status`"));
    if (std::exchange(told, nodes) != nodes && !nodes.empty())
      Complain("waiting for %s; if a node is down, this takes about 90 seconds\n", nodes);
    client.After(absl::Milliseconds(250), [&] { client.Stop(); });
    client.Run();
    answer = client.Call({.target = PathOf(arguments) + "/status", .timeout = kTimeout});
    status = ReadObject(answer);
    if (!status.ok()) return ReportFailure(kName, UnreadAfterWrite(status.status()));
  }
  if (JsonText(*status, "status") == "active")
    return ReportFailure(kName, absl::FailedPreconditionError(
                                    "somebody resumed the ledger before its suspension was confirmed"));
  arguments.Given("json") ? WriteJson(answer.body) : PrintLedgerStatus(*status);
  return ExitCode::kOk;
}

ExitCode ResumeLedger(const Arguments& arguments, Client& client) {
  return Send(arguments, client,
              StatusChange(arguments, {{"status", "active"}, {"force", arguments.Given("force")}}),
              PrintLedgerStatus);
}

ExitCode DeleteLedger(const Arguments& arguments, Client& client) {
  const std::string target =
      absl::StrCat(PathOf(arguments), "?force=", arguments.Given("force") ? "true" : "false",
                   arguments.Given("dry-run") ? "&dry_run=true" : "");
  return Send(arguments, client, {.method = HttpMethod::kDelete, .target = target}, PrintLedgerStatus);
}

ExitCode UndeleteLedger(const Arguments& arguments, Client& client) {
  // Sent to an active ledger, the same request would suspend it.
  const absl::StatusOr<boost::json::object> status =
      ReadObject(client.Call({.target = PathOf(arguments) + "/status", .timeout = kTimeout}));
  if (!status.ok()) return ReportFailure(kName, status.status());
  if (JsonText(*status, "status") != "deleted") return ShowLedgerStatus(arguments, client);
  return Send(arguments, client, StatusChange(arguments, {{"status", "suspended"}, {"undelete", true}}),
              PrintLedgerStatus);
}

ExitCode Balance(const Arguments& arguments, Client& client) {
  if (arguments.Given("accounts") || arguments.Given("prefix")) return ListBalances(arguments, client);
  return Send(
      arguments, client,
      {.target = WithQuery(LedgerPath(arguments) + "/trial-balance", QueryOf(arguments, {"at", "on"}))},
      PrintBalance);
}

}  // namespace

CliCommand LedgerCommand() {
  return {kName,
          kHelp,
          LedgerFlags(),
          kExitCodes,
          {
              {"create ID", "placement shard sandbox time-zone day-ends search metadata", Create},
              {"get|show [ID]", "", ShowLedger},
              {"set [ID]", "time-zone day-ends search", Set},
              {"list", "max all", List, {kAllOrMax}},
              {"empty ID", "", Empty},
              {"status [ID]", "", ShowLedgerStatus},
              {"suspend ID", "reason no-wait", SuspendLedger},
              {"resume ID", "reason force", ResumeLedger},
              {"delete ID", "force dry-run", DeleteLedger},
              {"undelete ID", "reason", UndeleteLedger},
              {"balance",
               "on at accounts prefix max all",
               Balance,
               {kAllOrMax, Excludes("on", "at"), Needs("max all", "accounts prefix")}},
          }};
}

}  // namespace paxledger
