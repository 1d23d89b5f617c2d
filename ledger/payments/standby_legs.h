#pragma once

#include "ledger/payments/requests.h"
#include "ledger/payments/transaction_read.h"

/// A leg or a source that paid nothing when its order was held has a standby leg, which is not in the stored transaction (orders.md rules
/// 10 and 13).
namespace paxledger {

/// Makes all standby legs follow the booked ones, in their order. Those that `read` had keep their rows.
void AddStandbyLegs(TransferRead* read);

/// Removes the standby legs that have never held or paid anything.
void DropUnusedStandbyLegs(TransferRead* read);

}  // namespace paxledger
