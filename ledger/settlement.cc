#include "ledger/settlement.h"

#include <algorithm>
#include <utility>

#include "ledger/encoding.h"

namespace paxledger {
namespace {

WideAmount Due(const SettlementFigures& figures) {
  return figures.brought_forward + figures.credits - figures.debits;
}

Amount Clamped(const WideAmount& amount, Amount max) {
  return amount.is_negative() ? 0 : std::min(amount, WideAmount(max)).low;
}

/// Rounds down. No product overflows, because the rate is at most 1 and its parts have 64 bits.
Amount PartOf(Amount credits, const ReserveRule& rate) {
  return credits / rate.denominator * rate.numerator +
         credits % rate.denominator * rate.numerator / rate.denominator;
}

}  // namespace

void MakeSettlement(SettlementTerms terms, Transfer* transfer) {
  terms.max_amount = transfer->amount;
  terms.pending = transfer->kind == TransferKind::kHold;
  transfer->amount_mode = AmountMode::kSettle;
  transfer->extras.Edit().settlement = Boxed(std::move(terms));
}

Transfer AsRequested(Transfer settlement) {
  HideSettlementFigures(&settlement);
  settlement.id.resize(TransactionPart(settlement.id).size());
  settlement.extras.Edit().as_one = false;
  SetSettledAmount(settlement.extras->settlement->max_amount, &settlement);
  return settlement;
}

void SetSettled(Boxed<SettlementTerms> terms, Amount amount, Transaction* settlement) {
  std::vector<Transfer>& transfers = settlement->transfers;
  transfers.resize(1);
  transfers.front() = AsRequested(std::move(transfers.front()));
  transfers.front().extras.Edit().settlement = std::move(terms);
  SetSettledAmount(amount, &transfers.front());
  AppendFeeLeg(settlement->id, &transfers);
  for (size_t i = 0; transfers.size() > 1 && i < transfers.size(); ++i)
    transfers[i].id = DerivedTransferId(settlement->id, i, transfers.size());
}

Payout PayoutOf(const SettlementTerms& terms, Amount gross) {
  if (terms.recorded_amount.has_value()) return {*terms.recorded_amount, terms.recorded_fee};
  const Amount fee = terms.fee.any() ? ShareOf(gross, terms.fee.rule, terms.fee.rule.rounding) : 0;
  return fee < gross && gross - fee >= terms.min_amount ? Payout{gross - fee, fee} : Payout{};
}

void CalculateSettlement(SettlementBasis basis, Transaction* settlement) {
  SettlementTerms terms = *settlement->transfers.front().extras->settlement;
  SettlementFigures& figures = terms.figures.emplace(std::move(basis.figures));
  Payout payout;
  if (terms.until > figures.after) {
    const Amount debits = terms.reserve.of_net ? std::min(basis.recent_debits, basis.recent_credits) : 0;
    if (terms.reserve.any())
      figures.reserved = Clamped(Due(figures), PartOf(basis.recent_credits - debits, terms.reserve));
    payout = PayoutOf(terms, std::min(PayableAmount(figures, terms.max_amount), basis.available));
  }
  figures.fee = payout.fee;
  SetSettled(Boxed(std::move(terms)), payout.amount, settlement);
}

void HideSettlementFigures(Transfer* transfer) {
  if (transfer->amount_mode == AmountMode::kSettle) transfer->extras.Edit().settlement.Edit().figures.reset();
}

Amount PayableAmount(const SettlementFigures& figures, Amount max_amount) {
  return Clamped(Due(figures) - figures.reserved, max_amount);
}

WideAmount CarriedForward(const SettlementFigures& figures, Amount paid) {
  return Due(figures) - figures.reserved - paid - figures.fee;
}

Boxed<SettlementLink> LinkAfter(const Transfer& followed, TransferKind kind) {
  Boxed<SettlementLink> link =
      followed.amount_mode == AmountMode::kSettle
          ? Boxed(SettlementLink{std::string(TransactionPart(followed.id)), Side::kDebit})
          : followed.extras->of_settlement;
  if (link.any() && kind == TransferKind::kReverse)
    link.Edit().side = link->side == Side::kDebit ? Side::kCredit : Side::kDebit;
  return link;
}

bool IsSameReserve(const ReserveRule& one, const ReserveRule& other) {
  return one.window_us == other.window_us && one.of_net == other.of_net &&
         Amount{one.numerator} * other.denominator == Amount{other.numerator} * one.denominator;
}

}  // namespace paxledger
