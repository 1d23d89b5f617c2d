#include "api/v1/audit/jobs_anywhere.h"

#include <algorithm>
#include <compare>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "api/v1/audit/neighbour_words.h"
#include "api/v1/responses/render_jobs.h"
#include "audit/jobs/jobs.h"
#include "base/json/json_document.h"
#include "base/json/json_string.h"
#include "services/runtime/peer_call.h"

namespace paxledger {
namespace {

constexpr PeerCall<NeighbourQuestion, NeighbourPiece> kJobCall{EncodeNeighbourQuestion, DecodeNeighbourPiece};

/// What of a long body is missing yet, from the node that sent its beginning.
Task<HttpResponse> ReadRest(ApiContext& context, NeighbourQuestion question, ReplicaId node,
                            NeighbourPiece first) {
  HttpResponse response = std::move(first.response);
  while (response.body.size() < first.total) {
    question.offset = response.body.size();
    auto replies = co_await CallPeers(context.node, kJobCall, question, node, question.call.deadline);
    if (!replies.ok()) co_return AbandonedProblem(question.call.path);
    const std::optional<NeighbourPiece> piece =
        replies->empty() ? std::nullopt : std::move(replies->front().response);
    if (!piece.has_value() || piece->total != first.total || piece->response.body.empty()) {
      co_return ProblemAt(ApiCode::kUnavailable, question.call.path,
                          "the node that has the result stopped responding. Retry later");
    }
    response.body.append(piece->response.body);
  }
  co_return response;
}

/// The items of `{"data":[…]}` with the time that orders them.
struct Item {
  std::string time;
  std::string text;
  std::string id;
  friend auto operator<=>(const Item&, const Item&) = default;
};

void ReadItems(JsonDocument& json, std::string_view list, std::vector<Item>* out) {
  if (!json.Parse(list).ok()) return;
  const JsonValue root = json.root();
  for (auto member = root.begin(); member != root.end(); ++member) {
    const bool is_data = (*member).text() == "data";
    ++member;
    if (!is_data) continue;
    for (const JsonValue value : *member) {
      Item& item = out->emplace_back();
      item.text = value.raw();
      for (auto at = value.begin(); at != value.end(); ++at) {
        const std::string_view name = (*at).text();
        ++at;
        if (name == "id") item.id = (*at).text();
        if (name == "created_at" || name == "made_at") item.time = (*at).text();
      }
    }
  }
}

/// `silent`: data centres whose part is missing.
HttpResponse RenderList(std::vector<Item> items, const std::vector<std::string>& silent) {
  absl::flat_hash_set<std::string> seen;
  std::erase_if(items, [&](const Item& item) { return !seen.insert(item.id).second; });
  std::sort(items.begin(), items.end(), std::greater<>());
  HttpResponse response;
  response.body = absl::StrCat(
      "{\"data\":[",
      absl::StrJoin(items, ",", [](std::string* out, const Item& item) { out->append(item.text); }), "]");
  if (!silent.empty()) {
    response.body.append(",\"silent\":[");
    for (const std::string& name : silent) {
      if (response.body.back() == '"') response.body.push_back(',');
      AppendJsonString(&response.body, name);
    }
    response.body.push_back(']');
  }
  response.body.push_back('}');
  return response;
}

bool IsList(RouteId route) {
  return route == RouteId::kListAuditReports || route == RouteId::kListReconciliations;
}

HttpResponse BegunHere(ApiContext& context, audit::JobKind kind, const Call& call, const Digest& body) {
  const absl::StatusOr<audit::BegunJob> begun = context.jobs.FindBegun(kind, call.id, body);
  if (absl::IsAlreadyExists(begun.status())) return ProblemAt(ApiCode::kIdempotencyConflict, call.path);
  if (!begun.ok()) return ProblemAt(ApiCode::kNotFound, call.path);
  return RenderStarted(*begun, absl::StrCat(call.path, "/", call.id));
}

HttpResponse ReconciliationHere(ApiContext& context, const Call& call) {
  std::optional<audit::JobView> job = context.jobs.Find(audit::JobKind::kReconciliation, call.id);
  if (!job.has_value()) return ProblemAt(ApiCode::kNotFound, call.path);
  // A result with text that expires is not kept in memory. It was stored just now, so the caller's next request finds it.
  if (job->state == audit::JobState::kDone && job->result->empty()) {
    job->state = audit::JobState::kRunning;
    job->ended_at_us = 0;
  }
  return RenderJob(*job, call);
}

/// What needs no disk.
Task<HttpResponse> InMemoryHere(ApiContext& context, Call call, Digest body) {
  using audit::JobKind;
  if (call.route == RouteId::kListReconciliations)
    co_return RenderJobs(context.jobs.List(JobKind::kReconciliation));
  if (call.route == RouteId::kReadReconciliation) co_return ReconciliationHere(context, call);
  const JobKind kind = call.route == RouteId::kPostAuditReport ? JobKind::kReport : JobKind::kReconciliation;
  co_return BegunHere(context, kind, call, body);
}

}  // namespace

Task<HttpResponse> JobHere(ApiContext& context, Call call, Digest body) {
  if (call.route == RouteId::kListAuditReports) return ReportsHere(context, std::move(call));
  if (call.route == RouteId::kReadAuditReport) return ReportHere(context, std::move(call));
  return InMemoryHere(context, std::move(call), body);
}

Task<HttpResponse> JobAnywhere(ApiContext& context, Call call, Digest body, std::string kept) {
  HttpResponse here = co_await JobHere(context, call, body);
  const bool lists = IsList(call.route);
  if (here.status != (lists ? 200 : 404)) co_return here;
  const NeighbourQuestion question{std::move(call), body};
  auto replies = co_await CallPeers(context.node, kJobCall, question, std::nullopt, question.call.deadline);
  if (!replies.ok()) co_return AbandonedProblem(question.call.path);
  std::vector<Item> items;
  if (lists) ReadItems(context.json, kept, &items);
  if (lists) ReadItems(context.json, here.body, &items);
  std::vector<std::string> silent;
  for (PeerReply<NeighbourPiece>& one : *replies) {
    std::optional<NeighbourPiece>& piece = one.response;
    if (!piece.has_value()) {
      silent.push_back(one.data_centre);
      continue;
    }
    if (piece->response.status == 404) continue;
    HttpResponse whole = co_await ReadRest(context, question, one.node, *std::move(piece));
    if (!lists) co_return whole;
    ReadItems(context.json, whole.body, &items);
  }
  if (lists) co_return RenderList(std::move(items), silent);
  if (silent.empty()) co_return here;
  co_return ProblemAt(
      ApiCode::kUnavailable, question.call.path,
      absl::StrCat("not found in any reachable data centre, but it may be in one that did not respond: ",
                   absl::StrJoin(silent, ", "), ". Retry later"));
}

Task<void> AnswerNeighbour(ApiContext& context, std::string question,
                           absl::AnyInvocable<void(std::string)> reply) {
  std::optional<NeighbourQuestion> asked = DecodeNeighbourQuestion(question);
  if (!asked.has_value()) {
    reply("");
    co_return;
  }
  const uint64_t offset = asked->offset;
  const HttpResponse response = co_await JobHere(context, std::move(asked->call), asked->body);
  reply(EncodeNeighbourPiece(response, offset));
}

}  // namespace paxledger
