#include "ops/ledgerctl/import/request_command.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <map>
#include <memory>
#include <string>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_format.h"
#include "absl/time/clock.h"
#include "base/json/json_fields.h"
#include "base/text/csv.h"
#include "files/cells/text.h"
#include "ledger/account_pattern.h"
#include "ops/ledgerctl/cli/command_table.h"
#include "ops/ledgerctl/cli/pages.h"
#include "ops/ledgerctl/cli/terminal.h"
#include "ops/ledgerctl/import/mappings.h"
#include "ops/ledgerctl/import/request_import.h"

namespace paxledger {
namespace {

using enum LineOutcome::Kind;

constexpr std::string_view kName = "ledgerctl import";
constexpr size_t kLinesKeptMax = 250, kLinesToldMax = 10;
// One request carries one line there, so more of them must be in flight than batches.
constexpr size_t kSingleRequestsDefault = 64;

/// Counts the lines, and writes down what became of each, in constant memory.
class RequestReport {
 public:
  RequestReport(const Arguments& arguments, const files::Spool& file)
      : arguments_(arguments),
        checks_(arguments.Given("check")),
        keeps_rejects_(!arguments.Get("rejects").empty()),
        keeps_report_(!arguments.Get("report").empty()),
        rejects_(file.Another()),
        report_(file.Another()) {
    report_.Append("row,line,id,outcome,code,why\r\n");
  }

  void Add(const LineOutcome& line) {
    ++lines_;
    ++counts_[static_cast<size_t>(line.kind)];
    const bool is_fine = line.kind == kAccepted || line.kind == kAlreadyThere;
    const std::string why =
        is_fine ? "" : files::Cat("line ", line.number, ": ", line.id, line.id.empty() ? "" : ": ", line.why);
    if (keeps_report_) AddToReport(line, why);
    if (is_fine) return;
    if (line.kind == kRefused) ++refused_[std::string(line.code)];
    if (keeps_rejects_) rejects_.Append(files::Cat(line.text, "\n"));
    if (checks_ && line.kind != kUnknown && !arguments_.Given("json")) {
      Say("%s\n", why);
    } else if (count(line.kind) <= kLinesToldMax) {
      Complain("%s: %s\n", NameOf(line.kind), why);
    } else if (count(line.kind) == kLinesToldMax + 1) {
      Complain("%s: more lines; --report FILE lists them all\n", NameOf(line.kind));
    }
    if (count(line.kind) <= kLinesKeptMax) Keep(line, why);
  }

  absl::Status Write() const {
    absl::Status status;
    if (keeps_rejects_) status.Update(WriteSpool(arguments_.Get("rejects"), rejects_));
    if (keeps_report_) status.Update(WriteSpool(arguments_.Get("report"), report_));
    return status;
  }

  std::string Json() const {
    std::string json;
    {
      JsonFields to(&json);
      to.Number("rows", lines_).Number("accepted", accepted()).Number("refused", count(kRefused));
      {
        JsonFields refused(to.Value("refused_by_code"));
        for (const auto& [code, lines] : refused_) refused.Number(code, lines);
      }
      to.Number("failed", count(kUnknown)).Number("already_there", count(kAlreadyThere));
      to.Number("skipped", 0).Number("in_doubt", 0);
      if (checks_) to.Number("missing", count(kMissing)).Number("different", count(kDifferent));
      to.Json("seconds", absl::StrFormat("%.3f", seconds()));
      to.Text("file", Shown(arguments_.positional()[0])).Text("mapping", "format = requests\n");
      to.Json("not_posted", absl::StrCat("[", not_posted_, "]")).Flag("check", checks_);
    }
    return json;
  }

  void Print() const {
    if (checks_) {
      Say("%s lines agree, %s are missing, %s differ, %s could not be checked\n", Grouped(accepted()),
          Grouped(count(kMissing)), Grouped(count(kDifferent)), Grouped(count(kRefused) + count(kUnknown)));
      return;
    }
    TextTable table({"outcome", "lines"});
    table.Add({"accepted", Grouped(accepted())});
    if (count(kAlreadyThere) > 0) table.Add({"  of these already there", Grouped(count(kAlreadyThere))});
    for (const auto& [code, lines] : refused_) table.Add({"refused " + code, Grouped(lines)});
    table.Add({"outcome unknown", Grouped(count(kUnknown))});
    table.Add({"total", Grouped(lines_)});
    WriteTable(table);
    Say("\n%.1f s, %s lines/s\n", seconds(),
        Grouped(static_cast<uint64_t>(static_cast<double>(lines_) / std::max(seconds(), 1e-6))));
  }

  uint64_t lines() const { return lines_; }
  uint64_t accepted() const { return count(kAccepted) + count(kAlreadyThere); }
  uint64_t count(LineOutcome::Kind kind) const { return counts_[static_cast<size_t>(kind)]; }

 private:
  static std::string_view NameOf(LineOutcome::Kind kind) {
    constexpr std::string_view kNames[] = {"accepted", "already_there", "refused",
                                           "unknown",  "missing",       "different"};
    return kNames[static_cast<size_t>(kind)];
  }

