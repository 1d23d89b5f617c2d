#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "base/async/task.h"
#include "txn/archive/archive_scrubber.h"
#include "txn/archive/archiver.h"
#include "txn/balances/balances_reader.h"
#include "txn/balances/shard_balances.h"
#include "txn/compare/digest_survey.h"
#include "txn/compare/digest_watch.h"
#include "txn/context/ledger_service.h"
#include "txn/context/neighbours.h"
#include "txn/context/node_context.h"
#include "txn/days/day_books.h"
#include "txn/days/period_closer.h"
#include "txn/index/conversion_watch.h"
#include "txn/index/first_entry_backfill.h"
#include "txn/index/index_audit.h"
#include "txn/index/indexer.h"
#include "txn/index/lookup_backfill.h"
#include "txn/index/searcher.h"
#include "txn/node_cluster.h"
#include "txn/orders/hold_batch.h"
#include "txn/orders/hold_expirer.h"
#include "txn/orders/order_reader.h"
#include "txn/orders/order_writer.h"
#include "txn/orders/originals.h"
#include "txn/orders/settlement_writer.h"
#include "txn/read/event_reader.h"
#include "txn/read/journal_reader.h"
#include "txn/read/last_change.h"
#include "txn/read/reader.h"
#include "txn/read/statement_reader.h"
#include "txn/read/transfer_lister.h"
#include "txn/read/tree_reader.h"
#include "txn/read/trial_balance.h"
#include "txn/shard_host.h"
#include "txn/write/account_changer.h"
#include "txn/write/account_opener.h"
#include "txn/write/coordinator.h"
#include "txn/write/dry_run.h"
#include "txn/write/follow_ups.h"
#include "txn/write/planner.h"
#include "txn/write/rules_keeper.h"
#include "txn/write/settler.h"
#include "txn/write/transaction_reader.h"

namespace paxledger {

/// A node of a cluster: replicas of the shards that are placed here with their state machines, and the gateway to all
/// shards.
/// Owns:    the replica and the machines. Borrows the ports.
/// Threads: LedgerService from any; the rest, the constructor and destructor from the node's strand or while
///          that stands still. When destroyed, the strand must not run anything of the node any more; what it
///          holds may be dropped.
class Node : public LedgerService {
 public:
  Node(NodeOptions options, ReplicaPorts ports);
  ~Node() override;

  /// Reads what the disk holds, and blocks meanwhile; call once. `ready` is called on the strand when the
  /// transport may start (see Replica::Recover).
  /// Errors: kDataLoss  a row is damaged or missing: nothing was started, `ready` is not called
  [[nodiscard]] absl::Status Recover(absl::AnyInvocable<void()> ready);
  /// Begins to serve, to catch up and to sweep for tries left behind. On the strand, when the transport was
  /// started.
  void Start();
  /// A planned stop: no new requests, what is in flight ends (for a bounded time), shards owned here are
  /// handed over, state is checkpointed; then `done`, on the strand.
  void Drain(absl::AnyInvocable<void()> done);

  Replica& replica() { return node_.replica(); }
  /// For the checkers of the simulator and the audit: only of a shard that is hosted here.
  ShardMachine& machine(ShardId shard) { return node_.machine(shard); }
  /// A replica of the shard is here and has caught up.
  bool Hosts(ShardId shard) const { return node_.Hosts(shard); }
  HistoryReader& history() { return node_.history(); }
  Archiver& archiver() { return archiver_; }
  Registrar& registrar() { return cluster_.registrar(); }
  /// See Planner::set_gate. Call it before `Start`.
  void set_write_gate(WriteGate* gate) { planner_.set_gate(gate); }
  /// See NodeFleet::Measure.
  void Measure() { cluster_.fleet().Measure(); }

