#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "audit/reconcile/external_statement.h"
#include "audit/reconcile/reconcile.h"
#include "audit/reconcile/register_state.h"

/// What an account stores about its reconciliation (docs/reference/reconciliation.md#settings). Amounts are minor units.
namespace paxledger::audit {

/// Selects lines or transfers.
struct ItemFilter {
  /// Names and values. The field of a line must contain the value as whole words, and that of a transfer must equal it.
  std::vector<std::pair<std::string, std::string>> fields{};
  Uint128 min = 0;
  Uint128 max = ~Uint128{0};
  std::optional<Flow> flow{};
};

/// The line's field contains the transfer's value as whole words.
struct SameFields {
  std::string line, transfer;
};

/// The most that the bank may keep of one match.
struct FeeLimit {
  static constexpr uint64_t kDenominatorMax = 1'000'000'000;

  std::string account{};
  uint64_t numerator = 0;  // at most the denominator
  uint64_t denominator = 1;
  Uint128 fixed = 0;
  bool is_whole_line = false;  // the line has no other transfer
};

struct MatchingRule {
  std::string name;
  ItemFilter line{}, transfer{};
  std::vector<SameFields> same{};
  std::optional<DayRange> days{};  // the line's day less the transfer's
  std::string group_by{};          // "date", or a field of a transfer
  std::string group_lines_by{};    // "date", or a field of a line
  std::optional<FeeLimit> fee{};
  bool only_proposes = true;
};

struct StoredRules {
  std::vector<MatchingRule> list{};
  uint64_t version = 0;  // of the settings; 0: they are only tried
};

/// The options that a run can also give itself.
struct RunOptions {
  std::optional<bool> is_strict{};
  std::optional<Perspective> perspective{};
  std::optional<uint64_t> days_apart_max{}, transit_days{}, retention_s{};
  std::optional<std::string> tolerance{};  // in major units
  std::optional<std::string> group_by{};

  /// Takes from `other` what it lacks.
  void FillFrom(const RunOptions& other) {
    const auto fill = [&](auto... field) {
      ((this->*field = (this->*field).has_value() ? this->*field : other.*field), ...);
    };
    fill(&RunOptions::is_strict, &RunOptions::perspective, &RunOptions::days_apart_max,
         &RunOptions::transit_days, &RunOptions::retention_s, &RunOptions::tolerance, &RunOptions::group_by);
  }
};

struct ReconciliationSettings {
  RunOptions options{};
  std::vector<std::string> bank_accounts{};
  std::string mapping{};  // the name of a shared or built-in mapping
  StoredRules rules{};
};

}  // namespace paxledger::audit
