// The bytes of follow-ups and claims. What level 5 added follows the rest, and only where there is any.
#include "base/bytes.h"
#include "ledger/encoding.h"
#include "ledger/limits.h"
#include "txn/shard/command_view.h"
#include "txn/shard/tables/follow_up_table.h"

namespace paxledger {
namespace {

constexpr uint8_t kClaimHasTimes = 128;
constexpr uint8_t kHasTerms = 64;  // of a claim's kind and of a row's status; from level 8 on
constexpr unsigned kTermAsOne = 1;
constexpr unsigned kTermPayment = 2;
constexpr unsigned kTermTimeout = 4;
constexpr unsigned kTermRestores = 8;
constexpr unsigned kTermNumbered = 16;
constexpr unsigned kTermReopens = 32;   // from level 13 on
constexpr unsigned kTermUndone = 64;    // likewise
constexpr unsigned kTermPaidFor = 128;  // likewise
// From level 14 on. A zero byte and these flags come before the others.
constexpr unsigned kTermAdvice = 256;
constexpr unsigned kTermCancels = 512;
constexpr unsigned kDaysFollow = 128;  // of the outcome of the last try; from level 7 on

bool HasTimes(const auto& of) {
  return of.counted_at != LogTime{} || of.notice_at != LogTime{} || of.plan != PlanTries{};
}

/// `is_open`: a hold or a scheduled transfer, which is indexed by the ledger keys of its accounts.
void ReadAccounts(ByteReader& in, bool is_open, auto* of) {
  for (std::string* account : {&of->debit_account, &of->credit_account}) {
    *account = in.Bytes();
    if (is_open && account->find('\0') == std::string::npos) in.Fail();
  }
}

void WriteTimes(ByteWriter& out, const auto& of) {
  for (LogTime at : {of.counted_at, of.notice_at, of.plan.due_at, of.plan.until, of.plan.next_at})
    out.Varint(static_cast<uint64_t>(at.value));
  out.Varint(static_cast<uint64_t>(of.plan.every_us));
  out.Varint(of.plan.tries);
  const std::optional<PlanTries::Days>& days = of.plan.days;
  out.U8(static_cast<uint8_t>(static_cast<unsigned>(of.plan.refusal) | (days.has_value() ? kDaysFollow : 0)));
  if (!days.has_value()) return;
  WriteDate(out, days->first);
  WriteDate(out, days->last);
}

void ReadTimes(ByteReader& in, auto* of) {
  for (LogTime* at : {&of->counted_at, &of->notice_at, &of->plan.due_at, &of->plan.until, &of->plan.next_at})
    *at = LogTime{ReadTime(in)};
  of->plan.every_us = ReadTime(in);
  const uint64_t tries = in.Varint();
  const unsigned last = in.U8();
  const std::optional<Outcome> refusal = OutcomeFromNumber(static_cast<uint8_t>(last & ~kDaysFollow));
  if ((last & kDaysFollow) != 0) of->plan.days = {ReadDate(in), ReadDate(in)};
  of->plan.tries = static_cast<uint32_t>(tries);
  of->plan.refusal = refusal.value_or(Outcome::kCommitted);
  if (of->plan.every_us > kDayUs || tries > limits::kPlanTriesMax || !refusal.has_value() || !HasTimes(*of))
    in.Fail();
}

void WriteTerms(ByteWriter& out, const Claim::Terms& terms) {
  if (const unsigned later = (terms.advice ? kTermAdvice : 0) | (terms.cancels ? kTermCancels : 0);
      later != 0) {
    out.U8(0);
    out.U8(static_cast<uint8_t>(later >> 8));
  }
  out.U8(static_cast<uint8_t>((terms.as_one ? kTermAsOne : 0) | (terms.payment.empty() ? 0 : kTermPayment) |
                              (terms.timeout_us.has_value() ? kTermTimeout : 0) |
                              (terms.restores ? kTermRestores : 0) | (terms.numbered ? kTermNumbered : 0) |
                              (terms.reopens ? kTermReopens : 0) | (terms.paid_for.any() ? kTermPaidFor : 0) |
                              (terms.undone == UndoneRefund{} ? 0 : kTermUndone)));
  if (terms.undone != UndoneRefund{}) {
    out.I64(terms.undone.at.value);
    WriteAmount(out, terms.undone.room);
  }
  if (!terms.payment.empty()) {
    out.Bytes(terms.payment);
    WriteAmount(out, terms.payment_amount);
  }
  if (terms.paid_for.any()) WritePaidFor(out, *terms.paid_for);
  if (!terms.timeout_us.has_value()) return;
  out.Varint(static_cast<uint64_t>(*terms.timeout_us));
  out.Varint(static_cast<uint64_t>(terms.notice_us));
}

/// `allowed`: the flags that may be set.
Claim::Terms ReadTerms(ByteReader& in, unsigned allowed) {
  Claim::Terms terms;
  unsigned flags = in.U8();
  if (flags == 0) {
    flags = unsigned{in.U8()} << 8;
    if (flags == 0) in.Fail();
    flags |= in.U8();
  }
  if ((flags & ~allowed) != 0) in.Fail();
  terms.advice = (flags & kTermAdvice) != 0;
  terms.cancels = (flags & kTermCancels) != 0;
  terms.as_one = (flags & kTermAsOne) != 0;
  terms.restores = (flags & kTermRestores) != 0;
  terms.numbered = (flags & kTermNumbered) != 0;
  terms.reopens = (flags & kTermReopens) != 0;
  if ((flags & kTermUndone) != 0) {
    terms.undone = {LogTime{in.I64()}, ReadAmount(in)};
    if (terms.undone == UndoneRefund{}) in.Fail();
  }
  if ((flags & kTermPayment) != 0) {
    terms.payment = ReadTransactionId(in);
    terms.payment_amount = ReadAmount(in);
  }
  if ((flags & kTermPaidFor) != 0) {
    terms.paid_for = Boxed(ReadPaidFor(in));
    if (terms.payment.empty()) in.Fail();
  }
  if ((flags & kTermTimeout) == 0) return terms;
  terms.timeout_us = ReadTime(in);
  terms.notice_us = ReadTime(in);
  return terms;
}

}  // namespace

void WriteFollowUp(ByteWriter& out, const FollowUp& follow_up) {
  const bool has_terms =
      follow_up.as_one || !follow_up.payment.empty() || follow_up.undone.any() || follow_up.advice;
  out.U8(static_cast<uint8_t>(static_cast<unsigned>(follow_up.status) | (has_terms ? kHasTerms : 0u)));
  WriteAmount(out, follow_up.held);
  WriteAmount(out, follow_up.remaining);
  WriteAmount(out, follow_up.posted);
  out.Varint(static_cast<uint64_t>(follow_up.expires_at.value));
  out.Bytes(follow_up.debit_account);
  out.Bytes(follow_up.credit_account);
  out.Bytes(follow_up.last);
  if (has_terms)
    WriteTerms(out, {follow_up.as_one,
                     follow_up.payment,
                     follow_up.payment_amount,
                     {},
                     0,
                     false,
                     false,
                     false,
                     *follow_up.undone,
                     follow_up.paid_for,
                     follow_up.advice});
  if (HasTimes(follow_up)) WriteTimes(out, follow_up);
}

FollowUp ReadFollowUp(ByteReader& in) {
  FollowUp follow_up;
  const uint8_t head = in.U8();
  const int status = head & ~kHasTerms;
  if (status >= static_cast<uint8_t>(FollowUpStatus::kHeld) &&
      status <= static_cast<uint8_t>(FollowUpStatus::kLapsed)) {
    follow_up.status = static_cast<FollowUpStatus>(status);
  } else {
    in.Fail();
  }
  follow_up.held = ReadAmount(in);
  follow_up.remaining = ReadAmount(in);
  follow_up.posted = ReadAmount(in);
  follow_up.expires_at = LogTime{ReadTime(in)};
  ReadAccounts(in, follow_up.status == FollowUpStatus::kHeld || follow_up.status == FollowUpStatus::kPlanned,
               &follow_up);
  follow_up.last = in.Bytes();
  if (head & kHasTerms) {
    Claim::Terms terms = ReadTerms(in, kTermAsOne | kTermPayment | kTermUndone | kTermPaidFor | kTermAdvice);
    follow_up.advice = terms.advice;
    follow_up.paid_for = std::move(terms.paid_for);
    if (terms.undone != UndoneRefund{}) follow_up.undone = Boxed(terms.undone);
    follow_up.as_one = terms.as_one;
    follow_up.payment = std::move(terms.payment);
    follow_up.payment_amount = terms.payment_amount;
  }
  if (in.remaining() > 0) ReadTimes(in, &follow_up);
  return follow_up;
}

void WriteClaim(ByteWriter& out, const Claim& claim) {
  out.U8(static_cast<uint8_t>(static_cast<unsigned>(claim.kind) | (HasTimes(claim) ? kClaimHasTimes : 0u) |
                              (claim.terms.any() ? kHasTerms : 0u)));
  out.Varint(claim.transfer);
  out.Bytes(claim.key);
  WriteAmount(out, claim.held);
  WriteAmount(out, claim.posted);
  out.Varint(static_cast<uint64_t>(claim.expires_at.value));
  out.Bytes(claim.debit_account);
  out.Bytes(claim.credit_account);
  if (claim.terms.any()) WriteTerms(out, *claim.terms);
  if (HasTimes(claim)) WriteTimes(out, claim);
}

Claim ReadClaim(ByteReader& in) {
  Claim claim;
  const uint8_t head = in.U8();
  const int kind = head & ~(kClaimHasTimes | kHasTerms);
  if (head == 0 || kind > static_cast<int>(TransferKind::kAdjust)) in.Fail();
  if (in.ok()) claim.kind = static_cast<TransferKind>(kind);
  claim.transfer = static_cast<uint32_t>(in.Varint());
  claim.key = in.Bytes();
  claim.held = ReadAmount(in);
  claim.posted = ReadAmount(in);
  claim.expires_at = LogTime{ReadTime(in)};
  ReadAccounts(in, claim.kind == TransferKind::kHold || claim.kind == TransferKind::kPlan, &claim);
  if (head & kHasTerms) claim.terms = Boxed(ReadTerms(in, 2 * kTermCancels - 1));
  if (head & kClaimHasTimes) ReadTimes(in, &claim);
  return claim;
}

}  // namespace paxledger
