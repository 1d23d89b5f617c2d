#include <utility>

#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "base/text/decimal.h"
#include "ledger/account.h"
#include "ops/ledgerctl/accounts/account_views.h"
#include "ops/ledgerctl/accounts/postings_command.h"
#include "ops/ledgerctl/accounts/totals_command.h"
#include "ops/ledgerctl/cli/account_asset.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/consistency.h"
#include "ops/ledgerctl/cli/filters.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/listing.h"
#include "ops/ledgerctl/cli/metadata_flag.h"
#include "ops/ledgerctl/cli/personal.h"
#include "ops/ledgerctl/cli/table.h"
#include "ops/ledgerctl/cli/terminal.h"
#include "ops/ledgerctl/cli/words/approval_words.h"
#include "ops/ledgerctl/cli/words/change_words.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl account";
constexpr absl::Duration kTimeout = absl::Seconds(15);
constexpr char kHelp[] = R"(Create, read and change accounts.

Usage: ledgerctl account COMMAND [flags]

See docs/guides/accounts.md.
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  success
  1  the request was declined or rejected, or the item was not found
  2  the command line is wrong
  3  the outcome is not known: run the same command again
  4  no node could process the request
)";

std::vector<Flag> AccountFlags() {
  return WithConnectionFlags({
      {"asset", "CODE/SCALE", "",
       "the account's asset, such as USD/2; needed only if your key cannot read the account"},
      {"limit", "RULE", "none", "none, debits_must_not_exceed_credits or credits_must_not_exceed_debits"},
      {"overdraft", "DECIMAL", "", "how far the balance may go beyond the limit, such as 50.00"},
      {"force", "", "", "set the limit even if the account is already beyond it"},
      {"side", "SIDE", "both", "what to block: debits, credits or both"},
      {"if-version", "N", "", "change the account only if it still has this version (see `account get`)"},
      {"normal-side", "SIDE", "credit", "the side that increases the balance: credit or debit"},
      {"payment", "DECIMAL|none", "", "the spending limit for one transaction"},
      {"day", "DECIMAL|none", "", "the spending limit for one business day"},
      {"month", "DECIMAL|none", "", "the spending limit for one month"},
      {"low-balance", "DECIMAL|none", "", "emit an event when the balance falls below this amount"},
      {"subject", "ID", "", "the id of the person who owns the account"},
      {"personal", "JSON", "", "personal data as a JSON object, stored encrypted; needs --subject"},
      kMetadataFlag,
      {"prefix", "TEXT", "", "only accounts whose id starts with this text"},
      {"max", "N", "100", "show at most this many; 0 shows all"},
      kAllFlag,
      {"from", "TIME", "", "only lines committed at or after this time, such as 2026-03-31T12:00:00Z"},
      {"until", "TIME", "", "only lines committed at or before this time"},
      {"on", "DATE", "", "the balance at the end of this business day, such as 2026-03-31"},
      {"at", "TIME", "", "the balance at this time, such as 2026-03-31T12:00:00Z"},
      {"from-date", "DATE", "", "only lines of this business day or later"},
      {"until-date", "DATE", "", "only lines of this business day or earlier"},
      {"settlement", "ID", "", "only the lines that this settlement of the account covers"},
      {"group-by", "CODE", "code", "code, or original_code to count a refund under the code of its payment"},
      {"newest-first", "", "", "show the newest line first"},
      {"dry-run", "", "", "show what would happen, and change nothing"},
      {"local", "", "", "read from one data centre only; the result may be out of date"},
      {"snapshot", "", "", "see every acknowledged write without delaying payments; use it for polling"},
  });
}

std::string Signed(const boost::json::object& account, std::string_view name) {
  return JsonMoney(JsonObject(account, "balances"), name, JsonText(account, "asset"));
}

