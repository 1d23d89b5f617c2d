#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "replication/store/engine.h"
#include "txn/shard/journal/decoded_entry.h"
#include "txn/shard/state/entry_row.h"

namespace paxledger {

/// What became of a command.
struct CommandOutcome {
  enum class Kind : uint8_t { kUnknown, kNoEffect, kInDoubt, kCommitted, kDeclined };
  Amount amount = 0;  // that the transaction's only transfer moved or held; 0: as its body says
  LogTime at{};       // of the commit, or when the account was opened
  Kind kind = Kind::kUnknown;
  bool is_listed = false;  // by a row of the slice
};

/// Consecutive entries of a shard's journal with their rows, and the earlier entries that they refer to.
/// Threads: the event loop and the worker, in turn.
class JournalSlice {
 public:
  /// About this much is read at a time.
  static constexpr size_t kBytesMax = 1 << 20;

  struct Entry {
    // The event loop gives what is not on the local disk.
    SharedBytes bytes;
    std::optional<std::string> row_bytes;

    DecodedEntry decoded;
    EntryRow row;
    std::vector<CommandOutcome> outcomes;  // by command
    int64_t not_before_us = 0;             // of the commands that no row lists
  };

  JournalSlice(ShardId shard, LogIndex first) : shard_(shard), first_(first), end_(first) {}

  LogIndex first() const { return first_; }
  LogIndex end() const { return end_; }
  Entry& Append();
  /// Adds an earlier entry, without its row.
  void Refer(LogIndex index);
  Entry& at(LogIndex index) { return entries_.at(index); }

  /// Reads and decodes the entries, and drops those beyond `kBytesMax`. While some are `missing`, give their bytes and call it again.
  /// Errors: kDataLoss
  [[nodiscard]] absl::Status Load(Engine& journal, EngineReader& rows);
  std::set<LogIndex>& missing() { return missing_; }

 private:
  absl::Status ReadRow(EngineReader& rows, LogIndex index, Entry* entry);
  absl::Status NoteOutcomes(const EntryRow& row);

  ShardId shard_;
  LogIndex first_;
  LogIndex end_;
  std::map<LogIndex, Entry> entries_;
  std::set<LogIndex> missing_;
  bool is_read_ = false;
};

}  // namespace paxledger
