#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "txn/context/write_requests.h"
#include "txn/write/order.h"

namespace paxledger {

/// At most one of the two is not zero.
struct SourceBalance {
  Amount available = 0;
  Amount deficit = 0;
};

/// By account id. nullopt: the account does not exist.
using SourceBalances = std::map<std::string, std::optional<SourceBalance>>;

/// A source's balance after the legs so far.
struct SourceFunds {
  bool exists = false;
  WideAmount credits;
  WideAmount debits;

  Amount UpTo(Amount wanted) const {
    return credits > debits ? std::min(credits - debits, WideAmount(wanted)).low : 0;
  }
};
using FundsBySource = std::map<std::string, SourceFunds>;

/// Guards the available balance of a source up to `wanted`, so that other payments from a full account do not restart the request.
Guard GuardOfSource(const SourceBalances::value_type& source, ShardId shard, Amount wanted);

/// The request's body without its id, in a fixed spelling.
std::string RequestText(const SourcedRequest& request);

/// Splits each transfer that has sources into one for each source that pays (orders.md rule 6). All accounts are on `shard`, and `level` is
/// the cluster's format level. Pure.
Expansion ExpandSources(const SourcedRequest& request, const SourceBalances& balances, ShardId shard,
                        uint32_t level);

}  // namespace paxledger
