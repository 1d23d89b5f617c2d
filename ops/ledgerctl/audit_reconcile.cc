#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "api/client/requests.h"
#include "api/wire/message.h"
#include "base/json_fields.h"
#include "files/cells/text.h"
#include "ops/ledgerctl/await_job.h"
#include "ops/ledgerctl/commands.h"
#include "ops/ledgerctl/mappings.h"
#include "ops/ledgerctl/reconciliation_view.h"
#include "ops/ledgerctl/terminal.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl audit reconcile";
constexpr absl::Duration kUpload = absl::Seconds(60);
constexpr char kHelp[] = R"(ledgerctl audit reconcile FILE --account ID [flags]

Matches another party's statement (CSV, TSV, XLSX, camt, MT940, OFX, BAI2) with the account's own: by end-to-end id and reference,
one to one and one to many. What agrees in amount and day alone is proposed; `ledgerctl audit decide` settles it. What stays open
is carried to the next statement. The same period again replaces the attempt before.

Columns are found by their names; templates name them, as {booking}-{number}. An empty one says that there is no such column.

Flags:
)";
constexpr char kExitCodes[] = R"(
Exit codes: 0 everything is explained; 1 refused, or the file cannot be read; 2 wrong usage, or a flag has to decide;
            3 the outcome is not known; 4 no data centre answers; 5 something differs, is missing or only proposed, or balances do not fit
)";

std::vector<Flag> ReconcileFlags() {
  return WithReadingFlags(
      files::Purpose::kReconcile,
      WithResultFlags(
          {{"account", "ID", "", "the account that the statement is of"},
           {"debit", "TEMPLATE", "", "the same as --amount-out"},
           {"opposite", "", "",
            "the statement's credits are debits of the account: it mirrors one that they keep"},
           {"days", "NUMBER", "3", "how far apart the dates of a match may be"},
           {"from", "TIME", "", "where the period begins; without it, with the statement's earliest line"},
           {"until", "TIME", "", "where it ends"},
           {"alone", "", "", "without what earlier statements left open, and leave nothing to later ones"}}));
}

/// For a node of a release that takes no files as they are.
std::string JsonBody(const Arguments& arguments, uint64_t days, const std::string& csv) {
  std::string body;
  {
    JsonFields to(&body);
    to.Text("ledger", arguments.Get("ledger")).Text("account", arguments.Get("account"));
    for (const char* name : {"from", "until", "delimiter"}) to.TextIfAny(name, arguments.Get(name));
    to.TextIfAny("date_format", arguments.Get("date-format"));
    to.Text("perspective", arguments.Given("opposite") ? "opposite" : "same")
        .Number("days_apart_max", days)
        .Text("csv", csv);
    JsonFields columns(to.Value("columns"));
    for (const char* name : {"reference", "amount", "debit", "date"})
      columns.TextIfAny(name, arguments.Get(name));
  }
  return body;
}

ClientAnswer Upload(const Arguments& arguments, Client& client, uint64_t days, const files::Mapping& mapping,
                    const std::string& file) {
  std::string target =
      files::Cat("/v1/audit/statements?days_apart_max=", days, "&mapping=", UrlEncode(mapping.Text()),
                 arguments.Given("opposite") ? "&perspective=opposite" : "",
                 arguments.Given("alone") ? "&alone=true" : "");
  for (const char* name : {"ledger", "account", "from", "until"}) {
    if (!arguments.Get(name).empty()) target += files::Cat("&", name, "=", UrlEncode(arguments.Get(name)));
  }
  // 202 is the answer here, and nothing that has to be asked again.
  ClientAnswer started = client.Call({.method = HttpMethod::kPost,
                                      .target = target,
                                      .body = file,
                                      .repeat = Repeat::kNever,
                                      .timeout = kUpload,
                                      .server_deadline = kUpload,
                                      .content_type = "application/octet-stream"});
  if (ProblemCode(started.body) != "not_found") return started;
  Complain("the node is of an older release: it reads plain CSV only, and matches by amount too\n");
  return client.Call({.method = HttpMethod::kPost,
                      .target = "/v1/audit/reconciliations",
                      .body = JsonBody(arguments, days, file),
                      .repeat = Repeat::kNever,
                      .timeout = kUpload});
}

ExitCode Run(const Arguments& arguments) {
  if (arguments.Get("account").empty()) return ReportUsage(kName, files::Question("--account is needed"));
  const std::string& path = arguments.positional().front();
  const absl::StatusOr<uint64_t> days = arguments.GetNumber("days", 0, 366);
  absl::StatusOr<files::Mapping> mapping =
      days.ok() ? ReadMapping(arguments, files::Purpose::kReconcile) : days.status();
  absl::Status status = mapping.ok() ? CheckResultFlags(arguments) : mapping.status();
  if (status.ok() && arguments.Given("debit")) status = mapping->Set("amount-out", arguments.Get("debit"));
  const absl::StatusOr<files::Spool> file = status.ok() ? files::Spool::OfFile(path) : status;
  if (!file.ok()) return ReportReading(kName, file.status());
  if (file->size() > kStatementBytesMax)
    return ReportFailure(
        kName, files::Unreadable(path, ": more than ", kStatementBytesMax >> 20, " MiB: split the period"));
  const absl::StatusOr<std::unique_ptr<Client>> client = Connect(arguments, 1);
  if (!client.ok()) return ReportUsage(kName, client.status());
  const ClientAnswer started = Upload(arguments, **client, *days, *mapping, file->Read(0, file->size()));
  absl::StatusOr<boost::json::object> job = ReadObject(started);
  if (!job.ok()) return ReportFailure(kName, job.status());
  job = AwaitJob(**client, {ReconciliationPath(JsonText(*job, "id")), started.endpoint, "reconciling"});
  if (!job.ok())
    return ReportReading(kName, {job.status().code(), files::Cat(path, ": ", job.status().message())});
  const files::Mapping used =
      files::Mapping::Parse(JsonText(JsonObject(*job, "result"), "mapping")).value_or(files::Mapping());
  std::string found;
  for (const auto& [name, value] : used.values()) {
    if (!mapping->Has(name) && value.starts_with('{') && value != "{" + name + "}")
      found += files::Cat(" --", name, " '", value, "'");
  }
  if (!found.empty()) Complain("reading: as with%s\n", found);
  mapping->Propose(used);
  status = SaveMapping(arguments, mapping->Text());
  return status.ok() ? ShowReconciliation(kName, arguments, **client, *job) : ReportReading(kName, status);
}

}  // namespace

CliCommand AuditReconcileCommand() {
  return {kName,
          kHelp,
          ReconcileFlags(),
          kExitCodes,
          {{"FILE", kEveryFlag, Run, {Excludes("debit", "amount-out")}}}};
}

}  // namespace paxledger
