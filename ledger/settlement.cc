#include "ledger/settlement.h"

#include <algorithm>
#include <utility>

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
  SetSettledAmount(settlement.extras->settlement->max_amount, &settlement);
  return settlement;
}

void CalculateSettlement(SettlementBasis basis, Transfer* settlement) {
  SettlementTerms& terms = settlement->extras.Edit().settlement.Edit();
  SettlementFigures& figures = terms.figures.emplace(std::move(basis.figures));
  if (terms.until <= figures.after) return SetSettledAmount(0, settlement);
  if (terms.reserve.any())
    figures.reserved = Clamped(Due(figures), PartOf(basis.recent_credits, terms.reserve));
  const Amount payable = std::min(PayableAmount(figures, terms.max_amount), basis.available);
  SetSettledAmount(terms.recorded_amount.value_or(payable), settlement);
}

void HideSettlementFigures(Transfer* transfer) {
  if (transfer->amount_mode == AmountMode::kSettle) transfer->extras.Edit().settlement.Edit().figures.reset();
}

Amount PayableAmount(const SettlementFigures& figures, Amount max_amount) {
  return Clamped(CarriedForward(figures, 0), max_amount);
}

WideAmount CarriedForward(const SettlementFigures& figures, Amount paid) {
  return Due(figures) - figures.reserved - paid;
}

Boxed<SettlementLink> LinkAfter(const Transfer& followed, TransferKind kind) {
  Boxed<SettlementLink> link = followed.amount_mode == AmountMode::kSettle
                                   ? Boxed(SettlementLink{followed.id, Side::kDebit})
                                   : followed.extras->of_settlement;
  if (link.any() && kind == TransferKind::kReverse)
    link.Edit().side = link->side == Side::kDebit ? Side::kCredit : Side::kDebit;
  return link;
}

bool IsSameReserve(const ReserveRule& one, const ReserveRule& other) {
  return one.window_us == other.window_us &&
         Amount{one.numerator} * other.denominator == Amount{other.numerator} * one.denominator;
}

}  // namespace paxledger
