#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "base/strong_id.h"
#include "ledger/account.h"

namespace paxledger {

/// What was committed after some time, and must be taken off the shard's state to see a ledger at that time.
struct LaterChanges {
  std::map<std::string, Totals, std::less<>> accounts;  // by id; also those that were only opened
  LogIndex first_entry;                                 // that has any of it; 0: none has

  /// The totals that the account had at that time.
  Totals Undo(std::string_view id, Totals now) const;
};

/// The last changes to the accounts of ledgers whose sums are being read (accounting.md rule 5). While nobody reads, nothing is recorded.
/// It is this replica's own, only in memory and in no digest.
/// Threads: the node's strand.
class RecentChanges {
 public:
  static constexpr int64_t kKeptUs = 5'000'000;
  static constexpr size_t kChangesMax = 200'000;  // of one ledger

  /// Records the ledger's changes for kKeptUs from `now`, or from the shard's `clock` if that is later.
  void Watch(std::string_view ledger, LogTime clock, LogTime now);
  bool empty() const { return ledgers_.empty(); }
  /// `account`: its ledger key.
  void Add(std::string_view account, LogTime committed_at, LogIndex entry, const Totals& before,
           const Totals& after);
  /// After each entry, whose time is `at`.
  void EndEntry(LogTime at);
  /// nullopt: the record does not go back that far.
  std::optional<LaterChanges> After(std::string_view ledger, LogTime time) const;

 private:
  struct Change {
    std::string account;
    LogTime committed_at;
    LogIndex entry;
    Totals by;  // modulo 2^128
  };
  struct Record {
    LogTime since;  // it has all that was committed after this
    LogTime until;
    std::deque<Change> changes;
  };
  std::map<std::string, Record, std::less<>> ledgers_;
};

}  // namespace paxledger
