#pragma once

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "txn/orders/bulk_reader.h"
#include "txn/orders/order_writer.h"
#include "txn/write/coordinator.h"

namespace paxledger {

/// Captures and voids many holds as one batch. Each item is the same transaction that a request of its own would be.
/// Threads: the node's strand.
class HoldBatch {
 public:
  HoldBatch(NodeContext& node, BulkReader& reader, Coordinator& coordinator, OrderWriter& orders)
      : node_(node), reader_(reader), coordinator_(coordinator), orders_(orders) {}

  /// See PaymentService::ResolveHolds.
  Task<absl::StatusOr<HoldBatchResult>> Run(HoldBatchRequest request, LogTime after, Deadline deadline);

 private:
  Task<absl::Status> RunAlone(FollowUpRequest item, LogTime after, Deadline deadline,
                              absl::StatusOr<FollowUpResult>* result);

  NodeContext& node_;
  BulkReader& reader_;
  Coordinator& coordinator_;
  OrderWriter& orders_;
};

}  // namespace paxledger
