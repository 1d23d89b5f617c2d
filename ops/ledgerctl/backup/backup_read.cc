#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "audit/report/text.h"
#include "backup/replay/ledger_export.h"
#include "base/json/json_fields.h"
#include "base/text/moment.h"
#include "ops/ledgerctl/backup/backup_flags.h"
#include "ops/ledgerctl/backup/help_backup.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/table.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl backup read";
constexpr char kHelp[] = R"(Show a ledger at a point in time, from a backup alone.

Usage: ledgerctl backup read --from URL --identity FILE --scratch DIR [flags]

This replays the backup in DIR, and empties DIR afterwards. It shows the ledger `main` unless you give --ledger. FORMAT is one of:
  table                        the totals of the accounts
  hledger, ledger, beancount   every posted transfer, with a balance assertion for every account
  camt.053                     the statement of one account (ISO 20022)
  csv                          every transfer; with --after, the input for `ledgerctl backup resend`

Examples:
  ledgerctl backup read --from file:/mnt/backup --identity backup.key --scratch scratch --ledger shop --at 2026-03-31T12:00:00Z
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  success
  1  the store rejected a request or is damaged, or the backup does not reach that time
  2  the command line is wrong
  3  the ledger or account is not in the backup
  4  the store does not respond
)";

std::vector<Flag> ReadFlags() {
  return WithBackupFlags(
      {{"ledger", "NAME", "main", "the ledger to show"},
       {"all-ledgers", "", "", "with csv: all ledgers, with a last column `ledger`"},
       {"at", "TIME", "", "the point in time, in RFC 3339 format, or `gap` (default: the end of the backup)"},
       {"format", "FORMAT", "table", "the output format"},
       {"account", "ID", "", "only this account"},
       {"after", "TIME", "", "with csv: the transfers and changes that a restore to this time leaves out"}});
}

using Line = backup::AccountLine;

constexpr std::pair<std::string_view, audit::JournalFormat> kJournals[] = {
    {"hledger", audit::JournalFormat::kHledger},
    {"ledger", audit::JournalFormat::kLedger},
    {"beancount", audit::JournalFormat::kBeancount}};

std::optional<audit::JournalFormat> JournalOf(std::string_view format) {
  for (const auto& [name, journal] : kJournals) {
    if (name == format) return journal;
  }
  return std::nullopt;
}

/// Before the long replay.
absl::Status CheckFormat(const Arguments& arguments) {
  const std::string& format = arguments.Get("format");
  if (format != "table" && format != "csv" && format != "camt.053" && !JournalOf(format).has_value())
    return absl::InvalidArgumentError("--format must be table, hledger, ledger, beancount, camt.053 or csv");
  if (format == "camt.053" && arguments.Get("account").empty())
    return absl::InvalidArgumentError("camt.053 is the statement of one account: give --account");
  if (format != "csv" && arguments.Given("after"))
    return absl::InvalidArgumentError("--after requires --format csv");
  if (arguments.Given("all-ledgers") && (format != "csv" || arguments.Given("account")))
    return absl::InvalidArgumentError(
        "--all-ledgers requires --format csv, and cannot be combined with --account");
  if (format != "table" && arguments.Given("json"))
    return absl::InvalidArgumentError("--json cannot be combined with --format");
  return LedgerOrAll(arguments).status();
}

