#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "audit/fold/books.h"
#include "audit/fold/findings.h"
#include "audit/fold/journal_format.h"
#include "audit/fold/payments/line_history.h"

namespace paxledger::audit {

/// Recomputes each settlement of a shard's accounts from their lines, and compares its figures and its amount.
class Settlements {
 public:
  Settlements(ShardId shard, Findings& findings, TableCache& cache);

  /// Before the entry at `index`. `clock_us` is the time of the one before it. It may flush the cache.
  void BeginEntry(LogIndex index, int64_t clock_us, const JournalValue& value);

  /// One side of a transfer, after it was posted to its account.
  struct Posted {
    const Body& body;
    const BodyTransfer& transfer;
    std::string_view key;    // of the account
    FoldedAccount& account;  // gets its `history_number`
    Side side = Side::kDebit;
    Moved moved;
    int64_t committed_at_us = 0;
  };
  void Add(const Place& place, const Posted& posted);

 private:
  struct Settled {
    std::string last;
    int64_t cut_us = 0;
    SideSums covered;  // the earned lines up to the cut-off
    SideSums own;      // the lines of settlements and their follow-ups
    Amount pending = 0;
    FailedSettlements failed;
    void Write(ByteWriter& out) const;
    void Read(ByteReader& in);
  };
  /// A settlement, or a transaction that follows one.
  struct Member {
    std::string settlement;
    void Write(ByteWriter& out) const { out.Bytes(settlement); }
    void Read(ByteReader& in) { settlement = in.Bytes(); }
  };

  void CheckLink(const Place& place, const Posted& posted);
  void AddOwn(const Posted& posted, Settled* settled);
  /// `settled` has the settlement's own line, but is otherwise as before it.
  void CheckSettlement(const Place& place, const Posted& posted, Settled* settled);
  /// The account's earned lines up to that time; nullopt: they are not known.
  std::optional<SideSums> EarnedAt(const Posted& posted, const Settled& settled, int64_t at_us);

  Findings& findings_;
  LineHistory earned_;
  StoredTable<Settled> accounts_;
  StoredTable<Member> members_;  // by the account's key and the transaction's id
};

}  // namespace paxledger::audit
