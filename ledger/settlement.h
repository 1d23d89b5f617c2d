#pragma once

#include "base/wide_amount.h"
#include "ledger/transfer.h"

/// The arithmetic of a settlement, and the two forms of its transfer: as requested and as calculated (settlements.md rules 1 and 2).
namespace paxledger {

/// Turns a payment or a hold into the request for a settlement of at most its amount.
void MakeSettlement(SettlementTerms terms, Transfer* transfer);
/// The request behind a settlement in either form.
Transfer AsRequested(Transfer settlement);
/// Gives a settlement, or a view of one, the amount that it pays. A settlement of 0 is never a hold.
void SetSettledAmount(Amount amount, auto* settlement) {
  settlement->amount = amount;
  settlement->kind =
      amount != 0 && settlement->extras->settlement->pending ? TransferKind::kHold : TransferKind::kMove;
}

/// What a settlement needs to know of its account.
struct SettlementBasis {
  SettlementFigures figures;  // without `reserved`
  Amount recent_credits = 0;  // in the window of the reserve
  Amount available = 0;
};
/// Gives a settlement in either form its figures and its amount. The amount is 0 if its cut-off is not later than the last one.
void CalculateSettlement(SettlementBasis basis, Transfer* settlement);

/// For readers in other ledgers, who may not see what the account earned. Leaves other transfers alone.
void HideSettlementFigures(Transfer* transfer);

/// What it would pay if the account had the funds.
Amount PayableAmount(const SettlementFigures& figures, Amount max_amount);
/// What stays due after `paid`, apart from the reserve. It may be negative.
WideAmount CarriedForward(const SettlementFigures& figures, Amount paid);

/// The link of a transfer that follows `followed`; the default if that has nothing to do with a settlement.
Boxed<SettlementLink> LinkAfter(const Transfer& followed, TransferKind kind);

/// Whether both withhold the same, such as 1/10 and 10/100 of the same days.
bool IsSameReserve(const ReserveRule& one, const ReserveRule& other);

}  // namespace paxledger
