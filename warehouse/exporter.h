#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "absl/time/time.h"
#include "ledger/calendar.h"
#include "warehouse/destinations/destination.h"
#include "warehouse/follower/source.h"
#include "warehouse/windows/window.h"

namespace paxledger::warehouse {

class ShardFollower;

struct ExportOptions {
  size_t window_size = 0;  // about so many transfers end a window
  std::function<void(const Window&)> on_written;
  /// Waits. False: the export has to stop.
  std::function<bool(absl::Duration)> pause;
};

/// Follows a ledger from the position in a destination (docs/internals/adr/0048-warehouse-export-reads-the-journal.md). A window has all rows
/// of a span of time within one day, from all shards, so it has each transaction completely or not at all.
/// After an error, discard the object: a new one continues from the destination's position.
/// Errors: those of Source and Destination
///         kAborted             the cluster was restored meanwhile
///         kCancelled           `pause` said to stop
///         kFailedPrecondition  the destination has an export of other data
class Exporter {
 public:
  Exporter(Source& source, Destination& destination, ExportOptions options);
  ~Exporter();

  /// Reads the position. If the cluster was restored since, undoes the windows that it no longer has.
  [[nodiscard]] absl::Status Start();
  enum class Look : uint8_t {
    kNo,
    kFirst,  // does nothing if the node that responds has nothing new, even if that node is behind
  };
  /// Exports everything that was acknowledged before the call.
  [[nodiscard]] absl::Status CatchUp(Look look);

  const WindowHead& last() const { return window_.head; }

 private:
  Position FirstPosition() const;
  absl::Status CheckDestination(const Position& position) const;
  /// Whether the cluster's journals have all that `position` was made from.
  absl::StatusOr<bool> IsInJournals(const Position& position);
  absl::Status UndoAfterRestore();
  absl::Status CheckOrigin();
  /// Null if the export has the ledger's calendar, or the ledger never had rules.
  const Calendar* NewCalendar() const;
  absl::StatusOr<bool> IsIdle();
  absl::Status Advance(ShardFollower& shard, LogTime moment, absl::Duration* waited);
  absl::Status WriteWindows(LogTime until);
  absl::Status WriteWindow(LogTime until, Date day);

  Source& source_;
  Destination& destination_;
  ExportOptions options_;
  Origin origin_;
  Window window_;  // between two windows, the last one
  std::vector<std::unique_ptr<ShardFollower>> shards_;
  size_t added_ = 0;  // since the last window
};

}  // namespace paxledger::warehouse
