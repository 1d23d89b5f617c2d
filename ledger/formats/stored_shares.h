#pragma once

#include <string>
#include <vector>

#include "base/json/json_document.h"
#include "ledger/share_deductions.h"
#include "ledger/share_rules.h"
#include "ledger/transfer.h"

/// Share rules in the request that an order stores (Derivation::request).
namespace paxledger {

/// Appends the value of `share`. Rules that mean the same have the same text. `legs` are those of the request.
void AppendShareRule(const ShareRule& rule, const std::vector<Transfer>& legs, std::string* out);

/// The rules of a stored request's `transfers`. A rule that names no earlier leg is left out.
ShareRules ReadShareRules(const std::vector<JsonValue>& legs);
std::vector<LegAccounts> ReadLegAccounts(const std::vector<JsonValue>& legs);

}  // namespace paxledger
