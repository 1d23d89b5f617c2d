#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "api/middleware/approvals/approval.h"
#include "api/v1/common/handlers.h"
#include "api/v1/requests/four_eyes.h"

/// What four eyes keep in the rows of access. Reads are strong unless they say otherwise.
/// Errors: those of access_rows.h; kDataLoss  a row cannot be read
/// Format:  docs/formats.md#approvals
namespace paxledger {

struct KeptFourEyes {
  FourEyes rules;
  uint64_t version = 0;  // 0: none were ever set
};
Task<absl::StatusOr<KeptFourEyes>> ReadFourEyes(ApiContext& context, std::string ledger, Deadline deadline);
/// False: they have another version.
Task<absl::StatusOr<bool>> WriteFourEyes(ApiContext& context, KeptFourEyes kept, Deadline deadline);
/// False: no ledger ever had rules.
Task<absl::StatusOr<bool>> KnowsFourEyes(ApiContext& context, Deadline deadline);
/// Of all ledgers where something waits.
Task<absl::StatusOr<std::vector<FourEyes>>> ListFourEyes(ApiContext& context, Deadline deadline);

/// A refund, among those that add up with it.
struct SmallRefund {
  std::string payment;
  std::string name;  // see SmallRefunds::Add
  Amount amount = 0;
  Amount from = 0;
};
/// False: it must wait. Of refunds that come at once each sees the others.
Task<absl::StatusOr<bool>> CountRefund(ApiContext& context, SmallRefund refund, Deadline deadline);

/// Errors: kNotFound
Task<absl::StatusOr<Approval>> ReadApproval(ApiContext& context, LedgerKey key, Deadline deadline);
/// If it still has its version, which then grows. False: somebody else was first.
Task<absl::StatusOr<bool>> WriteApproval(ApiContext& context, Approval* approval, Deadline deadline);

struct ApprovalPage {
  std::vector<Approval> approvals;  // newest first
  bool has_more = false;
};
Task<absl::StatusOr<ApprovalPage>> ListApprovals(ApiContext& context, LedgerKey after, size_t limit,
                                                 Deadline deadline);

/// The newest approval of the requests that have one digest.
struct LatestApproval {
  std::optional<Approval> approval;
  uint64_t version = 0;  // of the row that names it
};
Task<absl::StatusOr<LatestApproval>> FindLatestApproval(ApiContext& context, std::string digest,
                                                        Deadline deadline);
/// Keeps the request and makes `approval` the one that follows `latest`. False: somebody else was first.
Task<absl::StatusOr<bool>> BeginApproval(ApiContext& context, Approval approval,
                                         const WaitingRequest& request, const LatestApproval& latest,
                                         Deadline deadline);
Task<absl::StatusOr<WaitingRequest>> LoadRequest(ApiContext& context, const Approval& approval,
                                                 Deadline deadline);

/// Written before an approval is approved and removed when it has ended, so that one row says what there is to finish.
struct DueApproval {
  LedgerKey key;
  uint64_t version = 0;  // that it had while it was pending
  int64_t since_us = 0;
};
/// False: too many are due.
Task<absl::StatusOr<bool>> AddDue(ApiContext& context, DueApproval due, Deadline deadline);
/// Those that name an earlier version than the approval has. It must not be kApproved.
Task<absl::Status> RemoveDue(ApiContext& context, const Approval& approval, Deadline deadline);
/// As this data centre has them: no other is asked.
Task<absl::StatusOr<std::vector<DueApproval>>> PeekDue(ApiContext& context, Deadline deadline);

/// To a write of which nobody knows how it ended.
HttpResponse InDoubtAt(std::string_view id, std::string_view location);

}  // namespace paxledger
