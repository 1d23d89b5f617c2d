#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "api/middleware/authentication/admission.h"
#include "base/json/json_document.h"
#include "services/jobs/reconciliation_job.h"

namespace paxledger {

/// Of no use where `errors` is not empty. The asset is not part of a body.
struct ParsedReconciliation {
  ReconciliationRequest request;
  std::vector<FieldError> errors;
  bool uses_settings = false;
  bool uses_stored_mapping = true;
  std::string tried_settings{};  // JSON that a dry run uses instead of the stored settings
};
ParsedReconciliation ParseReconciliation(JsonValue value);
/// Of the query; takes the body, which is the file. The route of an account has none.
ParsedReconciliation ParseStatement(Call& call);
/// Gives the request the options that it lacks from the settings `json`, and their rules.
void UseSettings(std::string_view json, uint64_t version, ParsedReconciliation* parsed);
/// nullopt: it is not given, or `errors` says what is wrong with it.
std::optional<int64_t> ReadDayParameter(const Call& call, std::string_view name,
                                        std::vector<FieldError>* errors);
std::vector<audit::LineDecision> ParseDecisions(JsonValue value, std::vector<FieldError>* errors);

}  // namespace paxledger
