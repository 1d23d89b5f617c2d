#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "ledger/payments/expansion.h"
#include "ledger/payments/requests.h"
#include "ledger/payments/transaction_read.h"

namespace paxledger {

/// At most one of `available` and `deficit` is not zero.
struct SourceBalance {
  Amount available = 0;
  Amount deficit = 0;
  Amount overdraft = 0;
};

/// By account id. nullopt: the account does not exist. An unlimited source is not read.
using SourceBalances = std::map<std::string, std::optional<SourceBalance>>;

/// A source's balance after the legs so far.
struct SourceFunds {
  bool exists = false;
  WideAmount credits;
  WideAmount debits;
  Amount overdraft = 0;

  /// The most that it may have paid in all. `reach` is not kUnlimited.
  WideAmount Limit(SourceReach reach) const {
    return reach == SourceReach::kOverdraft ? credits + overdraft : credits;
  }
  Amount UpTo(Amount wanted, SourceReach reach = SourceReach::kBalance) const {
    if (reach == SourceReach::kUnlimited) return wanted;
    return Limit(reach) > debits ? std::min(Limit(reach) - debits, WideAmount(wanted)).low : 0;
  }
};
using FundsBySource = std::map<std::string, SourceFunds>;

/// Guards the available balance of a source up to `wanted`, so that other payments from a full account do not restart the request.
Guard GuardOfSource(const SourceBalances::value_type& source, ShardId shard, Amount wanted);
Guard GuardOfOverdraft(const std::string& account, const SourceBalance& balance, ShardId shard);

/// Computes the shares, leaves out the legs of 0, and splits each leg that has sources into one for each source that pays (orders.md rules 6
/// and 13). The sources are on `shard`, and `level` is the cluster's format level. Pure.
Expansion ExpandSources(const SourcedRequest& request, const SourceBalances& balances, ShardId shard,
                        uint32_t level);

/// Makes the shards decline a declared order unless all legs of its customer have one asset. `asset` is that of the first transfer;
/// nullopt: its debit account does not exist.
void RequireCustomerAsset(const std::optional<std::string>& asset, Expansion* order);

}  // namespace paxledger
