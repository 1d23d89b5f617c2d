#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "absl/functional/function_ref.h"
#include "absl/status/statusor.h"
#include "backup/replay/recorded_change.h"
#include "backup/replay/replayer.h"
#include "ledger/rules.h"

namespace paxledger::backup {

/// Visits the changes of all ledgers that a restore to `after_us` leaves out. Those of one series come in their order. A control comes once, as
/// the difference between its state at that time and its last one. Without a time, it comes once for each state that it has had.
/// Accounts that the chart opened on their first credit have no opening.
/// Errors: kDataLoss  a row is damaged
[[nodiscard]] absl::Status ForEachChange(Replayer& replayed, std::optional<int64_t> after_us,
                                         absl::FunctionRef<void(RecordedChange)> take);

/// Those of them that are wanted, in the order of time.
[[nodiscard]] absl::StatusOr<std::vector<RecordedChange>> ChangesOf(
    Replayer& replayed, std::optional<int64_t> after_us,
    absl::FunctionRef<bool(const RecordedChange&)> is_wanted);

// The fields of the requests that give these settings, as JSON.
std::string LedgerSettingsJson(const LedgerRules& rules);
std::string AccountSettingsJson(const AccountSettings& settings);

}  // namespace paxledger::backup
