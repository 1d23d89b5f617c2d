#pragma once

#include <string>
#include <vector>

#include "api/http/wire/problem.h"
#include "audit/reconcile/settings.h"
#include "base/json/json_document.h"

namespace paxledger {

struct ParsedSettings {
  audit::ReconciliationSettings settings;
  std::string json;  // canonical, and without the fields that only a response has
};
/// Of no use if it adds to `errors`.
ParsedSettings ParseReconciliationSettings(JsonValue value, std::vector<FieldError>* errors);

}  // namespace paxledger
