#pragma once

#include <string>
#include <vector>

#include "clients/cpp/client.h"
#include "ledger/account.h"
#include "ledger/transfer.h"

/// The requests that ask for what a journal has recorded. Ledgers are named as clients call them. Sealed text is left out: only an endpoint seals.
namespace paxledger::backup {

std::string LedgerPath(std::string_view ledger);
/// The id of the transaction of which this one refunds several transfers; empty: it is no such refund.
std::string RefundedAsOne(const Transaction& transaction);
/// `original`: the ids of all transfers of what it refunds as one. No client can ask for an expiry: that is a void, under an id of the server's.
ClientRequest RequestOf(const Transaction& transaction, const std::vector<std::string>& original);
ClientRequest RequestOf(const LedgerKey& key, const AccountSpec& spec);

}  // namespace paxledger::backup
