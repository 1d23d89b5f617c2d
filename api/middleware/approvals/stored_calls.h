#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "api/middleware/authentication/admission.h"
#include "services/access_log/access_note.h"
#include "services/approvals/approval.h"
#include "services/approvals/approval_policy.h"

namespace paxledger {

/// Conversions between HTTP calls and what approvals and the access journal store of them.

WaitingRequest WaitingRequestOf(const Call& call);
/// With the requester's permissions as they were. nullopt: this release has no such route.
std::optional<Call> CallOf(const WaitingRequest& request);
Approval::Ending EndingOf(const HttpResponse& response);
/// It borrows from the call.
LoggedRequest LoggedRequestOf(const Call& call, const Digest& body);
/// A problem that links to the approval.
HttpResponse ApprovalProblem(const Approval& approval, Problem problem, int64_t now_us);
HttpResponse ApprovalProblem(const Approval& approval, ApiCode code, std::string detail,
                             std::string_view instance, int64_t now_us);

/// The response to the request of a pending approval.
HttpResponse ApprovalNeeded(const Approval& approval, std::string_view instance, int64_t now_us);
/// Not stored yet.
Approval NewApproval(const Call& call, const WaitingRequest& request, const ApprovalJudgement& waiting,
                     int64_t now_us);

}  // namespace paxledger
