#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

#include "base/strong_id.h"
#include "replication/store/engine.h"
#include "txn/shard/shard_machine.h"
#include "txn/shard/tables/account_cache.h"

namespace paxledger {

/// Takes the first accounts from `rows` and `known`, in order of key. A row counts only if neither `known` nor AccountCache::NewerRow has its account.
/// Errors: kDataLoss  a row is damaged
absl::StatusOr<std::vector<AccountRow>> MergeAccountRows(EngineCursor& rows, const AccountCache& accounts,
                                                         uint64_t snapshot, AccountRows* known, size_t limit);

/// See ShardMachine::ListAccounts. Merges the rows with the accounts that are newer than their rows. A
/// damaged row stops the process.
std::vector<AccountRow> ListAccounts(ShardId shard, Engine& engine, const AccountCache& accounts,
                                     std::string_view ledger, std::string_view prefix, std::string_view after,
                                     size_t limit);
/// All accounts of the shard whose ledger keys are above `after`, clearing accounts included.
std::vector<AccountRow> ListAllAccounts(ShardId shard, Engine& engine, const AccountCache& accounts,
                                        std::string_view after, size_t limit);

}  // namespace paxledger
