#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "absl/functional/any_invocable.h"
#include "absl/status/status.h"
#include "base/async/task.h"
#include "base/clock.h"
#include "base/strong_id.h"
#include "cluster/directory.h"
#include "replication/core/limits.h"
#include "replication/driver/replica.h"
#include "txn/context/history_reader.h"
#include "txn/context/node_mail.h"
#include "txn/context/read_scope.h"
#include "txn/context/remote_shards.h"
#include "txn/context/vote_board.h"
#include "txn/context/wakeup.h"
#include "txn/shard/command.h"
#include "txn/shard/shard_machine.h"

namespace paxledger {

struct NodeOptions {
  std::string cluster_id;
  BooksId books;                   // keys digests; of no id: of this cluster
  std::vector<LogIndex> begun_at;  // see ReplicaOptions
  std::string data_centre;
  ReplicaId self;
  std::vector<ReplicaId> members;  // all nodes of the creation document
  uint32_t shards = 0;
  std::vector<std::vector<ReplicaId>> placement;  // see ReplicaOptions
  /// Of the creation document; no nodes: one in each data centre, called dc1, dc2, ...
  Directory creation;
  std::map<std::string, std::string> creation_addresses;  // by node name
  Directory heard;                                        // before the node was made; version 0: nothing
  std::vector<ShardRouting> routing;                      // see ReplicaOptions
  Digest genesis;                                         // SHA-256 of the creation document
  uint32_t checkpoint_commands = 16384;
  uint64_t events_kept_for_tests = 0;   // of a shard, for webhooks; 0: the usual limits
  size_t cached_accounts_max = 50'000;  // of a shard, where there is no bound by bytes:
  size_t accounts_memory_bytes = 0;     // of all shards together; 0: see above
  size_t id_filters_memory_bytes = 0;
  size_t index_memory_bytes = size_t{32} << 20;  // for the tails of all indexes
  CatchUpOptions catch_up;
  uint32_t level_max = kLevelMax;                        // that this release knows
  std::function<void(uint32_t level)> on_unknown_level;  // see RegistrarOptions
  int64_t stop_note_us = limits::kStopNoteUs;
  bool convoys = true;  // false: each transaction of a batch goes alone, which must come to the same
  std::string door;     // host:port that it announces to clients; empty: none
  std::string machine;  // the label that it announces; empty: it has a machine of its own
  bool default_settings = false;  // it passes the cluster's settings on, and ignores them
  ArchiveOptions archive;
};

/// Answers questions about the shards that are hosted here.
class ShardAnswerer {
 public:
  virtual ~ShardAnswerer() = default;
  virtual Task<absl::StatusOr<AnswerBody>> AnswerHere(QuestionBody question, ReadScope scope) = 0;
};

/// What the tasks of a node share: its replica, the machines of the shards that are hosted here, the way to those that are
/// not, and the means to wait.
/// Owns:    all of it but the ports.
/// Threads: the node's strand.
class NodeContext {
 public:
  NodeContext(NodeOptions options, ReplicaPorts ports);
  NodeContext(const NodeContext&) = delete;
  NodeContext& operator=(const NodeContext&) = delete;
  /// Abandons the tasks: the strand must have stopped for good.
  ~NodeContext();

  const NodeOptions& options() const { return options_; }
  const ReplicaPorts& ports() const { return ports_; }
  Replica& replica() { return replica_; }
  const Replica& replica() const { return replica_; }
  /// What drives the log of a shard, given the machine of its ledger: that, or one that has others beside it.
  using Compose = std::function<StateMachine&(ShardId, StateMachine& ledger)>;
  /// Reads what the disk holds. `ready` as Replica::Recover.
  [[nodiscard]] absl::Status Recover(Compose compose, absl::AnyInvocable<void()> ready);
  /// Told, on the strand, of a shard whose replica was put here after the start: it must catch up.
  void set_hosted_handler(std::function<void(ShardId)> handler) { hosted_handler_ = std::move(handler); }

  /// Most replicas have another state of the shard: what the one here says counts no more, and whoever waits for it asks another host.
  void Distrust(ShardId shard);
  /// Of any shard, since this process began.
  bool was_distrusted() const { return was_distrusted_; }

