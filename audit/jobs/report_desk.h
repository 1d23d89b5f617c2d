#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "audit/jobs/jobs.h"
#include "audit/report/report.h"
#include "audit/report/store.h"
#include "base/async/work_thread.h"
#include "base/clock.h"
#include "txn/context/services/audit_service.h"

namespace paxledger::audit {

/// Of the file system that `folder` is on.
uint64_t FreeBytes(const std::string& folder);

/// What audits leave free on the disk that the books are on: one begins where three times the node's reserve is free, and ends
/// below twice as much.
struct AuditRoom {
  uint64_t min_free_bytes = 0;  // the reserve, below which the node writes nothing
  std::function<uint64_t(const std::string& folder)> measure = FreeBytes;
};

/// Audits the node's books when it is asked to, and keeps the reports.
/// Owns:    its folder, and a thread that reads it. Borrows service, clock and signer.
/// Threads: that of the jobs for `Run`; the rest any.
class ReportDesk {
 public:
  /// Reports go to `folder`/reports, and what the next audit builds on goes to `folder`/state.
  ReportDesk(AuditService& service, Clock& clock, std::string folder, const Signer* signer,
             AuditRoom room = {});

  /// Whether an audit may begin. To be asked on the thread of `disk`.
  /// Errors: kResourceExhausted  the disk has too little room
  [[nodiscard]] absl::Status FindRoom() const { return FindRoom(3); }
  enum class Replay : uint8_t { kNewEntries, kAllEntries };
  /// The job: an audit. It results in `{"report":ID}`. With a `ledger`, the report shows only that one.
  absl::StatusOr<Documents> Run(JobRun& run, const std::string& ordered_by, const std::string& ledger = "",
                                Replay replay = Replay::kNewEntries);
  /// To be read on the thread of `disk`.
  const ReportStore& reports() const { return reports_; }
  /// Each ledger has a store of its own, so that its reports push out no others. Likewise to be read on that thread.
  ReportStore ReportsOf(const std::string& ledger) const;
  WorkThread& disk() { return disk_; }

 private:
  /// Returns the id of the report.
  absl::StatusOr<std::string> Audit(JobRun& run, const std::string& ordered_by, const std::string& ledger);
  void RemoveState() const;
  absl::Status FindRoom(uint64_t reserves) const;
  absl::Status CompareReplicas(JobRun& run, AuditReport* report);

  AuditService& service_;
  Clock& clock_;
  const std::string folder_;
  const Signer* signer_;
  const AuditRoom room_;
  ReportStore reports_;
  WorkThread disk_;
};

}  // namespace paxledger::audit
