#pragma once

#include <string_view>

#include "absl/status/status.h"
#include "backup/replay/replayer.h"
#include "backup/resend/recorded_amounts.h"

namespace paxledger::backup {

/// Fills in `original`, `legs` and `terms` from the earlier transactions that `recorded` acts on.
/// Errors: those of `FindCommitted`
[[nodiscard]] absl::Status AddContext(Replayer& replayed, const std::string& stored_ledger,
                                      RecordedTransaction* recorded);

}  // namespace paxledger::backup
