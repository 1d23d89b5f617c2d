#include <algorithm>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/json_fields.h"
#include "files/cells/text.h"
#include "ops/ledgerctl/await_job.h"
#include "ops/ledgerctl/commands.h"
#include "ops/ledgerctl/pages.h"
#include "ops/ledgerctl/reconciliation_view.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl audit decide";
constexpr char kHelp[] = R"(ledgerctl audit decide ID [accept | reject | match | explain | reopen] [flags]

Settles what the reconciliation ID left open, and shows it as it then stands; without a verb it only shows it. The cluster keeps
each decision with the name of the key, and it holds when the statement is reconciled again.

  accept    the proposals that have one of --lines, or --all of them
  reject    a proposal or a differing pair: its lines are missing then
  match     --lines with --transfers, whose sums are equal
  explain   --lines and --transfers need no partner, or none of the same sum; needs --why
  reopen    takes back a match or an explanation

Flags:
)";
constexpr char kExitCodes[] =
    "\nExit codes: 0 everything is explained; 1 refused; 2 wrong usage; 3 the outcome is not known;\n        "
    "    4 no data centre answers; 5 "
    "something is still open\n";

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

absl::Status Decide(const Arguments& arguments, Client& client, const boost::json::object& result) {
  const std::string& verb = arguments.positional()[1];
  const auto groups =
      verb == "accept"
          ? Accepted(arguments, result)
          : std::vector{std::pair(ListOf(arguments.Get("lines")), ListOf(arguments.Get("transfers")))};
  if (groups.empty())
    return arguments.Given("all") ? absl::OkStatus() : absl::NotFoundError("no proposal has one of --lines");
  std::string body;
  JsonFields(&body).List("decisions", groups, [&](const auto& lines, std::string* out) {
    JsonFields(out)
        .Text("action", verb == "accept" ? "match" : verb)
        .TextList("there", lines.first)
        .TextList("here", lines.second)
        .TextIfAny("why", arguments.Get("why"));
  });
  return PostRecord(client, ReconciliationPath(arguments.positional()[0]) + "/decisions", std::move(body));
}

ExitCode Run(const Arguments& arguments) {
  const Words& words = arguments.positional();
  if (words.size() == 2 && words[1] == "explain" && arguments.Get("why").empty())
    return ReportUsage(kName, files::Question("explain needs --why"));
  const absl::Status max = CheckResultFlags(arguments);
  const absl::StatusOr<std::unique_ptr<Client>> client = max.ok() ? Connect(arguments, 1) : max;
  if (!client.ok()) return ReportUsage(kName, client.status());
  const auto read = [&] {
    return ReadObject(
        (*client)->Call({.target = ReconciliationPath(words[0]), .server_deadline = absl::Seconds(25)}));
  };
  absl::StatusOr<boost::json::object> job = read();
  if (job.ok() && !IsDone(*job))
    job = files::Unreadable("it has no result: its status is ", JsonText(*job, "status"));
  if (job.ok() && words.size() == 2) {
    const absl::Status decided = Decide(arguments, **client, JsonObject(*job, "result"));
    if (!decided.ok()) return ReportFailure(kName, decided);
    job = read();
    if (!job.ok()) job = UnreadAfterWrite(job.status());
  }
  return job.ok() ? ShowReconciliation(kName, arguments, **client, *job) : ReportFailure(kName, job.status());
}

}  // namespace

CliCommand AuditDecideCommand() {
  const std::vector<Flag> flags = {{"lines", "A,B", "", "of the statement, as the column `line` has them"},
                                   {"transfers", "ID,ID", "", "ours"},
                                   {"all", "", "", "accept every proposal"},
                                   {"why", "TEXT", "", "for who reads it later"}};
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
          }};
}

}  // namespace paxledger
