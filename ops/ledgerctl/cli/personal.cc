#include "ops/ledgerctl/cli/personal.h"

#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/table.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl subject";
constexpr char kHelp[] = R"(Erase personal data (GDPR).

Usage: ledgerctl subject COMMAND [flags]

A subject is the person whom personal data is about. See docs/guides/personal.md.
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  success
  1  the request was rejected, or the item was not found
  2  the command line is wrong
  3  the data is not erased on every node yet: run the command again
  4  no node could process the request
)";

void PrintSubject(const boost::json::object& subject) {
  std::vector<std::string> nodes;
  for (const boost::json::value& node : JsonArray(subject, "waiting_for")) {
    if (node.is_string()) nodes.emplace_back(node.get_string());
  }
  Say("subject %s: %s%s%s\n", JsonText(subject, "subject"), JsonText(subject, "status"),
      nodes.empty() ? "" : "; waiting for ", absl::StrJoin(nodes, ", "));
}

ExitCode Run(const Arguments& arguments, Client& client) {
  const Words& given = arguments.positional();
  const bool forgets = given[0] != "status";
  // Repeated, it would wait for a node that may be away for days.
  const ClientAnswer answer = CallAtLiveEndpoint(
      client, {.method = forgets ? HttpMethod::kDelete : HttpMethod::kGet,
               .target = absl::StrCat(LedgerPath(arguments), "/subjects/", UrlEncode(given[1]), "/key"),
               .repeat = forgets ? Repeat::kNever : Repeat::kSafe});
  const absl::StatusOr<boost::json::object> subject = ReadObject(answer);
  if (!subject.ok()) return ReportFailure(kName, subject.status());
  if (arguments.Given("json")) {
    WriteJson(answer.body);
  } else {
    PrintSubject(*subject);
  }
  return forgets && JsonText(*subject, "status") != "forgotten" ? ExitCode::kUnfinished : ExitCode::kOk;
}

}  // namespace

absl::Status CheckPersonal(const Arguments& arguments) {
  if (!arguments.Given("personal")) return absl::OkStatus();
  if (arguments.Get("subject").empty())
    return absl::InvalidArgumentError(
        "--personal needs --subject, the id of the person whom the data is about");
  if (ParseJsonObject(arguments.Get("personal")).ok()) return absl::OkStatus();
  return absl::InvalidArgumentError(R"(--personal must be a JSON object, such as '{"name":"Ada"}')");
}

ExitCode PrintPersonal(std::string_view command, const Arguments& arguments, Client& client,
                       std::string_view collection, const std::string& id) {
  const ClientAnswer answer =
      client.Call({.target = absl::StrCat(LedgerPath(arguments), "/", ToAbsl(collection), "/", UrlEncode(id),
                                          "/personal")});
  const absl::StatusOr<boost::json::object> opened = ReadObject(answer);
  if (!opened.ok()) return ReportFailure(command, opened.status());
  const std::string subject = JsonText(*opened, "subject");
  if (arguments.Given("json")) {
    WriteJson(answer.body);
  } else if (subject.empty()) {
    Say("%s has no subject\n", id);
  } else if (JsonTrue(*opened, "forgotten")) {
    Say("the personal data of subject %s was erased and can no longer be read\n", subject);
  } else {
    TextTable table({"subject", subject});
    for (const auto& [name, value] : JsonObject(*opened, "personal")) {
      const std::string json = ExactJsonText(value);
      table.Add({std::string(name), json.starts_with('"') ? std::string(value.get_string()) : json});
    }
    WriteTable(table);
  }
  return ExitCode::kOk;
}

CliCommand SubjectCommand() {
  return {kName,
          kHelp,
          WithConnectionFlags({}),
          kExitCodes,
          {{"erase|forget ID", "", Run}, {"status ID", "", Run}}};
}

}  // namespace paxledger
