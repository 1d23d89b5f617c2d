#include "absl/strings/str_cat.h"
#include "base/json/json_fields.h"
#include "clients/cpp/src/requests.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {

namespace {

constexpr std::string_view kName = "ledgerctl audit reindex";

constexpr char kHelp[] = R"(Rebuild an index that an audit found to be wrong.

Usage: ledgerctl audit reindex --index KIND --data-centre NAME --shard N [flags]

The audit's finding has the whole command. The replica builds the index again in the background, and reads that need it wait meanwhile.
The index `transfers` is copied from another replica, together with the shard's state. Run a full audit afterwards.
See docs/guides/audit.md.

Examples:
  ledgerctl audit reindex --index days --data-centre dc1 --shard 0 --ledger shop
)";

constexpr char kExitCodes[] = R"(
Exit codes:
  0  the rebuild has started
  1  the replica has no such index, or the request was rejected
  2  the command line is wrong
  4  the replica does not respond
)";

ExitCode Reindex(const Arguments& arguments) {
  for (const char* flag : {"index", "data-centre", "shard"}) {
    if (!arguments.Given(flag))
      return ReportUsage(kName, absl::InvalidArgumentError(absl::StrCat("--", flag, " is missing")));
  }
  const absl::StatusOr<std::unique_ptr<Client>> client = Connect(arguments, 1);
  if (!client.ok()) return ReportUsage(kName, client.status());
  ClientRequest request{HttpMethod::kPost,
                        absl::StrCat("/v1/cluster/shards/", UrlEncode(arguments.Get("shard")), "/reindex")};
  JsonFields(&request.body)
      .Text("index", arguments.Get("index"))
      .Text("data_centre", arguments.Get("data-centre"))
      .Text("ledger", arguments.Get("ledger"));
  const ClientAnswer answer = (*client)->Call(std::move(request));
  if (const absl::Status status = AnswerStatus(answer); !status.ok()) return ReportFailure(kName, status);
  if (arguments.Given("json")) {
    WriteJson(answer.body);
  } else {
    Say("the rebuild has started in %s\n", arguments.Get("data-centre"));
  }
  return ExitCode::kOk;
}

}  // namespace

CliCommand AuditReindexCommand() {
  return {kName,
          kHelp,
          WithConnectionFlags({{"index", "KIND", "", "days, search, sums or transfers (required)"},
                               {"data-centre", "NAME", "", "the data centre of the replica (required)"},
                               {"shard", "N", "", "the shard (required)"}}),
          kExitCodes,
          {{"", kEveryFlag, Reindex}}};
}

}  // namespace paxledger
