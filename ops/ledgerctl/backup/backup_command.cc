#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/time/clock.h"
#include "audit/report/text.h"
#include "backup/format/age.h"
#include "backup/format/listing.h"
#include "backup/replay/recovery_point.h"
#include "backup/snapshots/catalog.h"
#include "base/json/json_fields.h"
#include "ops/ledgerctl/backup/help_backup.h"
#include "ops/ledgerctl/cli/commands.h"
#include "ops/ledgerctl/cli/json_read.h"
#include "ops/ledgerctl/cli/table.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace {

// --- key ------------------------------------------------------------------------------------------------------------

constexpr std::string_view kKeyName = "ledgerctl backup key";
constexpr char kKeyHelp[] = R"(Create the key pair that encrypts backups.

Usage: ledgerctl backup key --out FILE [flags]

This writes the private key to FILE, and prints the public key for `ledgerctl backup run --recipient`. Keys from `age-keygen` work too.
Anyone with FILE can read the backup, and nobody can without it. Keep copies of it, away from the backup.

Examples:
  ledgerctl backup key --out new-backup.key
)";
constexpr char kKeyExitCodes[] = R"(
Exit codes:
  0  success
  1  FILE already exists, or could not be written
  2  the command line is wrong
)";

absl::Status WriteNew(const std::string& path, std::string_view text) {
  const int file = ::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
  if (file < 0 && errno == EEXIST)
    return absl::FailedPreconditionError(
        absl::StrCat(path, " already exists and was not overwritten, because it may be the key of a backup"));
  if (file < 0)
    return absl::FailedPreconditionError(absl::StrCat("cannot write ", path, ": ", std::strerror(errno)));
  const bool written =
      ::write(file, text.data(), text.size()) == static_cast<ssize_t>(text.size()) && ::fsync(file) == 0;
  const int error = errno;
  ::close(file);
  if (written) return absl::OkStatus();
  ::unlink(path.c_str());
  return absl::FailedPreconditionError(absl::StrCat("cannot write ", path, ": ", std::strerror(error)));
}

ExitCode MakeKey(const Arguments& arguments) {
  const std::string& path = arguments.Get("out");
  if (path.empty())
    return ReportUsage(
        kKeyName, absl::InvalidArgumentError("--out is required: give the file to write the private key to"));
  const backup::Identity identity = backup::Identity::Make();
  const std::string recipient = identity.recipient().text();
  const std::string text =
      absl::StrCat("# created: ", absl::FormatTime(absl::RFC3339_sec, absl::Now(), absl::UTCTimeZone()),
                   "\n# public key: ", recipient, "\n", identity.text(), "\n");
  if (absl::Status written = WriteNew(path, text); !written.ok()) return ReportFailure(kKeyName, written);
  if (arguments.Given("json")) {
    std::string out;
    JsonFields(&out).Text("recipient", recipient).Text("file", path);
    WriteJson(out);
  } else {
    Say("%s\n", recipient);
  }
  return ExitCode::kOk;
}

// --- status ---------------------------------------------------------------------------------------------------------

constexpr std::string_view kStatusName = "ledgerctl backup status";
constexpr char kStatusHelp[] = R"(Show how recent a backup is, and whether anything is missing.

Usage: ledgerctl backup status --from URL [flags]

This reports on every cluster that has a backup at URL. It needs no key and no cluster, and reads no ledger data.

Examples:
  ledgerctl backup status --from file:/mnt/backup
)";
constexpr char kStatusExitCodes[] = R"(
Exit codes:
  0  the backup is complete
  1  the store rejected a request or is damaged
  2  the command line is wrong
  3  something is missing, or there is no backup
  4  the store does not respond
)";

