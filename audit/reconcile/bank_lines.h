#pragma once

#include "absl/status/statusor.h"
#include "audit/reconcile/register.h"

namespace paxledger::audit {

struct NewFile {
  RegisteredStatement summary;
  FileRecord record;
};

/// Gives the register a file, and those of its lines that the register lacks. Each line of `statement` gets the id that it has in the
/// register. It replaces an earlier reading of the same file, and a statement with the same days and balances. Lines that no file has any
/// more are dropped, also those of files that ended before this call.
/// Returns the ids of the new lines.
absl::StatusOr<absl::flat_hash_set<std::string>> AddBankLines(NewFile file, Worksheet* statement,
                                                              Register& into);

}  // namespace paxledger::audit
