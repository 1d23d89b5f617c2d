#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/strong_id.h"
#include "ledger/account.h"

/// The shard that a ledger's entry in `kBookOfLedgers` records (ADR 0047). placement.cc has the definitions.
/// Format:  docs/internals/formats.md#placement
namespace paxledger {

/// The asset of a new entry on `shard`: "LEDGER/1" on shard 7 becomes "LEDGER.7/1". It needs Feature::kArchive.
std::string EntryAssetOnShard(std::string_view asset, ShardId shard);
/// The entry's asset without its shard.
std::string EntryKind(const AccountSpec& entry);

/// nullopt: the ledger is spread. An entry that records no shard has the one that the ledger's name hashes to.
std::optional<ShardId> ShardOfLedger(std::string_view ledger, const AccountSpec& entry, uint32_t shards);
ShardId HashedShardOfLedger(std::string_view ledger, uint32_t shards);

/// The stored name of a ledger whose accounts are all on `shard`.
std::string NameOnShard(std::string_view ledger, ShardId shard);

}  // namespace paxledger
