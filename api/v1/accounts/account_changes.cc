#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "absl/strings/str_cat.h"
#include "api/middleware/authentication/disclosure.h"
#include "api/v1/common/handlers.h"
#include "api/v1/common/sealing.h"
#include "api/v1/requests/account_change.h"
#include "api/v1/responses/render.h"
#include "base/text/fields.h"
#include "ledger/settings.h"

namespace paxledger {

namespace {

constexpr int kTries = 8;  // against others who change the same account

/// In a dry run, the account as it would be.
HttpResponse ShowAccount(const Call& call, const Account& account) {
  HttpResponse response;
  if (call.permit.scopes().Has(Scope::kAccountsRead)) {
    AppendAccount(&response.body, call.id, account);
  } else {
    AppendAccountReceipt(&response.body, call.id, account, nullptr);
  }
  if (call.dry_run) {
    MarkDryRun(&response.body);
  } else {
    response.AddHeader("ETag", absl::StrCat("\"", account.version, "\""));
  }
  return response;
}

/// Nothing happened, or nobody knows (transactions.md rule 17: what was proposed is answered by 202, not by 503).
HttpResponse ChangeFailed(const absl::Status& status, const Call& call) {
  if (call.dry_run || !absl::IsDeadlineExceeded(status))
    return ReadProblem(status, ApiCode::kAccountNotFound, call.path);
  HttpResponse response;
  response.status = 202;
  response.AddLocation(AccountPath({call.ledger, call.id}));
  JsonFields(&response.body).Text("id", call.id).Text("status", "in_doubt");
  return response;
}

HttpResponse Refused(const ChangeAccountResult& result, const Call& call) {
  const Outcome refusal = result.refusal;
  if (const std::optional<LedgerKey>& plan = result.open_plan) {
    std::string detail = "the account has an open scheduled transfer";
    if (call.permit.scopes().Has(Scope::kTransfersRead))
      absl::StrAppend(&detail, ", ", plan->id, " in the ledger ", ToAbsl(ClientsName(plan->ledger)));
    return RenderProblem({KindOf(refusal), detail + "; nothing was changed. Void it first", call.path, {}});
  }
  const bool is_past_limit =
      refusal == Outcome::kInsufficientFunds || refusal == Outcome::kCreditLimitExceeded;
  return RenderProblem(Problem{
      KindOf(refusal),
      is_past_limit
          ? "the balance is already beyond this limit; nothing was changed. To set it anyway, use force"
          : "",
      call.path,
      {}});
}

/// What the account as it is makes of the change.
struct Plan {
  std::optional<HttpResponse> answer;  // nothing is to be done
  ChangeAccountRequest request;
};

Plan PlanChange(const Call& call, const AccountRead& read, const AccountChange& change) {
  Plan plan;
  if (!read.account.has_value()) {
    plan.answer = ProblemAt(ApiCode::kAccountNotFound, call.path);
    return plan;
  }
  const Account& account = *read.account;
  ChangedSettings changed = ChangeSettings(SettingsOf(account), change);
  const bool done_already = changed.settings == SettingsOf(account);
  const bool may_change =
      !call.if_match.has_value() ||
      std::find(call.if_match->begin(), call.if_match->end(), account.version) != call.if_match->end();
  if (!changed.errors.empty()) {
    plan.answer = RenderFieldErrors(std::move(changed.errors), call.path);
  } else if (done_already) {
    // Whatever the version: so a change that is sent again after its answer was lost succeeds (RFC 9110, 13.1.1).
    plan.answer = ShowAccount(call, account);
  } else if (!may_change) {
    plan.answer =
        ProblemAt(ApiCode::kPreconditionFailed, call.path,
                  absl::StrCat("the account has changed and now has the ETag \"", account.version,
                               "\"; this request changed nothing. Read the account again before you retry"));
  }
  plan.request = {{call.ledger, call.id},
                  account.version,
                  std::move(changed.settings),
                  std::nullopt,
                  change.force ? NewLimit::kForced : NewLimit::kMustHold};
  return plan;
}

/// Encrypts the personal data of a change, for the subject that the account has unless the change names one.
Task<std::optional<HttpResponse>> SealPersonal(ApiContext& context, const Call& call, ExtrasChange* change) {
  if (!change->personal.has_value() || change->personal->clear.empty()) co_return std::nullopt;
  Personal* personal = &*change->personal;
  if (!change->names_subject) {
    const absl::StatusOr<AccountRead> read =
        co_await context.node.Ask(&AccountService::ReadAccount, LedgerKey{call.ledger, call.id},
                                  ReadMode::kSnapshot, call.after, call.deadline);
    if (!read.ok()) co_return ReadProblem(read.status(), ApiCode::kAccountNotFound, call.path);
    const std::optional<Account>& account = read->account;
    if (!account.has_value()) co_return ProblemAt(ApiCode::kAccountNotFound, call.path);
    personal->subject = account->spec.extras->personal.subject;
    const BodyPath top;
    std::vector<FieldError> errors;
    BodyFields fields(&top, &errors);
    CheckPersonal(fields, *personal);
    if (!errors.empty()) co_return RenderFieldErrors(std::move(errors), call.path);
  }
  std::optional<HttpResponse> refused = co_await SealChange(context, call, personal);
  co_return refused;
}

/// The shard's row lacks the payments that are in doubt there, although some of them may have been acknowledged.
/// `before` was read by this request. It serves if another read fails, because the change is done.
Task<Account> WithAcknowledgedPayments(ApiContext& context, const Call& call, Account changed,
                                       Account before) {
  if (!AnythingInDoubt(changed)) co_return changed;
  const absl::StatusOr<AccountRead> read =
      co_await context.node.Ask(&AccountService::ReadAccount, LedgerKey{call.ledger, call.id},
                                ReadMode::kSnapshot, call.after, call.deadline);
  const std::optional<Account> now = read.ok() ? read->account : std::nullopt;
  if (now.has_value() && now->version == changed.version) co_return *now;
  PutInForce(SettingsOf(changed), &before);
  before.version = changed.version;
  co_return before;
}

/// One round of read, merge, write; nullopt: somebody else changed the account in between.
Task<std::optional<HttpResponse>> TryChange(ApiContext& context, Call call, AccountChange change) {
  absl::StatusOr<AccountRead> read =
      co_await context.node.Ask(&AccountService::ReadAccount, LedgerKey{call.ledger, call.id},
                                ReadMode::kSnapshot, call.after, call.deadline);
  if (!read.ok()) co_return ReadProblem(read.status(), ApiCode::kAccountNotFound, call.path);
  Plan plan = PlanChange(call, *read, change);
  if (plan.answer.has_value()) co_return std::move(plan.answer);

  Answer<absl::StatusOr<ChangeAccountResult>> answer(context.queue);
  if (call.dry_run) {
    PutInForce(plan.request.settings, &*read->account);
    context.service.TryOutChange(std::move(plan.request), call.deadline, answer.Callback());
  } else {
    context.service.ChangeAccount(std::move(plan.request), call.deadline, answer.Callback());
  }
  std::optional<absl::StatusOr<ChangeAccountResult>> done = co_await answer;
  if (!done.has_value()) co_return AbandonedProblem(call.path);
  if (!done->ok()) co_return ChangeFailed(done->status(), call);
  switch ((*done)->status) {
    case ChangeStatus::kDone: {
      Account shown = *read->account;
      if (!call.dry_run) shown = co_await WithAcknowledgedPayments(context, call, (*done)->account, shown);
      co_return ShowAccount(call, shown);
    }
    case ChangeStatus::kNotFound:
      co_return ProblemAt(ApiCode::kAccountNotFound, call.path);
    case ChangeStatus::kRefused:
      co_return Refused(**done, call);
    case ChangeStatus::kOtherVersion:
    case ChangeStatus::kInDoubt:
      break;
  }
  co_return std::nullopt;
}

}  // namespace

Task<HttpResponse> PatchAccount(ApiContext& context, Call call) {
  if (!IsLongId(call.id)) co_return ProblemAt(ApiCode::kAccountNotFound, call.path);
  std::optional<HttpResponse> malformed = ReadJson(context, call);
  if (malformed.has_value()) co_return *std::move(malformed);
  ParsedAccountChange parsed = ParseAccountChange(context.json.root());
  if (!parsed.errors.empty()) co_return RenderFieldErrors(std::move(parsed.errors), call.path);
  if (std::optional<HttpResponse> refused = RefuseDryRun(parsed.change, call)) co_return *std::move(refused);
  if (std::optional<HttpResponse> refused =
          parsed.change.force ? RequireFeature(Feature::kAdvices, context, call) : std::nullopt)
    co_return *std::move(refused);
  call.body.clear();
  if (ExtrasChange& extras = parsed.change.extras; extras.any()) {
    std::optional<HttpResponse> refused = RequireFeature(Feature::kCorrections, context, call);
    if (!refused.has_value()) refused = co_await SealPersonal(context, call, &extras);
    if (refused.has_value()) co_return *std::move(refused);
  }
  for (int i = 0; i < kTries; ++i) {
    std::optional<HttpResponse> answer = co_await TryChange(context, call, parsed.change);
    if (answer.has_value()) co_return *std::move(answer);
  }
  co_return ProblemAt(
      ApiCode::kContended, call.path,
      "other requests kept changing the account; this attempt changed nothing. Retry the same request");
}

}  // namespace paxledger
