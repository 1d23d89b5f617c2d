#include "txn/write/follow_ups.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/status/cause.h"
#include "ledger/payments/order_terms.h"
#include "ledger/payments/standby_legs.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

/// Whether `last`, which ended the hold `now`, moved what `asked` says; 0 says all that was held, as a number may do too.
bool SameAmount(const TransferRead& last, Amount asked, const FollowUp& now) {
  const Amount said = last.transaction.transfers.front().amount;
  if (said == asked) return true;
  return said == 0 ? asked == last.result.moved : asked == 0 && now.held != 0 && now.posted == now.held;
}

/// Whether `asked` says all that `before` said, which followed the same transfer up. The amounts are compared apart.
bool SameWords(const FollowUpRequest& request, const Transfer& before, const Transfer& asked) {
  const bool same_metadata =
      before.metadata == asked.metadata ||
      (request.same_metadata != nullptr && request.same_metadata(before.metadata, asked.metadata));
  TransferExtras extras = *asked.extras;
  extras.source_max = before.extras->source_max;  // it depends on the format level
  return before.kind == asked.kind && !before.keeps_rest && !asked.keeps_rest && before.code == asked.code &&
         before.reference == asked.reference && before.effective_at_us == asked.effective_at_us &&
         *before.extras == extras && same_metadata;
}

}  // namespace

FollowUps::FollowUps(NodeContext& node, Settler& settler, Coordinator& coordinator, TransactionReader& reader,
                     DryRun& dry_run)
    : node_(node), settler_(settler), coordinator_(coordinator), reader_(reader), dry_run_(dry_run) {}

bool IsLasting(Outcome reason) {
  return reason == Outcome::kAlreadyResolved || reason == Outcome::kAlreadyReversed ||
         reason == Outcome::kNotPending || reason == Outcome::kNotPosted ||
         reason == Outcome::kPendingExpired || reason == Outcome::kHeldAsOne;
}

Task<absl::StatusOr<RefundDating>> FollowUps::ReadDating(FollowUpRequest request, Transaction original,
                                                         LogTime committed_at, Deadline deadline) {
  RefundDating dating;
  for (const std::string& ledger : DatingLedgers(request, original)) {
    const ShardId shard = ShardOfRules(ledger, node_.shards());
    absl::StatusOr<KeptRules> kept = co_await AskShard(node_, shard, RulesQuestion{shard, ledger}, deadline);
    if (!kept.ok()) co_return kept.status();
    dating.calendars[ledger] = std::move(kept->rules.calendar);
  }
  // A node of an older release would take the dated body for another request.
  if (node_.strict()) dating.now = std::max(LogTime{node_.wall_us()}, committed_at);
  dating.undoes_refunds = IsActive(Feature::kOrders, node_.level());
  if (!IsActive(Feature::kOrderChecks, node_.level()) || !CapturesRefund(request, original)) co_return dating;
  for (const Transfer& refund : original.transfers) {
    if (!IsPendingRefund(refund) || dating.payments.contains(refund.extras->payment)) continue;
    const LedgerKey key{original.ledger, std::string(TransactionPart(refund.extras->payment))};
    const absl::StatusOr<TransferRead> read = co_await reader_.Read(key, {}, deadline);
    if (IsArchiveUnavailable(read.status())) co_return read.status();
    if (!read.ok() || read->result.state != TransactionState::kCommitted)
      co_return absl::UnavailableError("the payment of the pending refund could not be read");
    for (const Transfer& payment : read->transaction.transfers)
      dating.payments[payment.id] = {payment, read->result.committed_at};
  }
  co_return dating;
}

Task<absl::StatusOr<Expansion>> FollowUps::Compose(FollowUpRequest request, Deadline deadline) {
  const LedgerKey key{request.ledger, std::string(TransactionPart(request.of))};
  absl::StatusOr<TransferRead> original = co_await reader_.Read(key, {}, deadline);
  if (!original.ok()) co_return original.status();
  if (const absl::Status decided = CheckDecided(*original); !decided.ok()) co_return decided;
  if (!request.of_transaction) AddStandbyLegs(&*original);
  const absl::StatusOr<RefundDating> dating =
      co_await ReadDating(request, original->transaction, original->result.committed_at, deadline);
  if (!dating.ok()) co_return dating.status();
  const OrderState state{.order = *std::move(original), .captures = {}, .dating = *dating};
  absl::StatusOr<Expansion> body = Plan(state, request, BodyForm::kStated, ShardsOfAccounts(node_.shards()));
  if (!body.ok()) co_return body;
  absl::Status sound;
  const Transfer& first = body->transaction.transfers.front();
  if (first.kind == TransferKind::kReverse && !IsPart(first) && !body->decline.any() &&
      dating->undoes_refunds)
    sound = co_await MakePartIfRestored(&*body, deadline);
  if (!sound.ok()) co_return sound;
  co_return body;
}

