#include <memory>
#include <string>
#include <utility>

#include "absl/strings/str_cat.h"
#include "backup/writer/salvage.h"
#include "base/json/json_fields.h"
#include "base/system_clock.h"
#include "ops/ledgerctl/backup/backup_flags.h"
#include "ops/ledgerctl/backup/backup_writer.h"
#include "ops/ledgerctl/backup/help_backup.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/read_file.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

constexpr std::string_view kName = "ledgerctl backup salvage";
constexpr char kHelp[] = R"(Add data from the surviving disks of a lost cluster to its backup.

Usage: ledgerctl backup salvage DATA_DIR... --to URL --recipient KEY,... --genesis FILE [flags]

Run this before a restore. DATA_DIR is the data directory of a stopped node, or a copy of it. It is only read.
Give all directories in one run, because the last entry of a shard counts only if a majority of data centres have it.
See docs/operating/restore.md.

Examples:
  ledgerctl backup salvage dc1-data dc2-data --to file:/mnt/backup --recipient recipients.txt --genesis genesis.json
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  success
  1  the store rejected a request, or a disk is damaged or belongs to another cluster
  2  the command line is wrong
  4  the store does not respond
)";

absl::StatusOr<backup::Salvaged> Add(const Arguments& arguments) {
  if (!arguments.Given("to") || !arguments.Given("genesis"))
    return absl::InvalidArgumentError("--to and --genesis are required");
  absl::StatusOr<std::vector<backup::Recipient>> recipients = ReadRecipients(arguments.Get("recipient"));
  if (!recipients.ok()) return recipients.status();
  const absl::StatusOr<std::string> document = ReadFile(arguments.Get("genesis"));
  if (!document.ok()) return document.status();
  const absl::StatusOr<Genesis> genesis = ParseGenesis(*document, arguments.Get("genesis"));
  if (!genesis.ok()) return genesis.status();
  const absl::StatusOr<std::unique_ptr<ObjectStore>> store =
      OpenStore(arguments.Get("to"), StoreUse::kSalvage);
  if (!store.ok()) return store.status();
  const absl::StatusOr<backup::BackupListing> listing = backup::ReadListing(**store, genesis->cluster_id);
  if (!listing.ok()) return listing.status();
  if (listing->whole.size() != genesis->shards)
    return absl::FailedPreconditionError(
        absl::StrCat("the store has no backup of cluster ", genesis->cluster_id));
  backup::SliceWriter writer(**store, genesis->cluster_id, NameWriter(), *std::move(recipients),
                             listing->whole);
  writer.set_main_ledger(genesis->main_together ? "together" : "spread");
  if (absl::Status begun = writer.Begin(); !begun.ok()) return begun;
  return backup::Salvage(*genesis, arguments.positional(), writer, SystemClock().WallMicros());
}

ExitCode Run(const Arguments& arguments) {
  const absl::StatusOr<backup::Salvaged> salvaged = Add(arguments);
  if (!salvaged.ok()) return ReportBackupError(kName, salvaged.status());
  if (arguments.Given("json")) {
    std::string out;
    JsonFields(&out).Number("entries", salvaged->entries).Number("shards_undecided", salvaged->undecided);
    WriteJson(out);
    return ExitCode::kOk;
  }
  Say("%s entries were added. Next, run `ledgerd init --restore` without --at\n", Grouped(salvaged->entries));
  if (salvaged->undecided > 0)
    Say("%d shards have later entries that were not added, because these disks cannot read them or cannot "
        "prove that they were committed. Clients must resend their last payments with the same ids\n",
        salvaged->undecided);
  return ExitCode::kOk;
}

}  // namespace

CliCommand BackupSalvageCommand() {
  return {kName,
          absl::StrCat(kHelp, kBackupUrlHelp),
          {{"to", "URL", "", "the location of the backup (required)", Flag::Content::kTextOrPath},
           {"recipient", "KEY,...", "",
            "public keys from `backup key`, or a file with one on each line (required)",
            Flag::Content::kTextOrPath},
           {"genesis", "FILE", "", "the genesis.json of the lost cluster (required)"},
           {"json", "", "", "print JSON instead of text"},
           {"help", "", "", "show the help of a command"}},
          kExitCodes,
          {{"DATA_DIR...", kEveryFlag, Run}}};
}

}  // namespace paxledger
