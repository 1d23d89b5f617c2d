#pragma once

#include "api/v1/common/handlers.h"
#include "services/approvals/approval.h"

namespace paxledger {

/// Whether it is about books of a sandbox that was emptied since, as `LedgerCatalog::Exists` last found it.
bool IsOfEmptiedBooks(const ApiContext& context, const WaitingRequest& request);

/// Whether the call has an id or an Idempotency-Key. Without one, a retry looks like a new request.
bool HasRequestId(ApiContext& context, const Call& call);

/// Whether a response says for good how an approved request ended.
bool IsFinal(const HttpResponse& response);

/// Carries out what is approved, and gives the answer that its asker would get. Where that is final and could be recorded, the approval is
/// kDone or kFailed afterwards. Any number of nodes may do this at once, or again: the request has one effect.
Task<HttpResponse> CarryOut(ApiContext& context, Approval* approval, Deadline deadline);

/// The answer to a call that was approved and is done, when it is sent again.
Task<HttpResponse> AnswerAgain(ApiContext& context, const Approval& approval, Call call);

}  // namespace paxledger
