#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "tests/sim/business_days.h"
#include "tests/sim/carried.h"
#include "tests/sim/settings_fold.h"

namespace paxledger::sim {

/// What happened on the side of one account that lowers its balance (corrections.md rules 10 to 12). Moves and new holds count in
/// the day and the month of their vote; what a hold gives up is taken off there, and nowhere else.
class SpendingFold {
 public:
  void Add(const Carried& carried);

  /// When nothing is in doubt. Returns which transaction went beyond a limit, or nothing.
  std::string CheckEnd(const SettingsFold& settings, const BusinessDays& days) const;
  /// What had been spent for good since `begin`, before the command at `position`.
  Amount Spent(LogTime begin, int64_t position) const;
  /// The most that may count instead where the account got its limits after `begin`: all postings since, and all holds.
  Amount SpentInFirstWindow(LogTime begin, int64_t position) const;

 private:
  struct Line {
    Carried carried;
    Amount spent = 0;
    Amount freed = 0;
    LogTime counts_at;
  };
  /// With all that was in doubt at the vote and committed later, and with what was voted on.
  Amount SpentWith(LogTime begin, int64_t voted) const;

  std::vector<Line> lines_;
};

}  // namespace paxledger::sim
