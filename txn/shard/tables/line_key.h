#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "txn/shard/state/shard_values.h"

namespace paxledger {

/// The position that orders a line of a shard that has followed level 7 since `strict_since` (0: not yet). Older lines keep their order,
/// because cursors and signed reports refer to it.
VotePosition OrderingVote(LogTime strict_since, LogTime committed_at, VotePosition vote);

/// Appends `line` to the key of a row, so that rows sort as their lines do.
/// Format:  docs/internals/formats.md#transfer-index
void AppendLineKey(std::string* row_key, const LineKey& line);
/// nullopt: `bytes` is not what `AppendLineKey` appends.
std::optional<LineKey> ParseLineKey(std::string_view bytes);

}  // namespace paxledger
