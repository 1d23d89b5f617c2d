#pragma once

#include <memory>
#include <mutex>
#include <vector>

#include "cluster/registrar.h"
#include "cluster/rollout/release_task.h"
#include "cluster/settings.h"
#include "txn/context/ledger_service.h"
#include "txn/context/node_context.h"
#include "txn/shard/limits.h"

namespace paxledger {

/// A node as one of a fleet: it announces its API server, puts the cluster's settings into force, takes part in their release, and says how it is.
/// Owns:    its tasks. Borrows context and registrar.
/// Threads: the node's strand; `view` any.
class NodeFleet {
 public:
  NodeFleet(NodeContext& node, Registrar& registrar);
  ~NodeFleet() { tasks_.Abandon(); }

  /// After the registrar's.
  void Start();
  void Handle(ReplicaId from, const ClusterMessage& message) { release_.Handle(from, message); }
  std::shared_ptr<const FleetView> view() const;

  /// How long a request that begins with `first` waits for others. All that wait go on at the same moment, and so share an entry.
  int64_t GatherMicros(TransactionRef first);
  /// `done`, which first counts the request for the release under way, if there is one.
  Done<std::vector<TransactionResult>> Counted(TransactionRef first, int64_t began_us,
                                               Done<std::vector<TransactionResult>> done);

  /// In the shards that are hosted here, oldest first; limits::kPageItemsMax at most.
  std::vector<DoubtfulTransaction> Doubtful();
  /// Sets the gauges that no event does. Once a second or so.
  void Measure();

 private:
  void Follow();
  void Show();
  Task<void> Announce();
  Task<void> AnnounceMachine();
  uint64_t LagEntries(ShardId shard) const;

  NodeContext& node_;
  Registrar& registrar_;
  ReleaseTask release_;
  mutable std::mutex mutex_;
  std::shared_ptr<const FleetView> view_;  // the strand writes it under `mutex_`, and reads it without
  bool announced_machine_ = false;
  TaskGroup tasks_;
};

}  // namespace paxledger
