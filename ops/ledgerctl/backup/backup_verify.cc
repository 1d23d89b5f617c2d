#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "absl/functional/function_ref.h"
#include "absl/strings/str_cat.h"
#include "absl/time/clock.h"
#include "audit/report/text.h"
#include "backup/verify/everything.h"
#include "backup/verify/incremental.h"
#include "backup/verify/result.h"
#include "ops/ledgerctl/backup/backup_flags.h"
#include "ops/ledgerctl/backup/help_backup.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/table.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl backup verify";
constexpr char kHelp[] = R"(Test a backup by restoring and auditing it.

Usage: ledgerctl backup verify --from URL --identity FILE (--state DIR | --scratch DIR) [flags]

This restores the backup to DIR, without the cluster, and checks that:
  - nothing is missing, and the journal is what the replicas had when it was copied
  - the restored data matches the states that replicas reported and the transfer trees that data centres signed
  - the checks of `ledgerctl audit run` pass
It then adds a record of the test to the backup. See docs/operating/backup.md.

Run it every day with --state. It keeps the data in DIR, checks what is new and a share of the older objects, and
stores a snapshot that makes restores fast. With --scratch, it checks the whole backup and then empties DIR.

Examples:
  ledgerctl backup verify --from file:/mnt/backup --identity backup.key --state verify-state
  ledgerctl backup verify --from file:/mnt/backup --identity backup.key --scratch scratch
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  the backup passed
  1  the store rejected a request
  2  the command line is wrong, or DIR cannot be used
  3  the backup is incomplete
  4  the store does not respond
  5  the restored data is wrong
)";

constexpr uint64_t kRereadMibMax = uint64_t{1} << 40;

std::vector<Flag> VerifyFlags() {
  std::vector<Flag> flags = WithBackupFlags(WithArchiveFlags(
      {{"state", "DIR", "", "a folder that keeps the restored data between runs; created if missing"},
       {"reread-mib", "N", "1024", "with --state: how much older data each run reads again"},
       {"save-every", "DURATION", "10m", "with --state: how often a long run saves its progress"},
       {"no-snapshot", "", "", "with --state: do not store a snapshot"},
       {"signing-key", "FILE", "", "the Ed25519 key (PEM) that signs the record; created if missing"}}));
  std::ranges::find(flags, std::string_view("scratch"), &Flag::name)->help =
      "instead of --state: an empty folder with about as much space as a node needs";
  return flags;
}

std::string MibRoundedUp(uint64_t bytes) { return Grouped((bytes + (1 << 20) - 1) >> 20); }

void PrintIncremental(const backup::IncrementalResult& run) {
  Say("new since the last run: %s entries\n", Grouped(run.new_entries));
  Say("read again: %s of %s MiB of older data\n", MibRoundedUp(run.reread_bytes),
      MibRoundedUp(run.stored_bytes));
  for (const std::string& damage : run.snapshot_damage)
    Say("warning: the last snapshot was damaged: %s\n", damage);
  if (!run.archive_objects.empty() && !run.archive_checked)
    Say("not checked: the snapshot relies on %s objects of the archive. Add --archive and --archive-key\n",
        Grouped(run.archive_objects.size()));
  if (!run.snapshot.empty())
    Say("snapshot: %s, %s MiB uploaded\n", run.snapshot, MibRoundedUp(run.uploaded_bytes));
}

void PrintVerifyResult(const backup::VerifyResult& result) {
  for (const std::string& finding : result.findings) Say("finding: %s\n", finding);
  Say("restored: %s entries, %s transfers\n", Grouped(result.entries), Grouped(result.transfers));
  if (result.last_entry_us > 0) {
    Say("newest restored entry: %s\n", audit::TimeText(result.last_entry_us));
    Say("guaranteed complete up to: %s\n", audit::TimeText(result.until_us));
  }
  Say("compared with %s state digests from the replicas, and %s signed tree heads\n", Grouped(result.states),
      Grouped(result.heads));
  if (result.incremental.has_value()) PrintIncremental(*result.incremental);
  Say("%s in %.0f s\n", result.passed() ? "PASSED" : "FAILED", result.seconds);
}

