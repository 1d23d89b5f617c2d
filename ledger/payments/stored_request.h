#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/json/json_fields.h"
#include "ledger/payments/requests.h"

/// The only code that writes or reads `Derivation::request`, apart from the auditor's own. The text is the API request's body without its id.
/// Requests that mean the same have the same text. Digests cover it, so the text of an existing request must never change.
namespace paxledger {

std::string RequestText(const SourcedRequest& request);
std::string RequestText(const FollowUpRequest& request);

/// The request that created an order. Its ledgers are named as clients call them, and it has no ids. nullopt: `derived` is of another request.
std::optional<SourcedRequest> ReadOrderRequest(const Derivation& derived);
/// The request that acted on `derived.order`, without its ledger and id. nullopt: `derived` is of another request.
std::optional<FollowUpRequest> ReadFollowUpRequest(const Derivation& derived);

/// The references of the legs that have a name or a share rule, and so can be 0. It is quick if no leg has a reference.
std::vector<std::string> ReferencesOfComputedLegs(const Derivation& derived);

/// Adds the fields of the stored request, as they are.
void AddStoredFields(JsonFields& to, const Derivation& derived);
/// The names of the top-level fields in which two stored requests differ, sorted.
std::vector<std::string> DifferingFields(const Derivation& one, const Derivation& other);

}  // namespace paxledger
