#include "api/v1/common/handlers.h"

#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "api/v1/requests/cluster_wish.h"
#include "base/bytes.h"
#include "base/json/canonical_json.h"
#include "base/json/json_fields.h"
#include "base/level.h"
#include "base/limits.h"
#include "base/status/cause.h"
#include "base/text/clipped.h"
#include "base/text/fields.h"
#include "cluster/settings.h"
#include "ledger/formats/extras_encoding.h"
#include "ledger/limits.h"

namespace paxledger {

std::optional<HttpResponse> RefuseBelowLevel(uint32_t level, const ApiContext& context, const Call& call) {
  if (context.node.level() >= level) return std::nullopt;
  return ProblemAt(ApiCode::kUpgradeUnfinished, call.path,
                   absl::StrCat("this request needs format level ", level,
                                "; nothing was changed. Upgrade every node to this release, then run "
                                "ledgerctl cluster upgrade finish"));
}

std::optional<HttpResponse> RequireFeature(Feature feature, const ApiContext& context, const Call& call) {
  return RefuseBelowLevel(LevelOf(feature), context, call);
}

void LimitTime(const FleetView& fleet, std::string_view account, Call& call) {
  if (!call.unlimited_since_us.has_value()) return;
  call.deadline = Deadline{*call.unlimited_since_us +
                           1000 * fleet.settings.Of(Setting::kRequestTimeoutMs, call.ledger, account)};
}

std::optional<HttpResponse> ReadJson(ApiContext& context, const Call& call) {
  absl::Status parsed = context.json.Parse(call.body);
  if (parsed.ok()) return std::nullopt;
  return ProblemAt(ApiCode::kMalformedRequest, call.path, std::string(parsed.message()));
}

std::optional<HttpResponse> RejectFields(ApiContext& context, const Call& call) {
  if (call.body.empty()) return std::nullopt;
  if (std::optional<HttpResponse> malformed = ReadJson(context, call)) return malformed;
  std::vector<FieldError> errors = ParseNothing(context.json.root());
  if (errors.empty()) return std::nullopt;
  return RenderFieldErrors(std::move(errors), call.path);
}

std::optional<HttpResponse> SettleId(const Call& call, std::string* id) {
  if (call.idempotency_key.empty() || *id == call.idempotency_key) return std::nullopt;
  if (id->empty()) {
    *id = call.idempotency_key;
    return std::nullopt;
  }
  return RenderFieldErrors({FieldError{ApiCode::kInvalidField, FieldPlace::kHeader, "Idempotency-Key",
                                       "differs from the id in the body"}},
                           call.path);
}

std::string AccountPath(const LedgerKey& key) {
  return absl::StrCat("/v1/ledgers/", key.ledger, "/accounts/", key.id);
}

std::string TransferPath(std::string_view ledger, std::string_view id) {
  return absl::StrCat("/v1/ledgers/", ToAbsl(ledger), "/transfers/", ToAbsl(id));
}

void NameAssets(const TransactionResult& result, Transaction* transaction) {
  for (size_t i = 0; i < result.assets.size() && i < transaction->transfers.size(); ++i) {
    if (transaction->transfers[i].asset.empty()) transaction->transfers[i].asset = result.assets[i];
  }
}

void AddToken(std::span<const TransactionResult> results, HttpResponse* response) {
  LogTime latest;
  for (const TransactionResult& result : results) {
    if (result.state == TransactionState::kCommitted) latest = std::max(latest, result.committed_at);
  }
  if (latest.value > 0) response->AddHeader("Consistency-Token", EncodeConsistencyToken(latest));
}

void AddStaleness(ReadMode mode, int64_t staleness_us, HttpResponse* response) {
  if (mode == ReadMode::kLocal)
    response->AddHeader("Staleness-Ms", absl::StrCat((staleness_us + 999) / 1000));
}

std::optional<FollowUpRoute> FollowUpRouteOf(RouteId route) {
  using enum RouteId;
  switch (route) {
    case kPostHold:
      return FollowUpRoute{TransferKind::kPost, FollowUpOf::kTransfer};
    case kVoidHold:
      return FollowUpRoute{TransferKind::kVoid, FollowUpOf::kTransfer};
    case kAdjustHold:
      return FollowUpRoute{TransferKind::kAdjust, FollowUpOf::kTransfer};
    case kReverseTransfer:
      return FollowUpRoute{TransferKind::kReverse, FollowUpOf::kTransfer};
    case kCaptureTransaction:
      return FollowUpRoute{TransferKind::kPost, FollowUpOf::kTransaction};
    case kVoidTransaction:
      return FollowUpRoute{TransferKind::kVoid, FollowUpOf::kTransaction};
    case kAdjustTransaction:
      return FollowUpRoute{TransferKind::kAdjust, FollowUpOf::kTransaction};
    case kReverseTransaction:
      return FollowUpRoute{TransferKind::kReverse, FollowUpOf::kTransaction};
    default:
      return std::nullopt;
  }
}

uint32_t LevelOf(const Transaction& transaction) {
  uint32_t level = transaction.id.size() > limits::kIdBytesMax ? LevelOf(Feature::kOrders) : 1;
  const auto is_long = [](const Condition& condition) {
    return condition.account.size() > limits::kIdBytesMax;
  };
  if (IsSettlement(transaction))
    return LevelOf(transaction.transfers.front().extras->settlement->has_payout_rules()
                       ? Feature::kPayouts
                       : Feature::kSettlements);
  if (std::ranges::any_of(transaction.transfers, [](const Transfer& leg) { return leg.extras->advice; }))
    return LevelOf(Feature::kAdvices);
  for (const Transfer& transfer : transaction.transfers) {
    if (std::max(transfer.debit_account.size(), transfer.credit_account.size()) > limits::kIdBytesMax ||
        (transfer.kind == TransferKind::kHold && transfer.amount_mode == AmountMode::kUpTo) ||
        std::ranges::any_of(transfer.conditions, is_long))
      return LevelOf(Feature::kOrders);
    if (transfer.extras.any())
      level = std::max(level, HasOrderFields(*transfer.extras) ? LevelOf(Feature::kOrders)
                                                               : LevelOf(Feature::kCorrections));
  }
  return level;
}

uint32_t LevelOf(const FollowUpRequest& request) {
  if (request.advice) return LevelOf(Feature::kAdvices);
  if (!request.only.empty() || request.recorded) return LevelOf(Feature::kDeclaredOrders);
  if (request.kind == TransferKind::kAdjust && !request.amounts.empty()) return LevelOf(Feature::kShares);
  if (request.has_refund_options()) return LevelOf(Feature::kRefundOptions);
  if (request.needs_derivation() || request.force || request.over_capture || request.pending ||
      request.kind == TransferKind::kAdjust || request.id.size() > limits::kIdBytesMax)
    return LevelOf(Feature::kOrders);
  const bool is_dated =
      request.effective_at_us != 0 || request.effective_on.has_value() || request.concerns.has_value();
  return is_dated || request.refunds_in_part() ? LevelOf(Feature::kCorrections) : 1;
}

Author AuthorOf(const Call& call) {
  const Principal* principal = call.permit.principal.get();
  return {Clipped(call.permit.key_name, limits::kAuthorBytesMax),
          principal == nullptr ? "" : Clipped(principal->person, limits::kAuthorBytesMax)};
}

void CompleteFollowUp(ApiContext& context, const Call& call, FollowUpRequest* request) {
  request->ledger = call.ledger;
  request->of = call.id;
  request->same_metadata = &SameMetadata;
  if (request->id.empty()) request->stem = context.ids.Uuid7(context.clock.WallMicros());
  request->author = AuthorOf(call);
  request->approved_by = call.approved_by;
  request->may_change_advices = call.permit.scopes().Has(Scope::kTransfersAdvice);
  request->ceiling = call.ceiling;
  request->began_us = call.began_us;
}

HttpResponse ReadProblem(const absl::Status& status, ApiCode not_found, std::string_view path) {
  switch (status.code()) {
    case absl::StatusCode::kCancelled:
      return AbandonedProblem(path);
    case absl::StatusCode::kNotFound:
      return ProblemAt(not_found, path);
    case absl::StatusCode::kInvalidArgument:
      return RenderFieldErrors(
          {FieldError{ApiCode::kInvalidField, FieldPlace::kQuery, "recovery",
                      "must be the token from the Location header of a 202 response for this transfer"}},
          path);
    case absl::StatusCode::kResourceExhausted:
      return ProblemAt(ApiCode::kOverloaded, path,
                       "too many concurrent requests; this attempt had no effect. Retry the request");
    case absl::StatusCode::kFailedPrecondition:
      return ProblemAt(ApiCode::kIndexBuilding, path,
                       absl::StrCat(status.message(), ". Indexing is in progress, so retry later"));
    case absl::StatusCode::kDeadlineExceeded:
      return ProblemAt(ApiCode::kUnavailable, path,
                       "the request timed out; this attempt had no effect. Retry the request");
    case absl::StatusCode::kUnavailable:
      return ProblemAt(UnavailableCode(CauseOf(status)), path,
                       absl::StrCat(status.message(), "; this attempt had no effect. Retry the request"));
    default:
      return ProblemAt(ApiCode::kUnavailable, path,
                       "the data cannot be read right now; this attempt had no effect. Retry the request");
  }
}

HttpResponse UnknownOutcome(std::string_view path, std::string_view advice) {
  Problem problem{KindOf(ApiCode::kUnavailable),
                  absl::StrCat("The outcome is unknown: the request may have taken effect. ", ToAbsl(advice)),
                  std::string(path),
                  {}};
  problem.kind.retryable = false;
  return RenderProblem(problem);
}

HttpResponse InDoubtAt(std::string_view id, std::string_view location) {
  HttpResponse response;
  response.status = 202;
  response.AddLocation(location);
  JsonFields(&response.body).Text("id", id).Text("status", "in_doubt");
  return response;
}

HttpResponse AbandonedProblem(std::string_view path) {
  return ProblemAt(
      ApiCode::kInternal, path,
      "the server is shutting down, and the outcome of this request is unknown. Retry with the same id");
}

}  // namespace paxledger