std::string AgeText(int64_t at_us) {
  if (at_us == 0) return "-";
  const int64_t seconds = (absl::ToUnixMicros(absl::Now()) - at_us) / 1'000'000;
  if (seconds < 120) return absl::StrCat(seconds, " s ago");
  if (seconds < 7200) return absl::StrCat(seconds / 60, " min ago");
  if (seconds < 172'800) return absl::StrCat(seconds / 3600, " h ago");
  return absl::StrCat(seconds / 86'400, " days ago");
}

uint64_t EntriesOf(const std::vector<backup::Mark>& marks) {
  uint64_t entries = 0;
  for (const backup::Mark& mark : marks) entries += mark.index.value;
  return entries;
}

/// A cluster's books in the store, and how their last drill ended.
struct BackupSummary {
  backup::BackupListing listing;
  std::string drill_at;  // empty: there was none
  std::string drill_verdict;
  std::string snapshot_at;  // empty: there is none
};

absl::StatusOr<BackupSummary> ReadSummary(ObjectStore& store, const std::string& cluster) {
  absl::StatusOr<backup::BackupListing> listing = backup::ReadListing(store, cluster);
  if (!listing.ok()) return listing.status();
  BackupSummary summary{*std::move(listing), "", "", ""};
  const absl::StatusOr<std::vector<backup::ListedSnapshot>> snapshots = backup::ListSnapshots(store, cluster);
  if (!snapshots.ok()) return snapshots.status();
  if (!snapshots->empty()) summary.snapshot_at = audit::TimeText(snapshots->front().created_at_us);
  const absl::StatusOr<std::vector<StoredObject>> drills = store.List(cluster + "/drills/");
  if (!drills.ok()) return drills.status();
  if (drills->empty()) return summary;
  const absl::StatusOr<std::string> record = store.Get(drills->back().name);
  if (!record.ok()) return record.status();
  const absl::StatusOr<boost::json::object> read = ParseJsonObject(*record);
  if (!read.ok()) return absl::DataLossError(absl::StrCat(drills->back().name, " is damaged"));
  const boost::json::object& drill = JsonObject(*read, "drill");
  summary.drill_at = JsonText(drill, "at");
  summary.drill_verdict = JsonText(drill, "verdict");
  return summary;
}

void AppendBackup(const BackupSummary& summary, std::string* out) {
  const backup::BackupListing& listing = summary.listing;
  JsonFields to(out);
  to.TextOrNull("last_drill_at", summary.drill_at).TextOrNull("last_drill", summary.drill_verdict);
  to.TextOrNull("last_snapshot_at", summary.snapshot_at);
  to.Text("cluster_id", listing.cluster_id)
      .Flag("whole", !listing.has_hole())
      .Number("shards", listing.whole.size());
  to.TextOrNull("complete_at", listing.complete_at_us() > 0 ? audit::TimeText(listing.complete_at_us()) : "");
  const int64_t until_us = backup::RestorableUntil(listing);
  to.TextOrNull("restorable_until", until_us > 0 ? audit::TimeText(until_us) : "");
  to.Number("entries", EntriesOf(listing.whole))
      .Number("entries_missing", EntriesOf(listing.newest) - EntriesOf(listing.whole));
  to.Number("bytes", listing.bytes).Number("writers", listing.writers.size());
}

void Print(const BackupSummary& summary) {
  const backup::BackupListing& listing = summary.listing;
  Say("cluster %s: %s entries in %d shards, %s MiB\n", listing.cluster_id, Grouped(EntriesOf(listing.whole)),
      listing.whole.size(), Grouped(listing.bytes >> 20));
  for (const std::string& writer : listing.damaged)
    Say("  a document of this backup writer is missing or damaged: %s\n", writer);
  if (summary.drill_at.empty()) {
    Say("  never verified: run `ledgerctl backup verify` to test a restore\n");
  } else {
    Say("  last verification: %s at %s\n", summary.drill_verdict, summary.drill_at);
  }
  if (summary.snapshot_at.empty()) {
    Say("  no snapshot, so a restore replays all entries: run `ledgerctl backup verify --state DIR`\n");
  } else {
    Say("  last snapshot: %s\n", summary.snapshot_at);
  }
  if (const int64_t until_us = backup::RestorableUntil(listing); until_us > 0)
    Say("  a point-in-time restore is possible up to %s\n", audit::TimeText(until_us));
  if (!listing.has_hole()) {
    const int64_t at_us = listing.complete_at_us();
    if (at_us > 0)
      Say("  the backup has no gaps, and last caught up with the cluster at %s (%s)\n",
          audit::TimeText(at_us), AgeText(at_us));
    if (at_us == 0) Say("  the first copy is not finished\n");
    return;
  }
  for (size_t shard = 0; shard < listing.whole.size(); ++shard) {
    const uint64_t whole = listing.whole[shard].index.value;
    if (listing.newest[shard].index.value > whole)
      Say("  MISSING: shard %d has a gap after entry %s\n", shard, Grouped(whole));
  }
  if (!summary.snapshot_at.empty())
    Say("  these figures ignore snapshots: a restore from the last snapshot needs only the entries after "
        "it\n");
  Say("  run `ledgerctl backup run` to copy the missing entries again\n");
  Say("  if the cluster is lost, run `ledgerctl backup salvage` on any surviving disks, or restore with "
      "`--at gap`\n");
}

ExitCode ShowStatus(const Arguments& arguments) {
  if (!arguments.Given("from"))
    return ReportUsage(kStatusName,
                       absl::InvalidArgumentError("--from is required: give the location of the backup"));
  const absl::StatusOr<std::unique_ptr<ObjectStore>> store = OpenStore(arguments.Get("from"));
  if (!store.ok()) return ReportUsage(kStatusName, store.status());
  const absl::StatusOr<std::vector<std::string>> clusters = backup::ListBackups(**store);
  if (!clusters.ok()) return ReportFailure(kStatusName, clusters.status());
  std::vector<BackupSummary> backups;
  bool whole = !clusters->empty();
  for (const std::string& cluster : *clusters) {
    absl::StatusOr<BackupSummary> summary = ReadSummary(**store, cluster);
    if (!summary.ok()) return ReportFailure(kStatusName, summary.status());
    whole = whole && !summary->listing.has_hole();
    backups.push_back(*std::move(summary));
  }
  if (const std::string warning = (*store)->listing_warning(); !warning.empty() && !whole)
    Complain("%s: %s\n", kStatusName, warning);
  if (arguments.Given("json")) {
    std::string out;
    JsonFields(&out).List("clusters", backups, AppendBackup);
    WriteJson(out);
  } else {
    if (backups.empty()) Say("there is no backup\n");
    for (const BackupSummary& summary : backups) Print(summary);
  }
  return whole ? ExitCode::kOk : ExitCode::kUnfinished;
}

constexpr Flag kJsonFlag = {"json", "", "", "print JSON instead of text"};
constexpr Flag kHelpFlag = {"help", "", "", "show the help of a command"};

}  // namespace

CliCommand BackupKeyCommand() {
  return {kKeyName,
          kKeyHelp,
          {{"out", "FILE", "", "the file for the private key; it must not exist yet (required)"},
           kJsonFlag,
           kHelpFlag},
          kKeyExitCodes,
          {{"", kEveryFlag, MakeKey}}};
}

CliCommand BackupStatusCommand() {
  return {kStatusName,
          absl::StrCat(kStatusHelp, kBackupUrlHelp),
          {{"from", "URL", "", "the location of the backup (required)", Flag::Content::kTextOrPath},
           kJsonFlag,
           kHelpFlag},
          kStatusExitCodes,
          {{"", kEveryFlag, ShowStatus}}};
}

}  // namespace paxledger
