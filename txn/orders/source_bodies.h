#pragma once

#include <map>
#include <optional>
#include <string>

#include "txn/context/write_requests.h"
#include "txn/write/order.h"

namespace paxledger {

/// What the source accounts have available, by id. nullopt: the account does not exist.
using SourceBalances = std::map<std::string, std::optional<Amount>>;

/// Splits each transfer that has sources into one for each source that pays (orders.md rule 6). All accounts are on `shard`. Pure.
Expansion ExpandSources(const SourcedRequest& request, const SourceBalances& balances, ShardId shard);

}  // namespace paxledger
