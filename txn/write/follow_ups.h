#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "absl/container/flat_hash_set.h"
#include "absl/status/statusor.h"
#include "base/clock.h"
#include "base/metrics.h"
#include "base/task.h"
#include "txn/context/node_context.h"
#include "txn/context/requests.h"
#include "txn/write/coordinator.h"
#include "txn/write/dry_run.h"
#include "txn/write/follow_up_bodies.h"
#include "txn/write/settler.h"
#include "txn/write/transaction_reader.h"

namespace paxledger {

/// Follow-ups of transfers (transactions.md rules 12 and 13): posts and voids holds and reverses transfers for clients, each as a
/// transaction of its own; lets holds expire, whoever opened them; and says what became of a transfer.
/// Threads: the node's strand.
class FollowUps {
 public:
  FollowUps(NodeContext& node, Settler& settler, Coordinator& coordinator, TransactionReader& reader,
            DryRun& dry_run);

  /// See LedgerService::ExecuteFollowUp.
  Task<absl::StatusOr<FollowUpResult>> Execute(FollowUpRequest request, LogTime after, Deadline deadline);
  /// See LedgerService::TryOutFollowUp.
  Task<absl::StatusOr<FollowUpResult>> TryOut(FollowUpRequest request, Deadline deadline);
  /// See LedgerService::ReadTransaction.
  Task<absl::StatusOr<TransferRead>> ReadTransaction(LedgerKey key, std::string recovery_token,
                                                     Deadline deadline);
  /// What became of transfers whose debit accounts live on a shard that is hosted here, with all that was acknowledged before
  /// the call.
  Task<absl::StatusOr<FollowUpsAnswer>> ReadHere(FollowUpsQuestion question, Deadline deadline);

  /// Sends the expirations of holds on the shards that are hosted here, until `Stop`. The members of a shard are staggered.
  /// `besides` is called of each shard as often.
  Task<void> Sweep(std::function<void(ShardId)> besides);
  void Stop();

 private:
  Task<absl::StatusOr<FollowUpBody>> Compose(FollowUpRequest request, Deadline deadline);
  /// How what the only transfer of `transaction` follows up stands now; nullopt also where that cannot be read.
  Task<std::optional<FollowUp>> ReadFollowed(Transaction transaction, Deadline deadline);
  /// `result`; or, where it was refused since the same was done before by another transaction, that one as a replay.
  Task<FollowUpResult> OrSame(FollowUpRequest request, FollowUpResult result, Deadline deadline);
  Task<absl::Status> AddFollowUps(TransferRead* read, Deadline deadline);
  void Expire(ShardId shard);

  NodeContext& node_;
  Settler& settler_;
  Coordinator& coordinator_;
  TransactionReader& reader_;
  DryRun& dry_run_;
  absl::flat_hash_set<LedgerKey> expiring_;  // being sent by this node
  Wakeup stop_;
  Counter& expired_;
};

}  // namespace paxledger
