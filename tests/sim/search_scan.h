#pragma once

#include <string>

#include "tests/sim/days_checker.h"
#include "tests/sim/journal_fold.h"

namespace paxledger::sim {

/// What a search found, against a scan of the checker's own books. Returns what is wrong, or nothing.
std::string CheckSearch(const JournalFold& fold, const DaysHeard::Found& found,
                        const std::set<std::string>& refused_by_rest);

}  // namespace paxledger::sim
