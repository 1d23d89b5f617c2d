#pragma once

#include <optional>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "ledger/payments/order_state.h"
#include "ledger/scaling.h"
#include "txn/index/searcher.h"
#include "txn/write/follow_ups.h"

namespace paxledger {

/// Reads a transaction together with what followed it up.
/// Errors:  kNotFound, kUnavailable, kDeadlineExceeded
///          kFailedPrecondition  the word index is needed, and is being built
/// Threads: the node's strand.
class OrderReader {
 public:
  OrderReader(NodeContext& node, FollowUps& follow_ups, Searcher& searcher)
      : node_(node), follow_ups_(follow_ups), searcher_(searcher) {}

  /// Without its captures.
  Task<absl::StatusOr<OrderState>> ReadHolds(LedgerKey key, Deadline deadline);
  /// The word index is needed only if the last follow-up of some hold is not its only capture.
  Task<absl::StatusOr<OrderState>> ReadWithCaptures(LedgerKey key, Deadline deadline);
  /// See PaymentService::ReadOrder.
  Task<absl::StatusOr<TransferRead>> ReadWithTotals(LedgerKey key, Deadline deadline);
  /// See HistoryService::ReadRelated.
  Task<absl::StatusOr<RelatedPage>> ReadRelated(RelatedRequest request, Deadline deadline);
  /// The payers of the order with shares that `read` is or follows. nullopt: there is none, or `read` does not need them (share_payers.h).
  Task<absl::StatusOr<std::optional<Payers>>> ReadPayersOfShares(const TransferRead* read, Deadline deadline);

 private:
  /// Walks back from this transaction to its order.
  Task<absl::StatusOr<std::optional<Payers>>> ReadPayersFrom(LedgerKey key, Deadline deadline);
  /// The ids of the transactions that captured its holds. It needs no index.
  Task<absl::StatusOr<std::vector<std::string>>> FindCaptures(const TransferRead* order, Deadline deadline);
  /// The ids of the committed transactions that follow up a transfer of `read`.
  Task<absl::StatusOr<std::vector<std::string>>> FindFollowers(const TransferRead* read, Deadline deadline);
  /// In the order of their commits.
  Task<absl::StatusOr<std::vector<TransferRead>>> ReadAll(std::string ledger, std::vector<std::string> ids,
                                                          Deadline deadline);

  NodeContext& node_;
  FollowUps& follow_ups_;
  Searcher& searcher_;
};

}  // namespace paxledger
