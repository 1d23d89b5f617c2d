#include "ops/ledgerd/restore_command.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <utility>

#include "absl/status/statusor.h"
#include "absl/strings/str_cat.h"
#include "backup/format/journal_feed.h"
#include "backup/format/listing.h"
#include "backup/replay/replayer.h"
#include "backup/snapshots/catalog.h"
#include "backup/snapshots/download.h"
#include "base/bytes.h"
#include "base/durable_file.h"
#include "base/log.h"
#include "base/status/cause.h"
#include "base/text/arguments.h"
#include "cluster/json_document.h"
#include "cluster/memory_shares.h"
#include "cluster/node_config.h"
#include "cluster/node_identity.h"
#include "object_store/object_store.h"
#include "ops/ledgerd/archive_access.h"
#include "ops/ledgerd/disk_end.h"
#include "ops/ledgerd/join.h"

namespace paxledger {
namespace fs = std::filesystem;
namespace {

constexpr std::chrono::seconds kSayEvery{5};
// Each attempt may download a whole database.
constexpr int kSnapshotAttemptsMax = 3;

std::string MarkOf(const std::string& data_dir) { return data_dir + "/RESTORING"; }

/// Says how far it is.
class RestoreLog {
 public:
  explicit RestoreLog(uint64_t of) : of_(of) {}
  void Count() {
    const auto now = std::chrono::steady_clock::now();
    if (++done_ % 64 != 0 || now - said_ < kSayEvery) return;
    said_ = now;
    const std::chrono::duration<double> took = now - started_;
    const double left = took.count() / static_cast<double>(done_) * static_cast<double>(of_ - done_);
    Log(LogLevel::kInfo, "restore", "restoring")
        .With("entries", done_)
        .With("of", of_)
        .With("seconds_left", static_cast<int64_t>(left));
  }
  uint64_t done() const { return done_; }

 private:
  uint64_t of_;
  uint64_t done_ = 0;
  std::chrono::steady_clock::time_point started_ = std::chrono::steady_clock::now();
  std::chrono::steady_clock::time_point said_ = started_;
};

/// A data directory while it is filled: it has a mark, by which `run` refuses it.
/// Owns:    a lock on the mark.
class Filling {
 public:
  Filling() = default;
  ~Filling() {
    if (mark_ >= 0) ::close(mark_);
  }
  Filling(const Filling&) = delete;
  Filling& operator=(const Filling&) = delete;

