#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/clock.h"
#include "services/auth/client_certificate.h"
#include "services/auth/issuer.h"

namespace paxledger {

class Outbound;

/// Whether `text` has the form of a signed JWT: three parts of base64url, the first the beginning of a JSON object.
bool LooksLikeJwt(std::string_view text);

/// Judges access tokens (RFC 9068, RFC 8725, RFC 8705), and keeps the key sets of their issuers up to date.
/// Owns:    a thread that reads key sets, and the last good set of each URL as a file in `folder` (empty: none are kept).
///          Borrows the clock and `outbound`, which may be null where no issuer has a URL.
/// Threads: Start and Stop on one; all else on any.
class TokenVerifier {
 public:
  TokenVerifier(std::vector<IssuerOptions> issuers, std::string folder, Outbound* outbound, Clock& clock);
  ~TokenVerifier();
  TokenVerifier(const TokenVerifier&) = delete;
  TokenVerifier& operator=(const TokenVerifier&) = delete;

  /// Reads the sets that are files and those that were kept; does not wait for a URL.
  /// Errors: kInvalidArgument  an issuer's options are wrong, or its file holds no usable key; the message says which
  [[nodiscard]] absl::Status Start();
  /// Reads no more sets. Answers of `outbound` that come later are dropped.
  void Stop();

  /// Never waits. `certificate` is that of the connection, or null. A token that comes again costs one SHA-256, and mostly
  /// gives the same pointer.
  /// Errors: kUnauthenticated  the message is the cause, holds nothing of the token, and may be shown
  ///         kUnavailable      the issuer's key set is too old, or is being read for this token's key: ask again
  absl::StatusOr<std::shared_ptr<const TokenClaims>> Verify(std::string_view token,
                                                            const ClientCertificate* certificate);

  /// The issuer whose `iss` this is, or null.
  const IssuerOptions* FindIssuer(std::string_view iss) const;

 private:
  class State;
  std::shared_ptr<State> state_;  // shared with the readings that are under way
};

}  // namespace paxledger