  double seconds() const { return absl::ToDoubleSeconds(absl::Now() - began_); }

  void AddToReport(const LineOutcome& line, std::string_view why) {
    std::string row = files::Cat(line.number, ",", line.number);
    for (const std::string_view cell : {line.id, NameOf(line.kind), line.code, why})
      AppendCsvField(&row.append(","), cell);
    report_.Append(row + "\r\n");
  }

  void Keep(const LineOutcome& line, std::string_view why) {
    if (!not_posted_.empty()) not_posted_ += ',';
    JsonFields to(&not_posted_);
    to.Number("row", line.number).Number("line", line.number).Text("id", line.id);
    to.Text("outcome", NameOf(line.kind)).Text("code", line.code).Text("why", why);
  }

  const Arguments& arguments_;
  const bool checks_, keeps_rejects_, keeps_report_;
  const absl::Time began_ = absl::Now();
  files::Spool rejects_, report_;
  uint64_t lines_ = 0;
  std::array<uint64_t, 6> counts_{};
  std::map<std::string, uint64_t> refused_;  // by code
  std::string not_posted_;                   // JSON objects, separated by commas
};

absl::Status CheckRequestFlags(const Arguments& arguments, const std::vector<Flag>& flags) {
  constexpr std::string_view kTaken =
      "format check rejects report ordered ordered-accounts clients batch give-up";
  for (const Flag& flag : flags) {
    if (!arguments.Given(flag.name) || IsGlobalFlag(flag.name) || files::Listed(flag.name, kTaken)) continue;
    return files::Question("--", flag.name, " cannot be used with --format requests; nothing was sent. ",
                           flag.name == "dry-run" ? "Use --check, or import into a sandbox"
                                                  : "Each line must contain its whole request");
  }
  for (const std::string_view output : {"rejects", "report"}) {
    const std::string& path = arguments.Get(output);
    std::error_code absent;
    if (path.empty()) continue;
    if (std::filesystem::equivalent(path, arguments.positional()[0], absent))
      return files::Question("--", output, " would overwrite the file that you are importing");
    if (!std::filesystem::is_other(path, absent) && !std::ofstream(path, std::ios::app))
      return files::Unreadable("cannot write '", path, "'");
  }
  return absl::OkStatus();
}

ExitCode FinishRequests(const Arguments& arguments, Client& client, const RequestReport& report,
                        const absl::Status& status) {
  const bool checks = arguments.Given("check");
  const std::string json = report.Json();
  arguments.Given("json") ? WriteJson(json) : report.Print();
  if (const absl::Status written = report.Write(); !written.ok()) return ReportFailure(kName, written);
  if (!status.ok()) {
    const ExitCode code = ReportFailure(kName, status);
    Complain("%s: not all lines were %s. Run the command again; no line will be booked twice\n", kName,
             checks ? "checked" : "imported");
    return code == ExitCode::kUnreachable && report.accepted() > 0 ? ExitCode::kUnfinished : code;
  }
  const absl::Status kept =
      checks ? absl::OkStatus() : PostRecord(client, LedgerPath(arguments) + "/imports", json);
  if (!kept.ok())
    Complain("%s: the report of this import could not be saved in the cluster: %s\n", kName, kept.message());
  return report.accepted() == report.lines() ? ExitCode::kOk : ExitCode::kDifference;
}

}  // namespace

ExitCode ImportRequests(const Arguments& arguments, const std::vector<Flag>& flags, BatchLimits limits) {
  if (const absl::Status valid = CheckRequestFlags(arguments, flags); !valid.ok())
    return ReportReading(kName, valid);
  const size_t singles = arguments.Given("clients") ? limits.clients : kSingleRequestsDefault;
  const absl::StatusOr<std::unique_ptr<Client>> client = Connect(arguments, singles);
  if (!client.ok()) return ReportUsage(kName, client.status());
  const std::string& path = arguments.positional()[0];
  const absl::StatusOr<files::Spool> file = files::Spool::OfFile(path);
  if (!file.ok()) return ReportFailure(kName, file.status());
  RequestReport report(arguments, *file);
  std::string ordered = arguments.Get("ordered-accounts");
  if (ordered.empty() && (arguments.Given("ordered") || limits.clients == 1)) ordered = kAnySegments;
  const RequestImport import{
      .mode = arguments.Given("check") ? RequestImport::Mode::kCheck : RequestImport::Mode::kBook,
      .ledger = arguments.Get("ledger"),
      .ledger_path = LedgerPath(arguments),
      .limits = limits,
      .single_requests = singles,
      .is_ordered =
          [&](std::string_view account) { return !ordered.empty() && MatchesPattern(ordered, account); },
      .on_outcome = [&](const LineOutcome& line) { report.Add(line); }};
  const absl::Status status = RunRequestImport(**client, import, *file);
  if (report.lines() > 0) return FinishRequests(arguments, **client, report, status);
  return ReportFailure(kName, files::Unreadable(path, ": ", status.message(), "; nothing was sent"));
}

}  // namespace paxledger
