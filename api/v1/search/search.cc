// Accounts by the filters of search, and the open holds of an account.
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "api/middleware/authentication/disclosure.h"
#include "api/v1/accounts/days.h"
#include "api/v1/common/handlers.h"
#include "api/v1/common/kept_query.h"
#include "api/v1/common/large_pages.h"
#include "api/v1/common/query.h"
#include "api/v1/responses/render.h"
#include "api/v1/responses/render_extras.h"
#include "base/text/fields.h"
#include "ledger/encoding.h"
#include "txn/context/node_values.h"

namespace paxledger {
namespace {

void AppendHold(const Call& call, const OpenHold& open, std::string* out) {
  const FollowUp& hold = open.hold;
  const LedgerKey debit = SplitLedgerKey(hold.debit_account);
  const bool debits = debit.id == call.id && ClientsName(debit.ledger) == call.ledger;
  JsonFields to(out);
  to.Text("id", open.key.id);
  if (ClientsName(open.key.ledger) != call.ledger) to.Text("ledger", ClientsName(open.key.ledger));
  to.Text("side", debits ? "debit" : "credit");
  AddAccountKey(to, "counterpart", "counterpart_ledger", debits ? hold.credit_account : hold.debit_account,
                call.ledger);
  to.Amount("amount", hold.held).Amount("remaining_amount", hold.remaining);
  AddTime(to, "expires_at", hold.expires_at.value);
}

HttpResponse RenderFoundAccounts(const Call& call, const SearchPage& page) {
  HttpResponse response;
  {
    JsonFields to(&response.body);
    to.List("data", page.accounts,
            [](const AccountRow& row, std::string* out) { AppendAccount(out, row.key.id, row.account); });
    to.Flag("has_more", page.has_more)
        .TextOrNull("next_cursor", page.has_more ? SearchCursor(call, page.next) : std::string());
    AddTime(to, "searched_to", page.has_more ? page.searched_to.value : 0);
  }
  return response;
}

}  // namespace

HttpResponse SearchProblem(const absl::Status& status, const Call& call) {
  if (absl::IsInvalidArgument(status)) {
    if (std::optional<HttpResponse> rejected = RejectPlaceholder(call, "metadata"))
      return *std::move(rejected);
    return ProblemAt(ApiCode::kInvalidField, call.path, std::string(status.message()));
  }
  if (absl::IsOutOfRange(status))
    return ProblemAt(ApiCode::kCursorExpired, call.path,
                     "the ledger's settings have changed since the first page. Start again without a cursor");
  return ReadProblem(status, ApiCode::kLedgerNotFound, call.path);
}

Task<HttpResponse> Search(ApiContext& context, Call call) {
  if (std::optional<HttpResponse> refused = RequireFeature(Feature::kCorrections, context, call))
    co_return *std::move(refused);
  std::vector<FieldError> errors;
  const SearchRequest request = ReadSearchQuery(call, &errors);
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  absl::StatusOr<SearchPage> page =
      co_await context.node.Ask(&HistoryService::Search, request, call.deadline);
  if (!page.ok()) co_return SearchProblem(page.status(), call);
  const size_t items = page->accounts.size();
  auto render = [call, found = *std::move(page)] { return RenderFoundAccounts(call, found); };
  HttpResponse response = co_await RenderLargePage(context, call, items, std::move(render));
  co_return response;
}

Task<HttpResponse> GetHolds(ApiContext& context, Call call) {
  if (std::optional<HttpResponse> refused =
          RefuseWithout({Scope::kTransfersRead}, call.permit, "a list of holds", call.path))
    co_return *std::move(refused);
  if (!IsLongId(call.id)) co_return ProblemAt(ApiCode::kAccountNotFound, call.path);
  std::vector<FieldError> errors;
  HoldsRequest request{call.ledger, call.id, {}, ReadLimit(call, &errors)};
  request.mode = call.mode == ReadMode::kStrong ? ReadMode::kStrong : ReadMode::kSnapshot;
  const std::string place = ResumeQuery(call, &errors);
  if (!place.empty() && !node_values::Decoded(place, node_values::ReadKey, &request.after))
    errors.push_back(WrongCursor());
  if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  const absl::StatusOr<HoldsPage> page =
      co_await context.node.Ask(&HistoryService::ReadHolds, request, call.deadline);
  if (!page.ok()) co_return ReadProblem(page.status(), ApiCode::kAccountNotFound, call.path);
  const std::optional<Account>& account = page->account.account;
  if (!account.has_value()) co_return ProblemAt(ApiCode::kAccountNotFound, call.path);
  HttpResponse response;
  {
    JsonFields to(&response.body);
    AddTime(to.Text("account", call.id).Text("asset", account->spec.asset), "at", page->account.at.value);
    AppendBalances(to.Value("balances"), *account);
    to.List("data", page->holds,
            [&](const OpenHold& hold, std::string* out) { AppendHold(call, hold, out); });
    to.Flag("has_more", page->has_more);
    to.TextOrNull("next_cursor",
                  page->has_more
                      ? KeptCursor(call, node_values::Encoded(node_values::WriteKey, page->holds.back().key))
                      : std::string());
  }
  co_return response;
}

}  // namespace paxledger
