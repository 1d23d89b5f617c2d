#pragma once

#include <optional>

#include "api/v1/common/handlers.h"
#include "ledger/rules.h"

namespace paxledger {

/// Call this before a ledger's calendar is replaced by `next`, which this node computed. `current` is null for a new ledger.
///
/// The cluster remembers the newest tzdata from which it has made a calendar. A node with older tzdata must not recompute a calendar
/// whose offsets it disagrees with, because that would undo an update.
///
/// Returns the response that rejects the request, or nullopt if the request may continue.
Task<std::optional<HttpResponse>> RejectOldTzdata(ApiContext& context, const Call& call,
                                                  const LedgerRules* current, const Calendar& next);

}  // namespace paxledger
