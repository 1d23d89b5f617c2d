#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/escaping.h"
#include "absl/strings/str_cat.h"
#include "backup/resend/id_list.h"
#include "backup/resend/resend.h"
#include "base/json/json_fields.h"
#include "ops/ledgerctl/backup/backup_flags.h"
#include "ops/ledgerctl/backup/help_backup.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/read_file.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl backup resend";
constexpr char kHelp[] = R"(Repeat the transactions and changes that a restore left out.

Usage: ledgerctl backup resend --from URL --identity FILE --scratch DIR --ids FILE [flags]

They are sent to the restored cluster in their original order, with their original ids and amounts. Missing accounts are created.
For --ids, use the output of `ledgerctl backup read --all-ledgers --format csv --after TIME` without the rows to skip.
For one ledger, the file can also have one id on each line. Use --all-ledgers if your ledgers pay each other.
Each transaction is validated again. One that would be declined is reported and not sent, so its id stays unused.
Controls that only forbid, such as revocations and cancelled ids, are repeated. The others are listed as `to do`.
You can safely run it again: it never overwrites a change that was made after the restore. See docs/operating/restore.md.

Examples:
  ledgerctl backup resend --from file:/mnt/backup --identity backup.key --scratch scratch --ids ids.txt
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  all transactions are booked
  1  some would be declined, a change was not repeated, or the store rejected a request
  2  the command line is wrong, or --ids names something that is not in the backup
  3  the outcome is not known: run the same command again
  4  no node could process the request
)";

absl::Status Resend(const Arguments& arguments, backup::ResendTally* tally) {
  if (!arguments.Given("ids"))
    return absl::InvalidArgumentError(
        "--ids is required: give the file that lists the transactions to resend");
  const absl::StatusOr<std::string> ledger = LedgerOrAll(arguments);
  if (!ledger.ok()) return ledger.status();
  const absl::StatusOr<std::string> file = ReadFile(arguments.Get("ids"));
  if (!file.ok()) return file.status();
  absl::StatusOr<backup::IdList> ids = backup::ReadIdList(*file, *ledger);
  if (!ids.ok())
    return absl::InvalidArgumentError(absl::StrCat(arguments.Get("ids"), ": ", ids.status().message()));
  if (ids->empty()) {
    Complain("%s: %s lists no transactions, so there is nothing to resend\n", kName, arguments.Get("ids"));
    return absl::OkStatus();
  }
  const absl::StatusOr<std::unique_ptr<Client>> client = Connect(arguments, 1);
  if (!client.ok()) return client.status();
  absl::StatusOr<OpenedBackup> opened = OpenBackupWithScratch(arguments);
  if (!opened.ok()) return opened.status();
  const absl::StatusOr<backup::Cut> cut = FindCut(*opened, "gap");
  if (!cut.ok()) return cut.status();
  if (ledger->empty()) SayWhereBackupEnds(kName, *cut);
  const backup::ResendOptions options{opened->source.cluster_id, *ledger, *std::move(ids),
                                      ProgressDisplay({"requests", "declined"})};
  return backup::ReadReplayed(
      opened->source, opened->listing, *cut, opened->workspace,
      [&](backup::Replayer& replayed) { return backup::Resend(**client, replayed, options, tally); });
}

ExitCode Run(const Arguments& arguments) {
  backup::ResendTally tally;
  const absl::Status resent = Resend(arguments, &tally);
  // After a transaction was posted, no failure may be reported as if nothing had happened.
  const bool unfinished =
      absl::IsUnknown(resent) || absl::IsDeadlineExceeded(resent) || tally.posted > 0 || tally.changes > 0;
  if (!resent.ok() && !unfinished) return ReportBackupError(kName, resent);
  if (arguments.Given("json")) {
    std::string out;
    {
      JsonFields to(&out);
      to.Number("posted", tally.posted)
          .Number("there_before", tally.there)
          .TextList("refused", tally.refused);
      if (tally.changes > 0) to.Number("changes", tally.changes);
      if (!tally.by_hand.empty()) to.TextList("to_do", tally.by_hand);
      if (!tally.notes.empty()) to.TextList("notes", tally.notes);
    }
    WriteJson(out);
  } else {
    for (const std::string& note : tally.notes) Say("note: %s\n", note);
    for (const std::string& control : tally.by_hand) Say("to do: %s\n", control);
    for (const std::string& refusal : tally.refused) Say("declined: %s\n", refusal);
    if (tally.changes > 0) Say("%s changes and controls were repeated\n", Grouped(tally.changes));
    Say("%s booked, %s already in the ledger, %s declined\n", Grouped(tally.posted), Grouped(tally.there),
        Grouped(tally.refused.size()));
  }
  if (!resent.ok()) {
    Complain("%s: not finished: %s\n", kName, resent.message());
    return ExitCode::kUnfinished;
  }
  return tally.refused.empty() ? ExitCode::kOk : ExitCode::kRefused;
}

}  // namespace

CliCommand BackupResendCommand() {
  return {kName,
          absl::StrCat(kHelp, kBackupUrlHelp),
          WithBackupFlags(WithConnectionFlags(
              {{"ids", "FILE", "", "the file that lists the transactions to send (required)"},
               {"all-ledgers", "", "", "send the rows of all ledgers, in one order of time"}})),
          kExitCodes,
          {{"", kEveryFlag, Run}}};
}

}  // namespace paxledger
