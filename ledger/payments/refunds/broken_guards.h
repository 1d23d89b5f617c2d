#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "ledger/payments/transaction_read.h"

/// Finds the requests that an earlier release booked although they break a guard of orders.md rule 15. Pure.
namespace paxledger {

enum class BrokenGuard : uint8_t { kNone, kAmount, kOrderLimit, kPaidBy, kKeep };
/// As the API shows it. Empty for kNone.
std::string_view NameOfBrokenGuard(BrokenGuard guard);

/// For each of the transactions that follow `order`, in commit order, the first guard that it breaks.
/// All are kNone unless `order` began a payment.
std::vector<BrokenGuard> FindBrokenGuards(TransferRead order, const std::vector<TransferRead>& related);

}  // namespace paxledger
