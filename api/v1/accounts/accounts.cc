#include <algorithm>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "api/http/wire/limits.h"
#include "api/v1/accounts/days.h"
#include "api/v1/common/handlers.h"
#include "api/v1/common/kept_query.h"
#include "api/v1/common/large_pages.h"
#include "api/v1/common/query.h"
#include "api/v1/common/sealing.h"
#include "api/v1/requests/parse.h"
#include "api/v1/requests/same_request.h"
#include "api/v1/responses/render.h"
#include "base/level.h"
#include "base/limits.h"
#include "base/status/cause.h"
#include "base/text/decimal.h"
#include "base/text/fields.h"
#include "txn/write/class_check.h"

namespace paxledger {

namespace {

/// What a list of accounts was asked for.
struct ListQuery {
  std::string prefix;
  std::string after;
  size_t limit = limits::kPageItemsDefault;
  std::vector<FieldError> errors;
};

ListQuery ReadListQuery(const Call& call) {
  ListQuery query;
  const std::string* prefix = call.Parameter("prefix");
  if (prefix != nullptr && !prefix->empty()) {
    if (!IsLongId(*prefix))
      query.errors.push_back(WrongParameter("prefix", "must be the beginning of an id"));
    query.prefix = *prefix;
  }
  query.limit = ReadLimit(call, &query.errors);
  if (const std::string* text = call.Parameter("cursor")) {
    std::optional<AccountCursor> cursor = DecodeCursor(*text);
    if (!cursor.has_value() || cursor->ledger != call.ledger) {
      query.errors.push_back(WrongParameter("cursor", "must be the next_cursor of a page of this list"));
    } else if (prefix != nullptr && *prefix != cursor->prefix) {
      query.errors.push_back(WrongParameter(
          "prefix",
          "differs from the value used for the first page: omit it, or start again without a cursor"));
    } else {
      query.prefix = cursor->prefix;
      query.after = cursor->after;
    }
  }
  return query;
}

/// The service compares bytes: of what it calls a conflict this says whether it is one.
void SettleOpening(const AccountSpec& asked, OpenAccountResult* result) {
  if (!result->failure.ok() || result->status != OpenStatus::kExistsWithOtherFields) return;
  if (IsOpenedAsMeant(result->account, asked)) result->status = OpenStatus::kExists;
}

/// Where the account that is there differs, as far as the client's key may read it.
std::vector<std::string> MayKnow(const Call& call, const AccountSpec& asked, const OpenAccountResult& there) {
  if (!call.permit.scopes().Has(Scope::kAccountsRead)) return {};
  return DifferencesOf(there.account, asked);
}

/// Checks the format level that the accounts need, and encrypts their personal data. Returns the problem if there is one.
Task<std::optional<HttpResponse>> AdmitExtras(ApiContext& context, const Call& call,
                                              std::span<OpenAccountRequest> accounts) {
  const auto has_new_name = [](const OpenAccountRequest& account) {
    return account.key.id.size() > limits::kIdBytesMax || !HasPlainCode(account.spec.asset);
  };
  if (std::ranges::any_of(accounts, has_new_name) && !context.node.IsActive(Feature::kOrders))
    co_return RequireFeature(Feature::kOrders, context, call);
  if (std::ranges::none_of(accounts,
                           [](const OpenAccountRequest& account) { return account.spec.extras.any(); }))
    co_return std::nullopt;
  std::optional<HttpResponse> refused = RequireFeature(Feature::kCorrections, context, call);
  if (!refused.has_value()) refused = co_await SealAccounts(context, call, accounts);
  co_return refused;
}

}  // namespace

Task<std::optional<OpenAccountResult>> OpenOne(ApiContext& context, OpenAccountRequest request,
                                               Deadline deadline) {
  Answer<std::vector<OpenAccountResult>> answer(context.queue);
  const AccountSpec spec = request.spec;
  std::vector<OpenAccountRequest> requests;
  requests.push_back(std::move(request));
  context.service.OpenAccounts(std::move(requests), deadline, answer.Callback());
  std::optional<std::vector<OpenAccountResult>> results = co_await answer;
  if (!results.has_value()) co_return std::nullopt;
  Check(results->size() == 1, "every account has one result");
  SettleOpening(spec, &results->front());
  co_return std::move(results->front());
}

Task<std::optional<OpenAccountResult>> TryToOpen(ApiContext& context, OpenAccountRequest request,
                                                 Deadline deadline) {
  absl::StatusOr<AccountRead> read = co_await context.node.Ask(&AccountService::ReadAccount, request.key,
                                                               ReadMode::kSnapshot, LogTime{}, deadline);
  if (absl::IsCancelled(read.status())) co_return std::nullopt;
  OpenAccountResult result;
  if (!read.ok()) {
    result.failure = absl::UnavailableError("the account could not be read");
  } else if (const std::optional<Account>& there = read->account) {
    result.account = *there;
    result.status = OpenStatus::kExistsWithOtherFields;
    SettleOpening(request.spec, &result);
  } else {
    result.account.spec = request.spec;
    if (request.key.ledger.starts_with('!') || !context.node.IsActive(Feature::kCharts)) co_return result;
    const absl::StatusOr<LedgerRules> rules = co_await context.node.Ask(
        &AccountingService::ChangeRules, RulesRequest{request.key.ledger}, deadline);
    if (!rules.ok()) {
      result.failure = AsUnavailable(WithContext("the ledger's chart could not be read", rules.status()));
    } else {
      RejectByChart(rules->chart, request, &result);
    }
  }
  co_return result;
}

Task<HttpResponse> OpenAccount(ApiContext& context, Call call) {
  std::optional<HttpResponse> malformed = ReadJson(context, call);
  if (malformed.has_value()) co_return *std::move(malformed);
  ParsedAccount parsed = ParseAccount(context.json.root(), call.ledger);
  if (!parsed.errors.empty()) co_return RenderFieldErrors(std::move(parsed.errors), call.path);
  OpenAccountRequest request = std::move(parsed.account);
  std::string& id = request.key.id;
  std::optional<HttpResponse> differs = SettleId(call, &id);
  if (differs.has_value()) co_return *std::move(differs);
  if (id.empty()) id = context.ids.Uuid7(context.clock.WallMicros());
  std::optional<HttpResponse> refused = co_await AdmitExtras(context, call, {&request, 1});
  if (refused.has_value()) co_return *std::move(refused);
  Task<std::optional<OpenAccountResult>> opening =
      call.dry_run ? TryToOpen(context, request, call.deadline) : OpenOne(context, request, call.deadline);
  std::optional<OpenAccountResult> result = co_await std::move(opening);
  if (!result.has_value()) co_return AbandonedProblem(call.path);
  const std::string path = AccountPath(request.key);
  if (result->failure.ok() && result->status == OpenStatus::kExistsWithOtherFields)
    co_return RenderConflict(ApiCode::kAccountExistsWithOtherFields, MayKnow(call, request.spec, *result),
                             path);
  if (result->failure.ok() && result->status == OpenStatus::kExists && !call.dry_run &&
      call.permit.scopes().Has(Scope::kAccountsRead)) {
    // The response shows balances, and the opener took them from a replica that may be behind.
    const absl::StatusOr<AccountRead> read = co_await context.node.Ask(
        &AccountService::ReadAccount, request.key, ReadMode::kSnapshot, LogTime{}, call.deadline);
    if (!read.ok()) co_return ReadProblem(read.status(), ApiCode::kUnavailable, call.path);
    result->account = read->account.value_or(result->account);
  }
  HttpResponse response = RenderOpened(request, *result, path, call.permit.scopes());
  co_return call.dry_run ? RenderTried(std::move(response)) : std::move(response);
}

Task<HttpResponse> OpenAccounts(ApiContext& context, Call call) {
  std::optional<ReadBatch<OpenAccountRequest>> read =
      co_await ReadAccounts(context, std::move(call.body), call.ledger);
  if (!read.has_value()) co_return AbandonedProblem(call.path);
  if (!read->malformed.ok())
    co_return ProblemAt(ApiCode::kMalformedRequest, call.path, std::string(read->malformed.message()));
  ParsedBatch<OpenAccountRequest> batch = std::move(read->batch);
  if (!batch.errors.empty()) co_return RenderFieldErrors(std::move(batch.errors), call.path);
  std::vector<std::string> ids;
  ids.reserve(batch.items.size());
  for (OpenAccountRequest& request : batch.items) {
    if (request.key.id.empty()) request.key.id = context.ids.Uuid7(context.clock.WallMicros());
    ids.push_back(request.key.id);
  }
  if (ids.empty()) co_return RenderOpenedBatch(ids, {}, batch.invalid, call.path);
  std::optional<HttpResponse> refused = co_await AdmitExtras(context, call, batch.items);
  if (refused.has_value()) co_return *std::move(refused);

  absl::StatusOr<std::vector<OpenAccountResult>> results =
      co_await context.node.Ask(&AccountService::OpenAccounts, batch.items, call.deadline);
  if (!results.ok()) co_return AbandonedProblem(call.path);
  for (size_t i = 0; i < results->size(); ++i) SettleOpening(batch.items[i].spec, &(*results)[i]);
  co_return RenderOpenedBatch(ids, *results, batch.invalid, call.path);
}

Task<HttpResponse> GetAccount(ApiContext& context, Call call) {
  if (!IsLongId(call.id)) co_return ProblemAt(ApiCode::kAccountNotFound, call.path);
  absl::StatusOr<AccountRead> read = co_await context.node.Ask(
      &AccountService::ReadAccount, LedgerKey{call.ledger, call.id}, call.mode, call.after, call.deadline);
  if (!read.ok()) co_return ReadProblem(read.status(), ApiCode::kAccountNotFound, call.path);
  const AccountRead& found = *read;
  if (!found.account.has_value()) co_return ProblemAt(ApiCode::kAccountNotFound, call.path);
  HttpResponse response;
  AppendAccount(&response.body, call.id, *found.account,
                std::max(found.at, LogTime{context.clock.WallMicros()}));
  response.AddHeader("ETag", absl::StrCat("\"", found.account->version, "\""));
  if (found.at.value > 0) response.AddHeader("Consistency-Token", EncodeConsistencyToken(found.at));
  AddStaleness(call.mode, found.staleness_us, &response);
  co_return response;
}

Task<HttpResponse> GetAccounts(ApiContext& context, Call call) {
  if (IsSearch(call)) {
    HttpResponse response = co_await Search(context, std::move(call));
    co_return response;
  }
  ListQuery query = ReadListQuery(call);
  if (!query.errors.empty()) co_return RenderFieldErrors(std::move(query.errors), call.path);
  // A local list could be older than the token; a strong one is ordered after everything that was answered.
  ReadMode mode = call.after.value > 0 && call.mode == ReadMode::kLocal ? ReadMode::kSnapshot : call.mode;
  absl::StatusOr<AccountPage> read =
      co_await context.node.Ask(&AccountService::ListAccounts, call.ledger, query.prefix, query.after,
                                query.limit, mode, call.deadline);
  if (!read.ok()) co_return ReadProblem(read.status(), ApiCode::kAccountNotFound, call.path);
  const AccountPage& page = *read;
  AccountCursor next{call.ledger, query.prefix, ""};
  if (!page.accounts.empty()) next.after = page.accounts.back().key.id;
  const size_t items = page.accounts.size();
  auto render = [mode, next, owned = *std::move(read)] {
    HttpResponse rendered = RenderAccountPage(owned, EncodeCursor(next));
    AddStaleness(mode, owned.staleness_us, &rendered);
    return rendered;
  };
  HttpResponse response = co_await RenderLargePage(context, call, items, std::move(render));
  co_return response;
}

}  // namespace paxledger
