#pragma once

#include <boost/json/object.hpp>
#include <string>

/// Transfers and transactions as text. Fields that an older node lacks, or that the key may not read, are left out.
namespace paxledger {

void PrintTransfer(const boost::json::object& transfer);
/// `ledger`: the one that was asked.
void PrintTransaction(const boost::json::object& transaction, const std::string& ledger);

}  // namespace paxledger