  /// A replica of the shard is here and may answer. False: ask `remote()`.
  bool Hosts(ShardId shard) const { return replica_.CanAnswer(shard); }
  /// Likewise, be it right or wrong: for who wants to know just what this replica says.
  bool HasState(ShardId shard) const { return replica_.CanCompare(shard); }
  /// Only of a shard whose state is here; after each wait that must be asked again.
  ShardMachine& machine(ShardId shard) { return *machines_[shard.value]; }
  uint32_t shards() const { return options_.shards; }
  /// The format level that is in force in the cluster, as far as this node has heard.
  uint32_t level() const { return replica_.level(); }
  bool strict() const { return IsActive(Feature::kStrictOrder, level()); }
  /// The setting timers.paused. Only the senders of commands may look at it.
  bool timers_paused() const { return timers_paused_; }
  void set_timers_paused(bool paused) { timers_paused_ = paused; }
  /// Submission::overdue_until_us for a request that began at that monotonic time. Before level 13 it is 0.
  int64_t OverdueUntil(int64_t began_us);
  std::vector<ShardId> HostedShards() const;
  void set_answerer(ShardAnswerer* answerer) { answerer_ = answerer; }
  /// Asks a shard, wherever it is hosted: see AskShard.
  Task<absl::StatusOr<AnswerBody>> Ask(ShardId shard, QuestionBody question, ReadScope scope) {
    return Hosts(shard) ? answerer_->AnswerHere(std::move(question), scope)
                        : remote_.AskAny(shard, std::move(question), scope);
  }
  RemoteShards& remote() { return remote_; }
  const RemoteShards& remote() const { return remote_; }
  HistoryReader& history() { return history_; }
  NodeMail& mail() { return mail_; }
  VoteBoard& board() { return board_; }
  WakeQueue& wakes() { return wakes_; }
  Timers& timers() { return timers_; }
  TaskGroup& tasks() { return tasks_; }
  Counter& counter(std::string_view name) { return ports_.metrics->counter(name); }

  int64_t now_us() { return ports_.clock->MonotonicMicros(); }
  int64_t wall_us() { return ports_.clock->WallMicros(); }
  /// A point on this node's wall clock as one on its monotonic clock, and back. Both saturate.
  int64_t MonotonicOf(int64_t wall_us);
  int64_t WallOf(int64_t monotonic_us);
  /// False only where a simulation plays a release from before transactions.md rule 19.
  bool guards_clock() const { return ports_.guard != nullptr; }
  /// Whether `time` is more than the allowed skew ahead of this node's clock (rule 19).
  bool IsAhead(LogTime time) { return guards_clock() && time.value > wall_us() + limits::kClockSkewMaxUs; }
  /// Waits for as long as this node's clock needs to reach `at`.
  /// Errors: kDeadlineExceeded  that would take until after the deadline; returned at once
  Task<absl::Status> SleepUntil(LogTime at, Deadline deadline);
  /// After how long a command that was not seen applied is submitted again: as long as several commits
  /// usually take.
  int64_t PatienceMicros();
  /// The same after `tries` in vain, and a little more by chance, so that not all send again at once.
  int64_t DrawPatienceMicros(uint32_t tries);
  /// Grows when a peer is lost or falls silent, or a machine here is distrusted: what waits for them is submitted again at once, routed
  /// anew, and asked of others. All waits end then.
  uint64_t peer_losses() const { return peer_losses_; }
  /// This node has lost the majority of one of the shards, so no request should wait for it. All waits end when that becomes true.
  bool IsCutOff(const std::vector<ShardId>& shards) const;

  /// See Replica::Submit.
  /// Errors: also kInvalidArgument  no shard could decode the command, so none would ever respond to it
  [[nodiscard]] absl::Status Submit(ShardId shard, std::string_view encoded, Urgency urgency,
                                    uint32_t attempt) {
    if (absl::Status valid = CheckTxnCommand(encoded); !valid.ok()) return valid;
    return replica_.Submit(shard, MachineId::kTxn, encoded, urgency, attempt);
  }
  /// A scope that begins now, or at the monotonic time `began_us` if that is not 0.
  ReadScope NewScope(Deadline deadline, int64_t began_us = 0) const;
  /// A read barrier of a hosted shard, unless the scope has passed one.
  /// Errors: as Replica::ReadBarrier
  Task<absl::Status> Reach(ShardId shard, ReadScope scope);
  /// The same, wherever the shard is hosted.
  Task<absl::Status> ReachAnywhere(ShardId shard, ReadScope scope);
  /// Runs the barriers of several shards at once, wherever they are hosted, so that the reads that follow do not wait for one each.
  /// Those reads still call Reach.
  Task<absl::Status> ReachAll(std::set<ShardId> shards, ReadScope scope);
  /// What a barrier that serves the scope has returned, here or at a host; 0: none has.
  LogIndex Reached(ShardId shard, const ReadScope& scope) const;
  /// Numbers a barrier that begins now. NotePassed gets it back, with its index.
  PassedBarrier BeginBarrier() { return {++barriers_begun_, now_us()}; }
  void NotePassed(ShardId shard, const PassedBarrier& barrier);
  /// Read barriers of several hosted shards beside each other; ok when all are.
  /// Errors: as Replica::ReadBarrier.
  Task<absl::Status> BarrierAll(std::vector<ShardId> shards, Deadline deadline);
  /// Waits until the clock of a hosted shard is at least `at`, writing a Close where it is behind (rules 9 and 10).
  /// Errors: kDeadlineExceeded, kResourceExhausted
  ///         kUnavailable  no majority, or the shard is hosted here no more
  Task<absl::Status> RaiseClock(ShardId shard, LogTime at, Deadline deadline);
  /// Shows `tallies` what `shards`, hosted here or not, know of their tries; with kBarrier what they had chosen when this
  /// was called. Clocks of shards that are not hosted here are raised as well (see VotesQuestion).
  /// Errors: as BarrierAll and RemoteShards::LearnVotes; what was learned is seen nevertheless
  Task<absl::Status> LearnVotes(std::vector<Tally*> tallies, std::vector<ShardId> shards, Freshness freshness,
                                LogTime raise_to, Deadline deadline);

