#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "api/v1/common/handlers.h"
#include "api/v1/common/query.h"
#include "api/v1/requests/bodies.gen.h"
#include "base/json/json_fields.h"
#include "base/status/cause.h"
#include "base/text/fields.h"
#include "ledger/limits.h"

namespace paxledger {

Task<HttpResponse> GetJournalEnds(ApiContext& context, Call call) {
  // A shard that does not respond is left out, so it must not hold up the others for long.
  constexpr int64_t kWaitUs = 1'000'000;
  const Deadline soon{std::min(call.deadline.monotonic_us, context.clock.MonotonicMicros() + kWaitUs)};
  const absl::StatusOr<ChangesPage> changes =
      co_await context.node.Ask(&HistoryService::ReadChanges, ChangesRequest(), soon);
  if (!changes.ok()) co_return ReadProblem(changes.status(), ApiCode::kNotFound, call.path);
  std::vector<uint32_t> known;
  for (uint32_t shard = 0; shard < changes->next.size(); ++shard) {
    if (changes->next[shard] != LogIndex{}) known.push_back(shard);
  }
  HttpResponse response;
  JsonFields(&response.body).List("data", known, [&](uint32_t shard, std::string* out) {
    JsonFields(out).Number("shard", shard).Number("applied", changes->next[shard].value - 1);
  });
  co_return response;
}

Task<HttpResponse> GetAuditPage(ApiContext& context, Call call) {
  const std::optional<uint64_t> shard = ParseUint64(call.id);
  if (!shard.has_value() || *shard >= context.service.shards())
    co_return ProblemAt(ApiCode::kNotFound, call.path);
  AuditPageRequest request;
  request.shard = ShardId{static_cast<uint32_t>(*shard)};
  if (call.route == RouteId::kAuditAccounts) request.part = AuditPageRequest::Part::kAccounts;
  std::vector<FieldError> errors;
  request.limit = ReadLimit(call, &errors);
  if (const std::string* after = call.Parameter("after")) request.after = *after;
  if (const std::string* data_centre = call.Parameter("data_centre")) request.data_centre = *data_centre;
  if (call.route == RouteId::kReadAuditIndexes) {
    request.part = AuditPageRequest::Part::kIndexList;
    if (request.after.size() > limits::kLedgerBytesMax)
      errors.push_back(WrongParameter("after", "must be the name of a ledger"));
  }
  if (call.route == RouteId::kProbeAuditIndex) {
    request.part = AuditPageRequest::Part::kIndexProbes;
    if (call.body.size() > AuditPageRequest::kProbesBytesMax)
      co_return ProblemAt(ApiCode::kMalformedRequest, call.path, "the body is larger than 1 MiB");
    request.probes = std::move(call.body);
  }
  if (call.route == RouteId::kAuditClassSums) {
    const bool by_day = ReadFlagParameter(call, "by_day", &errors).value_or(false);
    request.part = by_day ? AuditPageRequest::Part::kClassDays : AuditPageRequest::Part::kClassTotals;
    const std::string* ledger = call.Parameter("ledger");
    request.after = ledger == nullptr ? "" : *ledger;
    if (request.after.empty() || request.after.size() > limits::kLedgerBytesMax)
      errors.push_back(WrongParameter("ledger", "must be the name of a ledger, as the journal has it"));
  }
  if (const std::string* from = call.Parameter("from")) {
    const std::optional<uint64_t> index = ParseUint64(*from);
    if (index.value_or(0) == 0)
      errors.push_back(WrongParameter("from", "must be the number of a journal entry, 1 or more"));
    request.from = LogIndex{index.value_or(0)};
  }
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  absl::StatusOr<std::string> page =
      co_await context.node.Ask(&AuditService::ReadAuditPage, std::move(request), call.deadline);
  if (absl::IsNotFound(page.status()) && call.route == RouteId::kAuditClassSums)
    co_return ProblemAt(ApiCode::kChartNotFound, call.path);
  if (!page.ok()) {
    const std::string cause(page.status().message());
    if (absl::IsInvalidArgument(page.status()))
      co_return ProblemAt(ApiCode::kMalformedRequest, call.path, cause);
    co_return ProblemAt(UnavailableCode(CauseOf(page.status())), call.path, cause);
  }
  HttpResponse response;
  response.content_type = "application/octet-stream";
  response.body = *std::move(page);
  co_return response;
}

Task<HttpResponse> PostReindex(ApiContext& context, Call call) {
  const std::optional<uint64_t> shard = ParseUint64(call.id);
  if (!shard.has_value() || *shard >= context.service.shards())
    co_return ProblemAt(ApiCode::kNotFound, call.path);
  IndexRebuildBody body;
  if (std::optional<HttpResponse> rejected = ReadBody(context, call, &body)) co_return *std::move(rejected);
  AuditPageRequest request{AuditPageRequest::Part::kRebuildIndex,
                           ShardId{static_cast<uint32_t>(*shard)},
                           {},
                           body.ledger.value_or("main")};
  request.data_centre = body.data_centre.value_or("");
  constexpr std::string_view kByNumber[] = {"", "days", "search", "sums", "transfers"};
  request.index =
      static_cast<uint32_t>(std::ranges::find(kByNumber, body.index.value_or("")) - std::begin(kByNumber));
  const absl::StatusOr<std::string> started =
      co_await context.node.Ask(&AuditService::ReadAuditPage, std::move(request), call.deadline);
  if (!started.ok())
    co_return ProblemAt(absl::IsNotFound(started.status()) ? ApiCode::kNotFound : ApiCode::kUnavailable,
                        call.path, std::string(started.status().message()));
  HttpResponse response;
  response.body = R"({"started":true})";
  co_return response;
}

}  // namespace paxledger
