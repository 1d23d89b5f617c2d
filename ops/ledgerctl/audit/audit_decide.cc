#include <algorithm>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/json/exact_json.h"
#include "base/json/json_fields.h"
#include "files/cells/day.h"
#include "files/cells/text.h"
#include "ops/ledgerctl/audit/reconciliation_view.h"
#include "ops/ledgerctl/cli/await_job.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/pages.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl audit decide";
constexpr char kHelp[] = R"(Show or resolve the open items of a reconciliation.

Usage: ledgerctl audit decide ID [COMMAND] [flags]

ID is the id that `ledgerctl audit reconcile` printed. Without COMMAND, this only shows the reconciliation.
The cluster stores each decision with the name of your key. It still applies when the statement is reconciled again.
See docs/guides/reconciliation.md.

Examples:
  ledgerctl audit decide "$reconciliation"
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  everything is matched or explained
  1  the request was rejected
  2  the command line is wrong
  3  the outcome is not known
  4  no node could process the request
  5  some items are still open, or a check has failed
)";

Words ListOf(const std::string& text) {
  Words words;
  for (std::string_view word : files::Split(text, ",")) words.emplace_back(files::Trim(word));
  return words;
}

/// Theirs and ours.
std::vector<std::pair<Words, Words>> Accepted(const Arguments& arguments, const boost::json::object& result) {
  std::vector<std::pair<Words, Words>> accepted;
  const Words named = ListOf(arguments.Get("lines"));
  for (const boost::json::object& proposal : JsonObjects(result, "proposed")) {
    Words theirs, ours;
    for (const boost::json::object& line : JsonObjects(proposal, "there")) theirs.push_back(NameOfLine(line));
    for (const boost::json::object& line : JsonObjects(proposal, "here"))
      ours.push_back(JsonText(line, "transfer_id"));
    if (arguments.Given("all") || std::ranges::find_first_of(theirs, named) != theirs.end())
      accepted.emplace_back(theirs, ours);
  }
  return accepted;
}

absl::Status Decide(const Arguments& arguments, Client& client, const std::string& path,
                    const boost::json::object& result) {
  const std::string& verb = arguments.positional()[1];
  const auto groups =
      verb == "accept"
          ? Accepted(arguments, result)
          : std::vector{std::pair(ListOf(arguments.Get("lines")), ListOf(arguments.Get("transfers")))};
  if (groups.empty())
    return arguments.Given("all")
               ? absl::OkStatus()
               : absl::NotFoundError("no proposed match contains any of the lines in --lines");
  std::string body;
  JsonFields(&body).List("decisions", groups, [&](const auto& lines, std::string* out) {
    JsonFields to(out);
    to.Text("action", verb == "accept" ? "match" : verb)
        .TextList("there", lines.first)
        .TextList("here", lines.second)
        .TextIfAny("why", arguments.Get("why"));
    if (arguments.Given("release")) to.Flag("release", true);
  });
  return PostRecord(client, path + "/decisions", std::move(body));
}

LedgerKey AccountOf(const boost::json::object& result) {
  return {JsonText(result, "ledger"), JsonText(result, "account")};
}

/// Posts the suggested transfers with the caller's own key, and then lets the rules match them.
ExitCode Book(const Arguments& arguments, Client& client, const boost::json::object& job,
              const std::string& path) {
  const boost::json::object& result = JsonObject(job, "result");
  if (result.contains("superseded_by"))
    return ReportFailure(
        kName,
        files::Unreadable("nothing was booked, because a later reconciliation has the account's open items: ",
                          JsonText(result, "superseded_by")));
  const Words named = ListOf(arguments.Get("lines"));
  const auto is_named = [&](const boost::json::object& line) {
    return std::ranges::count(named, NameOfLine(line)) > 0;
  };
  size_t booked = 0;
  absl::Status status;
  for (const boost::json::object& group : JsonObjects(result, "suggested")) {
    if (arguments.Given("all") && JsonTrue(group, "ambiguous"))
      Complain("skipped an ambiguous fee of rule %s: check it, and name its line in --lines\n",
               JsonText(group, "rule"));
    if (arguments.Given("all") ? JsonTrue(group, "ambiguous")
                               : std::ranges::none_of(JsonObjects(group, "there"), is_named))
      continue;
    boost::json::object transfer = JsonObject(group, "transfer");
    if (arguments.Given("date")) transfer["effective_date"] = arguments.Get("date");
    status = AnswerStatus(client.Call(
        {.method = HttpMethod::kPost,
         .target = files::Cat("/v1/ledgers/", UrlEncode(JsonText(result, "ledger")), "/transfers"),
         .body = ExactJsonText(transfer)}));
    if (!status.ok()) {
      return ReportFailure(
          kName, {status.code(),
                  files::Cat("transfer ", JsonText(transfer, "id"), ": ", status.message(),
                             ". After you have fixed the cause, run `ledgerctl audit reconcile --again`, and "
                             "book in its result",
                             booked == 0 ? "" : files::Cat(". Fees that were booked before it: ", booked))});
    }
    ++booked;
  }
  if (booked == 0 && !arguments.Given("all"))
    return ReportFailure(kName, absl::NotFoundError("no suggested fee is for any of the lines in --lines"));
  if (booked == 0) return ShowReconciliation(kName, arguments, client, job, path);
  Complain("fees booked: %d\n", booked);
  const absl::StatusOr<boost::json::object> next = ReconcileAgain(client, AccountOf(result), "");
  return next.ok()
             ? ShowReconciliation(kName, arguments, client, *next, ReconciliationPath(JsonText(*next, "id")))
             : ReportFailure(kName, UnreadAfterWrite(next.status()));
}

