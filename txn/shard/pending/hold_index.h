#pragma once

#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/functional/function_ref.h"
#include "txn/shard/pending/due_queue.h"
#include "txn/shard/pending/held_totals.h"

namespace paxledger {

/// Finds the open holds of a shard by account and by time. Holds and accounts are named by their ledger keys. The index is derived from
/// the holds' rows, and is in no digest.
/// Owns:    its rows in kState, which a checkpoint writes. Borrows the engine, the rules and the accounts.
/// Threads: the event loop.
/// Format:  docs/internals/formats.md#shard-state
class HoldIndex {
 public:
  HoldIndex(ShardId shard, uint32_t shards, Engine& engine, const RulesTable& rules, AccountCache& accounts)
      : shard_(shard),
        shards_(shards),
        keys_(shard, StateRow::kHoldIndex, engine),
        expiries_(shard, StateRow::kHoldDue, engine, rules),
        totals_(shard, engine, accounts) {}

  void Apply(StoredKeySet::Change change, std::string_view key, const FollowUp& hold);

  /// The holds on either side of an account of this shard, above `after`.
  std::vector<std::string> On(std::string_view account, std::string_view after, size_t limit) const;
  /// The holds of other ledgers on accounts of `ledger`, by id and then by their own ledger, above `after`.
  std::vector<LedgerKey> Foreign(std::string_view ledger, const LedgerKey& after, size_t limit) const;

  /// The holds whose notices are due after `before`, and at `now` at the latest. `before` never decreases, here or in `NextNotice`.
  /// Those beyond `limit` are left for the next call.
  std::vector<std::string> Notices(LogTime before, LogTime now, size_t limit);
  /// The key of the first notice that was left, or nothing. It is replicated state.
  const std::string& notice_backlog() const { return notice_backlog_; }
  void set_notice_backlog(std::string_view key) { notice_backlog_ = key; }
  /// The time of the first notice after `before`, or a time after `now` that is not later. 0: there is none.
  LogTime NextNotice(LogTime before, LogTime now) const;

  /// The holds that debit an account of this shard and have a timeout.
  DueQueue& expiries() { return expiries_; }
  const DueQueue& expiries() const { return expiries_; }
  /// Whether a hold on that side of the account had timed out at `at`. If so, `TakeUrgent` will return it.
  bool RequestOverdue(std::string_view account, Side side, LogTime at) const;
  /// Some overdue holds that requests wait for.
  std::vector<std::string> TakeUrgent() const;
  /// Some overdue holds that `vote` asks for. What other requests asked for stays urgent.
  std::vector<std::string> RequestedBy(absl::FunctionRef<void()> vote) const;

  HeldTotals& totals() { return totals_; }
  StoredKeySet& keys() { return keys_; }

 private:
  std::vector<std::string> Overdue(std::string_view account, Side side, LogTime at, size_t limit) const;

  ShardId shard_;
  uint32_t shards_;
  StoredKeySet keys_;
  DueQueue expiries_;
  HeldTotals totals_;
  std::string notice_backlog_;
  mutable LogTime next_notice_;                                     // a lower bound
  mutable std::map<std::pair<std::string, Side>, LogTime> urgent_;  // not replicated: no vote depends on it
};

}  // namespace paxledger
