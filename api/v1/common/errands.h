#pragma once

#include <string>

#include "absl/status/statusor.h"
#include "api/v1/common/handlers.h"
#include "audit/jobs/archive.h"

namespace paxledger {

struct JobIdentity {
  std::string id;
  Digest request;
  size_t upload_bytes = 0;  // that the job keeps while it waits
};
/// `JobTable::StartOrFind` for a client. If its credential has ended when the job's turn comes, the job fails without running.
absl::StatusOr<audit::BegunJob> StartJob(ApiContext& context, const Call& call, audit::JobKind kind,
                                         const JobIdentity& identity, audit::JobTable::Work work);

using Errand = absl::AnyInvocable<absl::StatusOr<HttpResponse>(audit::Archive&)>;

/// Answers a call from the archive, on a thread that holds up neither payments nor jobs. `errand` may outlive the call, so it owns what it uses.
/// A failure becomes the problem of its code.
Task<HttpResponse> RunErrand(ApiContext& context, const Call& call, Errand work);
/// The same for work that writes to the archive. It does not start once the caller's credential has ended. If the archive is unavailable, the
/// outcome is unknown.
Task<HttpResponse> RunWritingErrand(ApiContext& context, const Call& call, Errand work);

/// The answer to a write.
absl::StatusOr<HttpResponse> Kept(const absl::Status& status);

}  // namespace paxledger
