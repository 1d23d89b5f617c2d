#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/clock.h"
#include "ledger/transaction_batch.h"
#include "txn/context/ledger_requests.h"
#include "txn/context/requests.h"

namespace paxledger {

/// Books transactions and reads their outcomes, for the transfer routes and for approvals.
/// Threads: see LedgerService.
class PaymentService {
 public:
  virtual ~PaymentService() = default;

  /// Independent transactions, as if sent at the same moment; results in the order of the request.
  /// `after`: the time of a Consistency-Token that the effects are ordered after; 0: none.
  virtual void Execute(TransactionBatch transactions, LogTime after, Deadline deadline,
                       Done<std::vector<TransactionResult>> done) = 0;
  /// What `Execute` would answer now, without doing it: nothing is written (`dry_run`). What would be committed has no time.
  /// Errors: kDeadlineExceeded, kUnavailable
  virtual void TryOut(Transaction transaction, Deadline deadline, DoneOr<TransactionResult> done) = 0;
  /// Errors: kNotFound     there is no such transfer
  ///         kUnavailable  nothing happened
  ///         kAborted      nothing happened: it would move more than its ceiling
  virtual void ExecuteFollowUp(FollowUpRequest request, LogTime after, Deadline deadline,
                               DoneOr<FollowUpResult> done) = 0;
  /// A dry run of `ExecuteFollowUp`; kNotFound as there.
  virtual void TryOutFollowUp(FollowUpRequest request, Deadline deadline, DoneOr<FollowUpResult> done) = 0;
  /// Errors: as `ExecuteFollowUp`
  virtual void PreviewFollowUp(FollowUpRequest request, Deadline deadline, DoneOr<FollowUpPreview> done) = 0;
  /// Independent items, as if sent at the same moment. After an error nothing happened.
  virtual void ResolveHolds(HoldBatchRequest request, LogTime after, Deadline deadline,
                            DoneOr<HoldBatchResult> done) = 0;
  /// Errors: kFailedPrecondition  the accounts are on several shards
  ///         kInvalidArgument     the result would be too large
  ///         kUnavailable         nothing happened
  virtual void DrawFromSources(SourcedRequest request, LogTime after, Deadline deadline,
                               DoneOr<FollowUpResult> done) = 0;
  /// From level 7 on. Ends the id for good, unless it has an outcome, and answers as `ReadTransaction` does then: kCancelled, that outcome, or
  /// kInDoubt where it is not known in time.
  /// Errors: kUnavailable, kDeadlineExceeded  the id may or may not be cancelled
  virtual void CancelTransaction(LedgerKey key, Deadline deadline, DoneOr<TransferRead> done) = 0;
  /// By transaction id. With a `recovery_token` of a 202 it drives the try to its outcome where it can (rule 18).
  /// Errors: kNotFound, kInvalidArgument (token), kDeadlineExceeded, kUnavailable
  virtual void ReadTransaction(LedgerKey key, std::string recovery_token, Deadline deadline,
                               DoneOr<TransferRead> done) = 0;
  /// The same, but it may leave out what became of the transfers. A committed transaction then needs no read barrier.
  virtual void ReadBody(LedgerKey key, Deadline deadline, DoneOr<TransferRead> done) {
    ReadTransaction(std::move(key), {}, deadline, std::move(done));
  }
  /// `ReadTransaction` with the totals. They are left out while an index that they need is being built.
  virtual void ReadOrder(LedgerKey key, Deadline deadline, DoneOr<TransferRead> done) = 0;
};

}  // namespace paxledger
