// The routes outside /v1: the front page, the contract, metrics and probes.
#include <utility>

#include "absl/strings/str_cat.h"
#include "api/v1/common/handlers.h"
#include "api/v1/common/query.h"
#include "api/v1/site/console.h"
#include "cluster/settings.h"
#include "services/auth/keyring.h"

namespace paxledger {
namespace {

constexpr absl::Duration kReadKeysTimeout = absl::Milliseconds(300);  // well below the timeout of a probe

}  // namespace

Task<HttpResponse> GetMetrics(ApiContext& context, Call) {
  HttpResponse response;
  response.content_type = "text/plain; version=0.0.4; charset=utf-8";
  response.body = context.metrics.Render();
  co_return response;
}

Task<HttpResponse> GetFrontPage(ApiContext& context, Call call) {
  const bool wants_page = Accepts(call.accept, "text/html");
  if (wants_page) {
    if (std::optional<HttpResponse> page = ConsolePage(*context.node.fleet(), context.console_sign_ins))
      co_return *std::move(page);
  }
  HttpResponse response;
  response.AddHeader("Vary", "Accept");
  response.content_type = "text/plain; charset=utf-8";
  response.body = absl::StrCat(
      "PaxLedger: a transactional payment ledger, replicated across data centres.\n", "This is data centre ",
      context.data_centre, ".\n\n", "/docs           API reference\n",
      "/openapi.json   API specification (OpenAPI 3.1)\n",
      "/v1/ledgers     ledgers; send Authorization: Bearer <API key>\n",
      "/readyz         whether this node is ready for requests\n", "/metrics        Prometheus metrics\n");
  if (wants_page)
    response.body.append(
        "\nThis build has no web console, because it was built without Node.js (see "
        "docs/guides/console.md).\n");
  co_return response;
}

Task<HttpResponse> GetOpenApi(ApiContext&, Call) {
  HttpResponse response;
  response.body = OpenApiJson();
  co_return response;
}

Task<HttpResponse> GetLive(ApiContext&, Call) {
  HttpResponse response;
  response.body = R"({"status":"alive"})";
  co_return response;
}

Task<HttpResponse> GetReady(ApiContext& context, Call call) {
  std::vector<FieldError> errors;
  const std::string* given = call.Parameter("all_shards");
  const bool all_shards =
      given != nullptr && (given->empty() || ReadFlagParameter(call, "all_shards", &errors) == true);
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  if (context.draining.load(std::memory_order_relaxed)) {
    co_return ProblemAt(ApiCode::kUnavailable, call.path, "this node is shutting down. Use another endpoint");
  }
  const std::shared_ptr<const FleetView> fleet = context.node.fleet();
  if (fleet->self.state != NodeState::kActive)
    co_return ProblemAt(ApiCode::kUnavailable, call.path, "this node is drained. Use another endpoint");
  if (fleet->settings.Of(Setting::kNodeRest) != 0)
    co_return ProblemAt(ApiCode::kUnavailable, call.path,
                        "this node is cordoned (setting node.cordon). Use another endpoint");
  Answer<absl::Status> answer(context.queue);
  if (all_shards) {
    context.service.Ready(answer.Callback());
  } else {
    context.service.ReadyForSomeShard(answer.Callback());
  }
  std::optional<absl::Status> status = co_await answer;
  if (!status.has_value()) co_return AbandonedProblem(call.path);
  if (!status->ok()) co_return ProblemAt(ApiCode::kUnavailable, call.path, std::string(status->message()));
  // A node that has just started knows no key of the cluster yet. If shard 0 is down, the keys of the file still work.
  if (context.authenticator.keyring().list() == nullptr && context.node.IsActive(Feature::kAccess)) {
    const absl::StatusOr<AccessStore::Head> keys =
        co_await context.access.Read(DeadlineAfter(context.clock, kReadKeysTimeout));
    keys.IgnoreError();
  }
  HttpResponse response;
  response.body = R"({"status":"ready"})";
  co_return response;
}

}  // namespace paxledger
