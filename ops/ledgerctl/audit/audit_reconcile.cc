#include <algorithm>
#include <array>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "api/http/wire/message.h"
#include "base/json/json_fields.h"
#include "base/text/fields.h"
#include "clients/cpp/src/requests.h"
#include "clients/cpp/src/upload_time.h"
#include "files/cells/day.h"
#include "files/cells/text.h"
#include "files/rows/reader.h"
#include "ops/ledgerctl/audit/audit_settings.h"
#include "ops/ledgerctl/audit/reconciliation_view.h"
#include "ops/ledgerctl/cli/await_job.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/terminal.h"
#include "ops/ledgerctl/import/mappings.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl audit reconcile";
constexpr absl::Duration kUpload = absl::Seconds(60);  // in addition to the time for sending the file
constexpr char kHelp[] = R"(Reconcile a bank statement with an account.

Usage: ledgerctl audit reconcile FILE --account ID [flags]
       ledgerctl audit reconcile --again --account ID [flags]

FILE is CSV, TSV, XLSX, camt, MT940, OFX or BAI2. Lines are matched by end-to-end id and reference, one to one and one to many.
A match by amount and day alone is only proposed: confirm it with `ledgerctl audit decide`.
The result has all open items of the account. Files may overlap, repeat and come in any order.
A flag overrides the account's settings: see `ledgerctl audit settings`.

Columns are detected by their names. To choose them yourself, give a TEMPLATE such as '{booking}-{number}'.
An empty template means that there is no such column. See docs/guides/reconciliation.md.

Examples:
  ledgerctl audit reconcile march.csv --account bank --html march.html
  ledgerctl audit reconcile march.csv --account bank --strict --through 2026-03-31 --retention 90d
  ledgerctl audit reconcile --again --account bank
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  everything is matched or explained
  1  the request was rejected, or the file could not be read
  2  the command line is wrong, or the file is ambiguous and needs another flag
  3  the outcome is not known
  4  no node could process the request
  5  items differ, are missing or are only proposed, or a check has failed
)";

std::vector<Flag> ReconcileFlags() {
  return WithReadingFlags(
      files::Purpose::kReconcile,
      WithResultFlags(
          {{"account", "ID", "", "the account to reconcile (required)"},
           {"debit", "TEMPLATE", "", "the same as --amount-out"},
           {"opposite", "", "",
            "treat the statement's credits as debits, for an account that mirrors the bank's"},
           {"days", "NUMBER", "3", "the most days that the dates of a match may differ by"},
           {"from", "TIME", "", "the first day of the period (default: that of the statement)"},
           {"until", "TIME", "", "the last day of the period (default: that of the statement)"},
           {"retention", "DURATION", "",
            "erase the statement's text after this time, such as 90d (default: never)"},
           {"tolerance", "AMOUNT", "", "match amounts that differ by up to this much, such as 0.05"},
           {"group-by", "FIELD", "", "match transfers with the same value of this metadata field together"},
           {"transit-days", "NUMBER", "",
            "an open transfer is in transit, and not missing, until it is this many days old"},
           {"strict", "", "",
            "exit with 5 also if the files do not prove the balance, or a statement number is missing"},
           {"through", "DAY", "",
            "exit with 5 unless a closing balance reaches this day, such as 2026-03-31"},
           {"replaces", "ID", "", "withdraw the file of this reconciliation, which FILE corrects"},
           {"again", "", "", "compare the open items with the ledger again, without a file"},
           {"dry-run", "", "", "show the result, and store nothing"},
           {"settings", "FILE", "", "with --dry-run, try these settings instead of the stored ones"},
           {"alone", "", "", "carry no open items over from earlier statements, or to later ones"}}));
}

/// The flags that are numbers in the request.
struct UploadNumbers {
  uint64_t days = 0;
  uint64_t retention_s = 0;  // 0: none
};

absl::StatusOr<UploadNumbers> ReadUploadNumbers(const Arguments& arguments) {
  constexpr uint64_t kRetentionDaysMax = 36'525;
  constexpr uint64_t kDaySeconds = 86'400;
  const absl::StatusOr<uint64_t> days = arguments.GetNumber("days", 0, 366);
  if (!days.ok()) return days.status();
  if (!arguments.Given("retention")) return UploadNumbers{*days};
  // Other durations end at one year.
  const std::string_view text = arguments.Get("retention");
  const uint64_t whole_days =
      text.ends_with('d') ? ParseUint64(text.substr(0, text.size() - 1)).value_or(0) : 0;
  if (whole_days >= 1 && whole_days <= kRetentionDaysMax)
    return UploadNumbers{*days, whole_days * kDaySeconds};
  const absl::Duration retention = arguments.GetDuration("retention").value_or(absl::ZeroDuration());
  if (retention < absl::Seconds(1))
    return files::Question("--retention must be a duration from 1s to ", kRetentionDaysMax, "d, not '", text,
                           "'");
  return UploadNumbers{*days, static_cast<uint64_t>(absl::ToInt64Seconds(retention))};
}

