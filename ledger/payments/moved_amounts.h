#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "ledger/payments/requests.h"
#include "ledger/payments/share_payers.h"
#include "ledger/payments/transaction_read.h"
#include "ledger/scaling.h"

/// The amounts that approval rules are compared with, and that bind an approved request (orders.md rule 12).
namespace paxledger {

enum class Netting : uint8_t {
  kTogether,  // the legs are posted at once
  kByLeg,     // later requests can act on any choice of them
  kNone,      // other legs, which are not counted, can lead money away between them
};

/// `owner` is the ledger of the transaction, and counts all legs. Another ledger counts the legs that touch its accounts.
MovedAmounts AmountsMovedBy(const std::vector<FlowLeg>& legs, std::string_view owner, Netting netting);

/// Of transfers that follow up `order` or its captures, and that state their amounts. `net` is the total that the follow-up shows.
/// `max` also covers what other accounts pay each other, and what the accounts in `paid_by` pay. The last argument has the payers of the order with shares that `order` is or follows.
MovedAmounts AmountsMovedBy(const Transaction& follow_up, const TransferRead& order,
                            const std::optional<SharePayers>& payers_of_shares);

/// Sets the amounts that a body without a derivation leaves to the shards. False: they would decline it.
bool SetOpenAmounts(const TransferRead& target, Transaction* body);

/// Sets what `preview` says about the payment that `order` began.
void DescribePayment(const TransferRead& order, FollowUpPreview* preview);

bool IsWithin(const MovedAmounts& amounts, const MovedAmounts& ceiling);

}  // namespace paxledger
