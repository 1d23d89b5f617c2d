#pragma once

#include <boost/json.hpp>
#include <string>

#include "clients/cpp/client.h"
#include "ops/ledgerctl/payments/transfer_writes.h"

namespace paxledger {

/// Says which account caused a decline whose problem document names none. For most codes the server records the account only in ledgers that
/// index their declines, so this works it out from the code and the request, with a few reads where those are not enough.
/// The result is empty if the decline is not about an account, or if a read that it needs fails.
std::string ExplainDeclinedAccount(Client& client, const std::string& ledger, const TransferWrite& write,
                                   const boost::json::object& problem);

}  // namespace paxledger
