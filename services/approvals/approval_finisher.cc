#include "services/approvals/approval_finisher.h"

#include <set>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "base/level.h"
#include "base/log.h"

namespace paxledger {

Task<int64_t> ApprovalFinisher::RunOnce() {
  constexpr int64_t kRoundUs = 2'000'000;
  constexpr int64_t kGraceUs = 3'000'000;  // for the approving node to finish by itself
  if (!node_.IsActive(Feature::kAccess) || origin_.drill) co_return kRoundUs;
  const absl::StatusOr<std::vector<DueApproval>> all =
      co_await store_.PeekDue(Deadline{node_.clock().MonotonicMicros() + kRoundUs});
  if (!all.ok()) co_return kRoundUs;
  // A request that cannot end takes a whole timeout. Its ledger then waits for the next round, which begins at another request.
  std::set<std::string> stalled;
  ++rounds_;
  for (size_t i = 0; i < all->size(); ++i) {
    const DueApproval& due = (*all)[(rounds_ + i) % all->size()];
    if (node_.clock().WallMicros() < due.since_us + kGraceUs || stalled.contains(due.key.ledger)) continue;
    const absl::Status finished = co_await Finish(due);
    if (absl::IsCancelled(finished)) break;
    if (!finished.ok()) stalled.insert(due.key.ledger);
  }
  co_return kRoundUs;
}

Task<absl::Status> ApprovalFinisher::Finish(DueApproval due) {
  const Deadline deadline = node_.DefaultDeadline();
  absl::StatusOr<Approval> approval = co_await store_.Read(due.key, deadline);
  if (!approval.ok()) co_return approval.status();
  if (approval->status == ApprovalStatus::kApproved) {
    const bool ended = co_await run_(&*approval, deadline);
    if (!ended) co_return absl::UnavailableError("its outcome is not known yet");
    Log(LogLevel::kInfo, "access", "this node completed an interrupted approved request")
        .With("approval", approval->Url());
    co_return absl::OkStatus();
  }
  if (approval->version == due.version) {
    // Its approval may still be on its way, and nobody would know that it is due.
    ++approval->fences;
    const absl::StatusOr<bool> fenced = co_await store_.Write(&*approval, deadline);
    if (!fenced.value_or(false)) co_return fenced.status();
  }
  absl::Status removed = co_await store_.RemoveDue(*approval, deadline);
  co_return removed;
}

}  // namespace paxledger