Task<absl::Status> FollowUps::MakePartIfRestored(Expansion* body, Deadline deadline) {
  const absl::StatusOr<std::optional<FollowUp>> read = co_await ReadFollowed(body->transaction, deadline);
  if (!read.ok()) co_return AsUnavailable(read.status());
  const FollowUp row = read->value_or(FollowUp{});
  if (row.held == 0) co_return absl::OkStatus();
  // A retry must have the form of the first request, whatever happened to the payment since.
  const absl::StatusOr<TransferRead> own =
      co_await reader_.Read({body->transaction.ledger, body->transaction.id}, {}, deadline);
  if (!own.ok() && !absl::IsNotFound(own.status())) co_return AsUnavailable(own.status());
  const bool recorded = own.ok() && !own->transaction.transfers.empty();
  Transfer& refund = body->transaction.transfers.front();
  if (recorded ? IsPart(own->transaction.transfers.front()) : row.posted == 0)
    refund.extras.Edit().paid = refund.amount;
  co_return absl::OkStatus();
}

Task<absl::StatusOr<std::optional<FollowUp>>> FollowUps::ReadFollowed(Transaction transaction,
                                                                      Deadline deadline) {
  const Transfer& transfer = transaction.transfers.front();
  const bool refunds = transfer.kind == TransferKind::kReverse || IsPendingRefund(transfer);
  const LedgerKey debit = refunds ? CreditKey(transaction, transfer) : DebitKey(transaction, transfer);
  const ShardId shard = ShardOfAccount(debit.ledger, debit.id, node_.shards());
  FollowUpsQuestion question{shard, {{transaction.ledger, std::string(FollowedId(transfer))}}};
  absl::StatusOr<FollowUpsAnswer> answer = co_await AskShard(node_, shard, std::move(question), deadline);
  if (!answer.ok()) co_return answer.status();
  if (answer->follow_ups.empty()) co_return std::nullopt;
  co_return std::move(answer->follow_ups.front());
}

Task<absl::StatusOr<FollowUpResult>> FollowUps::Run(FollowUpRequest request, Effect effect, LogTime after,
                                                    Deadline deadline) {
  absl::StatusOr<Expansion> body = co_await Compose(request, deadline);
  if (!body.ok()) co_return body.status();
  // First, so that a replay records no decline under the id that was made for it.
  absl::StatusOr<std::optional<FollowUpResult>> same = co_await FindSame(request, *body, deadline);
  if (!same.ok()) co_return same.status();
  if (std::optional<FollowUpResult>& replay = *same) co_return *std::move(replay);
  absl::StatusOr<TransactionResult> result = co_await Send(*body, effect, after, deadline);
  const auto is_dated = [](const Expansion::PaymentDate& date) { return date != Expansion::PaymentDate{}; };
  if (result.ok() && result->state == TransactionState::kConflict &&
      std::ranges::any_of(body->payment_dates, is_dated))
    result = co_await SendWithOtherDates(&*body, *std::move(result), effect, after, deadline);
  if (!result.ok()) co_return result.status();
  if (result->state == TransactionState::kRefused) {  // an earlier attempt may have won meanwhile
    same = co_await FindSame(request, *body, deadline);
    if (!same.ok()) co_return same.status();
    if (std::optional<FollowUpResult>& replay = *same) co_return *std::move(replay);
  }
  // Each attempt of a request without an id gets another one, so an earlier attempt may still be booked.
  if (request.id.empty() && result->state == TransactionState::kRefused && !IsLasting(result->refusal))
    result->unrecorded = true;
  FollowUpResult answer{std::move(body->transaction), *std::move(result)};
  if (effect == Effect::kReal && request.refunds_in_part() && !request.of_transaction &&
      answer.result.state == TransactionState::kCommitted) {
    const absl::StatusOr<std::optional<FollowUp>> payment =
        co_await ReadFollowed(answer.transaction, deadline);
    answer.original = payment.value_or(std::nullopt);
  }
  co_return answer;
}

Task<absl::StatusOr<Transaction>> FollowUps::Preview(FollowUpRequest request, Deadline deadline) {
  absl::StatusOr<Expansion> body = co_await Compose(request, deadline);
  if (!body.ok()) co_return body.status();
  const absl::StatusOr<std::optional<FollowUpResult>> same = co_await FindSame(request, *body, deadline);
  if (!same.ok()) co_return same.status();
  if (same->has_value() || body->decline.any()) body->transaction.transfers.clear();
  co_return std::move(body->transaction);
}

