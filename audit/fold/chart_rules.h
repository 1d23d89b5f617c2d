#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "audit/fold/findings.h"
#include "audit/fold/journal_format.h"
#include "audit/fold/state/stored_table.h"

namespace paxledger::audit {

/// The patterns of the classes that have `pays_refunds`.
std::vector<std::string> PayingPatterns(const ChartOfAccounts& chart);

/// Checks `require` and `pays_refunds`. A node checks them before it proposes a command, and the command can reach the log any time later.
/// What only an earlier chart allows is therefore no finding, but a *doubt*, which every later report names.
/// See docs/internals/verification.md#rules-of-the-chart.
class ChartRules {
 public:
  /// The chart that a shard has for a ledger, as far as its journal has been read.
  using ChartOf = std::function<const ChartOfAccounts&(ShardId shard, std::string_view ledger)>;

  ChartRules(uint32_t shards, ChartOf chart_of, Findings& findings, TableCache& cache);

  /// The entry replaces the ledger's rules, whose chart had these paying patterns.
  void Replace(const Place& place, std::string_view ledger, const std::vector<std::string>& patterns);
  /// For an OpenAccount that created its account.
  void CheckAccount(const Place& place, const Command& command);
  /// For each committed transaction, in each of its shards.
  void CheckPayers(const Place& place, const Body& body, int64_t voted_at_us);
  /// Lists the doubts as left out. It flushes the cache.
  void Report(const std::function<bool(std::string_view ledger)>& is_reported);

 private:
  struct EarlierPayers {
    std::map<std::string, int64_t> until_us;  // by pattern
    void Write(ByteWriter& out) const;
    void Read(ByteReader& in);
  };
  struct Doubts {
    std::set<std::string> texts;
    void Write(ByteWriter& out) const;
    void Read(ByteReader& in);
  };

  /// The last time at which the shard's chart let the account pay refunds. 0: it never did.
  int64_t MayPayUntil(ShardId shard, std::string_view ledger, std::string_view account);
  void AddDoubt(std::string_view ledger, std::string text);

  uint32_t shards_;
  ChartOf chart_of_;
  Findings& findings_;
  StoredTable<EarlierPayers> earlier_payers_;  // by ledger and shard
  StoredTable<Doubts> doubts_;                 // by ledger
};

}  // namespace paxledger::audit
