#pragma once

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "ledger/encoding.h"
#include "txn/shard/shard_machine.h"

namespace paxledger {

/// Hands out the expired holds of one shard, a few at a time. Holds that cannot be ended, as while the archive is down, delay no others:
/// one cursor goes round all holds, and another stays at the newest.
class ExpiryScan {
 public:
  using Holds = std::vector<std::pair<LedgerKey, FollowUp>>;

  Holds Next(ShardMachine& machine, LogTime until) {
    Holds holds = Advance(machine, until, &round_);
    newest_ = std::max(newest_, round_);
    if (holds.size() < kHoldsPerCursor) {
      round_ = {};
    } else {
      for (auto& hold : Advance(machine, until, &newest_)) holds.push_back(std::move(hold));
    }
    return holds;
  }

 private:
  using Cursor = std::pair<LogTime, std::string>;
  static constexpr size_t kHoldsPerCursor = 64;

  static Holds Advance(ShardMachine& machine, LogTime until, Cursor* cursor) {
    Holds holds = machine.ExpiredHolds(until, kHoldsPerCursor, *cursor);
    if (holds.empty()) return holds;
    const auto& [key, last] = holds.back();
    *cursor = {last.expires_at, ""};
    AppendLedgerKey(&cursor->second, key.ledger, key.id);
    return holds;
  }

  Cursor round_;
  Cursor newest_;
};

}  // namespace paxledger
