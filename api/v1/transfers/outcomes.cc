#include "api/v1/transfers/outcomes.h"

#include <utility>

#include "absl/strings/str_cat.h"
#include "api/middleware/authentication/disclosure.h"
#include "api/v1/common/missing_transfer.h"
#include "api/v1/common/stopped_ledgers.h"
#include "api/v1/responses/render_extras.h"
#include "base/status/cause.h"
#include "ledger/payments/follow_up_bodies.h"
#include "ledger/payments/payout_leg.h"

namespace paxledger {

HttpResponse RenderExecutedBatch(const Call& call, std::string_view array, std::vector<PostedItem> items,
                                 const std::vector<InvalidItem>& invalid, const Executed& executed) {
  const std::vector<size_t> places = PlacesOf(items.size(), invalid);
  for (size_t i = 0; i < items.size(); ++i) {
    if (executed.results[i].figures.any())
      items[i].figures = FiguresOf({executed.transaction(i), executed.results[i], {}}, call.permit.scopes());
    if (executed.differs_at[i].empty()) continue;
    items[i].differs_at = MayKnow(call, executed.differs_at[i]);
    for (std::string& pointer : items[i].differs_at)
      pointer = absl::StrCat("/", ToAbsl(array), "/", places[i], pointer);
  }
  HttpResponse response = RenderPostedBatch(items, executed.results, invalid, call.path);
  if (!call.dry_run) AddToken(executed.results, &response);
  return response;
}

HttpResponse ExpansionProblem(const absl::Status& status, const Call& call) {
  if (absl::IsUnavailable(status))
    return ProblemAt(UnavailableCode(CauseOf(status)), call.path,
                     absl::StrCat(status.message(), "; this attempt had no effect. Retry the same request"));
  if (absl::IsAborted(status))
    return ProblemAt(ApiCode::kContended, call.path,
                     absl::StrCat(status.message(), "; this attempt had no effect. Retry the same request"));
  if (absl::IsAlreadyExists(status))
    return ProblemAt(ApiCode::kOrderDeclared, call.path, std::string(status.message()));
  if (!absl::IsInvalidArgument(status)) return TransferReadProblem(status, call);
  if (LacksAdviceScope(status)) return RefuseScope(Scope::kTransfersAdvice, call.path);
  const std::string field = FieldOf(status);
  return RenderFieldErrors(
      {FieldError{ApiCode::kInvalidField, FieldPlace::kBody, field.empty() ? "/transfers" : "/" + field,
                  std::string(status.message())}},
      call.path);
}

bool MayLackOtherLedger(const ApiContext& context, const Call& call) {
  return !call.permit.covers_all() || context.write_gate->has_stopped_ledgers();
}

Task<std::optional<HttpResponse>> RefuseForeignOriginal(ApiContext& context, const Call& call,
                                                        std::string original) {
  const LedgerKey key{call.ledger, TransactionOfTransfer(original).value_or("")};
  const absl::StatusOr<TransferRead> read =
      co_await context.node.Ask(&PaymentService::ReadBody, key, call.deadline);
  if (!read.ok()) co_return TransferReadProblem(read.status(), call);
  if (read->result.state == TransactionState::kCancelled) co_return NoSuchTransfer(call);
  if (read->transaction.transfers.empty())
    co_return ProblemAt(ApiCode::kUnavailable, call.path,
                        "the outcome of the original transfer is still unknown; this attempt had no effect. "
                        "Retry the same request");
  if (std::optional<HttpResponse> refused = RefuseForeignAccounts(read->transaction, call)) co_return refused;
  const std::optional<LedgerStop> stop = FindStop(*context.write_gate, read->transaction, call.permit);
  co_return stop.has_value() ? std::optional(stop->At(call.path)) : std::nullopt;
}

std::optional<size_t> FindTransfer(const Transaction& transaction, const std::string& id) {
  for (size_t i = 0; i < transaction.transfers.size(); ++i) {
    if (transaction.transfers[i].id == id) return i;
  }
  return id == transaction.id ? PayoutLegOf(transaction) : std::nullopt;
}

}  // namespace paxledger
