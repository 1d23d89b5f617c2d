#include "services/auth/principal.h"

#include "absl/strings/escaping.h"
#include "base/bytes.h"
#include "services/auth/keyring.h"

namespace paxledger {

namespace {

constexpr uint8_t kReferenceVersion = 1;

}  // namespace

Identity Permit::Recheck() const {
  if (principal == nullptr) return {Access::kGranted};
  if (!principal->scopes.Has(scope)) return {Access::kForbidden, principal};
  const std::shared_ptr<const Keyring> keyring = principal->keyring.lock();
  return keyring == nullptr ? Identity{Access::kGranted, principal} : keyring->Recheck(principal);
}

Scopes Permit::scopes() const {
  if (principal == nullptr) return {};
  Scopes scopes = principal->scopes;
  if (covers_all()) scopes.Add({Scope::kAllLedgers});
  return scopes;
}

std::string Permit::reference() const {
  return principal == nullptr ? "" : absl::WebSafeBase64Escape(EncodeReference(*principal));
}

std::string EncodeReference(const Principal& principal) {
  std::string bytes;
  ByteWriter out(&bytes);
  out.U8(kReferenceVersion);
  out.U8(static_cast<uint8_t>(principal.source));
  out.U8(principal.by_short_token ? 1 : 0);
  if (principal.source == Source::kIssuer) {
    const IssuedTo& to = principal.issued;
    for (const std::string* claim : {&to.issuer, &to.subject, &to.client_id, &to.jti}) out.Bytes(*claim);
  } else {
    out.Bytes(principal.name);
  }
  if (principal.source == Source::kIssuer || principal.by_short_token) out.U32(principal.scopes.bits());
  if (principal.by_short_token) {
    out.Varint(principal.ledgers.size());
    for (const std::string& ledger : principal.ledgers) out.Bytes(ledger);
  }
  return bytes;
}

std::optional<Principal> DecodeReference(std::string_view bytes) {
  ByteReader in(bytes);
  const uint8_t version = in.U8();
  const uint8_t source = in.U8();
  const uint8_t by_short_token = in.U8();
  if (version != kReferenceVersion || source < 1 || source > 3 || by_short_token > 1) return std::nullopt;
  Principal principal;
  principal.source = static_cast<Source>(source);
  principal.by_short_token = by_short_token == 1;
  if (principal.source == Source::kIssuer) {
    IssuedTo& to = principal.issued;
    for (std::string* claim : {&to.issuer, &to.subject, &to.client_id, &to.jti}) *claim = in.Bytes();
  } else {
    principal.name = in.Bytes();
  }
  const bool has_scopes = principal.source == Source::kIssuer || principal.by_short_token;
  principal.scopes = has_scopes ? Scopes::OfBits(in.U32()) : Scopes::All();
  for (uint64_t left = principal.by_short_token ? in.Varint() : 0; left > 0 && in.ok(); --left)
    principal.ledgers.emplace_back(in.Bytes());
  if (!in.AtEnd()) return std::nullopt;
  return principal;
}

}  // namespace paxledger
