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
If the cluster had an archive, give --archive and --archive-key too. See docs/operating/restore.md.

Examples:
  ledgerctl backup salvage dc1-data dc2-data --to file:/mnt/backup --recipient recipients.txt --genesis genesis.json
)";
constexpr char kExitCodes[] = R"(
Exit codes:
  0  success
  1  the store rejected a request, or a disk is damaged or belongs to another cluster
  2  the command line is wrong
  3  the disks or the archive have more than was added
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
  const absl::StatusOr<backup::HistoryArchive> archive = OpenArchiveOfFlags(arguments);
  if (!archive.ok() && (arguments.Given("archive") || arguments.Given("archive-key")))
    return archive.status();
  backup::SliceWriter writer(**store, genesis->cluster_id, NameWriter(), *std::move(recipients),
                             listing->whole);
  writer.set_main_ledger(genesis->main_together ? "together" : "spread");
  if (absl::Status begun = writer.Begin(); !begun.ok()) return begun;
  return backup::Salvage(*genesis, arguments.positional(), writer, SystemClock().WallMicros(),
                         {archive.ok() ? &*archive : nullptr, arguments.Given("include-undecided")});
}

ExitCode Run(const Arguments& arguments) {
  const absl::StatusOr<backup::Salvaged> salvaged = Add(arguments);
  if (!salvaged.ok()) return ReportBackupError(kName, salvaged.status());
  const uint64_t incomplete = salvaged->unreadable + salvaged->undecided;
  if (arguments.Given("json")) {
    std::string out;
    JsonFields(&out)
        .Number("entries", salvaged->entries)
        .Number("shards_undecided", incomplete)
        .Number("shards_unreadable", salvaged->unreadable);
    WriteJson(out);
  } else {
    Say("%s entries were added%s\n", Grouped(salvaged->entries),
        incomplete == 0 ? ". Next, run `ledgerd init --restore` without --at" : "");
  }
  if (salvaged->unreadable > 0)
    Complain(
        "%s: %d shards have later committed entries that could not be read, so a restore would lose "
        "confirmed payments. Run this again with %sall surviving disks\n",
        kName, salvaged->unreadable,
        arguments.Given("archive") ? "" : "--archive and --archive-key, and with ");
  if (salvaged->undecided > 0)
    Complain(
        "%s: %d shards have a last entry that may have been confirmed, but these disks cannot prove it. Add "
        "another data centre's disk, or run this again with --include-undecided. Clients must still resend "
        "their last payments with the same ids\n",
        kName, salvaged->undecided);
  return incomplete == 0 ? ExitCode::kOk : ExitCode::kUnfinished;
}

}  // namespace

CliCommand BackupSalvageCommand() {
  return {kName,
          absl::StrCat(kHelp, kBackupUrlHelp),
          WithArchiveFlags(
              {{"to", "URL", "", "the location of the backup (required)", Flag::Content::kTextOrPath},
               {"recipient", "KEY,...", "",
                "public keys from `backup key`, or a file with one on each line (required)",
                Flag::Content::kTextOrPath},
               {"genesis", "FILE", "", "the genesis.json of the lost cluster (required)"},
               {"include-undecided", "", "",
                "also add last entries that these disks cannot prove to be committed"},
               {"json", "", "", "print JSON instead of text"},
               {"help", "", "", "show the help of a command"}}),
          kExitCodes,
          {{"DATA_DIR...", kEveryFlag, Run}}};
}

}  // namespace paxledger
