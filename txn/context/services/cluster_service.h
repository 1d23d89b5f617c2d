#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/clock.h"
#include "cluster/cluster_report.h"
#include "cluster/directory_command.h"
#include "txn/context/requests.h"

namespace paxledger {

struct FleetView;

/// One whose outcome is not known here, though its request has run out of time.
struct DoubtfulTransaction {
  LedgerKey key;  // as clients call it
  std::vector<ShardId> participants;
  int64_t due_us = 0;  // wall clock
};

/// What operators and other nodes ask of a node. No call names a ledger.
/// Threads: see LedgerService.
class ClusterService {
 public:
  virtual ~ClusterService() = default;

  /// Who is in the cluster, and where its shards are.
  virtual void ReadCluster(Done<ClusterReport> done) = 0;
  /// Asks every node for the load of its shards. Waits at most a second for nodes that are silent.
  virtual void ReadLoad(Done<LoadReport> done) = 0;
  /// Has a change of the directory chosen. A refusal is success of this call.
  /// Errors: kDeadlineExceeded  UNKNOWN: ask again with the same request
  virtual void ChangeCluster(DirectoryCommand command, Deadline deadline, DoneOr<DirectoryResult> done) = 0;
  /// An operator's word that the disk of `node`, which must be this one, is the newest that there was.
  /// Errors: kFailedPrecondition  it is another node's, or known to be an older copy; the message says what to do
  virtual void TrustDisk(std::string node, DoneOr<DiskStanding> done) = 0;
  /// Makes `node`, which must be this one, follow the clock of its machine (rule 19). Returns the microseconds by which its time moved.
  /// Errors: kFailedPrecondition  `node` is another node
  virtual void AcceptClock(std::string node, DoneOr<int64_t> done) = 0;
  /// Asks the API servers of all other nodes, or of `only` one, what they alone know. Waits a second at most for those that are silent.
  virtual void AskNeighbours(std::string question, std::optional<ReplicaId> only, Deadline deadline,
                             Done<std::vector<NeighbourAnswer>> done) = 0;
  /// From now on the handler, which runs on the node's strand, answers what others ask. An empty one: nobody does.
  virtual void AnswerNeighbours(NeighbourHandler handler) = 0;
  /// Of the shards that are hosted here, oldest first; limits::kPageItemsMax at most.
  virtual void ListDoubtful(Done<std::vector<DoubtfulTransaction>> done) = 0;
  /// A quorum answers and every shard has caught up with what it knew when it started.
  virtual void Ready(Done<absl::Status> done) = 0;
  /// The same, but it ignores shards without a majority, as long as one has a majority.
  virtual void ReadyForSomeShard(Done<absl::Status> done) { Ready(std::move(done)); }
  /// As of now, without a wait. Null: there is no cluster behind this service.
  virtual std::shared_ptr<const FleetView> fleet() const = 0;
  virtual uint32_t shards() const = 0;
};

}  // namespace paxledger
