#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "audit/jobs/archive.h"
#include "audit/jobs/limits.h"
#include "audit/reconcile/worksheet.h"
#include "base/digest.h"

namespace paxledger::audit {

struct KeptJob {
  JobView job;     // without its result
  Digest request;  // that it was begun with
};

/// Reconciliations, and what people decided on their lines, in an archive, which it borrows. A decision is of the account, so it holds in
/// every reconciliation that has its lines.
/// Errors: the archive's
class KeptReconciliations {
 public:
  /// Whether later statements of the account go on from it.
  enum class Chain : uint8_t { kJoins, kAlone };

  explicit KeptReconciliations(Archive& archive) : archive_(archive) {}

  /// `sheet`: without decisions.
  [[nodiscard]] absl::Status Keep(const KeptJob& kept, std::string who, const Worksheet& sheet, Chain chain);
  [[nodiscard]] absl::StatusOr<KeptJob> Find(std::string_view id);
  /// The newest limits::kJobsKept.
  [[nodiscard]] absl::StatusOr<std::vector<JobView>> List();
  /// With the decisions.
  [[nodiscard]] absl::StatusOr<Worksheet> Load(std::string_view id);
  /// Names the one that `sheet` follows: of those that begin earlier, or end with its opening balance, the one that
  /// reaches furthest. So the same period again replaces the attempt before. It is a finding where that one is out of date.
  [[nodiscard]] absl::Status FindBefore(Worksheet* sheet);
  /// After matching, where a later period was reconciled already: see HoldAgainstNext.
  [[nodiscard]] absl::Status CheckNext(Worksheet* sheet);
  [[nodiscard]] absl::Status AddDecisions(Worksheet* sheet);
  /// All or none. They name their lines as the reconciliation `id` does.
  /// Errors: kInvalidArgument  one does not apply; kAborted  another was made meanwhile
  [[nodiscard]] absl::Status Decide(std::string_view id, std::vector<LineDecision> decisions);

 private:
  Archive& archive_;
  uint64_t decisions_seen_ = 0;  // the number of the newest, at the last AddDecisions
};

}  // namespace paxledger::audit
