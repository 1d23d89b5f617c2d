#include "ledger/formats/settlement_encoding.h"

#include "ledger/calendar.h"
#include "ledger/limits.h"
#include "ledger/settlement.h"

namespace paxledger {
namespace {

LogTime ReadCutOff(ByteReader& in) {
  constexpr uint64_t kEndOfYear9999Us = 253'402'300'799'000'000;
  const uint64_t us = in.Varint();
  if (us == 0 || us > kEndOfYear9999Us) in.Fail();
  return LogTime{in.ok() ? static_cast<int64_t>(us) : 0};
}

bool ReadFlag(ByteReader& in) {
  const uint8_t flag = in.U8();
  if (flag > 1) in.Fail();
  return flag == 1;
}

}  // namespace

void WriteSettlementTerms(ByteWriter& out, const SettlementTerms& terms) {
  out.Varint(static_cast<uint64_t>(terms.until.value));
  out.Varint(terms.reserve.denominator);
  if (!terms.reserve.any()) return;
  out.Varint(terms.reserve.numerator);
  out.Varint(static_cast<uint64_t>(terms.reserve.window_us));
}

SettlementTerms ReadSettlementTerms(ByteReader& in) {
  SettlementTerms terms;
  terms.until = ReadCutOff(in);
  ReserveRule& reserve = terms.reserve;
  reserve.denominator = in.Varint();
  if (!reserve.any()) return terms;
  reserve.numerator = in.Varint();
  const uint64_t window_us = in.Varint();
  if (reserve.numerator > reserve.denominator || window_us == 0 ||
      window_us > limits::kReserveDaysMax * static_cast<uint64_t>(kDayUs))
    in.Fail();
  if (in.ok()) reserve.window_us = static_cast<int64_t>(window_us);
  return terms;
}

void WritePayoutRules(ByteWriter& out, const SettlementTerms& terms) {
  out.U8(terms.reserve.of_net ? 1 : 0);
  WriteAmount(out, terms.min_amount);
  out.U8(terms.fee.any() ? 1 : 0);
  if (!terms.fee.any()) return;
  const ShareRule& rule = terms.fee.rule;
  out.Bytes(terms.fee.credit_account);
  for (const Amount amount : {rule.rate.numerator, rule.rate.denominator, rule.fixed, rule.min, rule.max})
    WriteAmount(out, amount);
  out.U8(static_cast<uint8_t>(rule.rounding));
}

void ReadPayoutRules(ByteReader& in, SettlementTerms* terms) {
  terms->reserve.of_net = ReadFlag(in);
  terms->min_amount = ReadAmount(in);
  if (ReadFlag(in)) {
    ShareRule& rule = terms->fee.rule;
    terms->fee.credit_account = ReadId(in);
    for (Amount* amount : {&rule.rate.numerator, &rule.rate.denominator, &rule.fixed, &rule.min, &rule.max}) {
      *amount = ReadAmount(in);
      if (*amount > kTransferAmountMax) in.Fail();
    }
    const uint8_t rounding = in.U8();
    if (rule.rate.denominator == 0 || rule.rate.numerator > rule.rate.denominator || rule.min > rule.max ||
        rounding > static_cast<uint8_t>(Rounding::kUp))
      return in.Fail();
    rule.rounding = static_cast<Rounding>(rounding);
  }
  if (!terms->has_payout_rules() || (terms->reserve.of_net && !terms->reserve.any())) in.Fail();
}

void WriteSettlementResult(ByteWriter& out, const Transfer& settlement) {
  const SettlementTerms& terms = *settlement.extras->settlement;
  WriteAmount(out, settlement.amount);
  out.U8(terms.recorded_amount.has_value() ? 1 : 0);
  if (terms.recorded_amount.has_value()) WriteAmount(out, *terms.recorded_amount);
  const SettlementFigures figures = terms.figures.value_or(SettlementFigures{});
  WriteSettlementFigures(out, figures);
  if (!terms.fee.any()) return;
  WriteAmount(out, figures.fee);
  if (terms.recorded_amount.has_value()) WriteAmount(out, terms.recorded_fee);
}

void ReadSettlementResult(ByteReader& in, TransferView* settlement) {
  TransferExtras& extras = settlement->extras.Edit();
  if (settlement->kind > TransferKind::kHold || settlement->amount_mode != AmountMode::kExact ||
      settlement->timeout_us != 0 || extras.force || extras.as_one || !extras.payment.empty() ||
      !extras.plan.empty() || extras.customer != CustomerRole::kUndeclared)
    in.Fail();
  settlement->amount_mode = AmountMode::kSettle;
  SettlementTerms& terms = extras.settlement.Edit();
  terms.max_amount = settlement->amount;
  terms.pending = settlement->kind == TransferKind::kHold;
  SetSettledAmount(ReadAmount(in), settlement);
  if (ReadFlag(in)) terms.recorded_amount = ReadAmount(in);
  if (settlement->amount > terms.max_amount || terms.recorded_amount.value_or(0) > terms.max_amount)
    in.Fail();
  SettlementFigures& figures = terms.figures.emplace(ReadSettlementFigures(in));
  if (!terms.fee.any()) return;
  figures.fee = ReadAmount(in);
  if (terms.recorded_amount.has_value()) terms.recorded_fee = ReadAmount(in);
  const auto fits = [&terms](Amount amount, Amount fee) {
    return fee == 0 || (amount != 0 && fee <= terms.max_amount - amount);
  };
  if (!fits(settlement->amount, figures.fee) || !fits(terms.recorded_amount.value_or(0), terms.recorded_fee))
    in.Fail();
}

void WriteSettlementLink(ByteWriter& out, const SettlementLink& link) {
  out.Bytes(link.id);
  out.U8(static_cast<uint8_t>(link.side));
}

SettlementLink ReadSettlementLink(ByteReader& in) {
  SettlementLink link;
  link.id = ReadTransactionId(in);
  link.side = ReadFlag(in) ? Side::kCredit : Side::kDebit;
  return link;
}

void WriteSettlementFigures(ByteWriter& out, const SettlementFigures& figures) {
  out.U8(figures.previous.empty() ? 0 : 1);
  if (!figures.previous.empty()) {
    out.Bytes(figures.previous);
    out.Varint(static_cast<uint64_t>(figures.after.value));
  }
  // Its size fits 128 bits, since it is a difference of an account's totals.
  const bool is_negative = figures.brought_forward.is_negative();
  out.U8(is_negative ? 1 : 0);
  WriteAmount(out, (is_negative ? WideAmount{} - figures.brought_forward : figures.brought_forward).low);
  for (const Amount amount : {figures.credits, figures.debits, figures.reserved}) WriteAmount(out, amount);
  WriteFailedSettlements(out, figures.failed);
}

SettlementFigures ReadSettlementFigures(ByteReader& in) {
  SettlementFigures figures;
  if (ReadFlag(in)) {
    figures.previous = ReadTransactionId(in);
    figures.after = ReadCutOff(in);
  }
  const bool is_negative = ReadFlag(in);
  const WideAmount size = ReadAmount(in);
  if (is_negative && size == WideAmount{}) in.Fail();  // a second encoding of 0
  figures.brought_forward = is_negative ? WideAmount{} - size : size;
  for (Amount* amount : {&figures.credits, &figures.debits, &figures.reserved}) *amount = ReadAmount(in);
  figures.failed = ReadFailedSettlements(in);
  return figures;
}

void WriteFailedSettlements(ByteWriter& out, const std::vector<FailedSettlement>& failed) {
  out.Varint(failed.size());
  for (const FailedSettlement& one : failed) {
    out.Bytes(one.id);
    WriteAmount(out, one.amount);
  }
}

std::vector<FailedSettlement> ReadFailedSettlements(ByteReader& in) {
  std::vector<FailedSettlement> failed;
  const uint64_t count = in.Varint();
  if (count > limits::kFailedSettlementsMax) in.Fail();
  while (failed.size() < count && in.ok()) {
    FailedSettlement& one = failed.emplace_back();
    one.id = ReadTransactionId(in);
    one.amount = ReadAmount(in);
  }
  return failed;
}

}  // namespace paxledger
