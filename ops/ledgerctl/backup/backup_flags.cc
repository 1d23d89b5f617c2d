#include "ops/ledgerctl/backup/backup_flags.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <optional>
#include <utility>

#include "absl/strings/str_cat.h"
#include "audit/report/text.h"
#include "backup/replay/gap_bridge.h"
#include "ops/ledgerctl/cli/progress.h"
#include "ops/ledgerctl/cli/read_file.h"
#include "ops/ledgerctl/cli/terminal.h"

namespace paxledger {
namespace fs = std::filesystem;

/// The name is ours, so what an interrupted command left may go.
class ScratchFolder {
 public:
  /// Errors: kInvalidArgument  `scratch` is no folder, holds something else, or another command uses it
  static absl::StatusOr<std::shared_ptr<const ScratchFolder>> Make(const std::string& scratch) {
    const int lock = ::open(scratch.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (lock < 0)
      return absl::InvalidArgumentError(absl::StrCat("--scratch ", scratch, ": ", std::strerror(errno)));
    std::shared_ptr<const ScratchFolder> folder(new ScratchFolder(scratch + "/paxledger-scratch.tmp", lock));
    if (::flock(lock, LOCK_EX | LOCK_NB) != 0)
      return absl::InvalidArgumentError(absl::StrCat("another command is using --scratch ", scratch));
    std::error_code error;
    for (const fs::directory_entry& entry : fs::directory_iterator(scratch, error)) {
      const std::string name = entry.path().filename();
      if (entry.path() != folder->path() && name != "lost+found" && !name.starts_with(kCopyPositionPrefix))
        return absl::InvalidArgumentError(absl::StrCat("--scratch ", scratch, " must be an empty folder"));
    }
    fs::remove_all(folder->path(), error);
    if (!fs::create_directory(folder->path(), error))
      return absl::InvalidArgumentError(
          absl::StrCat("cannot create ", folder->path(), ": ", error.message()));
    folder->made_ = true;
    return folder;
  }
  ~ScratchFolder() {
    std::error_code ignored;
    if (made_) fs::remove_all(path_, ignored);
    ::close(lock_);
  }
  ScratchFolder(const ScratchFolder&) = delete;
  ScratchFolder& operator=(const ScratchFolder&) = delete;
  const std::string& path() const { return path_; }

 private:
  ScratchFolder(std::string path, int lock) : path_(std::move(path)), lock_(lock) {}
  std::string path_;
  int lock_;
  mutable bool made_ = false;
};

std::vector<Flag> WithBackupFlags(std::vector<Flag> own) {
  own.push_back({"from", "URL", "", "the location of the backup (required)", Flag::Content::kTextOrPath});
  own.push_back(
      {"identity", "FILE", "", "the private key of the backup; after a rotation, all its keys (required)"});
  own.push_back(
      {"scratch", "DIR", "", "an empty folder with about as much space as a node needs (required)"});
  own.push_back({"cluster", "ID", "", "the cluster to read, if the location has backups of several"});
  if (std::any_of(own.begin(), own.end(), [](const Flag& flag) { return flag.name == "help"; })) return own;
  own.push_back({"json", "", "", "print JSON instead of text"});
  own.push_back({"help", "", "", "show the help of a command"});
  return own;
}

absl::StatusOr<backup::BackupSource> OpenBackupSource(const Arguments& arguments) {
  for (const char* flag : {"from", "identity"}) {
    if (!arguments.Given(flag)) return absl::InvalidArgumentError(absl::StrCat("--", flag, " is missing"));
  }
  const absl::StatusOr<std::string> keys = ReadFile(arguments.Get("identity"));
  if (!keys.ok()) return absl::InvalidArgumentError(keys.status().message());
  absl::StatusOr<std::vector<backup::Identity>> identities = backup::ReadIdentities(*keys);
  if (!identities.ok())
    return absl::InvalidArgumentError(
        absl::StrCat(arguments.Get("identity"), ": ", identities.status().message()));
  absl::StatusOr<std::unique_ptr<ObjectStore>> store = OpenStore(arguments.Get("from"));
  if (!store.ok()) return store.status();
  absl::StatusOr<std::string> cluster = backup::ChooseBackup(**store, arguments.Get("cluster"));
  if (!cluster.ok()) return cluster.status();
  return backup::BackupSource{arguments.Get("from"), *std::move(store), *std::move(identities),
                              *std::move(cluster)};
}

absl::StatusOr<OpenedBackup> OpenBackupWithScratch(const Arguments& arguments) {
  for (const char* flag : {"from", "identity", "scratch"}) {
    if (!arguments.Given(flag)) return absl::InvalidArgumentError(absl::StrCat("--", flag, " is missing"));
  }
  absl::StatusOr<backup::BackupSource> source = OpenBackupSource(arguments);
  if (!source.ok()) return source.status();
  absl::StatusOr<backup::BackupListing> listing = backup::ReadListing(*source->store, source->cluster_id);
  if (!listing.ok()) return listing.status();
  const absl::StatusOr<std::shared_ptr<const ScratchFolder>> scratch =
      ScratchFolder::Make(arguments.Get("scratch"));
  if (!scratch.ok()) return scratch.status();
  const auto give_up = [folder = (*scratch)->path()] {
    Complain(
        "ledgerctl backup: cannot write to %s: put --scratch on a working disk with enough free space for "
        "the restored data\n",
        folder);
    std::error_code ignored;
    fs::remove_all(folder, ignored);
    ::_exit(static_cast<int>(ExitCode::kUsage));
  };
  return OpenedBackup{*std::move(source),
                      *std::move(listing),
                      {(*scratch)->path(), give_up, ProgressDisplay({"entries", "findings"})},
                      *scratch};
}

absl::StatusOr<backup::Cut> FindCut(OpenedBackup& opened, const std::string& at) {
  const backup::BackupSource& source = opened.source;
  const absl::StatusOr<backup::RecoveryTarget> target = backup::ParseRecoveryTarget(at);
  if (!target.ok()) return target.status();
  absl::Status bridged =
      backup::BridgeGap(source, target->at_us.value_or(INT64_MAX), opened.workspace, &opened.listing);
  if (!bridged.ok()) return bridged;
  absl::StatusOr<backup::ListedCut> found = backup::ChooseRecoveryPoint(
      *source.store, source.cluster_id, source.identities, opened.listing.from, *target);
  if (!found.ok()) return found.status();
  if (found->listing.from != opened.listing.from) {  // the replay cannot start at the snapshot after all
    std::error_code ignored;
    fs::remove_all(opened.workspace.data_dir(), ignored);
  }
  opened.listing = std::move(found->listing);
  return std::move(found->cut);
}

absl::StatusOr<std::string> LedgerOrAll(const Arguments& arguments) {
  const bool is_all = arguments.Given("all-ledgers");
  if (is_all && arguments.Given("ledger"))
    return absl::InvalidArgumentError("--all-ledgers cannot be combined with --ledger");
  if (!is_all && arguments.Get("ledger").empty())
    return absl::InvalidArgumentError("--ledger must not be empty");
  return is_all ? "" : arguments.Get("ledger");
}

void SayWhereBackupEnds(std::string_view name, const backup::Cut& cut) {
  Complain("%s: the backup is complete up to %s; later transfers and controls may be missing\n", name,
           audit::TimeText(cut.at_us));
}

std::vector<Flag> WithArchiveFlags(std::vector<Flag> own) {
  own.insert(own.begin(),
             {{"archive", "URL", "", "the location of the history archive", Flag::Content::kTextOrPath},
              {"archive-key", "FILE", "", "the key file of the history archive"}});
  return own;
}

absl::StatusOr<backup::HistoryArchive> OpenArchiveOfFlags(const Arguments& arguments) {
  if (!arguments.Given("archive") || !arguments.Given("archive-key"))
    return absl::InvalidArgumentError("give both --archive and --archive-key");
  return backup::OpenHistoryArchive(arguments.Get("archive"), arguments.Get("archive-key"));
}

backup::ShowProgress ProgressDisplay(Progress::Words words) {
  struct Display {
    std::string phase;
    std::optional<Progress> bar;
  };
  return [words, display = std::make_shared<Display>()](const backup::RunProgress& now) {
    if (display->phase != now.phase) display->bar.reset();
    display->phase = now.phase;
    if (now.phase.empty()) return;
    if (!display->bar.has_value()) display->bar.emplace(display->phase, now.total, words);
    display->bar->set_total(now.total);
    display->bar->Show({now.done, now.problems, 0});
  };
}

ExitCode ReportBackupError(std::string_view name, const absl::Status& status) {
  return absl::IsInvalidArgument(status) ? ReportUsage(name, status) : ReportFailure(name, status);
}

}  // namespace paxledger
