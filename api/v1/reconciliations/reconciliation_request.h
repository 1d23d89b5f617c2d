#pragma once

#include <vector>

#include "api/middleware/authentication/admission.h"
#include "base/json/json_document.h"
#include "services/jobs/reconciliation_job.h"

namespace paxledger {

/// Of no use where `errors` is not empty. The asset is not part of a body.
struct ParsedReconciliation {
  ReconciliationRequest request;
  std::vector<FieldError> errors;
};
ParsedReconciliation ParseReconciliation(JsonValue value);
/// Of the query; takes the body, which is the file.
ParsedReconciliation ParseStatement(Call& call);
std::vector<audit::LineDecision> ParseDecisions(JsonValue value, std::vector<FieldError>* errors);

}  // namespace paxledger
