#pragma once

#include <span>
#include <string>

#include "cluster/books_cuts.h"
#include "replication/store/fifo_queue.h"

namespace paxledger {

/// "3-1042-0": the shard, its journal entry, and the position in that entry. A restored cluster uses entry numbers again, so an event
/// after one of `restores` also has that restore's suffix: "3-1042-0-r5f1d2c3b".
std::string EventId(ShardId shard, QueuePosition at, std::span<const BooksCut> restores = {});
std::string EventIdSuffix(const BooksCut& restore);

}  // namespace paxledger
