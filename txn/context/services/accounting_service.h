#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/clock.h"
#include "txn/context/balance_requests.h"
#include "txn/context/ledger_requests.h"
#include "txn/context/requests.h"

namespace paxledger {

/// A ledger's rules, periods, chart and reports. All reads are strong.
/// Errors: kDeadlineExceeded, kUnavailable; kFailedPrecondition  an index is being built, and nothing happened
/// Threads: see LedgerService.
class AccountingService {
 public:
  virtual ~AccountingService() = default;

  /// The rules as they are, or once all shards have the change. After an error a change may be in force: the same again completes it.
  virtual void ChangeRules(RulesRequest request, Deadline deadline, DoneOr<LedgerRules> done) = 0;
  /// After an error nothing happened.
  virtual void ClosePeriod(CloseRequest request, Deadline deadline, DoneOr<CloseResult> done) = 0;
  virtual void ListPeriods(PeriodsRequest request, Deadline deadline, DoneOr<PeriodsPage> done) = 0;
  /// A snapshot of all accounts that were open at `at`, or, without it, at a time that holds all that was acknowledged before the call.
  /// Errors: kInvalidArgument  `at` is in the future, and the ledger has not reached it
  ///         kDeadlineExceeded, kUnavailable
  virtual void ReadTrialBalance(std::string ledger, std::optional<LogTime> at, Deadline deadline,
                                DoneOr<TrialBalance> done) = 0;
  /// Errors: kNotFound  there is no such account
  virtual void ReadDays(DaysRequest request, Deadline deadline, DoneOr<DaysPage> done) = 0;
  /// Errors: kNotFound  there is no such account
  virtual void ReadDayLines(DayLinesRequest request, Deadline deadline, DoneOr<DayLinesPage> done) = 0;
  /// Errors: kNotFound  the ledger has no such version
  virtual void ReadChart(ChartRequest request, Deadline deadline, DoneOr<ChartVersion> done) = 0;
  /// Errors: kInvalidArgument  `at` is in the future
  ///         kAlreadyExists    the calendar is not that of `edition`
  virtual void ReadBalances(BalancesRequest request, Deadline deadline, DoneOr<BalancesPage> done) = 0;
  virtual void ListUncleared(UnclearedRequest request, Deadline deadline, DoneOr<UnclearedPage> done) = 0;
};

}  // namespace paxledger
