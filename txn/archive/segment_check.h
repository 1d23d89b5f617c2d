#pragma once

#include "absl/status/statusor.h"
#include "base/async/task.h"
#include "txn/context/node_calls.h"
#include "txn/context/node_context.h"

namespace paxledger {

/// Reads a new segment back from the archive, and compares it with this replica's history. If the segment replaces one that this replica has
/// pruned, it checks the journal against the recorded hash chain, and the rest against the old object if that can be read.
/// Errors: kUnavailable  this node cannot tell now
Task<absl::StatusOr<SegmentAnswer>> VerifySegment(NodeContext* node, SegmentQuestion question,
                                                  Deadline deadline);

/// Whether a failure to fetch an object is the object's fault, so that another attempt will fail too.
inline bool IsObjectDefect(const absl::Status& status) {
  return absl::IsNotFound(status) || absl::IsDataLoss(status);
}

}  // namespace paxledger
