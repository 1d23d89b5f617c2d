#pragma once

#include <cstdint>
#include <functional>
#include <utility>

#include "absl/status/status.h"
#include "services/approvals/approval_store.h"
#include "services/runtime/books_origin.h"
#include "services/runtime/worker.h"

namespace paxledger {

/// Runs the approved requests that the approving node did not finish.
class ApprovalFinisher : public Worker {
 public:
  /// Runs the request of an approval, and records its ending. False: its outcome is not known yet.
  using RunRequest = std::function<Task<bool>(Approval* approval, Deadline deadline)>;

  ApprovalFinisher(NodeClient& node, ApprovalStore& store, const BooksOrigin& origin, RunRequest run)
      : node_(node), store_(store), origin_(origin), run_(std::move(run)) {}

  Task<int64_t> RunOnce() override;

 private:
  Task<absl::Status> Finish(DueApproval due);

  NodeClient& node_;
  ApprovalStore& store_;
  const BooksOrigin& origin_;
  const RunRequest run_;
  size_t rounds_ = 0;
};

}  // namespace paxledger
