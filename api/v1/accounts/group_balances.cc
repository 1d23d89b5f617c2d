// Sums over groups of accounts.
#include "api/v1/accounts/group_balances.h"

#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "api/http/routing/tokens.h"
#include "api/v1/common/future_times.h"
#include "api/v1/common/kept_query.h"
#include "api/v1/common/query.h"
#include "api/v1/requests/chart_body.h"
#include "api/v1/responses/render.h"
#include "api/v1/responses/render_charts.h"
#include "api/v1/responses/render_extras.h"
#include "base/level.h"
#include "base/limits.h"
#include "base/text/fields.h"
#include "ledger/account_pattern.h"
#include "ledger/encoding.h"
#include "txn/shard/command_view.h"
#include "txn/shard/limits.h"

namespace paxledger {
namespace {

void ReadGroupTime(const Call& call, BalancesRequest* request, std::vector<FieldError>* errors) {
  if (const std::optional<Date> on = ReadDateParameter(call, "on", errors)) {
    RefuseBeside(call, "on, which selects by business day instead of commit time", {"at"}, errors);
    request->time = BalancesTime::kDay;
    request->through = *on;
  } else if (const std::optional<LogTime> at = ReadTimeParameter(call, "at", errors)) {
    request->time = BalancesTime::kMoment;
    request->at = *at;
  }
}

void ReadAccountList(const Call& call, BalancesRequest* request, std::vector<FieldError>* errors) {
  std::set<std::string_view> seen;
  for (const QueryParameter& parameter : call.query) {
    if (parameter.name != "account" || !seen.insert(parameter.value).second) continue;
    if (!IsLongId(parameter.value))
      return errors->push_back(WrongParameter("account", "must be the id of an account"));
    request->accounts.push_back(parameter.value);
  }
  if (request->accounts.empty()) return;
  request->grouping = Grouping::kAccount;
  RefuseBeside(call, "account", {"match", "group_by", "unclassified"}, errors);
  if (request->accounts.size() > limits::kPageItemsMax)
    errors->push_back(
        WrongParameter("account", absl::StrCat("can be given at most ", limits::kPageItemsMax, " times")));
}

void ReadGrouping(const Call& call, BalancesRequest* request, std::vector<FieldError>* errors) {
  const std::string* text = call.Parameter("group_by");
  if (text == nullptr) return;
  const uint64_t segments = ParseUint64(*text).value_or(0);
  request->grouping = *text == "class" ? Grouping::kClass : Grouping::kSegments;
  request->segments = static_cast<uint32_t>(segments);
  if (request->grouping == Grouping::kSegments && (segments == 0 || segments > limits::kLongIdBytesMax))
    errors->push_back(WrongParameter("group_by", "must be class, or a number of segments from 1 to 128"));
}

std::string GroupCursor(const Call& call, const BalancesRequest& request, const BalancesPage& page) {
  if (!page.has_more) return "";
  std::string place;
  ByteWriter out(&place);
  out.Varint(static_cast<uint64_t>(page.at.value));
  out.Bytes(page.groups.back().key.name);
  out.Bytes(page.groups.back().key.asset);
  out.U64(request.time == BalancesTime::kDay ? page.edition : 0);
  return KeptCursor(call, place);
}

/// Later pages are of the first one's moment, which is in the past by then.
void ResumeGroups(std::string_view place, BalancesRequest* request, std::vector<FieldError>* errors) {
  ByteReader in(place);
  request->at = LogTime{ReadTime(in)};
  request->after = {std::string(in.Bytes()), std::string(in.Bytes())};
  request->edition = in.U64();
  if (request->time == BalancesTime::kNow) request->time = BalancesTime::kMoment;
  if (!in.AtEnd() || request->grouping != Grouping::kSegments || !IsLongId(request->after.name) ||
      !IsAsset(request->after.asset))
    errors->push_back(WrongCursor());
}

BalancesRequest ReadBalancesQuery(Call& call, std::vector<FieldError>* errors) {
  BalancesRequest request{call.ledger};
  const std::string place = ResumeQuery(call, errors);
  ReadGroupTime(call, &request, errors);
  ReadGrouping(call, &request, errors);
  ReadAccountList(call, &request, errors);
  request.limit = ReadLimit(call, errors);
  if (const std::string* match = call.Parameter("match")) {
    request.match = *match;
    if (!IsAccountPattern(*match)) errors->push_back(WrongParameter("match", kNotAPattern));
  }
  if (!place.empty()) ResumeGroups(place, &request, errors);
  return request;
}

/// `page` is filled unless there is a problem.
Task<std::optional<HttpResponse>> ReadGroups(ApiContext& context, const Call& call, BalancesRequest request,
                                             BalancesPage* page) {
  const FieldError in_future =
      call.Parameter("cursor") != nullptr
          ? WrongCursor()
          : WrongParameter("at", "is in the future: omit it to get the current balances");
  std::optional<HttpResponse> early = co_await AwaitTime(
      context, call, request.at == LogTime{} ? std::nullopt : std::optional(request.at), in_future);
  if (early.has_value()) co_return early;
  absl::StatusOr<BalancesPage> read =
      co_await context.node.Ask(&AccountingService::ReadBalances, std::move(request), call.deadline);
  if (absl::IsAlreadyExists(read.status()))
    co_return ProblemAt(
        ApiCode::kCursorExpired, call.path,
        "the ledger's calendar has changed since the first page: start again without a cursor");
  if (!read.ok()) co_return ProblemOfReadAt(read.status(), ApiCode::kLedgerNotFound, call, in_future);
  *page = *std::move(read);
  co_return std::nullopt;
}

HttpResponse WithMoment(HttpResponse response, LogTime at) {
  if (at.value > 0) response.AddHeader("Consistency-Token", EncodeConsistencyToken(at));
  return response;
}

}  // namespace

Task<HttpResponse> GetGroupBalances(ApiContext& context, Call call) {
  std::vector<FieldError> errors;
  BalancesRequest request = ReadBalancesQuery(call, &errors);
  const bool only_unclassified = ReadFlagParameter(call, "unclassified", &errors).value_or(false);
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  if (only_unclassified) {
    const absl::StatusOr<LedgerRules> rules =
        co_await context.node.Ask(&AccountingService::ChangeRules, RulesRequest{call.ledger}, call.deadline);
    if (!rules.ok()) co_return ReadProblem(rules.status(), ApiCode::kLedgerNotFound, call.path);
    request.without_class_in = rules->chart;
  }
  BalancesPage page;
  std::optional<HttpResponse> problem = co_await ReadGroups(context, call, request, &page);
  if (problem.has_value()) co_return *std::move(problem);
  co_return WithMoment(RenderGroupBalances(call.ledger, request, page, GroupCursor(call, request, page)),
                       page.at);
}

Task<HttpResponse> GetTrialBalanceOfPrefix(ApiContext& context, Call call) {
  std::optional<HttpResponse> problem = RequireFeature(Feature::kCharts, context, call);
  if (problem.has_value()) co_return *std::move(problem);
  std::vector<FieldError> errors;
  BalancesRequest request{call.ledger, "", *call.Parameter("prefix")};
  if (!request.prefix.empty() && !IsLongId(request.prefix))
    errors.push_back(WrongParameter("prefix", "must be the beginning of an id"));
  ReadGroupTime(call, &request, &errors);
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  BalancesPage page;
  problem = co_await ReadGroups(context, call, request, &page);
  if (problem.has_value()) co_return *std::move(problem);
  TrialBalance balance{page.at, {}};
  for (const auto& [key, sum] : page.groups)
    balance.assets.push_back({key.asset, sum.accounts, sum.debits_posted, sum.credits_posted,
                              sum.debit_balances, sum.credit_balances()});
  HttpResponse response = RenderTrialBalance(call.ledger, balance);
  if (request.time == BalancesTime::kDay) {
    std::string day;
    JsonFields(&day).Text("on", DateText(request.through)).Flag("final", page.is_final);
    AddMembers(&response.body, day);
  }
  co_return WithMoment(std::move(response), page.at);
}

}  // namespace paxledger
