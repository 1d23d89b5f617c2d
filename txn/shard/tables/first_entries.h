#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "base/strong_id.h"
#include "replication/store/engine.h"

namespace paxledger {

struct CommandView;

/// An entry of a shard's journal, and its time.
struct JournalPosition {
  LogIndex index;
  LogTime clock;
};

/// Where the history of each ledger begins on a shard, so that its indexes and its event feed need not read that of others.
/// It also records which `together` ledgers have been part of a transaction across shards.
/// It is derived from the journal, and is in no digest.
/// Owns:    its rows in kState, which a checkpoint writes.
/// Format:  docs/internals/formats.md#shard-state
class FirstEntries {
 public:
  explicit FirstEntries(ShardId shard) : shard_(shard) {}

  /// Starts to record, if it has not. The entries up to `applied` are left to `NoteOlder`.
  void Start(LogIndex applied);
  /// The entry after `previous` names the ledger.
  void Note(std::string_view ledger, JournalPosition previous) {
    if (is_started_ && ledger != last_) Add(ledger, previous);
  }
  /// No entry up to the result concerns the ledger. `applied` is the shard's position.
  JournalPosition Before(std::string_view ledger, JournalPosition applied);

  /// Call this for every Prepare, also for those of the entries that are left to `NoteOlder`.
  void NotePrepare(const CommandView& prepare);
  /// False only if no Prepare in the shard's journal names the `together` ledger.
  bool MayHavePrepareOf(std::string_view ledger) const;

  /// The last entry whose ledgers are not known; 0: there is none.
  LogIndex unknown_until() const { return unknown_until_; }
  /// A caller of `Before` had to start at the first entry, because of those.
  bool is_wanted() const { return is_wanted_; }
  /// The ledgers that the entry at `unknown_until` names.
  void NoteOlder(const std::set<std::string_view>& ledgers);

  void AppendRows(EngineBatch* batch);
  /// Errors: kDataLoss  a row is damaged
  [[nodiscard]] absl::Status Recover(Engine& engine);

 private:
  void Add(std::string_view ledger, JournalPosition previous);
  void AddPrepare(std::string_view ledger);

  ShardId shard_;
  bool is_started_ = false;
  bool is_wanted_ = false;
  LogIndex unknown_until_;
  std::map<std::string, JournalPosition, std::less<>> before_;
  std::set<std::string, std::less<>> with_prepare_;
  std::vector<std::string> unwritten_prepares_;
  std::string_view last_;                                  // a key of `before_`
  std::map<std::string_view, JournalPosition> unwritten_;  // the row without a ledger has `unknown_until_`
};

}  // namespace paxledger
