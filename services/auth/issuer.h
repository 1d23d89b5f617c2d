#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace paxledger {

/// The form of an issuer's access tokens. The defaults are those of RFC 9068.
struct TokenProfile {
  std::vector<std::string> token_types{"at+jwt"};  // values of the header `typ`; "none": no such header
  std::string type_claim{};                        // if set, this claim must equal `type_value`
  std::string type_value{};
  std::string subject_claim = "sub";
  std::vector<std::string> client_id_claims{"client_id"};  // the first that is present counts
  std::string token_id_claim = "jti";
  bool token_id_optional = false;                  // a token without an id is identified by its hash
  std::vector<std::string> scope_claims{"scope"};  // the first that is present counts
  bool scope_arrays = false;                       // whether that claim may be an array
  std::string scope_prefix{};                      // removed from each scope; scopes without it are ignored
  bool audience_optional = false;                  // a scope with the prefix may replace a missing `aud`
  std::string client_with_roles{};                 // for this client, only the claim `roles` gives scopes
};

/// An authorization server whose access tokens are taken, as the node's file names it (docs/guides/tokens.md).
struct IssuerOptions {
  std::string name{};                  // ours for it, in logs and file names: letters, digits, '-' and '_'
  std::string issuer{};                // `iss`, byte for byte
  std::string audience{};              // what `aud` must hold
  std::string key_set_file{};          // either this
  std::string key_set_url{};           // or this: https
  std::string ca_file{};               // for `key_set_url`; empty: the machine's authorities
  std::vector<std::string> rights{};   // the most that its tokens may do
  std::vector<std::string> ledgers{};  // and where
  int64_t life_s_max = 3'600;          // from `iat` to `exp`
  int64_t outage_s_max = 86'400;       // how long a key set serves that cannot be read again
  int64_t reread_s = 300;              // between two readings of the key set
  int64_t reread_s_min = 30;           // the same after a failure, and for tokens of an unknown key
  TokenProfile profile{};
};

/// What a token says, once its signature, its times and its audience were found good.
struct TokenClaims {
  const IssuerOptions* issuer = nullptr;  // lives as long as the TokenVerifier
  std::string subject{};
  std::string client_id{};
  std::string jti{};
  std::vector<std::string> scopes{};  // as the token names them, not yet cut down to the issuer's `rights`
  int64_t expires_us = 0;             // `exp`; the token is taken for kTokenSkewUs longer
};

/// How far the clocks of an issuer and a node may differ.
inline constexpr int64_t kTokenSkewUs = 60'000'000;

}  // namespace paxledger
