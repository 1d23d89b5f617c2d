#pragma once

#include <string>

#include "api/v1/common/handlers.h"

/// Says why a write was declined or a transfer was not found, and what to do next, as far as the caller may know it.
namespace paxledger {

/// Sets the `reason` of a declined result, and returns the further members of its problem document. Does nothing for another result.
Task<std::string> ExplainDecline(ApiContext& context, const Call& call, TransferRead* record);

/// The 404 for the transfer that the call names. `transaction` has that id, or the id before its `~`.
HttpResponse NoSuchLeg(const Call& call, const Transaction& transaction);
/// The same, if the transaction has not been read.
Task<HttpResponse> ExplainNotFound(ApiContext& context, const Call& call);

}  // namespace paxledger
