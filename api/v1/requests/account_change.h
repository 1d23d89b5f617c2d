#pragma once

#include <optional>
#include <string>
#include <vector>

#include "api/http/wire/problem.h"
#include "api/v1/requests/extras_fields.h"
#include "base/json/json_document.h"
#include "ledger/account.h"

namespace paxledger {

/// What a PATCH wishes of an account; what it does not name stays.
struct AccountChange {
  std::optional<LimitRule> limit;
  std::optional<Amount> overdraft;
  std::optional<Frozen> frozen;
  std::optional<bool> closed;
  std::string metadata;  // a merge patch (RFC 7396): an object, or null for all of it; empty: none
  ExtrasChange extras{};
  bool force = false;  // the account may already be beyond the new limit
};

/// Of no use where `errors` is not empty.
struct ParsedAccountChange {
  AccountChange change;
  std::vector<FieldError> errors;
};
ParsedAccountChange ParseAccountChange(JsonValue value);

/// The settings once they are changed; `errors`: what does not go together with those that stay.
struct ChangedSettings {
  AccountSettings settings;
  std::vector<FieldError> errors;
};
ChangedSettings ChangeSettings(AccountSettings settings, const AccountChange& change);

}  // namespace paxledger
