#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/function_ref.h"
#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/digest.h"
#include "services/auth/client_certificate.h"
#include "services/auth/issuer.h"
#include "services/auth/jose.h"

// Pure. Errors: all are kUnauthenticated, with a cause that holds nothing of the token.
namespace paxledger {

/// What must hold each time that a token is shown.
struct TokenTerms {
  int64_t from_us = 0;  // the later of `iat` and `nbf`
  int64_t until_us = 0;
  std::optional<Digest> certificate;  // to which it is bound (RFC 8705)

  [[nodiscard]] absl::Status CheckUse(int64_t wall_us, const ClientCertificate* shown) const;
};

/// A JWT that has the form of its issuer's access tokens. Nobody has looked at its signature: none of this is true yet.
struct AccessToken {
  static constexpr size_t kBytesMax = 14 << 10;  // leaves 2 KiB of a request's head for the rest

  /// Returns the profile for a value of `iss`, or null if that issuer is unknown.
  using FindProfile = absl::FunctionRef<const TokenProfile*(std::string_view issuer)>;

  static absl::StatusOr<AccessToken> Parse(std::string_view text, FindProfile find_profile);
  /// With the default profile, whoever the issuer is.
  static absl::StatusOr<AccessToken> Parse(std::string_view text);
  /// Whether it is for us, and lives no longer than its issuer may grant.
  [[nodiscard]] absl::Status CheckGrant(const IssuerOptions& options) const;

  jose::Algorithm algorithm = jose::Algorithm::kEs256;
  std::string kid;               // empty: none
  std::string_view signed_text;  // points into the text
  std::string signature;
  std::string issuer;
  std::vector<std::string> audiences;
  bool audience_in_scope = false;  // it has no `aud`, but a scope with the profile's prefix
  int64_t issued_us = 0;
  TokenTerms terms;
  TokenClaims claims;  // without their issuer
};

}  // namespace paxledger
