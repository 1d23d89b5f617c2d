#include "api/admission/disclosure.h"

#include <algorithm>
#include <string>

#include "absl/strings/str_cat.h"
#include "base/bytes.h"

namespace paxledger {

namespace {

/// What is told by whether a request would be done.
Scopes ToldByDryRun(RouteId route) {
  switch (route) {
    case RouteId::kPostTransfer:
    case RouteId::kPostTransaction:
      return {Scope::kAccountsRead};
    case RouteId::kPostHold:
    case RouteId::kVoidHold:
    case RouteId::kReverseTransfer:
    case RouteId::kReverseTransaction:
      return {Scope::kAccountsRead, Scope::kTransfersRead};
    default:
      return {};
  }
}

}  // namespace

std::optional<HttpResponse> RefuseWithout(Scopes needed, const Permit& permit, std::string_view what,
                                          std::string_view path) {
  const Scopes has = permit.scopes();
  for (Scope scope : {Scope::kAccountsRead, Scope::kTransfersRead}) {
    if (!needed.Has(scope) || has.Has(scope)) continue;
    const absl::string_view name = ToAbsl(ScopeName(scope));
    HttpResponse response =
        ProblemAt(ApiCode::kForbidden, path,
                  absl::StrCat(ToAbsl(what),
                               " shows what is in the books, so the API key also needs the scope ", name));
    response.AddHeader("WWW-Authenticate",
                       absl::StrCat("Bearer error=\"insufficient_scope\", scope=\"", name, "\""));
    return response;
  }
  return std::nullopt;
}

std::optional<HttpResponse> RefuseDryRun(const Call& call) {
  if (!call.dry_run) return std::nullopt;
  return RefuseWithout(ToldByDryRun(call.route), call.permit, "a dry run", call.path);
}

std::optional<HttpResponse> RefuseDryRun(const AccountChange& change, const Call& call) {
  const bool asks = change.limit.has_value() || change.overdraft.has_value() || change.closed.value_or(false);
  if (!call.dry_run || !asks) return std::nullopt;
  return RefuseWithout({Scope::kAccountsRead}, call.permit, "a dry run of this", call.path);
}

std::optional<HttpResponse> RefuseConditions(const Transaction& transaction, const Call& call) {
  const bool asks = std::any_of(transaction.transfers.begin(), transaction.transfers.end(),
                                [](const Transfer& transfer) { return !transfer.conditions.empty(); });
  if (!asks) return std::nullopt;
  return RefuseWithout({Scope::kAccountsRead}, call.permit, "a condition on a balance", call.path);
}

}  // namespace paxledger
