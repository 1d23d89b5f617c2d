#pragma once

#include "absl/status/statusor.h"
#include "audit/reconcile/register.h"

namespace paxledger::audit {

/// Gives the register a statement, and those of its lines that the register lacks. Each line of `statement` gets the id that it has in the
/// register. An earlier reading of the same file, or of a statement with the same days and balances, is replaced.
/// Returns the ids of the new lines.
absl::StatusOr<absl::flat_hash_set<std::string>> AddBankLines(const RegisteredStatement& summary,
                                                              Worksheet* statement, Register& into);

}  // namespace paxledger::audit