Task<absl::StatusOr<TransactionResult>> FollowUps::Send(Expansion body, Effect effect, LogTime after,
                                                        Deadline deadline) {
  absl::StatusOr<TransactionResult> result;
  if (body.decline.any() && !node_.strict()) {
    result = co_await DeclineUnrecorded(std::move(body), deadline);
  } else if (effect == Effect::kDryRun) {
    result = co_await dry_run_.Run(std::move(body.transaction), deadline, body.decline);
  } else {
    // Committed later than what it follows up, which may not be finished yet on the shards that both are on (rule 9). A decline lifts no
    // clock: auditors of older releases skip its command.
    after = body.decline.any() ? LogTime{} : std::max(after, body.after);
    result = co_await coordinator_.ExecuteOne(std::move(body.transaction), body.decline, after, deadline);
  }
  co_return result;
}

Task<absl::StatusOr<TransactionResult>> FollowUps::SendWithOtherDates(Expansion* body,
                                                                      TransactionResult conflict,
                                                                      Effect effect, LogTime after,
                                                                      Deadline deadline) {
  absl::StatusOr<TransferRead> recorded =
      co_await reader_.Read({body->transaction.ledger, body->transaction.id}, {}, deadline);
  if (!recorded.ok()) co_return AsUnavailable(recorded.status());
  // The home may have bound the id to an attempt whose body it never saw.
  std::vector<Transaction> candidates = {recorded->transaction};
  if (recorded->transaction.transfers.empty()) candidates = OtherDatings(*body);
  absl::StatusOr<TransactionResult> result = std::move(conflict);
  for (const Transaction& candidate : candidates) {
    if (!AdoptDates(candidate, body)) continue;
    result = co_await Send(*body, effect, after, deadline);
    if (!result.ok() || result->state != TransactionState::kConflict) break;
  }
  co_return result;
}

Task<absl::StatusOr<TransactionResult>> FollowUps::DeclineUnrecorded(Expansion body, Deadline deadline) {
  TransactionResult result;
  // Only a date can have been right before: what else is declined here always was.
  if (body.decline.reason == Outcome::kDatedBeforePayment) {
    const absl::StatusOr<TransferRead> recorded =
        co_await reader_.Read({body.transaction.ledger, body.transaction.id}, {}, deadline);
    if (!recorded.ok() && !absl::IsNotFound(recorded.status())) co_return recorded.status();
    result.state = TransactionState::kConflict;  // which has the caller compare the two bodies
    if (recorded.ok()) co_return result;
  }
  result.state = TransactionState::kRefused;
  result.refusal = body.decline.reason;
  result.transfer = body.decline.transfer;
  result.unrecorded = true;
  co_return result;
}

Task<absl::StatusOr<std::optional<FollowUpResult>>> FollowUps::FindSame(FollowUpRequest request,
                                                                        Expansion body, Deadline deadline) {
  if (!request.id.empty() || (body.decline.any() && body.decline.reason != Outcome::kDatedBeforePayment))
    co_return std::nullopt;
  // To go on without knowing would deny what an earlier attempt has done.
  const absl::StatusOr<std::optional<FollowUp>> read = co_await ReadFollowed(body.transaction, deadline);
  if (!read.ok()) co_return AsUnavailable(read.status());
  const std::optional<FollowUp>& followed = *read;
  if (!followed.has_value() || followed->last.empty() || followed->last != TransactionPart(followed->last))
    co_return std::nullopt;
  absl::StatusOr<TransferRead> last = co_await reader_.Read({request.ledger, followed->last}, {}, deadline);
  if (!last.ok()) co_return AsUnavailable(last.status());
  if (last->transaction.transfers.empty() || last->transaction.derived.any()) co_return std::nullopt;
  AdoptDates(last->transaction, &body);
  Transfer& asked = body.transaction.transfers.front();
  // An earlier attempt may have been booked as a part (MakePartIfRestored). Only its generated id tells it from a client's partial refund.
  const bool has_generated_id = last->transaction.id.find('@') == request.stem.size() ||
                                last->transaction.id.starts_with(kApprovedIdPrefix);
  if (has_generated_id && asked.kind == TransferKind::kReverse && IsPart(last->transaction.transfers.front()))
    asked.extras.Edit().paid = asked.amount;
  if (!SameWords(request, last->transaction.transfers.front(), asked) ||
      !SameAmount(*last, asked.amount, *followed))
    co_return std::nullopt;
  last->result.replayed = true;
  co_return FollowUpResult{std::move(last->transaction), std::move(last->result)};
}

}  // namespace paxledger
