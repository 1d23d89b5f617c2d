#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "txn/shard/journal/command_lookup.h"
#include "txn/shard/state/entry_row.h"
#include "warehouse/follower/source.h"

namespace paxledger::warehouse {

/// Reads one shard's journal in order, and says which command committed which transaction.
/// Errors: those of JournalSource; kDataLoss  the journal contradicts itself. After an error, discard the object.
class JournalCursor {
 public:
  /// The last entry that was read.
  struct Place {
    LogIndex index;
    std::string sha256;
    LogTime clock;
  };
  /// Valid during a visit. Its index and time are the cursor's.
  struct Entry {
    const Envelope& envelope;
    const std::vector<CommandView>&
        commands;  // by position; a Close stands for what is not a transaction command
    /// By position: the number in `row` of the transaction that the command made take effect.
    const std::vector<std::optional<uint32_t>>& commits;
    const EntryRow& row;
  };
  using Visitor = absl::FunctionRef<absl::Status(const Entry&)>;

  /// Borrows `source`. It keeps up to `recent_bytes` of entries, because a Finish needs the entry of its Prepare.
  JournalCursor(JournalSource& source, ShardId shard, Place after, size_t recent_bytes);

  /// Visits the entries of the next page.
  [[nodiscard]] absl::Status ReadPage(Visitor visit);
  /// The Execute or Prepare of a transaction of the entry that is being visited. Valid until the next lookup.
  [[nodiscard]] absl::StatusOr<const CommandView*> FindBody(const PostedTransaction& posted);
  [[nodiscard]] absl::StatusOr<const CommandView*> FindRules(LogIndex entry, uint32_t command) {
    return recent_.FindRules(entry, command);
  }
  /// The error for an entry that cannot be right. `what` continues "entry 7 of shard 2".
  absl::Status Contradiction(std::string_view what) const;

  /// Its `sha256` is right only between two pages.
  const Place& place() const { return place_; }
  /// The last entry that the node had when it sent the last page.
  LogIndex end() const { return end_; }

 private:
  absl::Status Visit(std::string_view value, std::string_view row_bytes, Visitor visit);
  bool IsCommitOf(const CommandView& command, const PostedTransaction& posted) const;

  JournalSource& source_;
  ShardId shard_;
  Place place_;
  LogIndex end_;
  CommandLookup recent_;
  std::vector<CommandView> commands_;
  std::vector<std::optional<uint32_t>> commits_;
};

}  // namespace paxledger::warehouse
