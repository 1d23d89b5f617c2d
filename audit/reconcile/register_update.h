#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "audit/reconcile/ledger_lines.h"
#include "audit/reconcile/register.h"
#include "audit/reconcile/register_files.h"
#include "audit/reconcile/settings.h"

namespace paxledger::audit {

struct ReconcileOptions {
  Uint128 tolerance = 0;
  int64_t days_apart = 3;
  int64_t transit_days = 0;
  std::string group_by{};
  std::optional<int64_t> first_day{};  // instead of the statement's
  std::optional<int64_t> last_day{};
  int64_t today = 0;
  uint64_t file = 0;  // a hash of its bytes
  bool is_opposite = false;
  bool is_alone = false;
  bool is_strict = false;
  bool has_file = true;                // false: the open items are only compared again
  std::optional<int64_t> through{};    // the day that a closing balance must reach
  std::optional<uint64_t> replaces{};  // a file that this one corrects
  std::string id{};                    // of the reconciliation
  std::vector<std::string> bank_accounts{};
  AccountNaming naming{};
  StoredRules rules{};
};

/// Adds a statement to the register whose newest worksheet is `newest`, and returns the next worksheet. It stores nothing.
/// `newest` is empty for a new register. If it is of a release without registers, it has its decisions, and the register starts from it.
/// Errors: those of the store and of `AddTransfers`
absl::StatusOr<Worksheet> ReconcileStatement(Worksheet statement, const ReconcileOptions& options,
                                             Worksheet newest, RegisterStore& store,
                                             AccountPostings& postings);

struct ReviewOptions {
  // Instead of those of the newest run:
  std::optional<bool> is_strict{};
  std::optional<int64_t> through{};
};

/// The register as it is now: `newest` with all later decisions, checked again. It reads no transfers, and matches nothing.
/// Errors: those of the store
absl::StatusOr<Worksheet> ReviewRegister(const Worksheet& newest, const ReviewOptions& options,
                                         RegisterStore& store);

}  // namespace paxledger::audit
