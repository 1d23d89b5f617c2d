#include <algorithm>
#include <functional>
#include <optional>
#include <string>
#include <utility>

#include "absl/strings/str_cat.h"
#include "api/http/wire/limits.h"
#include "api/v1/audit/jobs_anywhere.h"
#include "api/v1/common/errands.h"
#include "api/v1/common/handlers.h"
#include "api/v1/reconciliations/reconciliation_request.h"
#include "api/v1/responses/render_jobs.h"
#include "base/digest.h"
#include "base/json/canonical_json.h"
#include "base/level.h"
#include "services/jobs/upload_keys.h"
#include "txn/shard/limits.h"

namespace paxledger {

namespace {

constexpr audit::JobKind kKind = audit::JobKind::kReconciliation;

constexpr char kPath[] = "/v1/audit/reconciliations";
constexpr std::ptrdiff_t kLargeWaitingMax = 2;  // jobs before one whose file is larger than any other body

KeyStoreAccess KeyStoreOf(const ApiContext& context) {
  return {context.service, context.clock, context.vault, context.cluster_id};
}

/// An errand that calls `work` with the stored reconciliations.
Errand OnStored(const ApiContext& context,
                absl::AnyInvocable<absl::StatusOr<HttpResponse>(audit::KeptReconciliations&)> work) {
  return [access = KeyStoreOf(context), work = std::move(work)](audit::Archive& archive) mutable {
    UploadKeys keys(access, archive.run());
    audit::KeptReconciliations all(archive, keys);
    return work(all);
  };
}

absl::StatusOr<HttpResponse> BegunAndKept(const Call& call, const Digest& request,
                                          audit::KeptReconciliations& all) {
  const absl::StatusOr<audit::KeptJob> kept = all.Find(call.id);
  if (!kept.ok()) return kept.status();
  if (kept->request != request) return ProblemAt(ApiCode::kIdempotencyConflict, call.path);
  return RenderStarted({kept->job, true}, absl::StrCat(kPath, "/", call.id));
}

absl::StatusOr<HttpResponse> ReadKept(const Call& call, audit::KeptReconciliations& all) {
  absl::StatusOr<audit::KeptJob> kept = all.Find(call.id);
  absl::StatusOr<audit::Worksheet> sheet = kept.ok() ? all.LoadUnexpired(call.id) : kept.status();
  if (!sheet.ok()) return sheet.status();
  kept->job.result =
      std::make_shared<audit::Documents>(RenderReconciliation(BooksOf(call.id, *std::move(sheet))));
  return RenderJob(kept->job, call);
}

absl::StatusOr<HttpResponse> ListKept(audit::KeptReconciliations& all) {
  const absl::StatusOr<std::vector<audit::JobView>> jobs = all.List();
  if (!jobs.ok()) return jobs.status();
  return RenderJobs(*jobs);
}

absl::StatusOr<audit::Documents> RunReconciliation(const KeyStoreAccess& access,
                                                   ReconciliationRequest request, audit::JobRun& run) {
  UploadKeys keys(access, run);
  const absl::StatusOr<ReconciledBooks> books =
      ReconcileBooks(access.service, access.clock, keys, std::move(request), run);
  if (!books.ok()) return books.status();
  // The job table must not keep text that expires.
  if (keys.was_used()) return audit::Documents();
  return RenderReconciliation(*books);
}

std::optional<HttpResponse> RejectRetention(const ApiContext& context, const Call& call) {
  if (std::optional<HttpResponse> early = RequireFeature(Feature::kArchive, context, call)) return early;
  if (context.vault != nullptr) return std::nullopt;
  return ProblemAt(ApiCode::kNoKeyStore, call.path,
                   "a retention time needs a key store, and this node has no master key; nothing was stored. "
                   "Configure one on every node, or omit retention_seconds");
}

Task<HttpResponse> Begin(ApiContext& context, Call call, ParsedReconciliation parsed) {
  if (!parsed.errors.empty()) co_return RenderFieldErrors(std::move(parsed.errors), call.path);
  ReconciliationRequest request = std::move(parsed.request);
  const auto retention_us = static_cast<int64_t>(request.retention_s) * 1'000'000;
  if (std::optional<HttpResponse> rejected =
          retention_us == 0 ? std::nullopt : RejectRetention(context, call))
    co_return *std::move(rejected);
  const Digest meaning = request.digest;
  request.who = call.permit.key_name;
  request.created_at_us = context.clock.WallMicros();
  call.route = RouteId::kPostReconciliation;
  call.path = kPath;
  call.body.clear();
  std::optional<HttpResponse> differs = SettleId(call, &request.id);
  if (differs.has_value()) co_return *std::move(differs);
  if (request.id.empty()) {
    request.id = context.ids.Uuid7(context.clock.WallMicros());
  } else {
    call.id = request.id;
    HttpResponse begun = co_await JobAnywhere(context, call, meaning);
    if (begun.status == 202 || begun.status == 409) co_return begun;
    Errand find = OnStored(context, std::bind_front(BegunAndKept, call, meaning));
    HttpResponse kept = co_await RunErrand(context, call.path, std::move(find));
    if (kept.status != 404) co_return kept;
  }
  const std::string id = request.id;
  const std::string path = absl::StrCat(kPath, "/", id);

  absl::StatusOr<AccountRead> read = co_await context.node.Ask(
      &AccountService::ReadAccount, request.account, ReadMode::kSnapshot, call.after, call.deadline);
  if (!read.ok()) co_return ReadProblem(read.status(), ApiCode::kAccountNotFound, call.path);
  if (!read->account.has_value()) co_return ProblemAt(ApiCode::kAccountNotFound, call.path);
  request.asset = read->account->spec.asset;
  const bool crowded = std::ranges::count(context.jobs.List(kKind), audit::JobState::kWaiting,
                                          &audit::JobView::state) >= kLargeWaitingMax;
  if (crowded && request.csv.size() > limits::kBodyBytesMax)
    co_return ProblemAt(ApiCode::kOverloaded, call.path, "too many jobs are waiting");

  absl::StatusOr<audit::BegunJob> job = context.jobs.StartOrFind(
      kKind, id, meaning,
      [access = KeyStoreOf(context), taken = std::move(request)](audit::JobRun& run) mutable {
        return RunReconciliation(access, std::move(taken), run);
      });
  if (absl::IsAlreadyExists(job.status())) co_return ProblemAt(ApiCode::kIdempotencyConflict, call.path);
  if (!job.ok()) co_return ProblemAt(ApiCode::kOverloaded, call.path, std::string(job.status().message()));
  // The message of a failure can quote the file.
  if (retention_us != 0) context.jobs.ExpireAfter(kKind, id, retention_us);
  co_return RenderStarted(*job, path);
}

}  // namespace

Task<HttpResponse> PostReconciliation(ApiContext& context, Call call) {
  std::optional<HttpResponse> malformed = ReadJson(context, call);
  if (malformed.has_value()) co_return *std::move(malformed);
  ParsedReconciliation parsed = ParseReconciliation(context.json.root());
  if (parsed.errors.empty()) parsed.request.digest = DigestOfMeaning(context.json.root(), "id");
  HttpResponse response = co_await Begin(context, std::move(call), std::move(parsed));
  co_return response;
}

Task<HttpResponse> PostStatement(ApiContext& context, Call call) {
  ParsedReconciliation parsed = ParseStatement(call);
  call.deadline = DeadlineAfter(
      context.clock, absl::Microseconds(limits::kRequestTimeoutDefaultUs));  // the upload may have taken long
  return Begin(context, std::move(call), std::move(parsed));
}

Task<HttpResponse> PostDecisions(ApiContext& context, Call call) {
  std::optional<HttpResponse> malformed = ReadJson(context, call);
  if (malformed.has_value()) co_return *std::move(malformed);
  std::vector<FieldError> errors;
  std::vector<audit::LineDecision> decisions = ParseDecisions(context.json.root(), &errors);
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  for (audit::LineDecision& decision : decisions) {
    decision.who = call.permit.key_name;
    decision.at_us = context.clock.WallMicros();
  }
  Errand decide = OnStored(context, [id = call.id, decisions](audit::KeptReconciliations& all) {
    return Kept(all.Decide(id, decisions));
  });
  HttpResponse response = co_await RunWritingErrand(context, call.path, std::move(decide));
  co_return response;
}

Task<HttpResponse> GetReconciliations(ApiContext& context, Call call) {
  Errand list = OnStored(context, ListKept);
  HttpResponse kept = co_await RunErrand(context, call.path, std::move(list));
  if (kept.status != 200) co_return kept;
  HttpResponse response = co_await JobAnywhere(context, std::move(call), Digest(), std::move(kept.body));
  co_return response;
}

// What a node has in memory lacks later decisions.
Task<HttpResponse> GetReconciliation(ApiContext& context, Call call) {
  const std::optional<audit::JobView> own = context.jobs.Find(kKind, call.id);
  if (own.has_value() && own->state != audit::JobState::kDone) co_return RenderJob(*own, call);
  Errand read = OnStored(context, std::bind_front(ReadKept, call));
  HttpResponse kept = co_await RunErrand(context, call.path, std::move(read));
  if (kept.status != 404) co_return kept;
  HttpResponse response = co_await JobAnywhere(context, std::move(call));
  co_return response;
}

}  // namespace paxledger
