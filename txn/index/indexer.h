#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "txn/context/node_context.h"
#include "txn/index/index_view.h"

namespace paxledger {

class IndexBuilder;
class IndexSet;

/// Keeps the indexes by day, by class and by words of the shards on this node up to date (ADR 0057). A ledger has an index if its rules call for
/// one, or if a read has asked for it. Indexes belong to this replica and are in no digest, and no payment waits for them.
/// Owns:    their rows in kState, which travel with a snapshot and go with the shard.
/// Threads: the event loop.
class Indexer {
 public:
  /// Whether the edition with these rules can serve a read while the current one is built.
  using AcceptsEdition = std::function<bool(const LedgerRules&)>;

  explicit Indexer(NodeContext& node);

  /// The index with all that the shard has applied by now.
  /// Errors: kFailedPrecondition  it has not come so far in time, and goes on
  ///         kUnavailable, kDataLoss
  Task<absl::StatusOr<IndexView>> Reach(ShardId shard, IndexName name, Deadline deadline,
                                        AcceptsEdition accepts = nullptr);
  /// nullopt: the shard has no such index by the ledger's current rules.
  std::optional<IndexHead> HeadOf(ShardId shard, const IndexName& name);
  /// The first ledgers from `from` on that have an index of any kind.
  std::set<std::string> Ledgers(ShardId shard, const std::string& from, size_t limit);

  /// Call this periodically for each hosted shard.
  void Look(ShardId shard);
  /// Discards an index, and builds it again. Reads wait for the new one.
  void Rebuild(ShardId shard, const IndexName& name);
  /// Whether a read or a rebuild has asked for an index of this kind, for a ledger from `first.ledger` up to before `end`.
  bool HasRequest(ShardId shard, const IndexName& first, const std::string& end);
  /// Writes the tails, unless that takes long, and stops.
  Task<void> Stop();

 private:
  struct Work {
    std::shared_ptr<IndexBuilder> builder;
    bool running = false;
    bool again = false;        // a read waits for a round that begins after it
    bool has_stalled = false;  // a step of this round has failed
    uint64_t rounds_begun = 0;
    uint64_t rounds_ended = 0;
    absl::Status failure;  // of the last round
    int64_t next_round_us = 0;
    int64_t unwritten_since_us = 0;  // 0: everything is written
    size_t tail_bytes = 0;
    uint64_t lag = 0;  // entries
    std::vector<std::weak_ptr<Wakeup>> waiting;
  };

  /// Loads the shard's indexes if its state is new.
  absl::StatusOr<std::shared_ptr<IndexBuilder>> BuilderOf(ShardId shard);
  uint64_t CurrentEdition(ShardId shard, const IndexName& name);
  void Begin(ShardId shard);
  Task<void> Run(ShardId shard);
  /// One step for each pass that is behind. True: work is left.
  Task<absl::StatusOr<bool>> Round(ShardId shard, IndexBuilder* builder);
  Task<absl::Status> WriteIfDue(ShardId shard, IndexBuilder* builder);
  bool IsFull(const Work& work) const;
  bool IsRunDue(const Work& work, const IndexSet& indexes);
  void Measure(ShardId shard);
  static void WakeAll(Work& work);

  NodeContext& node_;
  Gauge& tail_bytes_;
  Gauge& lag_;
  std::map<ShardId, Work> work_;
  size_t shards_with_tails_ = 0;
  int64_t next_sweep_us_ = 0;
  bool stopped_ = false;
};

}  // namespace paxledger
