#pragma once

#include <optional>
#include <vector>

#include "api/v1/requests/body_fields.h"
#include "api/v1/requests/parse.h"
#include "base/json/json_document.h"

namespace paxledger {

/// Checks the names of the legs, reads their `share` fields into `out->rules`, and gives those legs their amounts. `shares` has an item for
/// each leg, and all other fields of the legs are valid. `shared` has the fields of the transaction.
void ReadShares(const std::vector<std::optional<JsonValue>>& shares, const Transfer& shared,
                ParsedTransaction* out);

}  // namespace paxledger
