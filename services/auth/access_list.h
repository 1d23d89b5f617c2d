#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "base/digest.h"
#include "base/strong_id.h"
#include "services/auth/principal.h"
#include "services/auth/shared_map.h"

/// What all API servers must agree on about who may call: the cluster's keys, and the JWTs that are refused. Times are of the wall clock; 0: none.
namespace paxledger {

inline constexpr size_t kKeysMax = 131'072;  // that have not ended
inline constexpr size_t kKeysMaxBeforeLevel13 = 4096;
inline constexpr size_t kTokenRefusalsMax = 4096;  // in force

enum class ProofKind : uint8_t { kSecret, kCertificate, kCertificateName };
/// The member of a request that gives such a proof.
std::string_view ProofKindName(ProofKind kind);
std::optional<ProofKind> ProofKindNamed(std::string_view name);

/// One way to show that a key is one's own.
struct KeyProof {
  ProofKind kind = ProofKind::kSecret;
  std::string value{};  // a SHA-256 in lower-case hexadecimal, or the name
  uint32_t number = 1;  // grows with each rotation
  int64_t made_at_us = 0;
  int64_t ends_us = 0;  // of the overlap

  bool IsWellFormed() const;
  /// What it is looked up by.
  Digest digest() const;
  friend bool operator==(const KeyProof&, const KeyProof&) = default;
};

struct KeyRecord {
  std::string name{};
  std::string person{};
  std::vector<std::string> scopes{};   // and roles, as they were given
  std::vector<std::string> ledgers{};  // empty: all
  bool test = false;
  int64_t expires_us = 0;
  Quota quota{};
  int64_t made_at_us = 0;
  std::string made_by{};
  int64_t revoked_at_us = 0;
  std::vector<KeyProof> proofs{};  // one or two, the newest first

  bool HasEnded(int64_t now_us) const {
    return revoked_at_us != 0 || (expires_us != 0 && now_us >= expires_us);
  }
  friend bool operator==(const KeyRecord&, const KeyRecord&) = default;
};

struct TokenRefusal {
  std::string issuer{};  // `iss`
  std::string claim{};   // "sub", "client_id" or "jti"
  std::string value{};
  int64_t until_us = 0;

  /// The same for all refusals of these tokens.
  std::string name() const;
  bool InForce(int64_t now_us) const { return until_us == 0 || now_us < until_us; }
  friend bool operator==(const TokenRefusal&, const TokenRefusal&) = default;
};

/// A record as it is from now on. Changes are numbered from 1, without gaps.
struct AccessChange {
  uint64_t number = 0;
  std::variant<KeyRecord, TokenRefusal> record{};

  /// Of the row that keeps the record.
  std::string row_id() const;
  friend bool operator==(const AccessChange&, const AccessChange&) = default;
};

inline constexpr std::string_view kRowsOfKeys = "key:";
inline constexpr std::string_view kRowsOfRefusals = "refused:";

/// Format:  docs/internals/formats.md#access-rows
std::string EncodeAccessChange(const AccessChange& change);
std::optional<AccessChange> DecodeAccessChange(std::string_view json);

struct AccessList {
  uint64_t complete_through = 0;  // it has every change up to this one, and may have later ones
  SharedMap<std::string, KeyRecord> keys;
  SharedMap<std::string, TokenRefusal> refusals;    // by name
  SharedMap<std::string, uint64_t> changes;         // by row: the one that it is of
  std::map<std::string_view, LogIndex> read_until;  // by table: see SystemTable::Follow

  /// Unless it has a later one of that record.
  void Take(AccessChange change);
  bool Refuses(const IssuedTo& token, int64_t now_us) const;
};

// How far an API server may trust its copy.

/// From the moment that it asked. So long a revocation may be unknown to an API server that is cut off.
inline constexpr int64_t kAccessConfirmedForUs = 10'000'000;

/// What another API server said of its copy.
struct HeardAccess {
  std::string data_centre;
  std::optional<uint64_t> complete_through;  // nullopt: it is silent, or has no copy
};

/// Where the rows cannot be read: whether API servers of most data centres, with this one, have a copy, and none a newer one. Then the rows have no
/// majority, and cannot change. `doors`: all that are not gone, this one among them.
bool NodesConfirm(uint64_t complete_through, std::span<const HeardAccess> doors);

}  // namespace paxledger
