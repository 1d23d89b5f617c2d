#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/strong_id.h"
#include "ledger/account.h"
#include "ledger/formats/shard_names.h"
#include "ledger/transaction_batch.h"
#include "ledger/transfer.h"

namespace paxledger {

/// What is placed by its name.
enum class KeyKind : uint8_t { kAccount = 1, kTransaction = 2, kLedger = 3 };

/// Where the accounts and transactions of a ledger live (ADR 0021).
enum class LedgerPlacement : uint8_t {
  kSpread = 0,    // each where its id says, so that several nodes of a data centre share the work
  kTogether = 1,  // all on one shard, so that no transfer within the ledger crosses any
};

/// The book of ledgers: its accounts are the ledgers that were created, all but `main`. No client can name it.
inline constexpr std::string_view kBookOfLedgers = "!ledgers";
inline constexpr std::string_view kMainLedger = "main";
/// The asset of a ledger's entry in that book says how the ledger is placed.
std::string_view EntryAsset(LedgerPlacement placement);
LedgerPlacement PlacementOf(const AccountSpec& entry);

/// The name under which the books keep a ledger that stays together: "{ledger}!" and its shard in four digits of base 36. No client can
/// give such a name. A ledger that is spread has one name.
std::string TogetherName(std::string_view ledger, uint32_t shards);

/// The shard of a key of a ledger that stays together: what the ledger's name says. Of any other: XXH64, seed 0, over {kind byte,
/// ledger, zero byte, id}. Modulo the number of shards; fixed for ever and golden-tested (transactions.md, Words).
/// A transaction id made by our client library or by the server ends in "@" and four base-36 digits that carry its home
/// (0..shards_max), so that the home is the debit account's shard; any other id is hashed.
/// Format:  docs/formats.md#placement
ShardId ShardOfAccount(std::string_view ledger, std::string_view id, uint32_t shards);
ShardId ShardOfTransaction(std::string_view ledger, std::string_view id, uint32_t shards);

/// ShardOfAccount as a function of the account alone.
inline auto ShardsOfAccounts(uint32_t shards) {
  return [shards](const LedgerKey& account) { return ShardOfAccount(account.ledger, account.id, shards); };
}

/// The one that gives out the versions of a ledger's rules.
inline ShardId ShardOfRules(std::string_view ledger, uint32_t shards) {
  return ShardOfAccount(ledger, "", shards);
}

/// Whether the name is that of a ledger that stays on one shard.
bool IsTogetherName(std::string_view ledger);
/// Whether `shard` is one of `ShardsOfLedger`.
bool IsShardOfLedger(ShardId shard, std::string_view ledger, uint32_t shards);
/// Those that can have accounts of the ledger, ascending.
std::vector<ShardId> ShardsOfLedger(std::string_view ledger, uint32_t shards);

/// The shards of all accounts and the home, sorted, each once.
std::vector<ShardId> Participants(TransactionRef body, uint32_t shards);

}  // namespace paxledger
