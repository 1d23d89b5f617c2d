#pragma once

#include <functional>
#include <map>
#include <set>
#include <utility>

#include "base/async/task.h"
#include "cluster/registrar.h"
#include "txn/context/audit_requests.h"
#include "txn/context/node_context.h"
#include "txn/context/node_report.h"

namespace paxledger {

/// Reads the archive's objects in rotation, remembers those that fail, and replaces them where this replica still has their history.
/// An object's name decides when it is due, so a restart does not begin the rotation again.
/// Threads: the event loop.
/// Source:  ADR 0054
class ArchiveScrubber {
 public:
  /// `period_s` gives the current value of archive.scrub_period_s.
  ArchiveScrubber(NodeContext& node, const Registrar& registrar, std::function<int64_t()> period_s);

  /// Call this periodically.
  void Look();
  void AddTo(ArchiveReport* report) const;

  // Of a hosted shard.
  Task<absl::StatusOr<SegmentListAnswer>> List(SegmentListQuestion question, Deadline deadline);
  Task<absl::StatusOr<SegmentRepairAnswer>> Repair(SegmentRepairQuestion question);

 private:
  using Place = std::pair<ShardId, LogIndex>;  // the last entry of a segment

  void AddDue(int64_t period_us);
  Task<void> CheckPending();
  /// Reads the object that the segment has now.
  Task<absl::Status> Verify(Place place);

  NodeContext& node_;
  const Registrar& registrar_;
  std::function<int64_t()> period_s_;
  std::set<Place> pending_;               // due, or not read successfully since
  std::map<Place, std::string> damaged_;  // with the errors
  int64_t looked_at_us_ = 0;              // by the wall clock
  bool running_ = false;
};

}  // namespace paxledger
