#include "ops/ledgerd/database_repair.h"

#include <unistd.h>

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <filesystem>
#include <fstream>
#include <mutex>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "absl/time/clock.h"
#include "base/async/asio_executor.h"
#include "base/durable_file.h"
#include "base/log.h"
#include "base/status/cause.h"
#include "cluster/json_document.h"
#include "ops/ledgerd/node_exit.h"
#include "replication/recovery/readable_rows.h"
#include "replication/store/damage.h"
#include "replication/store/data_directory.h"
#include "replication/store/manifest_check.h"
#include "replication/store/packed_rows.h"
#include "replication/store/read_only_engine.h"
#include "replication/store/write_ahead_check.h"

namespace paxledger {

namespace {

constexpr char kDamageFile[] = "/DAMAGED";
constexpr char kRepairsFile[] = "/REPAIRS";
constexpr char kCopyFolder[] = "/repair";
constexpr char kReplacedFolder[] = "/db.damaged";
constexpr size_t kRepairsPerHourMax = 3;
constexpr size_t kCopiedFileBytes = 16 << 20;
constexpr uint64_t kCopyMinFreeBytes = 64 << 20;

bool PathExists(const std::string& path) {
  std::error_code ignored;
  return std::filesystem::exists(path, ignored);
}

absl::Status RemoveTree(const std::string& path) {
  std::error_code error;
  std::filesystem::remove_all(path, error);
  if (error) return absl::InternalError(absl::StrCat("cannot remove ", path, ": ", error.message()));
  return SyncFolder(FolderOf(path));
}

absl::Status RecordDamage(const std::string& data_dir, DiskDamage damage, const absl::Status& why) {
  return ReplaceFile(data_dir + kDamageFile,
                     absl::StrCat(damage == DiskDamage::kRow ? "row: " : "file: ", why.message()), 0640);
}

[[noreturn]] void EndOnDamage(const std::string& data_dir, DiskDamage damage, const absl::Status& why) {
  static std::mutex first;  // several threads may find it at once
  const std::lock_guard lock(first);
  const absl::Status recorded = RecordDamage(data_dir, damage, why);
  {
    Log(LogLevel::kError, "ledgerd",
        recorded.ok() ? "the data on this disk is damaged. Start the node again: it then repairs the data "
                        "from the other nodes"
                      : "the data on this disk is damaged, and the disk cannot be written. Check the disk, "
                        "then start the node again")
        .With("why", ToStd(why.message()))
        .With("exit", static_cast<int>(NodeExit::kDisk));
  }
  ::_exit(static_cast<int>(NodeExit::kDisk));
}

/// Writes sorted rows to a new database.
class DatabaseCopy {
 public:
  absl::Status Open(RocksEngineOptions options) {
    options.path += kCopyFolder;
    options.min_free_bytes = std::min(options.min_free_bytes, kCopyMinFreeBytes);
    if (absl::Status removed = RemoveTree(options.path); !removed.ok()) return removed;
    absl::StatusOr<std::unique_ptr<RocksEngine>> engine =
        RocksEngine::Open(std::move(options), executor_, metrics_);
    if (!engine.ok()) return engine.status();
    engine_ = *std::move(engine);
    return absl::OkStatus();
  }

  Executor& executor() { return executor_; }

  absl::Status Add(Table table, std::string_view key, std::string_view value) {
    absl::Status flushed = table != table_ || rows_.size() >= kCopiedFileBytes ? Flush() : absl::OkStatus();
    table_ = table;
    AppendPackedRow(&rows_, key, value);
    return flushed;
  }

  absl::Status Finish(EngineBatch last) {
    if (absl::Status flushed = Flush(); !flushed.ok()) return flushed;
    engine_->Write(std::move(last), Durability::kSync, [this] { written_ = absl::OkStatus(); });
    return AwaitWrite();
  }

 private:
  absl::Status Flush() {
    if (rows_.empty()) return absl::OkStatus();
    engine_->IngestPacked(
        table_,
        [rows = std::exchange(rows_, {})] { return absl::StatusOr<PackedPieces>(PackedPieces{rows}); },
        [this](const absl::Status& status) { written_ = status; });
    return AwaitWrite();
  }

  absl::Status AwaitWrite() {
    while (!written_.has_value() && !engine_->pressure().no_room)
      context_.run_one_for(std::chrono::milliseconds(100));
    return std::exchange(written_, std::nullopt)
        .value_or(absl::ResourceExhaustedError("the disk has no space for a copy of the database"));
  }

