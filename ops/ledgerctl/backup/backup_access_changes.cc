// `ledgerctl backup access-changes`: the controls that a point-in-time restore undoes.
#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "audit/report/text.h"
#include "backup/replay/gap_bridge.h"
#include "backup/replay/recorded_changes.h"
#include "backup/replay/replayed_ledgers.h"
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
    R"(List the changes to keys and other controls that a point-in-time restore undoes.

Usage: ledgerctl backup access-changes --from URL --identity FILE --scratch DIR --after TIME [flags]

Give the time that you restored to. The list covers API keys, blocked tokens, approvals and their rules, webhooks, cancelled ids, erasures,
settings, and new or suspended ledgers. `ledgerctl backup resend` repeats those that only forbid, and you repeat the others.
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

using backup::RecordedChange;

/// Scripts know the changes of keys and blocks by other names than `backup read` has.
std::string_view NameOfChange(const RecordedChange& change) {
  constexpr std::pair<std::string_view, std::string_view> kNames[] = {{"create_key", "created"},
                                                                      {"revoke_key", "revoked"},
                                                                      {"rotate_key", "rotated"},
                                                                      {"block_token", "token_block"},
                                                                      {"unblock_token", "token_block"}};
  for (const auto& [kind, name] : kNames) {
    if (kind == change.kind_name()) return name;
  }
  return change.kind_name();
}

void PrintLostChanges(const Arguments& arguments, std::vector<RecordedChange> lost, const backup::Cut& cut) {
  std::ranges::sort(lost, {},
                    [](const RecordedChange& one) { return std::tie(one.ledger, one.subject, one.kind); });
  const auto is_resent = [](const RecordedChange& one) { return one.kind != RecordedChange::Kind::kByHand; };
  if (arguments.Given("json")) {
    std::string out;
    JsonFields(&out)
        .List("data", lost,
              [&](const RecordedChange& one, std::string* to) {
                JsonFields(to)
                    .Text("change", NameOfChange(one))
                    .Text("name", one.subject)
                    .TextOrNull("ledger", one.ledger)
                    .Flag("resent", is_resent(one))
                    .Text("effect", one.effect);
              })
        .Text("complete_until", audit::TimeText(cut.at_us));
    return WriteJson(out);
  }
  TextTable table({"ledger", "change", "name", "repeated by", "in the restored cluster"});
  for (const RecordedChange& one : lost) {
    table.Add({one.ledger.empty() ? "*" : one.ledger, std::string(NameOfChange(one)), one.subject,
               is_resent(one) ? "resend" : "you", one.effect});
  }
  if (lost.empty())
    Say("the backup has no change to keys or other controls after %s\n", arguments.Get("after"));
  if (!lost.empty()) WriteTable(table);
  SayWhereBackupEnds(kName, cut);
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
  const backup::BackupSource& source = opened->source;
  const absl::StatusOr<backup::Cut> cut =
      backup::NewestCut(*source.store, opened->listing, source.identities);
  if (!cut.ok()) return ReportBackupError(kName, cut.status());
  const auto list = [&](backup::Replayer& replayed) {
    absl::StatusOr<std::vector<RecordedChange>> lost =
        backup::ChangesOf(replayed, *after_us, [](const RecordedChange& change) {
          return change.is_control() || change.kind == RecordedChange::Kind::kLedger;
        });
    if (!lost.ok()) return lost.status();
    PrintLostChanges(arguments, *std::move(lost), *cut);
    return absl::OkStatus();
  };
  const absl::Status listed = backup::ReadReplayed(source, opened->listing, *cut, opened->workspace, list);
  if (!listed.ok()) return ReportBackupError(kName, listed);
  if (!opened->listing.has_hole()) return ExitCode::kOk;
  Complain(
      "%s: the backup has a gap, so later changes may be missing. Review all keys and controls of the "
      "restored "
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
