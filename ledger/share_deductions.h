#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "ledger/account.h"
#include "ledger/share_rules.h"

/// Which leg each share is deducted from, and the amounts that follow from that (orders.md rule 13). See share_rules.cc.
namespace paxledger {

struct LegAccounts {
  LedgerKey debit;  // its id is empty if the leg has sources
  LedgerKey credit;
};

/// Of the `Transfer`s of a request.
std::vector<LegAccounts> AccountsOfLegs(const auto& legs) {
  std::vector<LegAccounts> accounts;
  accounts.reserve(legs.size());
  for (const auto& leg : legs)
    accounts.push_back({{leg.debit_ledger, leg.debit_account}, {leg.credit_ledger, leg.credit_account}});
  return accounts;
}

/// For each leg, the nearest leg in its chain of `of` that credits its debit account. nullopt: it has an amount, or is paid on top.
/// The VAT on a fee can so be deducted from the price, although it is a share of the fee.
using DeductedFrom = std::vector<std::optional<size_t>>;
/// `rules` may be empty. Time: quadratic in the length of the longest chain.
DeductedFrom FindDeductions(const ShareRules& rules, const std::vector<LegAccounts>& legs);

/// As in share_rules.h, where a share can be deducted only from its own `of`.
ShareAmounts ApplyShares(const std::vector<ShareInput>& legs, const DeductedFrom& from, ShareOptions options);
ShareAmounts ApplyShares(const std::vector<Amount>& amounts, const ShareRules& rules,
                         const DeductedFrom& from);

/// Of the `Transfer`s of a request that creates an order.
ShareAmounts AmountsOfNewOrder(const auto& legs, const ShareRules& rules) {
  std::vector<Amount> amounts;
  amounts.reserve(legs.size());
  for (const auto& leg : legs) amounts.push_back(leg.amount);
  return ApplyShares(amounts, rules, FindDeductions(rules, AccountsOfLegs(legs)));
}

}  // namespace paxledger
