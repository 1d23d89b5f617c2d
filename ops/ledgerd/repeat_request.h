#pragma once

#include <string>

#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "absl/time/time.h"

namespace paxledger {

/// A request to the API of a node that may still be starting. It must be safe to send twice.
struct RepeatedRequest {
  std::string endpoint;  // "https://host:port"
  std::string ca_file;
  std::string api_key{};  // empty: none
  std::string path;
  std::string body{};      // JSON for a POST; empty: a GET
  absl::Duration timeout;  // of one attempt
  absl::Duration pause;    // between two attempts
};

/// Sends the request until the response is a 200 or 201. After each failed attempt, `give_up` says whether to stop.
/// Errors: kInvalidArgument  the endpoint is not an https URL, or the CA file cannot be read
///         kUnavailable      it gave up; the message is the last response's body, or says why there was no response
[[nodiscard]] absl::Status RepeatUntilSuccess(const RepeatedRequest& request,
                                              absl::FunctionRef<bool()> give_up);

}  // namespace paxledger
