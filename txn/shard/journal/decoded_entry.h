#pragma once

#include <algorithm>
#include <cstdint>
#include <string_view>
#include <utility>

#include "absl/functional/function_ref.h"
#include "absl/status/statusor.h"
#include "base/bytes.h"
#include "base/strong_id.h"
#include "replication/core/envelope.h"
#include "replication/core/message.h"
#include "txn/shard/command_view.h"

namespace paxledger {

/// The time of an entry that follows one at `previous` (transactions.md rule 9). `not_before_us` is the largest of its commands.
inline LogTime EntryTime(const Envelope& entry, LogTime previous, int64_t not_before_us) {
  return LogTime{std::max({std::min(entry.stamp_us, kLogTimeMaxUs), previous.value + 1, not_before_us})};
}

/// False if the entry has no transaction command at `position`. Shards ignore a command that cannot be decoded, so every reader must.
[[nodiscard]] inline bool ReadCommand(const Envelope& entry, uint32_t position, CommandView* command) {
  command->position = position;
  return position < entry.commands.size() && entry.commands[position].machine == MachineId::kTxn &&
         command->Decode(entry.commands[position].bytes);
}

/// A journal entry of a format level that this release knows (ADR 0052).
/// Errors: kDataLoss            the bytes are not an entry
///         kFailedPrecondition  a newer release wrote it; see `CheckFormatLevel`
class DecodedEntry {
 public:
  DecodedEntry() = default;
  /// Points into `value`.
  [[nodiscard]] static absl::StatusOr<DecodedEntry> View(std::string_view value);
  /// Keeps the result of a read, or passes its error on.
  [[nodiscard]] static absl::StatusOr<DecodedEntry> Own(absl::StatusOr<SharedBytes> read);

  const Envelope& envelope() const { return envelope_; }
  /// Null for a view.
  const SharedBytes& bytes() const { return bytes_; }
  /// The number of positions, including those of other state machines.
  uint32_t size() const { return static_cast<uint32_t>(envelope_.commands.size()); }
  [[nodiscard]] bool Read(uint32_t position, CommandView* command) const {
    return ReadCommand(envelope_, position, command);
  }

  using Visitor = absl::FunctionRef<void(const CommandView&)>;
  /// Visits the transaction commands in order. Returns the time of the entry if it follows one at `previous`.
  LogTime ForEachCommand(Visitor visit, LogTime previous = {}) const;
  /// The same without any check, only for copying: a backup must go on when the cluster is upgraded first. At an unknown level, it may miss
  /// commands, and the time may be too early.
  static LogTime SkimAnyLevel(std::string_view value, Visitor visit, LogTime previous);

 private:
  explicit DecodedEntry(Envelope envelope) : envelope_(std::move(envelope)) {}

  SharedBytes bytes_;
  Envelope envelope_;
};

}  // namespace paxledger
