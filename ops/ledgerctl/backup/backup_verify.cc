#include <algorithm>
#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "absl/functional/function_ref.h"
#include "absl/strings/str_cat.h"
#include "absl/time/clock.h"
#include "ops/ledgerctl/backup/backup_books.h"
#include "ops/ledgerctl/backup/help_backup.h"
#include "ops/ledgerctl/backup/verify_audit.h"
#include "ops/ledgerctl/backup/verify_incremental.h"
#include "ops/ledgerctl/backup/verify_replay.h"
#include "ops/ledgerctl/backup/verify_result.h"
#include "ops/ledgerctl/cli/commands.h"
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
  std::vector<Flag> flags = WithBackupFlags(
      {{"state", "DIR", "", "a folder that keeps the restored data between runs; created if missing"},
       {"reread-mib", "N", "1024", "with --state: how much older data each run reads again"},
       {"save-every", "DURATION", "10m", "with --state: how often a long run saves its progress"},
       {"no-snapshot", "", "", "with --state: do not store a snapshot"},
       {"signing-key", "FILE", "", "the Ed25519 key (PEM) that signs the record; created if missing"}});
  std::ranges::find(flags, std::string_view("scratch"), &Flag::name)->help =
      "instead of --state: an empty folder with about as much space as a node needs";
  return flags;
}

absl::Status VerifyEverything(const BackupBooks& books, VerifyResult* result) {
  const absl::StatusOr<backup::Cut> cut = books.FindCut("");
  if (!cut.ok()) return cut.status();
  result->until_us = cut->at_us;
  const absl::StatusOr<std::unique_ptr<backup::BuiltBooks>> built = books.NewBooks();
  if (!built.ok()) return built.status();
  {
    ComparingReplay replay(*result, cut->shards.size(), backup::JournalPosition{cut->shards, {}}.entries());
    replay.set_books(**built);
    if (absl::Status fed = books.Feed(*cut, replay); !fed.ok()) return fed;
  }
  for (const backup::Mark& mark : cut->shards)
    result->last_entry_us = std::max(result->last_entry_us, mark.clock_us);
  (*built)->Finish();
  return AuditRestoredData(**built, books.folder() + "/audit", std::nullopt, result);
}

/// Runs `verify`, then prints and stores its result.
ExitCode VerifyAndRecord(const Arguments& arguments, backup::Store& store, const std::string& cluster_id,
                         absl::FunctionRef<absl::Status(VerifyResult*)> verify) {
  VerifyResult result;
  result.at_us = absl::ToUnixMicros(absl::Now());
  const auto began = std::chrono::steady_clock::now();
  const absl::Status verified = verify(&result);
  if (absl::IsDataLoss(verified)) {
    result.AddIncomplete(std::string(verified.message()));
  } else if (!verified.ok()) {
    const ExitCode code = ReportFailure(kName, verified);
    return absl::IsInternal(verified) || absl::IsResourceExhausted(verified) ? ExitCode::kUsage : code;
  }
  if (!result.findings.empty() && result.passed()) result.verdict = "fail";
  result.seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - began).count();
  if (arguments.Given("json")) {
    WriteJson(VerifyResultJson(result, cluster_id));
  } else {
    PrintVerifyResult(result);
  }
  if (absl::Status kept = StoreVerifyResult(store, cluster_id, result, arguments.Get("signing-key"));
      !kept.ok())
    return ReportFailure(kName, kept);
  if (result.passed()) return ExitCode::kOk;
  return result.verdict == "fail" ? ExitCode::kDifference : ExitCode::kUnfinished;
}

ExitCode VerifyWithScratch(const Arguments& arguments) {
  for (const char* flag : {"reread-mib", "save-every", "no-snapshot"}) {
    if (arguments.Given(flag))
      return ReportUsage(kName, absl::InvalidArgumentError(absl::StrCat("--", flag, " needs --state")));
  }
  const absl::StatusOr<BackupBooks> books = BackupBooks::Open(arguments);
  if (!books.ok()) return ReportBackupTrouble(kName, books.status());
  return VerifyAndRecord(arguments, books->store(), books->archive().cluster_id, [&](VerifyResult* result) {
    absl::Status verified = VerifyEverything(*books, result);
    if (books->archive().has_hole()) result->AddIncomplete(kHoleFinding);
    return verified;
  });
}

ExitCode VerifyWithState(const Arguments& arguments) {
  const absl::StatusOr<uint64_t> reread_mib = arguments.GetNumber("reread-mib", 0, kRereadMibMax);
  if (!reread_mib.ok()) return ReportUsage(kName, reread_mib.status());
  const absl::StatusOr<absl::Duration> save_every = arguments.GetDuration("save-every");
  if (!save_every.ok()) return ReportUsage(kName, save_every.status());
  const IncrementalOptions options{arguments.Get("state"), *reread_mib << 20, *save_every,
                                   !arguments.Given("no-snapshot")};
  const absl::StatusOr<BackupSource> source = OpenBackupSource(arguments);
  if (!source.ok()) return ReportBackupTrouble(kName, source.status());
  return VerifyAndRecord(arguments, *source->store, source->cluster_id,
                         [&](VerifyResult* result) { return VerifyIncrementally(*source, options, result); });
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
