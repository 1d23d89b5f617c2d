#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "audit/reconcile/register_claims.h"
#include "base/wide_amount.h"

namespace paxledger::audit {

// Amounts here are signed: credits of the account less its debits.

struct DayRange {
  int64_t first = INT32_MAX;
  int64_t last = INT32_MIN;

  bool empty() const { return first > last; }
  bool Has(int64_t day) const { return first <= day && day <= last; }
  bool Overlaps(const DayRange& other) const { return first <= other.last && other.first <= last; }
  void Add(int64_t day) {
    first = std::min(first, day);
    last = std::max(last, day);
  }
  void Add(const DayRange& other) {
    if (!other.empty()) *this = {std::min(first, other.first), std::max(last, other.last)};
  }
};

/// A file that a register has taken.
struct RegisteredStatement {
  WideAmount opening{};
  WideAmount closing{};
  uint64_t file = 0;  // a hash of its bytes
  DayRange period{};  // in which transfers are due
  DayRange days{};    // between its balances
  bool has_balances = false;
};

/// By how much the ledger's side of settled groups exceeds the bank's.
struct SettledTotals {
  WideAmount explained{};
  WideAmount tolerated{};
  WideAmount timing{};  // what takes their lines after the day of the proof out again
};

/// How far a register has read the account.
struct LedgerPosition {
  DayRange days{};  // whose transfers it has
  int64_t read_at_us = 0;
  int64_t resume_at_us = 0;          // the first transfer of a later day, or else the next to come
  int64_t earliest_day = INT32_MAX;  // of all transfers
  int64_t opened_at_us = 0;          // of the account
  std::string reading{};             // AccountPostings::DescribeReading
};

/// The state of an account's register after one statement, apart from its lines (ADR 0056).
struct RegisterState {
  SettledTotals elsewhere{};  // of the groups that this worksheet does not have
  // The balances at the end of `proof_day`, if any statement has one.
  WideAmount bank_balance{};
  WideAmount ledger_balance{};
  WideAmount brought_forward{};  // what the bank had before the account's first transfer
  int64_t proof_day = 0;
  std::vector<RegisteredStatement> statements{};
  std::vector<std::pair<int64_t, WideAmount>> bank_days{};  // the sum of each day's bank lines
  LedgerPosition ledger{};
  uint64_t file = 0;            // of this worksheet
  uint64_t first_entry = 0;     // earlier worksheets of the account are not part of the register
  uint64_t decisions_seen = 0;  // the number of the last decision that is applied
  int64_t until_day = 0;        // the end of the latest statement
  int64_t transit_days = 0;
  bool exists = false;  // false: the worksheet is of a release without registers
  bool is_alone = false;
  bool is_opposite = false;
  bool has_balances = false;
  RegisterClaims claims{};
};

}  // namespace paxledger::audit
