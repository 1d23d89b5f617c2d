// The one way by which personal text leaves in clear, and the destruction of keys (corrections.md rules 14 and 16).
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "api/v1/common/handlers.h"
#include "api/v1/common/missing_transfer.h"
#include "api/v1/responses/render.h"
#include "base/json/json_fields.h"
#include "base/log.h"
#include "base/text/fields.h"
#include "cluster/limits.h"
#include "ledger/encoding.h"
#include "ledger/payments/order_terms.h"
#include "services/privacy/key_coordinator.h"
#include "services/runtime/gather.h"

namespace paxledger {
namespace {

Task<absl::StatusOr<Personal>> OfAccount(ApiContext& context, const Call& call) {
  if (!IsLongId(call.id)) co_return absl::NotFoundError("");
  const LedgerKey key{call.ledger, call.id};
  const absl::StatusOr<AccountRead> read = co_await context.node.Ask(
      &AccountService::ReadAccount, key, ReadMode::kSnapshot, call.after, call.deadline);
  if (!read.ok()) co_return read.status();
  const std::optional<Account>& account = read->account;
  if (!account.has_value()) co_return absl::NotFoundError("");
  co_return account->spec.extras->personal;
}

Task<absl::StatusOr<Personal>> OfTransfer(ApiContext& context, const Call& call) {
  const std::optional<std::string> id = TransactionOfTransfer(call.id);
  if (!id.has_value()) co_return absl::NotFoundError("");
  const LedgerKey key{call.ledger, *id};
  const std::string no_token;
  const absl::StatusOr<TransferRead> read =
      co_await context.node.Ask(&PaymentService::ReadTransaction, key, no_token, call.deadline);
  if (!read.ok()) co_return read.status();
  const std::vector<Transfer>& transfers = read->transaction.transfers;
  for (size_t n = 0; n < transfers.size(); ++n) {
    if (LegId(read->transaction, n) == call.id) co_return transfers[n].extras->personal;
  }
  co_return absl::NotFoundError("");
}

HttpResponse RenderPersonal(const Call& call, const Personal& personal, const Subject& subject) {
  HttpResponse response;
  JsonFields(&response.body)
      .Text("id", call.id)
      .TextOrNull("subject", personal.subject)
      .Json("personal", personal.clear.empty() ? "null" : std::string_view(personal.clear))
      .Flag("forgotten", subject.forgotten);
  return response;
}

Task<absl::StatusOr<std::string>> Open(ApiContext& context, SecretKey key, TextPlace place,
                                       std::string sealed) {
  const auto open = [&](auto done) {
    context.vault->Compute([key, place, sealed, done = std::move(done)]() mutable {
      std::optional<std::string> clear = OpenText(key, place, sealed);
      if (!clear.has_value())
        return done(absl::DataLossError("the personal data cannot be decrypted with its key"));
      done(*std::move(clear));
    });
  };
  absl::StatusOr<std::string> clear = co_await Await<absl::StatusOr<std::string>>(context.queue, open);
  co_return clear;
}

HttpResponse RenderKey(const Call& call, std::string_view status,
                       const std::vector<std::string>& waiting_for) {
  HttpResponse response;
  if (call.route == RouteId::kForgetSubject && !waiting_for.empty()) {
    response.status = 202;
    response.AddLocation(call.path);
  }
  JsonFields(&response.body)
      .Text("subject", call.id)
      .Text("status", status)
      .TextList("waiting_for", waiting_for);
  if (call.dry_run) MarkDryRun(&response.body);
  return response;
}

Task<absl::Status> EnterDestruction(KeyCoordinator& key_coordinator, const Call& call, SubjectId subject) {
  std::string remark;
  JsonFields(&remark)
      .Text("ledger", call.ledger)
      .Text("subject", call.id)
      .Text("by", std::string_view(call.permit.key_name).substr(0, limits::kRemarkBytesMax));
  absl::Status entered = co_await key_coordinator.Forget(subject, std::move(remark));
  if (entered.ok())
    Log(LogLevel::kInfo, "keys", "erased a subject's personal data")
        .With("key", call.permit.key_name)
        .With("ledger", call.ledger)
        .With("subject", call.id);
  co_return entered;
}

/// Whoever asks how a destruction stands also drives it on.
Task<HttpResponse> AnswerOfKey(ApiContext& context, Call call) {
  if (context.vault == nullptr) co_return ProblemAt(ApiCode::kNoKeyStore, call.path);
  if (!IsId(call.id)) co_return ProblemAt(ApiCode::kSubjectNotFound, call.path);
  KeyCoordinator key_coordinator(context.service, *context.vault, context.clock, context.queue,
                                 call.deadline);
  Subject subject{IdOfSubject(context.cluster_id, call.ledger, call.id)};
  absl::Status status = co_await key_coordinator.LookUp(std::span(&subject, 1));
  if (!status.ok()) co_return ReadProblem(status, ApiCode::kUnavailable, call.path);
  if (!subject.forgotten) {
    // A key that the journal does not name may be of the days behind the cut of a restore, and open their backup.
    if (subject.key_id.empty() && subject.keys.empty() && call.Parameter("force") == nullptr)
      co_return ProblemAt(ApiCode::kSubjectNotFound, call.path);
    if (call.route != RouteId::kForgetSubject) co_return RenderKey(call, "active", {});
    if (call.dry_run) co_return RenderKey(call, "forgotten", {});
    status = co_await EnterDestruction(key_coordinator, call, subject.id);
    if (!status.ok()) co_return UnknownOutcome(call.path);
  }
  if (call.dry_run) co_return RenderKey(call, "forgotten", {});
  const absl::StatusOr<std::vector<std::string>> waiting = co_await key_coordinator.Destroy(subject.id);
  if (!waiting.ok()) co_return AbandonedProblem(call.path);
  co_return RenderKey(call, waiting->empty() ? "forgotten" : "forgetting", *waiting);
}

}  // namespace

Task<HttpResponse> GetPersonal(ApiContext& context, Call call) {
  const bool of_account = call.route == RouteId::kAccountPersonal;
  Task<absl::StatusOr<Personal>> read = of_account ? OfAccount(context, call) : OfTransfer(context, call);
  absl::StatusOr<Personal> personal = co_await std::move(read);
  if (!personal.ok())
    co_return of_account ? ReadProblem(personal.status(), ApiCode::kAccountNotFound, call.path)
                         : TransferReadProblem(personal.status(), call);
  if (personal->subject.empty()) co_return RenderPersonal(call, *personal, {});
  if (context.vault == nullptr) co_return ProblemAt(ApiCode::kNoKeyStore, call.path);

  KeyCoordinator key_coordinator(context.service, *context.vault, context.clock, context.queue,
                                 call.deadline);
  Subject subject{IdOfSubject(context.cluster_id, call.ledger, personal->subject)};
  absl::Status status = co_await key_coordinator.LookUp(std::span(&subject, 1));
  subject.key_id = KeyIdIn(personal->sealed);
  if (status.ok()) status = co_await key_coordinator.Fetch(std::span(&subject, 1));
  if (!status.ok()) co_return ReadProblem(status, ApiCode::kUnavailable, call.path);
  const SecretKey* key = subject.key();
  if (subject.forgotten || key == nullptr) co_return RenderPersonal(call, *personal, subject);

  const TextPlace place{call.ledger, of_account ? TextPlace::Kind::kAccount : TextPlace::Kind::kTransfer,
                        call.id};
  absl::StatusOr<std::string> clear = co_await Open(context, *key, place, personal->sealed);
  if (!clear.ok()) co_return ProblemAt(ApiCode::kInternal, call.path, std::string(clear.status().message()));
  personal->clear = *std::move(clear);
  Log(LogLevel::kInfo, "keys", "personal data was read")
      .With("key", call.permit.key_name)
      .With("ledger", call.ledger)
      .With(of_account ? "account" : "transfer", call.id);
  co_return RenderPersonal(call, *personal, subject);
}

Task<HttpResponse> GetSubjectKey(ApiContext& context, Call call) {
  return AnswerOfKey(context, std::move(call));
}

Task<HttpResponse> DeleteSubjectKey(ApiContext& context, Call call) {
  if (context.origin.drill)
    co_return ProblemAt(ApiCode::kForbidden, call.path,
                        "this cluster is a read-only restore drill. Send the request to the real cluster");
  if (std::optional<HttpResponse> rejected = RejectFields(context, call)) co_return *std::move(rejected);
  if (const std::string* force = call.Parameter("force"); force != nullptr && *force != "true")
    co_return RenderFieldErrors(
        {{ApiCode::kInvalidField, FieldPlace::kQuery, "force", "must be true or false"}}, call.path);
  HttpResponse response = co_await AnswerOfKey(context, std::move(call));
  co_return response;
}

}  // namespace paxledger
