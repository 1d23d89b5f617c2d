#include "api/admission/auth.h"

#include <algorithm>
#include <array>

#include "absl/strings/str_cat.h"
#include "base/bytes.h"

namespace paxledger {

namespace {

constexpr std::array kScopes = {
    Scope::kLedgersRead,   Scope::kLedgersWrite,   Scope::kAccountsRead, Scope::kAccountsWrite,
    Scope::kTransfersRead, Scope::kTransfersWrite, Scope::kEventsRead,   Scope::kAuditRead,
    Scope::kAuditRun,      Scope::kClusterRead,    Scope::kClusterWrite, Scope::kMetricsRead,
    Scope::kDoorsRead,     Scope::kPeriodsClose,   Scope::kPersonalRead, Scope::kPersonalForget,
};

/// Without an early exit, so that the time says nothing of where two digests differ.
bool SameDigest(const Digest& a, const Digest& b) {
  volatile uint8_t difference = 0;
  for (size_t i = 0; i < a.bytes.size(); ++i) {
    difference = static_cast<uint8_t>(difference | (a.bytes[i] ^ b.bytes[i]));
  }
  return difference == 0;
}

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

}  // namespace

std::string_view ScopeName(Scope scope) {
  switch (scope) {
    case Scope::kNone:
      return "";
    case Scope::kLedgersRead:
      return "ledgers:read";
    case Scope::kLedgersWrite:
      return "ledgers:write";
    case Scope::kAccountsRead:
      return "accounts:read";
    case Scope::kAccountsWrite:
      return "accounts:write";
    case Scope::kTransfersRead:
      return "transfers:read";
    case Scope::kTransfersWrite:
      return "transfers:write";
    case Scope::kEventsRead:
      return "events:read";
    case Scope::kAuditRead:
      return "audit:read";
    case Scope::kAuditRun:
      return "audit:run";
    case Scope::kClusterRead:
      return "cluster:read";
    case Scope::kClusterWrite:
      return "cluster:write";
    case Scope::kMetricsRead:
      return "metrics:read";
    case Scope::kDoorsRead:
      return "doors:read";
    case Scope::kPeriodsClose:
      return "periods:close";
    case Scope::kPersonalRead:
      return "personal:read";
    case Scope::kPersonalForget:
      return "personal:forget";
  }
  return "";
}

std::optional<Scope> ScopeFromName(std::string_view name) {
  for (Scope scope : kScopes) {
    if (ScopeName(scope) == name) return scope;
  }
  return std::nullopt;
}

absl::StatusOr<Authenticator::Entries> Authenticator::Read(const std::vector<ApiKey>& keys) {
  Entries entries;
  for (size_t i = 0; i < keys.size(); ++i) {
    const ApiKey& key = keys[i];
    if (key.sha256.none()) {
      return absl::InvalidArgumentError(absl::StrCat("API key '", key.name, "' has no SHA-256 digest"));
    }
    for (size_t j = 0; j < i; ++j) {
      if (keys[j].name == key.name) {
        return absl::InvalidArgumentError(absl::StrCat("API key '", key.name, "' is given twice"));
      }
    }
    Scopes scopes{Scope::kDoorsRead};
    for (const std::string& name : key.scopes) {
      if (name == "*") {
        for (Scope scope : kScopes) scopes.Add({scope});
        continue;
      }
      std::optional<Scope> scope = ScopeFromName(name);
      if (!scope.has_value()) {
        return absl::InvalidArgumentError(
            absl::StrCat("API key '", key.name, "' has an unknown scope '", name, "'"));
      }
      scopes.Add({*scope});
    }
    // Under two names it is one key, which may do what either may.
    const auto same = std::find_if(entries.begin(), entries.end(),
                                   [&key](const Entry& entry) { return entry.sha256 == key.sha256; });
    if (same == entries.end()) {
      entries.push_back({key.sha256, std::make_shared<Grant>(scopes), key.name});
    } else {
      scopes.Add(same->grant->scopes());
      same->grant->set_scopes(scopes);
    }
  }
  return entries;
}

absl::StatusOr<Authenticator> Authenticator::Create(const std::vector<ApiKey>& keys) {
  Authenticator result;
  if (absl::Status read = result.Replace(keys); !read.ok()) return read;
  return result;
}

absl::Status Authenticator::Replace(const std::vector<ApiKey>& keys) {
  absl::StatusOr<Entries> next = Read(keys);
  if (!next.ok()) return next.status();
  std::lock_guard lock(shared_->mutex);
  for (const Entry& old : *shared_->entries) {
    const auto kept = std::find_if(next->begin(), next->end(),
                                   [&old](const Entry& entry) { return entry.sha256 == old.sha256; });
    if (kept == next->end()) {
      old.grant->set_scopes({});
    } else {
      old.grant->set_scopes(kept->grant->scopes());
      kept->grant = old.grant;
    }
  }
  shared_->entries = std::make_shared<const Entries>(*std::move(next));
  return absl::OkStatus();
}

Access Authenticator::Admit(std::string_view authorization, Scope scope) const {
  Permit ignored;
  return Admit(authorization, scope, &ignored);
}

Access Authenticator::Admit(std::string_view authorization, Scope scope, Permit* permit) const {
  *permit = {scope, nullptr};
  if (scope == Scope::kNone) return Access::kGranted;
  const std::string_view token = BearerToken(authorization);
  if (token.empty()) return Access::kUnauthenticated;
  const Digest digest = Sha256(token);
  std::shared_ptr<const Entries> entries;
  {
    std::lock_guard lock(shared_->mutex);
    entries = shared_->entries;
  }
  const Entry* found = nullptr;
  for (const Entry& entry : *entries) {
    if (SameDigest(entry.sha256, digest)) found = &entry;
  }
  if (found == nullptr) return Access::kUnauthenticated;
  if (!found->grant->scopes().Has(scope)) return Access::kForbidden;
  *permit = {scope, found->grant, found->name};
  return Access::kGranted;
}

}  // namespace paxledger
