#pragma once

#include <optional>
#include <vector>

#include "ledger/payments/requests.h"
#include "ledger/payments/transaction_read.h"
#include "ledger/scaling.h"

/// Who pays an order with shares, and what follows it (orders.md rule 3). Pure.
namespace paxledger {

/// The payers of an order with shares, from its stored request. A minimum fee can make a seller pay more than it receives, so the net
/// amounts do not tell. `order` has its standby legs. nullopt: it has no shares.
std::optional<Payers> PayersOfShares(const Transaction& order);

/// Gives a transfer that another account pays, or paid, the account that was replaced.
void RestoreReplacedAccount(const Transaction& transaction, const Transfer& transfer, FlowLeg* leg);

/// Whether the payers of its order are needed to find the total of a capture, a refund or an undoing. They are not if one account pays
/// it, and each other account only receives or passes everything on.
bool NeedsPayersOfOrder(const TransferRead& follow_up);

/// The accounts whose net outflow in `legs` is what the order's payers pay or get back. `legs` are transfers of `follow_up`. In an asset in
/// which that is nothing, as in the refund of a fee alone, they are the net payers.
Payers PayersOfFollowUp(const Transaction& follow_up, const std::vector<FlowLeg>& legs,
                        const Payers& of_order);

}  // namespace paxledger
