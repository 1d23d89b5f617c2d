#pragma once

#include <memory>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "backup/format/history_archive.h"
#include "backup/format/listing.h"
#include "backup/replay/recovery_point.h"
#include "backup/replay/source.h"
#include "base/text/arguments.h"
#include "ops/ledgerctl/cli/connection.h"
#include "ops/ledgerctl/cli/progress.h"

namespace paxledger {

class ScratchFolder;
/// The only files that stay in --scratch between commands.
inline constexpr std::string_view kCopyPositionPrefix = "paxledger-copy-";

/// --from, --identity, --scratch, --cluster; --json and --help where `own` has no --help. `own` comes first.
std::vector<Flag> WithBackupFlags(std::vector<Flag> own);

/// The backup that --from, --identity and --cluster name.
/// Errors: kInvalidArgument  a flag is wrong; those of the store
[[nodiscard]] absl::StatusOr<backup::BackupSource> OpenBackupSource(const Arguments& arguments);

struct OpenedBackup {
  backup::BackupSource source;
  backup::BackupListing listing;
  backup::Workspace workspace;
  std::shared_ptr<const ScratchFolder> scratch;  // removes the workspace's folder
};
/// The same with its listing, and a folder in --scratch.
[[nodiscard]] absl::StatusOr<OpenedBackup> OpenBackupWithScratch(const Arguments& arguments);

/// It also brings the listing up to date.
/// Errors: those of `ParseRecoveryTarget` and `ChooseRecoveryPoint`
[[nodiscard]] absl::StatusOr<backup::Cut> FindCut(OpenedBackup& opened, const std::string& at);

/// The value of --ledger, or an empty text for --all-ledgers.
/// Errors: kInvalidArgument  both are given
[[nodiscard]] absl::StatusOr<std::string> LedgerOrAll(const Arguments& arguments);
/// Says on standard error from which time on a list of changes can be incomplete.
void SayWhereBackupEnds(std::string_view name, const backup::Cut& cut);

/// Adds --archive and --archive-key.
std::vector<Flag> WithArchiveFlags(std::vector<Flag> own);
/// Errors: kInvalidArgument  one of those is missing or wrong
[[nodiscard]] absl::StatusOr<backup::HistoryArchive> OpenArchiveOfFlags(const Arguments& arguments);

/// Shows each phase on standard error. A phase without a name ends the display.
backup::ShowProgress ProgressDisplay(Progress::Words words);

/// As a wrong command line if it is kInvalidArgument, and otherwise as a failure.
ExitCode ReportBackupError(std::string_view name, const absl::Status& status);

}  // namespace paxledger
