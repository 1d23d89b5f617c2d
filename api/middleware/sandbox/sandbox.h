#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "api/v1/common/handlers.h"
#include "api/v1/common/recorded_requests.h"

/// Ledgers that are a place to try (docs/guides/sandbox.md).
namespace paxledger {

/// Of a test key.
bool IsForSandboxesOnly(const Permit& permit);
void MarkAsSandbox(HttpResponse* response);

/// `ExecuteAsMeant` on the terms of a call: noted in its trace, and with the outcome that it asks of a sandbox.
Task<std::optional<Executed>> ExecuteCall(ApiContext& context, const Call& call,
                                          std::vector<Transaction> transactions);
/// For a transaction with sources: returns the problem if the call asks for an outcome that must be staged in its transfers.
std::optional<HttpResponse> RefuseStagedOutcome(const Call& call);
/// Of a follow-up that was committed, where the call asks a sandbox for a 202.
void HideOutcome(ApiContext& context, const Call& call, const Transaction& transaction,
                 TransactionResult* result);

}  // namespace paxledger
