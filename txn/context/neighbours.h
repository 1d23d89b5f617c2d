#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/async/task.h"
#include "base/clock.h"
#include "base/metrics/metrics.h"
#include "base/strong_id.h"
#include "cluster/registrar.h"
#include "replication/core/message.h"
#include "txn/context/node_context.h"
#include "txn/context/node_report.h"

namespace paxledger {

/// What the API server of one node asks the API servers of others, as of a job that one of them runs. The strand carries the bytes and knows
/// nothing of them. Messages may be lost, and a node of an older release never answers: both look like silence.
/// Owns:    the questions under way. Borrows the context and the registrar.
/// Threads: the node's strand; a handler may answer from any thread.
/// Format:  docs/internals/formats.md#neighbour-messages
class Neighbours {
 public:
  Neighbours(NodeContext& node, Registrar& registrar);
  Neighbours(const Neighbours&) = delete;
  Neighbours& operator=(const Neighbours&) = delete;

  /// See ClusterService::AskNeighbours.
  Task<std::vector<NeighbourAnswer>> Ask(std::string question, std::optional<ReplicaId> only,
                                         Deadline deadline);
  void set_handler(NeighbourHandler handler) { handler_ = std::move(handler); }
  /// A message of machine kNeighbourMachine.
  void Handle(ReplicaId from, const AppMessage& message);

 private:
  struct Round;

  void Send(ReplicaId to, uint8_t kind, uint64_t call, std::string_view bytes);
  void Answer(ReplicaId from, uint64_t call, std::string_view question);
  void Hear(ReplicaId from, uint64_t call, std::string_view said);

  NodeContext& node_;
  Registrar& registrar_;
  NeighbourHandler handler_;
  std::map<uint64_t, Round*> calls_;
  uint64_t next_call_;
  size_t answering_ = 0;
  Counter& refused_;
};

/// Of the `App` messages that carry them (replication/net/peer.proto). No log entry is for it, so it is no MachineId.
inline constexpr uint32_t kNeighbourMachine = 3;

}  // namespace paxledger
