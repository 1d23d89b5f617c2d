// Transfers that follow up an earlier one: a hold is posted, voided or expires, a posted transfer is reversed, whole or in parts
// (transactions.md rules 12 and 13; orders.md rule 16).
#include <algorithm>
#include <numeric>
#include <optional>
#include <string>

#include "base/mark.h"
#include "base/planted.h"
#include "ledger/checks.h"
#include "ledger/formats/refund_details.h"
#include "ledger/transfer_type.h"
#include "txn/shard/body_judge.h"
#include "txn/shard/placement.h"

namespace paxledger {
namespace {

/// Why the arbiter of a hold refuses to resolve it; kCommitted: it does not.
Outcome RefusalOf(const TransferView& transfer, const FollowUp& hold, LogTime at) {
  const bool may_be_late = MayCaptureLate(transfer) && hold.plan == PlanTries{};
  switch (hold.status) {
    case FollowUpStatus::kHeld:
      break;
    case FollowUpStatus::kPosted:
    case FollowUpStatus::kVoided:
      if (may_be_late) break;
      return Outcome::kAlreadyResolved;
    case FollowUpStatus::kExpired:
      if (may_be_late) break;
      return Outcome::kPendingExpired;
    case FollowUpStatus::kReversed:
    case FollowUpStatus::kRefunded:
    case FollowUpStatus::kPlanned:
    case FollowUpStatus::kExecuted:
    case FollowUpStatus::kLapsed:
      return Outcome::kNotPending;
  }
  const TransferExtras& extras = *transfer.extras;
  if (extras.payment != hold.payment || extras.of_advice != hold.advice) return Outcome::kNotPending;
  if (!hold.payment.empty() && extras.paid_for.value_or(PaidFor{}) != *hold.paid_for)
    return Outcome::kNotPending;
  const bool over = hold.expires_at != LogTime{} && at >= hold.expires_at;
  // An advice that captures an order voids the legs that get nothing.
  const bool ignores_timeout = may_be_late || (extras.advice && transfer.kind == TransferKind::kVoid);
  if (over && transfer.kind != TransferKind::kExpire && !ignores_timeout) return Outcome::kPendingExpired;
  if (extras.as_one != hold.as_one && !Bug("order.leg_captured_alone")) return Outcome::kHeldAsOne;
  if (extras.expected.value_or(hold.remaining) != hold.remaining) return Outcome::kUnexpectedAmount;
  const bool may_exceed = extras.over_capture || transfer.kind == TransferKind::kAdjust;
  const Amount room = may_be_late && Bug("advice.late_capture_unbounded") ? hold.held : hold.uncaptured();
  if (transfer.amount > room && !may_exceed) return Outcome::kAmountExceedsPending;
  return Outcome::kCommitted;
}

/// What a transfer that RefusalOf accepts does to each account of the hold.
Leg ChangeOf(const TransferView& transfer, const FollowUp& hold, uint64_t level) {
  const Amount asked = transfer.amount == 0 ? hold.remaining : transfer.amount;
  const Amount covered = std::min(asked, hold.remaining);
  Leg change{Side::kDebit, 0, 0, hold.remaining, false, hold.counted_at};
  // A hold from before the account had limits is only in windows that have all holds.
  if (IsActive(Feature::kTenants, level) && hold.payment.empty() &&
      (!hold.advice || Bug("advice.void_frees_allowance")))
    change.counts_at = std::max(hold.counted_at, LogTime{1});
  if (transfer.kind == TransferKind::kPost) change.amount = asked;
  if (transfer.keeps_rest) change.released = covered;
  if (transfer.kind == TransferKind::kAdjust) {
    change.held = asked - covered;
    change.released = hold.remaining - covered;
  }
  return change;
}

/// The hold of 0 that a transfer with `reopens` acts on. `ended` is the leg's row, if it has one.
FollowUp ReopenedHold(const FollowUp* ended, const Claim& accounts, const TransferExtras& extras,
                      LogTime at) {
  FollowUp hold{FollowUpStatus::kHeld,
                0,
                0,
                0,
                extras.reopens.value_or(Reopening{}).expires_at,
                accounts.debit_account,
                accounts.credit_account,
                {}};
  hold.as_one = extras.as_one;
  hold.advice = extras.of_advice;
  if (ended == nullptr) return hold;
  // A leg that may have expired on its own stays ended, because the id of its expiry can be used only once.
  if (!ended->as_one && ended->posted < ended->held && ended->expires_at != LogTime{} &&
      at >= ended->expires_at)
    hold.status = FollowUpStatus::kExpired;
  return hold;
}

/// Makes the claim of a capture or an adjustment open `hold` first.
void ClaimReopened(const FollowUp& hold, const TransferExtras& extras, bool knows_expiry, Claim* claim) {
  claim->terms.Edit().reopens = true;
  claim->terms.Edit().as_one = hold.as_one;
  claim->terms.Edit().advice = hold.advice;
  claim->debit_account = hold.debit_account;
  claim->credit_account = hold.credit_account;
  if (!knows_expiry || extras.new_timeout_us.has_value()) return;
  claim->expires_at = std::min(hold.expires_at, LogTime{kLogTimeMaxUs});
  if (extras.notice_us != 0 && hold.expires_at.value > extras.notice_us)
    claim->notice_at = LogTime{claim->expires_at.value - extras.notice_us};
}

bool RestoresRefundable(const OpenTry* open, std::string_view payment) {
  return open != nullptr && std::ranges::any_of(open->claims, [payment](const Claim& claim) {
           return claim.terms->restores && claim.key == payment;
         });
}

/// What a transfer that changes a pending refund with `paid_for` makes refundable again. Such a hold ends with its first capture.
Amount ReleasedBy(const TransferView& transfer) {
  const Amount held = transfer.extras->paid_for.value_or(PaidFor{}).held;
  if (transfer.kind == TransferKind::kAdjust) return 0;
  if (transfer.kind != TransferKind::kPost) return held;
  return transfer.amount == 0 ? 0 : held - std::min(held, transfer.amount);
}

/// Whether the payment was refunded in full, and not as a part. Only its debit account's shard has a row then, so the guard tells the other.
bool WasRefundedWhole(const Derivation& derived, std::string_view payment) {
  return std::ranges::any_of(derived.guards, [payment](const Guard& guard) {
    return guard.used == 0 && guard.status == static_cast<uint8_t>(FollowUpStatus::kReversed) &&
           guard.id == payment;
  });
}

}  // namespace

void BodyJudge::JudgeHoldChanges(const CommandView& command, Verdict* verdict) {
  verdict->changes.resize(located_.size());
  for (size_t i = 0; i < located_.size() && verdict->kind != VoteKind::kRefused; ++i) {
    JudgeHoldChange(command, i, verdict);
    if (verdict->kind != VoteKind::kRefused) JudgeDate(command, i, verdict);
  }
  ForgetOwnLegs();
}

std::optional<FollowUp> BodyJudge::FindOpenHold(const CommandView& command, size_t i, Verdict* verdict) {
  const TransferView& transfer = command.body.transfers[i];
  const std::string key = KeyOf(command.ledger, transfer.of);
  const auto blocked = [verdict](const OpenTry* by) {
    verdict->Block(by);
    return std::nullopt;
  };
  // One resolution in doubt blocks the next, here and on the credit account's shard.
  const OpenTry* other = state_.tries.Claimant(key);
  if (other != nullptr && !Bug("txn.hold_resolved_twice")) return blocked(other);
  const FollowUp* hold = state_.follow_ups.Find(key);
  if (hold == nullptr) {
    // It may be in doubt itself.
    if (const TryTable::OfId* tries = state_.tries.Find(TransactionPart(key))) {
      for (const OpenTry* t : *tries) verdict->Block(t);
      return std::nullopt;
    }
  }
  std::optional<FollowUp> reopened;
  if (transfer.extras->reopens.has_value()) {
    const bool has_ended =
        hold == nullptr || hold->status == FollowUpStatus::kPosted || hold->status == FollowUpStatus::kVoided;
    if (!has_ended || (hold != nullptr && hold->remaining != 0)) return blocked(nullptr);
    hold = &reopened.emplace(ReopenedHold(hold, ClaimOfOwn(command, i), *transfer.extras,
                                          Here(located_[i].debit) ? at_ : LogTime{}));
  }
  const bool arbiter = located_[i].debit.account != nullptr;
  if (!arbiter && (hold == nullptr || RefusalOf(transfer, *hold, LogTime{}) != Outcome::kCommitted)) {
    // Only the arbiter refuses. It cannot have said yes, since whoever resolved the hold here had its vote.
    Mark("txn.hold_not_here");
    return blocked(nullptr);
  }
  const bool known = hold != nullptr && hold->debit_account == located_[i].debit.key;
  const Outcome refusal =
      known
          ? RefusalOf(transfer, *hold, arbiter && !command.body.submission->ignores_expiry ? at_ : LogTime{})
          : Outcome::kNotPending;
  if (refusal != Outcome::kCommitted) {
    Refuse(command, i, refusal, verdict);
    return std::nullopt;
  }
  if (arbiter && transfer.kind == TransferKind::kExpire &&
      (hold->expires_at == LogTime{} || at_ < hold->expires_at)) {
    Mark("txn.expiry_too_early");
    return blocked(nullptr);  // not yet, which is no refusal
  }
  return *hold;
}

Claim BodyJudge::ClaimOfChange(const CommandView& command, size_t i, const FollowUp& hold,
                               const Leg& change) const {
  const TransferView& transfer = command.body.transfers[i];
  const TransferAt& at = located_[i];
  const bool arbiter = at.debit.account != nullptr;
  Claim claim{transfer.kind,
              static_cast<uint32_t>(i),
              KeyOf(command.ledger, transfer.of),
              change.released,
              change.amount,
              {},
              {},
              {}};
  if (Bug("txn.rest_not_reduced_at_credit") && !arbiter && transfer.keeps_rest) claim.held = 0;
  if (transfer.kind == TransferKind::kAdjust) claim.held = hold.remaining + change.held - change.released;
  const bool knows_expiry = arbiter || state_.follow_ups.stores_indexes();
  if (knows_expiry && transfer.extras->new_timeout_us.has_value())
    claim.terms = Boxed(Claim::Terms{
        false, {}, 0, transfer.extras->new_timeout_us, arbiter ? transfer.extras->notice_us : 0, false});
  if (transfer.kind == TransferKind::kVoid && command.body.derived->action == TransferKind::kAdjust &&
      IsActive(Feature::kAdvices, state_.level))
    claim.terms.Edit().cancels = true;
  if (!transfer.extras->reopens.has_value()) return claim;
  ClaimReopened(hold, *transfer.extras, knows_expiry, &claim);
  if (!arbiter) claim.notice_at = LogTime{};
  if (!hold.advice && (Spends(transfer, at.debit.account, Side::kDebit) ||
                       Spends(transfer, at.credit.account, Side::kCredit)))
    claim.counted_at = at_;
  return claim;
}

void BodyJudge::JudgeHoldChange(const CommandView& command, size_t i, Verdict* verdict) {
  const TransferView& transfer = command.body.transfers[i];
  const TransferAt& at = located_[i];
  if (transfer.extras->unbooked && transfer.extras->reopens.has_value()) {
    // The accounts of a leg of 0 were not checked when its order was held.
    if (Here(at.debit) && at.debit.account == nullptr)
      return Refuse(command, i, Outcome::kDebitAccountNotFound, verdict);
    if (Here(at.credit) && at.credit.account == nullptr)
      return Refuse(command, i, Outcome::kCreditAccountNotFound, verdict);
  }
  if (at.debit.account == nullptr && at.credit.account == nullptr) {
    // The home of the id, or a shard of other legs; or the accounts are not those of a hold.
    if (Here(at.debit)) return Refuse(command, i, Outcome::kNotPending, verdict);
    const std::optional<PaidFor>& replaced = transfer.extras->paid_for;
    if (!replaced.has_value()) return;
    const std::optional<Amount> backdated =
        replaced->recipient.empty()
            ? Amount{0}
            : JudgeRefundDate(command, i, replaced->held - ReleasedBy(transfer), verdict);
    if (backdated.has_value()) ClaimRestored(command, i, ReleasedBy(transfer), verdict, *backdated);
    return;
  }
  const bool posts = transfer.kind == TransferKind::kPost;
  for (Side side : {Side::kDebit, Side::kCredit}) {
    CachedAccount* account = at.On(side).account;
    if (account == nullptr) continue;
    // Only a hold that has ended can be on a closed account.
    if (MayCaptureLate(transfer) && account->account.closed)
      return Refuse(command, i, Outcome::kAccountClosed, verdict);
    if (posts && !transfer.extras->advice && IsFrozen(account->account, side))
      return Refuse(command, i, Outcome::kAccountFrozen, verdict);
    if (Kept(*account)) verdict->BlockOn(account);
  }
  const std::optional<FollowUp> hold = FindOpenHold(command, i, verdict);
  if (!hold.has_value()) return;
  const Leg change = verdict->changes[i] = ChangeOf(transfer, *hold, state_.level);
  if (located_.size() == 1) verdict->amount = change.amount;
  verdict->claims.push_back(ClaimOfChange(command, i, *hold, change));
  // The ceiling of an advice is for what its hold did not authorise (orders.md rule 20).
  const std::optional<Amount>& max = command.body.submission->max_amount;
  if (MayCaptureLate(transfer) && max.has_value() &&
      change.amount - std::min(change.amount, hold->uncaptured()) > *max)
    verdict->Block(nullptr);
  // An increase is checked like a new payment or hold.
  const Amount after = change.amount + change.held;
  if (after > change.released) {
    if (JudgeSource(command, i, *hold, after - change.released, verdict))
      JudgeOne(command, i, after - change.released, verdict);
    return;
  }
  const std::optional<Amount> backdated =
      posts && !hold->payment.empty() ? JudgeRefundDate(command, i, change.amount, verdict) : Amount{0};
  if (backdated.has_value()) ClaimRestored(command, i, change.released - after, verdict, *backdated);
}

bool BodyJudge::JudgeSource(const CommandView& command, size_t i, const FollowUp& hold, Amount increase,
                            Verdict* verdict) {
  const TransferExtras& extras = *command.body.transfers[i].extras;
  CachedAccount* source = located_[i].debit.account;
  if (!extras.source_max.has_value() || source == nullptr) return true;
  const bool within_max =
      WideAmount(hold.posted) + hold.remaining + increase <= WideAmount(*extras.source_max);
  if (within_max && (extras.force || extras.source_reach == SourceReach::kUnlimited)) return true;
  if (within_max && AnythingInDoubt(source->account)) {
    verdict->BlockOn(source);
    return false;
  }
  // With an overdraft, the account's own limit is the bound.
  const bool has_overdraft =
      extras.source_reach == SourceReach::kOverdraft && DebitOverdraftOf(source->account) != 0;
  if (within_max && (has_overdraft || increase <= AvailableToDebit(source->account))) {
    guarded_.push_back(source);
    return true;
  }
  Refuse(command, i, Outcome::kInsufficientFunds, verdict);
  // The account's own limit is not the cause.
  if (verdict->figures.any())
    verdict->figures = Boxed(RefusalFigures{at_, Side::kDebit, Bound::kNone, 0, 0, {}, {}});
  return false;
}

LogTime BodyJudge::DatedAt(const CommandView& command, size_t i) const {
  const TransferView& transfer = command.body.transfers[i];
  if (const std::optional<Date>& day = transfer.extras->effective_on) {
    // The middle of the day stays in that day under most changes of the calendar.
    const Calendar& calendar = state_.rules.Of(command.ledger).rules.calendar;
    return LogTime{std::midpoint(calendar.BeginOf(*day).value, calendar.EndOf(*day).value)};
  }
  return transfer.effective_at_us != 0 ? LogTime{transfer.effective_at_us} : at_;
}

std::optional<Amount> BodyJudge::JudgeRefundDate(const CommandView& command, size_t i, Amount amount,
                                                 Verdict* verdict) {
  const TransferView& refund = command.body.transfers[i];
  if (TypeOfTransfer(refund) != TransferType::kRefund || !DecidesForPayment(command, i)) return 0;
  const FollowUp* payment =
      state_.follow_ups.Find(KeyOf(command.ledger, IsPart(refund) ? refund.of : refund.extras->payment));
  if (payment == nullptr || !payment->undone.any()) return 0;
  const Calendar& calendar = state_.rules.Of(command.ledger).rules.calendar;
  if (calendar.DateOf(DatedAt(command, i)) >= calendar.DateOf(payment->undone->at)) return 0;
  if (amount <= payment->undone->room || refund.extras->over_refund)
    return std::min(amount, payment->undone->room);
  Refuse(command, i, Outcome::kDatedBeforePayment, verdict);
  return std::nullopt;
}

bool BodyJudge::DecidesForPayment(const CommandView& command, size_t i) const {
  const TransferView& transfer = command.body.transfers[i];
  if (const std::optional<PaidFor>& replaced = transfer.extras->paid_for;
      replaced.has_value() && !replaced->recipient.empty())
    return ShardOfAccount(replaced->RecipientLedgerOr(command.ledger), replaced->recipient, state_.shards) ==
           state_.shard;
  return Here(TypeOfTransfer(transfer) == TransferType::kRefundReversal ? located_[i].debit
                                                                        : located_[i].credit);
}

// The row is on the shards of the payment's accounts, whichever accounts the refund has.
bool BodyJudge::KeepsPaymentRow(const CommandView& command, size_t i) const {
  const TransferView& transfer = command.body.transfers[i];
  const TransferAt& at = located_[i];
  const std::optional<PaidFor>& payee = transfer.extras->paid_for;
  if (!payee.has_value() || Bug("refund.row_follows_paying_account"))
    return Here(at.debit) || Here(at.credit);
  return DecidesForPayment(command, i) ||
         ShardOfAccount(payee->LedgerOr(command.ledger), payee->account, state_.shards) == state_.shard;
}

void BodyJudge::ClaimRestored(const CommandView& command, size_t i, Amount amount, Verdict* verdict,
                              Amount backdated) {
  const TransferExtras& extras = *command.body.transfers[i].extras;
  if (extras.payment.empty() || (amount == 0 && backdated == 0) || !KeepsPaymentRow(command, i)) return;
  const std::string key = KeyOf(command.ledger, extras.payment);
  if (const OpenTry* other = state_.tries.Claimant(key)) return verdict->Block(other);
  const FollowUp* row = state_.follow_ups.Find(key);
  if (row != nullptr && row->status != FollowUpStatus::kReversed && row->status != FollowUpStatus::kRefunded)
    return verdict->Block(nullptr);  // no coordinator names a hold or a plan here
  Claim claim{
      TransferKind::kReverse, static_cast<uint32_t>(i), key, extras.payment_amount, amount, {}, {}, {}};
  claim.terms.Edit().restores = true;
  claim.terms.Edit().undone.room = backdated;
  // Only the shard of the payment's debit account checks the dates of its refunds.
  if (IsPart(command.body.transfers[i]) && DecidesForPayment(command, i) &&
      IsActive(Feature::kOrderTerms, state_.level))
    claim.terms.Edit().undone.at = DatedAt(command, i);
  verdict->claims.push_back(std::move(claim));
}

// The shard of the account that the original debited decides, and that is the one credited now.
void BodyJudge::JudgeReversal(const CommandView& command, Verdict* verdict) {
  const TransferView& transfer = command.body.transfers.front();
  if (!Here(located_.front().credit)) return;
  const std::string key = KeyOf(command.ledger, transfer.of);
  if (const OpenTry* other = state_.tries.Claimant(key)) return verdict->Block(other);
  if (const FollowUp* row = state_.follow_ups.Find(key)) {
    Refuse(command, 0, Outcome::kAlreadyReversed, verdict);
    if (row->held != 0)
      verdict->figures = Boxed(FiguresOfRefund({row->held, row->posted, row->remaining}, at_));
    return;
  }
  if (!Bug("txn.reversal_not_claimed")) verdict->claims.push_back({transfer.kind, 0, key, 0, 0, {}, {}, {}});
}

bool BodyJudge::BlockByClaimantOrOwn(const std::string& key, Verdict* verdict) const {
  const OpenTry* other = state_.tries.Claimant(key);
  if (const TryTable::OfId* own = state_.tries.Find(key.substr(0, key.find('~')))) {
    for (const OpenTry* t : *own) other = t->kind == VoteKind::kPrepared ? t : other;
  }
  if (other != nullptr) verdict->Block(other);
  return other != nullptr;
}

// The shards of both accounts keep the row, so both know what the rest is; the arbiter alone refuses by it.
std::optional<Amount> BodyJudge::ClaimPart(const CommandView& command, size_t i, Verdict* verdict) {
  const TransferView& transfer = command.body.transfers[i];
  const TransferAt& at = located_[i];
  const bool undoes = TypeOfTransfer(transfer) == TransferType::kRefundReversal;  // the row is the refund's
  if (undoes ? !Here(at.debit) && !Here(at.credit) : !KeepsPaymentRow(command, i)) return transfer.amount;
  const std::string key = KeyOf(command.ledger, FollowedId(transfer));
  const Amount paid = IsPart(transfer) ? transfer.extras->paid : transfer.extras->payment_amount;
  const FollowUp* row = state_.follow_ups.Find(key);
  // A whole reversal has left nothing, and no part agrees with another payment.
  Amount left = row == nullptr ? paid : (row->held == paid ? row->remaining : 0);
  if (Bug("refund.sum_not_kept") || Bug("order.refund_beyond_rest") ||
      (Bug("refund.rest_of_whole") && transfer.amount == 0))
    left = paid;
  const bool may_exceed = transfer.extras->over_refund;
  if (!may_exceed && (left == 0 || transfer.amount > left)) {
    // What else is in doubt can only lower what is left.
    if (const OpenTry* other = state_.tries.Claimant(key); RestoresRefundable(other, key)) {
      verdict->Block(other);
    } else if (undoes ? Here(at.credit) : DecidesForPayment(command, i)) {
      Refuse(command, i, left == 0 ? Outcome::kAlreadyReversed : Outcome::kRefundExceedsPayment, verdict);
      const Amount refunded = row != nullptr && row->held == paid ? row->posted : paid - left;
      verdict->figures = Boxed(FiguresOfRefund({paid, refunded, left}, at_));
    } else {
      verdict->Block(nullptr);
    }
    return std::nullopt;
  }
  if (!Bug("refund.not_claimed") && BlockByClaimantOrOwn(key, verdict)) return std::nullopt;
  if (transfer.amount == 0) verdict->amount = left;
  const Amount amount = transfer.amount == 0 ? left : transfer.amount;
  const std::optional<Amount> backdated = JudgeRefundDate(command, i, amount, verdict);
  if (!backdated.has_value()) return std::nullopt;
  const Amount uncounted = may_exceed && WasRefundedWhole(*command.body.derived, transfer.of) ? paid : 0;
  verdict->claims.push_back(
      {TransferKind::kReverse, static_cast<uint32_t>(i), key, paid, uncounted + amount, {}, {}, {}});
  if (*backdated != 0) verdict->claims.back().terms.Edit().undone.room = *backdated;
  return amount;
}

}  // namespace paxledger
