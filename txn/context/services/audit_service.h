#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/clock.h"
#include "txn/context/requests.h"

namespace paxledger {

/// What auditors, backups and exports read of the replicas.
/// Threads: see LedgerService.
class AuditService {
 public:
  virtual ~AuditService() = default;

  /// A page as docs/internals/formats.md#audit-pages has it: about limits::kAuditPageBytesMax at most, and fewer entries than were asked for
  /// where the journal ends. The accounts of a page are of one index.
  /// Errors: kDataLoss    a row is damaged here
  ///         kUnavailable, kDeadlineExceeded
  virtual void ReadAuditPage(AuditPageRequest request, Deadline deadline, DoneOr<std::string> done) = 0;
  /// As the replica in this data centre has it. Only with a proof it waits for what others know already.
  /// Errors: kOutOfRange  the tree has fewer transfers than that
  ///         kUnavailable, kDeadlineExceeded
  virtual void ReadTree(TreeRequest request, Deadline deadline, DoneOr<TreeRead> done) = 0;
  /// Errors: kUnavailable, kDeadlineExceeded
  virtual void ListSegments(SegmentListQuestion question, Deadline deadline,
                            DoneOr<SegmentListAnswer> done) = 0;
  virtual void RepairSegment(SegmentRepairQuestion question, Deadline deadline,
                             DoneOr<SegmentRepairAnswer> done) = 0;
  /// `indexes`: per shard, an index whose digests are wanted; may be empty.
  virtual void Report(std::vector<LogIndex> indexes, Done<NodeReport> done) = 0;
  /// By shard, how the states of all its members compare now, wherever they are; who does not answer was compared at index 0.
  virtual void CompareReplicas(Deadline deadline, Done<std::vector<ShardComparison>> done) = 0;
};

}  // namespace paxledger
