#pragma once

#include <optional>
#include <string_view>

#include "api/http/wire/message.h"
#include "api/middleware/authentication/admission.h"
#include "api/v1/requests/account_change.h"
#include "ledger/payments/requests.h"
#include "ledger/transfer.h"
#include "services/auth/auth.h"

namespace paxledger {

// A key may write without being allowed to read. An answer to it says how the request ended and what the request said itself
// (render.h). Requests that would tell what accounts hold without doing anything, by trying again and again, need the scopes to read it.

/// The 403 of a route whose scope the caller lacks.
HttpResponse RefuseScope(Scope scope, std::string_view path);
/// The 403 of what is about more ledgers than the caller's.
HttpResponse RefuseOtherLedgers(std::string_view path);
/// A 404 where a transfer has an account in a ledger that the caller's rights do not name, whether or not that is there.
std::optional<HttpResponse> RefuseForeignAccounts(const Transaction& transaction, const Call& call);

/// A 403 where `permit` lacks a scope out of `needed`; `what` of the request needs it, as "a dry run".
std::optional<HttpResponse> RefuseWithout(Scopes needed, const Permit& permit, std::string_view what,
                                          std::string_view path);

/// Of a dry run of anything but a change of an account, for there it depends on the change.
std::optional<HttpResponse> RefuseDryRun(const Call& call);
/// Of one that closes an account, which must be empty, or bounds its balance.
std::optional<HttpResponse> RefuseDryRun(const AccountChange& change, const Call& call);

/// Of new transfers: their ledgers, `force`, `advice` and conditions.
std::optional<HttpResponse> RefuseBeyondRights(const Transaction& transaction, const Call& call);
/// Of a capture or refund: `force`, `advice` and `recorded`.
std::optional<HttpResponse> RefuseBeyondRights(const FollowUpRequest& request, const Call& call);

/// Whether the call creates transfers for a caller that may only propose them. It must not run without an approval.
bool IsProposal(const Call& call);

}  // namespace paxledger
