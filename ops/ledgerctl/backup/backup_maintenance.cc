// The commands that take objects out of a backup.
#include <string>
#include <vector>

#include "absl/strings/str_cat.h"
#include "backup/snapshots/expiry.h"
#include "base/json/json_fields.h"
#include "ops/ledgerctl/backup/backup_flags.h"
#include "ops/ledgerctl/backup/help_backup.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {

namespace {

constexpr std::string_view kExpireName = "ledgerctl backup expire";
constexpr char kExpireHelp[] = R"(Delete old snapshots from a backup.

Usage: ledgerctl backup expire --from URL --identity FILE --keep N [flags]

The journal stays, so you can still restore any point in time. Before the oldest snapshot, that takes longer.

Examples:
  ledgerctl backup expire --from file:/mnt/backup --identity backup.key --keep 7
)";

constexpr std::string_view kMarkName = "ledgerctl backup mark-damaged";
constexpr char kMarkHelp[] = R"(Make a damaged slice of a backup count as missing.

Usage: ledgerctl backup mark-damaged OBJECT --from URL [flags]

OBJECT is the name that `ledgerctl backup verify` or a restore reported. This adds a marker next to it, and deletes nothing.
The backup then has a gap, which the backup writer fills when you restart it.

Examples:
  ledgerctl backup mark-damaged CLUSTER/WRITER/0000000042 --from file:/mnt/backup
)";

constexpr char kMaintenanceExitCodes[] = R"(
Exit codes:
  0  success
  1  the store rejected a request, or does not have the object
  2  the command line is wrong
  4  the store does not respond
)";

ExitCode ExpireOldSnapshots(const Arguments& arguments) {
  if (!arguments.Given("keep"))
    return ReportUsage(kExpireName, absl::InvalidArgumentError("--keep is required"));
  const absl::StatusOr<uint64_t> keep = arguments.GetNumber("keep", 1, 1'000'000);
  if (!keep.ok()) return ReportUsage(kExpireName, keep.status());
  const absl::StatusOr<backup::BackupSource> source = OpenBackupSource(arguments);
  if (!source.ok()) return ReportBackupError(kExpireName, source.status());
  const absl::StatusOr<backup::ExpiredSnapshots> expired =
      ExpireSnapshots(*source->store, source->cluster_id, source->identities, *keep);
  if (!expired.ok()) return ReportFailure(kExpireName, expired.status());
  std::string json;
  JsonFields(&json).Number("snapshots", expired->snapshots).Number("chunks", expired->chunks);
  if (arguments.Given("json")) {
    WriteJson(json);
  } else {
    Say("deleted: %d snapshots, %d chunks\n", expired->snapshots, expired->chunks);
  }
  return ExitCode::kOk;
}

absl::Status MarkSlice(const Arguments& arguments, const std::string& name) {
  if (!arguments.Given("from")) return absl::InvalidArgumentError("--from is required");
  const absl::StatusOr<std::unique_ptr<ObjectStore>> store =
      OpenStore(arguments.Get("from"), StoreUse::kSalvage);
  if (!store.ok()) return store.status();
  const absl::StatusOr<std::vector<StoredObject>> found = (*store)->Find({name});
  if (!found.ok()) return found.status();
  if (backup::SlicesOf(*found).empty())
    return absl::NotFoundError(absl::StrCat("the backup has no slice ", name, "; nothing was changed"));
  return backup::StoreDamageMarker(**store, name);
}

ExitCode MarkDamagedSlice(const Arguments& arguments) {
  const std::string& name = arguments.positional().front();
  if (const absl::Status marked = MarkSlice(arguments, name); !marked.ok())
    return ReportBackupError(kMarkName, marked);
  std::string json;
  JsonFields(&json).Text("marker", backup::DamageMarkerName(name));
  if (arguments.Given("json")) {
    WriteJson(json);
  } else {
    Say("the slice now counts as missing. Restart the backup writer to copy its entries again\n");
  }
  return ExitCode::kOk;
}

}  // namespace

CliCommand BackupExpireCommand() {
  std::vector<Flag> flags = WithBackupFlags({{"keep", "N", "", "how many snapshots to keep (required)"}});
  std::erase_if(flags, [](const Flag& flag) { return flag.name == "scratch"; });
  return {kExpireName,
          absl::StrCat(kExpireHelp, kBackupUrlHelp),
          std::move(flags),
          kMaintenanceExitCodes,
          {{"", kEveryFlag, ExpireOldSnapshots}}};
}

CliCommand BackupMarkDamagedCommand() {
  std::vector<Flag> flags = WithBackupFlags({});
  std::erase_if(flags, [](const Flag& flag) { return flag.name != "from" && !IsGlobalFlag(flag.name); });
  return {kMarkName,
          absl::StrCat(kMarkHelp, kBackupUrlHelp),
          std::move(flags),
          kMaintenanceExitCodes,
          {{"OBJECT", kEveryFlag, MarkDamagedSlice}}};
}

}  // namespace paxledger
