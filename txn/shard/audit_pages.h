#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "base/strong_id.h"
#include "txn/shard/journal/pages.h"
#include "txn/shard/shard_machine.h"

namespace paxledger {

// What auditors read of a shard (docs/internals/formats.md#audit-pages).

/// The head of a page of the journal; its entries follow, each by `AppendJournalEntry`.
void AppendJournalHead(const PageOrigin& origin, const ShardMachine& machine, LogIndex first,
                       std::string* page);
/// The same where there is no state, but a journal that goes to `end`.
void AppendJournalHead(const PageOrigin& origin, const DigestsAtIndex& end, LogTime clock, LogIndex first,
                       std::string* page);
/// `row`: what it did there (ShardMachine::ReadEntryRow).
void AppendJournalEntry(std::string_view value, std::string_view row, std::string* page);
/// A whole page of accounts, from the one behind `after` on.
std::string AccountsPage(const PageOrigin& origin, ShardMachine& machine, std::string_view after,
                         size_t limit);
/// The current sums of one ledger's classes.
std::string ClassTotalsPage(const PageOrigin& origin, const ShardMachine& machine, uint64_t rules_version,
                            const GroupSums& sums);

/// What an auditor can recompute of one ledger's sums by class and day, without keeping each day.
struct ClassDaysDigest {
  struct Group {
    GroupTotals totals;  // over all days
    // Each day's amount times the day's number, counted from 1 for 0001-01-01, modulo 2^64.
    uint64_t weighted_debits = 0;
    uint64_t weighted_credits = 0;
  };
  LogIndex index;  // how far the sums have come
  uint64_t rules_version = 0;
  std::map<GroupKey, Group> groups;
};
std::string ClassDaysPage(const PageOrigin& origin, const ShardMachine& machine, const ClassDaysDigest& days);

}  // namespace paxledger
