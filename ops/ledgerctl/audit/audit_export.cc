#include <string>

#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/filters.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl audit export";
constexpr absl::Duration kPieceTimeout = absl::Seconds(60);
constexpr char kHelp[] = R"(Export a ledger for a spreadsheet or accounting software.

Usage: ledgerctl audit export --format FORMAT [flags]

This writes a snapshot of a ledger, or of one account, to standard output. FORMAT is one of:
  csv, ndjson                  every posted transfer, with all its fields
  hledger, ledger, beancount   every posted transfer, with a balance assertion for every account
  camt.053                     the statement of one account (ISO 20022)
See docs/guides/exports.md.

Examples:
  ledgerctl audit export --format csv --account alice > alice.csv
  ledgerctl audit export --format hledger > main.journal
  ledgerctl audit export --format beancount --from-date 2026-03-01 --until-date 2026-03-31 > march.beancount
  ledgerctl audit export --format camt.053 --account alice > alice.xml
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  success
  1  the request was rejected, or the output could not be written
  2  the command line is wrong
  3  the export is incomplete
  4  no node could process the request
)";

std::vector<Flag> ExportFlags() {
  std::vector<Flag> flags = WithConnectionFlags(
      {{"format", "FORMAT", "", "csv, ndjson, hledger, ledger, beancount or camt.053 (required)"},
       {"account", "ID", "", "only this account"},
       {"from", "TIME", "", "only transfers committed at or after this time, such as 2026-01-31T00:00:00Z"},
       {"until", "TIME", "", "only transfers committed at or before this time"},
       {"from-date", "DATE", "",
        "only transfers of this business day or later; entries are dated by business day"},
       {"until-date", "DATE", "",
        "only transfers of this business day or earlier; entries are dated by business day"}});
  std::erase_if(flags,
                [](const Flag& flag) { return flag.name == "json"; });  // --format says what is written
  return flags;
}

std::string Target(const Arguments& arguments) {
  return WithQuery(LedgerPath(arguments) + "/export",
                   QueryOf(arguments, {"format", "account", "from", "until", "from-date", "until-date"}));
}

ExitCode Run(const Arguments& arguments) {
  if (!arguments.Given("format")) return ReportUsage(kName, absl::InvalidArgumentError("--format is needed"));
  absl::StatusOr<std::unique_ptr<Client>> client = Connect(arguments, 1);
  if (!client.ok()) return ReportUsage(kName, client.status());
  uint64_t bytes = 0;
  bool written = true;
  const ClientAnswer answer = (*client)->Call({.target = Target(arguments),
                                               .repeat = Repeat::kNever,
                                               .server_deadline = kPieceTimeout,
                                               .on_piece = [&](std::string_view piece) {
                                                 bytes += piece.size();
                                                 written = written && WriteDocument(piece);
                                               }});
  if (bytes > 0 && !answer.failure.ok()) {
    Complain("%s: the export is incomplete: %s\n", kName, answer.failure.message());
    return ExitCode::kUnfinished;
  }
  if (const absl::Status status = AnswerStatus(answer); !status.ok()) return ReportFailure(kName, status);
  if (!written || !FlushOutput())
    return ReportFailure(kName, absl::FailedPreconditionError("standard output cannot be written"));
  return ExitCode::kOk;
}

}  // namespace

CliCommand AuditExportCommand() { return {kName, kHelp, ExportFlags(), kExitCodes, {{"", kEveryFlag, Run}}}; }

}  // namespace paxledger
