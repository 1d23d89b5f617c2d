#include "ledger/payments/follow_up_bodies.h"

#include <algorithm>
#include <array>
#include <string>
#include <utility>
#include <vector>

#include "absl/strings/cord.h"
#include "ledger/encoding.h"
#include "ledger/formats/shard_names.h"
#include "ledger/payments/order_terms.h"
#include "ledger/settlement.h"
#include "ledger/transfer_type.h"

namespace paxledger {
namespace {

constexpr absl::string_view kFieldPayload = "field";
constexpr std::string_view kAdviceScopeField = "!advice";  // no body has it

/// What a capture, void or adjustment takes from its hold.
void FollowHold(const FollowUpRequest& request, const Transfer& hold, Transfer* next) {
  TransferExtras extras = *next->extras;
  extras.over_capture = request.over_capture && next->kind == TransferKind::kPost;
  extras.as_one = hold.extras->as_one && request.of_transaction;
  if (hold.kind == TransferKind::kHold) {
    extras.payment = hold.extras->payment;
    extras.payment_amount = hold.extras->payment_amount;
    extras.paid_for = hold.extras->paid_for;
    extras.of_advice = hold.extras->advice;
  }
  if (next->kind == TransferKind::kAdjust) {
    extras.expected = request.expected;
    extras.new_timeout_us = request.timeout_us;
    if (request.timeout_us.value_or(0) != 0) extras.notice_us = hold.extras->notice_us;
  }
  if (extras != *next->extras) next->extras = Boxed(std::move(extras));
}

bool IsRefund(const Transfer& transfer) { return TypeOfTransfer(transfer) == TransferType::kRefund; }

/// Makes `next`, which reverses `refund`, give the amount back to the payment.
void Undo(const Transfer& refund, Amount paid, Transfer* next) {
  TransferExtras& extras = next->extras.Edit();
  const bool captured = refund.kind == TransferKind::kPost;
  extras.paid = paid;
  extras.payment = captured ? refund.extras->payment : refund.of;
  extras.payment_amount = captured         ? refund.extras->payment_amount
                          : IsPart(refund) ? refund.extras->paid
                                           : refund.amount;
  extras.paid_for = refund.extras->paid_for;
  if (extras.paid_for.has_value()) extras.paid_for->held = 0;
}

void HoldRefund(const FollowUpRequest& request, Transfer* refund) {
  TransferExtras& extras = refund->extras.Edit();
  refund->kind = TransferKind::kHold;
  refund->timeout_us = request.timeout_us.value_or(0);
  extras.payment = std::exchange(refund->of, {});
  extras.payment_amount = std::exchange(extras.paid, 0);
}

/// What a transfer keeps of the order's leg that it follows.
void NameAfter(const Transfer& followed, Transfer* next) {
  if (!followed.extras->name.empty()) next->extras.Edit().name = followed.extras->name;
  if (followed.extras->customer != CustomerRole::kUndeclared)
    next->extras.Edit().customer = followed.extras->customer;
  if (!followed.extras->unbooked) return;
  next->extras.Edit().unbooked = true;
  if (next->code.empty()) next->code = followed.code;
  if (next->reference.empty()) next->reference = followed.reference;
}

Transfer Follow(const FollowUpRequest& request, const TransferRead& original, size_t number) {
  const Transfer& of = original.transaction.transfers[number];
  Transfer next;
  next.kind = request.kind == TransferKind::kVoid && of.kind == TransferKind::kPlan ? TransferKind::kCancel
                                                                                    : request.kind;
  next.of = LegId(original.transaction, number);
  next.debit_account = of.debit_account;
  next.credit_account = of.credit_account;
  next.debit_ledger = of.debit_ledger;
  next.credit_ledger = of.credit_ledger;
  next.amount = request.amount;
  next.keeps_rest = request.keeps_rest;
  next.code = request.code;
  next.reference = request.reference;
  next.metadata = request.metadata;
  next.effective_at_us = request.effective_at_us;
  if (request.effective_on.has_value()) next.extras.Edit().effective_on = request.effective_on;
  if (request.concerns.has_value()) next.extras.Edit().concerns = request.concerns;
  if (request.force) next.extras.Edit().force = true;
  if (request.advice) next.extras.Edit().advice = true;
  if (Boxed<SettlementLink> link = LinkAfter(of, request.kind); link.any())
    next.extras.Edit().of_settlement = std::move(link);
  NameAfter(of, &next);
  if (request.kind != TransferKind::kReverse) {
    FollowHold(request, of, &next);
    return next;
  }
  std::swap(next.debit_account, next.credit_account);
  std::swap(next.debit_ledger, next.credit_ledger);
  const Amount paid = AmountOf(original, number);
  if (request.refunds_in_part()) next.extras.Edit().paid = paid;
  if (request.amount == 0 && !request.rest) next.amount = paid;
  // Of a transfer that moved nothing. It is declined, and recorded as a refund of the rest, since every other one names an amount.
  if (next.amount == 0 && paid == 0) next.extras.Edit().paid = 1;
  if (const auto named = request.amounts.find(next.of); named != request.amounts.end())
    next.amount = named->second;
  return next;
}

using PaymentDate = Expansion::PaymentDate;

PaymentDate DateOf(const Transfer& transfer) {
  return {transfer.effective_at_us, transfer.extras->effective_on};
}

void SetDate(const PaymentDate& date, Transfer* refund) {
  refund->effective_at_us = date.effective_at_us;
  if (refund->extras->effective_on != date.effective_on)
    refund->extras.Edit().effective_on = date.effective_on;
}

bool NamesDate(const FollowUpRequest& request) {
  return request.effective_at_us != 0 || request.effective_on.has_value();
}

std::array<std::string, 3> LedgersOf(const Transaction& transaction, const Transfer& transfer) {
  return {transaction.ledger, DebitKey(transaction, transfer).ledger,
          CreditKey(transaction, transfer).ledger};
}

/// From when on the date that the payment names has begun in all of its ledgers; 0: it names none.
LogTime DatedFrom(const Transaction& original, const Transfer& payment, const RefundDating& dating) {
  LogTime from{payment.effective_at_us};
  const std::optional<Date>& day = payment.extras->effective_on;
  if (!day.has_value()) return from;
  for (const std::string& ledger : LedgersOf(original, payment))
    from = std::max(from, dating.Of(ledger).BeginOf(*day));
  return from;
}

/// Why the transfer cannot be followed up so; kCommitted: perhaps it can.
Outcome Never(const Transfer& next, const TransferRead& original, size_t number, const RefundDating& dating) {
  const bool reverses = next.kind == TransferKind::kReverse;
  const Transfer& of = original.transaction.transfers[number];
  const bool fits = reverses ? of.kind == TransferKind::kMove || of.kind == TransferKind::kPost ||
                                   (IsRefund(of) && dating.undoes_refunds)
                             : of.kind == TransferKind::kHold || next.kind == TransferKind::kCancel;
  if (!fits || SettlesNothing(of) || original.result.state != TransactionState::kCommitted)
    return reverses ? Outcome::kNotPosted : Outcome::kNotPending;
  return Outcome::kCommitted;
}

/// Checks the date of the body's last transfer against the payment that it refunds. If it has none, it may take the payment's.
void DateRefund(const Transfer& payment, LogTime paid_at, const RefundDating& dating, Expansion* body) {
  Transaction& transaction = body->transaction;
  Transfer& refund = transaction.transfers.back();
  if (DateOf(refund) != PaymentDate{}) {
    for (const std::string& ledger : LedgersOf(transaction, payment)) {
      const Calendar& calendar = dating.Of(ledger);
      const Date paid_on = NamedDate(payment, calendar).value_or(calendar.DateOf(paid_at));
      if (!body->decline.any() && NamedDate(refund, calendar) < paid_on)
        body->decline = {Outcome::kDatedBeforePayment,
                         static_cast<uint32_t>(transaction.transfers.size() - 1)};
    }
    return;
  }
  body->payment_dates.push_back(DateOf(payment));
  if (!dating.now.has_value()) return;
  const LogTime from = DatedFrom(transaction, payment, dating);
  if (from > *dating.now) {
    SetDate(DateOf(payment), &refund);
  } else {
    body->after = std::max(body->after, from);
  }
}

/// A pending settlement is captured or voided as a whole (settlements.md rule 6).
absl::Status CheckWholeSettlement(const FollowUpRequest& request, const Transaction& settlement) {
  const Transfer& hold = settlement.transfers.front();
  constexpr std::string_view kWhole = "cannot be used for a settlement, which is captured in full or voided";
  constexpr std::string_view kAll =
      "must be the whole amount of the settlement: leave it out. If the bank paid less, capture it and "
      "refund the difference";
  if (request.kind == TransferKind::kAdjust)
    return InvalidField("amount",
                        "cannot be adjusted for a settlement, and neither can its timeout: void it instead");
  if (request.kind != TransferKind::kPost) return absl::OkStatus();
  if (request.keeps_rest) return InvalidField("final", kWhole);
  if (request.over_capture) return InvalidField("over_capture", kWhole);
  if (hold.extras->as_one) {
    if (!request.amounts.empty())
      return InvalidField(
          "transfers", "cannot be used for a settlement with a fee, which is captured in full: leave it out");
    // An advice must state its amount.
    const Amount whole = hold.amount + settlement.transfers.back().amount;
    if (request.amount == 0 || request.amount == whole) return absl::OkStatus();
    return InvalidField("amount", "must be the payout plus the fee, " + WideAmount(whole).Text() +
                                      ", because a settlement is captured in full");
  }
  if (request.amount != 0 && request.amount != hold.amount) return InvalidField("amount", kAll);
  for (const auto& [leg, amount] : request.amounts) {
    if (amount != hold.amount) return InvalidField("transfers", kAll);
  }
  return absl::OkStatus();
}

/// The last first: who passed money on has it back before he gives it back.
absl::StatusOr<std::vector<size_t>> Followed(const FollowUpRequest& request, const Transaction& original) {
  std::vector<size_t> numbers;
  size_t named = 0;
  for (size_t i = original.transfers.size(); i-- > 0;) {
    const std::string id = LegId(original, i);
    const auto amount = request.amounts.find(id);
    named += amount == request.amounts.end() ? 0 : 1;
    if (request.of_transaction ? amount == request.amounts.end() || amount->second != 0 : id == request.of)
      numbers.push_back(i);
  }
  if (named != request.amounts.size())
    return InvalidField("transfers", "lists a transfer that is not part of the transaction");
  if (!numbers.empty()) return numbers;
  return named > 0 ? InvalidField("transfers", "leaves nothing to refund")
                   : absl::NotFoundError("the transaction has no such transfer");
}

}  // namespace

const Calendar& RefundDating::Of(const std::string& ledger) const {
  static const Calendar kUtc;
  const auto found = calendars.find(ledger);
  return found == calendars.end() ? kUtc : found->second;
}

bool CapturesRefund(const FollowUpRequest& request, const Transaction& original) {
  return request.kind == TransferKind::kPost && !original.transfers.empty() &&
         IsPendingRefund(original.transfers.front());
}

std::set<std::string> DatingLedgers(const FollowUpRequest& request, const Transaction& original) {
  std::set<std::string> ledgers;
  if (request.kind != TransferKind::kReverse && !CapturesRefund(request, original)) return ledgers;
  for (const Transfer& payment : original.transfers) {
    if (!NamesDate(request) && !payment.extras->effective_on.has_value() && !IsPendingRefund(payment))
      continue;
    for (std::string& ledger : LedgersOf(original, payment)) ledgers.insert(std::move(ledger));
  }
  return ledgers;
}

absl::StatusOr<Expansion> ComposeFollowUp(const FollowUpRequest& request, const TransferRead& original,
                                          const RefundDating& dating, ShardOf shard_of) {
  const absl::StatusOr<std::vector<size_t>> numbers = Followed(request, original.transaction);
  if (!numbers.ok()) return numbers.status();
  Expansion body{{request.ledger, request.id, {}}, {}, original.result.committed_at, {}};
  Transaction& transaction = body.transaction;
  if (transaction.id.empty()) {
    const LedgerKey debit = DebitKey(original.transaction, original.transaction.transfers[numbers->front()]);
    transaction.id = PlacedTransactionId(request.stem, shard_of(debit));
  }
  for (const size_t number : *numbers) {
    if (absl::Status fits = CheckFields(request, original, number); !fits.ok()) return fits;
    AppendFollowUp(request, original, number, dating, &body);
    transaction.transfers.back().id =
        DerivedTransferId(transaction.id, transaction.transfers.size() - 1, numbers->size());
  }
  if (!IsActive(Feature::kOrderTerms, request.level)) return body;
  Submission submission = request.submission();
  if (request.ceiling.has_value()) {
    // From this level, such a body has one transfer, which moves the same in each of its ledgers.
    submission.max_amount = request.ceiling->empty() ? 0 : request.ceiling->begin()->second.max;
  }
  transaction.submission = Boxed(std::move(submission));
  const bool may_raise =
      request.amount != 0 && (request.kind == TransferKind::kAdjust || request.over_capture);
  if (!may_raise || body.decline.any()) return body;
  if (const std::optional<OrderTerms::Part> source = SourceOf(original.transaction, request.of)) {
    transaction.transfers.front().extras.Edit().source_max = source->source_max;
    transaction.transfers.front().extras.Edit().source_reach = source->reach;
  }
  return body;
}

Transaction ExpiryOf(const LedgerKey& hold, const FollowUp& follow_up, ShardOf shard_of) {
  const LedgerKey debit = SplitLedgerKey(follow_up.debit_account);
  const LedgerKey credit = SplitLedgerKey(follow_up.credit_account);
  Transaction transaction{hold.ledger, PlacedTransactionId("!" + hold.id, shard_of(debit)), {}};
  Transfer& expiry = transaction.transfers.emplace_back();
  expiry.id = transaction.id;
  expiry.kind = TransferKind::kExpire;
  expiry.of = hold.id;
  expiry.debit_account = debit.id;
  expiry.credit_account = credit.id;
  if (debit.ledger != hold.ledger) expiry.debit_ledger = debit.ledger;
  if (credit.ledger != hold.ledger) expiry.credit_ledger = credit.ledger;
  if (follow_up.advice) expiry.extras.Edit().of_advice = true;
  if (!follow_up.payment.empty()) {
    expiry.extras.Edit().payment = follow_up.payment;
    expiry.extras.Edit().payment_amount = follow_up.payment_amount;
    if (follow_up.paid_for.any()) expiry.extras.Edit().paid_for = *follow_up.paid_for;
  }
  return transaction;
}

absl::Status CheckFields(const FollowUpRequest& request, const TransferRead& read, size_t number) {
  const Transfer& original = read.transaction.transfers[number];
  if (original.extras->advice && original.kind == TransferKind::kHold && ChangesHold(request.kind) &&
      !request.may_change_advices)
    return InvalidField(kAdviceScopeField, "the hold is an advice");
  // A declined settlement holds nothing, which is the better reason to give.
  if (original.amount_mode == AmountMode::kSettle && original.kind == TransferKind::kHold &&
      request.kind != TransferKind::kReverse && read.result.state == TransactionState::kCommitted)
    return CheckWholeSettlement(request, read.transaction);
  if (request.pending && (IsRefund(original) || IsPendingRefund(original)))
    return InvalidField("pending", "cannot be used to reverse a refund");
  // The shard of the account that was paid for has no row of the refund, so the body must say what comes back.
  const bool is_paid_for = original.extras->paid_for.has_value();
  if (is_paid_for && request.rest && !request.of_transaction)
    return InvalidField("rest",
                        "cannot be used for one transfer of a refund with paid_by: give the amount, or send "
                        "the request to /transactions");
  if (!IsPendingRefund(original)) return absl::OkStatus();
  if (is_paid_for && request.keeps_rest)
    return InvalidField("final", "cannot be false for a pending refund with paid_by: capture it once");
  if (request.over_capture)
    return InvalidField("over_capture", "cannot be used for a pending refund: send another refund");
  if (request.kind == TransferKind::kAdjust && (request.amount != 0 || !request.amounts.empty()))
    return InvalidField(request.amount != 0 ? "amount" : "transfers",
                        "cannot be changed for a pending refund: void it, and send another refund");
  return absl::OkStatus();
}

void AppendFollowUp(const FollowUpRequest& request, const TransferRead& original, size_t number,
                    const RefundDating& dating, Expansion* body) {
  const auto position = static_cast<uint32_t>(body->transaction.transfers.size());
  const Transfer& payment = original.transaction.transfers[number];
  Transfer& next = body->transaction.transfers.emplace_back(Follow(request, original, number));
  const Outcome never = Never(next, original, number, dating);
  if (!body->decline.any() && never != Outcome::kCommitted) body->decline = {never, position};
  body->after = std::max(body->after, original.result.committed_at);
  const auto refunded = dating.payments.find(next.extras->payment);
  if (next.kind == TransferKind::kPost && refunded != dating.payments.end())
    DateRefund(refunded->second.transfer, refunded->second.committed_at, dating, body);
  if (request.kind != TransferKind::kReverse) return;
  if (never != Outcome::kNotPosted && IsRefund(payment)) Undo(payment, AmountOf(original, number), &next);
  if (never != Outcome::kNotPosted && request.pending) HoldRefund(request, &next);
  DateRefund(payment, original.result.committed_at, dating, body);
}

void NumberTransfers(HeldAs held, Transaction* transaction) {
  std::vector<Transfer>& transfers = transaction->transfers;
  for (size_t i = 0; i < transfers.size(); ++i) {
    transfers[i].id = DerivedTransferId(transaction->id, i, transfers.size());
    if (held == HeldAs::kOne) transfers[i].extras.Edit().as_one = transfers.size() > 1;
  }
}

Amount AmountOf(const TransferRead& read, size_t number) {
  const std::vector<Transfer>& transfers = read.transaction.transfers;
  return read.result.moved != 0 && transfers.size() == 1 ? read.result.moved : transfers[number].amount;
}

absl::Status InvalidField(std::string_view field, std::string_view reason) {
  absl::Status invalid = absl::InvalidArgumentError(ToAbsl(reason));
  invalid.SetPayload(kFieldPayload, absl::Cord(ToAbsl(field)));
  return invalid;
}

absl::Status BreaksGuard(std::string_view field, std::string_view reason) {
  return InvalidField(
      field, std::string(reason).append(". Nothing was changed. Give each leg's amount in transfers, and "
                                        "declare the customer of new orders with the field customer"));
}

std::string FieldOf(const absl::Status& invalid) {
  return std::string(invalid.GetPayload(kFieldPayload).value_or(absl::Cord()));
}

bool LacksAdviceScope(const absl::Status& status) { return FieldOf(status) == kAdviceScopeField; }

bool AdoptDates(const Transaction& recorded, Expansion* body) {
  std::vector<Transfer>& refunds = body->transaction.transfers;
  if (recorded.transfers.size() != refunds.size() || body->payment_dates.size() != refunds.size())
    return false;
  bool changed = false;
  for (size_t i = 0; i < refunds.size(); ++i) {
    const PaymentDate date = DateOf(recorded.transfers[i]);
    if (date == DateOf(refunds[i]) || (date != PaymentDate{} && date != body->payment_dates[i])) continue;
    SetDate(date, &refunds[i]);
    changed = true;
  }
  return changed;
}

std::vector<Transaction> OtherDatings(const Expansion& body) {
  std::vector<Transaction> both(2, body.transaction);
  for (size_t i = 0; i < body.payment_dates.size(); ++i) {
    SetDate(body.payment_dates[i], &both.front().transfers[i]);
    SetDate({}, &both.back().transfers[i]);
  }
  return both;
}

}  // namespace paxledger
