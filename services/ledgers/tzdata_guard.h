#pragma once

#include <cstdint>
#include <string>

#include "absl/status/statusor.h"
#include "ledger/rules.h"
#include "services/system_tables/system_table.h"

namespace paxledger {

/// The cluster remembers the newest tzdata from which it has made a calendar. A node with older tzdata must not recompute a calendar
/// whose offsets it disagrees with, because that would undo an update.
/// Threads: that of the client.
class TzdataGuard {
 public:
  enum class Mode : uint8_t { kRecord, kDryRun };

  TzdataGuard(NodeClient& node, SystemRows& rows);

  /// Call this before a ledger's calendar is replaced by `next`, which this node computed. `current` is null for a new ledger.
  /// Gives the reason why this node must not do that, or an empty string.
  /// Errors: those of `SystemTable`
  Task<absl::StatusOr<std::string>> FindObjection(const LedgerRules* current, const Calendar& next, Mode mode,
                                                  Deadline deadline);

 private:
  NodeClient& node_;
  SystemTable<std::string> newest_;
};

}  // namespace paxledger