 private:
  void AskAnew();
  std::unique_ptr<ShardMachine> MakeMachine(ShardId shard);
  ShardMachine& MachineFor(ShardId shard);

  NodeOptions options_;
  ReplicaPorts ports_;
  Timers timers_;
  WakeQueue wakes_;
  RemoteShards remote_;
  VoteBoard board_;
  HistoryReader history_;
  std::shared_ptr<StateMemory> state_memory_;            // null: each shard has a bound of its own
  std::vector<std::unique_ptr<ShardMachine>> machines_;  // null: never hosted since the start
  std::function<void(ShardId)> hosted_handler_;
  ShardAnswerer* answerer_ = nullptr;
  bool timers_paused_ = false;
  Replica replica_;
  NodeMail mail_;
  TaskGroup tasks_;
  std::vector<PassedBarrier> passed_;  // by shard
  uint64_t barriers_begun_ = 0;
  uint64_t peer_losses_ = 0;
  bool recovered_ = false;
  bool was_distrusted_ = false;
};

/// Asks a shard, wherever it is hosted, and waits for its answer.
/// Errors: as RemoteShards::Ask
template <class Kind>
Task<absl::StatusOr<AnswerTo<Kind>>> AskShard(NodeContext& node, ShardId shard, Kind question,
                                              ReadScope scope) {
  absl::StatusOr<AnswerBody> answer = co_await node.Ask(shard, std::move(question), scope);
  if (!answer.ok()) co_return answer.status();
  co_return std::get<AnswerTo<Kind>>(*std::move(answer));
}
/// The same for JoinAll. `answer` must stand until then.
template <class Kind>
Task<absl::Status> AskShard(NodeContext& node, ShardId shard, Kind question, ReadScope scope,
                            AnswerTo<Kind>* answer) {
  absl::StatusOr<AnswerTo<Kind>> told = co_await AskShard(node, shard, std::move(question), scope);
  if (!told.ok()) co_return told.status();
  *answer = *std::move(told);
  co_return absl::OkStatus();
}

/// A body as a gateway sent it.
struct RecordedBody {
  Transaction transaction;
  /// Wall clock: until then the request that sent it may begin another attempt. Its Prepare says so; of an Execute
  /// it is the longest that a request may last.
  int64_t live_until_us = 0;
};

/// The body of a transaction, from the journal of a shard that records it.
/// Errors: kNotFound     the shard does not hold the body (it only saw a Resolve)
///         kUnavailable  its entry is not here yet: see FetchBodies
///         kDataLoss     its entry is damaged here: see FetchBodies
absl::StatusOr<RecordedBody> ReadBody(NodeContext& node, ShardId shard, const TransactionRecord& record);

/// Gets entries that hold bodies of `key` and cannot be read here from peers, so that `ReadBody` finds them for a while.
/// Errors: kUnavailable  nobody had one in time, or the shard moved away
Task<absl::Status> FetchBodies(NodeContext& node, ShardId shard, LedgerKey key, Deadline deadline);

/// What a decision says of a transaction; its participants and assets are for the caller to add.
TransactionResult ResultOf(const Decision& decision);

/// Sends the decision of `tally` to the participants that may not have it. If it is lost, the caller or recovery sends it again.
void SendFinish(NodeContext& node, const Tally& tally, Urgency urgency, uint32_t round);
/// Null: not known here.
const std::string* AssetOf(NodeContext& node, const LedgerKey& account);
/// The assets of the debit accounts of `body`, as known here; nothing where every transfer names its own.
std::vector<std::string> UnnamedAssets(NodeContext& node, TransactionRef body);
/// Fills in the list of a Prepare, as far as it is known here. Returns the shards of the debit accounts that are not.
std::vector<ShardId> ReadAssets(NodeContext& node, TransactionRef body, std::vector<std::string>* assets);
/// Completes such a list for debit accounts that an earlier transfer credits, and may open.
void InferAssets(TransactionRef body, std::vector<std::string>* assets);
/// The debit accounts of transfers that name no asset which live on other nodes and are not known here: see
/// RemoteShards::LearnAssets.
std::vector<LedgerKey> UnknownAssets(NodeContext& node, TransactionRef body);

/// Shows `tally` what the machines of this node know of its try.
void AskMachines(NodeContext& node, Tally& tally);

}  // namespace paxledger
