#pragma once

#include <string>
#include <string_view>

#include "api/http/wire/message.h"
#include "txn/context/balance_requests.h"

/// Charts of accounts and sums over groups, as JSON.
namespace paxledger {

/// A modular difference as decimal digits, with a minus sign if it is negative.
std::string SignedText(const WideAmount& difference);

void AppendChart(std::string* out, std::string_view ledger, const ChartVersion& chart);
/// `request.accounts` gives the order of the accounts. `next_cursor`: empty if there is no more.
HttpResponse RenderGroupBalances(std::string_view ledger, const BalancesRequest& request,
                                 const BalancesPage& page, std::string_view next_cursor);
HttpResponse RenderUncleared(const UnclearedPage& page, std::string_view next_cursor);

}  // namespace paxledger
