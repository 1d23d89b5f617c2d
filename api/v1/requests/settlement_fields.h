#pragma once

#include <string_view>

#include "api/v1/requests/body_fields.h"
#include "ledger/transfer.h"

/// The fields of a transfer with `amount_mode: settle`.
namespace paxledger {

/// False: `name` is not a field of settlements.
bool ReadSettlementField(BodyFields& fields, std::string_view name, JsonValue value, Transfer* out);

/// Checks that a transfer has those fields only if it is a settlement, and that a settlement has no field that it cannot use.
void CheckSettlementFields(BodyFields& fields, const Transfer& transfer);

}  // namespace paxledger
