#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "base/strong_id.h"
#include "replication/store/engine.h"

namespace paxledger {

/// The entries of a shard that have events of each ledger, so that a feed skips those of other ledgers. It is derived from the journal, and
/// is in no digest.
/// Owns:    its rows in kState, which a checkpoint writes. Borrows the engine.
/// Threads: the event loop.
/// Format:  docs/internals/formats.md#shard-state
class EventEntries {
 public:
  EventEntries(ShardId shard, Engine& engine);

  /// Starts to record after `applied`, if it has not.
  void Start(LogIndex applied);
  bool is_started() const { return first_ != LogIndex{}; }
  void Note(const std::string& ledger, LogIndex index);
  /// The first entry from `from` on that may have an event of the ledger. nullopt: there is none.
  std::optional<LogIndex> Find(const std::string& ledger, LogIndex from) const;

  void AppendRows(EngineBatch* batch);
  void RowsWritten() { writing_.clear(); }
  /// Errors: kDataLoss  a row is damaged
  [[nodiscard]] absl::Status Recover();

 private:
  using ByLedger = std::map<std::string, std::vector<LogIndex>>;
  std::string RowKey(const std::string& ledger, LogIndex last) const;

  std::string prefix_;  // also the key of the row that has `first_`
  Engine& engine_;
  LogIndex first_;  // that is recorded
  bool is_first_written_ = false;
  ByLedger recent_;
  ByLedger writing_;
};

}  // namespace paxledger
