#pragma once

#include <string>
#include <string_view>
#include <utility>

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

inline constexpr std::string_view kFeeLegName = "fee";

/// Appends the leg that the figures of a settlement imply to `transfers`, which has only that settlement. They can be views.
void AppendFeeLeg(std::string_view settlement_id, auto* transfers) {
  const SettlementTerms& terms = *transfers->front().extras->settlement;
  const Amount amount = terms.figures.has_value() ? terms.figures->fee : 0;
  if (amount == 0) return;
  if (terms.pending) transfers->front().extras.Edit().as_one = true;
  auto fee = transfers->front();
  TransferExtras& extras = fee.extras.Edit();
  extras.settlement = {};
  extras.personal = {};
  extras.name = kFeeLegName;
  extras.of_settlement = Boxed(SettlementLink{std::string(settlement_id), Side::kDebit});
  fee.credit_ledger = {};
  fee.amount = amount;
  fee.amount_mode = AmountMode::kExact;
  fee.conditions.clear();
  transfers->push_back(std::move(fee));
  transfers->back().credit_account = transfers->front().extras->settlement->fee.credit_account;
}

/// Gives a settlement in either form these terms, which have figures, and makes its transfers those that pay `amount` and the fee.
void SetSettled(Boxed<SettlementTerms> terms, Amount amount, Transaction* settlement);

/// What a settlement needs to know of its account.
struct SettlementBasis {
  SettlementFigures figures;  // without `reserved`
  Amount recent_credits = 0;  // in the window of the reserve
  Amount available = 0;
  Amount recent_debits = 0;
};
/// Gives a settlement in either form its figures and its amount. The amount is 0 if its cut-off is not later than the last one.
void CalculateSettlement(SettlementBasis basis, Transaction* settlement);

struct Payout {
  Amount amount = 0;
  Amount fee = 0;
  friend bool operator==(const Payout&, const Payout&) = default;
};
/// What a settlement pays if it can take `gross` from its account.
Payout PayoutOf(const SettlementTerms& terms, Amount gross);

/// For readers in other ledgers, who may not see what the account earned. Leaves other transfers alone.
void HideSettlementFigures(Transfer* transfer);

/// What it would pay, with its fee, if the account had the funds.
Amount PayableAmount(const SettlementFigures& figures, Amount max_amount);
/// What stays due after `paid` and the fee, apart from the reserve. It may be negative.
WideAmount CarriedForward(const SettlementFigures& figures, Amount paid);

/// The link of a transfer that follows `followed`; the default if that has nothing to do with a settlement.
Boxed<SettlementLink> LinkAfter(const Transfer& followed, TransferKind kind);

/// Whether both withhold the same, such as 1/10 and 10/100 of the same days.
bool IsSameReserve(const ReserveRule& one, const ReserveRule& other);

}  // namespace paxledger
