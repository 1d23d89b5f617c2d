#pragma once

#include "ledger/chart.h"
#include "txn/context/write_requests.h"

namespace paxledger {

/// Whether the chart forbids the new account. If so, `result` gets the reason (accounting.md rules 1 and 11).
bool RejectByChart(const Chart& chart, const OpenAccountRequest& request, OpenAccountResult* result);

}  // namespace paxledger
