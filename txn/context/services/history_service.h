#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/clock.h"
#include "txn/context/ledger_requests.h"
#include "txn/context/requests.h"

namespace paxledger {

/// Reads what was booked, for lists, exports, feeds, webhooks and reconciliations.
/// Errors: kFailedPrecondition  an index is being built
/// Threads: see LedgerService.
class HistoryService {
 public:
  virtual ~HistoryService() = default;

  /// A page of an account's statement. A strong one holds all that was acknowledged before the call.
  /// Errors: kNotFound, kDeadlineExceeded, kUnavailable (also: the journal that far back is not here)
  virtual void ReadStatement(StatementRequest request, ReadMode mode, LogTime after, Deadline deadline,
                             DoneOr<StatementPage> done) = 0;
  /// With all that was acknowledged before the call.
  /// Errors: kInvalidArgument  nothing is given that transfers could be found by
  ///         kNotFound         there is no such account
  ///         kDeadlineExceeded, kUnavailable
  virtual void ListTransfers(TransferListRequest request, Deadline deadline, DoneOr<TransferPage> done) = 0;
  /// Errors: kInvalidArgument  the ledger's rules do not have what is asked for; the message says what to set
  ///         kOutOfRange       the place is of an index that was made anew since
  virtual void Search(SearchRequest request, Deadline deadline, DoneOr<SearchPage> done) = 0;
  /// Errors: as `Search`; kInvalidArgument  there are more than limits::kRelatedMax
  virtual void ReadRelated(RelatedRequest request, Deadline deadline, DoneOr<RelatedPage> done) = 0;
  /// The keys of holds and of their accounts have the names that the books have of ledgers: see `ClientsName`.
  virtual void ReadHolds(HoldsRequest request, Deadline deadline, DoneOr<HoldsPage> done) = 0;
  /// Committed transactions from the outboxes of this data centre, which trail the answers to the clients a little.
  /// A span lifts the clocks of shards that are behind its end, and ends before what is in doubt.
  /// Errors: kOutOfRange  what was there is gone
  ///         kInvalidArgument  the positions are not one per shard
  ///         kUnavailable
  virtual void ReadEvents(EventsRequest request, DoneOr<EventsPage> done) = 0;
  /// A time that is before every future event of the ledger. Other shards than the ledger's own can have some.
  virtual void ReadFeedStart(std::string ledger, Deadline deadline, DoneOr<TrialBalance> done) = 0;
  /// `ReadEvents` waits no more, because the server is stopping.
  virtual void EndEventWaits() = 0;
  /// Rows are read strongly. Ledgers are as the replicas have applied them, and those of a shard that does not respond come later.
  virtual void ReadChanges(ChangesRequest request, Deadline deadline, DoneOr<ChangesPage> done) = 0;
  /// As PaymentService::ReadTransaction, for as many of the first keys as fit in a page. One that is not found has no transfers.
  virtual void ReadTransactions(std::vector<LedgerKey> keys, Deadline deadline,
                                DoneOr<std::vector<TransferRead>> done) = 0;
  /// Only the time of a trial balance: everything of the ledger up to then is posted, and nothing will be added.
  virtual void ReadMoment(std::string ledger, std::optional<LogTime> at, Deadline deadline,
                          DoneOr<TrialBalance> done) = 0;
  /// Whether `at` has come (transactions.md rule 19). Waits for a time that is at most the allowed skew ahead of this node's clock. A later
  /// time has come only if a shard has reached it.
  /// Errors: kDeadlineExceeded, kUnavailable
  virtual void AwaitTime(LogTime at, Deadline deadline, DoneOr<bool> done) = 0;
};

}  // namespace paxledger
