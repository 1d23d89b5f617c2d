#include "api/v1/responses/render_jobs.h"

#include "absl/strings/str_cat.h"
#include "api/v1/responses/render.h"
#include "files/cells/asked_options.h"

namespace paxledger {

namespace {

constexpr std::string_view kJson = "application/json";

std::string_view StateName(audit::JobState state) {
  switch (state) {
    case audit::JobState::kWaiting:
      return "waiting";
    case audit::JobState::kRunning:
      return "running";
    case audit::JobState::kDone:
      return "done";
    case audit::JobState::kFailed:
      return "failed";
  }
  return "";
}

/// The form that was asked for by name; null: the job itself, as JSON.
const audit::Document* Wanted(const audit::Documents& result, std::string_view accept) {
  for (const audit::Document& document : result) {
    if (document.content_type != kJson && Accepts(accept, document.content_type)) return &document;
  }
  return nullptr;
}

void AddJob(JsonFields& to, const audit::JobView& job) {
  to.Text("id", job.id).Text("status", StateName(job.state));
  JsonFields(to.Value("progress")).Number("done", job.done).Number("total", job.total);
  AddTime(to, "created_at", job.created_at_us);
  AddTime(to, "ended_at", job.ended_at_us);
  if (job.expires_at_us != 0) AddTime(to, "expires_at", job.expires_at_us);
  to.TextOrNull("failure", ToStd(job.failure.message()));
  if (absl::IsInvalidArgument(job.failure))
    to.Flag("asks", true).TextList("asked_options", files::AskedOptions(job.failure));
}

void AppendJob(const audit::JobView& job, std::string* out) {
  JsonFields to(out);
  AddJob(to, job);
}

}  // namespace

HttpResponse RenderStarted(const audit::BegunJob& begun, std::string_view path) {
  HttpResponse response;
  response.status = 202;
  response.AddLocation(path);
  if (begun.found) response.AddHeader("Idempotent-Replayed", "true");
  AppendJob(begun.job, &response.body);
  return response;
}

HttpResponse RenderJob(const audit::JobView& job, const Call& call) {
  HttpResponse response;
  if (job.state == audit::JobState::kDone) {
    if (const audit::Document* document = Wanted(*job.result, call.accept)) {
      response.content_type = document->content_type;
      response.body = document->body;
      return response;
    }
  } else if (!call.accept.empty() && !Accepts(call.accept, kJson) && !Accepts(call.accept, "*/*")) {
    return ProblemAt(ApiCode::kUnavailable, call.path,
                     absl::StrCat("there is no result yet: the job is ", ToAbsl(StateName(job.state)),
                                  ". Send Accept: application/json to see its progress, or why it failed"));
  }
  {
    JsonFields to(&response.body);
    AddJob(to, job);
    if (job.state == audit::JobState::kDone) {
      for (const audit::Document& document : *job.result) {
        if (document.content_type == kJson) to.Json("result", document.body);
      }
    }
  }
  return response;
}

HttpResponse RenderJobs(const std::vector<audit::JobView>& jobs) {
  HttpResponse response;
  JsonFields(&response.body).List("data", jobs, AppendJob);
  return response;
}

}  // namespace paxledger
