#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/digest.h"
#include "services/auth/principal.h"
#include "services/auth/scopes.h"

namespace paxledger {

class Clock;
class DoorKey;
class TokenVerifier;
struct ClientCertificate;

/// A client that the node's file names. The key itself is kept nowhere.
struct ApiKey {
  std::string name;
  Digest sha256;                       // of the key
  std::vector<std::string> scopes;     // and roles; "*" is all
  std::vector<std::string> ledgers{};  // empty: all
  std::string person{};                // empty: its name
  int64_t expires_us = 0;              // 0: never
  Quota quota{};
  friend bool operator==(const ApiKey&, const ApiKey&) = default;
};

/// What a client presented with a request. It borrows from that request.
struct Credentials {
  std::string_view authorization{};                // "Bearer <token>"
  const ClientCertificate* certificate = nullptr;  // null: the client showed none
  bool from_browser = false;                       // a web page made the request
};

/// Who may call this node: the keys of its file, those of the cluster, and the bearers of tokens (docs/access.md).
/// Threads: any; the setters before the first request.
class Authenticator {
 public:
  /// Knows no key.
  Authenticator();
  Authenticator(Authenticator&&) = default;
  Authenticator& operator=(Authenticator&&) = default;
  /// Errors: kInvalidArgument  an unknown scope, a wrong ledger, a key without a digest, a name that comes twice
  static absl::StatusOr<Authenticator> Create(const std::vector<ApiKey>& keys);

  /// Null: no JWT is taken. It must outlive all requests.
  void set_tokens(TokenVerifier* tokens);
  /// Null: no short token is made or taken.
  void set_door_key(const DoorKey* key);
  /// For all that is given no clock. Without one nothing ends there.
  void set_clock(Clock* clock);

  /// By the Authorization header; where there is none, by the certificate.
  Identity Identify(const Credentials& credentials, Clock& clock) const;
  /// `authorization`: the header's value.
  Access Admit(std::string_view authorization, Scope scope) const;
  /// The same; `permit` is given where access is granted.
  Access Admit(std::string_view authorization, Scope scope, Permit* permit) const;
  /// For log lines: also of a key that has ended or was revoked. Empty: it is not known.
  std::string NameOf(const Credentials& credentials) const;

  /// The rights now of whom `Permit::reference` named; the permit's scope is kNone. A key's outlast its rotation; those of a JWT are as it had
  /// them, within what its issuer may give. nullopt: the key has ended, the token is refused, or its issuer is gone.
  std::optional<Permit> Recall(std::string_view reference) const;

  /// From now on the file has these keys. What was granted to one that is gone, or has lost a scope, ends; of the others nothing changes.
  /// Errors: as `Create`; then all stays as it is
  absl::Status Replace(const std::vector<ApiKey>& keys);

  /// See keyring.h.
  Keyring& keyring() const { return *keyring_; }

 private:
  std::shared_ptr<Keyring> keyring_;
};

}  // namespace paxledger