  // LedgerService
  void OpenAccounts(std::vector<OpenAccountRequest> requests, Deadline deadline,
                    Done<std::vector<OpenAccountResult>> done) override;
  void Execute(TransactionBatch transactions, LogTime after, Deadline deadline,
               Done<std::vector<TransactionResult>> done) override;
  void ChangeAccount(ChangeAccountRequest request, Deadline deadline,
                     DoneOr<ChangeAccountResult> done) override;
  void ExecuteFollowUp(FollowUpRequest request, LogTime after, Deadline deadline,
                       DoneOr<FollowUpResult> done) override;
  void TryOut(Transaction transaction, Deadline deadline, DoneOr<TransactionResult> done) override;
  void TryOutFollowUp(FollowUpRequest request, Deadline deadline, DoneOr<FollowUpResult> done) override;
  void TryOutChange(ChangeAccountRequest request, Deadline deadline,
                    DoneOr<ChangeAccountResult> done) override;
  void ReadAccount(LedgerKey key, ReadMode mode, LogTime after, Deadline deadline,
                   DoneOr<AccountRead> done) override;
  void ReadBody(LedgerKey key, Deadline deadline, DoneOr<TransferRead> done) override;
  void ReadTransaction(LedgerKey key, std::string recovery_token, Deadline deadline,
                       DoneOr<TransferRead> done) override;
  void ListAccounts(std::string ledger, std::string prefix, std::string after, size_t limit, ReadMode mode,
                    Deadline deadline, DoneOr<AccountPage> done) override;
  void ReadStatement(StatementRequest request, ReadMode mode, LogTime after, Deadline deadline,
                     DoneOr<StatementPage> done) override;
  void ListTransfers(TransferListRequest request, Deadline deadline, DoneOr<TransferPage> done) override;
  void ReadAuditPage(AuditPageRequest request, Deadline deadline, DoneOr<std::string> done) override;
  void ReadTrialBalance(std::string ledger, std::optional<LogTime> at, Deadline deadline,
                        DoneOr<TrialBalance> done) override;
  void ReadFeedStart(std::string ledger, Deadline deadline, DoneOr<TrialBalance> done) override;
  void EndEventWaits() override;
  void ReadChanges(ChangesRequest request, Deadline deadline, DoneOr<ChangesPage> done) override;
  void ReadTransactions(std::vector<LedgerKey> keys, Deadline deadline,
                        DoneOr<std::vector<TransferRead>> done) override;
  void ReadMoment(std::string ledger, std::optional<LogTime> at, Deadline deadline,
                  DoneOr<TrialBalance> done) override;
  void AwaitTime(LogTime at, Deadline deadline, DoneOr<bool> done) override;
  void ReadTree(TreeRequest request, Deadline deadline, DoneOr<TreeRead> done) override;
  void ReadEvents(EventsRequest request, DoneOr<EventsPage> done) override;
  void ChangeRules(RulesRequest request, Deadline deadline, DoneOr<LedgerRules> done) override;
  void ClosePeriod(CloseRequest request, Deadline deadline, DoneOr<CloseResult> done) override;
  void ListPeriods(PeriodsRequest request, Deadline deadline, DoneOr<PeriodsPage> done) override;
  void ReadDays(DaysRequest request, Deadline deadline, DoneOr<DaysPage> done) override;
  void ReadDayLines(DayLinesRequest request, Deadline deadline, DoneOr<DayLinesPage> done) override;
  void Search(SearchRequest request, Deadline deadline, DoneOr<SearchPage> done) override;
  void ReadHolds(HoldsRequest request, Deadline deadline, DoneOr<HoldsPage> done) override;
  void ReadChart(ChartRequest request, Deadline deadline, DoneOr<ChartVersion> done) override;
  void ReadBalances(BalancesRequest request, Deadline deadline, DoneOr<BalancesPage> done) override;
  void ListUncleared(UnclearedRequest request, Deadline deadline, DoneOr<UnclearedPage> done) override;
  void CancelTransaction(LedgerKey key, Deadline deadline, DoneOr<TransferRead> done) override;
  void ReadOrder(LedgerKey key, Deadline deadline, DoneOr<TransferRead> done) override;
  void PreviewFollowUp(FollowUpRequest request, Deadline deadline, DoneOr<FollowUpPreview> done) override;
  void ReadRelated(RelatedRequest request, Deadline deadline, DoneOr<RelatedPage> done) override;
  void ResolveHolds(HoldBatchRequest request, LogTime after, Deadline deadline,
                    DoneOr<HoldBatchResult> done) override;
  void DrawFromSources(SourcedRequest request, LogTime after, Deadline deadline,
                       DoneOr<FollowUpResult> done) override;
  void Report(std::vector<LogIndex> indexes, Done<NodeReport> done) override;
  void CompareReplicas(Deadline deadline, Done<std::vector<ShardComparison>> done) override;
  void ReadCluster(Done<ClusterReport> done) override;
  void ReadLoad(Done<LoadReport> done) override;
  void ChangeCluster(DirectoryCommand command, Deadline deadline, DoneOr<DirectoryResult> done) override;
  void TrustDisk(std::string node, DoneOr<DiskStanding> done) override;
  void AcceptClock(std::string node, DoneOr<int64_t> done) override;
  void AskNeighbours(std::string question, std::optional<ReplicaId> only, Deadline deadline,
                     Done<std::vector<NeighbourAnswer>> done) override;
  void AnswerNeighbours(NeighbourHandler handler) override;
  void ListDoubtful(Done<std::vector<DoubtfulTransaction>> done) override;
  std::shared_ptr<const FleetView> fleet() const override { return cluster_.fleet().view(); }
  void Ready(Done<absl::Status> done) override;
  void ReadyForSomeShard(Done<absl::Status> done) override;
  void ListSegments(SegmentListQuestion question, Deadline deadline, DoneOr<SegmentListAnswer> done) override;
  void RepairSegment(SegmentRepairQuestion question, Deadline deadline,
                     DoneOr<SegmentRepairAnswer> done) override;
  uint32_t shards() const override { return node_.shards(); }
  // A node takes stored names as they are. LedgerNames knows the names that clients use.
  LedgerPlacement main_placement() const override { return LedgerPlacement::kSpread; }
  ShardId ShardOf(const LedgerKey& account) const override {
    return ShardOfAccount(account.ledger, account.id, shards());
  }
  Transaction AsRecorded(Transaction transaction) const override { return transaction; }

