#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <list>
#include <map>
#include <optional>
#include <utility>

#include "absl/status/statusor.h"
#include "txn/shard/journal/decoded_entry.h"

namespace paxledger {

/// Finds a command in one shard's journal by the place that a row names. It keeps the entries that it got last, because neighbouring rows
/// often name the same one.
/// Errors: those of `read` and of DecodedEntry; kDataLoss  there is no such command at that place
class CommandLookup {
 public:
  using Read = std::function<absl::StatusOr<SharedBytes>(LogIndex)>;
  /// The newest entry is always kept.
  struct Capacity {
    size_t entries;
    size_t bytes;
  };

  explicit CommandLookup(Read read, Capacity capacity = {1, 0})
      : read_(std::move(read)), capacity_(capacity) {}

  // Each result is valid until the next call.
  /// An Execute or a Prepare.
  absl::StatusOr<const CommandView*> FindBody(LogIndex index, uint32_t position);
  absl::StatusOr<const CommandView*> FindRules(LogIndex index, uint32_t position);
  /// Adds an entry that the caller has got in another way.
  absl::StatusOr<const DecodedEntry*> Add(LogIndex index, absl::StatusOr<SharedBytes> read);

 private:
  absl::StatusOr<const CommandView*> Find(LogIndex index, uint32_t position, CommandKind first,
                                          CommandKind last);

  Read read_;
  Capacity capacity_;
  std::map<LogIndex, DecodedEntry> entries_;
  std::list<LogIndex> oldest_first_;
  size_t bytes_ = 0;
  CommandView command_;
  std::optional<std::pair<LogIndex, uint32_t>> decoded_at_;  // the place of `command_`
};

}  // namespace paxledger
