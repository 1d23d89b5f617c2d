#include <cstdint>
#include <filesystem>
#include <fstream>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "base/json/exact_json.h"
#include "base/json/json_fields.h"
#include "base/limits.h"
#include "base/status/cause.h"
#include "base/text/decimal.h"
#include "files/cells/text.h"
#include "files/payments/posting.h"
#include "files/rows/reader.h"
#include "ledger/account_pattern.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/pages.h"
#include "ops/ledgerctl/cli/terminal.h"
#include "ops/ledgerctl/import/balance_files.h"
#include "ops/ledgerctl/import/import_run.h"
#include "ops/ledgerctl/import/mappings.h"
#include "ops/ledgerctl/import/request_command.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl import";
constexpr char kHelp[] =
    R"(Book the payments in a spreadsheet, a bank statement or a payment provider's report.

Usage: ledgerctl import FILE [flags]

FILE is CSV, TSV, XLSX, camt.053, MT940, OFX or BAI2. Its encoding, delimiter, header, decimal mark and date order are detected.
If the file is ambiguous, nothing is booked, and the message names the flag to add.
Reports of providers such as Stripe, Adyen and PayPal are recognised by their header: see `ledgerctl mapping list`.
Running an import again books nothing twice, and completes an import that was interrupted.

A TEMPLATE is text with column names in braces, such as 'acct:{account_id}'. {3} is the third column, and {name|id} turns a value
into a valid id. {row} is the number of the data row, and {{ is a literal brace. An empty template means that there is no such column.
If you give no templates, the command proposes a mapping.

Rows are booked in any order. With --ordered or --clients 1, rows that share an account are booked one after another,
so each row has the same outcome as in a line-by-line import. That is slow if one account, such as the bank's, is in every row.
--ordered-accounts 'c:*' keeps the order of only the matching accounts.

The file of --accounts is read in the same notation as FILE, including --minor-units. Give it other options with --accounts-mapping.

In CSV files, PaxLedger writes a ' before text that a spreadsheet would treat as a formula. The import removes it again.

With --format requests, each line of FILE is a JSON object with one key: account, transfer, transaction or refund. Its value is the body
of that API request, with an id. Flags for columns do not apply. See docs/guides/migration.md.

See docs/guides/files.md and docs/reference/file-formats.md.

Examples:
  ledgerctl import march.csv --debit outside --credit bank --asset EUR/2 --amount '{amount}' --open-accounts none --dry-run
  ledgerctl import orders.csv --id 'order-{id}' --debit 'c:{account}' --credit shop --amount '{amount}' --asset EUR/2 --rejects bad.csv
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  every row was booked, was already booked, or is not a payment
  1  the cluster rejected a request, a file could not be read or written, or a failed check stopped the import
  2  the command line is wrong, or the file is ambiguous and needs another flag
  3  the outcome of some rows is not known: run the command again
  4  no node could process the request
  5  rows were declined, rejected or left in doubt, the file's balances do not add up, or --check found a difference
)";

std::vector<Flag> ImportFlags() {
  return WithReadingFlags(
      files::Purpose::kImport,
      {
          {"dry-run", "", "", "show what would happen, and change nothing"},
          {"check", "", "",
           "with --format requests: list the lines that are missing from the ledger or differ; change "
           "nothing"},
          {"take-doubtful", "", "", "also book possible duplicates, and files whose balances do not add up"},
          {"open-accounts", "LIMIT", "",
           "first create the missing accounts with this limit rule, as in `account create --limit`"},
          {"fund", "exact|AMOUNT", "",
           "first give each paying account the sum of its rows (exact), or a fixed amount"},
          {"fund-id", "TEMPLATE", "fund-{account}", "the ids of the funding transfers"},
          {"fund-date", "DAY", "",
           "the business day of the funding (default for balances: the day before the first row)"},
          {"funding-account", "ID", "world",
           "the account that pays for the funding; it is created without a limit"},
          {"accounts", "FILE", "", "a second file that lists more accounts to create and fund"},
          {"accounts-delimiter", "CHAR", "", "the delimiter of --accounts (default: that of --delimiter)"},
          {"accounts-mapping", "NAME", "",
           "a mapping with the options for --accounts, such as `direction = {dr_cr}`",
           Flag::Content::kTextOrPath},
          {"account-id", "TEMPLATE", "", "the account id for a row of --accounts"},
          {"account-fund", "TEMPLATE|AMOUNT", "",
           "the balance of each account of --accounts; a debt needs --advice"},
          {"rejects", "FILE", "",
           "write rows that were not booked here; fix them and import them with the same flags"},
          {"report", "FILE", "", "write the outcome of each row to this file as CSV"},
          {"ordered", "", "", "book each account's rows in order: by --date if given, else as in the file"},
          {"ordered-accounts", "PATTERN", "",
           "like --ordered, but only for the accounts that match, such as 'c:*'"},
          {"advice", "", "",
           "book rows and funding as advices, which pass limits and freezes, and are not spending"},
          {"clients", "N", "4", "the number of concurrent requests"},
          {"batch", "N", "1000", "the number of rows in one request; 1 sends single transfers"},
          {"give-up", "DURATION", "120s", "how long to retry a row before its outcome counts as unknown"},
      });
}

ImportOptions ReadSetup(const Arguments& arguments, const files::Mapping& mapping) {
  ImportOptions options;
  options.asset = mapping.Get("asset");
  options.scale = AssetScale(options.asset).value_or(0);
  options.advice = arguments.Given("advice");
  options.open_limit = arguments.Get("open-accounts");
  options.fund = arguments.Get("fund");
  options.fund_id = arguments.Get("fund-id");
  options.fund_date = arguments.Get("fund-date");
  options.funding_account = arguments.Get("funding-account");
  options.account_id = arguments.Get("account-id");
  options.account_fund = arguments.Get("account-fund");
  options.picks_fund_date = !arguments.Given("fund-date") && files::Holds(options.account_fund, "{");
  return options;
}

/// What does not fit together.
absl::Status CheckTogether(const Arguments& arguments, const ImportOptions& options) {
  const std::string& limit = options.open_limit;
  if (!limit.empty() && limit != "none" && limit != "debits_must_not_exceed_credits" &&
      limit != "credits_must_not_exceed_debits") {
    return absl::InvalidArgumentError(absl::StrCat("--open-accounts: '", limit, "' is not a limit rule"));
  }
  if (!options.fund.empty() && options.fund != "exact") {
    const absl::StatusOr<Amount> fixed = ParseDecimal(options.fund, options.scale);
    if (!fixed.ok()) return absl::InvalidArgumentError(absl::StrCat("--fund: ", fixed.status().message()));
  }
  if (options.fund_id.find("{account}") == std::string::npos) {
    return absl::InvalidArgumentError("--fund-id must contain {account}");
  }
  if (const std::string& day = options.fund_date;
      !day.empty() && files::DayText(files::ParseIsoDay(day).value_or(0)) != day)
    return absl::InvalidArgumentError(
        absl::StrCat("--fund-date: '", day, "' is not a day such as 2019-12-31"));
  const bool has_accounts = !arguments.Get("accounts").empty();
  if (has_accounts == options.account_id.empty()) {
    return absl::InvalidArgumentError("--accounts and --account-id must be used together");
  }
  if (!options.account_fund.empty() && (!has_accounts || !options.fund.empty())) {
    return absl::InvalidArgumentError("--account-fund requires --accounts, and cannot be used with --fund");
  }
  return absl::OkStatus();
}

absl::StatusOr<BatchLimits> ReadLimits(const Arguments& arguments) {
  if (const std::string& pattern = arguments.Get("ordered-accounts");
      arguments.Given("ordered-accounts") && (pattern.empty() || !IsAccountPattern(pattern))) {
    return absl::InvalidArgumentError(
        absl::StrCat("--ordered-accounts: '", pattern, "' is not a pattern such as 'c:*' or 'user:**'"));
  }
  const absl::StatusOr<uint64_t> clients = arguments.GetNumber("clients", 1, 1024);
  if (!clients.ok()) return clients.status();
  const absl::StatusOr<uint64_t> batch = arguments.GetNumber("batch", 1, limits::kBatchItemsMax);
  if (!batch.ok()) return batch.status();
  const absl::StatusOr<absl::Duration> give_up = arguments.GetDuration("give-up");
  if (!give_up.ok()) return give_up.status();
  return BatchLimits{.clients = *clients, .batch = *batch, .give_up = *give_up};
}

absl::StatusOr<files::File> Open(const std::string& path, files::Mapping mapping, files::Purpose purpose) {
  const absl::StatusOr<files::Spool> bytes = files::Spool::OfFile(path);
  if (!bytes.ok()) return bytes.status();
  return files::Inspect(Shown(path), *bytes, std::move(mapping), purpose);
}

absl::Status CheckComplete(const Arguments& arguments, const files::File& file) {
  std::vector<std::string> lacking;
  for (const std::string_view option : files::LackingOptions(file)) {
    lacking.push_back(files::Cat("--", option));
    if (option != "amount") continue;
    lacking.back() += files::Cat(" '", file.mapping.Get("amount"), "'");
    if (file.Has(files::kFee)) lacking.back() += files::Cat(" with --fee '", file.mapping.Get("fee"), "'");
  }
  if (!lacking.empty())
    return files::Question(absl::StrJoin(lacking, ", "),
                           " must be given; nothing was booked. The mapping above is a proposal: save it "
                           "with --save-mapping NAME, then use it with --mapping NAME");
  for (const char* output : {"rejects", "report"}) {
    const std::string& path = arguments.Get(output);
    std::error_code absent;
    if (path.empty()) continue;
    if (std::filesystem::equivalent(path, arguments.positional()[0], absent) &&
        !(file.rejects && !arguments.Given("dry-run") && output == std::string_view("rejects")))
      return files::Question("--", output, " would overwrite the file that you are importing");
    if (!std::filesystem::is_other(path, absent) && !std::ofstream(path, std::ios::app))
      return files::Unreadable("cannot write '", path, "'");
  }
  return AssetScale(file.given.Get("asset")).status();
}

/// The number of a row shifts with each download: then what is new is refused, and what is old is paid again.
absl::Status CheckCountedIds(const ImportRun& run) {
  if (!run.file.roles[files::kId].counts_rows()) return absl::OkStatus();
  absl::Status found;
  ImportResult unused;
  const absl::Status tried =
      run.Send(ImportRun::Effect::kTrial, &unused, [&](const files::Payment&, const RowOutcome& outcome) {
        if (outcome.kind == RowOutcome::Kind::kUnknown)
          found = absl::UnavailableError(outcome.why + "; nothing was booked");
        if (outcome.code == "idempotency_conflict")
          found =
              files::Unreadable(run.file.name, ": ", outcome.why,
                                "; nothing was booked. The row number {row} changes with each download: "
                                "remove the rows that were already imported, and leave out --id from now on");
        return found.ok();
      });
  if (CauseOf(tried) != Cause::kUnknownRoute) return tried.ok() ? found : tried;
  Complain(
      "the cluster runs an older release, so the ids cannot be checked for conflicts before the import\n");
  return absl::OkStatus();
}

/// The cluster keeps a report in clear, and why a row was left out may quote it.
std::string WithoutQuotes(const std::string& report) {
  boost::json::object kept = ParseJsonObject(report).value_or(boost::json::object());
  std::vector<boost::json::object> rows = JsonObjects(kept, "not_posted");
  for (boost::json::object& row : rows) row["why"] = JsonText(row, "code");
  kept["not_posted"] = boost::json::array(rows.begin(), rows.end());
  return ExactJsonText(kept);
}

ExitCode Finish(const Arguments& arguments, const ImportRun& run, const ImportReport& report) {
  using enum RowOutcome::Kind;
  const bool dry = arguments.Given("dry-run");
  const files::ImportChecks& checks = run.list.checks();
  const std::vector<std::string>& findings = checks.findings;
  std::string json;
  {
    JsonFields to(&json);
    report.AddTo(to);
    to.TextIfAny("mapping_name", arguments.Get("mapping"))
        .TextList("findings", findings)
        .List("checks", checks.results, files::AppendCheckJson)
        .Flag("dry_run", dry);
  }
  report.TellRows();
  if (arguments.Given("json")) {
    WriteJson(json);
  } else if (dry) {
    Say("%s new, %s already there, %s skipped, %s declined, %s in doubt; each row was checked separately "
        "against the current ledger\ndry run: nothing was booked\n",
        Grouped(report.count(kAccepted)), Grouped(report.count(kAlreadyThere)),
        Grouped(report.count(kSkipped)), Grouped(report.count(kRefused)), Grouped(report.count(kInDoubt)));
  } else {
    report.PrintTable();
  }
  if (const absl::Status written = report.Write(); !written.ok()) return ReportFailure(kName, written);
  if (run.file.Has(files::kSubject)) json = WithoutQuotes(json);
  const absl::Status kept =
      dry ? absl::OkStatus() : PostRecord(run.client, run.ledger_path + "/imports", json);
  if (!kept.ok())
    Complain("%s: the report of this import could not be saved in the cluster: %s\n", kName, kept.message());
  if (report.count(kUnknown) > 0) {
    Complain("%s: the outcome of some rows is unknown. Run the command again; no row will be booked twice\n",
             kName);
    return ExitCode::kUnfinished;
  }
  const bool whole = report.count(kRefused) + report.count(kInDoubt) == 0 &&
                     (findings.empty() || arguments.Given("take-doubtful"));
  return whole ? ExitCode::kOk : ExitCode::kDifference;
}

ExitCode Execute(const Arguments& arguments, ImportRun& run, const files::File* accounts) {
  using Doubts = files::PaymentList::Doubts;
  const bool dry = arguments.Given("dry-run"), takes_all = arguments.Given("take-doubtful");
  // Any answer will do: who may post need not be able to read.
  absl::Status status = run.client.Call({.target = "/livez", .timeout = absl::Seconds(10)}).failure;
  if (status.ok()) status = run.ReadCalendar();
  if (status.ok() && (!run.setup.open_limit.empty() || accounts != nullptr))
    status = run.setup.chart.Read(run.client, run.ledger_path);
  if (status.ok() && accounts != nullptr) {
    if (const absl::Status checked = CheckAccountsFile(*accounts, run.setup); !checked.ok())
      return ReportReading(kName, checked);
  }
  if (status.ok()) status = run.Recall();
  const absl::StatusOr<bool> overlaps = status.ok() ? run.OverlapsImportWithoutProfile() : status;
  if (!overlaps.ok()) return ReportFailure(kName, overlaps.status());
  if (*overlaps) return ReportUsage(kName, files::AskAboutImportWithoutProfile(run.file));
  run.list.Settle(takes_all ? Doubts::kTake : Doubts::kLeave);
  if (const absl::Status shown = Preview(run.file, run.list); !shown.ok()) return ReportReading(kName, shown);
  if (!run.list.checks().objection.empty() && !takes_all)
    status = files::Unreadable(run.list.checks().objection);
  ImportReport report(run.file, arguments.Get("rejects"), arguments.Get("report"));
  if (status.ok()) status = CheckCountedIds(run);
  if (status.ok() && !dry) status = run.SetUp(accounts, &report.result());
  if (status.ok() && !dry) status = run.KeepMarks();
  const auto count = [&](const files::Payment& payment, const RowOutcome& outcome) {
    report.Add(payment, outcome);
    return true;
  };
  if (status.ok())
    status = run.Send(dry ? ImportRun::Effect::kTrial : ImportRun::Effect::kReal, &report.result(), count);
  return status.ok() ? Finish(arguments, run, report) : ReportFailure(kName, status);
}

ExitCode Run(const Arguments& arguments) {
  const absl::StatusOr<BatchLimits> limits = ReadLimits(arguments);
  if (limits.ok() && arguments.Get("format") == "requests")
    return ImportRequests(arguments, ImportFlags(), *limits);
  if (limits.ok() && arguments.Given("check"))
    return ReportUsage(kName,
                       files::Question("--check needs --format requests. For other formats, use --dry-run"));
  const absl::StatusOr<files::Mapping> mapping =
      limits.ok() ? ReadMapping(arguments, files::Purpose::kImport) : limits.status();
  const absl::StatusOr<files::File> file =
      mapping.ok() ? Open(arguments.positional()[0], *mapping, files::Purpose::kImport) : mapping.status();
  if (!file.ok()) return ReportReading(kName, file.status());
  TellReading(*file);
  const ImportOptions setup = ReadSetup(arguments, file->given);
  absl::Status status = SaveMapping(arguments, file->mapping.Text());
  if (status.ok()) status = CheckComplete(arguments, *file);
  if (status.ok()) status = CheckTogether(arguments, setup);
  if (!status.ok()) return ReportReading(kName, status);
  absl::StatusOr<files::File> accounts;
  if (!arguments.Get("accounts").empty()) {
    accounts = OpenAccountsFile(arguments, *mapping);
    if (!accounts.ok()) return ReportReading(kName, accounts.status());
    TellReading(*accounts);
  }
  const absl::StatusOr<std::unique_ptr<Client>> client = Connect(arguments, limits->clients);
  if (!client.ok()) return ReportUsage(kName, client.status());
  files::PaymentList list(*file);
  ImportRun run{.client = **client,
                .ledger_path = LedgerPath(arguments),
                .limits = *limits,
                .setup = setup,
                .names_funder = arguments.Given("funding-account"),
                .file = *file,
                .list = list};
  run.ordered_accounts = arguments.Get("ordered-accounts");
  if (run.ordered_accounts.empty() && (arguments.Given("ordered") || limits->clients == 1))
    run.ordered_accounts = kAnySegments;
  if (!run.ordered_accounts.empty() && (file->Has(files::kDate) || list.balances().newest_first))
    run.sequence = files::PaymentList::Order::kOldestFirst;
  return Execute(arguments, run, accounts.ok() ? &*accounts : nullptr);
}

}  // namespace

CliCommand ImportCommand() {
  return {kName,
          kHelp,
          ImportFlags(),
          kExitCodes,
          {{"FILE",
            kEveryFlag,
            Run,
            {Needs("fund-id fund-date", "fund account-fund"),
             Needs("funding-account", "fund account-fund open-accounts"),
             Needs("accounts-delimiter accounts-mapping", "accounts"),
             Needs("accounts", "open-accounts account-fund"), Excludes("ordered", "ordered-accounts")}}}};
}

}  // namespace paxledger
