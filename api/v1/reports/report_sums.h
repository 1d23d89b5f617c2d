#pragma once

#include "absl/status/statusor.h"
#include "api/v1/common/context.h"
#include "api/v1/reports/financial_report.h"
#include "base/async/task.h"
#include "ledger/rules.h"

namespace paxledger {

/// Reads what a report is made of, all as of one moment. The caller has set the kind, the ledger and the days of `sums`.
/// Errors: kDeadlineExceeded, kUnavailable; kFailedPrecondition  an index is being built
Task<absl::StatusOr<ReportSums>> ReadReportSums(ApiContext& context, ReportSums sums, LedgerRules rules,
                                                Deadline deadline);

}  // namespace paxledger