/// Runs `verify`, then prints and stores its result.
ExitCode VerifyAndRecord(const Arguments& arguments, const backup::BackupSource& source,
                         const backup::Workspace& workspace,
                         absl::FunctionRef<absl::Status(backup::VerifyResult*)> verify) {
  backup::VerifyResult result;
  result.at_us = absl::ToUnixMicros(absl::Now());
  const auto began = std::chrono::steady_clock::now();
  const absl::Status verified = verify(&result);
  workspace.show_progress({});
  if (absl::IsDataLoss(verified)) {
    result.AddIncomplete(
        std::string(backup::ExplainDamagedSlice(*source.store, source.cluster_id, {}, verified).message()));
  } else if (!verified.ok()) {
    const ExitCode code = ReportFailure(kName, verified);
    return absl::IsInternal(verified) || absl::IsResourceExhausted(verified) ? ExitCode::kUsage : code;
  }
  if (!result.findings.empty() && result.passed()) result.verdict = "fail";
  result.seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - began).count();
  if (arguments.Given("json")) {
    WriteJson(VerifyResultJson(result, source.cluster_id));
  } else {
    PrintVerifyResult(result);
  }
  if (absl::Status kept =
          StoreVerifyResult(*source.store, source.cluster_id, result, arguments.Get("signing-key"));
      !kept.ok())
    return ReportFailure(kName, kept);
  if (result.passed()) return ExitCode::kOk;
  return result.verdict == "fail" ? ExitCode::kDifference : ExitCode::kUnfinished;
}

ExitCode VerifyWithScratch(const Arguments& arguments) {
  for (const char* flag : {"reread-mib", "save-every", "no-snapshot", "archive", "archive-key"}) {
    if (arguments.Given(flag))
      return ReportUsage(kName, absl::InvalidArgumentError(absl::StrCat("--", flag, " needs --state")));
  }
  const absl::StatusOr<OpenedBackup> opened = OpenBackupWithScratch(arguments);
  if (!opened.ok()) return ReportBackupError(kName, opened.status());
  return VerifyAndRecord(arguments, opened->source, opened->workspace, [&](backup::VerifyResult* result) {
    absl::Status verified = VerifyEverything(opened->source, opened->listing, opened->workspace, result);
    if (opened->listing.has_hole()) result->AddIncomplete(backup::kHoleFinding);
    return verified;
  });
}

ExitCode VerifyWithState(const Arguments& arguments) {
  const absl::StatusOr<uint64_t> reread_mib = arguments.GetNumber("reread-mib", 0, kRereadMibMax);
  if (!reread_mib.ok()) return ReportUsage(kName, reread_mib.status());
  const absl::StatusOr<absl::Duration> save_every = arguments.GetDuration("save-every");
  if (!save_every.ok()) return ReportUsage(kName, save_every.status());
  const auto give_up = [folder = arguments.Get("state")] {
    Complain("%s: cannot write to %s: put --state on a working disk with enough free space\n", kName, folder);
    ::_exit(static_cast<int>(ExitCode::kUsage));
  };
  const backup::IncrementalOptions options{
      {arguments.Get("state"), give_up, ProgressDisplay({"entries", "findings"})},
      *reread_mib << 20,
      *save_every,
      !arguments.Given("no-snapshot")};
  const absl::StatusOr<backup::BackupSource> source = OpenBackupSource(arguments);
  if (!source.ok()) return ReportBackupError(kName, source.status());
  const absl::StatusOr<backup::HistoryArchive> archive = OpenArchiveOfFlags(arguments);
  if (!archive.ok() && (arguments.Given("archive") || arguments.Given("archive-key")))
    return ReportBackupError(kName, archive.status());
  return VerifyAndRecord(arguments, *source, options.workspace, [&](backup::VerifyResult* result) {
    absl::Status verified = VerifyIncrementally(*source, options, result);
    if (!verified.ok() || !archive.ok() || !result->incremental.has_value()) return verified;
    result->incremental->archive_checked = true;
    const absl::Status checked = CheckArchiveObjects(*archive, result->incremental->archive_objects,
                                                     static_cast<uint64_t>(result->at_us));
    if (!checked.ok())
      result->AddIncomplete(absl::StrCat("the snapshot relies on the archive, but ", checked.message(),
                                         ". Run `ledgerctl archive repair`"));
    return verified;
  });
}

ExitCode VerifyBackup(const Arguments& arguments) {
  const bool has_source = arguments.Given("from") && arguments.Given("identity");
  if (has_source && arguments.Given("state") == arguments.Given("scratch"))
    return ReportUsage(kName, absl::InvalidArgumentError("give either --state or --scratch"));
  return arguments.Given("state") ? VerifyWithState(arguments) : VerifyWithScratch(arguments);
}

}  // namespace

CliCommand BackupVerifyCommand() {
  return {kName,
          absl::StrCat(kHelp, kBackupUrlHelp),
          VerifyFlags(),
          kExitCodes,
          {{"", kEveryFlag, VerifyBackup}}};
}

}  // namespace paxledger