/// For a node of a release that takes no files as they are.
std::string JsonBody(const Arguments& arguments, UploadNumbers numbers, const std::string& csv) {
  std::string body;
  {
    JsonFields to(&body);
    to.Text("ledger", arguments.Get("ledger")).Text("account", arguments.Get("account"));
    for (const char* name : {"from", "until", "delimiter"}) to.TextIfAny(name, arguments.Get(name));
    to.TextIfAny("date_format", arguments.Get("date-format"));
    to.Text("perspective", arguments.Given("opposite") ? "opposite" : "same")
        .Number("days_apart_max", numbers.days)
        .Text("csv", csv);
    // Such a node rejects the field, and so does not keep what was meant to expire.
    if (numbers.retention_s != 0) to.Number("retention_seconds", numbers.retention_s);
    JsonFields columns(to.Value("columns"));
    for (const char* name : {"reference", "amount", "debit", "date"})
      columns.TextIfAny(name, arguments.Get(name));
  }
  return body;
}

/// The parameters for the flags that were given, each after an `&`.
absl::StatusOr<std::string> QueryOf(const Arguments& arguments, UploadNumbers numbers) {
  if (arguments.Given("through") && !files::ParseIsoDay(arguments.Get("through")).has_value())
    return files::Question("--through must be a date such as 2026-03-31, not ",
                           files::Quoted(arguments.Get("through")));
  if (arguments.Given("replaces") && arguments.Get("replaces").empty())
    return files::Question("--replaces needs the id of a reconciliation");
  if (arguments.Given("settings") && !arguments.Given("dry-run"))
    return files::Question(
        "--settings needs --dry-run. To store the settings, use `ledgerctl audit settings`");
  std::string query = files::Cat(arguments.Given("days") ? files::Cat("&days_apart_max=", numbers.days) : "",
                                 arguments.Given("opposite") ? "&perspective=opposite" : "",
                                 arguments.Given("strict") ? "&strict=true" : "",
                                 arguments.Given("alone") ? "&alone=true" : "",
                                 arguments.Given("dry-run") ? "&dry_run=true" : "");
  for (std::string name : {"from", "until", "tolerance", "group-by", "transit-days", "through", "replaces"}) {
    std::string value = arguments.Get(name);
    if (files::Listed(name, "from until") && ParseTime(value + "T00:00:00Z").has_value())
      value += "T00:00:00Z";
    std::ranges::replace(name, '-', '_');
    if (!value.empty()) query += files::Cat("&", name, "=", UrlEncode(value));
  }
  if (numbers.retention_s != 0) query += files::Cat("&retention_seconds=", numbers.retention_s);
  const absl::StatusOr<std::string> settings =
      arguments.Given("settings") ? ReadSettingsFile(arguments.Get("settings")) : "";
  if (!settings.ok()) return settings.status();
  return settings->empty() ? query : files::Cat(query, "&settings=", UrlEncode(*settings));
}

ClientAnswer Upload(const Arguments& arguments, Client& client, UploadNumbers numbers,
                    const std::string& parameters, const std::string& file) {
  const std::string query =
      files::Cat("/audit/statements?account=", UrlEncode(arguments.Get("account")), parameters);
  // 202 is the answer here, and nothing that has to be asked again.
  const std::string ledger = UrlEncode(arguments.Get("ledger"));
  ClientRequest request{.method = HttpMethod::kPost,
                        .target = files::Cat("/v1", query, "&ledger=", ledger),
                        .body = file,
                        .repeat = Repeat::kNever,
                        .timeout = kUpload + UploadTime(file.size()),
                        .server_deadline = kUpload,
                        .content_type = "application/octet-stream"};
  ClientAnswer started = CallAtLiveEndpoint(client, request);
  if (started.http_status == 403) {  // the key may be limited to the ledger
    request.target = files::Cat("/v1/ledgers/", ledger, query);
    ClientAnswer in_ledger = CallAtLiveEndpoint(client, std::move(request));
    return ProblemCode(in_ledger.body) == "not_found" ? started : in_ledger;
  }
  if (ProblemCode(started.body) != "not_found" ||
      std::ranges::any_of(std::array{"dry-run", "strict", "through", "replaces"},
                          [&](const char* flag) { return arguments.Given(flag); }))
    return started;
  Complain("the node runs an older release: it reads only plain CSV, and also matches lines by amount\n");
  std::string body = JsonBody(arguments, numbers, file);
  const absl::Duration timeout = kUpload + UploadTime(body.size());
  return client.Call({.method = HttpMethod::kPost,
                      .target = "/v1/audit/reconciliations",
                      .body = std::move(body),
                      .repeat = Repeat::kNever,
                      .timeout = timeout});
}

