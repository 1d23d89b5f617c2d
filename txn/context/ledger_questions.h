#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "txn/context/balance_requests.h"
#include "txn/context/ledger_requests.h"

/// What one shard is asked for the requests of ledger_requests.h; part of node_calls.h.
namespace paxledger {

/// The rules behind a barrier; with `set` once they have its version or a later one.
struct RulesQuestion {
  ShardId shard;
  std::string ledger;
  std::optional<LedgerRules> set{};
};

struct DaysQuestion {
  ShardId shard;
  std::string ledger;
  Date from;
  Date through;
  LogTime cut;                        // 0: as far as the shard can close its past
  std::vector<std::string> accounts;  // none: all, summed by asset
  /// If not 0, it asks for this many accounts after `after`. The shard may skip those that have no line on these days.
  size_t moved_limit = 0;
  std::string after{};
};
struct DaysAnswer {
  uint64_t edition = 0;  // of the index that answered
  LogTime cut;
  std::vector<DatedAccount> accounts;
  std::vector<AssetBalances> assets;
};

struct DayLinesAnswer {
  uint64_t edition = 0;
  StatementPage page;
};

/// One of the words of what is looked for is `first` or above, and below `end`.
struct WordRange {
  std::string first;
  std::string end;
};
/// Hits that an earlier page has passed, but not listed yet: those from `scanned` to before `below` that are older than the last listed one.
struct SearchWindow {
  uint64_t below = 0;
  uint64_t scanned = 0;
  LogTime last_at{};
  uint64_t last_number = 0;

  bool empty() const { return below == 0; }
};
struct SearchQuestion {
  ShardId shard;
  std::string ledger;
  Collection collection = Collection::kTransfers;
  std::vector<WordRange> ranges;
  uint64_t below = UINT64_MAX;  // a shard numbers what it indexes, from 0
  size_t limit = 1;
  SearchWindow window{};
  std::vector<std::string> metadata_keys{};  // that the ranges are about
};
struct SearchHit {
  uint64_t number = 0;
  std::string id;     // of the transaction, or of the account; "{id}/{ledger}" if another ledger owns it
  uint64_t part = 0;  // the number of the transfer, or the version of the account
  LogTime at;
  SearchWindow window{};  // of a page that begins with this hit
};
struct SearchAnswer {
  uint64_t edition = 0;
  std::vector<SearchHit> hits;  // the newest first
  uint64_t below = 0;           // what is left to look at...
  LogTime searched_to;          // ...and from when it is
  SearchWindow window{};
};

}  // namespace paxledger
