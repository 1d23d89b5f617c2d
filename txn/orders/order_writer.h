#pragma once

#include <optional>

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "txn/orders/order_reader.h"
#include "txn/read/reader.h"
#include "txn/write/coordinator.h"
#include "txn/write/dry_run.h"
#include "txn/write/follow_ups.h"

namespace paxledger {

/// Runs derived transactions (orders.md rule 4): it reads the state, computes the transfers, and does so again if the state changes before
/// the votes.
/// Threads: the node's strand.
class OrderWriter {
 public:
  struct Parts {
    Coordinator& coordinator;
    DryRun& dry_run;
    TransactionReader& transactions;
    FollowUps& follow_ups;
    Reader& accounts;
    OrderReader& orders;
  };
  OrderWriter(NodeContext& node, Parts parts) : node_(node), parts_(parts) {}

  /// See PaymentService::ExecuteFollowUp and TryOutFollowUp. Passes a request that needs no derivation on to FollowUps.
  Task<absl::StatusOr<FollowUpResult>> Run(FollowUpRequest request, Effect effect, LogTime after,
                                           Deadline deadline);
  /// See PaymentService::PreviewFollowUp.
  Task<absl::StatusOr<FollowUpPreview>> Preview(FollowUpRequest request, Deadline deadline);
  /// See PaymentService::DrawFromSources.
  Task<absl::StatusOr<FollowUpResult>> Draw(SourcedRequest request, LogTime after, Deadline deadline);
  /// Ends a transaction that is held as one, and has timed out.
  Task<absl::StatusOr<FollowUpResult>> Expire(const LedgerKey& order, Deadline deadline);

 private:
  Task<absl::StatusOr<FollowUpResult>> FollowUpOrder(FollowUpRequest request, Effect effect, LogTime after,
                                                     Deadline deadline);
  Task<absl::StatusOr<Expansion>> ExpandFollowUp(FollowUpRequest request, LogTime after, Deadline deadline);
  /// The transfers that the request would book, with their amounts. There are none if it would be declined or replayed.
  Task<absl::StatusOr<Transaction>> ExpandOnly(FollowUpRequest request, const TransferRead* target,
                                               Deadline deadline);
  Task<absl::Status> ReadSetShares(const FollowUpRequest* request, OrderState* state, Deadline deadline);
  Task<absl::Status> ReadSources(std::string ledger, SourceBalances* balances, Deadline deadline);
  Task<absl::StatusOr<Expansion>> ExpandDraw(SourcedRequest request, std::vector<ShardId> shards,
                                             LogTime after, Deadline deadline);
  /// The outcome that `key` has, if it is that of the request that `asked` describes.
  Task<absl::StatusOr<std::optional<FollowUpResult>>> FindEqual(LedgerKey key, Derivation asked,
                                                                Deadline deadline);
  /// For a request without an id: the same of the transaction that last followed the order up.
  Task<absl::StatusOr<std::optional<FollowUpResult>>> FindLastEqual(FollowUpRequest request,
                                                                    Deadline deadline);
  Task<absl::StatusOr<FollowUpResult>> Send(Expander expand, Effect effect, Deadline deadline);
  /// Replaces the transfers of `sent` with those that its outcome is about.
  Task<FollowUpResult> AsRecorded(FollowUpResult sent, Deadline deadline);

  NodeContext& node_;
  Parts parts_;
};

}  // namespace paxledger
