#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "api/middleware/authentication/disclosure.h"
#include "api/middleware/sandbox/sandbox.h"
#include "api/v1/common/handlers.h"
#include "api/v1/common/recorded_requests.h"
#include "api/v1/common/sealing.h"
#include "api/v1/requests/parse.h"
#include "api/v1/requests/same_request.h"
#include "api/v1/responses/render.h"
#include "api/v1/responses/render_extras.h"
#include "base/bytes.h"
#include "ledger/encoding.h"
#include "ledger/limits.h"
#include "txn/shard/placement.h"

namespace paxledger {

namespace {

/// A new id whose home is the first debit account's shard, so that it adds no participant (ADR 0007).
std::string MakeId(ApiContext& context, const Transaction& transaction) {
  const ShardId home = context.service.ShardOf(DebitKey(transaction, transaction.transfers.front()));
  return PlacedTransactionId(context.ids.Uuid7(context.clock.WallMicros()), home);
}

void GiveId(std::string id, Transaction* transaction) {
  transaction->id = std::move(id);
  std::vector<Transfer>& transfers = transaction->transfers;
  for (size_t i = 0; i < transfers.size(); ++i)
    transfers[i].id = DerivedTransferId(transaction->id, i, transfers.size());
}

std::optional<HttpResponse> RefuseBeyondRights(const Transaction& transaction, const Call& call) {
  if (std::optional<HttpResponse> refused = RefuseForeignAccounts(transaction, call)) return refused;
  return RefuseConditions(transaction, call);
}

/// What a call posts as a whole.
struct PostedWhole {
  ParsedTransaction (*parse)(JsonValue body, std::string_view ledger);
  std::string_view resource;  // the last word of its path
  HttpResponse (*render)(const TransferRead& record, std::string_view path, Scopes may);
};

/// The body as a transaction with an id, or the answer that says why not.
std::optional<HttpResponse> ReadWhole(ApiContext& context, const Call& call, const PostedWhole& whole,
                                      Transaction* out) {
  if (call.body.size() > limits::kTransactionBytesMax) {
    return ProblemAt(ApiCode::kBodyTooLarge, call.path,
                     absl::StrCat("a transaction can have at most ", limits::kTransactionBytesMax, " bytes"));
  }
  if (std::optional<HttpResponse> malformed = ReadJson(context, call)) return malformed;
  ParsedTransaction parsed = whole.parse(context.json.root(), call.ledger);
  if (!parsed.errors.empty()) return RenderFieldErrors(std::move(parsed.errors), call.path);
  *out = std::move(parsed.transaction);
  std::string id = std::move(out->id);
  if (std::optional<HttpResponse> differs = SettleId(call, &id)) return differs;
  GiveId(id.empty() ? MakeId(context, *out) : std::move(id), out);
  return RefuseBeyondRights(*out, call);
}

bool HasExtras(const Transaction& transaction) {
  return std::ranges::any_of(transaction.transfers,
                             [](const Transfer& transfer) { return transfer.extras.any(); });
}

/// Readies what came with level 5 for the journal; an answer says why it cannot go there.
Task<std::optional<HttpResponse>> AdmitExtras(ApiContext& context, const Call& call,
                                              std::vector<Transaction>* transactions) {
  std::optional<HttpResponse> refused = RefuseBelowLevel5(context, call);
  if (!refused.has_value()) refused = co_await SealTransactions(context, call, *transactions);
  if (refused.has_value() || transactions->size() > 1) co_return refused;
  std::string bytes;
  ByteWriter out(&bytes);
  WriteTransaction(out, transactions->front());
  if (bytes.size() <= limits::kTransactionBytesMax) co_return std::nullopt;
  co_return ProblemAt(ApiCode::kBodyTooLarge, call.path,
                      absl::StrCat("a transaction can have at most ", limits::kTransactionBytesMax,
                                   " bytes after its personal data is encrypted"));
}

Task<HttpResponse> PostWhole(ApiContext& context, Call call, PostedWhole whole) {
  std::vector<Transaction> transactions(1);
  std::optional<HttpResponse> refused = ReadWhole(context, call, whole, &transactions.front());
  if (!refused.has_value() && HasExtras(transactions.front()))
    refused = co_await AdmitExtras(context, call, &transactions);
  if (refused.has_value()) co_return *std::move(refused);
  LimitTime(*context.node.fleet(), transactions.front().transfers.front().debit_account, call);
  std::optional<Executed> executed = co_await ExecuteCall(context, call, std::move(transactions));
  if (!executed.has_value()) co_return AbandonedProblem(call.path);
  Check(executed->results.size() == 1, "every transaction has one result");
  TransferRead record{std::move(executed->transactions.front()), std::move(executed->results.front()), {}};
  NameAssets(record.result, &record.transaction);
  std::string path = call.path;
  if (!call.dry_run)
    path = absl::StrCat("/v1/ledgers/", call.ledger, "/", ToAbsl(whole.resource), "/", record.transaction.id);
  if (record.result.state == TransactionState::kConflict)
    co_return RenderConflict(ApiCode::kIdempotencyConflict, MayKnow(call, executed->differs_at.front()),
                             path);
  HttpResponse response = whole.render(record, path, call.permit.scopes());
  if (call.dry_run) co_return RenderTried(std::move(response));
  AddToken({&record.result, 1}, &response);
  co_return response;
}

/// Where the items that were parsed stand in the request, among those that could not be.
std::vector<size_t> PlacesOf(const ParsedBatch<Transaction>& batch) {
  std::vector<size_t> places;
  auto bad = batch.invalid.begin();
  for (size_t place = 0; places.size() < batch.items.size(); ++place) {
    if (bad != batch.invalid.end() && bad->index == place) {
      ++bad;
    } else {
      places.push_back(place);
    }
  }
  return places;
}

}  // namespace

Task<HttpResponse> PostTransfer(ApiContext& context, Call call) {
  return PostWhole(context, std::move(call), {&ParseTransfer, "transfers", &RenderPosted});
}

Task<HttpResponse> PostTransaction(ApiContext& context, Call call) {
  return PostWhole(context, std::move(call), {&ParseTransaction, "transactions", &RenderPostedTransaction});
}

Task<HttpResponse> PostTransfers(ApiContext& context, Call call) {
  call.dry_run = call.route == RouteId::kTryTransfers;
  if (std::optional<HttpResponse> refused = RefuseDryRun(call)) co_return *std::move(refused);
  std::optional<ReadBatch<Transaction>> read =
      co_await ReadTransfers(context, std::move(call.body), call.ledger);
  if (!read.has_value()) co_return AbandonedProblem(call.path);
  if (!read->malformed.ok())
    co_return ProblemAt(ApiCode::kMalformedRequest, call.path, std::string(read->malformed.message()));
  ParsedBatch<Transaction> batch = std::move(read->batch);
  if (!batch.errors.empty()) co_return RenderFieldErrors(std::move(batch.errors), call.path);
  std::vector<PostedItem> items;
  items.reserve(batch.items.size());
  for (Transaction& transaction : batch.items) {
    if (std::optional<HttpResponse> refused = RefuseBeyondRights(transaction, call))
      co_return *std::move(refused);
    if (transaction.id.empty()) GiveId(MakeId(context, transaction), &transaction);
    items.push_back({transaction.id, transaction.transfers.front().kind});
  }
  if (items.empty()) co_return RenderPostedBatch(items, {}, batch.invalid, call.path);
  if (std::ranges::any_of(batch.items, HasExtras)) {
    std::optional<HttpResponse> refused = co_await AdmitExtras(context, call, &batch.items);
    if (refused.has_value()) co_return *std::move(refused);
  }

  LimitTime(*context.node.fleet(), batch.items.front().transfers.front().debit_account, call);
  const std::vector<size_t> places = PlacesOf(batch);
  std::optional<Executed> executed = co_await ExecuteCall(context, call, std::move(batch.items));
  if (!executed.has_value()) co_return AbandonedProblem(call.path);
  for (size_t i = 0; i < items.size(); ++i) {
    if (executed->results[i].figures.any())
      items[i].figures =
          FiguresOf({executed->transactions[i], executed->results[i], {}}, call.permit.scopes());
    items[i].differs_at = MayKnow(call, std::move(executed->differs_at[i]));
    for (std::string& pointer : items[i].differs_at)
      pointer = absl::StrCat("/transfers/", places[i], pointer);
  }
  HttpResponse response = RenderPostedBatch(items, executed->results, batch.invalid, call.path);
  if (!call.dry_run) AddToken(executed->results, &response);
  co_return response;
}

}  // namespace paxledger
