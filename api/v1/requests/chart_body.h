#pragma once

#include <string_view>
#include <vector>

#include "api/http/wire/problem.h"
#include "base/json/json_document.h"
#include "ledger/chart.h"

namespace paxledger {

inline constexpr std::string_view kNotAPattern =
    "must be a pattern such as user:*:cash, of up to 128 characters. Between colons it has an id's "
    "characters, a single *, or ** at the end";

/// The body of `PUT …/chart`. A chart that was read can be sent back. After an error the result is empty.
Chart ParseChart(JsonValue value, std::string_view ledger, std::vector<FieldError>* errors);

}  // namespace paxledger