ExitCode ReconcileFile(const Arguments& arguments, UploadNumbers numbers, const std::string& query) {
  const std::string& path = arguments.positional().front();
  absl::StatusOr<files::Mapping> mapping = ReadMapping(arguments, files::Purpose::kReconcile);
  absl::Status status = mapping.status();
  if (status.ok() && arguments.Given("debit")) status = mapping->Set("amount-out", arguments.Get("debit"));
  const absl::StatusOr<files::Spool> file = status.ok() ? files::Spool::OfFile(path) : status;
  if (!file.ok()) return ReportReading(kName, file.status());
  if (file->size() > kStatementBytesMax)
    return ReportFailure(
        kName, files::Unreadable(path, ": more than ", kStatementBytesMax >> 20, " MiB: split the period"));
  const absl::StatusOr<std::unique_ptr<Client>> client = Connect(arguments, 1);
  if (!client.ok()) return ReportUsage(kName, client.status());
  // A whole profile may not fit into a URL.
  mapping = files::ResolveProfile(*file, *std::move(mapping), files::Purpose::kReconcile);
  if (!mapping.ok())
    return ReportReading(kName,
                         {mapping.status().code(), files::Cat(path, ": ", mapping.status().message())});
  const auto upload = [&](std::string_view more) {
    return Upload(arguments, **client, numbers,
                  files::Cat(query, "&mapping=", UrlEncode(mapping->Text()), more),
                  file->Read(0, file->size()));
  };
  ClientAnswer started = upload(arguments.Given("mapping") ? "&stored_mapping=false" : "");
  // A node of an earlier release has no settings, and rejects the parameter.
  if (started.http_status == 400 && files::Holds(started.body, "stored_mapping")) started = upload("");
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
  if (!found.empty()) Complain("reading: detected the columns%s\n", found);
  mapping->Propose(used);
  status = SaveMapping(arguments, mapping->Text());
  return status.ok()
             ? ShowReconciliation(kName, arguments, **client, *job, ReconciliationPath(JsonText(*job, "id")))
             : ReportReading(kName, status);
}

ExitCode Run(const Arguments& arguments) {
  if (arguments.Get("account").empty()) return ReportUsage(kName, files::Question("--account is needed"));
  const absl::StatusOr<UploadNumbers> numbers = ReadUploadNumbers(arguments);
  const absl::StatusOr<std::string> query = numbers.ok() ? QueryOf(arguments, *numbers) : numbers.status();
  if (absl::Status status = query.ok() ? CheckResultFlags(arguments) : query.status(); !status.ok())
    return ReportReading(kName, status);
  if (arguments.Given("again") != arguments.positional().empty())
    return ReportUsage(kName,
                       files::Question(arguments.Given("again") ? "--again takes no FILE"
                                                                : "FILE is needed, unless you give --again"));
  if (!arguments.Given("again")) return ReconcileFile(arguments, *numbers, *query);
  for (const files::Option& option : files::OptionsFor(files::Purpose::kReconcile)) {
    if (arguments.Given(option.name))
      return ReportUsage(
          kName, files::Question("--", option.name, " cannot be combined with --again, which reads no file"));
  }
  const absl::StatusOr<std::unique_ptr<Client>> client = Connect(arguments, 1);
  if (!client.ok()) return ReportUsage(kName, client.status());
  const absl::StatusOr<boost::json::object> job =
      ReconcileAgain(**client, {arguments.Get("ledger"), arguments.Get("account")}, *query);
  return job.ok()
             ? ShowReconciliation(kName, arguments, **client, *job, ReconciliationPath(JsonText(*job, "id")))
             : ReportReading(kName, job.status());
}

}  // namespace

CliCommand AuditReconcileCommand() {
  return {kName,
          kHelp,
          ReconcileFlags(),
          kExitCodes,
          {{"[FILE]",
            kEveryFlag,
            Run,
            {Excludes("debit", "amount-out"), Excludes("replaces", "alone"),
             Excludes("again", "alone replaces from until opposite retention debit mapping save-mapping")}}}};
}

}  // namespace paxledger
