#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "absl/container/flat_hash_set.h"
#include "absl/functional/function_ref.h"
#include "absl/status/statusor.h"
#include "audit/reconcile/statement_gaps.h"
#include "audit/reconcile/worksheet.h"

namespace paxledger::audit {

/// Where the register of one account is stored. It is a list of worksheets. The newest has all open items, and the state of any other line
/// is in the newest worksheet that has the line (ADR 0056).
class RegisterStore {
 public:
  virtual ~RegisterStore() = default;
  /// The worksheets from the number `first_entry` on whose `SettledDays` overlap `days`, newest first, but without the newest of all.
  virtual absl::Status ForEachEarlier(uint64_t first_entry, DayRange days,
                                      absl::FunctionRef<void(const Worksheet&)> visit) = 0;

  struct Decisions {
    std::vector<LineDecision> list;  // oldest first
    DayRange undone{};               // the days of the lines that they reopen or withdraw
    uint64_t newest = 0;             // no decision of the account has a higher number
  };
  /// Those with a number above `after` that concern `days`.
  virtual absl::StatusOr<Decisions> ReadDecisions(uint64_t after, DayRange days) = 0;
};

inline constexpr DayRange kAllDays{INT32_MIN, INT32_MAX};

DayRange SettledDays(const Worksheet& sheet);
/// Gives each decided group its author and reason, which a worksheet does not store.
void AddReasons(const std::vector<LineDecision>& decisions, Worksheet* sheet);

/// The part of a register that is in memory: all open items, and the settled groups of some days.
class Register {
 public:
  /// `newest`: without later decisions. It is empty for a new register.
  Register(RegisterStore& store, const Worksheet& newest);

  /// Applies the decisions since the newest worksheet.
  [[nodiscard]] absl::Status CatchUp();
  /// Applies those again that name a line which the checks have made since.
  void CatchUpWithChecks();
  /// Adds the settled groups that have a line on these days.
  [[nodiscard]] absl::Status Load(DayRange days);

  Worksheet& sheet() { return sheet_; }
  /// By chain.
  const std::map<uint64_t, BankDays>& bank_days() const { return bank_days_; }
  void AddBankLine(MoneyLine line);
  /// Takes bank lines out. What was in a group with one of them is open again.
  void Remove(absl::FunctionRef<bool(const MoneyLine&)> is_removed);

  /// Makes the worksheet that is stored: `statement` with the open items and with the groups that are not stored yet. Each line of
  /// `statement` has the id of one here.
  Worksheet MakeEntry(Worksheet statement);
  /// Makes the worksheet that shows the register as it is now. Lines keep the names that they have in `newest`.
  Worksheet MakeView(const Worksheet& newest) &&;

 private:
  /// Returns the new numbers.
  LineGroup Copy(const Worksheet& from, LineGroup lines);
  std::string IdentityOf(const LineGroup& group) const;
  void Withdraw(const LineDecision& decision);
  void AddRemovedLines(Worksheet* to) const;

  RegisterStore& store_;
  Worksheet sheet_;
  std::map<uint64_t, BankDays> bank_days_;
  std::vector<DayRange> loaded_;
  absl::flat_hash_set<std::string> seen_;    // lines whose newest state is known
  absl::flat_hash_set<std::string> stored_;  // groups that an earlier worksheet has
  std::vector<MoneyLine> removed_;
  std::vector<LineDecision> not_applied_;
};

}  // namespace paxledger::audit
