#pragma once

#include "base/json/json_fields.h"
#include "ledger/transfer.h"

/// Settlements under their names in the API, for responses, the warehouse and `backup resend`.
namespace paxledger {

/// Adds `until`, and `reserve` and `recorded_amount` if it has them.
void AddSettlementTerms(JsonFields& to, const SettlementTerms& terms);
/// Adds the object `settlement`, if the transfer has figures.
void AddSettlementFigures(JsonFields& to, const Transfer& settlement);

}  // namespace paxledger
