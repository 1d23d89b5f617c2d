#pragma once

#include <boost/asio/io_context.hpp>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "backup/format/journal_feed.h"
#include "backup/replay/reclaim_space.h"
#include "backup/replay/source.h"
#include "backup/snapshots/manifest.h"
#include "base/async/asio_executor.h"
#include "base/digest.h"
#include "base/metrics/metrics.h"
#include "base/strong_id.h"
#include "replication/core/message.h"
#include "replication/store/rocks_engine.h"
#include "txn/shard/shard_machine.h"

namespace paxledger::backup {

struct ReplayerOptions {
  std::string data_dir;  // empty, not there, or with the data of an earlier replayer
  uint32_t shards = 0;
  std::set<ShardId> hosted;  // the only ones that are built
  std::string books;         // id of the cluster in which they began: keys the state digests
  uint32_t level = 1;
  size_t engine_memory_bytes = 0;
  size_t accounts_memory_bytes = 0;
  size_t id_filters_memory_bytes = 0;
  uint64_t min_free_bytes = 0;
  std::function<void(DiskFailure)> stop;  // see RocksEngineOptions
};

/// The options of a tool that replays all shards in `data_dir`, to read them.
ReplayerOptions ToolOptions(const BackupListing& listing, std::string data_dir, const Workspace& workspace);

/// The entries after `from`, up to `until`.
struct ReplayRange {
  const BackupSource& source;
  const BackupListing& listing;
  JournalPosition from;
  std::vector<Mark> until;
};

/// Each hook is optional.
struct ReplayHooks {
  /// An error ends the replay, which can be continued.
  std::function<absl::Status(const Slice&)> before_slice{};
  std::function<void(const CopiedEntry&)> before_entry{};
  std::function<void(const CopiedEntry&)> after_entry{};
  /// The state after the entry is not that of the replica that was backed up. A caller with this hook reports that itself.
  std::function<void(const CopiedEntry&)> on_difference{};
};

/// Builds the data of a node from the journals in a backup, without a network. Restores and all tools replay through it (ADR 0052).
/// Owns:    the database in the data directory.
/// Threads: one.
class Replayer : private ShardObserver {
 public:
  /// Errors: as of RocksEngine::Open
  [[nodiscard]] static absl::StatusOr<std::unique_ptr<Replayer>> Open(ReplayerOptions options);
  ~Replayer() override;

  bool Hosts(ShardId shard) const { return machines_.contains(shard); }
  uint32_t shards() const { return shards_; }
  /// Applies the entries of the hosted shards. It checks each format level, and each state digest that the backup has.
  /// Errors: those of `FeedJournal` and `Add`; kDataLoss  the last digest of a shard differs
  [[nodiscard]] absl::Status Replay(const ReplayRange& range, const ReplayHooks& hooks);
  /// Applies the next entry of a hosted shard.
  /// Errors: those of DecodedEntry
  [[nodiscard]] absl::Status Add(ShardId shard, std::string_view value);
  /// Ends the transactions in flight as a restored cluster would: it commits those that have all their votes, and aborts the others. All
  /// shards must be hosted, and no entry may follow.
  [[nodiscard]] absl::Status DecideInFlight();
  /// Makes all durable. Nothing can be added any more.
  void Finish();
  /// The last change to the data before it becomes a snapshot. Call it when all shards are hosted, durable and
  /// audited, and then `Close`. Neither a later audit nor a restore reads the rows of the entries so far.
  /// It drops the archived history that is archive.keep_local_s older than the newest entry, as the nodes do.
  [[nodiscard]] absl::StatusOr<SnapshotContents> PrepareSnapshot();
  /// Removes all rows of a shard that is not hosted. `Close` frees their space.
  void RemoveShard(ShardId shard);
  /// Closes the database, so that its files can be copied. Only the destructor may follow.
  /// Errors: as of ReclaimSpace
  [[nodiscard]] absl::Status Close();
  /// Transactions whose outcome the cluster will decide when it runs.
  size_t in_doubt() const;

  // What was built, of a shard that is hosted.
  Engine& engine() { return *engine_; }
  ShardMachine& machine(ShardId shard) { return *machines_.at(shard); }
  /// Null if there is none. Valid until the next call.
  const Account* FindAccount(const LedgerKey& key);
  /// Errors: kDataLoss  its row is damaged
  absl::StatusOr<SharedBytes> ReadValue(ShardId shard, LogIndex index) const;

 private:
  class Sink;

  explicit Replayer(const ReplayerOptions& options)
      : data_dir_(options.data_dir), level_(options.level), shards_(options.shards) {}

  /// Deletes the history that the log calls archived, in the segments that end at `until` or earlier.
  void PruneArchived(ShardId shard, LogTime until);
  /// Durably applies a batch that deletes rows. `Close` frees their space.
  void DeleteRows(EngineBatch deletions);
  void Write(Durability durability);
  /// Lets the engine do what it has to, until at most so many of our writes wait.
  void Pump(int waiting_max);

  // ShardObserver: nobody waits for anything here.
  void OnVote(ShardId, const Vote&) override {}
  bool Awaits(const Digest&) const override { return false; }
  void OnOpened(ShardId, const LedgerKey&, const AccountSpec&, OpenStatus) override {}
  void OnChanged(ShardId, const LedgerKey&, uint64_t, const ChangeResult&) override {}
  void OnApplied(ShardId, LogIndex, LogTime) override {}

  std::string data_dir_;
  uint32_t level_;
  uint32_t shards_;
  Metrics metrics_;
  boost::asio::io_context context_{1};
  AsioExecutor executor_{context_};
  std::unique_ptr<RocksEngine> engine_;
  std::map<ShardId, std::unique_ptr<ShardMachine>> machines_;
  EngineBatch batch_;  // rows of the log
  size_t batch_bytes_ = 0;
  std::vector<EngineBatch::DeleteRange> deleted_;
  JournalBlobs blobs_ = JournalBlobs::kKeep;
  int waiting_ = 0;  // batches that are being written
};

}  // namespace paxledger::backup
