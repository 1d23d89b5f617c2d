#pragma once

#include <span>
#include <string>
#include <vector>

#include "txn/context/ledger_requests.h"

namespace paxledger {

/// The report of a closed period, piece by piece. It has only what cannot change, so every node makes the same bytes for ever
/// (corrections.md rule 9).
/// Format:  docs/internals/formats.md#closed-periods
class PeriodReport {
 public:
  /// For the first page of its accounts.
  static DaysRequest RequestOf(const ClosedPeriod& period);

  static std::string Head(const ClosedPeriod& period);
  /// Of the next page.
  std::string Lines(std::span<const DatedAccount> accounts);
  static std::string Tail() { return "\n]}\n"; }

 private:
  bool begun_ = false;
};

}  // namespace paxledger
