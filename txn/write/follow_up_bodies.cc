#include "txn/write/follow_up_bodies.h"

#include <algorithm>
#include <array>
#include <string>
#include <utility>
#include <vector>

#include "ledger/encoding.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

Transfer Follow(const FollowUpRequest& request, const TransferRead& original, size_t number) {
  const Transfer& of = original.transaction.transfers[number];
  Transfer next;
  next.kind = request.kind == TransferKind::kVoid && of.kind == TransferKind::kPlan ? TransferKind::kCancel
                                                                                    : request.kind;
  next.of = DerivedTransferId(original.transaction.id, number, original.transaction.transfers.size());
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
  if (request.kind != TransferKind::kReverse) return next;
  std::swap(next.debit_account, next.credit_account);
  std::swap(next.debit_ledger, next.credit_ledger);
  const Amount paid = original.result.moved != 0 ? original.result.moved : of.amount;
  if (request.refunds_in_part()) next.extras.Edit().paid = paid;
  if (request.amount == 0 && !request.rest) next.amount = paid;
  // Of a transfer that moved nothing. It is declined, and recorded as a refund of the rest, since every other one names an amount.
  if (next.amount == 0 && paid == 0) next.extras.Edit().paid = 1;
  if (const auto named = request.amounts.find(next.of); named != request.amounts.end())
    next.amount = named->second;
  return next;
}

using PaymentDate = FollowUpBody::PaymentDate;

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
  const bool fits = reverses ? of.kind == TransferKind::kMove || of.kind == TransferKind::kPost
                             : of.kind == TransferKind::kHold || next.kind == TransferKind::kCancel;
  if (!fits || original.result.state != TransactionState::kCommitted)
    return reverses ? Outcome::kNotPosted : Outcome::kNotPending;
  if (!reverses || DateOf(next) == PaymentDate{}) return Outcome::kCommitted;
  for (const std::string& ledger : LedgersOf(original.transaction, of)) {
    const Calendar& calendar = dating.Of(ledger);
    const Date paid_on = NamedDate(of, calendar).value_or(calendar.DateOf(original.result.committed_at));
    if (NamedDate(next, calendar) < paid_on) return Outcome::kDatedBeforePayment;
  }
  return Outcome::kCommitted;
}

/// The last first: who passed money on has it back before he gives it back.
absl::StatusOr<std::vector<size_t>> Followed(const FollowUpRequest& request, const Transaction& original) {
  std::vector<size_t> numbers;
  size_t named = 0;
  for (size_t i = original.transfers.size(); i-- > 0;) {
    const std::string id = DerivedTransferId(original.id, i, original.transfers.size());
    const auto amount = request.amounts.find(id);
    named += amount == request.amounts.end() ? 0 : 1;
    if (request.of_transaction ? amount == request.amounts.end() || amount->second != 0 : id == request.of)
      numbers.push_back(i);
  }
  if (named != request.amounts.size())
    return absl::InvalidArgumentError("lists a transfer that is not part of the transaction");
  if (!numbers.empty()) return numbers;
  return named > 0 ? absl::InvalidArgumentError("leaves nothing to refund")
                   : absl::NotFoundError("the transaction has no such transfer");
}

}  // namespace

const Calendar& RefundDating::Of(const std::string& ledger) const {
  static const Calendar kUtc;
  const auto found = calendars.find(ledger);
  return found == calendars.end() ? kUtc : found->second;
}

std::set<std::string> DatingLedgers(const FollowUpRequest& request, const Transaction& original) {
  std::set<std::string> ledgers;
  if (request.kind != TransferKind::kReverse) return ledgers;
  for (const Transfer& payment : original.transfers) {
    if (!NamesDate(request) && !payment.extras->effective_on.has_value()) continue;
    for (std::string& ledger : LedgersOf(original, payment)) ledgers.insert(std::move(ledger));
  }
  return ledgers;
}

absl::StatusOr<FollowUpBody> ComposeFollowUp(const FollowUpRequest& request, const TransferRead& original,
                                             const RefundDating& dating, uint32_t shards) {
  const absl::StatusOr<std::vector<size_t>> numbers = Followed(request, original.transaction);
  if (!numbers.ok()) return numbers.status();
  FollowUpBody body{{request.ledger, request.id, {}}, {}, original.result.committed_at, {}};
  Transaction& transaction = body.transaction;
  if (transaction.id.empty()) {
    const LedgerKey debit = DebitKey(original.transaction, original.transaction.transfers[numbers->front()]);
    transaction.id = PlacedTransactionId(request.stem, ShardOfAccount(debit.ledger, debit.id, shards));
  }
  for (uint32_t i = 0; i < numbers->size(); ++i) {
    Transfer& next = transaction.transfers.emplace_back(Follow(request, original, (*numbers)[i]));
    next.id = DerivedTransferId(transaction.id, i, numbers->size());
    const Outcome never = Never(next, original, (*numbers)[i], dating);
    if (!body.decline.any() && never != Outcome::kCommitted) body.decline = {never, i};
    if (request.kind != TransferKind::kReverse || NamesDate(request)) continue;
    const Transfer& payment = original.transaction.transfers[(*numbers)[i]];
    body.payment_dates.push_back(DateOf(payment));
    if (!dating.now.has_value()) continue;
    const LogTime from = DatedFrom(original.transaction, payment, dating);
    if (from > *dating.now) {
      SetDate(DateOf(payment), &next);
    } else {
      body.after = std::max(body.after, from);
    }
  }
  return body;
}

bool AdoptDates(const Transaction& recorded, FollowUpBody* body) {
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

std::vector<Transaction> OtherDatings(const FollowUpBody& body) {
  std::vector<Transaction> both(2, body.transaction);
  for (size_t i = 0; i < body.payment_dates.size(); ++i) {
    SetDate(body.payment_dates[i], &both.front().transfers[i]);
    SetDate({}, &both.back().transfers[i]);
  }
  return both;
}

}  // namespace paxledger
