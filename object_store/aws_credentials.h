#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/clock.h"
#include "object_store/aws_responses.h"

namespace paxledger::object_store {

/// Where requests for temporary credentials go.
struct StsOptions {
  std::string endpoint;
  std::string region;
  std::string ca_file;  // empty: the system's certificates
};

/// Reads or fetches credentials from the first source that is configured: the environment, the profile, web
/// identity, the container's endpoint. It never asks the instance metadata service.
/// Errors: kInvalidArgument   no source is configured, or its settings are wrong
///         kPermissionDenied  the source gave no credentials
///         kUnavailable       the source may work later
[[nodiscard]] absl::StatusOr<AwsCredentials> FetchCredentials(const StsOptions& sts);

/// Checks that the authorization token may be sent to this value of AWS_CONTAINER_CREDENTIALS_FULL_URI.
/// Errors: kInvalidArgument
[[nodiscard]] absl::Status CheckContainerUrl(const std::string& url);

/// Keeps credentials, and renews them before they expire.
/// Borrows: the clock.
/// Threads: one at a time.
class CredentialCache {
 public:
  using Source = std::function<absl::StatusOr<AwsCredentials>()>;
  CredentialCache(Source source, Clock& clock) : source_(std::move(source)), clock_(clock) {}

  /// If renewal fails, it returns the previous credentials until they expire.
  /// Errors: those of the source
  [[nodiscard]] absl::StatusOr<AwsCredentials> Get();
  /// Call this when the store rejects the credentials. Returns true if the source now has different ones.
  /// Errors: kUnavailable  the source may have new ones later
  [[nodiscard]] absl::StatusOr<bool> Replace();
  /// Call this when the store accepts the credentials.
  void NoteAccepted() { replace_at_us_ = 0; }

 private:
  absl::Status Renew();

  Source source_;
  Clock& clock_;
  std::optional<AwsCredentials> credentials_;
  int64_t renew_at_us_ = 0;    // by the monotonic clock
  int64_t replace_at_us_ = 0;  // until then, another rejection does not reach the source
};

}  // namespace paxledger::object_store
