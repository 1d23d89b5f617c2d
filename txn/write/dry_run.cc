#include "txn/write/dry_run.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "txn/shard/placement.h"
#include "txn/write/open_plans.h"

namespace paxledger {
namespace {

constexpr uint32_t kRoundsMax = 8;
constexpr absl::Duration kFencePause = absl::Milliseconds(50);

/// Who runs the transaction joins the latest attempt, or begins the one after it if that was aborted.
uint32_t AttemptToJoin(const std::vector<ShardVote>& votes) {
  uint32_t attempt = 1;
  for (const auto& [shard, vote] : votes) {
    const bool aborted = vote.kind == VoteKind::kFinished && vote.finished.kind == DecisionKind::kAborted;
    if (aborted || vote.kind == VoteKind::kSuperseded)
      attempt = std::max(attempt, vote.of.attempt + (aborted ? 1 : 0));
  }
  return attempt;
}

/// Somebody else's request is the first, as the coordinator has it: the id's home voted on that.
bool WasSent(const std::vector<ShardVote>& votes, ShardId home) {
  return std::any_of(votes.begin(), votes.end(), [home](const ShardVote& v) {
    return v.vote.kind == VoteKind::kFinished || (v.shard == home && v.vote.made_by != ReplicaId{});
  });
}

/// The shards on this node that lack the debit account of a transfer without an asset. It may have been opened a moment ago.
std::vector<ShardId> HostedWithoutAsset(NodeContext& node, const Transaction& body) {
  std::set<ShardId> shards;
  for (const Transfer& transfer : body.transfers) {
    const LedgerKey debit = DebitKey(body, transfer);
    const ShardId shard = ShardOfAccount(debit.ledger, debit.id, node.shards());
    if (transfer.asset.empty() && node.Hosts(shard) && AssetOf(node, debit) == nullptr) shards.insert(shard);
  }
  return {shards.begin(), shards.end()};
}

}  // namespace

Task<absl::StatusOr<TransactionResult>> DryRun::Run(Transaction transaction, ReadScope scope,
                                                    Decline decline) {
  PrepareCommand prepare;
  prepare.decline = decline;
  prepare.of = Try{{transaction.ledger, transaction.id}, TransactionDigest(transaction), 1};
  prepare.participants = Participants(transaction, node_.shards());
  const ShardId home = ShardOfTransaction(transaction.ledger, transaction.id, node_.shards());
  prepare.body = std::move(transaction);
  if (const int64_t until_us = node_.OverdueUntil(node_.now_us()))
    prepare.body.submission.Edit().overdue_until_us = until_us;
  TransactionResult result;
  if (const absl::Status valid = CheckTxnCommand(EncodeTxnCommand(prepare)); !valid.ok()) {
    result.state = TransactionState::kInvalid;
    result.Explain(valid);
    co_return result;
  }
  if (!scope.is_shared()) scope = node_.NewScope(scope);
  for (uint32_t round = 0; round < kRoundsMax && !scope.Passed(node_.now_us());) {
    co_await node_.remote().LearnAssets(UnknownAssets(node_, prepare.body), Freshness::kBarrier, scope);
    // A shard cannot judge a transfer whose asset it does not know, and would name a later one.
    const absl::Status caught_up = co_await node_.BarrierAll(HostedWithoutAsset(node_, prepare.body), scope);
    if (!caught_up.ok()) co_return caught_up;
    prepare.assets = UnnamedAssets(node_, prepare.body);
    absl::StatusOr<std::vector<ShardVote>> votes = co_await AskAll(prepare, scope);
    scope = node_.NewScope(scope);  // for another round
    if (!votes.ok()) co_return votes.status();
    const uint32_t attempt = AttemptToJoin(*votes);
    if (attempt > prepare.of.attempt) {
      prepare.of.attempt = attempt;
      ++round;
      continue;
    }
    auto told = std::find_if(votes->begin(), votes->end(),
                             [](const ShardVote& v) { return v.vote.kind == VoteKind::kFinished; });
    result = ResultOf(told != votes->end() ? told->vote.finished : Decide(*votes));
    const bool final =
        result.state == TransactionState::kCommitted || result.state == TransactionState::kRefused;
    result.replayed = final && WasSent(*votes, home);
    if (!result.replayed) result.committed_at = LogTime{};  // nobody knows yet
    result.unrecorded = !result.replayed;
    result.shards = prepare.participants;
    result.assets = UnnamedAssets(node_, prepare.body);
    if (result.state != TransactionState::kContended) co_return result;
    std::vector<Blocker> blockers;
    for (ShardVote& vote : *votes)
      std::move(vote.vote.blockers.begin(), vote.vote.blockers.end(), std::back_inserter(blockers));
    if (blockers.empty() && IsExpanded(prepare.body)) co_return result;  // its guards may never hold again
    if (blockers.empty()) {  // a fence or a gate, which ends by itself
      co_await SleepFor(*node_.ports().executor, kFencePause);
      continue;
    }
    co_await settler_.SettleAll(std::move(blockers), scope.monotonic_us);
    ++round;
  }
  const absl::Status archive = node_.history().CheckCanVote(prepare.participants, EncodeTxnCommand(prepare));
  if (!archive.ok()) co_return archive;
  result.state = TransactionState::kContended;
  co_return result;
}

Task<absl::StatusOr<ChangeAccountResult>> DryRun::RunChange(ChangeAccountRequest request, Deadline deadline) {
  const ShardId shard = ShardOfAccount(request.key.ledger, request.key.id, node_.shards());
  if (request.settings.closed && node_.strict()) {
    const absl::StatusOr<std::optional<LedgerKey>> plan = co_await FindOpenPlan(node_, request.key, deadline);
    if (!plan.ok()) co_return plan.status();
    if (plan->has_value())
      co_return ChangeAccountResult{ChangeStatus::kRefused, Outcome::kAccountNotEmpty, {}, *plan};
  }
  const std::string command = EncodeTxnCommand(ChangeAccountCommand{std::move(request.key), request.version,
                                                                    std::move(request.settings), LogTime{},
                                                                    std::nullopt, request.new_limit});
  for (uint32_t round = 0; round < kRoundsMax && !deadline.Passed(node_.now_us()); ++round) {
    absl::StatusOr<TryOutAnswer> answer =
        co_await AskShard(node_, shard, TryOutQuestion{shard, command}, deadline);
    if (!answer.ok()) co_return answer.status();
    std::optional<Vote>& vote = answer->vote;
    if (!vote.has_value()) co_return ChangeAccountResult{ChangeStatus::kOtherVersion, {}, {}};
    if (vote->kind == VoteKind::kPrepared) co_return ChangeAccountResult{ChangeStatus::kDone, {}, {}};
    if (vote->kind == VoteKind::kRefused)
      co_return ChangeAccountResult{ChangeStatus::kRefused, vote->refusal, {}};
    co_await settler_.SettleAll(std::move(vote->blockers), deadline.monotonic_us);
  }
  co_return absl::UnavailableError("the account was too busy for a dry run of the change");
}

Task<absl::StatusOr<std::vector<ShardVote>>> DryRun::AskAll(PrepareCommand prepare, ReadScope scope) {
  const std::vector<ShardId> shards = prepare.participants;
  const uint32_t attempt = prepare.of.attempt;
  const std::string command = EncodeTxnCommand(std::move(prepare));
  const absl::Status reached =
      co_await node_.ReachAll(std::set<ShardId>(shards.begin(), shards.end()), scope);
  if (!reached.ok()) co_return reached;
  std::vector<ShardVote> votes;
  for (ShardId shard : shards) {
    absl::StatusOr<TryOutAnswer> answer =
        co_await AskShard(node_, shard, TryOutQuestion{shard, command}, scope);
    if (!answer.ok()) co_return answer.status();
    std::optional<Vote>& vote = answer->vote;
    const bool senseless =
        !vote.has_value() || (vote->kind == VoteKind::kSuperseded && vote->of.attempt <= attempt);
    if (senseless) co_return absl::UnavailableError("a shard returned no usable result for the dry run");
    votes.push_back({shard, *std::move(vote)});
  }
  co_return votes;
}

Task<absl::StatusOr<TryOutAnswer>> DryRun::VoteHere(TryOutQuestion question, ReadScope scope) {
  const absl::Status reached = co_await node_.Reach(question.shard, scope);
  if (!reached.ok()) co_return reached;
  if (!node_.Hosts(question.shard))
    co_return absl::UnavailableError("the shard moved to another node meanwhile");
  co_return TryOutAnswer{node_.machine(question.shard).TryOut(question.command, LogTime{node_.wall_us()})};
}

}  // namespace paxledger
