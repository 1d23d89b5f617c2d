#pragma once

#include <string>

#include "absl/functional/any_invocable.h"
#include "api/http/wire/message.h"
#include "api/middleware/authentication/admission.h"
#include "api/v1/common/handlers.h"
#include "base/async/task.h"
#include "base/digest.h"

namespace paxledger {

/// Audits, reconciliations and what they made are known to the node that ran them alone. Here every API server answers for all.

/// What this node says of them. Of a POST: 202 where the job was begun here for the same `body`, 409 where for another; 404: not begun.
Task<HttpResponse> JobHere(ApiContext& context, Call call, Digest body);

/// Parts of it: the reports that are on this node's disk, and one of them or the job that makes it.
Task<HttpResponse> ReportsHere(ApiContext& context, Call call);
Task<HttpResponse> ReportHere(ApiContext& context, Call call);

/// What any node says: of a list all that answer, newest first; else the first that knows it. A 503 where nobody does and somebody who is
/// silent may.
/// `kept`: of a list, more items in the same form.
Task<HttpResponse> JobAnywhere(ApiContext& context, Call call, Digest body = {}, std::string kept = "");

/// Answers the API server of another node with `JobHere`.
/// Format:  docs/internals/formats.md#neighbour-messages
Task<void> AnswerNeighbour(ApiContext& context, std::string question,
                           absl::AnyInvocable<void(std::string)> reply);

}  // namespace paxledger
