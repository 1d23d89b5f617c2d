#pragma once

#include "api/v1/common/handlers.h"

namespace paxledger {

/// The trial balance of the accounts whose ids begin with the parameter `prefix`.
Task<HttpResponse> GetTrialBalanceOfPrefix(ApiContext& context, Call call);

}  // namespace paxledger
