// The route of an account's totals by code.
#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "api/http/routing/tokens.h"
#include "api/http/wire/limits.h"
#include "api/v1/accounts/code_totals.h"
#include "api/v1/accounts/days.h"
#include "api/v1/common/handlers.h"
#include "api/v1/common/kept_query.h"
#include "api/v1/common/query.h"
#include "api/v1/responses/render.h"
#include "api/v1/responses/render_charts.h"
#include "api/v1/responses/render_extras.h"
#include "base/text/fields.h"
#include "ledger/formats/request_fields.h"
#include "txn/shard/limits.h"

namespace paxledger {
namespace {

// An archived line can cost a request to the object store, so the first read is short.
constexpr size_t kTotalsFirstLines = 16;

struct TotalsQuery {
  DateRange days;
  PreferredCode preferred = PreferredCode::kOwn;
  CodeTotals totals;  // as the cursor has them
};

TotalsQuery ReadTotalsQuery(Call& call, std::vector<FieldError>* errors) {
  TotalsQuery query;
  if (const std::string place = ResumeQuery(call, errors); !place.empty()) {
    std::optional<CodeTotals> resumed = CodeTotals::Decode(place);
    if (!resumed.has_value()) errors->push_back(WrongCursor());
    query.totals = std::move(resumed).value_or(CodeTotals{});
  }
  query.days = ReadDateRange(call, errors);
  const std::string* group_by = call.Parameter("group_by");
  if (group_by != nullptr && *group_by == "original_code") {
    query.preferred = PreferredCode::kOriginal;
  } else if (group_by != nullptr && *group_by != "code") {
    errors->push_back(WrongParameter("group_by", "must be code or original_code"));
  }
  return query;
}

/// Adds lines to `query->totals` until the statement ends (true), or the request has done its share of the work (false).
Task<absl::StatusOr<bool>> SumLines(ApiContext& context, const Call& call, TotalsQuery* query) {
  CodeTotals& totals = query->totals;
  DayLinesRequest request{call.ledger, call.id, query->days.from.value_or(kDateMin),
                          query->days.until.value_or(kDateMax), totals.cut};
  request.edition = totals.edition;
  request.only_lines = true;
  request.limit = kTotalsFirstLines;
  const int64_t began_us = context.clock.MonotonicMicros();
  const Deadline half_time{began_us + (call.deadline.monotonic_us - began_us) / 2};
  for (size_t lines = 0; lines < limits::kTotalsLinesMax;) {
    request.after = totals.last_line;
    const Deadline deadline = lines == 0 ? call.deadline : half_time;
    const absl::StatusOr<DayLinesPage> read =
        co_await context.node.Ask(&AccountingService::ReadDayLines, request, deadline);
    // The progress is kept. If the failure lasts, the next request reports it.
    if (!read.ok() && lines > 0) co_return false;
    if (!read.ok()) co_return read.status();
    for (const StatementLine& line : read->page.lines) totals.Add(line, query->preferred);
    if (!read->page.has_more) co_return true;
    if (half_time.Passed(context.clock.MonotonicMicros())) break;
    lines += read->page.lines.size();
    request.limit = std::min({4 * request.limit, limits::kPageItemsMax, limits::kTotalsLinesMax - lines});
  }
  co_return false;
}

void AddSumsAndNet(JsonFields& to, Side normal_side, const PostedSums& sums) {
  const WideAmount net_debits = WideAmount(sums.debits) - WideAmount(sums.credits);
  to.Amount("debits", sums.debits).Amount("credits", sums.credits);
  to.Text("net", SignedText(normal_side == Side::kDebit ? net_debits : WideAmount{} - net_debits));
}

HttpResponse RenderTotals(const Call& call, TotalsQuery query, const DaysPage& page, bool is_complete) {
  const DatedAccount& account = page.accounts.front();
  CodeTotals& totals = query.totals;
  std::string cursor;
  if (!is_complete) {
    cursor = KeptCursor(call, totals.Encode());
    totals.rows.clear();
  } else if (totals.has_later_codes) {
    cursor = KeptCursor(call, totals.NextPass().Encode());
  }
  const auto text = [](std::optional<Date> date) { return date.has_value() ? DateText(*date) : ""; };
  HttpResponse response;
  {
    JsonFields to(&response.body);
    to.Text("account", account.id).Text("asset", account.asset);
    to.Text("normal_side", NameOfSide(account.normal_side));
    to.TextOrNull("from_date", text(query.days.from)).TextOrNull("until_date", text(query.days.until));
    AddTime(to, "at", page.cut.value);
    AddSumsAndNet(
        to.Flag("final", page.is_final), account.normal_side,
        {account.through.debits - account.before.debits, account.through.credits - account.before.credits});
    to.List("data", totals.rows, [&account](const auto& row, std::string* out) {
      JsonFields item(out);
      item.TextOrNull("code", row.first).Number("lines", row.second.lines);
      AddSumsAndNet(item, account.normal_side, row.second.sums);
    });
    to.Flag("has_more", !cursor.empty()).TextOrNull("next_cursor", cursor);
  }
  response.AddHeader("Consistency-Token", EncodeConsistencyToken(page.cut));
  return response;
}

}  // namespace

Task<HttpResponse> GetAccountTotals(ApiContext& context, Call call) {
  std::vector<FieldError> errors;
  TotalsQuery query = ReadTotalsQuery(call, &errors);
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  if (!IsLongId(call.id)) co_return ProblemAt(ApiCode::kAccountNotFound, call.path);
  DaysRequest request;
  request.ledger = call.ledger;
  request.account = call.id;
  request.from = query.days.from.value_or(kDateMin);
  request.through = query.days.until.value_or(kDateMax);
  request.cut = query.totals.cut;
  request.edition = query.totals.edition;
  const absl::StatusOr<DaysPage> page =
      co_await context.node.Ask(&AccountingService::ReadDays, request, call.deadline);
  if (!page.ok()) co_return DaysProblem(page.status(), call);
  query.totals.cut = page->cut;
  query.totals.edition = page->edition;
  const absl::StatusOr<bool> is_complete = co_await SumLines(context, call, &query);
  if (!is_complete.ok()) co_return DaysProblem(is_complete.status(), call);
  co_return RenderTotals(call, std::move(query), *page, *is_complete);
}

}  // namespace paxledger
