#pragma once

#include <span>
#include <vector>

#include "replication/store/engine.h"
#include "txn/shard/archive/history_block.h"
#include "txn/shard/state/shard_values.h"

namespace paxledger {

// Each statement line names the account's previous line. A node keeps these links when it prunes the lines, so that it can fetch a page's
// lines all at once instead of one after the other. Links are only hints: no result depends on them.
// Format: docs/internals/archive.md#rows-on-a-node

/// The links of a segment that has these entry rows, and ends at `through`.
EngineBatch MakeLineLinks(ShardId shard, std::span<const HistoryRow> entry_rows, LogIndex through);
bool HasLineLinks(EngineReader& engine, ShardId shard, LogIndex through);

/// The entries of the line at `place` and of those before it, `lines` in all, as far as the links go.
std::vector<LogIndex> FollowLineLinks(EngineReader& engine, ShardId shard, PostingPlace place, size_t lines);

}  // namespace paxledger
