#pragma once

#include <optional>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "base/clock.h"
#include "txn/context/node_context.h"
#include "txn/context/node_messages.h"
#include "txn/context/write_requests.h"
#include "txn/write/settler.h"

namespace paxledger {

/// Says what a write would come to: each shard that has a say is asked for the vote that it would cast behind a read barrier, and
/// the votes are decided on as if they were recorded. What is in doubt and stands in the way is driven to its end, as the write
/// would have it. Nothing is written for the write itself.
/// Threads: the node's strand.
class DryRun {
 public:
  DryRun(NodeContext& node, Settler& settler) : node_(node), settler_(settler) {}

  /// See PaymentService::TryOut.
  Task<absl::StatusOr<TransactionResult>> Run(Transaction transaction, ReadScope scope, Decline decline = {});
  /// See AccountService::TryOutChange.
  Task<absl::StatusOr<ChangeAccountResult>> RunChange(ChangeAccountRequest request, Deadline deadline);
  /// The vote of a shard that is hosted here.
  Task<absl::StatusOr<TryOutAnswer>> VoteHere(TryOutQuestion question, ReadScope scope);

 private:
  Task<absl::StatusOr<std::vector<ShardVote>>> AskAll(PrepareCommand prepare, ReadScope scope);

  NodeContext& node_;
  Settler& settler_;
};

}  // namespace paxledger
