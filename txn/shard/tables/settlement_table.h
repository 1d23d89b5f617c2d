#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/bytes.h"
#include "base/digest.h"
#include "base/strong_id.h"
#include "ledger/settlement_terms.h"
#include "replication/store/engine.h"
#include "txn/shard/pending/row_changes.h"

namespace paxledger {

/// The sums of some of an account's lines.
struct LineTotals {
  Amount debits = 0;
  Amount credits = 0;
  friend bool operator==(const LineTotals&, const LineTotals&) = default;
};

/// All settlements of one account, summed. It is the default if there was none.
struct SettledAccount {
  std::string last;   // the id of the last settlement
  LogTime cut;        // its cut-off
  LineTotals earned;  // the earned lines up to `cut`
  LineTotals own;     // all lines of its settlements and their follow-ups
  LogTime own_until;  // the latest commit time of those
  Amount pending = 0;
  std::vector<FailedSettlement> failed;  // since `last`

  /// The figures that the next settlement takes from the earlier ones. The others are 0.
  SettlementFigures NextFigures() const;
};

/// What a settlement, or a follow-up of one, does to the settled account when it commits.
struct SettlementChange {
  std::string account;  // ledger key
  std::string id;       // of the settlement
  LogTime cut;          // of a settlement; 0: it is a follow-up
  LineTotals earned;    // of a settlement: the lines that it covers
  LineTotals own;
  Amount held = 0;
  Amount released = 0;
  friend bool operator==(const SettlementChange&, const SettlementChange&) = default;
};
void WriteSettlementChange(ByteWriter& out, const SettlementChange& change);
SettlementChange ReadSettlementChange(ByteReader& in);

/// The settlements of a shard's accounts (settlements.md rule 3). Each call reads a few rows, however many settlements the account has.
/// A damaged row stops the process. Accounts are given by their ledger keys.
/// Owns:    its rows in kState, which a checkpoint writes. Borrows the engine.
/// Threads: the event loop.
/// Format:  docs/internals/formats.md#settlements
class SettlementTable {
 public:
  SettlementTable(ShardId shard, Engine& engine, MultisetDigest& digest)
      : prefix_(StateRowKey(shard, StateRow::kSettlement, {})), engine_(engine), digest_(digest) {}

  SettledAccount Find(std::string_view account) const;
  /// The account's own lines that were committed at `at` or before. `settled` is its current state.
  LineTotals OwnLinesAt(std::string_view account, const SettledAccount& settled, LogTime at) const;

  struct Range {
    std::string id;
    LogTime after;
    LogTime until;
    bool Covers(LogTime at) const { return after < at && at <= until; }
  };
  /// The settlement whose range contains `at`; nullopt: there is none yet.
  std::optional<Range> FindRange(std::string_view account, LogTime at) const;

  void Apply(const SettlementChange& change, LogTime committed_at);

  /// See FollowUpTable.
  void BeginRows(EngineBatch* batch);
  bool AddRows(size_t budget, EngineBatch* batch);
  void RowsWritten() { changes_.RowsWritten(engine_); }
  static void AddRow(std::string_view key, std::string_view value, MultisetDigest* digest);

 private:
  /// Empty: there is none. Valid until the next call.
  const std::string& Get(const std::string& key) const;
  /// `before` is the row's value so far, or empty.
  void Put(std::string key, std::string_view before, std::string value);
  /// Visits the rows from `begin` and below `end`, until `visit(key, value)` returns false.
  template <class Visit>
  void Scan(std::string_view begin, std::string_view end, Visit visit) const;
  void AddOwnLines(const SettlementChange& change, const SettledAccount& before, LogTime at);

  std::string prefix_;
  Engine& engine_;
  MultisetDigest& digest_;
  RowChanges<std::string> changes_;
  mutable std::string loaded_key_;  // of the last read from disk
  mutable std::string loaded_;
};

}  // namespace paxledger
