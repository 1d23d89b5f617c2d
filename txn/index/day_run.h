#pragma once

#include <string>

#include "absl/status/status.h"
#include "replication/store/engine.h"
#include "txn/index/day_tail.h"
#include "txn/index/index_head.h"

namespace paxledger {

/// Appends the changes that add `tail` to the stored rows of a day index.
/// Errors: kDataLoss  a stored row is damaged
[[nodiscard]] absl::Status AppendDayRun(EngineReader& rows, const std::string& prefix, const IndexHead& head,
                                        const DayTail& tail, EngineBatch* batch);

}  // namespace paxledger
