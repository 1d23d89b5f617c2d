#include "ops/ledgerctl/backup/backup_books.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/memory_limit.h"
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
      if (entry.path() != folder->path() && entry.path().filename() != "lost+found")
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

const std::string& BackupBooks::folder() const { return folder_->path(); }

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

absl::StatusOr<BackupSource> OpenBackupSource(const Arguments& arguments) {
  for (const char* flag : {"from", "identity"}) {
    if (!arguments.Given(flag)) return absl::InvalidArgumentError(absl::StrCat("--", flag, " is missing"));
  }
  const absl::StatusOr<std::string> keys = ReadFile(arguments.Get("identity"));
  if (!keys.ok()) return absl::InvalidArgumentError(keys.status().message());
  absl::StatusOr<std::vector<backup::Identity>> identities = backup::ReadIdentities(*keys);
  if (!identities.ok())
    return absl::InvalidArgumentError(
        absl::StrCat(arguments.Get("identity"), ": ", identities.status().message()));
  absl::StatusOr<std::unique_ptr<backup::Store>> store = backup::OpenStore(arguments.Get("from"));
  if (!store.ok()) return store.status();
  absl::StatusOr<std::string> cluster = backup::ChooseArchive(**store, arguments.Get("cluster"));
  if (!cluster.ok()) return cluster.status();
  return BackupSource{arguments.Get("from"), *std::move(store), *std::move(identities), *std::move(cluster)};
}

absl::StatusOr<BackupBooks> BackupBooks::Open(const Arguments& arguments) {
  for (const char* flag : {"from", "identity", "scratch"}) {
    if (!arguments.Given(flag)) return absl::InvalidArgumentError(absl::StrCat("--", flag, " is missing"));
  }
  absl::StatusOr<BackupSource> source = OpenBackupSource(arguments);
  if (!source.ok()) return source.status();
  BackupBooks books;
  books.source_ = *std::move(source);
  absl::StatusOr<backup::ArchiveView> archive = backup::ReadArchive(books.store(), books.source_.cluster_id);
  if (!archive.ok()) return archive.status();
  books.archive_ = *std::move(archive);

  absl::StatusOr<std::shared_ptr<const ScratchFolder>> folder = ScratchFolder::Make(arguments.Get("scratch"));
  if (!folder.ok()) return folder.status();
  books.folder_ = *std::move(folder);
  return books;
}

absl::StatusOr<backup::Cut> BackupBooks::FindCut(const std::string& at) const {
  if (at.empty()) return backup::NewestCut(store(), archive_, source_.identities);
  const absl::StatusOr<int64_t> at_us = backup::ReadMoment(at);
  if (!at_us.ok()) return at_us.status();
  return backup::CutAt(store(), archive_, source_.identities, *at_us);
}

absl::StatusOr<std::unique_ptr<backup::BuiltBooks>> BackupBooks::NewBooks() const {
  const auto give_up = [folder = folder_->path()] {
    Complain(
        "ledgerctl backup: cannot write to %s: put --scratch on a working disk with enough free space for "
        "the restored data\n",
        folder);
    std::error_code ignored;
    fs::remove_all(folder, ignored);
    ::_exit(static_cast<int>(ExitCode::kUsage));
  };
  return backup::BuiltBooks::Open({.folder = folder_->path() + "/books",
                                   .cluster_id = archive_.cluster_id,
                                   .shards = static_cast<uint32_t>(archive_.whole.size()),
                                   .books = archive_.books.id,
                                   .memory_bytes = MemoryLimit() / 2,
                                   .on_disk_failure = give_up});
}

absl::Status BackupBooks::Feed(const backup::Cut& cut, backup::JournalSink& sink) const {
  return backup::FeedJournal(store(), archive_, source_.identities, cut.shards, sink);
}

absl::StatusOr<std::unique_ptr<backup::BuiltBooks>> BackupBooks::Build(const backup::Cut& cut) const {
  struct Replay : backup::JournalSink {
    absl::Status Take(const backup::CopiedEntry& entry) override {
      progress.Show({++done, 0, 0});
      return books->Add(entry.shard, entry.value);
    }
    backup::BuiltBooks* books = nullptr;
    uint64_t done = 0;
    Progress progress{"replay", 0, {"entries", "rejected"}};
  };
  absl::StatusOr<std::unique_ptr<backup::BuiltBooks>> built = NewBooks();
  if (!built.ok()) return built;
  Replay replay;
  replay.books = built->get();
  uint64_t entries = 0;
  for (const backup::Mark& mark : cut.shards) entries += mark.index.value;
  replay.progress.set_total(entries);
  if (absl::Status fed = Feed(cut, replay); !fed.ok()) return fed;
  if (absl::Status decided = (*built)->DecideInFlight(); !decided.ok()) return decided;
  (*built)->Finish();
  return built;
}

ExitCode ReportBackupTrouble(std::string_view name, const absl::Status& status) {
  return absl::IsInvalidArgument(status) ? ReportUsage(name, status) : ReportFailure(name, status);
}

}  // namespace paxledger
