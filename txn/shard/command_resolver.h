#pragma once

#include <cstddef>
#include <span>
#include <string_view>
#include <vector>

#include "base/bulk/byte_arena.h"
#include "base/bulk/hashed_key.h"
#include "base/strong_id.h"
#include "txn/shard/command_view.h"
#include "txn/shard/state/shard_state.h"

namespace paxledger {

/// An account that a command's body names.
struct ResolvedAccount {
  ShardId shard;
  HashedKey key;                   // hashed only if the account belongs to this shard
  CachedAccount* guess = nullptr;  // see AccountCache::Guess. An earlier command may still open the account
};

/// A command with the keys that applying it needs.
struct ResolvedCommand {
  const CommandView& view;
  HashedKey key;         // the ledger key of its id, or of its account
  bool is_home = false;  // that id or account belongs to this shard
  /// For each transfer: the accounts of its conditions, its debit account and its credit account.
  std::span<const ResolvedAccount> accounts;
};

/// The second pass over an entry. It builds, places and hashes each key once. Ids and accounts lie all over the memory, so it has the processor
/// fetch those of several commands side by side. It changes no state.
/// Owns:    its results, which stay valid until the next call or the end of the entry. Borrows the state.
/// Threads: the event loop.
/// Source:  ADR 0082
class CommandResolver {
 public:
  /// As many as stay in the processor's cache until they are applied.
  static constexpr size_t kCommandsAtOnce = 16;

  explicit CommandResolver(const ShardState& state) : state_(state) {}

  std::span<const ResolvedCommand> Resolve(std::span<const CommandView> commands);

 private:
  std::string_view KeyOf(std::string_view ledger, std::string_view id);
  void AddAccount(std::string_view ledger, std::string_view id);
  void AddCommand(const CommandView& command);

  const ShardState& state_;
  ByteArena keys_;
  std::vector<ResolvedCommand> commands_;
  std::vector<ResolvedAccount> accounts_;
  std::vector<const OpenTry*> finished_;
};

}  // namespace paxledger
