#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "txn/shard/pending/key_set.h"
#include "txn/shard/tables/rules_table.h"

namespace paxledger {

/// Open holds or scheduled transfers, by the ledger of their debit account and by when they are due. A scheduled transfer is queued by its
/// business day, so a new calendar moves nothing. The queue is derived from the transfers' rows, and is in no digest.
/// Owns:    its rows in kState, which a checkpoint writes. Borrows the engine and the rules.
/// Threads: the event loop.
/// Format:  docs/internals/formats.md#shard-state
class DueQueue {
 public:
  DueQueue(ShardId shard, StateRow kind, Engine& engine, const RulesTable& rules)
      : keys_(shard, kind, engine), rules_(rules) {}

  /// `key` is the ledger key of the transfer, here and in all results.
  void Apply(StoredKeySet::Change change, std::string_view key, const FollowUp& transfer);
  void NoteNewCalendar(std::string_view ledger);

  /// Nothing of the ledger is due before this time. It may be too early.
  LogTime Earliest(std::string_view ledger) const;
  struct Head {
    LogTime due_at;
    std::string place;  // changes when that transfer leaves its place
  };
  /// The transfer that has been due for the longest time. nullopt: none is due.
  std::optional<Head> FindHead(LogTime now) const;
  /// Those that may have something due, in order.
  std::vector<std::string> DueLedgers(LogTime now) const;
  /// Up to `limit` transfers that are due, from `*place` on, which it advances. An empty place is the start.
  std::vector<std::string> Due(const std::string& ledger, LogTime now, size_t limit,
                               std::string* place) const;

  enum class Which : uint8_t { kAll, kWithoutDay };
  std::vector<std::string> List(std::string_view ledger, Which which) const;

  void Recover();
  StoredKeySet& keys() { return keys_; }

 private:
  /// Lower bounds. They spare a look the disk, and the rows that were deleted there.
  struct Bounds {
    LogTime due_at;
    std::string place;
  };
  using Ledgers = std::map<std::string, Bounds, std::less<>>;

  LogTime TimeOf(std::string_view ledger, std::string_view place) const;
  void SetDue(Ledgers::iterator ledger, LogTime due_at) const;
  /// Visits places from `from` on. Where `visit` returns false, it goes on with the next day, unless this one begins after `now`.
  void Walk(const std::string& ledger, std::string from, LogTime now,
            absl::FunctionRef<bool(std::string_view)> visit) const;
  /// Makes the ledger's bounds exact, or forgets a ledger that has nothing. Returns its earliest place.
  std::string Refresh(Ledgers::iterator ledger, LogTime now) const;

  StoredKeySet keys_;
  const RulesTable& rules_;
  mutable Ledgers ledgers_;
  mutable std::set<std::pair<LogTime, std::string_view>> by_time_;  // points into `ledgers_`
};

}  // namespace paxledger
