#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/str_cat.h"
#include "api/middleware/approvals/forced_batches.h"
#include "api/middleware/authentication/disclosure.h"
#include "api/middleware/sandbox/sandbox.h"
#include "api/v1/common/handlers.h"
#include "api/v1/common/recorded_requests.h"
#include "api/v1/common/sealing.h"
#include "api/v1/common/stopped_ledgers.h"
#include "api/v1/requests/parse.h"
#include "api/v1/requests/same_request.h"
#include "api/v1/responses/render.h"
#include "api/v1/transfers/explanations.h"
#include "api/v1/transfers/outcomes.h"
#include "api/v1/transfers/settlements.h"
#include "base/bytes.h"
#include "base/level.h"
#include "ledger/encoding.h"
#include "ledger/limits.h"
#include "services/tracing/trace.h"
#include "txn/shard/placement.h"

namespace paxledger {

namespace {

/// A new id whose home is the shard of one of its accounts, so that it adds no participant (ADR 0007).
std::string MakeId(ApiContext& context, const Transaction& transaction) {
  const Transfer& first = transaction.transfers.front();
  const ShardId home = context.service.ShardOf(first.debit_account.empty() ? CreditKey(transaction, first)
                                                                           : DebitKey(transaction, first));
  return PlacedTransactionId(context.ids.Uuid7(context.clock.WallMicros()), home);
}

void GiveId(std::string id, Transaction* transaction) {
  transaction->id = std::move(id);
  std::vector<Transfer>& transfers = transaction->transfers;
  for (size_t i = 0; i < transfers.size(); ++i)
    transfers[i].id = DerivedTransferId(transaction->id, i, transfers.size());
}

/// A forced or approved transaction records who sent it.
void AddAuthor(const ApiContext& context, const Call& call, Transaction* transaction) {
  if ((!IsForced(*transaction) && call.approved_by == Author{}) || !context.node.IsActive(Feature::kAdvices))
    return;
  transaction->submission = Boxed(Submission{.author = AuthorOf(call), .approved_by = call.approved_by});
}

/// What a call posts as a whole.
struct PostedWhole {
  ParsedTransaction (*parse)(JsonValue body, std::string_view ledger);
  std::string_view resource;  // the last word of its path
  HttpResponse (*render)(const TransferRead& record, std::string_view path, Scopes may);
};

/// The body as a transaction with an id, or the answer that says why not.
std::optional<HttpResponse> ReadWhole(ApiContext& context, const Call& call, const PostedWhole& whole,
                                      ParsedTransaction* out) {
  if (call.body.size() > limits::kTransactionBytesMax) {
    return ProblemAt(ApiCode::kBodyTooLarge, call.path,
                     absl::StrCat("a transaction can have at most ", limits::kTransactionBytesMax, " bytes"));
  }
  if (std::optional<HttpResponse> malformed = ReadJson(context, call)) return malformed;
  *out = whole.parse(context.json.root(), call.ledger);
  if (!out->errors.empty()) return RenderFieldErrors(std::move(out->errors), call.path);
  Transaction& transaction = out->transaction;
  if (std::optional<HttpResponse> early = RejectFutureCutOff(context, call, transaction)) return early;
  std::string id = std::move(transaction.id);
  if (std::optional<HttpResponse> differs = SettleId(call, &id)) return differs;
  GiveId(id.empty() ? MakeId(context, transaction) : std::move(id), &transaction);
  if (std::optional<HttpResponse> refused = RefuseBeyondRights(transaction, call)) return refused;
  AddAuthor(context, call, &transaction);
  const std::optional<LedgerStop> stop = FindStop(*context.write_gate, transaction, call.permit);
  return stop.has_value() ? std::optional(stop->At(call.path)) : std::nullopt;
}

/// Takes the items out of the batch that have a leg in a suspended or deleted ledger.
void RejectStoppedItems(const ApiContext& context, const Call& call, ParsedBatch<Transaction>* batch) {
  if (!context.write_gate->has_stopped_ledgers()) return;
  std::vector<std::optional<FieldError>> errors(batch->items.size());
  for (size_t i = 0; i < errors.size(); ++i) {
    if (std::optional<LedgerStop> stop = FindStop(*context.write_gate, batch->items[i], call.permit))
      errors[i] = FieldError{stop->code, FieldPlace::kBody, "", std::move(stop->detail)};
  }
  RejectItems("transfers", std::move(errors), batch);
}

/// Checks the format level, and encrypts personal data. Returns the problem if there is one.
Task<std::optional<HttpResponse>> AdmitAtLevel(ApiContext& context, const Call& call, uint32_t level,
                                               std::vector<Transaction>* transactions) {
  std::optional<HttpResponse> refused = RefuseBelowLevel(level, context, call);
  if (!refused.has_value()) refused = co_await SealTransactions(context, call, *transactions);
  co_return refused;
}

/// A transaction can grow beyond the size of its request.
std::optional<HttpResponse> RefuseGrown(const Transaction& transaction, const Call& call) {
  if (transaction.transfers.size() == 1) return std::nullopt;
  std::string bytes;
  ByteWriter out(&bytes);
  WriteTransaction(out, transaction);
  if (bytes.size() <= limits::kTransactionBytesMax) return std::nullopt;
  return ProblemAt(
      ApiCode::kBodyTooLarge, call.path,
      absl::StrCat("a transaction can have at most ", limits::kTransactionBytesMax,
                   " bytes after its legs inherit its fields and its personal data is encrypted"));
}

TransferRead OnlyRecordOf(Executed* executed) {
  Check(executed->results.size() == 1, "every transaction has one result");
  TransferRead record{executed->transaction(0), std::move(executed->results.front()), {}};
  NameAssets(record.result, &record.transaction);
  ShowSettled(record.result, &record.transaction);
  return record;
}

HttpResponse RenderWhole(const Call& call, const PostedWhole& whole, const TransferRead& record,
                         const Executed& executed) {
  std::string path = call.path;
  if (!call.dry_run)
    path = absl::StrCat("/v1/ledgers/", call.ledger, "/", ToAbsl(whole.resource), "/", record.transaction.id);
  if (record.result.state == TransactionState::kConflict)
    return RenderConflict(ApiCode::kIdempotencyConflict, MayKnow(call, executed.differs_at.front()), path);
  HttpResponse response = whole.render(record, path, call.permit.scopes());
  if (call.dry_run) return RenderTried(std::move(response));
  AddToken({&record.result, 1}, &response);
  return response;
}

Feature FeatureOf(const ParsedTransaction& parsed) {
  if (LevelOf(parsed.transaction) == LevelOf(Feature::kAdvices)) return Feature::kAdvices;
  if (IsDeclared(parsed.transaction)) return Feature::kDeclaredOrders;
  for (const std::vector<FundingSource>& sources : parsed.sources) {
    if (std::ranges::count(sources, SourceReach::kBalance, &FundingSource::reach) != std::ssize(sources))
      return Feature::kShares;
  }
  return parsed.rules.empty() ? Feature::kOrders : Feature::kShares;
}

/// Personal data is encrypted for the id of its leg, and a leg of 0 gets no id. `sealed` gets the result for each booked leg.
Task<std::optional<HttpResponse>> SealBookedLegs(ApiContext& context, const Call& call, Transaction* order,
                                                 std::vector<std::string>* sealed) {
  const auto has_text = [](const Transfer& leg) { return !leg.extras->personal.clear.empty(); };
  if (std::ranges::none_of(order->transfers, has_text)) co_return std::nullopt;
  std::vector<Transaction> booked(1, *order);
  std::erase_if(booked.front().transfers, [](const Transfer& leg) { return leg.amount == 0; });
  std::optional<HttpResponse> refused = co_await SealTransactions(context, call, booked);
  for (Transfer& leg : order->transfers) {
    if (leg.amount == 0) continue;
    leg.extras = booked.front().transfers[sealed->size()].extras;
    sealed->push_back(leg.extras->personal.sealed);
  }
  co_return refused;
}

/// The digest of a derived transaction does not cover personal data, so a replay is compared with what was sent.
bool HasOtherPersonalData(const FollowUpResult& done, const std::vector<std::string>& sealed) {
  const std::vector<Transfer>& legs = done.transaction.transfers;
  for (size_t i = 0; done.result.replayed && i < legs.size(); ++i) {
    if (legs[i].extras->personal.sealed != (i < sealed.size() ? sealed[i] : "")) return true;
  }
  return false;
}

Task<HttpResponse> PostFromSources(ApiContext& context, Call call, PostedWhole whole,
                                   ParsedTransaction parsed) {
  std::optional<HttpResponse> refused = RequireFeature(FeatureOf(parsed), context, call);
  if (!refused.has_value()) refused = RefuseStagedOutcome(call);
  std::vector<std::string> sealed;
  if (!refused.has_value()) refused = co_await SealBookedLegs(context, call, &parsed.transaction, &sealed);
  if (refused.has_value()) co_return *std::move(refused);
  NoteHandover(call.trace);
  SourcedRequest request{std::move(parsed.transaction), std::move(parsed.sources), call.dry_run,
                         std::move(parsed.rules)};
  absl::StatusOr<FollowUpResult> done = co_await context.node.Ask(
      &PaymentService::DrawFromSources, std::move(request), call.after, call.deadline);
  if (absl::IsFailedPrecondition(done.status())) {
    co_return ProblemAt(ApiCode::kSourcesSpread, call.path,
                        "a transaction with sources needs all of its accounts on one shard; this attempt had "
                        "no effect. Use a ledger whose "
                        "placement is together, and no account of another ledger");
  }
  if (!done.ok()) co_return ExpansionProblem(done.status(), call);
  if (HasOtherPersonalData(*done, sealed))
    co_return RenderConflict(ApiCode::kIdempotencyConflict, MayKnow(call, {"/transfers"}), call.path);
  Executed executed{TransactionBatch::Of(std::move(done->transaction)), {std::move(done->result)}, {}};
  std::optional<Executed> settled = co_await SettleConflicts(context, std::move(executed), TermsOf(call));
  if (!settled.has_value()) co_return AbandonedProblem(call.path);
  HideOutcome(context, call, settled->transaction(0), &settled->results.front());
  NoteTries(call.trace, settled->transaction(0).id, settled->results.front());
  TransferRead record = OnlyRecordOf(&*settled);
  if (record.result.state == TransactionState::kRefused) {
    co_await ExplainDecline(context, call, &record);
  }
  co_return RenderWhole(call, whole, record, *settled);
}

Task<HttpResponse> PostWhole(ApiContext& context, Call call, PostedWhole whole) {
  ParsedTransaction parsed;
  std::optional<HttpResponse> refused = ReadWhole(context, call, whole, &parsed);
  if (refused.has_value()) co_return *std::move(refused);
  LimitTime(*context.node.fleet(), parsed.transaction.transfers.front().debit_account, call);
  if (!parsed.sources.empty()) {
    HttpResponse response = co_await PostFromSources(context, std::move(call), whole, std::move(parsed));
    co_return response;
  }
  std::vector<Transaction> transactions;
  transactions.push_back(std::move(parsed.transaction));
  if (const uint32_t level = LevelOf(transactions.front()); level > 1)
    refused = co_await AdmitAtLevel(context, call, level, &transactions);
  if (!refused.has_value()) refused = RefuseGrown(transactions.front(), call);
  if (refused.has_value()) co_return *std::move(refused);
  std::optional<Executed> executed = co_await ExecuteCall(context, call, std::move(transactions));
  if (!executed.has_value()) co_return AbandonedProblem(call.path);
  TransferRead record = OnlyRecordOf(&*executed);
  if (record.result.state == TransactionState::kRefused) {
    co_await ExplainDecline(context, call, &record);
  }
  co_return RenderWhole(call, whole, record, *executed);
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
  const Digest body = DigestIfForced(call);
  std::optional<ReadBatch<Transaction>> read =
      co_await ReadTransfers(context, std::move(call.body), call.ledger);
  if (!read.has_value()) co_return AbandonedProblem(call.path);
  if (!read->malformed.ok())
    co_return ProblemAt(ApiCode::kMalformedRequest, call.path, std::string(read->malformed.message()));
  ParsedBatch<Transaction> batch = std::move(read->batch);
  if (!batch.errors.empty()) co_return RenderFieldErrors(std::move(batch.errors), call.path);
  RejectFutureCutOffs(context, &batch);
  for (const Transaction& transaction : batch.items) {
    if (std::optional<HttpResponse> refused = RefuseBeyondRights(transaction, call))
      co_return *std::move(refused);
  }
  RejectStoppedItems(context, call, &batch);
  if (std::ranges::any_of(batch.items, IsForced)) {
    std::optional<HttpResponse> problem = co_await SuperviseBatch(context, call, body, &batch);
    if (problem.has_value()) co_return *std::move(problem);
    for (Transaction& transaction : batch.items) AddAuthor(context, call, &transaction);
  }
  uint32_t level = 1;
  for (Transaction& transaction : batch.items) {
    level = std::max(level, LevelOf(transaction));
    if (transaction.id.empty()) GiveId(MakeId(context, transaction), &transaction);
  }
  if (batch.items.empty()) co_return RenderPostedBatch({}, {}, batch.invalid, call.path);
  if (level > 1) {
    std::optional<HttpResponse> refused = co_await AdmitAtLevel(context, call, level, &batch.items);
    if (refused.has_value()) co_return *std::move(refused);
  }

  LimitTime(*context.node.fleet(), batch.items.front().transfers.front().debit_account, call);
  std::optional<Executed> executed = co_await ExecuteCall(context, call, std::move(batch.items));
  if (!executed.has_value()) co_return AbandonedProblem(call.path);
  std::vector<PostedItem> items;
  items.reserve(executed->results.size());
  for (const Transaction& transaction : executed->transactions.items())
    items.push_back({transaction.id, transaction.transfers.front().kind, {}, {}, IsSettlement(transaction)});
  co_return RenderExecutedBatch(call, "transfers", std::move(items), batch.invalid, *executed);
}

}  // namespace paxledger
