#include "ledger/formats/extras_encoding.h"

#include <array>
#include <optional>

#include "ledger/encoding.h"
#include "ledger/formats/settlement_encoding.h"
#include "ledger/limits.h"
#include "ledger/refusal.h"

namespace paxledger {
namespace {

// Which fields follow, in this order. A field that is there is not at its default.
constexpr uint64_t kHasPaid = 1;
constexpr uint64_t kHasFirstDate = 2;  // and the next three bits
constexpr uint64_t kHasPlan = 32;
constexpr uint64_t kHasNotice = 64;
constexpr uint64_t kHasPersonal = 128;
// From level 8 on.
constexpr uint64_t kIsForced = 1 << 8;
constexpr uint64_t kMayExceedHold = 1 << 9;
constexpr uint64_t kIsHeldAsOne = 1 << 10;
constexpr uint64_t kHasMinBalance = 1 << 11;
constexpr uint64_t kHasExpected = 1 << 12;
constexpr uint64_t kHasNewTimeout = 1 << 13;
constexpr uint64_t kHasPayment = 1 << 14;
// From level 13 on.
constexpr uint64_t kReopens = 1 << 15;
constexpr uint64_t kHasSourceMax = 1 << 16;
constexpr uint64_t kHasPaidFor = 1 << 17;
constexpr uint64_t kMayExceedPayment = 1 << 18;
constexpr uint64_t kHasName = 1 << 19;
constexpr uint64_t kIsUnbooked = 1 << 20;
constexpr uint64_t kHasSourceReach = 1 << 21;
constexpr uint64_t kSettles = 1 << 22;
constexpr uint64_t kFollowsSettlement = 1 << 23;
// From level 14 on.
constexpr uint64_t kHasCustomerRole = 1 << 24;
constexpr uint64_t kHasPayoutRules = 1 << 25;
constexpr uint64_t kIsAdvice = 1 << 26;
constexpr uint64_t kChangesAdvice = 1 << 27;
constexpr std::array kDates = {&TransferExtras::effective_on, &TransferExtras::concerns,
                               &TransferExtras::execute_on, &TransferExtras::retry_until};
// Of an account four amounts come first.
constexpr uint64_t kAccountHasPersonal = 16;

auto AmountsOf(auto& extras) {
  return std::array{&extras.spending.payment, &extras.spending.day, &extras.spending.month,
                    &extras.low_balance};
}

Amount ReadBoundedAmount(ByteReader& in) {
  const Amount amount = ReadAmount(in);
  if (amount > kTransferAmountMax) in.Fail();
  return amount;
}

void WritePersonal(ByteWriter& out, const Personal& personal) {
  out.Bytes(personal.subject);
  out.Bytes(personal.sealed);
}

Personal ReadPersonal(ByteReader& in) {
  Personal personal;
  personal.subject = ReadId(in);
  personal.sealed = in.Bytes();
  if (personal.sealed.size() > limits::kSealedBytesMax) in.Fail();
  return personal;
}

Reopening ReadReopening(ByteReader& in) {
  Reopening reopening{LogTime{in.I64()}, std::string(in.Bytes())};
  if (reopening.expires_at.value < 0 || reopening.drawn_for.size() > limits::kTransferIdBytesMax) in.Fail();
  return reopening;
}

CustomerRole ReadCustomerRole(ByteReader& in) {
  const uint8_t role = in.U8();
  if (role == 0 || role > static_cast<uint8_t>(CustomerRole::kNone)) in.Fail();
  return in.ok() ? static_cast<CustomerRole>(role) : CustomerRole::kUndeclared;
}

uint64_t ShareFlags(const TransferExtras& extras) {
  return (extras.name.empty() ? 0 : kHasName) | (extras.unbooked ? kIsUnbooked : 0) |
         (extras.source_reach == SourceReach::kBalance ? 0 : kHasSourceReach);
}

void ReadShareFields(ByteReader& in, uint64_t has, TransferExtras* extras) {
  if (has & kHasName) extras->name = ReadId(in);
  extras->unbooked = (has & kIsUnbooked) != 0;
  if ((has & kHasSourceReach) == 0) return;
  const uint8_t reach = in.U8();
  if (reach == 0 || reach > static_cast<uint8_t>(SourceReach::kUnlimited)) return in.Fail();
  extras->source_reach = static_cast<SourceReach>(reach);
}

uint64_t OrderFlags(const TransferExtras& extras) {
  return ShareFlags(extras) | (extras.force ? kIsForced : 0) | (extras.over_capture ? kMayExceedHold : 0) |
         (extras.as_one ? kIsHeldAsOne : 0) | (extras.min_balance.has_value() ? kHasMinBalance : 0) |
         (extras.expected.has_value() ? kHasExpected : 0) |
         (extras.new_timeout_us.has_value() ? kHasNewTimeout : 0) |
         (extras.payment.empty() ? 0 : kHasPayment) | (extras.reopens.has_value() ? kReopens : 0) |
         (extras.source_max.has_value() ? kHasSourceMax : 0) |
         (extras.paid_for.has_value() ? kHasPaidFor : 0) | (extras.over_refund ? kMayExceedPayment : 0);
}

void WriteOrderFields(ByteWriter& out, const TransferExtras& extras) {
  if (extras.min_balance.has_value()) WriteAmount(out, *extras.min_balance);
  if (extras.expected.has_value()) WriteAmount(out, *extras.expected);
  if (extras.new_timeout_us.has_value()) out.Varint(static_cast<uint64_t>(*extras.new_timeout_us));
  if (extras.payment.empty()) return;
  out.Bytes(extras.payment);
  WriteAmount(out, extras.payment_amount);
}

void ReadOrderFields(ByteReader& in, uint64_t has, TransferExtras* extras) {
  extras->force = (has & kIsForced) != 0;
  extras->over_capture = (has & kMayExceedHold) != 0;
  extras->as_one = (has & kIsHeldAsOne) != 0;
  if (has & kHasMinBalance) extras->min_balance = ReadBoundedAmount(in);
  if (has & kHasExpected) extras->expected = ReadBoundedAmount(in);
  if (has & kHasNewTimeout) {
    const uint64_t timeout_us = in.Varint();
    if (timeout_us > static_cast<uint64_t>(limits::kHoldTimeoutMaxUs)) in.Fail();
    extras->new_timeout_us = static_cast<int64_t>(timeout_us);
  }
  if ((has & kHasPayment) == 0) return;
  extras->payment = ReadTransactionId(in);
  extras->payment_amount = ReadBoundedAmount(in);
  if (extras->payment_amount == 0) in.Fail();
}

}  // namespace

bool HasOrderFields(const TransferExtras& extras) { return OrderFlags(extras) != 0; }

void WriteTransferExtras(ByteWriter& out, const TransferExtras& extras) {
  uint64_t has = (extras.paid != 0 ? kHasPaid : 0) | (extras.plan.empty() ? 0 : kHasPlan) |
                 (extras.notice_us != 0 ? kHasNotice : 0) |
                 (extras.personal.subject.empty() ? 0 : kHasPersonal) | OrderFlags(extras) |
                 (extras.settlement.any() ? kSettles : 0) |
                 (extras.of_settlement.any() ? kFollowsSettlement : 0) |
                 (extras.customer == CustomerRole::kUndeclared ? 0 : kHasCustomerRole) |
                 (extras.settlement->has_payout_rules() ? kHasPayoutRules : 0) |
                 (extras.advice ? kIsAdvice : 0) | (extras.of_advice ? kChangesAdvice : 0);
  for (size_t i = 0; i < kDates.size(); ++i) has |= (extras.*kDates[i]).has_value() ? kHasFirstDate << i : 0;
  out.Varint(has);
  if (has & kHasPaid) WriteAmount(out, extras.paid);
  for (const auto field : kDates) {
    if (const std::optional<Date>& date = extras.*field) WriteDate(out, *date);
  }
  if (has & kHasPlan) {
    out.Bytes(extras.plan);
    out.Varint(extras.plan_try);
  }
  if (has & kHasNotice) out.Varint(static_cast<uint64_t>(extras.notice_us));
  if (has & kHasPersonal) WritePersonal(out, extras.personal);
  WriteOrderFields(out, extras);
  if (extras.reopens.has_value()) {
    out.I64(extras.reopens->expires_at.value);
    out.Bytes(extras.reopens->drawn_for);
  }
  if (extras.source_max.has_value()) WriteAmount(out, *extras.source_max);
  if (extras.paid_for.has_value()) WritePaidFor(out, *extras.paid_for);
  if (has & kHasName) out.Bytes(extras.name);
  if (has & kHasSourceReach) out.U8(static_cast<uint8_t>(extras.source_reach));
  if (has & kSettles) WriteSettlementTerms(out, *extras.settlement);
  if (has & kFollowsSettlement) WriteSettlementLink(out, *extras.of_settlement);
  if (has & kHasCustomerRole) out.U8(static_cast<uint8_t>(extras.customer));
  if (has & kHasPayoutRules) WritePayoutRules(out, *extras.settlement);
}

TransferExtras ReadTransferExtras(ByteReader& in) {
  TransferExtras extras;
  const uint64_t has = in.Varint();
  if (has == 0 || has >= 2 * kChangesAdvice) in.Fail();
  if (has & kHasPaid) {
    extras.paid = ReadBoundedAmount(in);
    if (extras.paid == 0) in.Fail();
  }
  for (size_t i = 0; i < kDates.size(); ++i) {
    if (has & kHasFirstDate << i) extras.*kDates[i] = ReadDate(in);
  }
  if (has & kHasPlan) {
    extras.plan = ReadId(in);
    const uint64_t number = in.Varint();
    if (number == 0 || number > limits::kPlanTriesMax) in.Fail();
    extras.plan_try = static_cast<uint32_t>(number);
  }
  if (has & kHasNotice) {
    const uint64_t notice_us = in.Varint();
    if (notice_us == 0 || notice_us > static_cast<uint64_t>(limits::kHoldTimeoutMaxUs)) in.Fail();
    extras.notice_us = static_cast<int64_t>(notice_us);
  }
  if (has & kHasPersonal) extras.personal = ReadPersonal(in);
  ReadOrderFields(in, has, &extras);
  if (has & kReopens) extras.reopens = ReadReopening(in);
  if (has & kHasSourceMax) extras.source_max = ReadBoundedAmount(in);
  if (has & kHasPaidFor) extras.paid_for = ReadPaidFor(in);
  extras.over_refund = (has & kMayExceedPayment) != 0;
  ReadShareFields(in, has, &extras);
  if (has & kSettles) extras.settlement = Boxed(ReadSettlementTerms(in));
  if (has & kFollowsSettlement) extras.of_settlement = Boxed(ReadSettlementLink(in));
  if (has & kHasCustomerRole) extras.customer = ReadCustomerRole(in);
  if ((has & kHasPayoutRules) != 0 && (has & kSettles) == 0) in.Fail();
  if (has & kHasPayoutRules) ReadPayoutRules(in, &extras.settlement.Edit());
  extras.advice = (has & kIsAdvice) != 0;
  extras.of_advice = (has & kChangesAdvice) != 0;
  return extras;
}

void WriteAccountExtras(ByteWriter& out, const AccountExtras& extras) {
  const auto amounts = AmountsOf(extras);
  uint64_t has = extras.personal.subject.empty() ? 0 : kAccountHasPersonal;
  for (size_t i = 0; i < amounts.size(); ++i) has |= amounts[i]->has_value() ? uint64_t{1} << i : 0;
  out.Varint(has);
  for (const std::optional<Amount>* amount : amounts) {
    if (amount->has_value()) WriteAmount(out, **amount);
  }
  if (has & kAccountHasPersonal) WritePersonal(out, extras.personal);
}

AccountExtras ReadAccountExtras(ByteReader& in) {
  AccountExtras extras;
  const auto amounts = AmountsOf(extras);
  const uint64_t has = in.Varint();
  if (has == 0 || has >= 2 * kAccountHasPersonal) in.Fail();
  for (size_t i = 0; i < amounts.size(); ++i) {
    if (has & uint64_t{1} << i) *amounts[i] = ReadBoundedAmount(in);
  }
  if (has & kAccountHasPersonal) extras.personal = ReadPersonal(in);
  return extras;
}

void WriteSpendingWindows(ByteWriter& out, const SpendingWindows& windows) {
  for (const SpendingWindow* window : {&windows.day, &windows.month}) {
    out.I64(window->since.value);
    out.I64(window->until.value);
    for (Amount sum : {window->spent, window->in_doubt, window->freed}) WriteAmount(out, sum);
  }
}

SpendingWindows ReadSpendingWindows(ByteReader& in) {
  SpendingWindows windows;
  for (SpendingWindow* window : {&windows.day, &windows.month}) {
    window->since = LogTime{in.I64()};
    window->until = LogTime{in.I64()};
    for (Amount* sum : {&window->spent, &window->in_doubt, &window->freed}) *sum = ReadAmount(in);
  }
  if (windows == SpendingWindows{}) in.Fail();  // a second encoding of none
  return windows;
}

void WriteSpendingOrigin(ByteWriter& out, const SpendingOrigin& base) {
  out.I64(base.day_since.value);
  out.I64(base.month_since.value);
  WriteAmount(out, base.posted_before_day);
  WriteAmount(out, base.posted_before_month);
}

SpendingOrigin ReadSpendingOrigin(ByteReader& in) {
  SpendingOrigin base;
  base.day_since = LogTime{in.I64()};
  base.month_since = LogTime{in.I64()};
  base.posted_before_day = ReadAmount(in);
  base.posted_before_month = ReadAmount(in);
  return base;
}

void WriteRefusalFigures(ByteWriter& out, const RefusalFigures& figures) {
  out.I64(figures.at.value);
  out.U8(figures.side.has_value() ? static_cast<uint8_t>(1 + static_cast<int>(*figures.side)) : uint8_t{0});
  out.U8(static_cast<uint8_t>(figures.bound));
  WriteAmount(out, figures.limit);
  WriteAmount(out, figures.left);
  out.I64(figures.resets_at.value);
  WriteDate(out, figures.closed_through);
}

RefusalFigures ReadRefusalFigures(ByteReader& in) {
  RefusalFigures figures;
  figures.at = LogTime{in.I64()};
  const uint8_t side = in.U8();
  const uint8_t bound = in.U8();
  if (figures.at.value <= 0 || side > 2 || bound > static_cast<uint8_t>(Bound::kPeriod)) in.Fail();
  if (!in.ok()) return {};
  if (side != 0) figures.side = static_cast<Side>(side - 1);
  figures.bound = static_cast<Bound>(bound);
  figures.limit = ReadAmount(in);
  figures.left = ReadAmount(in);
  figures.resets_at = LogTime{in.I64()};
  figures.closed_through = ReadDate(in);
  return figures;
}

}  // namespace paxledger
