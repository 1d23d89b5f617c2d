#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "audit/reconcile/worksheet.h"

namespace paxledger::audit {

/// The sum of the bank's lines on each day.
using BankDays = std::map<int64_t, WideAmount>;
WideAmount SumOfDays(const BankDays& days, int64_t first, int64_t last);

struct BankBalances {
  WideAmount initial{};  // before all lines
  WideAmount latest{};   // at the end of...
  int64_t latest_day = 0;
  std::vector<MoneyLine> gaps{};  // each is a change of the balance that no line accounts for
};

/// Follows the balance of one bank account through its statements. The result does not depend on the order in which they came.
/// `sheet` has the asset and the sign. nullopt: none of them has a balance.
std::optional<BankBalances> FollowBalances(const Worksheet& sheet,
                                           const std::vector<RegisteredStatement>& statements,
                                           const BankDays& days);

/// A line that the register makes itself. It has the same id for as long as `cause` and the amount stay the same.
MoneyLine MakeBalanceLine(RegisteredLine::Kind kind, std::string_view cause, const WideAmount& amount,
                          int64_t day);

}  // namespace paxledger::audit
