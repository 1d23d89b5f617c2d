#include <memory>
#include <string>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_replace.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/listing.h"
#include "ops/ledgerctl/cli/table.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl access-journal";
constexpr char kHelp[] = R"(Show the audit log of sensitive and rejected requests.

Usage: ledgerctl access-journal [flags]

The journal records who requested a correction, an export, personal data or a cluster change, and how many requests were rejected.
The newest entry comes first. An entry shows that a request was admitted, but not how it ended.
With --json, entries include the digest of the request body. See docs/guides/approvals.md.

Examples:
  ledgerctl access-journal --caller checkout --from 2026-03-31T00:00:00Z
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  success
  1  the request was rejected
  2  the command line is wrong
  4  no node could process the request
)";

std::string InWords(const boost::json::object& note) {
  std::string path = JsonText(note, "route");
  if (JsonText(note, "kind") == "refusals") {
    const int64_t status = JsonInteger(note, "status");
    return absl::StrCat(JsonInteger(note, "count"), " rejected in this minute",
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
  TextTable table({"at", "node", "caller", "person", "request", "request id", "client address"});
  return ShowList(kName, arguments, **client, list, &table,
                  [&](const boost::json::object& note, const auto&) {
                    table.Add({JsonText(note, "at"), JsonText(note, "node"), JsonText(note, "caller"),
                               JsonText(note, "person"), InWords(note), JsonText(note, "request_id"),
                               JsonText(note, "client_address")});
                  });
}

}  // namespace

CliCommand AccessJournalCommand() {
  const std::vector<Flag> flags = WithConnectionFlags({
      {"caller", "NAME", "", "only entries of this key, or of a JWT's ISSUER/SUB"},
      {"from", "TIME", "", "only entries at or after this time"},
      {"until", "TIME", "", "only entries at or before this time"},
      {"max", "N", "100", "show at most this many; 0 shows all"},
      kAllFlag,
  });
  return {kName, kHelp, flags, kExitCodes, {{"", kEveryFlag, Run, {kAllOrMax}, "ledger"}}};
}

}  // namespace paxledger
