#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "base/clock.h"
#include "ledger/payments/follow_up_bodies.h"
#include "ledger/payments/plan.h"
#include "txn/context/node_context.h"
#include "txn/context/write_requests.h"
#include "txn/write/coordinator.h"
#include "txn/write/dry_run.h"
#include "txn/write/settler.h"
#include "txn/write/transaction_reader.h"

namespace paxledger {

enum class Effect : uint8_t { kReal, kDryRun };

/// Follow-ups of transfers (transactions.md rules 12 and 13): posts and voids holds and reverses transfers for clients, each as a
/// transaction of its own, and says what became of a transfer.
/// Threads: the node's strand.
class FollowUps {
 public:
  FollowUps(NodeContext& node, Settler& settler, Coordinator& coordinator, TransactionReader& reader,
            DryRun& dry_run);

  /// See PaymentService::ExecuteFollowUp and TryOutFollowUp. The request needs no derivation.
  Task<absl::StatusOr<FollowUpResult>> Run(FollowUpRequest request, Effect effect, LogTime after,
                                           Deadline deadline);
  /// The body that `Run` would send. It has no transfers if the request is a replay, or can never be booked.
  Task<absl::StatusOr<Transaction>> Preview(FollowUpRequest request, Deadline deadline);
  /// What a refund of `original` is dated by.
  Task<absl::StatusOr<RefundDating>> ReadDating(FollowUpRequest request, Transaction original,
                                                LogTime committed_at, Deadline deadline);
  /// See PaymentService::ReadTransaction.
  Task<absl::StatusOr<TransferRead>> ReadTransaction(LedgerKey key, std::string recovery_token,
                                                     Deadline deadline);
  /// The first of `keys`, until they take about `bytes_max`. One that is not found has no transfers.
  Task<absl::StatusOr<std::vector<TransferRead>>> ReadMany(std::vector<LedgerKey> keys, size_t bytes_max,
                                                           Deadline deadline);
  /// See PaymentService::CancelTransaction.
  Task<absl::StatusOr<TransferRead>> Cancel(LedgerKey key, Deadline deadline);
  /// What became of transfers whose debit accounts live on a shard that is hosted here, with all that was acknowledged before
  /// the call.
  Task<absl::StatusOr<FollowUpsAnswer>> ReadHere(FollowUpsQuestion question, Deadline deadline);

 private:
  /// A full refund of a payment whose earlier refunds were all given back must be a part, which the shards of both accounts count.
  Task<absl::Status> MakePartIfRestored(Expansion* body, Deadline deadline);
  Task<absl::StatusOr<Expansion>> Compose(FollowUpRequest request, Deadline deadline);
  Task<absl::StatusOr<TransactionResult>> Send(Expansion body, Effect effect, LogTime after,
                                               Deadline deadline);
  /// Before level 7 no shard can record a decline. The id may have an outcome all the same, and that comes first.
  Task<absl::StatusOr<TransactionResult>> DeclineUnrecorded(Expansion body, Deadline deadline);
  /// How what the only transfer of `transaction` follows up stands now.
  Task<absl::StatusOr<std::optional<FollowUp>>> ReadFollowed(Transaction transaction, Deadline deadline);
  /// Of a request without an id: the outcome of an equal one that has taken effect, if there is one.
  Task<absl::StatusOr<std::optional<FollowUpResult>>> FindSame(FollowUpRequest request, Expansion body,
                                                               Deadline deadline);
  /// Of a refund that met a conflict: the same request may hold the id with the dates that it got at another time.
  Task<absl::StatusOr<TransactionResult>> SendWithOtherDates(Expansion* body, TransactionResult conflict,
                                                             Effect effect, LogTime after, Deadline deadline);
  /// A row names the transaction that refunded its payment; this names the transfer in it.
  Task<absl::Status> NameRefunds(TransferRead* read, Deadline deadline);
  Task<absl::Status> AddFollowUps(std::span<TransferRead> reads, Deadline deadline);

  NodeContext& node_;
  Settler& settler_;
  Coordinator& coordinator_;
  TransactionReader& reader_;
  DryRun& dry_run_;
};

/// Whether what is declined for this reason can never be booked, under any id.
bool IsLasting(Outcome reason);

}  // namespace paxledger
