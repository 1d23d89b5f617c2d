// The trial balance account by account: the list of accounts, each as it stood at one moment (transactions.md rule 11).
#include <algorithm>
#include <atomic>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "api/http/routing/tokens.h"
#include "api/v1/accounts/days.h"
#include "api/v1/common/future_times.h"
#include "api/v1/common/handlers.h"
#include "api/v1/common/kept_query.h"
#include "api/v1/common/query.h"
#include "api/v1/responses/render.h"
#include "base/text/fields.h"

namespace paxledger {
namespace {

constexpr size_t kStatementsAtOnce = 64;

struct MomentQuery {
  AccountCursor place;
  std::optional<LogTime> at;
  size_t limit = 0;
  std::vector<FieldError> errors;
};

/// The moment, and behind a dot where the list of accounts goes on.
std::string CursorOf(LogTime at, const AccountCursor& place) {
  return absl::StrCat(at.value, ".", EncodeCursor(place));
}

void TakeCursor(const Call& call, std::string_view text, MomentQuery* query) {
  const size_t dot = std::min(text.find('.'), text.size());
  const std::optional<uint64_t> at = ParseUint64(text.substr(0, dot));
  std::optional<AccountCursor> place = DecodeCursor(text.substr(std::min(dot + 1, text.size())));
  if (!at.has_value() || *at > INT64_MAX || !place.has_value() || place->ledger != call.ledger)
    return query->errors.push_back(
        WrongParameter("cursor", "must be the next_cursor of a page of this list"));
  const LogTime moment{static_cast<int64_t>(*at)};
  constexpr char kDiffers[] =
      "differs from the value for the first page. Omit it, or start again without a cursor";
  if (query->at.value_or(moment) != moment) query->errors.push_back(WrongParameter("at", kDiffers));
  if (call.Parameter("prefix") != nullptr && query->place.prefix != place->prefix)
    query->errors.push_back(WrongParameter("prefix", kDiffers));
  query->at = moment;
  query->place = *std::move(place);
}

MomentQuery ReadMomentQuery(const Call& call) {
  MomentQuery query;
  query.place.ledger = call.ledger;
  query.at = ReadTimeParameter(call, "at", &query.errors);
  query.limit = ReadLimit(call, &query.errors);
  if (const std::string* prefix = call.Parameter("prefix")) query.place.prefix = *prefix;
  if (!query.place.prefix.empty() && !IsLongId(query.place.prefix))
    query.errors.push_back(WrongParameter("prefix", "must be the beginning of an id"));
  if (const std::string* cursor = call.Parameter("cursor")) TakeCursor(call, *cursor, &query);
  return query;
}

/// Of a row that another node listed only the totals are known, not the time of its last line.
bool MayHaveMovedSince(const AccountRow& row, LogTime at) {
  if (row.chain.lines > 0) return row.chain.latest > at;
  return row.account.totals.debits_posted != 0 || row.account.totals.credits_posted != 0;
}

/// Sets the posted totals of the rows to those of their last lines up to `at`, which are asked for all at once.
Task<absl::Status> TurnBack(ApiContext& context, std::string ledger, std::span<AccountRow* const> rows,
                            LogTime at, Deadline deadline) {
  using Pages = std::vector<absl::StatusOr<StatementPage>>;
  struct Gathered {
    Pages pages;
    std::atomic<size_t> missing;
    absl::AnyInvocable<void(Pages)> done;
  };
  Answer<Pages> answer(context.queue);
  const auto gathered = std::make_shared<Gathered>(Pages(rows.size()), rows.size(), answer.Callback());
  for (size_t i = 0; i < rows.size(); ++i) {
    StatementRequest last_line;
    last_line.account = {ledger, rows[i]->key.id};
    last_line.until = at;
    last_line.order = LineOrder::kNewestFirst;
    context.service.ReadStatement(std::move(last_line), ReadMode::kStrong, at, deadline,
                                  [gathered, i](absl::StatusOr<StatementPage> page) {
                                    gathered->pages[i] = std::move(page);
                                    if (--gathered->missing == 0) gathered->done(std::move(gathered->pages));
                                  });
  }
  const std::optional<Pages> pages = co_await answer;
  if (!pages.has_value()) co_return absl::CancelledError("the server is shutting down");
  for (size_t i = 0; i < rows.size(); ++i) {
    const absl::StatusOr<StatementPage>& page = (*pages)[i];
    if (!page.ok()) co_return page.status();
    Totals& totals = rows[i]->account.totals;
    totals.debits_posted = page->lines.empty() ? 0 : page->lines.front().line.debits_after;
    totals.credits_posted = page->lines.empty() ? 0 : page->lines.front().line.credits_after;
  }
  co_return absl::OkStatus();
}

}  // namespace

Task<HttpResponse> GetTrialBalanceAccounts(ApiContext& context, Call call) {
  if (NamesDates(call) || HasKeptCursor(call)) {
    HttpResponse response = co_await GetBalancesOn(context, std::move(call));
    co_return response;
  }
  MomentQuery query = ReadMomentQuery(call);
  if (!query.errors.empty()) co_return RenderFieldErrors(std::move(query.errors), call.path);
  const FieldError in_future =
      call.Parameter("cursor") != nullptr
          ? WrongCursor()
          : WrongParameter("at", "is in the future. Omit it to get the current balances");
  std::optional<HttpResponse> early = co_await AwaitTime(context, call, query.at, in_future);
  if (early.has_value()) co_return *std::move(early);
  const absl::StatusOr<TrialBalance> moment =
      co_await context.node.Ask(&HistoryService::ReadMoment, call.ledger, query.at, call.deadline);
  if (!moment.ok()) co_return ProblemOfReadAt(moment.status(), ApiCode::kLedgerNotFound, call, in_future);
  const LogTime at = moment->at;
  absl::StatusOr<AccountPage> page =
      co_await context.node.Ask(&AccountService::ListAccounts, call.ledger, query.place.prefix,
                                query.place.after, query.limit, ReadMode::kSnapshot, call.deadline);
  if (!page.ok()) co_return ReadProblem(page.status(), ApiCode::kLedgerNotFound, call.path);
  if (!page->accounts.empty()) query.place.after = page->accounts.back().key.id;
  std::erase_if(page->accounts, [at](const AccountRow& row) { return row.account.opened_at > at; });
  std::vector<AccountRow*> moved;
  for (AccountRow& row : page->accounts) {
    if (MayHaveMovedSince(row, at)) moved.push_back(&row);
  }
  for (size_t first = 0; first < moved.size(); first += kStatementsAtOnce) {
    const std::span<AccountRow* const> some =
        std::span(moved).subspan(first, std::min(kStatementsAtOnce, moved.size() - first));
    const absl::Status turned = co_await TurnBack(context, call.ledger, some, at, call.deadline);
    if (!turned.ok()) co_return ReadProblem(turned, ApiCode::kLedgerNotFound, call.path);
  }
  co_return RenderTrialBalanceAccounts(call.ledger, at, *page, CursorOf(at, query.place));
}

}  // namespace paxledger
