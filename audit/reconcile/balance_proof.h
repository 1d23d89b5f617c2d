#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "audit/reconcile/worksheet.h"

namespace paxledger::audit {

/// Credits less debits, in the asset's major units and with the sign that the statement uses.
std::string BalanceText(const Worksheet& sheet, const WideAmount& amount);
/// The reverse. nullopt: there is no such balance.
std::optional<WideAmount> ParseBalance(const Worksheet& sheet, std::string_view text);

/// The ledger's side less the bank's.
WideAmount DifferenceOf(const Worksheet& sheet, const LineGroup& group);
void AddSettled(const Worksheet& sheet, const LineGroup& group, SettledTotals* totals);

struct ProofTerm {
  WideAmount amount;
  std::string_view name;  // in JSON
  std::string_view label;
};

/// The first term is the bank's balance. All terms add up to the last, which is the ledger's balance.
std::vector<ProofTerm> ProveBalance(const Worksheet& sheet);
WideAmount UnexplainedDifference(const Worksheet& sheet);

/// A message for each missing statement that is open, and for an unexplained difference.
std::vector<std::string> BalanceFindings(const Worksheet& sheet);

}  // namespace paxledger::audit
