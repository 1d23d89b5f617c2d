#pragma once

#include <boost/json/object.hpp>
#include <string>

/// Text for an approval, the `approval` of an event, or the `approval_needed` of a dry run.
namespace paxledger {

/// The server states amounts in minor units, as in "it refunds 5000 of USD/2". This gives "it refunds 50.00 USD".
std::string ReasonInWords(const boost::json::object& approval);
/// As in "50.00 USD, 3.00 EUR in ledger shop". Empty if the approval has no `amounts`.
std::string AmountsInWords(const boost::json::object& approval);
/// Prints a line if `result`, of a dry run, says that the request would wait for approval.
void SayIfApprovalNeeded(const boost::json::object& result);

}  // namespace paxledger