/// Shows the account without the file.
ExitCode ShowWithdrawal(const Arguments& arguments, Client& client, const LedgerKey& account) {
  const ClientAnswer answer =
      client.Call({.target = AccountReconciliationPath(account), .server_deadline = absl::Seconds(25)});
  // A node of an earlier release does not have this route.
  absl::StatusOr<boost::json::object> state =
      answer.http_status == 404 ? boost::json::object() : ReadObject(answer);
  if (!state.ok()) return ReportFailure(kName, UnreadAfterWrite(state.status()));
  if (!arguments.Given("json")) Say("withdrawn: the account's register no longer includes this statement\n");
  if (!arguments.Given("json") && state->empty()) return ExitCode::kOk;
  if (const std::string id = JsonText(*state, "reconciliation_id"); !id.empty()) (*state)["id"] = id;
  (*state)["withdrawn"] = true;
  return ShowReconciliation(kName, arguments, client, {{"result", *std::move(state)}}, "");
}

ExitCode Run(const Arguments& arguments) {
  const Words& words = arguments.positional();
  if (words.size() == 2 && files::Listed(words[1], "explain withdraw") && arguments.Get("why").empty())
    return ReportUsage(kName, files::Question(words[1], " needs --why"));
  if (words.size() == 2 && words[1] == "book" && !arguments.Given("all") && !arguments.Given("lines"))
    return ReportUsage(kName, files::Question("book needs --all or --lines"));
  if (arguments.Given("date") && !files::ParseIsoDay(arguments.Get("date")).has_value())
    return ReportUsage(kName, files::Question("--date must be a date such as 2026-04-01, not ",
                                              files::Quoted(arguments.Get("date"))));
  const absl::Status max = CheckResultFlags(arguments);
  const absl::StatusOr<std::unique_ptr<Client>> client = max.ok() ? Connect(arguments, 1) : max;
  if (!client.ok()) return ReportUsage(kName, client.status());
  std::string path = ReconciliationPath(words[0]);
  const auto read = [&] { return (*client)->Call({.target = path, .server_deadline = absl::Seconds(25)}); };
  ClientAnswer answer = read();
  if (answer.http_status == 403) {  // the key may be limited to the ledger
    path = ReconciliationPath(words[0], arguments.Get("ledger"));
    answer = read();
  }
  absl::StatusOr<boost::json::object> job = ReadObject(answer);
  if (job.ok() && !IsDone(*job))
    job = files::Unreadable("the reconciliation has no result: its status is ", JsonText(*job, "status"));
  if (job.ok() && words.size() == 2 && words[1] == "book") return Book(arguments, **client, *job, path);
  if (job.ok() && words.size() == 2) {
    const absl::Status decided = Decide(arguments, **client, path, JsonObject(*job, "result"));
    if (!decided.ok()) return ReportFailure(kName, decided);
    if (words[1] == "withdraw")
      return ShowWithdrawal(arguments, **client, AccountOf(JsonObject(*job, "result")));
    job = ReadObject(read());
    if (!job.ok()) job = UnreadAfterWrite(job.status());
  }
  return job.ok() ? ShowReconciliation(kName, arguments, **client, *job, path)
                  : ReportFailure(kName, job.status());
}

}  // namespace

CliCommand AuditDecideCommand() {
  const std::vector<Flag> flags = {
      {"lines", "A,B", "", "statement lines, as the column `line` of the result shows them"},
      {"transfers", "ID,ID", "", "the ids of transfers in the ledger"},
      {"all", "", "", "accept every proposal, or book every fee that is not ambiguous"},
      {"date", "DAY", "",
       "book the fees on this day, such as 2026-04-01, if the day of their line is closed"},
      {"release", "", "", "transfers are no longer due on the days that only the withdrawn file had"},
      {"why", "TEXT", "", "the reason, stored with the decision"}};
  return {kName,
          kHelp,
          WithConnectionFlags(WithResultFlags(flags)),
          kExitCodes,
          {
              {"ID", "max csv html", Run},
              {"ID accept", "lines all why max csv html", Run, {Excludes("lines", "all")}},
              {"ID reject", "lines transfers why max csv html", Run},
              {"ID match", "lines transfers why max csv html", Run},
              {"ID explain", "lines transfers why max csv html", Run},
              {"ID reopen", "lines transfers why max csv html", Run},
              {"ID book", "lines all date max csv html", Run, {Excludes("lines", "all")}},
              {"ID withdraw", "why release max", Run},
          }};
}

}  // namespace paxledger
