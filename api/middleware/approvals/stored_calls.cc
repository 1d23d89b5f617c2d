#include "api/middleware/approvals/stored_calls.h"

#include <algorithm>
#include <cstddef>
#include <memory>
#include <span>
#include <utility>

#include "absl/strings/str_cat.h"
#include "api/v1/common/routes.h"
#include "api/v1/responses/render.h"
#include "base/json/json_fields.h"
#include "base/json/json_member.h"
#include "base/text/clipped.h"
#include "cluster/limits.h"

namespace paxledger {

WaitingRequest WaitingRequestOf(const Call& call) {
  WaitingRequest request{std::string(call.spec->method),
                         std::string(call.spec->pattern),
                         call.ledger,
                         call.id,
                         call.idempotency_key,
                         call.if_match,
                         call.body.empty() ? "{}" : call.body,
                         {call.permit.key_name},
                         call.permit.reference()};
  if (const Principal* principal = call.permit.principal.get()) {
    request.asker.person = principal->person;
    request.asker.ledgers = principal->ledgers;
    request.asker.scopes = principal->scopes;
    request.asker.quota = principal->quota;
    request.asker.by_short_token = principal->by_short_token;
    request.asker.sandboxes_only = principal->sandboxes_only;
  }
  return request;
}

std::optional<Call> CallOf(const WaitingRequest& request) {
  const std::span<const RouteSpec> routes = Routes();
  const auto spec = std::ranges::find_if(routes, [&](const RouteSpec& route) {
    return route.method == request.method && route.pattern == request.pattern;
  });
  if (spec == routes.end()) return std::nullopt;
  Call call;
  call.route = spec->id;
  call.spec = &*spec;
  call.permit = {spec->scope, std::make_shared<const Principal>(request.asker), request.asker.name};
  call.path = request.Path();
  call.ledger = request.ledger;
  call.id = request.id;
  call.idempotency_key = request.idempotency_key;
  call.if_match = request.if_match;
  call.body = request.body;
  return call;
}

Approval::Ending EndingOf(const HttpResponse& response) {
  constexpr size_t kTitleBytesMax = 96;  // so that an approval fits a row
  JsonDocument problem;
  if (response.status < 400 || !problem.Parse(response.body).ok()) return {response.status};
  return {response.status, Clipped(JsonMemberText(problem.root(), "code"), limits::kIdBytesMax),
          Clipped(JsonMemberText(problem.root(), "title"), kTitleBytesMax),
          Clipped(JsonMemberText(problem.root(), "detail"), limits::kRemarkBytesMax)};
}

LoggedRequest LoggedRequestOf(const Call& call, const Digest& body) {
  std::string query;
  for (const QueryParameter& parameter : call.query)
    absl::StrAppend(&query, query.empty() ? "" : "&", parameter.name, "=", parameter.value);
  const Principal* principal = call.permit.principal.get();
  return {call.permit.key_name,
          principal == nullptr ? std::string_view() : principal->person,
          call.spec->method,
          call.spec->pattern,
          call.ledger,
          call.id,
          std::move(query),
          call.request_id,
          body,
          "",
          call.client_address};
}

HttpResponse ApprovalProblem(const Approval& approval, ApiCode code, std::string detail,
                             std::string_view instance, int64_t now_us) {
  return ApprovalProblem(approval, {KindOf(code), std::move(detail), std::string(instance), {}}, now_us);
}

HttpResponse ApprovalProblem(const Approval& approval, Problem problem, int64_t now_us) {
  {
    JsonFields figures(&problem.figures);
    JsonFields to(figures.Value("approval"));
    to.Text("id", approval.id)
        .Text("ledger", approval.ledger)
        .Text("status", ApprovalStatusName(approval.StatusAt(now_us)))
        .Text("digest", approval.digest);
    AddTime(to, "expires_at", approval.expires_us());
    to.Text("url", approval.Url());
  }
  HttpResponse response = RenderProblem(problem);
  response.AddLocation(approval.Url());
  return response;
}

HttpResponse ApprovalNeeded(const Approval& approval, std::string_view instance, int64_t now_us) {
  return ApprovalProblem(
      approval, ApiCode::kApprovalNeeded,
      absl::StrCat(
          "nothing was changed yet: another person must approve this request (ledgerctl approval get ",
          approval.id, " --ledger ", approval.ledger, "). Repeat the same request to get its outcome"),
      instance, now_us);
}

Approval NewApproval(const Call& call, const WaitingRequest& request, const ApprovalJudgement& waiting,
                     int64_t now_us) {
  Approval approval;
  approval.ledger = waiting.ledgers.front();
  approval.digest = request.Meaning().hex();
  approval.id = Approval::IdOf(now_us, approval.digest);
  approval.reason = waiting.reason;
  approval.method = request.method;
  approval.path = request.Path();
  approval.asked = Approval::Act::Of(call.permit, now_us, "");
  approval.amounts = ApprovedAmounts(waiting.moves.value_or(MovedAmounts{}), waiting.ledgers);
  return approval;
}

}  // namespace paxledger
