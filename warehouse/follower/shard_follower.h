#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "absl/container/node_hash_map.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "ledger/rules.h"
#include "warehouse/follower/journal_cursor.h"
#include "warehouse/follower/open_votes.h"
#include "warehouse/follower/source.h"
#include "warehouse/windows/bookings.h"
#include "warehouse/windows/subtrees.h"
#include "warehouse/windows/window.h"

namespace paxledger::warehouse {

/// Reads one shard's journal, and keeps what belongs to the exported ledger until a window takes it.
/// Memory: the rows that wait, a few recent entries, and one AccountState for each account of the shard.
/// Errors: those of Source; kDataLoss  the journal contradicts itself. After an error, discard the object.
class ShardFollower {
 public:
  /// `until`: see Position. Borrows `source` and `origin`.
  ShardFollower(Source& source, const Origin& origin, const ShardPosition& position, LogTime until);

  /// Reads the accounts and rules that existed at the position. Call it first.
  [[nodiscard]] absl::Status Start();
  /// Reads the next page. Returns how much it added to the memory that waits for a window, in units of one ordinary transfer.
  [[nodiscard]] absl::StatusOr<size_t> ReadPage();

  /// The last page reached the end of the journal.
  bool is_at_end() const { return is_at_end_; }
  LogTime clock() const { return cursor_.place().clock; }
  /// Every row with this time or an earlier one was read.
  LogTime closed_until() const;
  /// The newest that were read.
  const LedgerRules& rules() const { return rules_.back().rules; }
  OpenVotes& open_votes() { return open_votes_; }
  /// The earliest time of a row that waits.
  std::optional<LogTime> FirstRowTime() const;

  /// Moves the rows up to the `until` of the window's position into the window. Returns the position after it.
  ShardPosition TakeRows(Window* window);

 private:
  /// A leaf of the shard's tree whose transfer has no row in this export.
  struct OtherLeaf {
    LogIndex entry;
    LogTime at;
    Subtree leaf;
  };
  struct Rules {
    LogIndex entry;
    uint32_t command = 0;
    LedgerRules rules;
  };

  absl::Status Apply(const JournalCursor::Entry& entry);
  absl::Status ApplyCommand(const CommandView& command, const EntryRow& row);
  void SetRules(const CommandView& command);
  /// For an OpenAccount or ChangeAccount that took effect.
  void KeepAnnotations(const CommandView& command);
  absl::Status ApplyTransaction(const EntryRow& row, uint32_t number, size_t* posting, uint64_t* leaf);
  absl::Status Locate(const CommandView& command, uint32_t number, VotePosition vote, Booking* booking);
  absl::Status AddOriginals(Booking* booking);
  void Keep(Booking booking);
  void TakeLeaves(Window* window);
  void MoveResume();

  /// The last entry that was read.
  LogIndex read() const { return cursor_.place().index; }
  bool IsHere(std::string_view ledger, std::string_view account) const;
  bool Touches(const TransactionView& body) const;
  bool IsExported(LogIndex entry, LogTime at) const { return entry <= position_.through && at <= until_; }
  AccountState* FindAccount(std::string_view ledger, std::string_view id);
  AccountState& AddAccount(std::string_view ledger, std::string_view id, std::string_view asset,
                           Side normal_side);
  void AddOpening(std::string_view id, const AccountSpec& spec, LogTime at, LogIndex body_at);

  Source& source_;
  const Origin& origin_;
  ShardPosition position_;  // of the last window
  LogTime until_;           // likewise

  JournalCursor cursor_;
  std::deque<LogTime> clocks_;  // after each entry from `position_.resume` on
  bool is_at_end_ = false;
  size_t added_ = 0;

  std::string key_;

  std::set<std::string, std::less<>> assets_;
  absl::node_hash_map<std::string, AccountState> accounts_;  // by ledger key
  std::deque<Rules> rules_{1};                               // since `position_.resume`, oldest first
  OpenVotes open_votes_;
  std::vector<Booking> bookings_;
  std::vector<AccountChange> changes_;
  std::vector<AnnotationChange> annotations_;
  std::vector<OtherLeaf> other_leaves_;
};

}  // namespace paxledger::warehouse
