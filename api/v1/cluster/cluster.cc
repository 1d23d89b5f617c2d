#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "api/v1/common/handlers.h"
#include "api/v1/requests/cluster_wish.h"
#include "api/v1/responses/render.h"
#include "base/bytes.h"
#include "base/text/fields.h"
#include "cluster/balance/placement_planner.h"
#include "cluster/limits.h"
#include "cluster/settings.h"

namespace paxledger {

namespace {

/// nullopt: it was done.
std::optional<HttpResponse> RefusalOf(const DirectoryResult& result, std::string_view path) {
  std::string text(DirectoryOutcomeText(result.outcome));
  switch (result.outcome) {
    case DirectoryOutcome::kDone:
      return std::nullopt;
    case DirectoryOutcome::kVersionMismatch:
      return ProblemAt(ApiCode::kPreconditionFailed, path, std::move(text));
    case DirectoryOutcome::kUnknownNode:
    case DirectoryOutcome::kUnknownShard:
    case DirectoryOutcome::kUnknownChange:
      return ProblemAt(ApiCode::kNotFound, path, std::move(text));
    case DirectoryOutcome::kMalformedField:
      return RenderFieldErrors({FieldError{ApiCode::kInvalidField, FieldPlace::kBody, "", std::move(text)}},
                               path);
    case DirectoryOutcome::kNameTaken:
    case DirectoryOutcome::kLastOfDataCentre:
    case DirectoryOutcome::kWrongState:
    case DirectoryOutcome::kFull:
    case DirectoryOutcome::kAnotherRelease:
    case DirectoryOutcome::kChangedSince:
    case DirectoryOutcome::kLevelTooLow:
    case DirectoryOutcome::kNotActive:
      return ProblemAt(ApiCode::kClusterChangeRefused, path, std::move(text));
  }
  return std::nullopt;
}

Task<HttpResponse> Change(ApiContext& context, Call call, ParsedWish wish) {
  if (!wish.errors.empty()) co_return RenderFieldErrors(std::move(wish.errors), call.path);
  std::string& request = wish.command.request;
  if (request.empty()) request = call.idempotency_key;
  if (request.empty()) request = context.ids.Uuid7(context.clock.WallMicros());
  absl::StatusOr<DirectoryResult> result =
      co_await context.node.Ask(&ClusterService::ChangeCluster, std::move(wish.command), call.deadline);
  if (absl::IsCancelled(result.status())) co_return AbandonedProblem(call.path);
  if (absl::IsFailedPrecondition(result.status()))
    co_return ProblemAt(ApiCode::kClusterChangeRefused, call.path, std::string(result.status().message()));
  if (!result.ok()) co_return UnknownOutcome(call.path);
  std::optional<HttpResponse> refused = RefusalOf(*result, call.path);
  if (refused.has_value()) co_return *std::move(refused);
  co_return RenderDirectoryResult(*result);
}

using ParseNode = ParsedWish (*)(JsonValue value, std::string_view name);

Task<HttpResponse> ChangeNode(ApiContext& context, Call call, ParseNode parse) {
  absl::Status json = context.json.Parse(call.body);
  if (!json.ok()) co_return ProblemAt(ApiCode::kMalformedRequest, call.path, std::string(json.message()));
  if (!IsNodeName(call.id)) co_return ProblemAt(ApiCode::kNotFound, call.path);
  ParsedWish wish = parse(context.json.root(), call.id);
  HttpResponse response = co_await Change(context, std::move(call), std::move(wish));
  co_return response;
}

Authorship AuthorOf(ApiContext& context, const Call& call) {
  return {context.clock.WallMicros(), call.permit.key_name.substr(0, limits::kRemarkBytesMax)};
}

}  // namespace

Task<HttpResponse> GetCluster(ApiContext& context, Call call) {
  absl::StatusOr<ClusterReport> report = co_await context.node.Ask(&ClusterService::ReadCluster);
  if (!report.ok()) co_return AbandonedProblem(call.path);
  co_return RenderCluster(*report);
}

Task<HttpResponse> GetClusterNodes(ApiContext& context, Call call) {
  absl::StatusOr<ClusterReport> report = co_await context.node.Ask(&ClusterService::ReadCluster);
  if (!report.ok()) co_return AbandonedProblem(call.path);
  co_return RenderClusterNodes(*report);
}

Task<HttpResponse> PutClusterNode(ApiContext& context, Call call) {
  return ChangeNode(context, std::move(call), ParseNodeWish);
}

Task<HttpResponse> ReplaceClusterNode(ApiContext& context, Call call) {
  return ChangeNode(context, std::move(call), ParseReplacement);
}

Task<HttpResponse> TrustDisk(ApiContext& context, Call call) {
  if (!IsNodeName(call.id)) co_return ProblemAt(ApiCode::kNotFound, call.path);
  if (std::optional<HttpResponse> rejected = RejectFields(context, call)) co_return *std::move(rejected);
  absl::StatusOr<DiskStanding> told =
      co_await context.node.Ask(&ClusterService::TrustDisk, std::string(call.id));
  if (absl::IsCancelled(told.status())) co_return AbandonedProblem(call.path);
  if (!told.ok())
    co_return ProblemAt(ApiCode::kClusterChangeRefused, call.path, std::string(told.status().message()));
  HttpResponse response;
  JsonFields(&response.body).Text("node", call.id).Text("disk_standing", DiskStandingName(*told));
  co_return response;
}

Task<HttpResponse> AcceptClock(ApiContext& context, Call call) {
  if (!IsNodeName(call.id)) co_return ProblemAt(ApiCode::kNotFound, call.path);
  if (std::optional<HttpResponse> rejected = RejectFields(context, call)) co_return *std::move(rejected);
  const absl::StatusOr<int64_t> moved_us = co_await context.node.Ask(&ClusterService::AcceptClock, call.id);
  if (absl::IsCancelled(moved_us.status())) co_return AbandonedProblem(call.path);
  if (!moved_us.ok())
    co_return ProblemAt(ApiCode::kClusterChangeRefused, call.path, std::string(moved_us.status().message()));
  HttpResponse response;
  {
    JsonFields to(&response.body);
    AddTime(to.Text("node", call.id).Number("moved_us", *moved_us), "time", context.clock.WallMicros());
  }
  co_return response;
}

Task<HttpResponse> PutClusterLevel(ApiContext& context, Call call) {
  absl::Status json = context.json.Parse(call.body);
  if (!json.ok()) co_return ProblemAt(ApiCode::kMalformedRequest, call.path, std::string(json.message()));
  ParsedWish wish = ParseLevelWish(context.json.root());
  HttpResponse response = co_await Change(context, std::move(call), std::move(wish));
  co_return response;
}

Task<HttpResponse> PutClusterShard(ApiContext& context, Call call) {
  absl::Status json = context.json.Parse(call.body);
  if (!json.ok()) co_return ProblemAt(ApiCode::kMalformedRequest, call.path, std::string(json.message()));
  std::optional<uint64_t> shard = ParseUint64(call.id);
  if (!shard.has_value() || *shard >= context.service.shards())
    co_return ProblemAt(ApiCode::kNotFound, call.path);
  ParsedWish wish = ParseShardWish(context.json.root(), ShardId{static_cast<uint32_t>(*shard)});
  HttpResponse response = co_await Change(context, std::move(call), std::move(wish));
  co_return response;
}

Task<HttpResponse> GetRebalance(ApiContext& context, Call call) {
  const absl::StatusOr<LoadReport> report = co_await context.node.Ask(&ClusterService::ReadLoad);
  if (!report.ok()) co_return AbandonedProblem(call.path);
  co_return RenderRebalancePlan(*report, PlanRebalance(report->directory, report->loads));
}

Task<HttpResponse> PostRebalance(ApiContext& context, Call call) {
  if (std::optional<HttpResponse> malformed = ReadJson(context, call)) co_return *std::move(malformed);
  ParsedWish parsed = ParseRebalance(context.json.root());
  HttpResponse response = co_await Change(context, std::move(call), std::move(parsed));
  co_return response;
}

Task<HttpResponse> PutSetting(ApiContext& context, Call call) {
  if (std::optional<HttpResponse> malformed = ReadJson(context, call)) co_return *std::move(malformed);
  SettingWish setting{.key = {call.id}, .by = AuthorOf(context, call)};
  ParsedWish wish = ParseSettingWish(context.json.root(), &setting);
  if (!wish.errors.empty()) co_return RenderFieldErrors(std::move(wish.errors), call.path);
  if (!setting.key.ledger.empty() && !context.ledgers.IsCached(setting.key.ledger)) {
    absl::StatusOr<bool> known = co_await context.ledgers.Exists(setting.key.ledger, call.deadline);
    if (!known.ok()) co_return ReadProblem(known.status(), ApiCode::kLedgerNotFound, call.path);
    if (!*known) co_return ProblemAt(ApiCode::kLedgerNotFound, call.path);
  }
  absl::StatusOr<SettingChange> change = PlanChange(setting, context.node.fleet()->directory);
  if (!change.ok()) {
    const ApiCode code =
        absl::IsInvalidArgument(change.status()) ? ApiCode::kInvalidField : ApiCode::kClusterChangeRefused;
    co_return ProblemAt(code, call.path, std::string(change.status().message()));
  }
  wish.command.change = *std::move(change);
  HttpResponse response = co_await Change(context, std::move(call), std::move(wish));
  co_return response;
}

Task<HttpResponse> PostUndo(ApiContext& context, Call call) {
  if (call.body.empty()) call.body = "{}";
  if (std::optional<HttpResponse> malformed = ReadJson(context, call)) co_return *std::move(malformed);
  const std::optional<uint64_t> version = ParseUint64(call.id);
  if (!version.has_value()) co_return ProblemAt(ApiCode::kNotFound, call.path);
  if (const absl::Status may = CheckUndo(*version, context.node.fleet()->directory); !may.ok())
    co_return ProblemAt(ApiCode::kClusterChangeRefused, call.path, std::string(may.message()));
  ParsedWish wish = ParseUndo(context.json.root(), {*version, AuthorOf(context, call)});
  HttpResponse response = co_await Change(context, std::move(call), std::move(wish));
  co_return response;
}

Task<HttpResponse> PostDrill(ApiContext& context, Call call) {
  if (std::optional<HttpResponse> malformed = ReadJson(context, call)) co_return *std::move(malformed);
  ParsedWish wish = ParseDrill(context.json.root(), AuthorOf(context, call));
  HttpResponse response = co_await Change(context, std::move(call), std::move(wish));
  co_return response;
}

}  // namespace paxledger
