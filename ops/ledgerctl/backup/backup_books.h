#pragma once

#include <memory>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/text/arguments.h"
#include "ops/backup/archive.h"
#include "ops/backup/built_books.h"
#include "ops/backup/cut.h"
#include "ops/backup/journal_feed.h"
#include "ops/backup/stores/store.h"
#include "ops/ledgerctl/cli/connection.h"

namespace paxledger {

class ScratchFolder;

/// --from, --identity, --scratch, --cluster; --json and --help where `own` has no --help. `own` comes first.
std::vector<Flag> WithBackupFlags(std::vector<Flag> own);

/// The backup that --from, --identity and --cluster name.
struct BackupSource {
  std::string url;
  std::unique_ptr<backup::Store> store;
  std::vector<backup::Identity> identities;
  std::string cluster_id;
};
/// Errors: kInvalidArgument  what was typed; others: those of the store
[[nodiscard]] absl::StatusOr<BackupSource> OpenBackupSource(const Arguments& arguments);

/// A backup whose books are built again on this machine.
/// Owns:    a folder in --scratch, gone with it.
class BackupBooks {
 public:
  /// Errors: kInvalidArgument  what was typed; others: those of the store
  [[nodiscard]] static absl::StatusOr<BackupBooks> Open(const Arguments& arguments);

  /// `at`: a moment; empty: as much as there is.
  /// Errors: kInvalidArgument  it is no moment; others: see backup/cut.h
  [[nodiscard]] absl::StatusOr<backup::Cut> FindCut(const std::string& at) const;
  /// An empty one, in the folder.
  [[nodiscard]] absl::StatusOr<std::unique_ptr<backup::BuiltBooks>> NewBooks() const;
  /// The books up to a cut, with nothing in flight, to be read.
  [[nodiscard]] absl::StatusOr<std::unique_ptr<backup::BuiltBooks>> Build(const backup::Cut& cut) const;
  /// See backup::FeedJournal.
  [[nodiscard]] absl::Status Feed(const backup::Cut& cut, backup::JournalSink& sink) const;

  backup::Store& store() const { return *source_.store; }
  const backup::ArchiveView& archive() const { return archive_; }
  /// Of our own, on the disk of --scratch.
  const std::string& folder() const;

 private:
  BackupBooks() = default;
  BackupSource source_;
  backup::ArchiveView archive_;
  std::shared_ptr<const ScratchFolder> folder_;
};

/// Of what `BackupBooks` returned: wrong usage, or a failure.
ExitCode ReportBackupTrouble(std::string_view name, const absl::Status& status);

}  // namespace paxledger
