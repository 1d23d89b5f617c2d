#pragma once

#include <boost/json.hpp>
#include <cstddef>
#include <string>

#include "absl/status/statusor.h"
#include "absl/time/time.h"
#include "clients/cpp/client.h"

namespace paxledger {

/// What takes longer than a request, as the node that runs it tells.
struct RunningJob {
  std::string path;
  size_t endpoint = 0;  // the node; no other knows it
  std::string what;     // is counted
};

/// Asks for the job until it has ended or `until` has passed, and shows how far it is.
/// Errors: kFailedPrecondition  why the job failed
///         those of the client; kUnavailable, kDeadlineExceeded only where the node does not answer for long
[[nodiscard]] absl::StatusOr<boost::json::object> AwaitJob(Client& client, const RunningJob& job,
                                                           absl::Time until = absl::InfiniteFuture());

/// Whether `job` has its `result`.
bool IsDone(const boost::json::object& job);

}  // namespace paxledger