  /// The directory is empty then. What an interrupted restore left goes; nothing else ever does.
  absl::Status Begin(const std::string& data_dir) {
    std::error_code error;
    if (!fs::exists(data_dir, error)) {
      if (absl::Status made = MakeFolder(data_dir, 0700); !made.ok()) return made;
    }
    const bool begun = fs::exists(MarkOf(data_dir), error);
    if (!begun && !IsEmpty(data_dir)) {
      return absl::FailedPreconditionError(
          absl::StrCat("data directory ", data_dir,
                       " is not empty, and a restore never overwrites data: move its contents away first"));
    }
    mark_ = ::open(MarkOf(data_dir).c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (mark_ < 0)
      return absl::InternalError(absl::StrCat("cannot write ", MarkOf(data_dir), ": ", std::strerror(errno)));
    if (::flock(mark_, LOCK_EX | LOCK_NB) != 0)
      return absl::FailedPreconditionError(absl::StrCat("another restore is writing to ", data_dir));
    return Empty(data_dir);
  }
  /// Removes what the restore has written since `Begin`.
  static absl::Status Empty(const std::string& data_dir) {
    std::error_code error;
    for (const fs::path& left : EntriesOf(data_dir)) {
      fs::remove_all(left, error);
      if (error)
        return absl::InternalError(absl::StrCat("cannot remove ", left.string(), ": ", error.message()));
    }
    return SyncFolder(data_dir);
  }
  static absl::Status End(const std::string& data_dir) {
    std::error_code error;
    if (!fs::remove(MarkOf(data_dir), error))
      return absl::InternalError(absl::StrCat("cannot remove ", MarkOf(data_dir)));
    return SyncFolder(data_dir);
  }

 private:
  /// Without the mark, and what a disk of its own has from the beginning. Also without the keys of personal data, which no backup
  /// holds, and the old data that `ledgerd setup deploy` has moved aside.
  static std::vector<fs::path> EntriesOf(const std::string& data_dir) {
    std::vector<fs::path> entries;
    std::error_code error;
    for (const fs::directory_entry& entry : fs::directory_iterator(data_dir, error)) {
      const std::string name = entry.path().filename();
      const bool stays = name == "lost+found" || name == "keys" || name.starts_with("replaced-");
      if (entry.path() != MarkOf(data_dir) && !stays) entries.push_back(entry.path());
    }
    return entries;
  }
  static bool IsEmpty(const std::string& data_dir) { return EntriesOf(data_dir).empty(); }

  int mark_ = -1;
};

backup::ReplayerOptions ReplayerOptionsOf(const NodeSetup& setup) {
  const MemoryShares memory = ShareMemory(setup.config);
  backup::ReplayerOptions options{.data_dir = setup.config.data_dir,
                                  .shards = setup.genesis.shards,
                                  .hosted = {},
                                  .books = setup.genesis.books().id,
                                  .level = setup.genesis.level,
                                  .engine_memory_bytes = memory.engine,
                                  .accounts_memory_bytes = memory.accounts,
                                  .id_filters_memory_bytes = memory.id_filters,
                                  .min_free_bytes = setup.config.min_free_bytes,
                                  .stop = EndOnDiskFailure};
  const std::vector<std::vector<ReplicaId>> placement = CreationPlacement(setup.genesis);
  for (uint32_t shard = 0; shard < setup.genesis.shards; ++shard) {
    const std::vector<ReplicaId>& members = placement[shard];
    if (std::find(members.begin(), members.end(), setup.self.replica) != members.end())
      options.hosted.insert(ShardId{shard});
  }
  return options;
}

struct RestoreJob {
  const NodeSetup& setup;
  backup::BackupSource source;
  std::vector<backup::Mark> cut;
  std::chrono::steady_clock::time_point started = std::chrono::steady_clock::now();
};

/// Checks the data of a downloaded snapshot against its manifest, and drops the shards of other nodes.
absl::Status AdoptSnapshot(const backup::SnapshotManifest& manifest, backup::Replayer& replayer) {
  for (uint32_t number = 0; number < manifest.position.shards.size(); ++number) {
    const ShardId shard{number};
    if (!replayer.Hosts(shard)) {
      replayer.RemoveShard(shard);
      continue;
    }
    const ShardMachine& machine = replayer.machine(shard);
    if (machine.journal() != manifest.position.shards[number].chain ||
        machine.digests().state != manifest.contents.states[number])
      return absl::DataLossError(absl::StrCat("the data of shard ", number, " does not match the manifest"));
  }
  return absl::OkStatus();
}

/// Replays the entries up to the cut. The data directory holds the files of `snapshot`, or is empty if that is null.
absl::Status Replay(const RestoreJob& job, const backup::SnapshotManifest* snapshot) {
  const std::string& cluster_id = job.source.cluster_id;
  const backup::JournalPosition from = snapshot != nullptr ? snapshot->position : backup::JournalPosition{};
  const absl::StatusOr<backup::BackupListing> listing =
      backup::ReadListingFrom(*job.source.store, cluster_id, from);
  if (!listing.ok()) return listing.status();
  if (listing->writers.empty())
    return absl::NotFoundError(absl::StrCat("there is no backup of cluster ", cluster_id));
  absl::StatusOr<std::unique_ptr<backup::Replayer>> replayer =
      backup::Replayer::Open(ReplayerOptionsOf(job.setup));
  if (!replayer.ok()) return replayer.status();
  if (snapshot != nullptr) {
    if (absl::Status adopted = AdoptSnapshot(*snapshot, **replayer); !adopted.ok()) return adopted;
  }
  const uint64_t entries = backup::JournalPosition{job.cut, {}}.entries();
  RestoreLog log(entries - from.entries());
  absl::Status replayed =
      (*replayer)->Replay({job.source, *listing, from, job.cut},
                          {.after_entry = [&log](const backup::CopiedEntry&) { log.Count(); }});
  if (!replayed.ok()) return replayed;
  (*replayer)->Finish();
  const size_t in_doubt = (*replayer)->in_doubt();
  if (absl::Status closed = (*replayer)->Close(); !closed.ok()) return closed;
  const auto took = std::chrono::steady_clock::now() - job.started;
  Log(LogLevel::kInfo, "restore",
      "this node is restored. Restore the other nodes, then start each with `ledgerd run`")
      .With("entries", entries)
      .With("replayed", log.done())
      .With("in_doubt", in_doubt)
      .With("seconds", std::chrono::duration_cast<std::chrono::seconds>(took).count());
  return absl::OkStatus();
}

/// False if the store or this machine is at fault. Lack of space may be the snapshot's fault, because it also
/// holds the shards of other nodes.
bool MayBeFaultOfSnapshot(const absl::Status& status) {
  return !absl::IsUnavailable(status) && !absl::IsDeadlineExceeded(status) && !absl::IsInternal(status) &&
         CauseOf(status) != Cause::kNewerFormat;
}

/// Returns false, with an empty data directory, if no snapshot can be used.
absl::StatusOr<bool> RestoreFromSnapshot(const RestoreJob& job) {
  const std::string& data_dir = job.setup.config.data_dir;
  std::set<Digest> damaged;
  backup::SnapshotQuery query{job.source.cluster_id, job.cut, "", [&](const backup::Snapshot& snapshot) {
                                const absl::Status intact = backup::CheckAvoids(snapshot.manifest, damaged);
                                return intact.ok()
                                           ? CheckArchiveHas(job.setup.config.archive,
                                                             snapshot.manifest.contents.archive_objects)
                                           : intact;
                              }};
  for (int attempt = 0; attempt < kSnapshotAttemptsMax; ++attempt) {
    const absl::StatusOr<std::optional<backup::Snapshot>> chosen =
        backup::ChooseSnapshot(*job.source.store, job.source.identities, query);
    if (!chosen.ok()) return chosen.status();
    if (!chosen->has_value()) break;
    const auto& [name, manifest] = **chosen;
    Log(LogLevel::kInfo, "restore", "restoring from a snapshot")
        .With("snapshot", name)
        .With("entries", manifest.position.entries());
    absl::Status status = backup::DownloadSnapshot([&job] { return OpenStore(job.source.url); }, manifest,
                                                   job.source.identities, data_dir, &damaged);
    if (status.ok()) status = Replay(job, &manifest);
    if (status.ok()) return true;
    if (!MayBeFaultOfSnapshot(status)) return status;
    Log(LogLevel::kWarn, "restore", "the restore from this snapshot failed")
        .With("snapshot", name)
        .With("reason", ToStd(status.message()));
    if (absl::Status emptied = Filling::Empty(data_dir); !emptied.ok()) return emptied;
    query.before = name;
  }
  (void)Log(LogLevel::kInfo, "restore",
            "there is no usable snapshot: replaying the journal from the first entry");
  return false;
}

NodeExit CodeOf(const absl::Status& status) {
  switch (status.code()) {
    case absl::StatusCode::kInvalidArgument:
    case absl::StatusCode::kNotFound:
    case absl::StatusCode::kPermissionDenied:
      return NodeExit::kConfiguration;
    case absl::StatusCode::kUnavailable:
    case absl::StatusCode::kDeadlineExceeded:
      return NodeExit::kNoPeer;
    case absl::StatusCode::kResourceExhausted:
      return NodeExit::kNoRoom;
    case absl::StatusCode::kInternal:
      return NodeExit::kMachine;
    default:
      return NodeExit::kData;
  }
}

absl::Status Restore(const Arguments& line) {
  const absl::StatusOr<NodeSetup> setup = LoadNodeSetup(line.Get("config"));
  if (!setup.ok()) return setup.status();
  if (!setup->genesis.restored.has_value()) {
    return absl::InvalidArgumentError(absl::StrCat(setup->config.genesis_path,
                                                   " describes a new, empty cluster: to restore a backup, "
                                                   "create the genesis file with `ledgerd init --restore`"));
  }
  const absl::StatusOr<std::string> keys = ReadTextFile(line.Get("identity"));
  if (!keys.ok()) return absl::InvalidArgumentError(keys.status().message());
  const absl::StatusOr<std::vector<backup::Identity>> identities = backup::ReadIdentities(*keys);
  if (!identities.ok())
    return absl::InvalidArgumentError(
        absl::StrCat(line.Get("identity"), ": ", identities.status().message()));
  absl::StatusOr<std::unique_ptr<ObjectStore>> store = OpenStore(line.Get("from"));
  if (!store.ok()) return store.status();
  const std::string& data_dir = setup->config.data_dir;
  Filling filling;
  if (absl::Status begun = filling.Begin(data_dir); !begun.ok()) return begun;
  RestoreJob job{
      *setup, {line.Get("from"), *std::move(store), *identities, setup->genesis.restored->from_cluster}, {}};
  for (const RestoredBooks::Shard& shard : setup->genesis.restored->shards)
    job.cut.push_back({shard.index, shard.chain, {}, 0});
  const absl::StatusOr<bool> restored =
      line.Given("full-replay") ? absl::StatusOr<bool>(false) : RestoreFromSnapshot(job);
  if (!restored.ok()) return restored.status();
  if (!*restored) {
    if (absl::Status replayed = Replay(job, nullptr); !replayed.ok()) return replayed;
  }
  const NodeIdentity identity{setup->genesis.cluster_id, setup->self.name, "", setup->self.replica};
  if (absl::Status written = WriteNodeIdentity(data_dir, identity); !written.ok()) return written;
  return Filling::End(data_dir);
}

}  // namespace

absl::Status CheckRestored(const NodeSetup& setup) {
  const std::string& data_dir = setup.config.data_dir;
  std::error_code ignored;
  if (fs::exists(MarkOf(data_dir), ignored)) {
    return absl::FailedPreconditionError(
        absl::StrCat("the restore into ", data_dir,
                     " was not finished: run `ledgerd restore` again. It starts from the beginning"));
  }
  // Who joined or rejoined has an identity too. Data without one are of the cluster before, or of another restore.
  const absl::StatusOr<std::optional<NodeIdentity>> identity = ReadNodeIdentity(data_dir);
  const bool founder = setup.genesis.restored.has_value() && setup.self.replica != ReplicaId{};
  if (!founder || !identity.ok() || identity->has_value()) return identity.status();
  const std::string found =
      absl::StrCat("data directory ", data_dir,
                   HoldsDatabase(data_dir) ? " holds other data, which you must move away" : " has no data");
  const std::string rejoin = absl::StrCat("run `ledgerd rejoin --config ", setup.config_path, "`");
  if (MajorityIsRunning(setup)) {
    return absl::FailedPreconditionError(absl::StrCat(
        found, ". The cluster is already running. To copy this node's data from the other nodes, ", rejoin));
  }
  return absl::FailedPreconditionError(absl::StrCat(
      found, ". If this node has lost its disk, ", rejoin,
      " when the other nodes are up. If you are restoring a backup and this node has never started, run "
      "`ledgerd restore` first"));
}

NodeExit RunRestore(const std::vector<std::string>& words) {
  const absl::StatusOr<Arguments> line = Arguments::Parse({{"config", "FILE", "", ""},
                                                           {"from", "URL", "", ""},
                                                           {"identity", "FILE", "", ""},
                                                           {"full-replay", "", "", ""}},
                                                          words);
  const bool whole = line.ok() && line->positional().empty() && line->Given("config") &&
                     line->Given("from") && line->Given("identity");
  if (!whole) {
    std::fprintf(
        stderr, "ledgerd restore: %s (see --help)\n",
        line.ok() ? "--config, --from and --identity are required, and positional arguments are not allowed"
                  : std::string(line.status().message()).c_str());
    return NodeExit::kUsage;
  }
  const absl::Status restored = Restore(*line);
  if (restored.ok()) return NodeExit::kOk;
  const NodeExit code = CodeOf(restored);
  Log(LogLevel::kError, "restore", ToStd(restored.message())).With("exit", static_cast<int>(code));
  return code;
}

}  // namespace paxledger