void Print(const Arguments& arguments, const std::vector<Line>& lines, int64_t at_us) {
  if (arguments.Given("json")) {
    std::string out;
    {
      JsonFields to(&out);
      to.Text("ledger", arguments.Get("ledger")).Text("at", audit::TimeText(at_us));
      to.List("accounts", lines, [](const Line& line, std::string* one) {
        JsonFields(one)
            .Text("id", line.id)
            .Text("asset", line.account.spec.asset)
            .Amount("debits_posted", line.account.totals.debits_posted)
            .Amount("credits_posted", line.account.totals.credits_posted)
            .Amount("debits_pending", line.account.totals.debits_pending)
            .Amount("credits_pending", line.account.totals.credits_pending);
      });
    }
    WriteJson(out);
    return;
  }
  TextTable table({"account", "asset", "debits", "credits", "held debits", "held credits"});
  for (const Line& line : lines) {
    table.Add({line.id, line.account.spec.asset,
               audit::MoneyText(line.account.totals.debits_posted, line.account.spec.asset),
               audit::MoneyText(line.account.totals.credits_posted, line.account.spec.asset),
               audit::MoneyText(line.account.totals.debits_pending, line.account.spec.asset),
               audit::MoneyText(line.account.totals.credits_pending, line.account.spec.asset)});
  }
  WriteTable(table);
  Say("%s at %s\n", arguments.Get("ledger"), audit::TimeText(at_us));
}

absl::Status Export(const backup::LedgerPart& part, const std::string& format, int64_t after_us) {
  bool written = true;
  const auto write = [&written](std::string_view piece) { written = written && WriteDocument(piece); };
  absl::Status made = format == "csv"        ? backup::ExportCsv(part, after_us, write)
                      : format == "camt.053" ? backup::ExportCamt053(part, write)
                                             : backup::ExportJournal(part, *JournalOf(format), write);
  return written && FlushOutput() ? made : absl::FailedPreconditionError("standard output cannot be written");
}

ExitCode ShowLedger(const Arguments& arguments, backup::Replayer& replayed, const backup::Cut& cut,
                    int64_t after_us) {
  backup::LedgerPart part{replayed, *LedgerOrAll(arguments), arguments.Get("account"), {}, cut.at_us};
  if (!part.ledger.empty()) part.accounts = backup::AccountsOf(replayed, part.ledger);
  if (part.ledger.empty()) SayWhereBackupEnds(kName, cut);
  for (const backup::Mark& mark : cut.shards) part.at_us = std::max(part.at_us, mark.clock_us);
  if (!part.account.empty())
    std::erase_if(part.accounts, [&](const Line& line) { return line.id != part.account; });
  if (part.accounts.empty() && !part.ledger.empty()) {
    Complain("%s: ledger %s has no account %sat that time\n", kName, part.ledger,
             part.account.empty() ? "" : part.account + " ");
    return ExitCode::kUnfinished;
  }
  if (arguments.Get("format") == "table") {
    Print(arguments, part.accounts, part.at_us);
    return ExitCode::kOk;
  }
  const absl::Status exported = Export(part, arguments.Get("format"), after_us);
  return exported.ok() ? ExitCode::kOk : ReportFailure(kName, exported);
}

ExitCode Run(const Arguments& arguments) {
  if (absl::Status format = CheckFormat(arguments); !format.ok()) return ReportUsage(kName, format);
  const absl::StatusOr<int64_t> after_us =
      arguments.Given("after") ? ParseMoment(arguments.Get("after")) : absl::StatusOr<int64_t>(0);
  if (!after_us.ok()) return ReportUsage(kName, after_us.status());
  absl::StatusOr<OpenedBackup> opened = OpenBackupWithScratch(arguments);
  if (!opened.ok()) return ReportBackupError(kName, opened.status());
  const absl::StatusOr<backup::Cut> cut = FindCut(*opened, arguments.Get("at"));
  if (!cut.ok()) return ReportBackupError(kName, cut.status());
  ExitCode code = ExitCode::kOk;
  const absl::Status read = backup::ReadReplayed(opened->source, opened->listing, *cut, opened->workspace,
                                                 [&](backup::Replayer& replayed) {
                                                   code = ShowLedger(arguments, replayed, *cut, *after_us);
                                                   return absl::OkStatus();
                                                 });
  return read.ok() ? code : ReportFailure(kName, read);
}

}  // namespace

CliCommand BackupReadCommand() {
  return {kName, absl::StrCat(kHelp, kBackupUrlHelp), ReadFlags(), kExitCodes, {{"", kEveryFlag, Run}}};
}

}  // namespace paxledger
