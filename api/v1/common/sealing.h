#pragma once

#include <optional>
#include <span>

#include "api/v1/common/handlers.h"

/// Personal text on its way into the journal (corrections.md rule 14). Each turns every `Personal::clear` into `sealed`, once ids are given;
/// where there is none it does nothing, and waits for nobody. An answer says why nothing may be proposed.
namespace paxledger {

Task<std::optional<HttpResponse>> SealTransactions(ApiContext& context, const Call& call,
                                                   std::span<Transaction> transactions);
Task<std::optional<HttpResponse>> SealAccounts(ApiContext& context, const Call& call,
                                               std::span<OpenAccountRequest> accounts);
/// Of a change of the account that the call names.
Task<std::optional<HttpResponse>> SealChange(ApiContext& context, const Call& call, Personal* personal);

}  // namespace paxledger
