#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/digest.h"
#include "services/auth/scopes.h"

namespace paxledger {

class Keyring;

/// Items a second, and at once; 0: no bound.
struct Quota {
  uint32_t rate = 0;
  uint32_t burst = 0;
  friend constexpr bool operator==(Quota, Quota) = default;
};

/// Where rights come from. The numbers stand in short tokens and in approvals.
enum class Source : uint8_t {
  kFile = 1,    // a key in the node's file
  kKey = 2,     // a key of the cluster, shown as a secret or as a certificate
  kIssuer = 3,  // a JWT
};

/// What a JWT can be refused by.
struct IssuedTo {
  std::string issuer;  // `iss`
  std::string subject;
  std::string client_id;
  std::string jti;
};

/// Who calls, whatever the proof was.
struct Principal {
  std::string name;                    // of the key; of a JWT "{issuer's name}/{sub}"
  std::string person{};                // whose eyes these are
  std::vector<std::string> ledgers{};  // empty: all
  Quota quota{};
  Scopes scopes{};
  int64_t expires_us = 0;  // of the proof, by the wall clock; 0: never
  Source source = Source::kFile;
  bool sandboxes_only = false;  // a test key: a ledger that is only called like a sandbox is not for it
  bool by_certificate = false;
  bool by_short_token = false;  // which may have less than its source
  Digest secret{};              // tells the secrets of one key apart; never shown
  IssuedTo issued{};
  std::weak_ptr<const Keyring> keyring{};  // that knows whether it still holds
};

enum class Access : uint8_t { kGranted, kUnauthenticated, kForbidden, kUnconfirmed, kClosed };

/// Who a proof says that its bearer is.
struct Identity {
  Access access = Access::kUnauthenticated;      // kForbidden only from `Permit::Recheck`
  std::shared_ptr<const Principal> principal{};  // also of a proof that is known and does not hold
  std::string cause{};                           // for the client; empty: nothing is known of the proof
};

/// That a client may do what it asked for, as long as its rights last.
struct Permit {
  Scope scope = Scope::kNone;
  std::shared_ptr<const Principal> principal{};  // null where nobody was asked
  std::string key_name{};

  /// The state of the credential now: it may have expired or been revoked, or this node may be unable to verify it.
  /// kForbidden: it has lost a scope or a ledger, and the identity has the permissions that are left.
  Identity Recheck() const;
  bool stands() const { return Recheck().access == Access::kGranted; }
  /// What else the client may do and read; with kAllLedgers where that is so.
  Scopes scopes() const;
  /// Where nobody was asked, all are.
  bool Covers(std::string_view ledger) const {
    return principal == nullptr || LedgersCover(principal->ledgers, ledger);
  }
  bool covers_all() const { return Covers("*"); }
  /// Names who asked, for `Authenticator::Recall`: base64url, and no secret. Empty where nobody was asked.
  std::string reference() const;
};

/// What it takes to find a principal again: its source, name and issuer's claims, and of what is no key itself the rights.
/// Format:  docs/internals/formats.md#short-tokens
std::string EncodeReference(const Principal& principal);
std::optional<Principal> DecodeReference(std::string_view bytes);

}  // namespace paxledger
