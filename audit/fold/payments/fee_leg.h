#pragma once

#include <utility>

#include "audit/fold/journal_format.h"

namespace paxledger::audit {

/// Appends the leg of a settlement's fee, if it has one. The journal has only the payout, whose figures imply this leg.
inline void AddFeeLeg(Body* body) {
  BodyTransfer& payout = body->transfers.back();
  if (payout.settlement->figures.fee == 0) return;
  payout.as_one = payout.kind == TransferKind::kHold;
  BodyTransfer fee = payout;
  fee.credit_ledger = body->ledger;
  fee.credit_account = payout.settlement->fee_account;
  fee.amount = payout.settlement->figures.fee;
  fee.name = "fee";
  fee.subject = {};
  fee.condition_accounts.clear();
  fee.settlement = {};
  fee.of_settlement = body->id;
  body->transfers.push_back(std::move(fee));
}

}  // namespace paxledger::audit
