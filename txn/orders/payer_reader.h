#pragma once

#include <optional>

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "ledger/scaling.h"
#include "txn/orders/order_reader.h"

namespace paxledger {

/// The payers of the order with shares that `read` is or follows. nullopt: there is none, or `read` does not need them (share_payers.h).
/// Errors: kUnavailable, kDeadlineExceeded
Task<absl::StatusOr<std::optional<Payers>>> ReadPayersOfShares(OrderReader& orders, const TransferRead* read,
                                                               Deadline deadline);

}  // namespace paxledger
