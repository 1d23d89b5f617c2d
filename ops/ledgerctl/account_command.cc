#include <utility>

#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "base/decimal.h"
#include "ledger/account.h"
#include "ops/ledgerctl/account_views.h"
#include "ops/ledgerctl/change_words.h"
#include "ops/ledgerctl/commands.h"
#include "ops/ledgerctl/consistency.h"
#include "ops/ledgerctl/filters.h"
#include "ops/ledgerctl/json_read.h"
#include "ops/ledgerctl/listing.h"
#include "ops/ledgerctl/personal.h"
#include "ops/ledgerctl/postings_command.h"
#include "ops/ledgerctl/table.h"
#include "ops/ledgerctl/terminal.h"
#include "ops/ledgerctl/transfer_writes.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl account";
constexpr absl::Duration kTimeout = absl::Seconds(15);
constexpr char kHelp[] = R"(ledgerctl account open ID --asset CODE/SCALE [flags]
ledgerctl account get ID [flags]
ledgerctl account list [flags]
ledgerctl account statement ID [flags]
ledgerctl account balance ID [--on DATE | --at TIME]
ledgerctl account holds ID
ledgerctl account limit ID [RULE] [--overdraft DECIMAL]
ledgerctl account spending ID [--payment DECIMAL] [--day DECIMAL] [--month DECIMAL] [--low-balance DECIMAL]
ledgerctl account personal ID [--subject ID [--personal JSON]]
ledgerctl account freeze|unfreeze|close|reopen ID
ledgerctl account metadata ID NAME=TEXT... | NAME=... | JSON

Opens an account (again: no change), shows one with its balances, lists them in order of id, prints the statement of one (also called
postings), or changes one and shows it as it is then. In metadata, NAME=TEXT sets a member and NAME= removes it; the others stay.
`holds` shows the balance and the open holds of one moment. `spending` sets the limits that are given; `none` removes one. `personal` opens the
sealed text, or replaces it; --subject '' removes it.

Flags:
)";
constexpr char kExitCodes[] = R"(
Exit codes: 0 done; 1 refused or not found; 2 wrong usage; 3 not known whether it was changed: the same again is harmless;
            4 no data centre answers
)";

std::vector<Flag> AccountFlags() {
  return WithConnectionFlags({
      {"asset", "CODE/SCALE", "", "open: as USD/2; needed. limit, spending: where the key may not read it"},
      {"limit", "RULE", "none",
       "open, limit: none, debits_must_not_exceed_credits or credits_must_not_exceed_debits"},
      {"overdraft", "DECIMAL", "", "open, limit: how far the account may go beyond its limit, as 50.00"},
      {"side", "SIDE", "both", "freeze: debits, credits or both"},
      {"if-version", "N", "",
       "limit, freeze, ...: only if the account still has this version, as `get` shows it"},
      {"normal-side", "SIDE", "credit", "open: credit or debit"},
      {"payment", "DECIMAL|none", "", "open, spending: the most that it may spend in one transaction"},
      {"day", "DECIMAL|none", "", "open, spending: in a business day of its ledger"},
      {"month", "DECIMAL|none", "", "open, spending: in a month"},
      {"low-balance", "DECIMAL|none", "", "open, spending: an event says when the balance falls below it"},
      {"subject", "ID", "", "open, personal: the person whose account it is; list: that person's"},
      {"personal", "JSON", "", "open, personal: an object, which is sealed with the subject's key"},
      kMetadataFilterFlag,
      {"prefix", "TEXT", "", "list: ids that begin so"},
      {"max", "N", "100", "list, statement, holds: at most so many; 0: all"},
      kAllFlag,
      {"from", "TIME", "", "statement: committed at this time (RFC 3339, UTC) or later"},
      {"until", "TIME", "", "statement: committed at this time or before"},
      {"on", "DATE", "", "balance: at the end of this business day, as 2026-03-31; statement: of this day"},
      {"at", "TIME", "", "balance: as it was booked until then"},
      {"from-date", "DATE", "", "statement: by business days, from this one"},
      {"until-date", "DATE", "", "statement: by business days, through this one"},
      {"newest-first", "", "", "statement: the newest line first"},
      {"dry-run", "", "", "open, limit, freeze, ...: show what would happen, and change nothing"},
      {"local", "", "", "get, list, statement, balance: from one data centre alone, perhaps not up to date"},
      {"snapshot", "", "",
       "get, list, statement, balance: has every acknowledged write and never delays a payment; use it for "
       "polling"},
  });
}

std::string Signed(const boost::json::object& account, std::string_view name) {
  return JsonMoney(JsonObject(account, "balances"), name, JsonText(account, "asset"));
}

std::string StatusOf(const boost::json::object& account) {
  const bool overdrawn = JsonAmount(JsonObject(account, "balances"), "overdraft_used") > 0;
  return JsonText(account, "status") + (overdrawn ? ", overdrawn" : "");
}

void AddSpending(const boost::json::object& account, Table* table) {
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
  Table table({"account", JsonText(account, "id")});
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
    table.Add({"metadata", boost::json::serialize(metadata)});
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
  std::string json = boost::json::serialize(object);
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
                                    "--overdraft needs a --limit other than none in 'account open ID'"));
    (*account)["overdraft"] = FormatDecimal(*overdraft, 0);
  }
  return PrintAnswer(arguments, client.Call({.method = HttpMethod::kPost,
                                             .target = WritePath(arguments, "/accounts"),
                                             .body = WithPersonal(arguments, *std::move(account)),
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
  AccountVerb verb{given[0], {given.begin() + 2, given.end()}, arguments.Get("side"), ""};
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
    return boost::json::serialize(*members);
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
  Table table({"account", "asset", "limit", "status", "balance"});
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
          {"open ID",
           "asset limit overdraft normal-side payment day month low-balance subject personal dry-run", Open},
          {"get ID", "local snapshot", ShowAccount, {kOneConsistency}},
          {"list",
           "prefix subject metadata max all local snapshot",
           List,
           {kAllOrMax, kOneConsistency, Excludes("prefix", "subject metadata")}},
          {"statement|postings ID",
           "from until on from-date until-date newest-first max all local snapshot",
           PrintPostings,
           {kAllOrMax, kOneConsistency, Excludes("on", "from-date until-date"),
            Excludes("local", "on from-date until-date"), Excludes("from until", "on from-date until-date")}},
          {"balance ID",
           "on at local snapshot",
           PrintAccountBalance,
           {kOneConsistency, Excludes("on", "at local")}},
          {"holds ID", "max all", PrintHolds, {kAllOrMax}},
          {"limit ID [RULE]",
           "limit overdraft asset if-version dry-run",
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
