#include "api/v1/transfers/settlements.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "api/v1/common/large_pages.h"
#include "api/v1/requests/cursors.h"
#include "api/v1/responses/render.h"
#include "api/v1/transfers/outcomes.h"
#include "replication/core/limits.h"

namespace paxledger {
namespace {

/// The node waits for a cut-off that is ahead by no more than the allowed skew.
bool HasFutureCutOff(const Transaction& transaction, int64_t now_us) {
  return IsSettlement(transaction) &&
         transaction.transfers.front().extras->settlement->until.value > now_us + limits::kClockSkewMaxUs;
}

FieldError FutureCutOffError(std::string pointer) {
  return {ApiCode::kInvalidField, FieldPlace::kBody, std::move(pointer),
          "is in the future: a settlement can cover only lines that are already committed"};
}

/// Sets the times of the query to the range of its settlement. Returns the problem if there is one.
Task<std::optional<HttpResponse>> FindRange(ApiContext& context, const Call& call, StatementQuery* query) {
  const LedgerKey key{call.ledger, query->settlement};
  const absl::StatusOr<TransferRead> read =
      co_await context.node.Ask(&PaymentService::ReadTransaction, key, std::string(), call.deadline);
  if (!read.ok() && !absl::IsNotFound(read.status()))
    co_return ReadProblem(read.status(), ApiCode::kTransferNotFound, call.path);
  if (!read.ok() || read->result.state != TransactionState::kCommitted || !IsSettlement(read->transaction) ||
      read->transaction.transfers.front().debit_account != call.id) {
    co_return ProblemAt(ApiCode::kTransferNotFound, call.path,
                        absl::StrCat("the account ", call.id, " has no settlement with the id ", key.id));
  }
  const SettlementTerms& terms = *read->transaction.transfers.front().extras->settlement;
  query->request.from = LogTime{terms.figures.value_or(SettlementFigures{}).after.value + 1};
  query->request.until = terms.until;
  co_return std::nullopt;
}

/// Reads on until the page is full, because the range also has lines of earlier settlements.
Task<absl::StatusOr<StatementPage>> ReadCoveredLines(ApiContext& context, const Call& call,
                                                     StatementQuery query) {
  StatementRequest& request = query.request;
  StatementPage page;
  page.has_more = true;
  // A local replica that has not closed the whole range would leave lines out.
  const ReadMode mode = call.mode == ReadMode::kLocal ? ReadMode::kStrong : call.mode;
  while (page.has_more && page.lines.size() < request.limit) {
    absl::StatusOr<StatementPage> part =
        co_await context.node.Ask(&HistoryService::ReadStatement, request, mode, call.after, call.deadline);
    if (!part.ok()) co_return part;
    if (!part->lines.empty()) request.after = part->lines.back().line.key;
    for (StatementLine& line : part->lines) {
      if (line.of_settlement.empty()) page.lines.push_back(std::move(line));
    }
    page.spec = std::move(part->spec);
    page.closed_until = part->closed_until;
    page.has_more = part->has_more;
  }
  page.has_more = page.has_more || page.lines.size() > request.limit;
  page.lines.resize(std::min(page.lines.size(), request.limit));
  co_return page;
}

}  // namespace

std::optional<HttpResponse> RejectFutureCutOff(ApiContext& context, const Call& call,
                                               const Transaction& transaction) {
  if (!IsSettlement(transaction) || !HasFutureCutOff(transaction, context.clock.WallMicros()))
    return std::nullopt;
  return RenderFieldErrors({FutureCutOffError("/until")}, call.path);
}

void RejectFutureCutOffs(ApiContext& context, ParsedBatch<Transaction>* batch) {
  const auto is_future = [now_us = context.clock.WallMicros()](const Transaction& item) {
    return HasFutureCutOff(item, now_us);
  };
  if (std::ranges::none_of(batch->items, is_future)) return;
  const std::vector<size_t> places = PlacesOf(batch->items.size(), batch->invalid);
  for (size_t i = 0; i < places.size(); ++i) {
    const Transaction& item = batch->items[i];
    if (!is_future(item)) continue;
    batch->invalid.push_back({places[i],
                              item.id.empty() ? std::nullopt : std::optional(item.id),
                              {FutureCutOffError(absl::StrCat("/transfers/", places[i], "/until"))}});
  }
  std::ranges::sort(batch->invalid, {}, &InvalidItem::index);
  std::erase_if(batch->items, is_future);
}

Task<HttpResponse> GetSettlementLines(ApiContext& context, Call call, StatementQuery query) {
  if (!query.request.after.has_value()) {
    std::optional<HttpResponse> problem = co_await FindRange(context, call, &query);
    if (problem.has_value()) co_return *std::move(problem);
  }
  absl::StatusOr<StatementPage> page = co_await ReadCoveredLines(context, call, query);
  if (!page.ok()) co_return ReadProblem(page.status(), ApiCode::kAccountNotFound, call.path);
  const StatementRequest& request = query.request;
  std::string cursor;
  if (page->has_more) {
    cursor = EncodeStatementCursor({request.account, request.from, request.until, request.order,
                                    page->lines.back().line.key, query.settlement});
  }
  const size_t items = page->lines.size();
  auto render = [account = call.id, cursor, lines = *std::move(page)] {
    HttpResponse rendered = RenderStatement(account, lines, cursor);
    rendered.AddHeader("Consistency-Token", EncodeConsistencyToken(lines.closed_until));
    return rendered;
  };
  HttpResponse response = co_await RenderLargePage(context, call, items, std::move(render));
  co_return response;
}

}  // namespace paxledger
