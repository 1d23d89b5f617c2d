#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "audit/fold/journal_format.h"
#include "audit/fold/state/stored_table.h"

namespace paxledger::audit {

struct SideSums {
  Amount debits = 0;
  Amount credits = 0;
  friend bool operator==(const SideSums&, const SideSums&) = default;
};

/// An account, as the history knows it. A key would take several times the room of a line.
struct HistoryAccount {
  std::string_view ledger;
  uint64_t number = 0;  // from `NewNumber`
};

/// The lines of a shard's accounts by commit time. Any account may be settled up to any past time, so all of them are kept. Until a ledger
/// has a settlement, its lines are only appended to a log, which needs no reads.
/// Format:  docs/internals/formats.md#audit-rows
class LineHistory {
 public:
  LineHistory(ShardId shard, TableCache& cache);

  /// Before each entry. `clock_us` is the time of the entry before it.
  void BeginEntry(LogIndex index, int64_t clock_us);
  uint64_t NewNumber(std::string_view ledger) { return ++logs_[ledger].accounts; }
  /// Sorts the ledger's log by account, as `SumAfter` needs. It may flush the cache.
  void IndexByAccount(std::string_view ledger);
  bool IsIndexed(std::string_view ledger) { return logs_[ledger].is_indexed; }

  /// False: the line is before the time up to which the account was closed.
  bool Add(HistoryAccount account, int64_t committed_at_us, Side side, Amount amount);
  void Close(HistoryAccount account, int64_t until_us);
  /// The account's lines that were committed after `at_us`. nullopt: an audit of an earlier release read some of them.
  std::optional<SideSums> SumAfter(HistoryAccount account, int64_t at_us);

 private:
  struct Head {
    uint64_t last_entry = 0;
    int64_t complete_after_us = 0;
    void Write(ByteWriter& out) const;
    void Read(ByteReader& in);
  };
  struct Log {
    uint64_t accounts = 0;  // that have a number
    bool is_indexed = false;
    uint64_t pages = 0;
    int64_t last_us = 0;  // of the open page's last line
    std::string open_page;
    void Write(ByteWriter& out) const;
    void Read(ByteReader& in);
  };
  /// A page of a log, or some lines of one account in the order of the journal.
  struct Chunk {
    SideSums before;        // of the account's earlier chunks
    int64_t latest_us = 0;  // of this chunk and the earlier ones
    std::string lines;
    void Write(ByteWriter& out) const;
    void Read(ByteReader& in);
  };
  struct AccountLines {
    SideSums all;
    int64_t lag_us = 0;  // no line was committed earlier than this before a line that precedes it
    int64_t closed_until_us = 0;
    uint64_t chunks = 0;
    Chunk open;
    void Write(ByteWriter& out) const;
    void Read(ByteReader& in);
  };

  bool AddToAccount(HistoryAccount account, int64_t committed_at_us, Side side, Amount amount);
  void IndexPage(std::string_view ledger, std::string_view page);

  TableCache& cache_;
  StoredTable<Head> head_;  // one row
  StoredTable<Log> logs_;   // by ledger
  StoredTable<AccountLines> accounts_;
  StoredTable<Chunk> chunks_;  // by account and position; a log has the account number 0
};

}  // namespace paxledger::audit
