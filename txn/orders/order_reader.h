#pragma once

#include <optional>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "ledger/payments/order_state.h"
#include "ledger/payments/plan.h"
#include "ledger/scaling.h"
#include "txn/index/searcher.h"
#include "txn/read/reader.h"
#include "txn/write/follow_ups.h"

namespace paxledger {

/// Reads a transaction together with what followed it up.
/// Errors:  kNotFound, kUnavailable, kDeadlineExceeded
///          kFailedPrecondition  the word index is needed, and is being built
/// Threads: the node's strand.
class OrderReader {
 public:
  struct Parts {
    TransactionReader& transactions;
    FollowUps& follow_ups;
    Reader& accounts;
    Searcher& searcher;
  };
  OrderReader(NodeContext& node, Parts parts) : node_(node), parts_(parts) {}

  /// All that Plan needs for a request on `order`, which is decided and has its standby legs. The barriers of its shards run together.
  Task<absl::StatusOr<OrderState>> ReadFor(const FollowUpRequest* request, const TransferRead* order,
                                           BodyForm form, ReadScope scope);
  /// Sets `payers_of_shares`, if the transaction needs them.
  Task<absl::Status> AddPayers(OrderState* state, Deadline deadline);
  /// Fills in the balances of these accounts.
  Task<absl::Status> ReadSources(std::string ledger, SourceBalances* balances, ReadScope scope);
  /// nullopt: there is no such account.
  Task<absl::StatusOr<std::optional<std::string>>> ReadAsset(LedgerKey account, ReadScope scope);
  /// The row of what the first transfer of `transaction` captures, voids or refunds. It has no `paid_by`.
  Task<absl::StatusOr<std::optional<FollowUp>>> ReadFollowed(Transaction transaction, ReadScope scope);
  /// Without its captures.
  Task<absl::StatusOr<OrderState>> ReadHolds(LedgerKey key, ReadScope scope);
  /// The word index is needed only if the last follow-up of some hold is not its only capture.
  Task<absl::StatusOr<OrderState>> ReadWithCaptures(LedgerKey key, ReadScope scope);
  /// See PaymentService::ReadOrder.
  Task<absl::StatusOr<TransferRead>> ReadWithTotals(LedgerKey key, Deadline deadline);
  /// See HistoryService::ReadRelated.
  Task<absl::StatusOr<RelatedPage>> ReadRelated(RelatedRequest request, Deadline deadline);

 private:
  /// Walks back from this transaction to the order that began its payment, and returns that with its standby legs, but without rows.
  Task<absl::StatusOr<TransferRead>> ReadFirstOrder(LedgerKey key, Deadline deadline);
  /// The payers of that order, if it has shares (share_payers.h).
  Task<absl::StatusOr<std::optional<SharePayers>>> ReadPayersFrom(LedgerKey key, Deadline deadline);
  /// The part of ReadFor that the orders themselves have.
  Task<absl::StatusOr<OrderState>> ReadOrders(const FollowUpRequest* request, const TransferRead* order,
                                              BodyForm form, ReadScope scope);
  Task<absl::Status> ReadSetShares(const FollowUpRequest* request, OrderState* state, Deadline deadline);
  /// What a refund is dated by.
  Task<absl::Status> ReadDating(const FollowUpRequest* request, OrderState* state, ReadScope scope);
  /// The ids of the transactions that captured its holds. It needs no index.
  Task<absl::StatusOr<std::vector<std::string>>> FindCaptures(const TransferRead* order, ReadScope scope);
  /// The ids of the committed transactions that follow up a transfer of `read`.
  Task<absl::StatusOr<std::vector<std::string>>> FindFollowers(const TransferRead* read, Deadline deadline);
  /// In the order of their commits.
  Task<absl::StatusOr<std::vector<TransferRead>>> ReadAll(std::string ledger, std::vector<std::string> ids,
                                                          ReadScope scope);

  NodeContext& node_;
  Parts parts_;
};

}  // namespace paxledger
