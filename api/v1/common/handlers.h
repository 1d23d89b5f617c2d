#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "absl/status/status.h"
#include "api/middleware/authentication/admission.h"
#include "api/v1/common/context.h"
#include "api/v1/common/handlers.gen.h"
#include "api/v1/requests/bodies.gen.h"
#include "api/v1/requests/parse.h"
#include "base/level.h"

namespace paxledger {

/// Does what the call asks for: parses, awaits once, maps. An answer for every call, whatever the body holds.
Task<HttpResponse> Handle(ApiContext& context, Call call);

/// The call's handler, behind the access journal and four eyes where they are about it.
Task<HttpResponse> Supervise(ApiContext& context, Call call);
/// `Supervise`, with the outcome that a test asks for where the ledger is a sandbox. For calls of which `MayBeOfSandbox` holds.
Task<HttpResponse> InSandbox(ApiContext& context, Call call);
bool MayBeOfSandbox(const Call& call);
/// False: `Supervise` would only call the handler.
bool IsSupervised(const Call& call);

// What handlers have in common.

/// The rejection of a request that needs a feature; nullopt if it is active.
std::optional<HttpResponse> RequireFeature(Feature feature, const ApiContext& context, const Call& call);
std::optional<HttpResponse> RefuseBelowLevel(uint32_t level, const ApiContext& context, const Call& call);
/// Who sent the call.
Author AuthorOf(const Call& call);
/// Adds what the call says outside its body to a request whose id is settled.
void CompleteFollowUp(ApiContext& context, const Call& call, FollowUpRequest* request);
/// Gives a call that named no time limit the one of the cluster's settings. `account`: who pays, where that is known.
void LimitTime(const FleetView& fleet, std::string_view account, Call& call);

/// One account; nullopt: the server stops.
Task<std::optional<OpenAccountResult>> OpenOne(ApiContext& context, OpenAccountRequest request,
                                               Deadline deadline);
/// The same as a dry run: what it would come to.
Task<std::optional<OpenAccountResult>> TryToOpen(ApiContext& context, OpenAccountRequest request,
                                                 Deadline deadline);

/// A batch as its body has it, or why it has none.
template <class Item>
struct ReadBatch {
  absl::Status malformed;
  ParsedBatch<Item> batch;
};
/// A long body is read on `context.aside`, and others are served here meanwhile. nullopt: the server stops.
Task<std::optional<ReadBatch<Transaction>>> ReadTransfers(ApiContext& context, std::string body,
                                                          std::string ledger);
Task<std::optional<ReadBatch<FollowUpRequest>>> ReadHoldItems(ApiContext& context, std::string body,
                                                              std::string ledger);
Task<std::optional<ReadBatch<OpenAccountRequest>>> ReadAccounts(ApiContext& context, std::string body,
                                                                std::string ledger);

/// Parses the body into `context.json`; an answer says why it cannot.
std::optional<HttpResponse> ReadJson(ApiContext& context, const Call& call);
/// Parses the body into a struct that is generated from its schema. Returns the problem if there is one.
template <class Body>
std::optional<HttpResponse> ReadBody(ApiContext& context, const Call& call, Body* body) {
  const bool is_omitted = call.body.empty() && call.spec->Is(kMayLackBody);
  if (is_omitted) return std::nullopt;
  if (std::optional<HttpResponse> malformed = ReadJson(context, call)) return malformed;
  std::vector<FieldError> errors;
  ParseBody(context.json.root(), &errors, body);
  if (errors.empty()) return std::nullopt;
  return RenderFieldErrors(std::move(errors), call.path);
}
/// For a request that takes no fields: returns the problem unless the body is empty or `{}`.
std::optional<HttpResponse> RejectFields(ApiContext& context, const Call& call);
/// Of the id that a body has and the Idempotency-Key: either will do, two must be the same. It stays empty where there is none.
std::optional<HttpResponse> SettleId(const Call& call, std::string* id);
std::string AccountPath(const LedgerKey& key);
std::string TransferPath(std::string_view ledger, std::string_view id);
/// A transfer that named no asset is shown with that of its accounts.
void NameAssets(const TransactionResult& result, Transaction* transaction);
/// Adds the token of the latest commit among the results.
void AddToken(std::span<const TransactionResult> results, HttpResponse* response);
void AddStaleness(ReadMode mode, int64_t staleness_us, HttpResponse* response);

struct FollowUpRoute {
  TransferKind kind;
  FollowUpOf of;
};
/// nullopt: the route is no capture, void, adjustment or refund.
std::optional<FollowUpRoute> FollowUpRouteOf(RouteId route);
/// The format level that the cluster needs for it.
uint32_t LevelOf(const Transaction& transaction);
uint32_t LevelOf(const FollowUpRequest& request);

/// Of a failed read: nothing happened, so it may be tried again.
HttpResponse ReadProblem(const absl::Status& status, ApiCode not_found, std::string_view path);
/// For a write that may have taken effect: a 503 that is not `retryable`. `advice` says how to find out.
HttpResponse UnknownOutcome(std::string_view path, std::string_view advice = "Send the same request again");
/// A 202 for a write whose outcome is unknown. The client finds out at `location`.
HttpResponse InDoubtAt(std::string_view id, std::string_view location);
/// Of a call whose answer will not come, since the server stops.
HttpResponse AbandonedProblem(std::string_view path);

/// `api/openapi.yaml` as JSON; made at build time.
std::string_view OpenApiJson();

}  // namespace paxledger
