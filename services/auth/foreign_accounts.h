#pragma once

#include <algorithm>
#include <string>

#include "ledger/transfer.h"
#include "services/auth/principal.h"

namespace paxledger {

/// Whether the permit covers every other ledger in which the transaction has an account.
inline bool CoversAccountsOf(const Permit& permit, const Transaction& transaction) {
  const auto covers = [&](const std::string& ledger) { return ledger.empty() || permit.Covers(ledger); };
  return std::ranges::all_of(transaction.transfers, [&](const Transfer& transfer) {
    return covers(transfer.debit_ledger) && covers(transfer.credit_ledger);
  });
}

}  // namespace paxledger
