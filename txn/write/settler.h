#pragma once

#include <cstdint>
#include <memory>
#include <utility>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "base/async/task.h"
#include "base/digest.h"
#include "base/metrics/metrics.h"
#include "base/strong_id.h"
#include "txn/context/node_context.h"
#include "txn/shard/command.h"
#include "txn/shard/tally.h"

namespace paxledger {

/// Brings tries of others to their end: what blocks a transaction (transactions.md rule 7), what a strong
/// read finds committed (rule 10), what a gateway left behind (rule 18). Votes are read first; a Resolve is
/// written only where none is recorded and only past deadline and grace; then the decision is finished at
/// every participant. Each try is driven once at a time on a node, however many wait for it.
/// Threads: the node's strand.
class Settler {
 public:
  explicit Settler(NodeContext& node);
  Settler(const Settler&) = delete;
  Settler& operator=(const Settler&) = delete;

  /// What is known of a try. kOpen: not decided, and the driving goes on for a while. kSuperseded: it aborted, and
  /// a later attempt runs.
  struct Learned {
    Tally::Standing standing = Tally::Standing::kOpen;
    Decision decision;  // unless kOpen
  };
  /// Drives `of` and waits until it is finished at every participant, or until `until_us` on the monotonic
  /// clock.
  Task<Learned> Settle(Try of, std::vector<ShardId> participants, int64_t deadline_us, int64_t until_us);
  /// The same for several beside each other, bounded in number by the caller.
  Task<void> SettleAll(std::vector<Blocker> blockers, int64_t until_us);

  /// A try that is decided, and a shard hosted here that must have the outcome.
  struct Due {
    Blocker blocker;
    ShardId shard;
  };
  /// Has them finished, and waits until those shards hold nothing of them any more. Participants that are away get it when they are back.
  /// Errors: kUnavailable       a shard is hosted here no more
  ///         kDeadlineExceeded
  Task<absl::Status> FinishHere(std::vector<Due> due, Deadline deadline);
  /// Finishes on `shard`, which is hosted here, those of `doubts` that are decided by now, wherever their votes are: all that was acknowledged
  /// before the call. What is decided later is not waited for, nor what nobody can decide yet.
  /// Errors: as FinishHere; kUnavailable, kDeadlineExceeded  not all votes could be learned
  Task<absl::Status> FinishDecided(ShardId shard, std::vector<InDoubt> doubts, Deadline deadline);

  /// Looks for tries past their deadline on the shards that are hosted here, until `Stop`: the recovery sweep. The members
  /// of a shard, one in each data centre, are staggered, so that normally one of them does the work.
  Task<void> Sweep();
  void Stop();
  /// How long this node leaves overdue work of the shard to the members before it.
  int64_t StaggerMicros(ShardId shard) const;

 private:
  struct Settlement;
  using TryName = std::pair<Digest, uint32_t>;

  /// `waiting`, unless null, is woken at its end; whoever gave it takes it out of `waiting` again.
  std::shared_ptr<Settlement> Begin(const Try& of, std::vector<ShardId> participants, int64_t deadline_us,
                                    Wakeup* waiting = nullptr);
  Task<void> Drive(std::shared_ptr<Settlement> settlement);
  /// When the votes that are still missing are replaced by Resolve, on the monotonic clock.
  int64_t ResolveAt(const Settlement& settlement);
  void NoteLosses();
  /// Behind a barrier of each shard whose vote is missing.
  Task<absl::Status> ReadVotes(Settlement& settlement);
  Task<void> Learn(std::shared_ptr<Settlement> settlement);
  Task<void> Finish(std::shared_ptr<Settlement> settlement);
  /// The shard has reserved something for the try.
  bool Holds(const Due& due);
  void Ask(Settlement& settlement, VoteBoard::TallyWatch::Whom whom);
  void Resolve(Settlement& settlement, uint32_t round);
  void SweepShard(ShardId shard, size_t& budget);

  NodeContext& node_;
  absl::flat_hash_map<TryName, std::shared_ptr<Settlement>> running_;
  Wakeup stop_;
  uint64_t peer_losses_ = 0;
  int64_t lost_at_us_ = 0;  // when a peer was last lost; 0: never
  Counter& settled_;
  Counter& resolves_;
  Counter& overdue_;
};

}  // namespace paxledger