std::string StatusOf(const boost::json::object& account) {
  const bool overdrawn = JsonAmount(JsonObject(account, "balances"), "overdraft_used") > 0;
  return JsonText(account, "status") + (overdrawn ? ", overdrawn" : "");
}

void AddSpending(const boost::json::object& account, TextTable* table) {
  const std::string asset = JsonText(account, "asset");
  for (const std::string name : {"payment", "day", "month"}) {
    const std::string limit = JsonMoney(JsonObject(account, "spending"), name, asset);
    if (limit.empty()) continue;
    table->Add({"spending per " + name, limit});
    const std::string spent = JsonMoney(JsonObject(account, "spent"), name, asset);
    if (!spent.empty()) table->Add({"spent this " + name, spent});
  }
  if (const std::string low = JsonMoney(account, "low_balance", asset); !low.empty())
    table->Add({"low_balance", low});
}

void PrintAccount(const boost::json::object& account) {
  const absl::StatusOr<uint32_t> scale = AssetScale(JsonText(account, "asset"));
  const boost::json::object& balances = JsonObject(account, "balances");
  TextTable table({"account", JsonText(account, "id")});
  const bool is_whole = account.contains("balances");  // who may not read it is told less
  for (const char* name : {"asset", "normal_side", "limit", "frozen"}) {
    if (is_whole || account.contains(name)) table.Add({name, JsonText(account, name)});
  }
  if (!is_whole) {
    table.Add({"version", std::to_string(JsonInteger(account, "version"))});
    return WriteTable(table);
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
  AddSpending(account, &table);
  if (const std::string subject = JsonText(account, "subject"); !subject.empty())
    table.Add({"subject", subject});
  if (const boost::json::object& metadata = JsonObject(account, "metadata"); !metadata.empty())
    table.Add({"metadata", ExactJsonText(metadata)});
  table.Add({"version", std::to_string(JsonInteger(account, "version"))});
  table.Add({"opened", JsonText(account, "created_at")});
  WriteTable(table);
}

ExitCode PrintAnswer(const Arguments& arguments, const ClientAnswer& answer) {
  if (absl::IsDeadlineExceeded(answer.failure)) {
    ReportFailure(kName, AnswerStatus(answer));
    Complain("%s: run the same command again\n", kName);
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
  SayIfApprovalNeeded(*account);
  PrintAccount(*account);
  return ExitCode::kOk;
}

std::string WritePath(const Arguments& arguments, std::string_view path) {
  return absl::StrCat(LedgerPath(arguments), ToAbsl(path), arguments.Given("dry-run") ? "?dry_run=true" : "");
}

/// The members that --payment, --day, --month and --low-balance make.
absl::StatusOr<boost::json::object> SpendingOf(const Arguments& arguments, const std::string& asset) {
  boost::json::object members;
  boost::json::object spending;
  for (const std::string flag : {"payment", "day", "month", "low-balance"}) {
    if (!arguments.Given(flag)) continue;
    boost::json::value& member = flag == "low-balance" ? members["low_balance"] : spending[flag];
    if (arguments.Get(flag) == "none") continue;  // it is null
    const absl::StatusOr<Amount> amount = InMinorUnits(arguments.Get(flag), asset);
    if (!amount.ok())
      return absl::InvalidArgumentError(absl::StrCat("--", flag, ": ", amount.status().message()));
    member = FormatDecimal(*amount, 0);
  }
  if (!spending.empty()) members["spending"] = std::move(spending);
  return members;
}

/// As JSON, with --subject and --personal. The personal text stays as it was written.
std::string WithPersonal(const Arguments& arguments, boost::json::object object) {
  if (arguments.Given("subject")) {
    boost::json::value& subject = object["subject"];
    if (!arguments.Get("subject").empty()) subject = arguments.Get("subject");
  }
  std::string json = ExactJsonText(object);
  if (arguments.Given("personal")) json.insert(json.size() - 1, ",\"personal\":" + arguments.Get("personal"));
  return json;
}

ExitCode Open(const Arguments& arguments, Client& client) {
  if (const absl::Status personal = CheckPersonal(arguments); !personal.ok())
    return ReportUsage(kName, personal);
  if (const absl::StatusOr<uint32_t> scale = AssetScale(arguments.Get("asset")); !scale.ok()) {
    return ReportUsage(kName,
                       absl::InvalidArgumentError(absl::StrCat("--asset: ", scale.status().message())));
  }
  absl::StatusOr<boost::json::object> account = SpendingOf(arguments, arguments.Get("asset"));
  if (!account.ok()) return ReportUsage(kName, account.status());
  const absl::StatusOr<std::string> metadata = MetadataToWrite(arguments);
  if (!metadata.ok()) return ReportUsage(kName, metadata.status());
  account->insert({{"id", arguments.positional()[1]},
                   {"asset", arguments.Get("asset")},
                   {"normal_side", arguments.Get("normal-side")},
                   {"limit", arguments.Get("limit")}});
  if (arguments.Given("overdraft")) {
    const absl::StatusOr<Amount> overdraft = InMinorUnits(arguments.Get("overdraft"), arguments.Get("asset"));
    if (!overdraft.ok())
      return ReportUsage(
          kName, absl::InvalidArgumentError(absl::StrCat("--overdraft: ", overdraft.status().message())));
    if (*overdraft > 0 && arguments.Get("limit") == "none")
      return ReportUsage(kName, absl::InvalidArgumentError(
                                    "--overdraft needs a --limit other than none in 'account create ID'"));
    (*account)["overdraft"] = FormatDecimal(*overdraft, 0);
  }
  return PrintAnswer(
      arguments, client.Call({.method = HttpMethod::kPost,
                              .target = WritePath(arguments, "/accounts"),
                              .body = WithMetadata(WithPersonal(arguments, *std::move(account)), *metadata),
                              .timeout = kTimeout}));
}

ExitCode ShowAccount(const Arguments& arguments, Client& client) {
  const std::string path =
      absl::StrCat(LedgerPath(arguments), "/accounts/", UrlEncode(arguments.positional()[1]));
  return PrintAnswer(arguments, CallRead(client, {.target = WithQuery(path, ConsistencyQuery(arguments)),
                                                  .timeout = kTimeout}));
}

absl::StatusOr<std::string> AssetOf(const Arguments& arguments, Client& client) {
  return CheckedAsset(arguments, ReadAssetOfAccount(arguments, client, arguments.positional()[1]));
}

/// `given`: verb, id and what follows them.
/// Errors: kInvalidArgument  the command line is wrong; others: the account cannot be read
absl::StatusOr<std::string> PatchOf(const Arguments& arguments, Client& client, const Words& given) {
  AccountVerb verb{
      given[0], {given.begin() + 2, given.end()}, arguments.Get("side"), "", arguments.Given("force")};
  if (arguments.Given("limit")) {
    if (verb.words.empty()) verb.words = {arguments.Get("limit")};
    if (verb.words.front() != arguments.Get("limit"))
      return absl::InvalidArgumentError("--limit contradicts the RULE in 'account limit ID RULE'");
  }
  if (verb.name == "personal") return WithPersonal(arguments, {});
  if (verb.name != "spending" && (verb.name != "limit" || !arguments.Given("overdraft")))
    return AccountChangeJson(verb);
  const absl::StatusOr<std::string> asset = AssetOf(arguments, client);
  if (!asset.ok()) return asset.status();
  if (verb.name == "spending") {
    const absl::StatusOr<boost::json::object> members = SpendingOf(arguments, *asset);
    if (!members.ok()) return members.status();
    return ExactJsonText(*members);
  }
  const absl::StatusOr<Amount> overdraft = InMinorUnits(arguments.Get("overdraft"), *asset);
  if (!overdraft.ok()) return overdraft.status();
  verb.overdraft = FormatDecimal(*overdraft, 0);
  return AccountChangeJson(verb);
}

ExitCode Change(const Arguments& arguments, Client& client) {
  const Words& given = arguments.positional();
  absl::StatusOr<std::string> body = PatchOf(arguments, client, given);
  if (absl::IsInvalidArgument(body.status())) return ReportUsage(kName, body.status());
  if (!body.ok()) return ReportFailure(kName, body.status());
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
  TextTable table({"account", "asset", "limit", "status", "balance"});
  const absl::StatusOr<std::string> metadata = MetadataQuery(arguments);
  if (!metadata.ok()) return ReportUsage(kName, metadata.status());
  const ListAddress list{LedgerPath(arguments) + "/accounts",
                         QueryOf(arguments, {"prefix", "subject"}) + *metadata, ConsistencyQuery(arguments)};
  return ShowList(kName, arguments, client, list, &table,
                  [&](const boost::json::object& account, const auto&) {
                    table.Add({JsonText(account, "id"), JsonText(account, "asset"),
                               JsonText(account, "limit"), StatusOf(account), Signed(account, "balance")});
                  });
}

ExitCode Spending(const Arguments& arguments, Client& client) {
  const bool shows = QueryOf(arguments, {"payment", "day", "month", "low-balance"}).empty();
  return shows ? ShowAccount(arguments, client) : Change(arguments, client);
}

ExitCode ShowOrSetPersonal(const Arguments& arguments, Client& client) {
  if (const absl::Status personal = CheckPersonal(arguments); !personal.ok())
    return ReportUsage(kName, personal);
  if (arguments.Given("subject")) return Change(arguments, client);
  return PrintPersonal(kName, arguments, client, "accounts", arguments.positional()[1]);
}

}  // namespace

CliCommand AccountCommand() {
  constexpr FlagRule kOneConsistency = Excludes("local", "snapshot");
  constexpr std::string_view kLimits = "payment day month low-balance";
  return {
      kName,
      kHelp,
      AccountFlags(),
      kExitCodes,
      {
          {"create|open ID",
           "asset limit overdraft normal-side payment day month low-balance subject personal metadata "
           "dry-run",
           Open},
          {"get ID", "local snapshot", ShowAccount, {kOneConsistency}},
          {"list",
           "prefix subject metadata max all local snapshot",
           List,
           {kAllOrMax, kOneConsistency, Excludes("prefix", "subject metadata")}},
          {"statement|postings ID",
           "from until on from-date until-date settlement newest-first max all local snapshot",
           PrintPostings,
           {kAllOrMax, kOneConsistency, Excludes("on", "from-date until-date"),
            Excludes("local", "on from-date until-date"), Excludes("from until", "on from-date until-date"),
            Excludes("settlement", "from until on from-date until-date")}},
          {"totals ID", "from-date until-date group-by", PrintAccountTotals},
          {"balance ID",
           "on at local snapshot",
           PrintAccountBalance,
           {kOneConsistency, Excludes("on", "at local")}},
          {"holds ID", "max all", PrintHolds, {kAllOrMax}},
          {"limit ID [RULE]",
           "limit overdraft force asset if-version dry-run",
           Change,
           {Needs("asset", "overdraft")}},
          {"spending ID",
           "payment day month low-balance asset if-version dry-run local snapshot",
           Spending,
           {Needs("asset if-version dry-run", kLimits), Excludes("local snapshot", kLimits),
            kOneConsistency}},
          {"personal ID",
           "subject personal if-version dry-run",
           ShowOrSetPersonal,
           {Needs("if-version dry-run", "subject")}},
          {"freeze ID", "side if-version dry-run", Change},
          {"unfreeze ID", "if-version dry-run", Change},
          {"close ID", "if-version dry-run", Change},
          {"reopen ID", "if-version dry-run", Change},
          {"metadata ID NAME=TEXT...", "if-version dry-run", Change},
      }};
}

}  // namespace paxledger
