#pragma once

#include <optional>

#include "api/v1/common/handlers.h"
#include "api/v1/common/query.h"
#include "api/v1/requests/parse.h"

/// What the routes of transfers and statements do for settlements.
namespace paxledger {

/// The problem, if the transaction is a settlement whose cut-off is in the future.
std::optional<HttpResponse> RejectFutureCutOff(ApiContext& context, const Call& call,
                                               const Transaction& transaction);
/// Moves such settlements to the invalid items of the batch.
void RejectFutureCutOffs(ApiContext& context, ParsedBatch<Transaction>* batch);

/// A page of the lines that `query.settlement` covers.
Task<HttpResponse> GetSettlementLines(ApiContext& context, Call call, StatementQuery query);

}  // namespace paxledger
