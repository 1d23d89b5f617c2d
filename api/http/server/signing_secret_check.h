#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "api/v1/common/handlers.h"
#include "base/async/task.h"

namespace paxledger {

/// Sent with `LedgerService::AskNeighbours`. Earlier releases reply with an empty string.
inline constexpr std::string_view kSigningSecretQuestion = "S";

/// The reply: "S", then the fingerprint of this node's signing secret if it has one.
std::string DescribeSigningSecret(const ApiContext& context);

/// A background job that counts, and logs, the reachable nodes whose signing secret differs from this node's.
/// Returns the microseconds until its next run.
Task<int64_t> CompareSigningSecrets(ApiContext& context);

}  // namespace paxledger
