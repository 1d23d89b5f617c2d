#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "base/digest.h"
#include "services/auth/jose.h"

struct evp_pkey_st;  // OpenSSL's EVP_PKEY

namespace paxledger {

/// A public key of an issuer. Its type and `alg` decide the algorithm (RFC 8725, section 3.1).
/// Threads: any.
struct IssuerKey {
  std::string kid;
  jose::Algorithm algorithm = jose::Algorithm::kEs256;
  std::shared_ptr<evp_pkey_st> key;
  bool also_ps256 = false;  // an RSA key without `alg`: the key set does not say which padding is used

  /// `signature` as JWS has it, decoded.
  bool HasSigned(std::string_view text, std::string_view signature) const;
};

/// The keys of a JWK set (RFC 7517) that can verify tokens. All others are passed over: of other types, curves and uses,
/// RSA below 2,048 bits, and those that come with their private part.
struct KeySet {
  static constexpr size_t kBytesMax = 256 << 10;
  static constexpr size_t kKeysMax = 100;

  /// Errors: kInvalidArgument  no key set, too large a one, or one without a usable key
  static absl::StatusOr<KeySet> Parse(std::string_view text);
  /// The one key that fits, or null. An empty `kid` fits all.
  const IssuerKey* Find(std::string_view kid, jose::Algorithm algorithm) const;
  bool Names(std::string_view kid) const;

  std::vector<IssuerKey> keys;
  Digest digest;  // of the text
};

}  // namespace paxledger
