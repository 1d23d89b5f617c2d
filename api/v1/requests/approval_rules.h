#pragma once

#include <string>
#include <vector>

#include "api/http/wire/problem.h"
#include "base/json/json_document.h"
#include "services/approvals/four_eyes.h"

namespace paxledger {

/// A request's body; of no use where something was added to `errors`.
FourEyes ParseFourEyes(JsonValue value, std::string ledger, std::vector<FieldError>* errors);

}  // namespace paxledger
