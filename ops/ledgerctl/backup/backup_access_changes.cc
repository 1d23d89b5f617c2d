// `ledgerctl backup access-changes`: the changes to API keys and blocked tokens that a point-in-time restore undoes.
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "backup/replay/access_changes.h"
#include "backup/replay/gap_bridge.h"
#include "base/json/json_fields.h"
#include "base/text/moment.h"
#include "ops/ledgerctl/backup/backup_flags.h"
#include "ops/ledgerctl/backup/help_backup.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/table.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl backup access-changes";
constexpr char kHelp[] =
    R"(List the changes to API keys and blocked tokens that a point-in-time restore undoes.

Usage: ledgerctl backup access-changes --from URL --identity FILE --scratch DIR --after TIME [flags]

Give the time that you restored to. A key that was revoked or rotated later works again in the restored cluster, with its old secret.
Changes that never reached the backup cannot be listed.

Examples:
  ledgerctl backup access-changes --from file:/mnt/backup --identity backup.key --scratch scratch --after 2026-03-31T12:00:00Z
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  the changes were listed, or there are none
  1  the store rejected a request, or is damaged
  2  the command line is wrong
  3  the backup has a gap, so the list may be incomplete
  4  the store does not respond
)";

using backup::LostChange;

void PrintLostChanges(const Arguments& arguments, const std::vector<LostChange>& lost) {
  if (arguments.Given("json")) {
    std::string out;
    JsonFields(&out).List("data", lost, [](const LostChange& one, std::string* to) {
      JsonFields(to).Text("change", one.change).Text("name", one.name);
    });
    WriteJson(out);
  } else if (lost.empty()) {
    Say("the backup has no change to API keys or blocked tokens after %s\n", arguments.Get("after"));
  } else {
    TextTable table({"change", "key or token", "in the restored cluster"});
    for (const LostChange& one : lost)
      table.Add({std::string(one.change), one.name, std::string(one.effect)});
    WriteTable(table);
  }
}

ExitCode ListAccessChanges(const Arguments& arguments) {
  if (!arguments.Given("after"))
    return ReportUsage(kName,
                       absl::InvalidArgumentError("--after is required: give the time that you restored to"));
  const absl::StatusOr<int64_t> after_us = ParseMoment(arguments.Get("after"));
  if (!after_us.ok()) return ReportUsage(kName, after_us.status());
  absl::StatusOr<OpenedBackup> opened = OpenBackupWithScratch(arguments);
  if (!opened.ok()) return ReportBackupError(kName, opened.status());
  const absl::Status bridged =
      backup::BridgeGap(opened->source, *after_us, opened->workspace, &opened->listing);
  if (!bridged.ok()) return ReportBackupError(kName, bridged);
  const absl::StatusOr<std::vector<LostChange>> lost =
      backup::FindLostAccessChanges(opened->source, opened->listing, *after_us, opened->workspace);
  if (!lost.ok()) return ReportBackupError(kName, lost.status());
  PrintLostChanges(arguments, *lost);
  if (!opened->listing.has_hole()) return ExitCode::kOk;
  Complain(
      "%s: the backup has a gap, so later changes may be missing. Review all API keys of the restored "
      "cluster\n",
      kName);
  return ExitCode::kUnfinished;
}

}  // namespace

CliCommand BackupAccessChangesCommand() {
  return {kName,
          absl::StrCat(kHelp, kBackupUrlHelp),
          WithBackupFlags({{"after", "TIME", "", "the restore point, in RFC 3339 format (required)"}}),
          kExitCodes,
          {{"", kEveryFlag, ListAccessChanges}}};
}

}  // namespace paxledger
