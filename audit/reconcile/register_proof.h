#pragma once

#include "absl/status/status.h"
#include "audit/reconcile/register.h"

namespace paxledger::audit {

/// Compares the files of the register with each other and with the ledger, by the options in its state. Each failure becomes a line, and
/// the lines of failures that have ended are removed. `ledger_balance` is that at the end of the last day that the register has read.
/// Errors: those of the store
[[nodiscard]] absl::Status ProveRegister(WideAmount ledger_balance, Register& in);

}  // namespace paxledger::audit
