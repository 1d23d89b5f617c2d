#pragma once

#include "ledger/calendar.h"
#include "txn/shard/state/shard_values.h"

namespace paxledger {

/// When a plan for these business days is tried (corrections.md rule 7). It has not been tried yet, and does not record its days.
PlanTries PlanTimes(const Calendar& calendar, PlanTries::Days days);

/// `plan` under the calendar `now`, with its days recorded. `before` is the calendar that its times were computed from; it gives the days
/// of a plan from before level 7.
PlanTries Rescheduled(const PlanTries& plan, const Calendar& before, const Calendar& now);

}  // namespace paxledger
