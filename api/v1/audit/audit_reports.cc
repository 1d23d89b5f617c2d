#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "absl/functional/any_invocable.h"
#include "absl/strings/ascii.h"
#include "absl/strings/escaping.h"
#include "absl/strings/str_cat.h"
#include "absl/strings/str_split.h"
#include "api/v1/audit/jobs_anywhere.h"
#include "api/v1/common/errands.h"
#include "api/v1/common/handlers.h"
#include "api/v1/responses/render.h"
#include "api/v1/responses/render_jobs.h"
#include "audit/jobs/report_desk.h"
#include "base/digest.h"
#include "base/json/json_document.h"
#include "base/text/fields.h"

namespace paxledger {
namespace {

using audit::ReportForm;

constexpr audit::JobKind kKind = audit::JobKind::kReport;
constexpr size_t kReportIdBytes = 64;  // a SHA-256; few jobs have so long ids

struct Form {
  std::string_view media_type;
  ReportForm form;
};
constexpr Form kForms[] = {{"application/json", ReportForm::kJson},
                           {"text/html", ReportForm::kHtml},
                           {"text/csv", ReportForm::kCsv}};

/// The first form that is asked for; JSON where none is known.
const Form& FormFor(std::string_view accept) {
  for (absl::string_view part : absl::StrSplit(ToAbsl(accept), ',')) {
    const std::string_view type = ToStd(absl::StripAsciiWhitespace(part.substr(0, part.find(';'))));
    for (const Form& form : kForms) {
      if (form.media_type == type) return form;
    }
  }
  return kForms[0];
}

HttpResponse RenderReport(const audit::ReportStore& reports, const Call& call) {
  const Form& form = FormFor(call.accept);
  absl::StatusOr<std::string> body = reports.Read(call.id, form.form);
  if (absl::IsNotFound(body.status())) return ProblemAt(ApiCode::kNotFound, call.path);
  if (!body.ok()) return ProblemAt(ApiCode::kInternal, call.path, std::string(body.status().message()));
  HttpResponse response;
  response.content_type = form.media_type;
  response.body = *std::move(body);
  response.AddHeader("Vary", "Accept");
  absl::StatusOr<std::string> signature = reports.Read(call.id, ReportForm::kSignature);
  if (signature.ok()) response.AddHeader("Report-Signature", absl::BytesToHexString(*signature));
  return response;
}

HttpResponse RenderReports(const audit::ReportStore& reports) {
  HttpResponse response;
  JsonFields(&response.body)
      .List("data", reports.List(), [](const audit::StoredReport& report, std::string* out) {
        JsonFields to(out);
        AddTime(to.Text("id", report.id), "made_at", report.made_at_us);
        to.Text("verdict", report.verdict);
      });
  return response;
}

/// No id that a client chooses has a tilde, so the jobs of a ledger are apart from all others.
std::string JobSuffixOf(const Call& call) { return call.ledger.empty() ? "" : "~" + call.ledger; }

/// The routes of one ledger do what those of the cluster do, and `ledger` says which reports they are about.
Call AsRoute(RouteId route, Call call) {
  call.route = route;
  return call;
}

/// What `work` makes of files, for which this thread does not wait. nullopt: the server stops.
template <class T>
Task<std::optional<T>> OnDisk(ApiContext& context, absl::AnyInvocable<T()> work) {
  Answer<T> answer(context.queue);
  context.reports->disk().Post(
      [done = answer.Callback(), taken = std::move(work)]() mutable { done(taken()); });
  std::optional<T> made = co_await answer;
  co_return made;
}

}  // namespace

Task<HttpResponse> PostAuditReport(ApiContext& context, Call call) {
  if (context.reports == nullptr) co_return ProblemAt(ApiCode::kNotFound, call.path);
  if (std::optional<HttpResponse> rejected = RejectFields(context, call)) co_return *std::move(rejected);
  if (context.ledgers.Generation(call.ledger) != 0)
    co_return ProblemAt(ApiCode::kNotFound, call.path,
                        "a sandbox holds no real money, and has no audit reports");
  using Replay = audit::ReportDesk::Replay;
  const Replay replay = call.route == RouteId::kRunFullAudit ? Replay::kAllEntries : Replay::kNewEntries;
  const Digest meaning = replay == Replay::kAllEntries ? Sha256("full") : Digest{};
  if (replay == Replay::kAllEntries) call.path = "/v1/audit/reports";
  call.route = RouteId::kPostAuditReport;
  const std::string id =
      (call.idempotency_key.empty() ? context.ids.Uuid7(context.clock.WallMicros()) : call.idempotency_key) +
      JobSuffixOf(call);
  const std::string path =
      absl::StrCat(call.ledger.empty() ? "/v1" : "/v1/ledgers/" + call.ledger, "/audit/reports/", id);
  // What was begun has its room.
  if (!call.idempotency_key.empty()) {
    call.id = id;
    HttpResponse begun = co_await JobAnywhere(context, call, meaning);
    if (begun.status == 202 || begun.status == 409) co_return begun;
  }
  absl::AnyInvocable<absl::Status()> find = [reports = context.reports] { return reports->FindRoom(); };
  const std::optional<absl::Status> room = co_await OnDisk(context, std::move(find));
  if (!room.has_value()) co_return AbandonedProblem(call.path);
  if (!room->ok()) co_return ProblemAt(ApiCode::kUnavailable, call.path, std::string(room->message()));
  const absl::StatusOr<audit::BegunJob> job =
      StartJob(context, call, kKind, {id, meaning},
               [replay, reports = context.reports, by = std::string(call.permit.key_name),
                ledger = call.ledger](audit::JobRun& run) { return reports->Run(run, by, ledger, replay); });
  if (!job.ok()) co_return ProblemAt(ApiCode::kOverloaded, call.path, std::string(job.status().message()));
  co_return RenderStarted(*job, path);
}

Task<HttpResponse> GetAuditReports(ApiContext& context, Call call) {
  return JobAnywhere(context, AsRoute(RouteId::kListAuditReports, std::move(call)));
}
Task<HttpResponse> GetAuditReport(ApiContext& context, Call call) {
  return JobAnywhere(context, AsRoute(RouteId::kReadAuditReport, std::move(call)));
}

Task<HttpResponse> ReportsHere(ApiContext& context, Call call) {
  if (context.reports == nullptr) co_return ProblemAt(ApiCode::kNotFound, call.path);
  absl::AnyInvocable<HttpResponse()> read = [desk = context.reports, ledger = call.ledger] {
    return ledger.empty() ? RenderReports(desk->reports()) : RenderReports(desk->ReportsOf(ledger));
  };
  std::optional<HttpResponse> response = co_await OnDisk(context, std::move(read));
  co_return response.has_value() ? *std::move(response) : AbandonedProblem(call.path);
}

Task<HttpResponse> ReportHere(ApiContext& context, Call call) {
  if (context.reports == nullptr) co_return ProblemAt(ApiCode::kNotFound, call.path);
  if (call.id.size() == kReportIdBytes) {
    absl::AnyInvocable<HttpResponse()> read = [desk = context.reports, call] {
      return call.ledger.empty() ? RenderReport(desk->reports(), call)
                                 : RenderReport(desk->ReportsOf(call.ledger), call);
    };
    std::optional<HttpResponse> response = co_await OnDisk(context, std::move(read));
    if (!response.has_value()) co_return AbandonedProblem(call.path);
    if (response->status != 404) co_return *std::move(response);
  }
  if (!call.id.ends_with(JobSuffixOf(call))) co_return ProblemAt(ApiCode::kNotFound, call.path);
  const std::optional<audit::JobView> job = context.jobs.Find(kKind, call.id);
  co_return job.has_value() ? RenderJob(*job, call) : ProblemAt(ApiCode::kNotFound, call.path);
}

}  // namespace paxledger
