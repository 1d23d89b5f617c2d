#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "tests/sim/history.h"
#include "tests/sim/journal_fold.h"
#include "tests/sim/sim_cluster.h"
#include "txn/context/ledger_requests.h"

namespace paxledger::sim {

/// What clients were told of days and periods, and what they found.
struct DaysHeard {
  template <class Request, class Answer>
  struct Told {
    Request request;
    Answer answer;
    int64_t began_us = 0;
  };
  struct Found {
    SearchRequest request;
    std::vector<std::string> transfers;  // of all pages
    bool at_rest = false;                // no money moved from then on
  };
  std::vector<Told<DaysRequest, DaysPage>> sums;
  std::vector<Told<DayLinesRequest, DayLinesPage>> statements;
  std::vector<Told<CloseRequest, CloseResult>> closings;
  std::vector<Found> searches;
  /// The ids that had been refused when the rest began. A try of a plan that was under way when the plan ended may be refused later.
  std::set<std::string> refused_by_rest;
};

/// Holds it against the checker's own books, when nothing is in doubt any more. Returns what is wrong, or nothing:
///   - sums and statements by date are those of all that was committed up to their cut, which holds what was acknowledged before; a
///     final one never changes; a trial balance balances
///   - every closer heard the period that the journal has, and its report is that of all that was ever committed
///   - a search finds only what fits, each once; at rest, all that a scan finds
///   - each plan stands in the books as it ended, and one that lapsed was told once
std::string CheckDays(SimCluster& cluster, const JournalFold& fold, const History& history,
                      const DaysHeard& heard);

/// No plan that is due before `time` is open, neither in the checker's books nor in those of a replica.
bool PlansEnded(SimCluster& cluster, const JournalFold& fold, LogTime time);

}  // namespace paxledger::sim
