#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "absl/container/flat_hash_map.h"
#include "absl/functional/any_invocable.h"
#include "base/async/task.h"
#include "base/clock.h"
#include "base/digest.h"
#include "base/metrics/metrics.h"
#include "base/retry_budget.h"
#include "txn/context/batch_pace.h"
#include "txn/context/node_context.h"
#include "txn/context/write_requests.h"
#include "txn/write/convoys.h"
#include "txn/write/order.h"
#include "txn/write/settler.h"

namespace paxledger {

/// Runs transactions to their outcome: Execute or Prepare to all participants at once, votes, decision,
/// answer, Finish (transactions.md rules 2-4, 7, 17). Calls for one body on one node share one run. Of calls with many transactions
/// some are begun at a time, in turn and in their order (`BatchPace`), the plain ones in `Convoys`; a call with one never waits for them.
/// Threads: the node's strand.
class Coordinator : private Convoys::Owner {
 public:
  Coordinator(NodeContext& node, Settler& settler);
  Coordinator(const Coordinator&) = delete;
  Coordinator& operator=(const Coordinator&) = delete;

  /// See PaymentService::Execute.
  void Execute(TransactionBatch transactions, LogTime after, Deadline deadline,
               absl::AnyInvocable<void(std::vector<TransactionResult>)> done);
  /// The same for one transaction, which the shards are to refuse if `decline` says so and its id has no outcome yet.
  Task<TransactionResult> ExecuteOne(Transaction transaction, Decline decline, LogTime after,
                                     Deadline deadline);
  /// The same for a derived transaction. Each attempt after one that was aborted gets its body from `expand`.
  Task<TransactionResult> ExecuteDerived(Expansion first, Expander expand, Deadline deadline);

  /// Calculates a settlement for each attempt after the first. `Execute` gets the body of the first.
  using SettlementExpander = std::function<Task<absl::StatusOr<Expansion>>(Transaction, Deadline)>;
  void set_settlement_expander(SettlementExpander expand) { expand_settlement_ = std::move(expand); }

  /// Transactions that were not begun, not answered, or not seen finished everywhere.
  size_t in_flight() const { return in_flight_ + waiting_transactions_; }

 private:
  using Batch = CallAnswers;
  using Caller = AnswerPlace;
  struct Run;
  struct Waiting;
  using Whom = VoteBoard::TallyWatch::Whom;
  enum class Collected : uint8_t { kSettled, kTimedOut, kNothingProposed };

  /// `weight`: in `pace_`; 0 of what does not wait for its turn.
  void Start(Caller caller, LogTime after, Deadline deadline, size_t weight, Decline decline = {},
             std::shared_ptr<const Expander> expand = nullptr, const Digest* known_digest = nullptr);
  Task<TransactionResult> ExecuteAlone(Expansion first, std::shared_ptr<const Expander> expand,
                                       Deadline deadline);
  /// `sent`: its first attempt, by a convoy.
  std::unique_ptr<Run> NewRun(TransactionOrder order, std::optional<Sending> sent);
  /// Hashes some bodies from `first` on at the same time, which is faster, and has their ids fetched from memory.
  void LookAhead(Waiting& call, size_t first);
  void StartNext();
  void StartSoon();
  void GiveUpWaiting();
  void Join(Run& run, const std::shared_ptr<Batch>& batch, size_t item, Deadline deadline);
  Task<void> Drive(std::unique_ptr<Run> owned);
  Task<void> HearHosts(Run& run);
  Task<void> LearnAssets(Run& run, Freshness freshness);
  Task<Collected> Collect(Run& run);
  Task<void> FillAssets(Run& run);
  Task<bool> GiveWay(Run& run);
  /// False: the request may not run in the new state.
  Task<bool> ExpandAgain(Run& run);
  /// False: the deadline comes before.
  Task<bool> BackOff(Run& run);
  /// No time is left for another attempt.
  void AnswerBlocked(Run& run);
  /// The Prepare of the attempt after the one that was aborted.
  static std::string EncodeNextPrepare(Run& run);
  /// What would block the next attempt on the shards that are hosted here.
  std::vector<Blocker> BlockersHere(Run& run);
  Task<void> FinishEverywhere(Run& run);
  /// Waits for the participants to finish. Each round but round 0 sends Finish again.
  Task<void> AwaitFinish(Run& run, uint32_t first_round);
  Task<void> FinishAfterConvoy(std::unique_ptr<Run> run, uint32_t first_round);
  Task<void> Linger(Run& run);

  void KeepTimes(Run& run);
  /// Gives it the time and the attempt.
  void NoteStep(Run& run, TryTimes::Step step);
  void AskHere(Run& run, Whom whom);
  void NoteOthers(Run& run);
  /// Looks for what others did of an attempt of which nothing was sent from here.
  void BeginAttempt(Run& run);
  /// The outcome is not the doing of this run, as far as is known.
  bool IsReplay(Run& run);
  bool BoundElsewhere(Run& run);
  /// Tells the callers that the outcome is unknown, if a vote cannot come because this node has lost a majority.
  void ReleaseIfCutOff(Run& run);
  void Send(Run& run, const std::vector<ShardId>& shards, uint32_t tries);
  void Answer(Run& run, TransactionResult result);
  TransactionResult DecidedResult(Run& run);
  void AnswerInDoubt(Run& run);
  void Leave(Run& run);
  /// Tells metrics and pace of an answer.
  void Count(std::string_view ledger, const TransactionResult& result, uint32_t attempts, int64_t began_us,
             size_t weight, int64_t timeout_us);

  // Convoys::Owner
  void OnDecided(const TransactionOrder& order, TransactionResult&& result) override;
  void OnFinished() override { --in_flight_; }
  void OnLeft(TransactionOrder order, std::optional<Sending> sending) override;
  void OnLateVote(const Digest& digest, ReplicaId made_by) override;
  void OnLeftUnfinished(TransactionOrder order, Tally tally, uint32_t round) override;

  NodeContext& node_;
  Settler& settler_;
  Convoys convoys_;
  SettlementExpander expand_settlement_;
  absl::flat_hash_map<Digest, Run*> running_;
  size_t in_flight_ = 0;
  BatchPace pace_;
  Sha256Batch hasher_;
  ByteBuffer command_;
  std::deque<std::shared_ptr<Waiting>> waiting_;  // who is next stands first
  size_t waiting_transactions_ = 0;
  bool starting_ = false;                           // `StartNext` runs, or will
  static constexpr uint32_t kAttemptsCounted = 16;  // more count as so many
  Counter* outcomes_[static_cast<size_t>(TransactionState::kInvalid) + 1] = {};
  Counter* attempts_needed_[kAttemptsCounted];
  RetryBudget again_;
  Counter& attempts_;
  Counter& resubmissions_;
  Counter& blocked_;
  LatencyHistogram& latency_;
  Gauge& waiting_gauge_;
};

}  // namespace paxledger
