#pragma once

#include <span>
#include <vector>

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "txn/context/node_context.h"
#include "txn/write/coordinator.h"
#include "txn/write/dry_run.h"
#include "txn/write/transaction_reader.h"

namespace paxledger {

/// Calculates settlements and runs them (settlements.md rule 4). A batch reads its accounts with a few questions to each shard, and then
/// runs like any other batch.
/// Threads: the event loop.
class SettlementWriter {
 public:
  /// Lets `coordinator` calculate a settlement again for each further attempt.
  SettlementWriter(NodeContext& node, Coordinator& coordinator, DryRun& dry_run, TransactionReader& reader);

  /// See PaymentService::Execute. Some of the transactions are settlements.
  Task<std::vector<TransactionResult>> Execute(std::vector<Transaction> transactions, LogTime after,
                                               Deadline deadline);
  /// See PaymentService::TryOut.
  Task<absl::StatusOr<TransactionResult>> TryOut(Transaction settlement, Deadline deadline);

 private:
  /// Calculates the settlements among `transactions`. Returns a status for each transaction; one that failed is unchanged.
  Task<std::vector<absl::Status>> Calculate(std::span<Transaction> transactions, Deadline deadline);
  /// `items` are positions in both spans, of settlements whose accounts are on `shard`.
  Task<absl::Status> CalculateOn(ShardId shard, std::vector<size_t> items,
                                 std::span<Transaction> transactions, std::span<absl::Status> statuses,
                                 Deadline deadline);
  Task<absl::StatusOr<Expansion>> Expand(Transaction settlement, Deadline deadline);
  /// Adds the figures that were recorded. They may be those of another coordinator.
  Task<TransactionResult> WithRecordedFigures(LedgerKey key, TransactionResult result, Deadline deadline);

  NodeContext& node_;
  Coordinator& coordinator_;
  DryRun& dry_run_;
  TransactionReader& reader_;
};

}  // namespace paxledger
