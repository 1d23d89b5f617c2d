#pragma once

#include <optional>
#include <string_view>

#include "absl/status/status.h"
#include "api/v1/common/handlers.h"

/// Times in a request that are later than this node's clock (transactions.md rule 19). They come from a client whose clock is slightly
/// ahead, or from an earlier response of a shard whose time is ahead.
namespace paxledger {

/// Waits for a time that is at most the allowed skew ahead, and lets a later one pass if a shard has reached it. Otherwise returns the
/// problem, which is a 400 with `error` if the time is in the future.
Task<std::optional<HttpResponse>> AwaitTime(ApiContext& context, const Call& call, std::optional<LogTime> at,
                                            FieldError error);

/// Whether the call's Consistency-Token is too far ahead to be passed to a shard.
bool HasTokenAhead(ApiContext& context, const Call& call);
/// Checks that the cluster gave out such a token, and replaces it by a strong read, so that it moves no other shard's time.
/// Returns the problem if there is one.
Task<std::optional<HttpResponse>> ReplaceTokenAhead(ApiContext& context, Call& call);

/// ReadProblem for a read at a given time. A shard rejects a time in the future that only the shards of other ledgers have reached.
HttpResponse ProblemOfReadAt(const absl::Status& status, ApiCode not_found, const Call& call,
                             FieldError error);

}  // namespace paxledger
