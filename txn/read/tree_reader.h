#pragma once

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "base/clock.h"
#include "txn/context/audit_requests.h"
#include "txn/context/node_context.h"
#include "txn/read/reader.h"

namespace paxledger {

/// Heads of the trees of transfers, and proofs out of them.
/// Threads: the node's strand.
class TreeReader {
 public:
  TreeReader(NodeContext& node, Reader& reader) : node_(node), reader_(reader) {}

  /// See AuditService::ReadTree; of a shard that is hosted here.
  Task<absl::StatusOr<TreeRead>> ReadHere(TreeRequest request, Deadline deadline);

 private:
  /// The leaf of a transfer that is acknowledged; what is in doubt on its debit account is settled first.
  Task<absl::StatusOr<uint64_t>> FindLeaf(TreeRequest request, Deadline deadline);

  NodeContext& node_;
  Reader& reader_;
};

}  // namespace paxledger
