#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "replication/core/envelope.h"
#include "replication/store/engine.h"
#include "txn/shard/state/shard_state.h"

namespace paxledger {

/// Loads the accounts of a chosen entry into the cache before the entry is applied, so that the event loop does not wait for the disk.
/// No result depends on it. While all accounts are found in the cache, it does not even decode entries.
/// Threads: the event loop.
class AccountReadAhead {
 public:
  /// Fewer than `accounts_min` missing accounts are not worth the handover to another thread. Borrows the state and the engine.
  AccountReadAhead(ShardState& state, Engine& engine, size_t accounts_min)
      : state_(state), engine_(engine), accounts_min_(accounts_min) {}

  /// See StateMachine::ReadAhead.
  bool Begin(std::string_view value, absl::AnyInvocable<void()> done);

 private:
  bool CacheIsCold();
  /// Their row keys.
  std::vector<std::string> MissingAccounts(const Envelope& entry) const;

  ShardState& state_;
  Engine& engine_;
  size_t accounts_min_;
  uint64_t loads_seen_ = 0;
  uint32_t cold_entries_ = 0;
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

}  // namespace paxledger
