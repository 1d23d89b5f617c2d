#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/clock.h"
#include "base/strong_id.h"
#include "cluster/cluster_report.h"
#include "cluster/directory_command.h"
#include "txn/context/balance_requests.h"
#include "txn/context/ledger_requests.h"
#include "txn/context/requests.h"
#include "txn/shard/limits.h"
#include "txn/shard/placement.h"

namespace paxledger {

struct FleetView;

/// One whose outcome is not known here, though its request has run out of time.
struct DoubtfulTransaction {
  LedgerKey key;  // as clients call it
  std::vector<ShardId> participants;
  int64_t due_us = 0;  // wall clock
};

/// What the HTTPS door calls: whole requests in, whole answers out. The only seam between the API threads and a node's
/// strand.
/// Threads: any; `done` is called once, on the node's strand, so it should only hand over.
class LedgerService {
 public:
  virtual ~LedgerService() = default;
  virtual void OpenAccounts(std::vector<OpenAccountRequest> requests, Deadline deadline,
                            Done<std::vector<OpenAccountResult>> done) = 0;
  /// Independent transactions, as if sent at the same moment; results in the order of the request.
  /// `after`: the time of a Consistency-Token that the effects are ordered after; 0: none.
  virtual void Execute(std::vector<Transaction> transactions, LogTime after, Deadline deadline,
                       Done<std::vector<TransactionResult>> done) = 0;
  /// Answers when the settings are in force (rule 14). A refusal is success of this call.
  /// Errors: kUnavailable, kResourceExhausted  nothing happened
  ///         kDeadlineExceeded                 UNKNOWN: read the account
  virtual void ChangeAccount(ChangeAccountRequest request, Deadline deadline,
                             DoneOr<ChangeAccountResult> done) = 0;
  /// Errors: kNotFound     there is no such transfer
  ///         kUnavailable  nothing happened
  ///         kAborted      nothing happened: it would move more than its ceiling
  virtual void ExecuteFollowUp(FollowUpRequest request, LogTime after, Deadline deadline,
                               DoneOr<FollowUpResult> done) = 0;
  /// What `Execute` would answer now, without doing it: nothing is written (`dry_run`). What would be committed has no time.
  /// Errors: kDeadlineExceeded, kUnavailable
  virtual void TryOut(Transaction transaction, Deadline deadline, DoneOr<TransactionResult> done) = 0;
  /// The same of `ExecuteFollowUp`; kNotFound as there.
  virtual void TryOutFollowUp(FollowUpRequest request, Deadline deadline, DoneOr<FollowUpResult> done) = 0;
  /// The same of `ChangeAccount`. The result has no account.
  virtual void TryOutChange(ChangeAccountRequest request, Deadline deadline,
                            DoneOr<ChangeAccountResult> done) = 0;
  /// Errors: kDeadlineExceeded, kUnavailable
  virtual void ReadAccount(LedgerKey key, ReadMode mode, LogTime after, Deadline deadline,
                           DoneOr<AccountRead> done) = 0;
  /// By transaction id. With a `recovery_token` of a 202 it drives the try to its outcome where it can (rule 18).
  /// Errors: kNotFound, kInvalidArgument (token), kDeadlineExceeded, kUnavailable
  virtual void ReadTransaction(LedgerKey key, std::string recovery_token, Deadline deadline,
                               DoneOr<TransferRead> done) = 0;
  /// Accounts whose id starts with `prefix` and is above `after`. Each shard is read after a barrier.
  virtual void ListAccounts(std::string ledger, std::string prefix, std::string after, size_t limit,
                            ReadMode mode, Deadline deadline, DoneOr<AccountPage> done) = 0;
  /// A page of an account's statement. A strong one holds all that was acknowledged before the call.
  /// Errors: kNotFound, kDeadlineExceeded, kUnavailable (also: the journal that far back is not here)
  virtual void ReadStatement(StatementRequest request, ReadMode mode, LogTime after, Deadline deadline,
                             DoneOr<StatementPage> done) = 0;
  /// With all that was acknowledged before the call.
  /// Errors: kInvalidArgument  nothing is given that transfers could be found by
  ///         kNotFound         there is no such account
  ///         kDeadlineExceeded, kUnavailable
  virtual void ListTransfers(TransferListRequest request, Deadline deadline, DoneOr<TransferPage> done) = 0;
  /// A snapshot of all accounts that were open at `at`, or, without it, at a time that holds all that was acknowledged before the call.
  /// Errors: kInvalidArgument  `at` is in the future, and the ledger has not reached it
  ///         kDeadlineExceeded, kUnavailable
  virtual void ReadTrialBalance(std::string ledger, std::optional<LogTime> at, Deadline deadline,
                                DoneOr<TrialBalance> done) = 0;
  /// The same when only the time of the snapshot is needed: everything of the ledger up to then is posted, and nothing will be added.
  virtual void ReadMoment(std::string ledger, std::optional<LogTime> at, Deadline deadline,
                          DoneOr<TrialBalance> done) = 0;
  /// Whether `at` has come (transactions.md rule 19). Waits for a time that is at most the allowed skew ahead of this node's clock. A later
  /// time has come only if a shard has reached it.
  /// Errors: kDeadlineExceeded, kUnavailable
  virtual void AwaitTime(LogTime at, Deadline deadline, DoneOr<bool> done) = 0;
  /// A page as docs/formats.md#audit-pages has it: about limits::kAuditPageBytesMax at most, and fewer entries than were asked for
  /// where the journal ends. The accounts of a page are of one index.
  /// Errors: kDataLoss    a row is damaged here
  ///         kUnavailable, kDeadlineExceeded
  virtual void ReadAuditPage(AuditPageRequest request, Deadline deadline, DoneOr<std::string> done) = 0;
  /// As the replica in this data centre has it. Only with a proof it waits for what others know already.
  /// Errors: kOutOfRange  the tree has fewer transfers than that
  ///         kUnavailable, kDeadlineExceeded
  virtual void ReadTree(TreeRequest request, Deadline deadline, DoneOr<TreeRead> done) = 0;
  /// Committed transactions from the outboxes of this data centre, which trail the answers to the clients a little.
  /// A span lifts the clocks of shards that are behind its end, and ends before what is in doubt.
  /// Errors: kOutOfRange  what was there is gone
  ///         kInvalidArgument  the positions are not one per shard
  ///         kUnavailable
  virtual void ReadEvents(EventsRequest request, DoneOr<EventsPage> done) = 0;