  Metrics metrics_;
  boost::asio::io_context context_{1};
  boost::asio::executor_work_guard<boost::asio::io_context::executor_type> work_{context_.get_executor()};
  AsioExecutor executor_{context_};
  std::optional<absl::Status> written_;
  std::unique_ptr<RocksEngine> engine_;
  Table table_ = Table::kMeta;
  std::string rows_;
};

absl::Status CopyDatabase(const RocksEngineOptions& options, const RowCopyOptions& rows) {
  DatabaseCopy copy;
  if (absl::Status opened = copy.Open(options); !opened.ok()) return opened;
  const absl::StatusOr<std::unique_ptr<Engine>> damaged = OpenReadOnlyEngine(options.path, copy.executor());
  if (!damaged.ok()) return absl::DataLossError(damaged.status().message());
  absl::StatusOr<LostRows> lost =
      CopyReadableRows(**damaged, rows, [&copy](Table table, std::string_view key, std::string_view value) {
        return copy.Add(table, key, value);
      });
  if (!lost.ok()) return lost.status();
  if (absl::Status finished = copy.Finish(std::move(lost->marks)); !finished.ok()) return finished;
  Log(LogLevel::kWarn, "repair",
      "the readable data is copied. The node now gets the rest from the other nodes")
      .With("shards_to_copy", lost->states.size())
      .With("entries_to_fetch", lost->entries)
      .With("votes_lost", lost->votes ? "possibly" : "no");
  return absl::OkStatus();
}

/// Ends with the damaged database moved aside, and a complete copy in its own folder.
absl::Status PrepareReplacement(const DataDirectory& directory, const RocksEngineOptions& options,
                                const Genesis& genesis) {
  const std::string damage = ReadTextFile(options.path + kDamageFile).value_or("");
  Log(LogLevel::kWarn, "repair", "the database is damaged: copying what can be read").With("damage", damage);
  const int64_t now = absl::ToUnixSeconds(absl::Now());
  std::vector<int64_t> repairs{now};
  std::ifstream earlier(options.path + kRepairsFile);
  for (int64_t at = 0; earlier >> at;) {
    if (at <= now && at > now - absl::ToInt64Seconds(absl::Hours(1))) repairs.push_back(at);
  }
  if (repairs.size() > kRepairsPerHourMax)
    return absl::DataLossError(
        absl::StrCat("it was repaired ", kRepairsPerHourMax,
                     " times in the last hour, so the disk or the memory is probably failing"));

  RowCopyOptions rows{genesis.shards, CreationPlacement(genesis).front().size(), damage.starts_with("row")};
  absl::Status status = CheckManifest(directory.database());
  if (status.ok()) status = CutWriteAheadLogs(directory.database(), directory.cut());
  if (status.ok()) status = CopyDatabase(options, rows);
  if (absl::IsResourceExhausted(status) && rows.first_members > 1 &&
      !std::exchange(rows.drop_all_states, true))
    status = CopyDatabase(options, rows);
  if (status.ok()) status = ReplaceFile(options.path + kRepairsFile, absl::StrJoin(repairs, "\n"), 0640);
  if (status.ok()) return MoveFile(directory.database(), options.path + kReplacedFolder);
  RemoveTree(options.path + kCopyFolder).IgnoreError();
  return status;
}

/// A crash between any two steps leaves a state from which this continues.
absl::Status RepairDatabase(const RocksEngineOptions& options, const Genesis& genesis) {
  const absl::StatusOr<std::unique_ptr<DataDirectory>> directory = DataDirectory::Open(options.path);
  if (!directory.ok()) return directory.status();
  const std::string database = (*directory)->database();
  absl::Status status;
  if (!PathExists(options.path + kReplacedFolder)) status = PrepareReplacement(**directory, options, genesis);
  if (status.ok() && !PathExists(database)) status = MoveFile(options.path + kCopyFolder + "/db", database);
  for (const char* name : {kCopyFolder, kReplacedFolder, kDamageFile}) {
    if (status.ok()) status = RemoveTree(options.path + name);
  }
  if (status.ok()) return status;
  const char* advice =
      absl::IsFailedPrecondition(status) ? ". Restore a backup (docs/operating/restore.md)"
      : absl::IsResourceExhausted(status)
          ? ". Free some space, or empty the data directory and run ledgerd rejoin --config FILE"
          : "";
  return WithMessage(
      status,
      absl::StrCat("the database is damaged, and this node cannot repair it: ", status.message(), advice));
}

}  // namespace

absl::StatusOr<std::unique_ptr<RocksEngine>> OpenOrRepairDatabase(const RocksEngineOptions& options,
                                                                  const Genesis& genesis, Executor& executor,
                                                                  Metrics& metrics) {
  Counter& repairs = metrics.counter("paxledger_database_repairs_total");
  // The operator may have removed a damaged database, to rejoin.
  if (PathExists(options.path + kDamageFile) && !PathExists(options.path + "/db") &&
      !PathExists(options.path + kReplacedFolder))
    RemoveTree(options.path + kDamageFile).IgnoreError();
  for (bool is_damaged = PathExists(options.path + kDamageFile);; is_damaged = true) {
    if (is_damaged) {
      ProcessDamageHandler() = nullptr;
      if (absl::Status repaired = RepairDatabase(options, genesis); !repaired.ok()) return repaired;
      repairs.Add();
    }
    ProcessDamageHandler() = [data_dir = options.path](DiskDamage damage, const absl::Status& why) {
      EndOnDamage(data_dir, damage, why);
    };
    absl::StatusOr<std::unique_ptr<RocksEngine>> engine = RocksEngine::Open(options, executor, metrics);
    if (is_damaged || !absl::IsDataLoss(engine.status())) return engine;
    if (absl::Status recorded = RecordDamage(options.path, DiskDamage::kFile, engine.status());
        !recorded.ok())
      return recorded;
  }
}

}  // namespace paxledger
