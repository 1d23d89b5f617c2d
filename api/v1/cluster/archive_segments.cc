// Lists, verifies and replaces the objects of the archive (docs/operating/archive.md).
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/escaping.h"
#include "api/v1/common/handlers.h"
#include "api/v1/common/query.h"
#include "base/json/json_fields.h"
#include "base/text/fields.h"
#include "txn/shard/archive/archive_command.h"

namespace paxledger {

namespace {

std::optional<ShardId> ShardInPath(ApiContext& context, const Call& call) {
  const std::optional<uint64_t> shard = ParseUint64(call.id);
  if (!shard.has_value() || *shard >= context.service.shards()) return std::nullopt;
  return ShardId{static_cast<uint32_t>(*shard)};
}

void AppendListedSegment(const ListedSegment& listed, std::string* out) {
  const SegmentRecord segment = DecodeSegmentRecord(listed.record).value_or(SegmentRecord{});
  JsonFields to(out);
  to.Number("first_entry", segment.after.value + 1).Number("last_entry", segment.through.value);
  to.Text("object", listed.object).Number("bytes", segment.bytes);
  to.Text("record", absl::Base64Escape(listed.record)).TextIfAny("error", listed.error);
}

}  // namespace

Task<HttpResponse> GetArchiveSegments(ApiContext& context, Call call) {
  const std::optional<ShardId> shard = ShardInPath(context, call);
  if (!shard.has_value()) co_return ProblemAt(ApiCode::kNotFound, call.path);
  std::vector<FieldError> errors;
  const std::string* given = call.Parameter("after");
  const std::optional<uint64_t> after = given == nullptr ? 0 : ParseUint64(*given);
  if (!after.has_value()) errors.push_back(WrongParameter("after", "must be the number of a journal entry"));
  const SegmentListQuestion question{*shard, LogIndex{after.value_or(0)},
                                     static_cast<uint32_t>(ReadLimit(call, &errors)),
                                     ReadFlagParameter(call, "verify", &errors).value_or(false)};
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  const absl::StatusOr<SegmentListAnswer> page =
      co_await context.node.Ask(&AuditService::ListSegments, question, call.deadline);
  if (!page.ok()) co_return ProblemAt(ApiCode::kUnavailable, call.path, std::string(page.status().message()));
  HttpResponse response;
  JsonFields(&response.body)
      .List("segments", page->segments, AppendListedSegment)
      .Flag("has_more", page->has_more);
  co_return response;
}

Task<HttpResponse> PutArchiveSegment(ApiContext& context, Call call) {
  const std::optional<ShardId> shard = ShardInPath(context, call);
  if (!shard.has_value()) co_return ProblemAt(ApiCode::kNotFound, call.path);
  SegmentRepairBody body;
  if (std::optional<HttpResponse> invalid = ReadBody(context, call, &body)) co_return *std::move(invalid);
  SegmentRepairQuestion question{*shard, LogIndex{body.last_entry.value_or(0)}, ""};
  if (!absl::Base64Unescape(body.record.value_or(""), &question.record))
    co_return ProblemAt(ApiCode::kMalformedRequest, call.path, "`record` must be in base64");
  const absl::StatusOr<SegmentRepairAnswer> repaired =
      co_await context.node.Ask(&AuditService::RepairSegment, std::move(question), call.deadline);
  if (!repaired.ok())
    co_return ProblemAt(ApiCode::kUnavailable, call.path, std::string(repaired.status().message()));
  if (!repaired->rejection.empty())
    co_return ProblemAt(ApiCode::kClusterChangeRefused, call.path, repaired->rejection);
  HttpResponse response;
  JsonFields(&response.body).Text("object", repaired->object);
  co_return response;
}

}  // namespace paxledger
