#pragma once

#include <cstdint>
#include <string>

#include "absl/functional/function_ref.h"
#include "absl/status/statusor.h"
#include "audit/reconcile/register.h"

namespace paxledger::audit {

/// The postings of the account that is reconciled.
class AccountPostings {
 public:
  virtual ~AccountPostings() = default;
  struct End {
    Uint128 debits = 0;
    Uint128 credits = 0;
    int64_t at_us = 0;  // of the last posting
  };
  /// A text that changes if the same postings get other days or batch ids.
  virtual absl::StatusOr<std::string> DescribeReading() = 0;
  /// Visits those that were committed from `from_us` on, oldest first. Every call ends at the same posting.
  virtual absl::StatusOr<End> Read(int64_t from_us, absl::FunctionRef<absl::Status(MoneyLine)> visit) = 0;
};

/// Gives the register the transfers of `days` that it lacks, and those that were since backdated into its other days.
/// Returns the account's balance at the end of the register's last day.
/// Errors: those of the postings and of the store; kFailedPrecondition  there are too many
absl::StatusOr<WideAmount> AddTransfers(AccountPostings& postings, DayRange days, Register& into);

/// Adds the transfers from shortly before the first statement that have the amount of an open bank line, so that a person can match them.
[[nodiscard]] absl::Status OfferEarlierTransfers(AccountPostings& postings, Register& into);

}  // namespace paxledger::audit
