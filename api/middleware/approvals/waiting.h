#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "api/v1/common/handlers.h"

namespace paxledger {

/// Whether a call waits for a second person.
struct ApprovalJudgement {
  std::vector<std::string> ledgers{};  // whose rules say so; empty: it does not. The first keeps the approval
  std::string reason{};
  std::optional<uint64_t>
      version{};  // of the account or the rules that it was judged on: no other may be changed
};

/// By the rules as they are now. What its handler will refuse whatever happens meanwhile does not wait. A refund that does not is counted.
/// Errors: kNotFound  what it is about is not there. It must not be done then: that may have come meanwhile
///         and those of reads and of approval_rows.h
Task<absl::StatusOr<ApprovalJudgement>> JudgeWaiting(ApiContext& context, const Call& call);
HttpResponse JudgementProblem(const absl::Status& status, const Call& call);

/// From now on the call changes only what has this version, and only if its own If-Match allows that.
void PinVersion(std::optional<uint64_t> version, Call* call);

}  // namespace paxledger
