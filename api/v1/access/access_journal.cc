#include <string>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "api/v1/common/handlers.h"
#include "api/v1/common/kept_query.h"
#include "api/v1/common/query.h"
#include "api/v1/responses/render.h"
#include "base/bytes.h"
#include "base/json/json_fields.h"

namespace paxledger {

namespace {

std::string PlaceOf(const LineKey& key) {
  std::string place;
  ByteWriter out(&place);
  out.I64(key.committed_at.value);
  out.Bytes(key.transaction);
  if (key.vote == VotePosition{}) return place;
  out.Varint(key.vote.entry.value);
  out.U32(key.vote.command);
  return place;
}

StatementRequest ReadJournalQuery(Call& call, std::vector<FieldError>* errors) {
  StatementRequest request;
  if (const std::string place = ResumeQuery(call, errors); !place.empty()) {
    ByteReader in(place);
    request.after = LineKey{LogTime{in.I64()}, std::string(in.Bytes())};
    if (in.remaining() > 0) request.after->vote = {LogIndex{in.Varint()}, in.U32()};
    if (!in.AtEnd()) errors->push_back(WrongCursor());
  }
  const std::string* caller = call.Parameter("caller");
  request.account = caller == nullptr ? AccessLog::AccountOfAll() : AccessLog::AccountOf(*caller);
  request.from = ReadTimeParameter(call, "from", errors).value_or(request.from);
  request.until = ReadTimeParameter(call, "until", errors).value_or(request.until);
  request.order = LineOrder::kNewestFirst;
  request.limit = ReadLimit(call, errors);
  return request;
}

void AppendNote(const StatementLine& line, std::string* out) {
  {
    JsonFields to(out);
    AddTime(to.Text("id", line.transfer_id), "noted_at", line.line.key.committed_at.value);
  }
  AddMembers(out, line.reference);
}

}  // namespace

Task<HttpResponse> GetAccessJournal(ApiContext& context, Call call) {
  std::vector<FieldError> errors;
  const StatementRequest request = ReadJournalQuery(call, &errors);
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  absl::StatusOr<StatementPage> page = co_await context.node.Ask(
      &HistoryService::ReadStatement, request, ReadMode::kStrong, call.after, call.deadline);
  if (absl::IsNotFound(page.status())) page = StatementPage{};  // nothing of this caller was noted
  if (!page.ok()) co_return ReadProblem(page.status(), ApiCode::kNotFound, call.path);
  const bool has_more = page->has_more && !page->lines.empty();
  HttpResponse response;
  JsonFields(&response.body)
      .List("data", page->lines, AppendNote)
      .Flag("has_more", has_more)
      .TextOrNull("next_cursor", has_more ? KeptCursor(call, PlaceOf(page->lines.back().line.key)) : "");
  co_return response;
}

}  // namespace paxledger
