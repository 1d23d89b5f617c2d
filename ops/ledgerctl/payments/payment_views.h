#pragma once

#include <boost/json/object.hpp>
#include <string>
#include <string_view>

/// Transfers and transactions as text. Fields that an older node lacks, or that the key may not read, are left out.
namespace paxledger {

/// The `author` or `approved_by` of a record, as "ann with till-key". Empty if it has none.
std::string AuthorInWords(const boost::json::object& item, std::string_view field);

void PrintTransfer(const boost::json::object& transfer);
/// `ledger`: the one that was asked.
void PrintTransaction(const boost::json::object& transaction, const std::string& ledger);

}  // namespace paxledger
