#pragma once

#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "api/v1/common/handlers.h"
#include "audit/export/records.h"
#include "base/async/task.h"
#include "base/strong_id.h"
#include "txn/context/read_requests.h"

namespace paxledger {

/// Reads a ledger as it stood at one moment that all shards have closed: whatever happens meanwhile, all reads together show each
/// transfer whole or not at all (transactions.md rule 11). From this data centre where it knows enough, and again where a read fails.
/// Beside payments its pages are short, and it rests before each.
/// Threads: the context's.
class BooksReader {
 public:
  BooksReader(ApiContext& context, std::string ledger, LogTime at, LedgerRules rules = {})
      : context_(context), ledger_(std::move(ledger)), at_(at), rules_(std::move(rules)) {}

  /// Has all shards close their past up to `at`, or, where that is 0, up to a time that holds all that was acknowledged before; says
  /// which.
  /// Errors: kDeadlineExceeded, kUnavailable
  static Task<absl::StatusOr<LogTime>> Close(ApiContext& context, std::string ledger, LogTime at,
                                             Deadline deadline);

  const std::string& ledger() const { return ledger_; }
  LogTime at() const { return at_; }
  const LedgerRules& rules() const { return rules_; }

  /// Accounts behind `after`, in order of id; also those that were opened later.
  Task<absl::StatusOr<AccountPage>> ReadAccounts(std::string after);
  /// Lines that were committed from `from` on, behind `after`.
  Task<absl::StatusOr<StatementPage>> ReadLines(std::string account, LogTime from,
                                                std::optional<LineKey> after);
  /// What had been posted at `until`, which is not later than `at`.
  Task<absl::StatusOr<audit::PostedSums>> ReadSums(std::string account, LogTime until);
  /// The first of `keys`, at least one, as they are now.
  Task<absl::StatusOr<std::vector<TransferRead>>> ReadTransactions(std::vector<LedgerKey> keys);

  // By business day. Both fill in the ledger, the moment and the page size.
  // Errors: kAlreadyExists  the calendar is no longer that of `rules`; kFailedPrecondition  the index is being built
  Task<absl::StatusOr<DaysPage>> ReadDays(DaysRequest request);
  Task<absl::StatusOr<DayLinesPage>> ReadDayLines(DayLinesRequest request);

 private:
  /// False: there are no payments to give way to.
  Task<bool> GiveWay();
  Task<absl::StatusOr<StatementPage>> Read(StatementRequest request);
  void AdaptPageSize(const absl::Status& read);

  ApiContext& context_;
  std::string ledger_;
  LogTime at_;
  LedgerRules rules_;
  size_t lines_max_ = SIZE_MAX;                           // in a page
  int64_t rested_us_ = context_.clock.MonotonicMicros();  // when last
};

}  // namespace paxledger
