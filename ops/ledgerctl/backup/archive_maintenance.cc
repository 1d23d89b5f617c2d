#include "ops/ledgerctl/backup/archive_maintenance.h"

#include <algorithm>

#include "backup/archive/copy.h"
#include "backup/archive/repair.h"
#include "base/json/json_fields.h"
#include "ops/ledgerctl/backup/backup_flags.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {

namespace {

constexpr std::string_view kArchiveName = "ledgerctl archive";
using Segments = std::vector<backup::ClusterSegment>;

Segments Unreadable(Segments segments) {
  std::erase_if(segments, [](const backup::ClusterSegment& segment) { return segment.error.empty(); });
  return segments;
}

/// `done` says what happened to `count` of the objects.
ExitCode ReportSegments(const Arguments& arguments, const Segments& segments, std::string_view done,
                        size_t count, std::string_view advice) {
  const Segments failed = Unreadable(segments);
  if (arguments.Given("json")) {
    std::string json;
    JsonFields(&json)
        .Number("objects", segments.size())
        .Number(done, count)
        .List("failed", failed, [](const backup::ClusterSegment& segment, std::string* out) {
          JsonFields(out).Text("object", segment.object).Text("error", segment.error);
        });
    WriteJson(json);
  } else {
    for (const backup::ClusterSegment& segment : failed) Say("%s: %s\n", segment.object, segment.error);
    Say("%d objects: %d %s, %d failed\n", segments.size(), count, done, failed.size());
    if (!failed.empty()) Say("%s\n", advice);
  }
  return failed.empty() ? ExitCode::kOk : ExitCode::kUnfinished;
}

absl::Status RepairWithBackup(const Arguments& arguments, Client& client, Segments* segments) {
  const absl::StatusOr<backup::HistoryArchive> archive = OpenArchiveOfFlags(arguments);
  if (!archive.ok()) return archive.status();
  const absl::StatusOr<OpenedBackup> opened = OpenBackupWithScratch(arguments);
  if (!opened.ok()) return opened.status();
  const absl::Status repaired =
      RepairFromBackup(client, {opened->source, opened->listing, opened->workspace}, *archive, segments);
  // Nodes write nothing to a store that lacks their older history, so they may succeed only now.
  return repaired.ok() ? RepairFromReplicas(client, segments) : repaired;
}

}  // namespace

std::vector<Flag> WithArchiveMaintenanceFlags(std::vector<Flag> own) {
  own = WithArchiveFlags(WithBackupFlags(std::move(own)));
  for (Flag& flag : own) {
    if (flag.name == "from") flag.help = "the location of the backup";
    if (flag.name == "identity") flag.help = "the private key of the backup";
    if (flag.name == "scratch")
      flag.help = "an empty folder with space for the whole history of the damaged shards";
  }
  own.push_back({"to", "URL", "", "the new location of the archive", Flag::Content::kTextOrPath});
  return own;
}

ExitCode VerifyArchive(const Arguments& arguments, Client& client) {
  const absl::StatusOr<Segments> segments = backup::ListClusterSegments(client, {.verify = true});
  if (!segments.ok()) return ReportFailure(kArchiveName, segments.status());
  return ReportSegments(arguments, *segments, "intact", segments->size() - Unreadable(*segments).size(),
                        "if the store is reachable, run `ledgerctl archive repair`");
}

ExitCode RepairArchive(const Arguments& arguments, Client& client) {
  absl::StatusOr<Segments> segments = backup::ListClusterSegments(client, {.verify = true});
  if (!segments.ok()) return ReportFailure(kArchiveName, segments.status());
  const size_t damaged = Unreadable(*segments).size();
  absl::Status status = RepairFromReplicas(client, &*segments);
  if (status.ok() && arguments.Given("from")) status = RepairWithBackup(arguments, client, &*segments);
  if (!status.ok()) return ReportBackupError(kArchiveName, status);
  return ReportSegments(
      arguments, *segments, "repaired", damaged - Unreadable(*segments).size(),
      arguments.Given("from")
          ? "check that --archive and --archive-key are those of the nodes, and run this again"
          : "to rebuild them from the backup, add --from, --identity, --scratch, --archive and "
            "--archive-key");
}

ExitCode CopyArchive(const Arguments& arguments, Client& client) {
  if (!arguments.Given("to"))
    return ReportUsage(kArchiveName, absl::InvalidArgumentError("--to is required"));
  absl::StatusOr<Segments> segments = backup::ListClusterSegments(client, {});
  if (!segments.ok()) return ReportFailure(kArchiveName, segments.status());
  const absl::StatusOr<backup::HistoryArchive> from = OpenArchiveOfFlags(arguments);
  if (!from.ok()) return ReportBackupError(kArchiveName, from.status());
  const absl::StatusOr<std::unique_ptr<ObjectStore>> to = OpenStore(arguments.Get("to"), StoreUse::kSalvage);
  if (!to.ok()) return ReportBackupError(kArchiveName, to.status());
  size_t copied = 0;
  for (backup::ClusterSegment& segment : *segments) {
    const absl::StatusOr<bool> is_new = CopySegment(*from, **to, segment);
    if (absl::IsUnavailable(is_new.status())) return ReportFailure(kArchiveName, is_new.status());
    segment.error = std::string(is_new.status().message());
    copied += is_new.value_or(false) ? 1 : 0;
  }
  return ReportSegments(
      arguments, *segments, "copied", copied,
      "the copy is not complete. If an original is damaged, run `ledgerctl archive repair` first");
}

}  // namespace paxledger
