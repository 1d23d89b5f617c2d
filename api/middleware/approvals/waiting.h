#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "api/v1/common/handlers.h"

namespace paxledger {

/// Whether the call needs approval: see ApprovalPolicy. A malformed call does not, since its handler rejects it.
Task<absl::StatusOr<ApprovalJudgement>> JudgeWaiting(ApiContext& context, const Call& call,
                                                     ApprovalPolicy::Purpose purpose);
HttpResponse JudgementProblem(const absl::Status& status, const Call& call);

/// From now on the call changes only what has this version, and only if its own If-Match allows that.
void PinVersion(std::optional<uint64_t> version, Call* call);

}  // namespace paxledger
