#include "absl/strings/str_cat.h"
#include "api/http/wire/problem.h"
#include "api/v1/requests/same_request.h"
#include "api/v1/responses/render.h"
#include "api/v1/responses/render_extras.h"
#include "api/v1/responses/render_orders.h"
#include "base/bytes.h"
#include "base/check.h"
#include "base/status/cause.h"
#include "ledger/payments/payout_leg.h"

namespace paxledger {

namespace {

HttpResponse ProblemAt(ProblemKind kind, std::string_view path, std::string detail = "") {
  return RenderProblem(Problem{kind, std::move(detail), std::string(path), {}});
}

void AddReplayed(HttpResponse* response) { response->AddHeader("Idempotent-Replayed", "true"); }

/// What an item or a request whose transaction did not commit says; nullopt: it has no code.
std::optional<ProblemKind> KindOf(const TransactionResult& result) {
  switch (result.state) {
    case TransactionState::kCommitted:
      return std::nullopt;
    case TransactionState::kInDoubt:
      return std::nullopt;
    case TransactionState::kRefused:
      return KindOf(result.refusal);
    case TransactionState::kConflict:
      return KindOf(ApiCode::kIdempotencyConflict);
    case TransactionState::kContended:
      return KindOf(ApiCode::kContended);
    case TransactionState::kUnavailable:
      return KindOf(UnavailableCode(result.cause));
    case TransactionState::kOverloaded:
      return KindOf(ApiCode::kOverloaded);
    case TransactionState::kInvalid:
      return KindOf(ApiCode::kMalformedRequest);
    case TransactionState::kCancelled:
      return KindOf(ApiCode::kIdempotencyConflict);
  }
  return std::nullopt;
}

bool IsRecordedDecline(const TransactionResult& result) {
  return result.state == TransactionState::kRefused && !result.unrecorded;
}

/// What people read of a transaction that did not commit: why, and that it moved no money.
std::string DetailOf(const ProblemKind& kind, const TransactionResult& result) {
  std::string why = result.reason.empty() ? std::string(kind.title) : result.reason;
  if (result.figures->bound == Bound::kPeriod)
    absl::StrAppend(&why, ": the first open day is ", DateText(Next(result.figures->closed_through)));
  if (kind.retryable) return why + "; this attempt had no effect. Retry with the same id";
  // Only a recorded decline rules out that an earlier request with this id was booked.
  return why + (IsRecordedDecline(result) ? "; nothing was booked" : "; this attempt had no effect");
}

/// How opening an account ended: the name of its status in a batch, and the code where it has one.
struct OpenedAs {
  std::string_view status;
  std::optional<ProblemKind> kind;
};

/// Why nothing happened; empty where something did, or was there.
std::string DetailOf(const OpenAccountResult& result) {
  if (result.failure.ok() && result.status == OpenStatus::kWithoutClass)
    return "no pattern of the ledger's chart matches the id, so no account was created. Check the id, or add "
           "a class for it";
  if (result.failure.ok() && result.status == OpenStatus::kRequirementNotMet)
    return result.unmet_requirements + ", so no account was created. Send these settings";
  if (result.failure.ok()) return "";
  return absl::StrCat(result.failure.message(), "; this attempt created no account. Retry the same request");
}

OpenedAs Describe(const OpenAccountResult& result) {
  if (result.failure.ok()) {
    switch (result.status) {
      case OpenStatus::kOpened:
        return {"opened", std::nullopt};
      case OpenStatus::kExists:
        return {"exists", std::nullopt};
      case OpenStatus::kExistsWithOtherFields:
        return {"refused", KindOf(ApiCode::kAccountExistsWithOtherFields)};
      case OpenStatus::kWithoutClass:
        return {"refused", KindOf(ApiCode::kAccountWithoutClass)};
      case OpenStatus::kRequirementNotMet:
        return {"refused", KindOf(ApiCode::kClassRequirementNotMet)};
    }
  }
  switch (result.failure.code()) {
    case absl::StatusCode::kUnavailable:
      return {"aborted", KindOf(UnavailableCode(CauseOf(result.failure)))};
    case absl::StatusCode::kResourceExhausted:
      return {"aborted", KindOf(ApiCode::kOverloaded)};
    default:
      return {"in_doubt", std::nullopt};
  }
}

/// What every item of a batch's answer has.
void AddItem(JsonFields& to, std::string_view id, std::string_view status,
             const std::optional<ProblemKind>& kind) {
  to.Text("id", id).Text("status", status);
  if (!kind.has_value()) return;
  to.Text("code", kind->code);
  if (kind->retryable) to.Flag("retryable", true);
}

void AppendInvalid(std::string* out, const InvalidItem& item) {
  JsonFields to(out);
  if (item.id.has_value()) {
    to.Text("id", *item.id);
  } else {
    to.Json("id", "null");
  }
  to.Text("status", "invalid").Text("code", KindOf(item.errors.front().code).code);
  AppendFieldErrors(to.Value("errors"), item.errors);
}

/// Puts items and invalid ones in the order of the request; `append(i)` writes item i.
template <class Append>
HttpResponse RenderBatch(size_t items, const std::vector<InvalidItem>& invalid, Append append) {
  HttpResponse response;
  std::string& out = response.body;
  out.reserve(64 * (items + 1));
  out.append("{\"data\":[");
  size_t item = 0;
  auto bad = invalid.begin();
  for (size_t i = 0; i < items + invalid.size(); ++i) {
    if (i > 0) out.push_back(',');
    if (bad != invalid.end() && bad->index == i) {
      AppendInvalid(&out, *bad++);
    } else {
      append(&out, item++);
    }
  }
  out.append("]}");
  return response;
}

/// True where nothing happened to any item, for one reason that goes away.
template <class Results, class KindOfItem>
std::optional<ProblemKind> SharedFailure(const Results& results, KindOfItem kind_of_item) {
  std::optional<ProblemKind> shared;
  for (const auto& result : results) {
    std::optional<ProblemKind> kind = kind_of_item(result);
    if (!kind.has_value() || !kind->retryable || kind->code == KindOf(ApiCode::kContended).code)
      return std::nullopt;
    if (shared.has_value() && shared->code != kind->code) return std::nullopt;
    shared = kind;
  }
  return shared;
}

}  // namespace

namespace {

/// The record of something that was done, or may have been.
HttpResponse RenderDone(const TransactionResult& result, std::string record, std::string_view path) {
  HttpResponse response;
  response.body = std::move(record);
  if (result.state == TransactionState::kInDoubt) {
    response.status = 202;
    std::string location(path);
    if (!result.recovery_token.empty()) location.append("?recovery=").append(result.recovery_token);
    response.AddLocation(location);
    return response;
  }
  response.status = result.replayed ? 200 : 201;
  response.AddLocation(path);
  if (result.replayed) AddReplayed(&response);
  return response;
}

/// The client did not write the transfers of this transaction, so the decline names the leg of the order, or the account.
void NameWhatWasAsked(const TransferRead& record, Problem* problem) {
  const TransactionResult& result = record.result;
  const Transfer& declined = record.transaction.transfers[result.transfer];
  const Boxed<Derivation>& derived = record.transaction.derived;
  const TransferKind action = derived.any() ? derived->action : TransferKind::kReverse;
  const char* verb = action == TransferKind::kPost     ? "capture"
                     : action == TransferKind::kVoid   ? "void"
                     : action == TransferKind::kAdjust ? "adjustment"
                                                       : "refund";
  FieldError& error = problem->errors.back();
  error.name = "/transfers";
  if (action != TransferKind::kMove) error.transfer_id = FollowedId(declined);
  const std::string what =
      action == TransferKind::kMove
          ? absl::StrCat("transfer from ", declined.debit_account, " to ", declined.credit_account)
          : absl::StrCat(verb, " of ", error.transfer_id);
  problem->detail =
      absl::StrCat("the ", what, " was declined: ", result.reason.empty() ? error.reason : result.reason,
                   "; nothing was booked");
}

}  // namespace

HttpResponse RenderPosted(const TransferRead& record, std::string_view path, Scopes may) {
  const TransactionResult& result = record.result;
  std::optional<ProblemKind> kind = KindOf(result);
  if (kind.has_value()) {
    HttpResponse response = RenderProblem({*kind,
                                           DetailOf(*kind, result),
                                           std::string(path),
                                           {},
                                           {},
                                           FiguresOf(record, may),
                                           IsRecordedDecline(result)});
    if (result.replayed) AddReplayed(&response);
    return response;
  }
  std::string body;
  AppendTransfer(&body, record, PayoutLegOf(record.transaction).value_or(0), may);
  return RenderDone(result, std::move(body), path);
}

HttpResponse RenderPostedTransaction(const TransferRead& record, std::string_view path, Scopes may) {
  const TransactionResult& result = record.result;
  const std::vector<Transfer>& transfers = record.transaction.transfers;
  std::optional<ProblemKind> kind = KindOf(result);
  if (kind.has_value()) {
    Problem problem{*kind, DetailOf(*kind, result), std::string(path),        {},
                    {},    FiguresOf(record, may),  IsRecordedDecline(result)};
    if (result.state == TransactionState::kRefused && result.transfer < transfers.size()) {
      const std::string& id = transfers[result.transfer].id;
      problem.detail = absl::StrCat(
          "transfer ", id, " was declined: ", result.reason.empty() ? ToAbsl(kind->title) : result.reason,
          "; none of the ", transfers.size(), " transfers was booked");
      problem.errors.push_back({.name = absl::StrCat("/transfers/", result.transfer),
                                .reason = std::string(kind->title),
                                .refusal = result.refusal,
                                .transfer_id = id});
      if (record.transaction.derived.any() || !FollowedId(transfers[result.transfer]).empty())
        NameWhatWasAsked(record, &problem);
    }
    HttpResponse response = RenderProblem(problem);
    if (result.replayed) AddReplayed(&response);
    return response;
  }
  std::string body;
  AppendTransaction(&body, record.transaction.id, record, may);
  AddOrderFields(&body, record);
  return RenderDone(result, std::move(body), path);
}

HttpResponse RenderTried(HttpResponse posted) {
  if (posted.status >= 300) return posted;
  HttpResponse response;
  if (posted.status == 200) AddReplayed(&response);
  response.body = std::move(posted.body);
  MarkDryRun(&response.body);
  return response;
}

HttpResponse RenderOpened(const OpenAccountRequest& request, const OpenAccountResult& result,
                          std::string_view path, Scopes may) {
  const OpenedAs opened = Describe(result);
  if (opened.kind.has_value()) return ProblemAt(*opened.kind, path, DetailOf(result));
  HttpResponse response;
  response.AddLocation(path);
  if (!result.failure.ok()) {
    response.status = 202;
    JsonFields(&response.body).Text("id", request.key.id).Text("status", "in_doubt");
    return response;
  }
  const bool exists = result.status == OpenStatus::kExists;
  response.status = exists ? 200 : 201;
  if (exists) AddReplayed(&response);
  response.AddHeader("ETag", absl::StrCat("\"", result.account.version, "\""));
  if (may.Has(Scope::kAccountsRead)) {
    AppendAccount(&response.body, request.key.id, result.account);
  } else {
    AppendAccountReceipt(&response.body, request.key.id, result.account, &request.spec);
  }
  return response;
}

HttpResponse RenderPostedBatch(const std::vector<PostedItem>& items,
                               const std::vector<TransactionResult>& results,
                               const std::vector<InvalidItem>& invalid, std::string_view path) {
  Check(items.size() == results.size(), "every transfer of a batch has one result");
  const auto kind_of_item = [](const TransactionResult& result) { return KindOf(result); };
  if (invalid.empty()) {
    std::optional<ProblemKind> shared = SharedFailure(results, kind_of_item);
    if (shared.has_value()) return ProblemAt(*shared, path, DetailOf(*shared, results.front()));
  }
  return RenderBatch(results.size(), invalid, [&](std::string* out, size_t i) {
    std::string_view status = StatusName(results[i].state);
    const bool is_committed = results[i].state == TransactionState::kCommitted;
    const bool settled_nothing = is_committed && items[i].is_settlement && results[i].moved == 0;
    if (is_committed && items[i].kind == TransferKind::kHold && !settled_nothing) status = "pending";
    if (is_committed && items[i].kind == TransferKind::kPlan) status = "planned";
    JsonFields to(out);
    AddItem(to, items[i].id, status, KindOf(results[i]));
    if (results[i].state == TransactionState::kUnavailable && results[i].cause == Cause::kArchiveUnavailable)
      to.Text("detail", results[i].reason);
    if (!items[i].figures.empty()) to.Json("refusal_figures", items[i].figures);
    if (!items[i].differs_at.empty())
      AppendFieldErrors(to.Value("errors"),
                        ConflictErrors(ApiCode::kIdempotencyConflict, items[i].differs_at));
    if (results[i].moved != 0 || settled_nothing) to.Amount("amount", results[i].moved);
    if (results[i].replayed) to.Flag("replayed", true);
    to.TextIfAny("recovery", results[i].recovery_token);
  });
}

HttpResponse RenderOpenedBatch(const std::vector<std::string>& ids,
                               const std::vector<OpenAccountResult>& results,
                               const std::vector<InvalidItem>& invalid, std::string_view path) {
  Check(ids.size() == results.size(), "every account of a batch has one result");
  const auto kind_of_item = [](const OpenAccountResult& result) { return Describe(result).kind; };
  if (invalid.empty()) {
    std::optional<ProblemKind> shared = SharedFailure(results, kind_of_item);
    if (shared.has_value()) return ProblemAt(*shared, path, DetailOf(results.front()));
  }
  return RenderBatch(results.size(), invalid, [&](std::string* out, size_t i) {
    const OpenedAs opened = Describe(results[i]);
    JsonFields to(out);
    AddItem(to, ids[i], opened.status, opened.kind);
    if (results[i].status == OpenStatus::kRequirementNotMet) to.Text("detail", DetailOf(results[i]));
  });
}

}  // namespace paxledger
