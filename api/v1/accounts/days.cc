#include "api/v1/accounts/days.h"

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "api/http/routing/tokens.h"
#include "api/v1/common/kept_query.h"
#include "api/v1/common/large_pages.h"
#include "api/v1/common/query.h"
#include "api/v1/responses/render.h"
#include "api/v1/responses/render_extras.h"
#include "base/level.h"
#include "base/text/fields.h"
#include "ledger/encoding.h"
#include "txn/context/node_values.h"
#include "txn/shard/command_view.h"

namespace paxledger {
namespace {

/// Adds members to the object that is the body.
void AddDay(HttpResponse* response, std::optional<Date> on, bool is_final) {
  std::string more;
  {
    JsonFields to(&more);
    AddDate(to, "on", on);
    to.Flag("final", is_final);
  }
  AddMembers(&response->body, more);
}

void AddToken(LogTime cut, HttpResponse* response) {
  if (cut.value > 0) response->AddHeader("Consistency-Token", EncodeConsistencyToken(cut));
}

DaysRequest ReadDaysQuery(Call& call, std::vector<FieldError>* errors) {
  DaysRequest request;
  request.ledger = call.ledger;
  if (const std::string place = ResumeQuery(call, errors); !place.empty()) {
    ByteReader in(place);
    request.cut = LogTime{ReadTime(in)};
    request.after = ReadId(in);
    if (in.remaining() > 0) request.edition = in.U64();
    if (!in.AtEnd() || call.Parameter("on") == nullptr) errors->push_back(WrongCursor());
  }
  request.through = ReadDateParameter(call, "on", errors).value_or(kDateMin);
  RefuseBeside(call, "on, which selects by business day instead of commit time", {"at"}, errors);
  if (call.route == RouteId::kReadBalance) {
    request.account = call.id;
  } else if (call.route == RouteId::kTrialBalance) {
    request.of = DaysRequest::Of::kAssets;
  } else {
    request.of = DaysRequest::Of::kAccounts;
    request.limit = ReadLimit(call, errors);
    if (const std::string* prefix = call.Parameter("prefix")) request.account = *prefix;
    if (!request.account.empty() && !IsLongId(request.account))
      errors->push_back(WrongParameter("prefix", "must be the beginning of an id"));
  }
  return request;
}

HttpResponse RenderBalanceOn(const DatedAccount& account, LogTime cut) {
  HttpResponse response;
  {
    JsonFields to(&response.body);
    AddTime(to.Text("account", account.id).Text("asset", account.asset), "at", cut.value);
    JsonFields balances(to.Value("balances"));
    AddPostedTotals(balances, account.normal_side, account.through.debits, account.through.credits);
  }
  return response;
}

/// Ends a cursor with the edition of the calendar. Releases before level 7 would reject it.
std::string CursorOf(const ApiContext& context, const Call& call, std::string place, uint64_t edition) {
  if (context.node.IsActive(Feature::kStrictOrder)) ByteWriter(&place).U64(edition);
  return KeptCursor(call, place);
}

HttpResponse RenderAccountsOn(const ApiContext& context, const Call& call, const DaysPage& page) {
  AccountPage rows;
  rows.has_more = page.has_more;
  for (const DatedAccount& dated : page.accounts) {
    AccountRow& row = rows.accounts.emplace_back();
    row.key.id = dated.id;
    row.account.spec.asset = dated.asset;
    row.account.spec.normal_side = dated.normal_side;
    row.account.totals = {dated.through.debits, dated.through.credits, 0, 0};
  }
  std::string place;
  ByteWriter out(&place);
  out.Varint(static_cast<uint64_t>(page.cut.value));
  out.Bytes(page.next);
  return RenderTrialBalanceAccounts(call.ledger, page.cut, rows,
                                    CursorOf(context, call, std::move(place), page.edition));
}

DayLinesRequest ReadDayLinesQuery(Call& call, std::vector<FieldError>* errors) {
  DayLinesRequest request{call.ledger, call.id};
  if (const std::string place = ResumeQuery(call, errors); !place.empty()) {
    ByteReader in(place);
    request.cut = LogTime{ReadTime(in)};
    request.after = {ReadDate(in), node_values::ReadLineKey(in), {ReadAmount(in), ReadAmount(in)}};
    if (in.remaining() > 0) request.edition = in.U64();
    if (!in.AtEnd()) errors->push_back(WrongCursor());
  }
  const DateRange days = ReadDateRange(call, errors);
  request.from = days.from.value_or(kDateMin);
  request.through = days.until.value_or(kDateMax);
  request.limit = ReadLimit(call, errors);
  RefuseBeside(call, "on, from_date or until_date, which select by business day instead of commit time",
               {"from", "until"}, errors);
  if (const std::string* order = call.Parameter("order"); order != nullptr && *order != "oldest_first")
    errors->push_back(WrongParameter("order", "must be \"oldest_first\" in a statement by business day"));
  return request;
}

std::string CursorBehind(const ApiContext& context, const Call& call, const DayLinesPage& lines) {
  const StatementPage& page = lines.page;
  if (!page.has_more) return "";
  const StatementLine& last = page.lines.back();
  std::string place;
  ByteWriter out(&place);
  out.Varint(static_cast<uint64_t>(page.closed_until.value));
  WriteDate(out, last.date.value_or(kDateMin));
  node_values::WriteLineKey(out, last.line.key);
  WriteAmount(out, last.line.debits_after);
  WriteAmount(out, last.line.credits_after);
  return CursorOf(context, call, std::move(place), lines.edition);
}

}  // namespace

// A cut that lies ahead is none that a page gave.
HttpResponse DaysProblem(const absl::Status& status, const Call& call) {
  if (absl::IsAlreadyExists(status))
    return ProblemAt(ApiCode::kCursorExpired, call.path,
                     "the ledger's calendar has changed since the first page: start again without a cursor");
  if (absl::IsInvalidArgument(status) && call.Parameter("cursor") != nullptr)
    return RenderFieldErrors({WrongCursor()}, call.path);
  return ReadProblem(absl::IsInvalidArgument(status)
                         ? absl::UnavailableError("the clocks of the nodes differ too much")
                         : status,
                     ApiCode::kAccountNotFound, call.path);
}

Task<HttpResponse> GetBalancesOn(ApiContext& context, Call call) {
  if (std::optional<HttpResponse> refused = RequireFeature(Feature::kCorrections, context, call))
    co_return *std::move(refused);
  std::vector<FieldError> errors;
  const DaysRequest request = ReadDaysQuery(call, &errors);
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  if (request.of == DaysRequest::Of::kAccount && !IsLongId(call.id))
    co_return ProblemAt(ApiCode::kAccountNotFound, call.path);
  const absl::StatusOr<DaysPage> page =
      co_await context.node.Ask(&AccountingService::ReadDays, request, call.deadline);
  if (!page.ok()) co_return DaysProblem(page.status(), call);
  HttpResponse response;
  if (request.of == DaysRequest::Of::kAccount) {
    response = RenderBalanceOn(page->accounts.front(), page->cut);
  } else if (request.of == DaysRequest::Of::kAssets) {
    response = RenderTrialBalance(call.ledger, {page->cut, page->assets});
  } else {
    response = RenderAccountsOn(context, call, *page);
  }
  AddDay(&response, request.through, page->is_final);
  AddToken(page->cut, &response);
  co_return response;
}

Task<HttpResponse> GetPostingsByDay(ApiContext& context, Call call) {
  if (std::optional<HttpResponse> refused = RequireFeature(Feature::kCorrections, context, call))
    co_return *std::move(refused);
  std::vector<FieldError> errors;
  const DayLinesRequest request = ReadDayLinesQuery(call, &errors);
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  absl::StatusOr<DayLinesPage> lines =
      co_await context.node.Ask(&AccountingService::ReadDayLines, request, call.deadline);
  if (!lines.ok()) co_return DaysProblem(lines.status(), call);
  const size_t items = lines->page.lines.size();
  const std::string cursor = CursorBehind(context, call, *lines);
  auto render = [account = call.id, cursor, days = *std::move(lines)] {
    HttpResponse rendered = RenderStatement(account, days.page, cursor);
    AddDay(&rendered, std::nullopt, days.is_final);
    AddToken(days.page.closed_until, &rendered);
    return rendered;
  };
  HttpResponse response = co_await RenderLargePage(context, call, items, std::move(render));
  co_return response;
}

}  // namespace paxledger
