#include "api/v1/transfers/annotations.h"

#include <algorithm>
#include <set>
#include <utility>
#include <variant>

#include "absl/strings/str_cat.h"
#include "api/v1/common/missing_transfer.h"
#include "api/v1/common/query.h"
#include "api/v1/requests/annotation_patch.h"
#include "api/v1/responses/render.h"
#include "api/v1/responses/render_annotations.h"
#include "base/text/fields.h"
#include "services/annotations/annotation_store.h"

namespace paxledger {
namespace {

HttpResponse ShowAnnotations(const Call& call, const AnnotationRecord& record) {
  HttpResponse response = RenderAnnotations(record, call.permit.scopes());
  if (call.dry_run) {
    MarkDryRun(&response.body);
  } else {
    response.AddHeader("ETag", absl::StrCat("\"", record.version, "\""));
  }
  return response;
}

HttpResponse NoAnnotationsAtId(const Call& call) {
  if (call.id.find('~') == std::string::npos) return NoSuchTransfer(call);
  return ProblemAt(
      ApiCode::kTransferNotFound, call.path,
      "annotations belong to a whole transaction. Use its id, without the ~ and the number of the leg");
}

HttpResponse AnnotationsProblem(const absl::Status& status, const Call& call) {
  if (absl::IsNotFound(status) && !status.message().empty())
    return ProblemAt(ApiCode::kTransferNotFound, call.path, std::string(status.message()));
  return TransferReadProblem(status, call);
}

/// The version that the patch makes of `current`, or the response if nothing is to be written.
std::variant<AnnotationRecord, HttpResponse> PlanAnnotations(const Call& call, std::string_view patch,
                                                             const AnnotationRecord& current) {
  std::vector<FieldError> errors;
  std::optional<std::string> merged = ApplyAnnotationPatch(current.annotations, patch, &errors);
  if (!merged.has_value()) return RenderFieldErrors(std::move(errors), call.path);
  // Whatever the version, so that a retry succeeds after its response was lost (RFC 9110, 13.1.1).
  if (*merged == current.annotations) return ShowAnnotations(call, current);
  if (call.if_match.has_value() && std::ranges::count(*call.if_match, current.version) == 0)
    return ProblemAt(ApiCode::kPreconditionFailed, call.path,
                     absl::StrCat("the annotations now have the ETag \"", current.version,
                                  "\"; this request changed nothing. Read them again before you retry"));
  AnnotationRecord next = NextAnnotationRecord(current, *std::move(merged), AuthorOf(call));
  if (call.dry_run) return ShowAnnotations(call, next);
  return next;
}

}  // namespace

void ShownAnnotations::AddTo(std::string* object, const TransferRead& read) const {
  const auto found = by_id.find(read.transaction.id);
  if (found != by_id.end() && read.transaction.ledger == ledger) AddAnnotations(object, found->second);
}

Task<absl::StatusOr<ShownAnnotations>> ReadShownAnnotations(ApiContext& context, const Call& call,
                                                            std::vector<const TransferRead*> reads) {
  std::set<std::string> distinct;
  for (const TransferRead* read : reads) {
    if (read->transaction.ledger == call.ledger && read->result.state == TransactionState::kCommitted)
      distinct.insert(read->transaction.id);
  }
  std::vector<std::string> ids(distinct.begin(), distinct.end());
  AnnotationStore store(context.node);
  const absl::StatusOr<std::vector<AnnotationRecord>> records =
      co_await store.ReadBooked(call.ledger, std::move(ids), call.deadline);
  if (!records.ok()) co_return records.status();
  ShownAnnotations shown{call.ledger, {}};
  for (const AnnotationRecord& record : *records) shown.by_id.emplace(record.transaction.id, record);
  co_return shown;
}

Task<std::optional<HttpResponse>> AddRequestedAnnotations(ApiContext& context, const Call& call,
                                                          const TransferRead& read, std::string* body) {
  std::vector<FieldError> errors;
  const bool is_wanted = ReadFlagParameter(call, "with_annotations", &errors).value_or(false);
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  if (!is_wanted) co_return std::nullopt;
  if (std::optional<HttpResponse> refused = RequireFeature(Feature::kAnnotations, context, call))
    co_return refused;
  std::vector<const TransferRead*> reads(1, &read);
  const absl::StatusOr<ShownAnnotations> shown =
      co_await ReadShownAnnotations(context, call, std::move(reads));
  if (!shown.ok()) co_return AnnotationsProblem(shown.status(), call);
  shown->AddTo(body, read);
  co_return std::nullopt;
}

Task<HttpResponse> GetAnnotations(ApiContext& context, Call call) {
  if (!IsLongId(call.id)) co_return NoAnnotationsAtId(call);
  AnnotationStore store(context.node);
  const LedgerKey transaction{call.ledger, call.id};
  const absl::StatusOr<AnnotationRecord> current = co_await store.Read(transaction, call.deadline);
  co_return current.ok() ? ShowAnnotations(call, *current) : AnnotationsProblem(current.status(), call);
}

Task<HttpResponse> PatchAnnotations(ApiContext& context, Call call) {
  constexpr int kWritesMax = 16;  // each one that fails has lost to another writer
  if (!IsLongId(call.id)) co_return NoAnnotationsAtId(call);
  if (std::optional<HttpResponse> malformed = ReadJson(context, call)) co_return *std::move(malformed);
  std::vector<FieldError> errors;
  const std::string patch = ParseAnnotationPatch(context.json.root(), &errors);
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  AnnotationStore store(context.node);
  const LedgerKey transaction{call.ledger, call.id};
  absl::StatusOr<AnnotationRecord> current = co_await store.Read(transaction, call.deadline);
  if (!current.ok()) co_return AnnotationsProblem(current.status(), call);
  for (int writes = 0; writes < kWritesMax; ++writes) {
    std::variant<AnnotationRecord, HttpResponse> plan = PlanAnnotations(call, patch, *current);
    if (HttpResponse* response = std::get_if<HttpResponse>(&plan)) co_return std::move(*response);
    const AnnotationRecord& next = std::get<AnnotationRecord>(plan);
    const absl::StatusOr<AnnotationStore::WriteResult> written = co_await store.Write(next, call.deadline);
    if (absl::IsDeadlineExceeded(written.status())) co_return InDoubtAt(call.id, call.path);
    if (!written.ok()) co_return AnnotationsProblem(written.status(), call);
    if (written->is_written) co_return ShowAnnotations(call, next);
    current = written->current;
  }
  co_return ProblemAt(
      ApiCode::kContended, call.path,
      "other requests kept changing the annotations; this attempt changed nothing. Retry the same request");
}

}  // namespace paxledger
