#pragma once

#include <map>
#include <optional>
#include <vector>

#include "ledger/payments/order_terms.h"
#include "ledger/payments/requests.h"
#include "ledger/payments/transaction_read.h"
#include "ledger/scaling.h"

/// Who pays an order with shares that is not declared, and what follows it (orders.md rule 3). Pure.
namespace paxledger {

/// The sources of one leg count as one party. Each account leads to another one of its party, except the one that represents it.
using Parties = std::map<LedgerKey, LedgerKey>;
LedgerKey PartyOf(const Parties& parties, LedgerKey account);
/// `legs` has the order's booked legs and its standby legs.
Parties PartiesOfSources(const OrderTerms& terms, const std::vector<FlowLeg>& legs);

struct SharePayers {
  Payers accounts;
  Parties parties;
};

/// The payers of an order with shares, from its stored request. A minimum fee can make a seller pay more than it receives, so the net
/// amounts do not tell. `order` has its standby legs. nullopt: it has no shares, or is declared.
std::optional<SharePayers> PayersOfShares(const Transaction& order);

/// It is a refund, a pending refund, or changes a pending refund.
bool ReturnsMoney(const Transaction& transaction);

/// Gives a transfer of a refund with `paid_by`, or of what follows that, the accounts that were replaced.
void RestoreReplacedAccounts(const Transaction& transaction, const Transfer& transfer, FlowLeg* leg);

/// Whether the payers of its order are needed to find the total of a capture, a refund or an undoing. They are not if one account pays
/// it, and each other account only receives or passes everything on.
bool NeedsPayersOfOrder(const TransferRead& follow_up);

/// The accounts whose net outflow in `legs` is what the order's payers pay or get back. `legs` are transfers of `follow_up`. In an asset in
/// which that is nothing, as in the refund of a fee alone, they are the net payers.
Payers PayersOfFollowUp(const Transaction& follow_up, const std::vector<FlowLeg>& legs,
                        const Payers& of_order);

}  // namespace paxledger
