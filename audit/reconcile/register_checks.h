#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "audit/reconcile/balance_chains.h"
#include "audit/reconcile/worksheet.h"

/// The checks of docs/reference/reconciliation.md#checks, for all files of a register.
namespace paxledger::audit {

struct FailedCheck {
  MoneyLine line;  // has the same id for as long as the failure is the same
  bool is_only_strict = false;
};

struct RegisterChecks {
  std::vector<FailedCheck> failed{};  // apart from gaps and the unexplained difference, which have an amount
  std::vector<files::CheckResult> possible{};
  int64_t covered_through = 0;
};

RegisterChecks CheckRegister(const Worksheet& sheet, const std::vector<BalanceChain>& chains);

/// The result of each check, with the decisions that `sheet` has.
std::vector<files::CheckResult> ChecksOf(const Worksheet& sheet);

/// A message for each open line of the register's own, and for an unexplained difference. `id` is that of the reconciliation.
std::vector<std::string> OpenFindings(const Worksheet& sheet, std::string_view id);

/// Whether the line is of a bank account whose check is still open.
bool IsOfDoubtedAccount(const Worksheet& sheet, const MoneyLine& line);

}  // namespace paxledger::audit
