#include <memory>
#include <string>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_replace.h"
#include "ops/ledgerctl/commands.h"
#include "ops/ledgerctl/json_read.h"
#include "ops/ledgerctl/listing.h"
#include "ops/ledgerctl/table.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl access-journal";
constexpr char kHelp[] = R"(ledgerctl access-journal [--caller NAME] [--from TIME] [--until TIME]

Who asked for a correction, an export, personal data or a change of the cluster, and how many requests were refused; the newest first.
A note says that a request was taken in, not how it ended. --json also has the digests of the bodies.

Flags:
)";
constexpr char kExitCodes[] = R"(
Exit codes: 0 done; 1 refused; 2 wrong usage; 4 no data centre answers
)";

std::string InWords(const boost::json::object& note) {
  std::string path = JsonText(note, "route");
  if (JsonText(note, "kind") == "refusals") {
    const int64_t status = JsonInteger(note, "status");
    return absl::StrCat(JsonInteger(note, "count"), " refused in this minute",
                        status == 0 ? "" : absl::StrCat(" with ", status), path.empty() ? "" : " at ", path);
  }
  path =
      absl::StrReplaceAll(path, {{"{ledger}", JsonText(note, "ledger")}, {"{id}", JsonText(note, "target")}});
  const std::string query = JsonText(note, "query");
  return absl::StrCat(JsonText(note, "method"), " ", path, query.empty() ? "" : "?", query);
}

ExitCode Run(const Arguments& arguments) {
  const absl::StatusOr<std::unique_ptr<Client>> client = Connect(arguments, 1);
  if (!client.ok()) return ReportUsage(kName, client.status());
  ListAddress list{"/v1/access/journal"};
  for (const char* name : {"caller", "from", "until"}) {
    if (arguments.Given(name))
      absl::StrAppend(&list.first_query, "&", name, "=", UrlEncode(arguments.Get(name)));
  }
  Table table({"at", "node", "caller", "person", "what", "request id"});
  return ShowList(kName, arguments, **client, list, &table,
                  [&](const boost::json::object& note, const auto&) {
                    table.Add({JsonText(note, "at"), JsonText(note, "node"), JsonText(note, "caller"),
                               JsonText(note, "person"), InWords(note), JsonText(note, "request_id")});
                  });
}

}  // namespace

CliCommand AccessJournalCommand() {
  const std::vector<Flag> flags = WithConnectionFlags({
      {"caller", "NAME", "", "only of this key, or ISSUER/SUB"},
      {"from", "TIME", "", "noted at this time or later, as 2026-03-31T12:00:00Z"},
      {"until", "TIME", "", "noted at this time or before"},
      {"max", "N", "100", "at most so many; 0: all"},
      kAllFlag,
  });
  return {kName, kHelp, flags, kExitCodes, {{"", kEveryFlag, Run, {kAllOrMax}, "ledger"}}};
}

}  // namespace paxledger
