#pragma once

#include "api/client.h"
#include "ledger/transfer.h"

namespace paxledger {

/// The request that makes a transaction as the journal has it, so that the client's own is a replay of it. An expiry, which no client can ask for, becomes a void.
ClientRequest RequestOf(const Transaction& transaction);
/// The request that opens an account so.
ClientRequest RequestOf(const LedgerKey& key, const AccountSpec& spec);

}  // namespace paxledger
