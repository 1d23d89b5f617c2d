#pragma once

#include <string>

#include "absl/status/statusor.h"
#include "api/v1/common/context.h"
#include "base/async/task.h"
#include "ledger/calendar.h"
#include "ledger/chart.h"
#include "txn/shard/tables/class_totals.h"

namespace paxledger {

/// Selects closing entries: the ledger's own transfers with the chart's closing code, and their captures and refunds (accounting.md rule 13).
struct ClosingQuery {
  std::string ledger;
  Chart chart;
  Calendar calendar;
  LogTime at;  // they were committed by this time
  Date from;   // and booked on these business days
  Date through;
  Date concerns_through = kDateMax;  // and they belong to this day or an earlier one
};

/// Their posted debits and credits, by class and asset.
/// Time: linear in the number of closing entries that the ledger has ever had.
/// Errors: kDeadlineExceeded, kUnavailable; kFailedPrecondition  the search index is being built
Task<absl::StatusOr<GroupSums>> SumClosingEntries(ApiContext& context, ClosingQuery query, Deadline deadline);

}  // namespace paxledger
