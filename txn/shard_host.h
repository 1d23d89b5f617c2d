#pragma once

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "base/async/task.h"
#include "base/digest.h"
#include "base/metrics/metrics.h"
#include "txn/archive/archive_scrubber.h"
#include "txn/balances/shard_balances.h"
#include "txn/compare/digest_watch.h"
#include "txn/context/node_context.h"
#include "txn/context/node_messages.h"
#include "txn/context/vote_board.h"
#include "txn/days/day_books.h"
#include "txn/index/index_audit.h"
#include "txn/index/searcher.h"
#include "txn/list_watches.h"
#include "txn/read/event_reader.h"
#include "txn/read/journal_reader.h"
#include "txn/read/last_change.h"
#include "txn/read/reader.h"
#include "txn/read/statement_reader.h"
#include "txn/read/transfer_lister.h"
#include "txn/read/tree_reader.h"
#include "txn/read/trial_balance.h"
#include "txn/shard/limits.h"
#include "txn/write/account_changer.h"
#include "txn/write/account_opener.h"
#include "txn/write/dry_run.h"
#include "txn/write/follow_ups.h"
#include "txn/write/transaction_reader.h"

namespace paxledger {

/// The parts of a node that the handlers of calls use.
struct NodeParts {
  NodeContext& node;
  AccountOpener& opener;
  AccountChanger& changer;
  Reader& reader;
  TransactionReader& transaction_reader;
  StatementReader& statement_reader;
  EventReader& event_reader;
  FollowUps& follow_ups;
  DryRun& dry_run;
  TransferLister& lister;
  TrialBalancer& trial_balancer;
  JournalReader& journal_reader;
  DigestWatch& digest_watch;
  TreeReader& tree_reader;
  RulesKeeper& rules;
  DayBooks& days;
  Searcher& searcher;
  ShardBalances& balances;
  LastChangeReader& last_change;
  ArchiveScrubber& scrubber;
  IndexAudit& index_audit;
};

/// Answers the gateways of other nodes for the shards that are hosted here (ADR 0008): the other end of `RemoteShards`.
/// Questions are answered by the code that answers this node's own clients. What is too much is refused, and asked elsewhere.
/// Owns:    the watches of other nodes, which end, at the latest, limits::kVoteWatchUs after they began.
/// Threads: the node's strand.
class ShardHost : public VoteRelay, public ShardAnswerer {
 public:
  explicit ShardHost(NodeParts parts);
  ShardHost(const ShardHost&) = delete;
  ShardHost& operator=(const ShardHost&) = delete;

  void OnWatch(ReplicaId from, WatchTry watch);
  void OnWatch(ReplicaId from, const WatchTries& watch) { lists_.Begin(from, watch); }
  void OnEndWatch(ReplicaId from, EndWatch end);
  void OnQuestion(ReplicaId from, Question question);
  /// A planned stop: questions are refused from now on.
  void Stop() { stopped_ = true; }
  /// Questions that are being answered.
  size_t running() const { return running_; }

  // ShardAnswerer
  Task<absl::StatusOr<AnswerBody>> AnswerHere(QuestionBody question, ReadScope until) override;

  // VoteRelay
  void OnVote(ShardId shard, const Vote& vote) override;
  bool Awaits(const Digest& digest) const override {
    return lists_.Awaits(digest) || (!watchers_.empty() && watchers_.contains(digest));
  }
  void OnApplied() override { lists_.OnApplied(); }
  void OnDistrusted(ShardId shard) override;

 private:
  using WatchName = std::pair<ReplicaId, uint64_t>;
  struct Watcher {
    ReplicaId gateway;
    uint64_t watch;
    ShardId shard;
    TimerId timer;
  };

  void Forget(WatchName name);
  void Refuse(ReplicaId from, uint64_t watch);
  /// Every shard that the question is about is hosted here.
  bool Suits(const QuestionBody& body) const;
  /// Errors: kResourceExhausted  its rank has no room; kDeadlineExceeded  nobody waits for the answer any more
  absl::Status Admit(ReplicaId from, const Question& question);
  Task<void> Serve(ReplicaId from, Question question);

  NodeContext& node_;
  NodeParts parts_;
  absl::flat_hash_map<Digest, std::vector<Watcher>> watchers_;
  absl::flat_hash_map<WatchName, Digest> names_;
  std::map<ReplicaId, size_t> watches_of_;
  size_t running_ = 0;
  std::map<MethodPolicy::Rank, size_t> running_of_;
  bool stopped_ = false;
  Counter& questions_;
  Counter& refused_;
  Gauge& watches_;
  ListWatches lists_;
};

}  // namespace paxledger
