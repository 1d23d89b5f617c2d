#include "services/auth/scopes.h"

#include <algorithm>

#include "absl/strings/str_cat.h"
#include "base/text/fields.h"

namespace paxledger {

namespace {

using enum Scope;

// NOLINTNEXTLINE(clang-analyzer-optin.performance.Padding): in the order in which the table is read
struct NamedScope {
  Scope scope;
  std::string_view name;
  Scopes brings{};
};

/// By name.
constexpr NamedScope kScopes[] = {
    {kAccessWrite, "access:write"},
    {kAccountsCorrect, "accounts:correct"},
    {kAccountsOpen, "accounts:open"},
    {kAccountsRead, "accounts:read"},
    {kAccountsWrite, "accounts:write", {kAccountsOpen, kAccountsCorrect}},
    {kApprovalsWrite, "approvals:write"},
    {kAuditRead, "audit:read"},
    {kAuditRun, "audit:run"},
    {kClusterRead, "cluster:read"},
    {kClusterWrite, "cluster:write"},
    {kDoorsRead, "doors:read"},
    {kEventsRead, "events:read"},
    {kLedgersRead, "ledgers:read"},
    {kLedgersWrite, "ledgers:write"},
    {kMetricsRead, "metrics:read"},
    {kPeriodsClose, "periods:close"},
    {kPersonalForget, "personal:forget"},
    {kPersonalRead, "personal:read"},
    {kTransfersAdvice, "transfers:advice"},
    {kTransfersAnnotate, "transfers:annotate"},
    {kTransfersCorrect, "transfers:correct"},
    {kTransfersForce, "transfers:force"},
    {kTransfersPost, "transfers:post"},
    {kTransfersPropose, "transfers:propose"},
    {kTransfersRead, "transfers:read"},
    {kTransfersWrite, "transfers:write", {kTransfersPost, kTransfersCorrect, kTransfersAnnotate}},
    {kWebhooksWrite, "webhooks:write"},
};

struct Role {
  std::string_view name;
  Scopes scopes;
};

constexpr Role kRoles[] = {
    {"reader", {kLedgersRead, kAccountsRead, kTransfersRead, kEventsRead}},
    {"payer", {kTransfersPost}},
    {"opener", {kAccountsOpen}},
    {"corrector", {kTransfersCorrect, kTransfersAnnotate, kAccountsCorrect, kApprovalsWrite}},
    {"auditor", {kAuditRead, kAuditRun, kLedgersRead, kAccountsRead, kTransfersRead, kEventsRead}},
    {"operator", {kClusterRead, kClusterWrite, kMetricsRead, kLedgersRead, kLedgersWrite}},
    {"admin", {kAccessWrite, kWebhooksWrite}},
};

}  // namespace

std::string_view ScopeName(Scope scope) {
  for (const NamedScope& named : kScopes) {
    if (named.scope == scope) return named.name;
  }
  return "";
}

std::optional<Scope> ScopeFromName(std::string_view name) {
  for (const NamedScope& named : kScopes) {
    if (named.name == name) return named.scope;
  }
  return std::nullopt;
}

std::optional<Scopes> RightsOfName(std::string_view name) {
  for (const Role& role : kRoles) {
    if (role.name == name) return role.scopes;
  }
  Scopes scopes;
  for (const NamedScope& named : kScopes) {
    if (named.name != name && name != "*") continue;
    scopes.Add({named.scope});
    scopes.Add(named.brings);
  }
  if (scopes == Scopes()) return std::nullopt;
  return scopes;
}

absl::StatusOr<Scopes> ReadRights(const std::vector<std::string>& names) {
  for (const std::string& name : names) {
    if (!RightsOfName(name).has_value())
      return absl::InvalidArgumentError(absl::StrCat("an unknown scope '", name, "'"));
  }
  return KnownRights(names);
}

Scopes KnownRights(const std::vector<std::string>& names) {
  Scopes scopes{kDoorsRead};
  for (const std::string& name : names) scopes.Add(RightsOfName(name).value_or(Scopes()));
  return scopes;
}

std::vector<std::string_view> ScopeNames(Scopes scopes) {
  std::vector<std::string_view> names;
  for (const NamedScope& named : kScopes) {
    if (scopes.Has(named.scope)) names.push_back(named.name);
  }
  return names;
}

bool IsLedgerPattern(std::string_view text) {
  if (text == "*") return true;
  if (text.ends_with('*')) text.remove_suffix(1);
  return IsId(text);
}

bool LedgersCover(const std::vector<std::string>& ledgers, std::string_view pattern) {
  return ledgers.empty() || std::ranges::any_of(ledgers, [pattern](std::string_view own) {
           return own.ends_with('*') ? pattern.starts_with(own.substr(0, own.size() - 1)) : pattern == own;
         });
}

bool LedgersInclude(const std::vector<std::string>& ledgers, const std::vector<std::string>& others) {
  if (others.empty()) return LedgersCover(ledgers, "*");
  return std::ranges::all_of(others, [&](const std::string& other) { return LedgersCover(ledgers, other); });
}

}  // namespace paxledger
