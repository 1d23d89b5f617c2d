#pragma once

#include <optional>
#include <string>
#include <vector>

#include "ledger/payments/share_payers.h"
#include "ledger/scaling.h"
#include "txn/context/write_requests.h"

/// What a response says of a transaction as a whole. Each function adds members to the transaction's JSON object.
namespace paxledger {

/// The reference, code and metadata that all of its legs share, the transaction that it acts on, and its totals if they were read.
void AddOrderFields(std::string* object, const TransferRead& record);
/// A summary of each capture, void, adjustment and refund. `inherited`: see TotalsOfRelated.
void AddRelated(std::string* object, const TransferRead& order, const std::vector<TransferRead>& related,
                const std::optional<SharePayers>& inherited);

}  // namespace paxledger
