#pragma once

#include <optional>
#include <vector>

#include "api/v1/requests/body_fields.h"
#include "api/v1/requests/parse.h"
#include "base/json/json_document.h"

namespace paxledger {

/// Checks the names of the legs, reads their `share` fields into `out->rules`, and gives the legs their amounts and their roles in `customer`. `shares` has an item for
/// each leg, and all other fields of the legs are valid. `shared` has the other fields of the transaction.
void ReadShares(const std::vector<std::optional<JsonValue>>& shares, const std::optional<JsonValue>& customer,
                const Transfer& shared, ParsedTransaction* out);

/// Reads `rate`, `fixed`, `min`, `max` or `round`. Any other name is an unknown field.
void ReadRateField(BodyFields& fields, std::string_view name, JsonValue value, ShareRule* out);

}  // namespace paxledger
