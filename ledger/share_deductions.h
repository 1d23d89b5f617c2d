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

/// A share is deducted from the nearest legs in its chain of `of` that credit its debit account. The VAT on a fee can so be deducted from
/// the price, although it is a share of the fee. Legs that have a deducted share in common form a *pool*, which is named by its first leg.
struct DeductedFrom {
  std::vector<std::optional<size_t>>
      pool_of_share;                       // for each leg; nullopt: it has an amount, or is paid on top
  std::vector<std::vector<size_t>> pools;  // for each leg that names a pool, its legs, ascending

  const std::optional<size_t>& operator[](size_t share) const { return pool_of_share[share]; }
  /// The legs that a share is deducted from, or paid on top of.
  const std::vector<size_t>& BasesOf(size_t share, const ShareRule& rule) const {
    const std::optional<size_t>& pool = pool_of_share[share];
    return pool.has_value() ? pools[*pool] : rule.of;
  }
};
/// `rules` may be empty. Time: the number of shares times the length of all `of` lists, at worst.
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
