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

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/async/asio_executor.h"
#include "base/digest.h"
#include "base/metrics/metrics.h"
#include "base/strong_id.h"
#include "replication/store/rocks_engine.h"
#include "txn/shard/shard_machine.h"

namespace paxledger::backup {

struct BuildOptions {
  std::string data_dir;  // empty, or not there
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

/// Makes the data of a node from journals, without a network: what is added counts as chosen.
/// Owns:    the database in the data directory.
/// Threads: one.
class BookBuilder : private ShardObserver {
 public:
  /// Errors: as of RocksEngine::Open
  [[nodiscard]] static absl::StatusOr<std::unique_ptr<BookBuilder>> Open(BuildOptions options);
  ~BookBuilder() override;

  bool Hosts(ShardId shard) const { return machines_.contains(shard); }
  /// The next entry of a shard that is hosted.
  /// Errors: kDataLoss  the value cannot be read
  [[nodiscard]] absl::Status Add(ShardId shard, std::string_view value);
  /// Makes all durable. Nothing can be added any more.
  void Finish();
  /// Transactions whose outcome the cluster will decide when it runs.
  size_t in_doubt() const;

  // What was built, of a shard that is hosted.
  ShardMachine& machine(ShardId shard) { return *machines_.at(shard); }
  /// Errors: kDataLoss  its row is damaged
  absl::StatusOr<std::string> ReadValue(ShardId shard, LogIndex index) const;

 private:
  explicit BookBuilder(uint32_t level) : level_(level) {}
  void Write(Durability durability);
  /// Lets the engine do what it has to, until at most so many of our writes wait.
  void Pump(int waiting_max);

  // ShardObserver: nobody waits for anything here.
  void OnVote(ShardId, const Vote&) override {}
  bool Awaits(const Digest&) const override { return false; }
  void OnOpened(ShardId, const LedgerKey&, const AccountSpec&, OpenStatus) override {}
  void OnChanged(ShardId, const LedgerKey&, uint64_t, const ChangeResult&) override {}
  void OnApplied(ShardId, LogIndex, LogTime) override {}

  uint32_t level_;
  Metrics metrics_;
  boost::asio::io_context context_{1};
  AsioExecutor executor_{context_};
  std::unique_ptr<RocksEngine> engine_;
  std::map<ShardId, std::unique_ptr<ShardMachine>> machines_;
  EngineBatch batch_;  // rows of the log
  size_t batch_bytes_ = 0;
  int waiting_ = 0;  // batches that are being written
};

}  // namespace paxledger::backup