  // From level 5 on. All are strong. Errors: kDeadlineExceeded, kUnavailable
  //   kFailedPrecondition  an index is being built: nothing happened
  /// The rules as they are, or once all shards have the change. After an error a change may be in force: the same again completes it.
  virtual void ChangeRules(RulesRequest request, Deadline deadline, DoneOr<LedgerRules> done) = 0;
  /// After an error nothing happened.
  virtual void ClosePeriod(CloseRequest request, Deadline deadline, DoneOr<CloseResult> done) = 0;
  virtual void ListPeriods(PeriodsRequest request, Deadline deadline, DoneOr<PeriodsPage> done) = 0;
  /// Errors: kNotFound  there is no such account
  virtual void ReadDays(DaysRequest request, Deadline deadline, DoneOr<DaysPage> done) = 0;
  /// Errors: kNotFound  there is no such account
  virtual void ReadDayLines(DayLinesRequest request, Deadline deadline, DoneOr<DayLinesPage> done) = 0;
  /// Errors: kInvalidArgument  the ledger's rules do not have what is asked for; the message says what to set
  ///         kOutOfRange       the place is of an index that was made anew since
  virtual void Search(SearchRequest request, Deadline deadline, DoneOr<SearchPage> done) = 0;
  /// The keys of holds and of their accounts have the names that the books have of ledgers: see `ClientsName`.
  virtual void ReadHolds(HoldsRequest request, Deadline deadline, DoneOr<HoldsPage> done) = 0;

  /// From level 7 on. Ends the id for good, unless it has an outcome, and answers as `ReadTransaction` does then: kCancelled, that outcome, or
  /// kInDoubt where it is not known in time.
  /// Errors: kUnavailable, kDeadlineExceeded  the id may or may not be cancelled
  virtual void CancelTransaction(LedgerKey key, Deadline deadline, DoneOr<TransferRead> done) = 0;

