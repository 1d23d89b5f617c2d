#include "txn/write/follow_up_bodies.h"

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
  if (const auto named = request.amounts.find(next.of); named != request.amounts.end())
    next.amount = named->second;
  return next;
}

/// Why the transfer can never be followed up so; kCommitted: perhaps it can.
Outcome Never(const Transfer& next, const TransferRead& original, size_t number, const Calendar& calendar) {
  const bool reverses = next.kind == TransferKind::kReverse;
  const Transfer& of = original.transaction.transfers[number];
  const bool fits = reverses ? of.kind == TransferKind::kMove || of.kind == TransferKind::kPost
                             : of.kind == TransferKind::kHold || next.kind == TransferKind::kCancel;
  if (!fits || original.result.state != TransactionState::kCommitted)
    return reverses ? Outcome::kNotPosted : Outcome::kNotPending;
  const std::optional<Date> date = NamedDate(next, calendar);
  if (!reverses || !date.has_value()) return Outcome::kCommitted;
  const Date paid_on = NamedDate(of, calendar).value_or(calendar.DateOf(original.result.committed_at));
  return *date < paid_on ? Outcome::kDatedBeforePayment : Outcome::kCommitted;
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
    return absl::InvalidArgumentError("names a transfer that the transaction does not have");
  if (!numbers.empty()) return numbers;
  return named > 0 ? absl::InvalidArgumentError("leaves nothing to refund")
                   : absl::NotFoundError("the transaction has no such transfer");
}

}  // namespace

absl::StatusOr<FollowUpBody> ComposeFollowUp(const FollowUpRequest& request, const TransferRead& original,
                                             const Calendar& calendar, uint32_t shards) {
  const absl::StatusOr<std::vector<size_t>> numbers = Followed(request, original.transaction);
  if (!numbers.ok()) return numbers.status();
  FollowUpBody body{{request.ledger, request.id, {}}, Outcome::kCommitted, 0, original.result.committed_at};
  Transaction& transaction = body.transaction;
  if (transaction.id.empty()) {
    const LedgerKey debit = DebitKey(original.transaction, original.transaction.transfers[numbers->front()]);
    transaction.id = PlacedTransactionId(request.stem, ShardOfAccount(debit.ledger, debit.id, shards));
  }
  for (uint32_t i = 0; i < numbers->size(); ++i) {
    Transfer& next = transaction.transfers.emplace_back(Follow(request, original, (*numbers)[i]));
    next.id = DerivedTransferId(transaction.id, i, numbers->size());
    if (body.refusal != Outcome::kCommitted) continue;
    body.refusal = Never(next, original, (*numbers)[i], calendar);
    body.transfer = i;
  }
  return body;
}

}  // namespace paxledger
