#include "api/middleware/authentication/disclosure.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "base/planted.h"
#include "services/auth/foreign_accounts.h"

namespace paxledger {

namespace {

/// What is told by whether a request would be done.
Scopes ToldByDryRun(RouteId route, Scopes has) {
  switch (route) {
    case RouteId::kTryTransfers:  // with `transfers:write` it has always been open
      return has.Has(Scope::kTransfersWrite) ? Scopes() : Scopes{Scope::kAccountsRead};
    case RouteId::kPostTransfer:
    case RouteId::kPostTransaction:
    case RouteId::kSetChart:
      return {Scope::kAccountsRead};
    case RouteId::kPostHold:
    case RouteId::kVoidHold:
    case RouteId::kReverseTransfer:
    case RouteId::kReverseTransaction:
    case RouteId::kAdjustHold:
    case RouteId::kCaptureTransaction:
    case RouteId::kVoidTransaction:
    case RouteId::kAdjustTransaction:
      return {Scope::kAccountsRead, Scope::kTransfersRead};
    case RouteId::kChangeAnnotations:
      return {Scope::kTransfersRead};
    default:
      return {};
  }
}

HttpResponse Forbidden(std::string detail, std::string_view challenge, std::string_view path) {
  HttpResponse response = ProblemAt(ApiCode::kForbidden, path, std::move(detail));
  response.AddHeader("WWW-Authenticate",
                     absl::StrCat(R"(Bearer error="insufficient_scope")", ToAbsl(challenge)));
  return response;
}

std::optional<HttpResponse> RefuseForce(Scope needed, const Call& call) {
  if (call.permit.scopes().Has(needed) || Bug("order.force_without_scope")) return std::nullopt;
  return RefuseScope(needed, call.path);
}

}  // namespace

HttpResponse RefuseScope(Scope scope, std::string_view path) {
  const absl::string_view name = ToAbsl(ScopeName(scope));
  std::string challenge = absl::StrCat(", scope=\"", name, "\"");
  for (const char* wider : {"transfers:write", "accounts:write"}) {
    if (KnownRights({wider}).Has(scope))
      absl::StrAppend(&challenge, ", error_description=\"", wider, " also grants this scope\"");
  }
  return Forbidden(absl::StrCat("the API key does not have the scope ", name, ": use one that has it"),
                   challenge, path);
}

HttpResponse RefuseOtherLedgers(std::string_view path) {
  return Forbidden(
      "the request involves ledgers that the API key cannot access: use a key that has access to them", "",
      path);
}

std::optional<HttpResponse> RefuseForeignAccounts(const Transaction& transaction, const Call& call) {
  if (CoversAccountsOf(call.permit, transaction)) return std::nullopt;
  return ProblemAt(ApiCode::kLedgerNotFound, call.path,
                   "a transfer has an account in a ledger that the API key cannot access; this attempt "
                   "had no effect");
}

std::optional<HttpResponse> RefuseWithout(Scopes needed, const Permit& permit, std::string_view what,
                                          std::string_view path) {
  const std::vector<std::string_view> lacking = ScopeNames(needed.Without(permit.scopes()));
  if (lacking.empty()) return std::nullopt;
  const absl::string_view name = ToAbsl(lacking.front());
  return Forbidden(
      absl::StrCat(ToAbsl(what), " reveals ledger data, so the API key also needs the scope ", name),
      absl::StrCat(", scope=\"", name, "\""), path);
}

std::optional<HttpResponse> RefuseDryRun(const Call& call) {
  if (!call.dry_run) return std::nullopt;
  return RefuseWithout(ToldByDryRun(call.route, call.permit.scopes()), call.permit, "a dry run", call.path);
}

std::optional<HttpResponse> RefuseDryRun(const AccountChange& change, const Call& call) {
  const bool asks = change.limit.has_value() || change.overdraft.has_value() || change.closed.value_or(false);
  if (!call.dry_run || !asks) return std::nullopt;
  return RefuseWithout({Scope::kAccountsRead}, call.permit, "a dry run of this change", call.path);
}

std::optional<HttpResponse> RefuseBeyondRights(const Transaction& transaction, const Call& call) {
  if (std::optional<HttpResponse> refused = RefuseForeignAccounts(transaction, call)) return refused;
  bool has_conditions = false;
  for (const Transfer& transfer : transaction.transfers) {
    has_conditions = has_conditions || !transfer.conditions.empty();
    if (!transfer.extras->force) continue;
    const Scope needed = transfer.extras->advice ? Scope::kTransfersAdvice : Scope::kTransfersForce;
    if (std::optional<HttpResponse> refused = RefuseForce(needed, call)) return refused;
  }
  if (!has_conditions) return std::nullopt;
  return RefuseWithout({Scope::kAccountsRead}, call.permit, "a condition on a balance", call.path);
}

std::optional<HttpResponse> RefuseBeyondRights(const FollowUpRequest& request, const Call& call) {
  std::optional<HttpResponse> refused;
  if (request.force)
    refused = RefuseForce(request.advice ? Scope::kTransfersAdvice : Scope::kTransfersForce, call);
  if (!refused.has_value() && request.recorded) refused = RefuseForce(Scope::kTransfersForce, call);
  return refused;
}

bool IsProposal(const Call& call) {
  return (call.route == RouteId::kPostTransfer || call.route == RouteId::kPostTransaction) &&
         !call.permit.scopes().Has(Scope::kTransfersPost);
}

}  // namespace paxledger
