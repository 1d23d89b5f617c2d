#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "audit/fold/auditor.h"
#include "audit/jobs/jobs.h"
#include "base/clock.h"
#include "txn/context/services/audit_service.h"

namespace paxledger::audit {

/// The pages of the node that an audit runs on. Beside payments they are short, with rests between them.
/// Threads: the job's.
class NodePages : public PageSource {
 public:
  NodePages(AuditService& service, Clock& clock, JobRun& run) : service_(service), clock_(clock), run_(run) {}
  std::vector<absl::StatusOr<std::string>> Read(const std::vector<PageWish>& wishes) override;
  void Pause() override;

 private:
  absl::StatusOr<std::string> ReadOne(const PageWish& wish);
  /// False: it did not rest.
  bool GiveWay(const PageWish& wish);

  AuditService& service_;
  Clock& clock_;
  JobRun& run_;
  const int64_t began_us_ = clock_.MonotonicMicros();
  int64_t rested_us_ = began_us_;        // when last
  bool folds_ = false;                   // it is past the first pages of the journal
  std::optional<int64_t> rests_end_us_;  // known once the journal of its beginning is read
};

}  // namespace paxledger::audit
