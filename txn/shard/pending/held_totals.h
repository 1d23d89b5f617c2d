#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/wide_amount.h"
#include "ledger/account.h"
#include "txn/shard/pending/key_set.h"

namespace paxledger {

/// What the open holds on each side of an account add up to, without advices. The account's pending totals have only the net of legs that are held as one.
/// Owns:    its rows in kState, which a checkpoint writes. Borrows the engine. A damaged row stops the process.
/// Threads: the event loop.
class HeldTotals {
 public:
  HeldTotals(ShardId shard, Engine& engine)
      : prefix_(StateRowKey(shard, StateRow::kHeldTotal, {})), engine_(engine) {}

  enum class Kind : uint8_t { kPayments, kRefunds };

  /// `account` is a ledger key.
  WideAmount Of(std::string_view account, Side side, Kind kind) const;
  void Apply(StoredKeySet::Change change, std::string_view account, Side side, Kind kind, Amount held);

  /// See RowChanges.
  void BeginRows() { changes_.BeginRows(); }
  void AddRows(size_t* budget, EngineBatch* batch);
  void RowsWritten() { changes_.RowsWritten(engine_); }

 private:
  struct Total {
    WideAmount now;
    WideAmount stored;
  };

  WideAmount Stored(const std::string& key) const;

  std::string prefix_;
  Engine& engine_;
  RowChanges<Total> changes_;
};

}  // namespace paxledger
