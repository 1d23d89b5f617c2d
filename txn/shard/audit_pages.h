#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "base/strong_id.h"
#include "txn/shard/shard_machine.h"

namespace paxledger {

/// Whose replica a page is of.
struct PageOrigin {
  std::string_view cluster_id;
  std::string_view data_centre;
  uint32_t shards = 0;
  ShardId shard;
};

// What auditors read of a shard (docs/formats.md#audit-pages).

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

}  // namespace paxledger
