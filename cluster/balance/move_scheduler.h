#pragma once

#include <cstdint>
#include <optional>

#include "base/async/task.h"
#include "base/strong_id.h"
#include "cluster/balance/load_survey.h"
#include "cluster/mover_task.h"
#include "cluster/registrar.h"
#include "replication/driver/replica.h"

namespace paxledger {

/// The first queued move whose target has reported enough disk space.
std::optional<QueuedMove> NextQueuedMove(const LoadReport& report);

/// Starts the directory's queued moves, one at a time, on the owner of shard 0. A move starts only if all active nodes are up, no shard is
/// moving, and its target has disk space. The queue is in the directory, so the next owner continues after a crash.
/// Borrows: all arguments, which outlive it.
/// Threads: the node's event loop.
class MoveScheduler {
 public:
  MoveScheduler(ReplicaId self, ReplicaPorts ports, Replica& replica, Registrar& registrar,
                const MoverTask& mover, LoadSurvey& survey)
      : self_(self),
        ports_(ports),
        replica_(replica),
        registrar_(registrar),
        mover_(mover),
        survey_(survey) {}
  MoveScheduler(const MoveScheduler&) = delete;
  MoveScheduler& operator=(const MoveScheduler&) = delete;
  ~MoveScheduler() { tasks_.Abandon(); }

  /// Call it a few times a second. It does nothing while the queue is empty.
  void Look();

 private:
  bool AllShardsAreSettled();
  Task<void> StartNextMove(uint64_t version);

  ReplicaId self_;
  ReplicaPorts ports_;
  Replica& replica_;
  Registrar& registrar_;
  const MoverTask& mover_;
  LoadSurvey& survey_;
  ShardId unsettled_;  // the shard that was moving at the last look
  TaskGroup tasks_;
};

}  // namespace paxledger
