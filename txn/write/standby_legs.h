#pragma once

#include "txn/context/write_requests.h"

/// A source that paid nothing when its order was held has a standby leg, which is not in the stored transaction (orders.md rule 10).
namespace paxledger {

/// Makes all standby legs follow the booked ones, in their order. Those that `read` had keep their rows.
void AddStandbyLegs(TransferRead* read);

/// Removes the standby legs that have never held or paid anything.
void DropUnusedStandbyLegs(TransferRead* read);

}  // namespace paxledger