  // Orders (orders.md). A service that has none gives no totals, and fails with kUnimplemented for the rest.
  /// `ReadTransaction` with the totals. They are left out while an index that they need is being built.
  virtual void ReadOrder(LedgerKey key, Deadline deadline, DoneOr<TransferRead> done) {
    ReadTransaction(std::move(key), {}, deadline, std::move(done));
  }
  /// Errors: as `ExecuteFollowUp`
  virtual void PreviewFollowUp(FollowUpRequest, Deadline, DoneOr<FollowUpPreview> done) { done(NoOrders()); }
  /// Errors: as `Search`; kInvalidArgument  there are more than limits::kRelatedMax
  virtual void ReadRelated(RelatedRequest, Deadline, DoneOr<RelatedPage> done) { done(NoOrders()); }
  /// Independent items, as if sent at the same moment. After an error nothing happened.
  virtual void ResolveHolds(HoldBatchRequest, LogTime, Deadline, DoneOr<HoldBatchResult> done) {
    done(NoOrders());
  }
  /// Errors: kFailedPrecondition  the accounts are on several shards
  ///         kInvalidArgument     the result would be too large
  ///         kUnavailable         nothing happened
  virtual void DrawFromSources(SourcedRequest, LogTime, Deadline, DoneOr<FollowUpResult> done) {
    done(NoOrders());
  }

  // Charts and sums (accounting.md), from level 9 on. All are strong. A service that has none fails with kUnimplemented.
  // Errors: kDeadlineExceeded, kUnavailable; kFailedPrecondition  an index is being built
  /// Errors: kNotFound  the ledger has no such version
  virtual void ReadChart(ChartRequest, Deadline, DoneOr<ChartVersion> done) { done(NoCharts()); }
  /// Errors: kInvalidArgument  `at` is in the future
  ///         kAlreadyExists    the calendar is not that of `edition`
  virtual void ReadBalances(BalancesRequest, Deadline, DoneOr<BalancesPage> done) { done(NoCharts()); }
  virtual void ListUncleared(UnclearedRequest, Deadline, DoneOr<UnclearedPage> done) { done(NoCharts()); }

  /// `indexes`: per shard, an index whose digests are wanted; may be empty.
  virtual void Report(std::vector<LogIndex> indexes, Done<NodeReport> done) = 0;
  /// By shard, how the states of all its members compare now, wherever they are; who does not answer was compared at index 0.
  virtual void CompareReplicas(Deadline deadline, Done<std::vector<ShardComparison>> done) = 0;
  /// Who is in the cluster, and where its shards are.
  virtual void ReadCluster(Done<ClusterReport> done) = 0;
  /// Has a change of the directory chosen. A refusal is success of this call.
  /// Errors: kDeadlineExceeded  UNKNOWN: ask again with the same request
  virtual void ChangeCluster(DirectoryCommand command, Deadline deadline, DoneOr<DirectoryResult> done) = 0;
  /// An operator's word that the disk of `node`, which must be this one, is the newest that there was.
  /// Errors: kFailedPrecondition  it is another node's, or known to be an older copy; the message says what to do
  virtual void TrustDisk(std::string node, DoneOr<DiskStanding> done) = 0;
  /// Makes `node`, which must be this one, follow the clock of its machine (rule 19). Returns the microseconds by which its time moved.
  /// Errors: kFailedPrecondition  `node` is another node
  virtual void AcceptClock(std::string node, DoneOr<int64_t> done) = 0;
  /// Asks the doors of all other nodes, or of `only` one, what they alone know. Waits a second at most for those that are silent.
  virtual void AskNeighbours(std::string question, std::optional<ReplicaId> only, Deadline deadline,
                             Done<std::vector<NeighbourAnswer>> done) = 0;
  /// From now on the handler, which runs on the node's strand, answers what others ask. An empty one: nobody does.
  virtual void AnswerNeighbours(NeighbourHandler handler) = 0;
  /// Of the shards that are hosted here, oldest first; limits::kPageItemsMax at most.
  virtual void ListDoubtful(Done<std::vector<DoubtfulTransaction>> done) = 0;
  /// As of now, without a wait. Null: there is no cluster behind this service.
  virtual std::shared_ptr<const FleetView> fleet() const = 0;
  /// A quorum answers and every shard has caught up with what it knew when it started.
  virtual void Ready(Done<absl::Status> done) = 0;
  virtual uint32_t shards() const = 0;

  // What follows from names alone. A ledger that was never asked for here may be taken for one that is spread.
  virtual LedgerPlacement main_placement() const = 0;
  virtual ShardId ShardOf(const LedgerKey& account) const = 0;
  /// A transaction that was read here, as its digest is taken.
  virtual Transaction AsRecorded(Transaction transaction) const = 0;

 private:
  static absl::Status NoOrders() { return absl::UnimplementedError("this service has no orders"); }
  static absl::Status NoCharts() { return absl::UnimplementedError("this service has no charts"); }
};

}  // namespace paxledger
