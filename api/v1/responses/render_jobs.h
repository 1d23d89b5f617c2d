#pragma once

#include <string_view>
#include <vector>

#include "api/http/wire/message.h"
#include "api/middleware/authentication/admission.h"
#include "audit/jobs/jobs.h"

namespace paxledger {

/// 202: the job was taken, now or before, and is found at `path`.
HttpResponse RenderStarted(const audit::BegunJob& begun, std::string_view path);

/// The job, with its result as a member of that name once it is done. Where `call` accepts another form that the result has, only that;
/// before it is done, a problem that says to ask again.
HttpResponse RenderJob(const audit::JobView& job, const Call& call);

/// `{"data":[…]}`, without results.
HttpResponse RenderJobs(const std::vector<audit::JobView>& jobs);

}  // namespace paxledger
