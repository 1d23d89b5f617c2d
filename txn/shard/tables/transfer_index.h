#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "base/bytes.h"
#include "base/strong_id.h"
#include "ledger/encoding.h"
#include "replication/store/engine.h"
#include "txn/shard/tables/statement_scan.h"

namespace paxledger {

class RecentLookups;

/// What transfers are looked up by, besides their ids.
enum class LookupKind : uint8_t {
  kCode = 1,
  kReference = 2,
  kOpenHolds = 3,  // no word, and no row: only to ask for (FollowUpTable)
  // From level 7 on.
  kAccount = 4,       // holds and voids, which have no line in the account's statement
  kEvent = 5,         // no row: this shard tells another ledger of the transaction
  kAllOpenHolds = 6,  // only to ask for: as kOpenHolds, with those of other ledgers on this ledger's accounts
  kOpenPlans = 7,     // only to ask for: those that debit or credit the account that the value names
  // From level 13 on.
  kCaptures = 8,  // of the transaction that the value names, on each shard that has one of its holds
  kOpenHoldsOfAccount = 9,  // only to ask for: those on the account that the value names
};

/// A transfer of a transaction, under one of its words.
struct Lookup {
  LookupKind kind = LookupKind::kReference;
  std::string value;
  uint32_t transfer = 0;
  std::string ledger{};  // in which it is found; empty: the one that owns its id
  friend bool operator==(const Lookup&, const Lookup&) = default;
};
/// Of all transfers of a body that have words.
std::vector<Lookup> LookupsOf(const TransactionView& body);
/// What level 7 adds to those, on one of `shards` participants: entries by account, and entries in the other ledgers of the transfers. Each
/// is kept by exactly one shard.
void AddStrictLookups(const TransactionView& body, ShardId shard, uint32_t shards,
                      std::vector<Lookup>* lookups);

void WriteLookup(ByteWriter& out, const Lookup& lookup);
Lookup ReadLookup(ByteReader& in);

struct LookupRow {
  std::string_view word;  // with its ledger and kind
  LineKey place;
  LogIndex made_by;
};
/// `key` is without its shard and the kind of row.
/// Errors: kDataLoss
absl::StatusOr<LookupRow> DecodeLookupRow(std::string_view key, std::string_view value);

/// Committed transfers by code, by reference and by account, each word's in the order of their commit times.
/// Derived from the journal, and in no digest.
/// Owns:    its rows in kTables. Borrows the engine.
/// Threads: the node's strand.
/// Format:  docs/formats.md#transfer-index
class TransferIndex {
 public:
  TransferIndex(ShardId shard, Engine& engine);

  /// The entry at `index` committed the transaction of that ledger key. `vote`: as its statement lines have it.
  void Add(std::string_view transaction, const std::vector<Lookup>& lookups, LogTime committed_at,
           LogIndex index, VotePosition vote = {});
  /// Rows that the next checkpoint will write.
  size_t unwritten() const;

  struct Range {
    std::string ledger;
    LookupKind kind = LookupKind::kReference;
    std::string value;
    LineKey after;  // its place is not part of the answer; committed at 0: from the beginning
    size_t limit = 1;
  };
  /// Transfers that an entry up to `as_of` committed. A damaged row stops the process.
  std::vector<LineKey> Find(const Range& range, LogIndex as_of) const;

  /// Begins a checkpoint of all rows since the last one, which stay in memory until `RowsWritten`. The returned function appends them,
  /// sorted by key, and may do so on another thread. Null: there are none.
  absl::AnyInvocable<void(std::string* packed) const> Freeze();
  void RowsWritten() { frozen_.reset(); }

 private:
  ShardId shard_;
  Engine& engine_;
  std::shared_ptr<RecentLookups> active_;
  std::shared_ptr<RecentLookups> frozen_;  // of the checkpoint that is being written, or null
  // Reused by `Add`.
  std::string row_;
  LineKey line_;
};

}  // namespace paxledger
