#pragma once

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "base/wide_amount.h"
#include "ledger/account.h"

/// The total of a transaction, and parts of it (orders.md rule 3).
namespace paxledger {

struct FlowLeg {
  LedgerKey debit;
  LedgerKey credit;
  std::string asset;
  Amount amount = 0;
};

/// What the net payers pay in `asset`. Money that only passes through an account counts once.
WideAmount TotalOf(const std::vector<FlowLeg>& legs, std::string_view asset);

/// The amount of each leg, scaled by `part / whole`. Each leg, each account's net and each asset's total is its exact share, rounded up or
/// down. The result depends only on the arguments.
/// Returns nullopt if `whole` is 0, or if a total or a result exceeds kTransferAmountMax.
/// Time: quadratic in the number of legs at worst.
std::optional<std::vector<Amount>> ScaleLegs(const std::vector<FlowLeg>& legs, Amount part, Amount whole);

/// The accounts that pay more than they receive.
using Payers = std::set<LedgerKey>;
Payers PayersOf(const std::vector<FlowLeg>& legs);

/// What `payers` pay together in `asset`, less what they receive. It can be negative, and it adds up over the parts of an order.
WideAmount NetOutflow(const std::vector<FlowLeg>& legs, std::string_view asset, const Payers& payers);

/// As above, with the net outflow of `payers` as the total, or 0 if that is negative. A part of an order can have other net payers than
/// the order has.
WideAmount TotalOf(const std::vector<FlowLeg>& legs, std::string_view asset, const Payers& payers);
std::optional<std::vector<Amount>> ScaleLegs(const std::vector<FlowLeg>& legs, Amount part, Amount whole,
                                             const Payers& payers);

/// The highest total that any choice of these legs has. They are all in one asset. If money passes through more than ten accounts, the
/// result is only an upper bound.
WideAmount HighestTotalOf(const std::vector<FlowLeg>& legs);

/// `sum`, or kTransferAmountMax if that is less.
inline Amount CappedAmount(const WideAmount& sum) {
  return std::min(sum, WideAmount(kTransferAmountMax)).low;
}

}  // namespace paxledger
