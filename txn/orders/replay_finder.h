#pragma once

#include <optional>

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "ledger/payments/plan.h"
#include "txn/orders/order_reader.h"

namespace paxledger {

/// nullopt: the request was not booked before.
using Replay = absl::StatusOr<std::optional<FollowUpResult>>;

/// Finds the outcome of an earlier attempt, where sending the request again would not find it (transactions.md rule 13).
/// Threads: the node's strand.
class ReplayFinder {
 public:
  ReplayFinder(TransactionReader& transactions, OrderReader& orders)
      : transactions_(transactions), orders_(orders) {}

  /// The outcome that `key` has, if it is that of the request that `asked` describes.
  Task<Replay> FindEqual(LedgerKey key, Derivation asked, Deadline deadline);
  /// For a derived request without an id: the same of the transactions that last changed the order's legs.
  Task<Replay> FindLastEqual(std::string ledger, Derivation asked, ReadScope scope);
  /// For any other request without an id, whose body is `body`.
  Task<Replay> FindSame(FollowUpRequest request, Derivation asked_for, Expansion body, ReadScope scope);

 private:
  TransactionReader& transactions_;
  OrderReader& orders_;
};

inline bool HasOutcome(const TransactionResult& result) {
  return result.state == TransactionState::kCommitted || result.state == TransactionState::kRefused;
}

}  // namespace paxledger
