#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/function_ref.h"
#include "base/bytes.h"
#include "txn/shard/command.h"

/// The lists in WatchTries and ToldVotes. Each is packed into one field, because a Protobuf message for each item needs several allocations.
/// A list has at most limits::kTriesAskedMax items.
/// Format:  docs/formats.md#node-messages
namespace paxledger {

void WriteTryList(ByteWriter& out, const std::vector<Try>& tries);
/// Fails `in` if the list is empty.
std::vector<Try> ReadTryList(ByteReader& in);

/// Appends the vote on the try at `position` of a watch. It keeps only what a Tally needs to decide: no blockers, and of the try only the attempt.
void AppendListedVote(uint32_t position, const Vote& vote, std::string* list);
/// Calls `visit` for each vote in order. Stops and returns false at the first malformed one.
bool ReadVoteList(std::string_view list, absl::FunctionRef<void(uint32_t position, const Vote& vote)> visit);
bool IsVoteList(std::string_view list);

}  // namespace paxledger
