#pragma once

#include <string>

#include "base/text/arguments.h"
#include "ops/ledgerctl/cli/connection.h"

namespace paxledger {

inline constexpr Flag kOnlyLedgerFlag{"only-ledger", "", "",
                                      "a report of the ledger that --ledger names, not of the whole cluster"};

/// The path of the audit reports of the cluster, or of one ledger.
inline std::string AuditReportsPath(const Arguments& arguments) {
  return (arguments.Given(kOnlyLedgerFlag.name) ? LedgerPath(arguments) : "/v1") + "/audit/reports";
}

}  // namespace paxledger
