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

/// Loads the accounts and open holds of a chosen entry into their caches before the entry is applied, so that the event loop does not wait for the disk.
/// No result depends on it. While all are found in memory, it does not even decode entries.
/// Threads: the event loop.
class EntryReadAhead {
 public:
  /// Fewer than `rows_min` missing rows are not worth the handover to another thread. Borrows the state and the engine.
  EntryReadAhead(ShardState& state, Engine& engine, size_t rows_min)
      : state_(state), engine_(engine), rows_min_(rows_min) {}

  /// See StateMachine::ReadAhead.
  bool Begin(std::string_view value, absl::AnyInvocable<void()> done);

 private:
  bool CacheIsCold();
  /// Their keys in kState.
  std::vector<std::string> MissingRows(const Envelope& entry) const;

  ShardState& state_;
  Engine& engine_;
  size_t rows_min_;
  uint64_t loads_seen_ = 0;
  uint32_t cold_entries_ = 0;
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
};

}  // namespace paxledger
