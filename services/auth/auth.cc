#include "services/auth/auth.h"

#include <utility>

#include "absl/strings/escaping.h"
#include "base/bytes.h"
#include "services/auth/keyring.h"

namespace paxledger {

namespace {

/// The token of "Bearer <token>"; empty: there is none.
std::string_view BearerToken(std::string_view authorization) {
  constexpr std::string_view kScheme = "bearer ";
  if (authorization.size() <= kScheme.size()) return {};
  for (size_t i = 0; i < kScheme.size(); ++i) {
    const char c = authorization[i];
    const char lower = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    if (lower != kScheme[i]) return {};
  }
  std::string_view token = authorization.substr(kScheme.size());
  while (!token.empty() && token.front() == ' ') token.remove_prefix(1);
  while (!token.empty() && token.back() == ' ') token.remove_suffix(1);
  return token;
}

Identity OfCredentials(const Keyring& keyring, const Credentials& credentials, Clock* clock) {
  const std::string_view token = BearerToken(credentials.authorization);
  if (!token.empty()) return keyring.OfBearer(token, credentials.certificate, clock);
  if (!credentials.authorization.empty() || credentials.certificate == nullptr) return {};
  // A browser shows its certificate for whichever page asks it to call.
  if (credentials.from_browser)
    return {Access::kUnauthenticated, nullptr,
            "a client certificate alone cannot authenticate a request that has an Origin header: send an API "
            "key or a token"};
  return keyring.OfCertificate(*credentials.certificate, clock);
}

}  // namespace

Authenticator::Authenticator() : keyring_(std::make_shared<Keyring>()) {}

absl::StatusOr<Authenticator> Authenticator::Create(const std::vector<ApiKey>& keys) {
  Authenticator result;
  if (absl::Status read = result.Replace(keys); !read.ok()) return read;
  return result;
}

void Authenticator::set_tokens(TokenVerifier* tokens) { keyring_->set_tokens(tokens); }

void Authenticator::set_door_key(const DoorKey* key) { keyring_->set_door_key(key); }

void Authenticator::set_clock(Clock* clock) { keyring_->set_clock(clock); }

absl::Status Authenticator::Replace(const std::vector<ApiKey>& keys) {
  return keyring_->ReplaceFileKeys(keys);
}

Identity Authenticator::Identify(const Credentials& credentials, Clock& clock) const {
  return OfCredentials(*keyring_, credentials, &clock);
}

Access Authenticator::Admit(std::string_view authorization, Scope scope) const {
  Permit ignored;
  return Admit(authorization, scope, &ignored);
}

Access Authenticator::Admit(std::string_view authorization, Scope scope, Permit* permit) const {
  *permit = {scope};
  if (scope == Scope::kNone) return Access::kGranted;
  const std::string_view token = BearerToken(authorization);
  if (token.empty()) return Access::kUnauthenticated;
  const Identity identity = keyring_->OfBearer(token, nullptr, keyring_->clock());
  if (identity.access != Access::kGranted) return identity.access;
  if (!identity.principal->scopes.Has(scope)) return Access::kForbidden;
  *permit = {scope, identity.principal, identity.principal->name};
  return Access::kGranted;
}

std::string Authenticator::NameOf(const Credentials& credentials) const {
  const Identity identity = OfCredentials(*keyring_, credentials, keyring_->clock());
  return identity.principal == nullptr ? "" : identity.principal->name;
}

std::optional<Permit> Authenticator::Recall(std::string_view reference) const {
  std::string bytes;
  if (!absl::WebSafeBase64Unescape(ToAbsl(reference), &bytes)) return std::nullopt;
  const std::optional<Principal> named = DecodeReference(bytes);
  if (!named.has_value()) return std::nullopt;
  const std::shared_ptr<const Principal> principal = keyring_->Recall(*named);
  if (principal == nullptr) return std::nullopt;
  return Permit{Scope::kNone, principal, principal->name};
}

}  // namespace paxledger