 private:
  /// Has the strand begin `task`, and hands its result over.
  template <class T>
  void Run(Task<T> task, Done<T> done);
  /// The same of what is not begun while the node stops.
  template <class T>
  void RunWrite(Task<absl::StatusOr<T>> task, DoneOr<T> done);

  enum class Phase : uint8_t { kStarting, kServing, kDraining };

  void ExecuteNow(TransactionBatch transactions, LogTime after, Deadline deadline,
                  Done<std::vector<TransactionResult>> done);
  Task<absl::StatusOr<ChangeAccountResult>> Change(ChangeAccountRequest request, Deadline deadline);
  Task<absl::StatusOr<EventsPage>> ReadEventsWithOriginals(EventsRequest request);
  /// Starts the background work that is due, a few times a second.
  Task<void> Sweep();
  void CatchUpAll();
  void StartCatchUp(ShardId shard);
  Task<void> CatchUp(ShardId shard, uint64_t round);
  Task<void> DrainTask(absl::AnyInvocable<void()> done);
  Task<absl::Status> CheckpointAll();
  void OnMessage(ReplicaId from, AppMessage message);
  enum class Needed : uint8_t { kAllShards, kSomeShard };
  absl::Status ReadyNow(Needed needed = Needed::kAllShards) const;
  /// Names of those whose answers the disk waits for.
  std::vector<std::string> DiskWaitsFor() const;
  Task<std::vector<ShardComparison>> CompareAll(Deadline deadline);
  void NameDataCentres(ShardComparison* comparison);
  ShardReport ReportShard(ShardId shard, const std::vector<LogIndex>& indexes);
  NodeReport ReportNow(const std::vector<LogIndex>& indexes);
  size_t in_flight() const { return coordinator_.in_flight() + opener_.in_flight() + host_.running(); }

  NodeContext node_;
  NodeCluster cluster_;
  Settler settler_;
  Coordinator coordinator_;
  AccountOpener opener_;
  AccountChanger changer_;
  Reader reader_;
  TransactionReader transaction_reader_;
  StatementReader statement_reader_;
  EventReader event_reader_;
  DryRun dry_run_;
  FollowUps follow_ups_;
  TransferLister lister_;
  TrialBalancer trial_balancer_;
  LastChangeReader last_change_;
  JournalReader journal_reader_;
  DigestWatch digest_watch_;
  DigestSurvey digest_survey_;
  TreeReader tree_reader_;
  RulesKeeper rules_;
  Planner planner_;
  Indexer indexer_;
  IndexAudit index_audit_;
  LookupBackfill lookup_backfill_;
  FirstEntryBackfill first_entries_;
  ConversionWatch conversion_watch_;
  Searcher searcher_;
  BulkReader bulk_reader_;
  Originals originals_;
  OrderReader order_reader_;
  OrderWriter order_writer_;
  SettlementWriter settlement_writer_;
  HoldBatch hold_batch_;
  HoldExpirer expirer_;
  DayBooks days_;
  PeriodCloser closer_;
  ClassTotalsBuilder class_totals_;
  ShardBalances shard_balances_;
  BalancesReader balances_;
  Archiver archiver_;
  ArchiveScrubber scrubber_;
  Neighbours neighbours_;
  ShardHost host_;
  Wakeup stop_sweep_{node_.wakes()};
  Phase phase_ = Phase::kStarting;
  std::multiset<ShardId> behind_;  // shards that have not caught up since the start, or since touch was lost
  uint64_t catch_up_round_ = 0;
};

}  // namespace paxledger
