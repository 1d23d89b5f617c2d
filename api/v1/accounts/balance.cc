#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "api/v1/accounts/days.h"
#include "api/v1/accounts/group_balances.h"
#include "api/v1/common/future_times.h"
#include "api/v1/common/handlers.h"
#include "api/v1/common/kept_query.h"
#include "api/v1/common/query.h"
#include "api/v1/responses/render.h"
#include "base/text/fields.h"

namespace paxledger {

namespace {

FieldError AtInFuture() {
  return WrongParameter("at", "is in the future: omit it to get the current balances");
}

/// With the token of that moment; `balances` is an object.
HttpResponse RenderBalance(const Call& call, std::string_view asset, LogTime at, std::string_view balances) {
  HttpResponse response;
  {
    JsonFields to(&response.body);
    AddTime(to.Text("account", call.id).Text("asset", asset), "at", at.value);
    to.Json("balances", balances);
  }
  if (at.value > 0) response.AddHeader("Consistency-Token", EncodeConsistencyToken(at));
  return response;
}

/// The posted totals as the last line of the statement up to `at` has them.
Task<HttpResponse> GetPastBalance(ApiContext& context, Call call, LogTime at) {
  StatementRequest request;
  request.account = LedgerKey{call.ledger, call.id};
  request.until = at;
  request.order = LineOrder::kNewestFirst;
  request.limit = 1;
  // Ordered after `at`, so that the shard's clock has passed it and no line will be added before.
  absl::StatusOr<StatementPage> read = co_await context.node.Ask(
      &HistoryService::ReadStatement, std::move(request), call.mode, std::max(call.after, at), call.deadline);
  if (!read.ok()) co_return ProblemOfReadAt(read.status(), ApiCode::kAccountNotFound, call, AtInFuture());
  const StatementPage& page = *read;
  Amount debits = 0;
  Amount credits = 0;
  if (!page.lines.empty()) {
    debits = page.lines.front().line.debits_after;
    credits = page.lines.front().line.credits_after;
  }
  std::string balances;
  {
    JsonFields to(&balances);
    AddPostedTotals(to, page.spec.normal_side, debits, credits);
  }
  // A local read may know less: then it says up to when.
  HttpResponse response = RenderBalance(call, page.spec.asset, std::min(at, page.closed_until), balances);
  AddStaleness(call.mode, page.staleness_us, &response);
  co_return response;
}

}  // namespace

Task<HttpResponse> GetBalance(ApiContext& context, Call call) {
  if (NamesDates(call)) {
    HttpResponse response = co_await GetBalancesOn(context, std::move(call));
    co_return response;
  }
  std::vector<FieldError> errors;
  const std::optional<LogTime> at = ReadTimeParameter(call, "at", &errors);
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  std::optional<HttpResponse> early = co_await AwaitTime(context, call, at, AtInFuture());
  if (early.has_value()) co_return *std::move(early);
  if (!IsLongId(call.id)) co_return ProblemAt(ApiCode::kAccountNotFound, call.path);
  if (at.has_value()) {
    HttpResponse past = co_await GetPastBalance(context, std::move(call), *at);
    co_return past;
  }
  absl::StatusOr<AccountRead> read = co_await context.node.Ask(
      &AccountService::ReadAccount, LedgerKey{call.ledger, call.id}, call.mode, call.after, call.deadline);
  if (!read.ok()) co_return ReadProblem(read.status(), ApiCode::kAccountNotFound, call.path);
  const AccountRead& found = *read;
  if (!found.account.has_value()) co_return ProblemAt(ApiCode::kAccountNotFound, call.path);
  std::string balances;
  AppendBalances(&balances, *found.account);
  HttpResponse response = RenderBalance(call, found.account->spec.asset, found.at, balances);
  AddStaleness(call.mode, found.staleness_us, &response);
  co_return response;
}

Task<HttpResponse> GetTrialBalance(ApiContext& context, Call call) {
  if (call.Parameter("prefix") != nullptr) {
    HttpResponse response = co_await GetTrialBalanceOfPrefix(context, std::move(call));
    co_return response;
  }
  if (NamesDates(call)) {
    HttpResponse response = co_await GetBalancesOn(context, std::move(call));
    co_return response;
  }
  std::vector<FieldError> errors;
  const std::optional<LogTime> at = ReadTimeParameter(call, "at", &errors);
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  std::optional<HttpResponse> early = co_await AwaitTime(context, call, at, AtInFuture());
  if (early.has_value()) co_return *std::move(early);
  absl::StatusOr<TrialBalance> read =
      co_await context.node.Ask(&AccountingService::ReadTrialBalance, call.ledger, at, call.deadline);
  if (!read.ok()) co_return ProblemOfReadAt(read.status(), ApiCode::kLedgerNotFound, call, AtInFuture());
  HttpResponse response = RenderTrialBalance(call.ledger, *read);
  if (read->at.value > 0) response.AddHeader("Consistency-Token", EncodeConsistencyToken(read->at));
  co_return response;
}

}  // namespace paxledger
