#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "audit/reconcile/settings.h"
#include "audit/reconcile/worksheet.h"

namespace paxledger::audit {

/// Groups the lines that are in no group yet, by rules in a fixed order and without a score, so that an auditor can follow (docs/guides/files.md). Only
/// what names each other is matched; what agrees in amounts and days alone is proposed. The result follows from the input alone.
/// Time: O(n log n), and a bounded search for subsets.
/// `tolerance`: by how much the sums of what names each other may differ.
void Match(int64_t days_apart_max, Worksheet* sheet, Uint128 tolerance = 0, const StoredRules& rules = {});

/// The lines of a worksheet, which it borrows, that are in no group.
class OpenLines {
 public:
  enum Side : uint8_t { kOurs, kTheirs };
  using Both = std::array<std::vector<size_t>, 2>;  // by side

  OpenLines(int64_t days_apart_max, Worksheet* sheet, const StoredRules& rules = {});

  const Worksheet& sheet() const { return sheet_; }
  const std::vector<MoneyLine>& lines(Side side) const { return side == kOurs ? sheet_.here : sheet_.there; }
  bool IsOpen(Side side, size_t line) const { return !taken_[side][line]; }
  /// By day.
  std::vector<size_t> Left(Side side) const;
  int64_t days() const { return days_; }
  /// The line's day less the transfer's, if a stored rule limits that.
  std::optional<DayRange> ExpectedDaysOf(size_t ours) const {
    return expected_.empty() ? std::nullopt : expected_[ours];
  }
  /// By their booking or value day, with so many days more. What was left open may come at any time, unless days are expected.
  bool Near(size_t ours, size_t theirs, int64_t more_days = 0) const;
  /// Whether a person has separated two of them.
  bool AreSeparated(const std::array<std::span<const size_t>, 2>& lines) const;
  /// Returns the new group, which the next call can move. nullptr: the lines are separated, and stay open.
  LineGroup* Add(LineGroup::Kind kind, std::string_view rule, Both lines);
  /// Adds an open transfer to the group with this number, and returns the group.
  LineGroup& AddTo(size_t group, size_t ours);

 private:
  int64_t days_;
  Worksheet& sheet_;
  std::array<std::vector<bool>, 2> taken_;
  std::vector<std::optional<DayRange>> expected_;  // by transfer; empty without stored rules
};

/// The last rules of `Match`.
void Propose(OpenLines& open);

/// Without case, blanks and punctuation.
std::string PlainReference(std::string_view reference);
/// With ä as ae. `folded` has no capitals.
std::string WithUmlautsSpelledOut(std::string_view folded);
/// A shorter bank id does not identify a payment by itself.
inline constexpr size_t kBankIdBytesMin = 6;
/// A payout gathers the payments of up to so many days.
inline constexpr int64_t kPayoutDays = 31;

}  // namespace paxledger::audit
