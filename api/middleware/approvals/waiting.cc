#include "api/middleware/approvals/waiting.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "absl/status/status.h"
#include "api/middleware/authentication/disclosure.h"
#include "api/v1/common/missing_transfer.h"
#include "api/v1/requests/access_requests.h"
#include "api/v1/requests/account_change.h"
#include "api/v1/requests/approval_rules.h"
#include "api/v1/requests/chart_body.h"
#include "api/v1/requests/reconciliation_settings_body.h"
#include "base/text/fields.h"
#include "services/jobs/settings_store.h"

namespace paxledger {

namespace {

ApprovalPolicy::Result NeedsNoApproval() { co_return ApprovalJudgement{}; }

ApprovalPolicy::Result JudgeFollowUp(ApiContext& context, const Call& call, FollowUpRoute route,
                                     JsonValue body, const ApprovalPolicy::Requester& by) {
  ParsedFollowUp parsed = ParseFollowUp(body, route.kind, route.of);
  FollowUpRequest& request = parsed.request;
  const bool names_payment =
      route.of == FollowUpOf::kTransaction ? IsLongId(call.id) : TransactionOfTransfer(call.id).has_value();
  if (!parsed.errors.empty() || SettleId(call, &request.id).has_value() ||
      (request.needs_id() && request.id.empty()) || !names_payment)
    return NeedsNoApproval();
  // A part of an order can take more from an account than the net of the whole.
  const bool may_force =
      request.may_force_amount() || (request.force && route.of == FollowUpOf::kTransaction);
  if (RefuseBeyondRights(request, call).has_value() || (route.kind != TransferKind::kReverse && !may_force))
    return NeedsNoApproval();
  CompleteFollowUp(context, call, &request);
  return context.approval_policy.OfFollowUp(std::move(request), by);
}

ApprovalPolicy::Result JudgePayment(ApprovalPolicy& policy, const Call& call, JsonValue body,
                                    const ApprovalPolicy::Requester& by) {
  ParsedTransaction parsed = call.route == RouteId::kPostTransfer ? ParseTransfer(body, call.ledger)
                                                                  : ParseTransaction(body, call.ledger);
  if (!parsed.errors.empty() || SettleId(call, &parsed.transaction.id).has_value() ||
      RefuseBeyondRights(parsed.transaction, call).has_value())
    return NeedsNoApproval();
  if (IsProposal(call)) return policy.OfProposal(std::move(parsed.transaction), by);
  return policy.OfForce(std::move(parsed.transaction), by);
}

ApprovalPolicy::Result JudgeLimits(ApprovalPolicy& policy, const Call& call, JsonValue body) {
  const ParsedAccountChange parsed = ParseAccountChange(body);
  const AccountChange& change = parsed.change;
  const bool names_limit = change.limit.has_value() || change.overdraft.has_value() ||
                           change.extras.payment.has_value() || change.extras.day.has_value() ||
                           change.extras.month.has_value();
  if (!parsed.errors.empty() || !names_limit || !IsLongId(call.id)) return NeedsNoApproval();
  const auto apply = [change,
                      if_match = call.if_match](const Account& account) -> std::optional<AccountSettings> {
    ChangedSettings changed = ChangeSettings(SettingsOf(account), change);
    const bool is_stale = if_match.has_value() && std::ranges::count(*if_match, account.version) == 0;
    if (!changed.errors.empty() || is_stale) return std::nullopt;
    return std::move(changed.settings);
  };
  return policy.OfLimits({call.ledger, call.id}, apply, call.after, call.deadline);
}

ApprovalPolicy::Result JudgeReconciliationSettings(ApiContext& context, const Call& call, std::string json) {
  const absl::StatusOr<KeptFourEyes> kept = co_await context.approvals.ReadRules(call.ledger, call.deadline);
  if (!kept.ok()) co_return kept.status();
  if (!kept->rules.reconciliation) co_return ApprovalJudgement{};
  const LedgerKey account{call.ledger, call.id};
  const absl::StatusOr<StoredSettings> stored =
      co_await ReadStoredSettings(context.system_rows, account, call.deadline);
  if (!stored.ok()) co_return stored.status();
  const bool is_stale = call.if_match.has_value() && std::ranges::count(*call.if_match, stored->version) == 0;
  if (is_stale || stored->json == json) co_return ApprovalJudgement{.version = stored->version};
  co_return ApprovalJudgement{{call.ledger}, "it changes how an account is reconciled", stored->version};
}

}  // namespace

ApprovalPolicy::Result JudgeWaiting(ApiContext& context, const Call& call, ApprovalPolicy::Purpose purpose) {
  const ApprovalPolicy::Requester by{call.permit, call.deadline, purpose};
  using enum RouteId;
  ApprovalPolicy& policy = context.approval_policy;
  if (!context.json.Parse(call.body.empty() ? std::string_view("{}") : call.body).ok())
    return NeedsNoApproval();
  const JsonValue body = context.json.root();
  if (const std::optional<FollowUpRoute> route = FollowUpRouteOf(call.route))
    return JudgeFollowUp(context, call, *route, body, by);
  if (call.route == kPostTransfer || call.route == kPostTransaction)
    return JudgePayment(policy, call, body, by);
  if (call.route == kChangeAccount) return JudgeLimits(policy, call, body);
  if (call.body.empty() && !call.spec->Is(kMayLackBody)) return NeedsNoApproval();
  std::vector<FieldError> errors;
  if (call.route == kClosePeriod) {
    ClosePeriodBody period;
    ParseBody(body, &errors, &period);
    if (errors.empty()) return policy.OfPeriodClose(call.ledger, call.deadline);
  } else if (call.route == kPutFourEyes) {
    FourEyes rules = ParseFourEyes(body, call.ledger, &errors);
    if (errors.empty()) return policy.OfRules(std::move(rules), by);
  } else if (call.route == kSetChart) {
    Chart chart = ParseChart(body, call.ledger, &errors);
    if (errors.empty()) return policy.OfChart(call.ledger, std::move(chart), call.if_match, call.deadline);
  } else if (call.route == kSetReconciliationSettings) {
    ParsedSettings parsed = ParseReconciliationSettings(body, &errors);
    if (errors.empty()) return JudgeReconciliationSettings(context, call, std::move(parsed.json));
  } else if (call.route == kPostKey) {
    KeyRecord key = ParseNewKey(body, &errors);
    if (errors.empty()) return policy.OfNewKey(std::move(key), by);
  } else if (call.route == kRotateKey) {
    ParseRotation(body, &errors);
    if (errors.empty()) return policy.OfKeyRotation(call.id, by);
  }
  return NeedsNoApproval();
}

HttpResponse JudgementProblem(const absl::Status& status, const Call& call) {
  if (FollowUpRouteOf(call.route).has_value()) return TransferReadProblem(status, call);
  const bool names_accounts = call.route == RouteId::kChangeAccount || call.route == RouteId::kPostTransfer ||
                              call.route == RouteId::kPostTransaction;
  const ApiCode not_found = names_accounts                      ? ApiCode::kAccountNotFound
                            : call.route == RouteId::kRotateKey ? ApiCode::kKeyNotFound
                                                                : ApiCode::kTransferNotFound;
  return ReadProblem(status, not_found, call.path);
}

void PinVersion(std::optional<uint64_t> version, Call* call) {
  if (!version.has_value()) return;
  const bool is_allowed = !call->if_match.has_value() || std::ranges::count(*call->if_match, *version) > 0;
  call->if_match.emplace(is_allowed ? 1U : 0U, *version);
}

}  // namespace paxledger
