#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/wide_amount.h"
#include "ledger/account.h"
#include "txn/shard/pending/key_set.h"

namespace paxledger {

class AccountCache;
struct CachedAccount;

/// What the open holds on each side of an account add up to, without advices. The account's pending totals have only the net of legs that are held as one.
/// A total is the sum of a row of its own and of the account's HeldAmounts; either part can be negative. From format level 14, only pending
/// refunds change such a row, so a payment reads none.
/// Owns:    its rows in kState, which a checkpoint writes. Borrows the engine and the accounts. A damaged row stops the process.
/// Threads: the event loop.
class HeldTotals {
 public:
  HeldTotals(ShardId shard, Engine& engine, AccountCache& accounts)
      : prefix_(StateRowKey(shard, StateRow::kHeldTotal, {})), engine_(engine), accounts_(accounts) {}

  /// The shard applies an entry of level 14.
  void KeepInAccounts() { is_in_accounts_ = true; }

  enum class Kind : uint8_t { kPayments, kRefunds };

  WideAmount Of(const CachedAccount& account, Side side, Kind kind) const;
  /// `account` is a ledger key.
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
  AccountCache& accounts_;
  bool is_in_accounts_ = false;
  RowChanges<Total> changes_;
};

}  // namespace paxledger
