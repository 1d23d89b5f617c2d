#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "base/clock.h"
#include "ledger/payments/follow_up_bodies.h"
#include "txn/context/node_context.h"
#include "txn/context/write_requests.h"
#include "txn/write/settler.h"
#include "txn/write/transaction_reader.h"

namespace paxledger {

/// Reads transactions together with what became of their transfers (transactions.md rules 12 and 13).
/// Threads: the node's strand.
class FollowUps {
 public:
  FollowUps(NodeContext& node, Settler& settler, TransactionReader& reader)
      : node_(node), settler_(settler), reader_(reader) {}

  /// See PaymentService::ReadTransaction.
  Task<absl::StatusOr<TransferRead>> ReadTransaction(LedgerKey key, std::string recovery_token,
                                                     ReadScope scope);
  /// The first of `keys`, until they take about `bytes_max`. One that is not found has no transfers.
  Task<absl::StatusOr<std::vector<TransferRead>>> ReadMany(std::vector<LedgerKey> keys, size_t bytes_max,
                                                           ReadScope scope);
  /// See PaymentService::CancelTransaction.
  Task<absl::StatusOr<TransferRead>> Cancel(LedgerKey key, Deadline deadline);
  /// What became of transfers whose debit accounts live on a shard that is hosted here, with all that was acknowledged before
  /// the call.
  Task<absl::StatusOr<FollowUpsAnswer>> ReadHere(FollowUpsQuestion question, ReadScope scope);

 private:
  /// A row names the transaction that refunded its payment; this names the transfer in it.
  Task<absl::Status> NameRefunds(TransferRead* read, Deadline deadline);
  Task<absl::Status> AddFollowUps(std::span<TransferRead> reads, ReadScope scope);

  NodeContext& node_;
  Settler& settler_;
  TransactionReader& reader_;
};

}  // namespace paxledger
