#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "audit/reconcile/matching.h"
#include "audit/reconcile/settings.h"

/// The matching rules of an account's settings.
namespace paxledger::audit {

/// The fields that the rules read from `RegisteredLine::fields` of a transfer, sorted.
std::vector<std::string> TransferFieldsOf(const StoredRules& rules);

/// The days within which the rules that select this transfer expect its line. nullopt: none of them names days.
std::optional<DayRange> ExpectedDays(const StoredRules& rules, const MoneyLine& transfer);

/// Applies the rules in their order. A group that lacks the transfer of its fee is only proposed, and has a `fee_account`.
/// Time: O(n log n) for each rule and each day of its window.
void ApplyStoredRules(const StoredRules& rules, OpenLines& open);

/// The id of the transfer that books the fee of a group. It depends only on the account and the lines, so the fee is booked once.
/// After a decline, the next id is this one with a dot and the number of declines.
std::string FeeTransferId(std::string_view account, const std::vector<MoneyLine>& there,
                          const std::vector<size_t>& lines);

}  // namespace paxledger::audit
