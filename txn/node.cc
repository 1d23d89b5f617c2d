#include "txn/node.h"

#include <algorithm>
#include <type_traits>
#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "base/status/cause.h"
#include "replication/driver/guarded_clock.h"
#include "txn/read/change_reader.h"
#include "txn/read/moments.h"

namespace paxledger {

namespace {

constexpr int64_t kSweepEveryUs = 250'000;
constexpr int64_t kBarrierTimeUs = 2'000'000;
constexpr int64_t kDrainTimeUs = 2'500'000;
constexpr int64_t kHandOverTimeUs = 500'000;
constexpr absl::Duration kDrainLook = absl::Milliseconds(10);

/// Awaits `task` and hands its result over.
template <class T>
Task<void> Deliver(Task<T> task, Done<T> done) {
  T result = co_await std::move(task);
  done(std::move(result));
}

/// Touches the node only when the task starts, so any thread can create it.
template <class Request>
Task<absl::StatusOr<AnswerTo<Request>>> AskOnEventLoop(NodeContext* node, Request request,
                                                       Deadline deadline) {
  absl::StatusOr<AnswerTo<Request>> answer = co_await AskShard(*node, request.shard, request, deadline);
  co_return answer;
}

/// A success without its originals would differ from its replay. The client asks again instead.
Task<absl::StatusOr<FollowUpResult>> CompleteOrUnknown(Originals& originals,
                                                       Task<absl::StatusOr<FollowUpResult>> write,
                                                       Deadline deadline) {
  absl::StatusOr<FollowUpResult> done = co_await std::move(write);
  if (!done.ok()) co_return done;
  const absl::Status added = co_await originals.Add(&*done, deadline);
  if (!added.ok() && done->result.state == TransactionState::kCommitted)
    done->result.state = TransactionState::kInDoubt;
  co_return done;
}

}  // namespace

Node::Node(NodeOptions options, ReplicaPorts ports)
    : node_(std::move(options), ports),
      cluster_(node_),
      settler_(node_),
      coordinator_(node_, settler_),
      opener_(node_),
      changer_(node_, settler_),
      reader_(node_, settler_),
      transaction_reader_(node_, settler_),
      statement_reader_(node_, reader_),
      event_reader_(node_, settler_),
      dry_run_(node_, settler_),
      follow_ups_(node_, settler_, transaction_reader_),
      lister_(node_, settler_, follow_ups_, statement_reader_),
      trial_balancer_(node_, reader_),
      last_change_(node_, settler_, trial_balancer_),
      journal_reader_(node_, cluster_.registrar()),
      digest_watch_(node_),
      digest_survey_(node_, digest_watch_),
      tree_reader_(node_, reader_),
      rules_(node_),
      planner_(node_, settler_, coordinator_),
      indexer_(node_),
      index_audit_(node_, cluster_.registrar(), reader_, indexer_),
      lookup_backfill_(node_),
      first_entries_(node_),
      conversion_watch_(node_),
      searcher_(node_, {settler_, follow_ups_, reader_, rules_, indexer_}),
      bulk_reader_(node_, transaction_reader_),
      originals_(bulk_reader_),
      order_reader_(node_, {transaction_reader_, follow_ups_, reader_, searcher_}),
      order_writer_(node_, {coordinator_, dry_run_, transaction_reader_, order_reader_}),
      settlement_writer_(node_, coordinator_, dry_run_, transaction_reader_),
      hold_batch_(node_, bulk_reader_, coordinator_, order_writer_),
      expirer_(node_, settler_, coordinator_, order_writer_),
      days_(node_, {reader_, statement_reader_, rules_, indexer_, cluster_.registrar()}),
      closer_(node_, rules_, days_, opener_),
      class_totals_(node_),
      shard_balances_(node_, {reader_, trial_balancer_, indexer_, class_totals_}),
      balances_(node_, rules_, days_),
      archiver_(node_, cluster_.registrar(),
                [this] { return fleet()->settings.Of(Setting::kArchiveKeepLocalS); }),
      scrubber_(node_, cluster_.registrar(),
                [this] { return fleet()->settings.Of(Setting::kArchiveScrubPeriodS); }),
      neighbours_(node_, cluster_.registrar()),
      host_({node_,         opener_,      changer_,    reader_, transaction_reader_, statement_reader_,
             event_reader_, follow_ups_,  dry_run_,    lister_, trial_balancer_,     journal_reader_,
             digest_watch_, tree_reader_, rules_,      days_,   searcher_,           shard_balances_,
             last_change_,  scrubber_,    index_audit_}) {
  node_.board().set_relay(&host_);
  node_.set_answerer(&host_);
  node_.replica().set_app_handler(
      [this](ReplicaId from, AppMessage message) { OnMessage(from, std::move(message)); });
  node_.set_hosted_handler([this](ShardId shard) { StartCatchUp(shard); });
  node_.replica().set_out_of_touch_handler([this] {
    if (phase_ == Phase::kServing) CatchUpAll();
  });
}

// The tasks refer to the parts, which are destroyed before the context that holds the tasks.
Node::~Node() {
  node_.tasks().Abandon();
  node_.board().set_relay(nullptr);
}

absl::Status Node::Recover(absl::AnyInvocable<void()> ready) {
  if (absl::Status read = cluster_.Recover(); !read.ok()) return read;
  return node_.Recover(
      [this](ShardId shard, StateMachine& ledger) -> StateMachine& {
        return cluster_.MachineOf(shard, ledger);
      },
      std::move(ready));
}

void Node::Start() {
  phase_ = Phase::kServing;
  CatchUpAll();
  cluster_.Start();
  node_.tasks().Spawn(settler_.Sweep());
  node_.tasks().Spawn(Sweep());
  node_.tasks().Spawn(digest_watch_.Run());
  archiver_.Start();
}

Task<void> Node::Sweep() {
  for (;;) {
    const bool stopped = co_await stop_sweep_.Wait(node_.now_us() + kSweepEveryUs);
    if (stopped) co_return;
    expirer_.Look();
    for (const ShardId shard : node_.HostedShards()) {
      planner_.Look(shard);
      indexer_.Look(shard);
      lookup_backfill_.Look(shard);
      first_entries_.Look(shard);
      conversion_watch_.Look(shard);
      closer_.Look(shard);
      class_totals_.Look(shard);
      archiver_.Look(shard);
      scrubber_.Look();
    }
  }
}

void Node::OnMessage(ReplicaId from, AppMessage message) {
  if (message.machine == static_cast<uint32_t>(MachineId::kCluster)) return cluster_.Handle(from, message);
  if (message.machine == kNeighbourMachine) return neighbours_.Handle(from, message);
  if (message.machine != static_cast<uint32_t>(MachineId::kTxn)) return;
  for (NodeMessage& one : node_.mail().Open(message, from)) {
    if (auto* watch = std::get_if<WatchTry>(&one)) {
      host_.OnWatch(from, std::move(*watch));
    } else if (auto* end = std::get_if<EndWatch>(&one)) {
      host_.OnEndWatch(from, *end);
    } else if (auto* told = std::get_if<ToldVote>(&one)) {
      node_.remote().OnTold(from, *told);
    } else if (auto* list = std::get_if<WatchTries>(&one)) {
      host_.OnWatch(from, *list);
    } else if (auto* votes = std::get_if<ToldVotes>(&one)) {
      node_.remote().OnTold(from, *votes);
    } else if (auto* question = std::get_if<Question>(&one)) {
      host_.OnQuestion(from, std::move(*question));
    } else if (auto* answer = std::get_if<NodeReply>(&one)) {
      node_.remote().OnAnswer(from, std::move(*answer));
    }
  }
}

void Node::CatchUpAll() {
  ++catch_up_round_;
  behind_.clear();
  // Those too that do not serve yet: their tasks of the round before end.
  for (ShardId shard : node_.replica().Hosted()) StartCatchUp(shard);
}

void Node::StartCatchUp(ShardId shard) {
  behind_.insert(shard);
  node_.tasks().Spawn(CatchUp(shard, catch_up_round_));
}

Task<void> Node::CatchUp(ShardId shard, uint64_t round) {
  while (phase_ == Phase::kServing && round == catch_up_round_) {
    absl::StatusOr<LogIndex> reached =
        co_await node_.replica().ReadBarrier(shard, Deadline{node_.now_us() + kBarrierTimeUs});
    if (reached.ok() || !node_.replica().Hosts(shard)) break;
    co_await SleepFor(*node_.ports().executor, absl::Milliseconds(50));
  }
  if (round != catch_up_round_) co_return;
  behind_.erase(behind_.find(shard));
  node_.replica().NoteCaughtUp(shard);
}

void Node::Drain(absl::AnyInvocable<void()> done) {
  node_.ports().executor->Post([this, done = std::move(done)]() mutable {
    phase_ = Phase::kDraining;
    host_.Stop();
    planner_.Stop();
    expirer_.Stop();
    archiver_.Stop();
    node_.tasks().Spawn(DrainTask(std::move(done)));
  });
}

Task<void> Node::DrainTask(absl::AnyInvocable<void()> done) {
  int64_t give_up_us = node_.now_us() + kDrainTimeUs;
  while (in_flight() > 0 && node_.now_us() < give_up_us) {
    co_await SleepFor(*node_.ports().executor, kDrainLook);
  }
  settler_.Stop();
  stop_sweep_.Set();
  first_entries_.Stop();
  lookup_backfill_.Stop();
  closer_.Stop();
  class_totals_.Stop();
  digest_watch_.Stop();
  cluster_.Stop();
  node_.replica().HandOver();
  give_up_us = node_.now_us() + kHandOverTimeUs;
  while (!node_.replica().Idle() && node_.now_us() < give_up_us) {
    co_await SleepFor(*node_.ports().executor, kDrainLook);
  }
  co_await indexer_.Stop();
  absl::Status checkpointed = co_await CheckpointAll();
  (void)checkpointed;
  // Without a note, the stop is like a crash of the process, and the machine keeps its record (ADR 0054).
  if (fleet()->settings.Of(Setting::kShutdownLeaveNote) == 0) {
    node_.ports().executor->Post(std::move(done));
  } else {
    node_.replica().Rest(std::move(done));
  }
}

Task<absl::Status> Node::CheckpointAll() {
  Completion<bool> all(*node_.ports().executor);
  std::vector<ShardId> hosted = node_.HostedShards();
  auto left = std::make_shared<size_t>(hosted.size());
  if (hosted.empty()) all.Set(true);
  for (ShardId shard : hosted) {
    node_.machine(shard).Checkpoint([left, all] {
      if (--*left == 0) all.Set(true);
    });
  }
  bool done = co_await all;
  (void)done;
  co_return absl::OkStatus();
}

void Node::OpenAccounts(std::vector<OpenAccountRequest> requests, Deadline deadline,
                        Done<std::vector<OpenAccountResult>> done) {
  node_.ports().executor->Post(
      [this, requests = std::move(requests), deadline, done = std::move(done)]() mutable {
        if (phase_ != Phase::kServing) {
          std::vector<OpenAccountResult> refused(requests.size());
          for (OpenAccountResult& result : refused)
            result.failure = absl::UnavailableError("the node is stopping");
          return done(std::move(refused));
        }
        opener_.Open(std::move(requests), deadline, std::move(done));
      });
}

void Node::Execute(TransactionBatch transactions, LogTime after, Deadline deadline,
                   Done<std::vector<TransactionResult>> done) {
  node_.ports().executor->Post([this, transactions = std::move(transactions), after, deadline,
                                began_us = node_.now_us(), done = std::move(done)]() mutable {
    int64_t gather_us = 0;
    if (!transactions.empty()) {
      done = cluster_.fleet().Counted(transactions[0], began_us, std::move(done));
      gather_us =
          std::min(cluster_.fleet().GatherMicros(transactions[0]), (deadline.monotonic_us - began_us) / 2);
    }
    if (gather_us <= 0) return ExecuteNow(std::move(transactions), after, deadline, std::move(done));
    node_.ports().executor->After(
        absl::Microseconds(gather_us),
        [this, gathered = std::move(transactions), after, deadline, then = std::move(done)]() mutable {
          ExecuteNow(std::move(gathered), after, deadline, std::move(then));
        });
  });
}

void Node::ExecuteNow(TransactionBatch transactions, LogTime after, Deadline deadline,
                      Done<std::vector<TransactionResult>> done) {
  if (phase_ != Phase::kServing) {
    std::vector<TransactionResult> refused(transactions.size());
    for (TransactionResult& result : refused) result.state = TransactionState::kUnavailable;
    return done(std::move(refused));
  }
  if (std::ranges::any_of(transactions.items(), IsSettlement<Transaction>)) {
    return node_.tasks().Spawn(
        Deliver(settlement_writer_.Execute(transactions.Own(), after, deadline), std::move(done)));
  }
  coordinator_.Execute(std::move(transactions), after, deadline, std::move(done));
}

template <class T>
void Node::Run(Task<T> task, Done<T> done) {
  node_.ports().executor->Post([this, task = std::move(task), done = std::move(done)]() mutable {
    node_.tasks().Spawn(Deliver(std::move(task), std::move(done)));
  });
}

template <class T>
void Node::RunWrite(Task<absl::StatusOr<T>> task, DoneOr<T> done) {
  node_.ports().executor->Post([this, task = std::move(task), done = std::move(done)]() mutable {
    if (phase_ != Phase::kServing) return done(absl::UnavailableError("the node is stopping"));
    node_.tasks().Spawn(Deliver(std::move(task), std::move(done)));
  });
}

void Node::ChangeAccount(ChangeAccountRequest request, Deadline deadline, DoneOr<ChangeAccountResult> done) {
  RunWrite(Change(std::move(request), deadline), std::move(done));
}

Task<absl::StatusOr<ChangeAccountResult>> Node::Change(ChangeAccountRequest request, Deadline deadline) {
  const absl::Status based = co_await days_.AddBase(&request, deadline);
  if (IsArchiveUnavailable(based)) co_return based;
  if (!based.ok()) co_return absl::UnavailableError("the account's spending totals could not be read");
  absl::StatusOr<ChangeAccountResult> changed = co_await changer_.Change(std::move(request), deadline);
  co_return changed;
}

void Node::ExecuteFollowUp(FollowUpRequest request, LogTime after, Deadline deadline,
                           DoneOr<FollowUpResult> done) {
  RunWrite(CompleteOrUnknown(originals_,
                             order_writer_.Run(std::move(request), Effect::kReal, after, deadline), deadline),
           std::move(done));
}

void Node::TryOut(Transaction transaction, Deadline deadline, DoneOr<TransactionResult> done) {
  if (IsSettlement(transaction))
    return Run(settlement_writer_.TryOut(std::move(transaction), deadline), std::move(done));
  Run(dry_run_.Run(std::move(transaction), deadline), std::move(done));
}

void Node::TryOutFollowUp(FollowUpRequest request, Deadline deadline, DoneOr<FollowUpResult> done) {
  Run(originals_.With(order_writer_.Run(std::move(request), Effect::kDryRun, LogTime{}, deadline), deadline),
      std::move(done));
}

void Node::TryOutChange(ChangeAccountRequest request, Deadline deadline, DoneOr<ChangeAccountResult> done) {
  Run(dry_run_.RunChange(std::move(request), deadline), std::move(done));
}

void Node::ReadAccount(LedgerKey key, ReadMode mode, LogTime after, Deadline deadline,
                       DoneOr<AccountRead> done) {
  Run(reader_.ReadAccount(std::move(key), mode, after, deadline), std::move(done));
}

void Node::ReadTransaction(LedgerKey key, std::string recovery_token, Deadline deadline,
                           DoneOr<TransferRead> done) {
  Run(originals_.With(follow_ups_.ReadTransaction(std::move(key), std::move(recovery_token), deadline),
                      deadline),
      std::move(done));
}

void Node::ReadBody(LedgerKey key, Deadline deadline, DoneOr<TransferRead> done) {
  Run(transaction_reader_.Read(std::move(key), {}, deadline), std::move(done));
}

void Node::ListAccounts(std::string ledger, std::string prefix, std::string after, size_t limit,
                        ReadMode mode, Deadline deadline, DoneOr<AccountPage> done) {
  Run(reader_.ListAccounts(std::move(ledger), std::move(prefix), std::move(after), limit, mode, deadline),
      std::move(done));
}

void Node::ReadStatement(StatementRequest request, ReadMode mode, LogTime after, Deadline deadline,
                         DoneOr<StatementPage> done) {
  Run(originals_.With(statement_reader_.Read(std::move(request), mode, after, deadline), deadline),
      std::move(done));
}

void Node::ListTransfers(TransferListRequest request, Deadline deadline, DoneOr<TransferPage> done) {
  Run(originals_.With(lister_.List(std::move(request), deadline), deadline), std::move(done));
}

void Node::ReadTrialBalance(std::string ledger, std::optional<LogTime> at, Deadline deadline,
                            DoneOr<TrialBalance> done) {
  Run(trial_balancer_.Read(std::move(ledger), at, deadline), std::move(done));
}

void Node::ReadFeedStart(std::string ledger, Deadline deadline, DoneOr<TrialBalance> done) {
  Run(CloseMoment(node_, std::move(ledger), ClosedShards::kAll, std::nullopt, deadline), std::move(done));
}

void Node::EndEventWaits() {
  node_.ports().executor->Post([this] { event_reader_.EndWaits(); });
}

void Node::ReadChanges(ChangesRequest request, Deadline deadline, DoneOr<ChangesPage> done) {
  Run(paxledger::ReadChanges(node_, std::move(request), deadline), std::move(done));
}

void Node::ReadTransactions(std::vector<LedgerKey> keys, Deadline deadline,
                            DoneOr<std::vector<TransferRead>> done) {
  Run(originals_.With(follow_ups_.ReadMany(std::move(keys), limits::kListPageBytesMax, deadline), deadline),
      std::move(done));
}

void Node::ReadMoment(std::string ledger, std::optional<LogTime> at, Deadline deadline,
                      DoneOr<TrialBalance> done) {
  Run(CloseMoment(node_, std::move(ledger), ClosedShards::kOfLedger, at, deadline), std::move(done));
}

void Node::AwaitTime(LogTime at, Deadline deadline, DoneOr<bool> done) {
  Run(AwaitLogTime(node_, at, deadline), std::move(done));
}

void Node::ReadAuditPage(AuditPageRequest request, Deadline deadline, DoneOr<std::string> done) {
  Run(journal_reader_.Read(std::move(request), deadline), std::move(done));
}

void Node::ReadTree(TreeRequest request, Deadline deadline, DoneOr<TreeRead> done) {
  const ShardId shard = request.shard;
  Run(AskShard(node_, shard, std::move(request), deadline), std::move(done));
}

void Node::ReadEvents(EventsRequest request, DoneOr<EventsPage> done) {
  Run(ReadEventsWithOriginals(std::move(request)), std::move(done));
}

Task<absl::StatusOr<EventsPage>> Node::ReadEventsWithOriginals(EventsRequest request) {
  absl::StatusOr<EventsPage> page = co_await event_reader_.Read(std::move(request));
  if (!page.ok()) co_return page;
  // The request has no deadline, only a time until which to wait for the first event.
  const absl::Status added =
      co_await originals_.Add(&*page, Deadline{node_.now_us() + limits::kRequestTimeoutDefaultUs});
  if (!added.ok()) co_return AsUnavailable(added);
  co_return page;
}

void Node::ChangeRules(RulesRequest request, Deadline deadline, DoneOr<LedgerRules> done) {
  RunWrite(rules_.Change(std::move(request), deadline), std::move(done));
}

void Node::ClosePeriod(CloseRequest request, Deadline deadline, DoneOr<CloseResult> done) {
  RunWrite(closer_.Close(std::move(request), deadline), std::move(done));
}

void Node::ListPeriods(PeriodsRequest request, Deadline deadline, DoneOr<PeriodsPage> done) {
  Run(days_.ListPeriods(std::move(request), deadline), std::move(done));
}

void Node::ReadDays(DaysRequest request, Deadline deadline, DoneOr<DaysPage> done) {
  Run(balances_.ReadDays(std::move(request), deadline), std::move(done));
}

void Node::ReadDayLines(DayLinesRequest request, Deadline deadline, DoneOr<DayLinesPage> done) {
  Run(originals_.With(days_.ReadLines(std::move(request), deadline), deadline), std::move(done));
}

void Node::Search(SearchRequest request, Deadline deadline, DoneOr<SearchPage> done) {
  Run(originals_.With(searcher_.Search(std::move(request), deadline), deadline), std::move(done));
}

void Node::ReadHolds(HoldsRequest request, Deadline deadline, DoneOr<HoldsPage> done) {
  const ShardId shard = ShardOfAccount(request.ledger, request.account, node_.shards());
  Run(AskShard(node_, shard, std::move(request), deadline), std::move(done));
}

void Node::ReadChart(ChartRequest request, Deadline deadline, DoneOr<ChartVersion> done) {
  const ShardId shard = ShardOfRules(request.ledger, node_.shards());
  Run(AskShard(node_, shard, ChartQuestion{shard, std::move(request.ledger), request.version}, deadline),
      std::move(done));
}

void Node::ReadBalances(BalancesRequest request, Deadline deadline, DoneOr<BalancesPage> done) {
  Run(balances_.Read(std::move(request), deadline), std::move(done));
}

void Node::ListUncleared(UnclearedRequest request, Deadline deadline, DoneOr<UnclearedPage> done) {
  Run(balances_.ListUncleared(std::move(request), deadline), std::move(done));
}

void Node::CancelTransaction(LedgerKey key, Deadline deadline, DoneOr<TransferRead> done) {
  RunWrite(originals_.With(follow_ups_.Cancel(std::move(key), deadline), deadline), std::move(done));
}

void Node::ReadOrder(LedgerKey key, Deadline deadline, DoneOr<TransferRead> done) {
  Run(originals_.With(order_reader_.ReadWithTotals(std::move(key), deadline), deadline), std::move(done));
}

void Node::PreviewFollowUp(FollowUpRequest request, Deadline deadline, DoneOr<FollowUpPreview> done) {
  Run(order_writer_.Preview(std::move(request), deadline), std::move(done));
}

void Node::ReadRelated(RelatedRequest request, Deadline deadline, DoneOr<RelatedPage> done) {
  Run(originals_.With(order_reader_.ReadRelated(std::move(request), deadline), deadline), std::move(done));
}

void Node::ResolveHolds(HoldBatchRequest request, LogTime after, Deadline deadline,
                        DoneOr<HoldBatchResult> done) {
  RunWrite(hold_batch_.Run(std::move(request), after, deadline), std::move(done));
}

void Node::DrawFromSources(SourcedRequest request, LogTime after, Deadline deadline,
                           DoneOr<FollowUpResult> done) {
  RunWrite(order_writer_.Draw(std::move(request), after, deadline), std::move(done));
}

void Node::AskNeighbours(std::string question, std::optional<ReplicaId> only, Deadline deadline,
                         Done<std::vector<NeighbourAnswer>> done) {
  Run(neighbours_.Ask(std::move(question), only, deadline), std::move(done));
}

void Node::AnswerNeighbours(NeighbourHandler handler) {
  node_.ports().executor->Post(
      [this, handler = std::move(handler)]() mutable { neighbours_.set_handler(std::move(handler)); });
}

void Node::Report(std::vector<LogIndex> indexes, Done<NodeReport> done) {
  node_.ports().executor->Post(
      [this, indexes = std::move(indexes), done = std::move(done)]() mutable { done(ReportNow(indexes)); });
}

NodeReport Node::ReportNow(const std::vector<LogIndex>& indexes) {
  NodeReport report;
  report.cluster_id = node_.options().cluster_id;
  report.books = node_.options().books;
  report.data_centre = node_.options().data_centre;
  report.self = node_.options().self;
  report.has_quorum = node_.replica().HasQuorum();
  report.disk = node_.ports().engine->disk_use();
  report.archive = archiver_.Report();
  scrubber_.AddTo(&report.archive);
  report.disk_standing = node_.replica().disk_doubt();
  report.disk_waits_for = DiskWaitsFor();
  report.trusted_disks = cluster_.registrar().directory().trusted_disks;
  report.clock_withheld_us = node_.replica().ClockWithheldMicros();
  report.clock_offset_us = node_.replica().ClockOffsetMicros() + report.clock_withheld_us;
  for (ReplicaId node : cluster_.registrar().Up()) {
    if (node != report.self) report.peers_up.push_back(node);
  }
  for (uint32_t shard = 0; shard < node_.shards(); ++shard)
    report.shards.push_back(ReportShard(ShardId{shard}, indexes));
  return report;
}

ShardReport Node::ReportShard(ShardId shard, const std::vector<LogIndex>& indexes) {
  ShardStatus status = node_.replica().Status(shard);
  ShardReport report;
  report.shard = shard;
  report.hosted = node_.Hosts(shard);
  report.owner = status.owner.replica;
  report.members = status.members.members;
  report.comparison = digest_watch_.Of(shard);
  NameDataCentres(&report.comparison);
  if (!report.hosted) return report;
  ShardMachine& machine = node_.machine(shard);
  report.applied = machine.applied();
  report.highest_seen = status.highest_seen;
  report.voting = status.voting;
  report.clock = machine.clock();
  report.digests = machine.digests();
  if (shard.value < indexes.size()) report.digests_at = machine.DigestsAt(indexes[shard.value]);
  report.totals = machine.TotalsByAsset();
  report.clearing = machine.Clearing();
  report.in_doubt = machine.in_doubt();
  report.archive = archiver_.ReportOf(shard);
  return report;
}

void Node::NameDataCentres(ShardComparison* comparison) {
  for (ReplicaComparison& replica : comparison->replicas) {
    const NodeEntry* node = cluster_.registrar().directory().Find(replica.replica);
    if (node != nullptr) replica.data_centre = node->data_centre;
  }
}

Task<std::vector<ShardComparison>> Node::CompareAll(Deadline deadline) {
  std::vector<ShardComparison> comparisons = co_await digest_survey_.Run(deadline);
  for (ShardComparison& comparison : comparisons) NameDataCentres(&comparison);
  co_return comparisons;
}

void Node::CompareReplicas(Deadline deadline, Done<std::vector<ShardComparison>> done) {
  Run(CompareAll(deadline), std::move(done));
}

void Node::ReadCluster(Done<ClusterReport> done) {
  node_.ports().executor->Post([this, done = std::move(done)]() mutable { done(cluster_.Report()); });
}

void Node::ReadLoad(Done<LoadReport> done) { Run(cluster_.ReadLoad(), std::move(done)); }

void Node::ChangeCluster(DirectoryCommand command, Deadline deadline, DoneOr<DirectoryResult> done) {
  Run(cluster_.Propose(std::move(command), deadline), std::move(done));
}

void Node::TrustDisk(std::string name, DoneOr<DiskStanding> done) {
  node_.ports().executor->Post([this, name = std::move(name), done = std::move(done)]() mutable {
    const NodeEntry* self = cluster_.registrar().directory().Find(node_.options().self);
    if (self == nullptr || self->name != name)
      return done(absl::FailedPreconditionError(absl::StrCat(
          "this endpoint is not node ", name, ". Nothing was changed. Send the request to that node")));
    const absl::Status told = node_.replica().TrustDisk();
    if (!told.ok()) return done(told);
    done(DiskStanding::kSure);
  });
}

void Node::AcceptClock(std::string name, DoneOr<int64_t> done) {
  node_.ports().executor->Post([this, name = std::move(name), done = std::move(done)]() mutable {
    const NodeEntry* self = cluster_.registrar().directory().Find(node_.options().self);
    if (self == nullptr || self->name != name) {
      return done(absl::FailedPreconditionError(absl::StrCat(
          "this endpoint is not node ", name, ". Nothing was changed. Send the request to that node")));
    }
    done(node_.guards_clock() ? node_.ports().guard->Accept() : 0);
  });
}

std::vector<std::string> Node::DiskWaitsFor() const {
  std::vector<std::string> names;
  for (ReplicaId replica : node_.replica().DiskWaitsFor()) {
    const NodeEntry* node = cluster_.registrar().directory().Find(replica);
    if (node != nullptr) names.push_back(node->name);
  }
  return names;
}

void Node::ListDoubtful(Done<std::vector<DoubtfulTransaction>> done) {
  node_.ports().executor->Post(
      [this, done = std::move(done)]() mutable { done(cluster_.fleet().Doubtful()); });
}

void Node::Ready(Done<absl::Status> done) {
  node_.ports().executor->Post([this, done = std::move(done)]() mutable { done(ReadyNow()); });
}

void Node::ReadyForSomeShard(Done<absl::Status> done) {
  node_.ports().executor->Post(
      [this, done = std::move(done)]() mutable { done(ReadyNow(Needed::kSomeShard)); });
}

void Node::ListSegments(SegmentListQuestion question, Deadline deadline, DoneOr<SegmentListAnswer> done) {
  Run(AskOnEventLoop(&node_, question, deadline), std::move(done));
}

void Node::RepairSegment(SegmentRepairQuestion question, Deadline deadline,
                         DoneOr<SegmentRepairAnswer> done) {
  Run(AskOnEventLoop(&node_, std::move(question), deadline), std::move(done));
}

absl::Status Node::ReadyNow(Needed needed) const {
  switch (phase_) {
    case Phase::kStarting:
      return absl::UnavailableError("the node is starting");
    case Phase::kDraining:
      return absl::UnavailableError("the node is stopping");
    case Phase::kServing:
      break;
  }
  if (node_.replica().disk_standing() != DiskStanding::kSure) {
    return absl::UnavailableError(
        absl::StrCat("the disk of this node may be an older copy; the node is waiting for a response from ",
                     absl::StrJoin(DiskWaitsFor(), ", ")));
  }
  std::vector<ShardId> shards;
  for (ShardId shard; shard.value < node_.shards(); ++shard.value) {
    if (needed == Needed::kAllShards || node_.replica().HearsMajority(shard)) shards.push_back(shard);
  }
  if (needed == Needed::kAllShards ? !node_.replica().HasQuorum() : shards.empty())
    return absl::UnavailableError("this node cannot reach a majority of data centres");
  if (absl::Status may = node_.replica().MayBegin(); !may.ok()) return may;
  for (const ShardId shard : shards) {
    if (behind_.contains(shard)) return absl::UnavailableError("shards are catching up");
    if (!node_.Hosts(shard) && node_.remote().HostsOf(shard).empty())
      return absl::UnavailableError("at least one shard has no reachable node");
  }
  return absl::OkStatus();
}

}  // namespace paxledger
