#include "txn/shard_host.h"

#include <algorithm>
#include <type_traits>
#include <utility>
#include <variant>

#include "base/mark.h"
#include "txn/archive/segment_check.h"
#include "txn/read/change_reader.h"
#include "txn/read/settlement_reader.h"
#include "txn/shard/limits.h"
#include "txn/shard/placement.h"

namespace paxledger {

namespace {

absl::Status NotHosted() { return absl::AbortedError("the shard is not hosted here"); }

size_t SlotsOf(MethodPolicy::Rank rank) {
  if (rank == MethodPolicy::Rank::kBulk) return limits::kPeerQuestionsMax / 8;
  return rank == MethodPolicy::Rank::kRead ? limits::kPeerQuestionsMax / 2 : limits::kPeerQuestionsMax;
}

}  // namespace

ShardHost::ShardHost(NodeParts parts)
    : node_(parts.node),
      parts_(parts),
      questions_(node_.counter("paxledger_host_questions_total")),
      refused_(node_.counter("paxledger_host_refused_total")),
      watches_(node_.ports().metrics->gauge("paxledger_host_watches")),
      lists_(node_, watches_, refused_) {}

// --- watches --------------------------------------------------------------------------------------------------------

void ShardHost::Refuse(ReplicaId from, uint64_t watch) {
  refused_.Add();
  node_.mail().Send(from, ToldVote{watch, ToldVote::Why::kRefused, std::nullopt});
}

void ShardHost::OnWatch(ReplicaId from, WatchTry watch) {
  bool fits = watch.shard.value < node_.shards() && node_.Hosts(watch.shard);
  WatchName name{from, watch.watch};
  if (!fits || names_.contains(name) || watches_of_[from] >= limits::kVoteWatchesPerPeerMax)
    return Refuse(from, watch.watch);
  ++watches_of_[from];
  names_.emplace(name, watch.of.digest);
  watches_.Add(1);
  TimerId timer = node_.timers().Set(node_.now_us() + limits::kVoteWatchUs, [this, name] { Forget(name); });
  watchers_[watch.of.digest].push_back({from, watch.watch, watch.shard, timer});
  std::optional<Vote> vote = node_.machine(watch.shard).FindVote(watch.of);
  node_.mail().Send(from, ToldVote{watch.watch, ToldVote::Why::kAsked, std::move(vote)});
}

void ShardHost::OnEndWatch(ReplicaId from, EndWatch end) {
  Forget({from, end.watch});
  lists_.End(from, end.watch);
}

void ShardHost::Forget(WatchName name) {
  auto named = names_.find(name);
  if (named == names_.end()) return;
  auto of = watchers_.find(named->second);
  names_.erase(named);
  watches_.Add(-1);
  --watches_of_[name.first];
  std::erase_if(of->second, [&](const Watcher& watcher) {
    if (watcher.gateway != name.first || watcher.watch != name.second) return false;
    node_.timers().Cancel(watcher.timer);
    return true;
  });
  if (of->second.empty()) watchers_.erase(of);
}

void ShardHost::OnVote(ShardId shard, const Vote& vote) {
  lists_.OnVote(shard, vote);
  if (watchers_.empty()) return;
  auto it = watchers_.find(vote.of.digest);
  if (it == watchers_.end()) return;
  for (const Watcher& watcher : it->second) {
    if (watcher.shard != shard) continue;
    node_.mail().Send(watcher.gateway, ToldVote{watcher.watch, ToldVote::Why::kApplied, vote});
  }
}

void ShardHost::OnDistrusted(ShardId shard) {
  lists_.OnDistrusted(shard);
  std::vector<WatchName> waiting;
  for (const auto& [digest, watchers] : watchers_) {
    for (const Watcher& watcher : watchers) {
      if (watcher.shard == shard) waiting.emplace_back(watcher.gateway, watcher.watch);
    }
  }
  std::sort(waiting.begin(), waiting.end());  // a hash map has no order that two runs share
  for (const WatchName& name : waiting) {
    Refuse(name.first, name.second);
    Forget(name);
  }
}

// --- questions ------------------------------------------------------------------------------------------------------

bool ShardHost::Suits(const QuestionBody& body) const {
  auto hosts = [this](ShardId shard) { return shard.value < node_.shards() && node_.Hosts(shard); };
  auto hosts_account = [this](const LedgerKey& key) {
    return node_.Hosts(ShardOfAccount(key.ledger, key.id, node_.shards()));
  };
  return std::visit(
      [&]<class Kind>(const Kind& q) {
        if constexpr (std::is_same_v<Kind, DigestsQuestion>) {
          return true;  // it says for each shard whether it is
        } else if constexpr (std::is_same_v<Kind, AuditPageRequest>) {
          return q.shard.value < node_.shards() && node_.HasState(q.shard);
        } else if constexpr (std::is_same_v<Kind, TransactionQuestion>) {
          return node_.Hosts(ShardOfTransaction(q.key.ledger, q.key.id, node_.shards()));
        } else if constexpr (std::is_same_v<Kind, StatementQuestion>) {
          return hosts_account(q.request.account);
        } else if constexpr (std::is_same_v<Kind, DayLinesRequest> || std::is_same_v<Kind, HoldsRequest>) {
          return hosts_account({q.ledger, q.account});
        } else if constexpr (std::is_same_v<Kind, AssetsQuestion>) {
          return std::all_of(q.accounts.begin(), q.accounts.end(), hosts_account) && hosts(q.shard);
        } else if constexpr (std::is_same_v<Kind, OpenQuestion>) {
          return std::all_of(q.requests.begin(), q.requests.end(),
                             [&](const OpenAccountRequest& request) { return hosts_account(request.key); });
        } else if constexpr (std::is_same_v<Kind, ListQuestion>) {
          return std::all_of(q.shards.begin(), q.shards.end(), hosts);
        } else if constexpr (requires { q.shard; }) {
          return hosts(q.shard);
        } else {
          return hosts_account(q.key);
        }
      },
      body);
}

absl::Status ShardHost::Admit(ReplicaId from, const Question& question) {
  const MethodPolicy::Rank rank = PolicyOf(question.body).rank;
  const bool always = rank == MethodPolicy::Rank::kConsensus;
  if (running_of_[rank] >= SlotsOf(rank) || (!always && running_ >= limits::kPeerQuestionsMax))
    return absl::ResourceExhaustedError("the node is handling too many requests from other nodes");
  const std::optional<int64_t> ahead_us = node_.replica().ClockAheadMicros(from);
  if (always || question.sent_us == 0 || !ahead_us.has_value()) return absl::OkStatus();
  if (node_.wall_us() + *ahead_us - question.within_us <= question.sent_us) return absl::OkStatus();
  return absl::DeadlineExceededError("the request timed out in the queue of the node that hosts the shard");
}

void ShardHost::OnQuestion(ReplicaId from, Question question) {
  questions_.Add();
  absl::Status taken = Suits(question.body) ? absl::OkStatus() : NotHosted();
  if (stopped_) taken = absl::UnavailableError("the node is stopping");
  if (taken.ok()) taken = Admit(from, question);
  if (!taken.ok()) {
    refused_.Add();
    return node_.mail().Send(from, NodeReply{question.call, std::move(taken)});
  }
  ++running_;
  ++running_of_[PolicyOf(question.body).rank];
  node_.tasks().Spawn(Serve(from, std::move(question)));
}

Task<void> ShardHost::Serve(ReplicaId from, Question question) {
  const MethodPolicy::Rank rank = PolicyOf(question.body).rank;
  ReadScope scope = node_.NewScope(Deadline{node_.now_us() + question.within_us});
  scope.known_shard = question.read_shard;
  scope.known_index = question.read_index;
  absl::StatusOr<AnswerBody> answer = co_await AnswerHere(std::move(question.body), scope);
  --running_;
  --running_of_[rank];
  const LogIndex reached =
      scope.known_shard.value < node_.shards() ? node_.Reached(scope.known_shard, scope) : LogIndex{};
  node_.mail().Send(from, NodeReply{question.call, std::move(answer), reached});
}

// --- handlers -------------------------------------------------------------------------------------------------------

namespace {

// Each call has one overload of Handle. It returns a StatusOr of the call's response, or a Task of that.

VotesAnswer VotesNow(NodeContext& node, const VotesQuestion& question) {
  VotesAnswer answer;
  for (const Try& of : question.tries) answer.votes.push_back(node.machine(question.shard).FindVote(of));
  return answer;
}

Task<absl::StatusOr<VotesAnswer>> Handle(NodeParts& to, VotesQuestion question, Deadline deadline) {
  if (question.freshness == Freshness::kBarrier) {
    const absl::Status reached = co_await to.node.Reach(question.shard, deadline);
    if (!reached.ok()) co_return reached;
  }
  if (!to.node.Hosts(question.shard)) co_return NotHosted();
  VotesAnswer votes = VotesNow(to.node, question);
  bool all_known = std::all_of(votes.votes.begin(), votes.votes.end(),
                               [](const std::optional<Vote>& vote) { return vote.has_value(); });
  // Rule 10: a vote that is missing while the clock stands there will be later than `raise_to`.
  if (all_known || to.node.machine(question.shard).clock() >= question.raise_to) co_return votes;
  absl::Status raised = co_await to.node.RaiseClock(question.shard, question.raise_to, deadline);
  if (!raised.ok()) co_return raised;
  if (!to.node.Hosts(question.shard)) co_return NotHosted();
  co_return VotesNow(to.node, question);
}

AssetsAnswer AssetsNow(NodeContext& node, const AssetsQuestion& question) {
  AssetsAnswer answer;
  for (const LedgerKey& key : question.accounts) {
    const std::string* asset = AssetOf(node, key);
    answer.assets.push_back(asset == nullptr ? std::string() : *asset);
  }
  return answer;
}

Task<absl::StatusOr<AssetsAnswer>> Handle(NodeParts& to, AssetsQuestion question, Deadline deadline) {
  AssetsAnswer assets = AssetsNow(to.node, question);
  bool all_known = std::none_of(assets.assets.begin(), assets.assets.end(),
                                [](const std::string& asset) { return asset.empty(); });
  if (all_known || question.freshness == Freshness::kApplied) co_return assets;
  const absl::Status reached = co_await to.node.Reach(question.shard, deadline);
  if (!reached.ok()) co_return reached;
  co_return AssetsNow(to.node, question);
}

Task<absl::StatusOr<std::vector<OpenAccountResult>>> Handle(NodeParts& to, OpenQuestion question,
                                                            Deadline deadline) {
  Completion<std::vector<OpenAccountResult>> done(*to.node.ports().executor);
  to.opener.Open(std::move(question.requests), deadline,
                 [done](std::vector<OpenAccountResult> results) { done.Set(std::move(results)); });
  std::vector<OpenAccountResult> results = co_await done;
  co_return results;
}

Task<absl::StatusOr<PostedAnswer>> Handle(NodeParts& to, PostedQuestion question, Deadline deadline) {
  absl::StatusOr<std::string> row =
      co_await to.node.history().ReadEntryRow(question.shard, question.index, deadline);
  if (!row.ok()) co_return row.status();
  co_return PostedAnswer{*std::move(row)};
}

auto Handle(NodeParts& to, SegmentQuestion q, Deadline until) {
  return VerifySegment(&to.node, std::move(q), until);
}

auto Handle(NodeParts& to, SegmentListQuestion q, Deadline until) { return to.scrubber.List(q, until); }
auto Handle(NodeParts& to, SegmentRepairQuestion q, Deadline) { return to.scrubber.Repair(std::move(q)); }
auto Handle(NodeParts& to, AccountQuestion q, ReadScope until) {
  return to.reader.ReadAccount(std::move(q.key), q.mode, q.after, until);
}
auto Handle(NodeParts& to, TransactionQuestion q, Deadline until) {
  return to.transaction_reader.Read(std::move(q.key), std::move(q.recovery_token), until);
}
auto Handle(NodeParts& to, StatementQuestion q, Deadline until) {
  return to.statement_reader.Read(std::move(q.request), q.mode, q.after, until);
}
auto Handle(NodeParts& to, const DigestsQuestion& q, Deadline) {
  return absl::StatusOr<DigestsAnswer>(to.digest_watch.Say(q));
}
auto Handle(NodeParts& to, ListQuestion q, Deadline until) { return to.reader.ListHere(std::move(q), until); }
auto Handle(NodeParts& to, OutboxQuestion q, ReadScope until) {
  return to.event_reader.ReadHere(std::move(q), until);
}
auto Handle(NodeParts& to, ChangesQuestion q, Deadline until) {
  return ReadChangesHere(to.node, std::move(q), until);
}
absl::StatusOr<HostChangesAnswer> Handle(NodeParts& to, const HostChangesQuestion& q, Deadline) {
  return AppliedChangesOfHost(to.node, q);
}
auto Handle(NodeParts& to, ChangeAccountRequest q, Deadline until) {
  return to.changer.Change(std::move(q), until);
}
auto Handle(NodeParts& to, FollowUpsQuestion q, ReadScope until) {
  return to.follow_ups.ReadHere(std::move(q), until);
}
auto Handle(NodeParts& to, SettlementsQuestion q, Deadline until) {
  return ReadSettlementBases(&to.node, &to.reader, std::move(q), until);
}
auto Handle(NodeParts& to, TryOutQuestion q, ReadScope until) {
  return to.dry_run.VoteHere(std::move(q), until);
}
auto Handle(NodeParts& to, LookupQuestion q, ReadScope until) {
  return to.lister.FindHere(std::move(q), until);
}
auto Handle(NodeParts& to, TrialBalanceQuestion q, Deadline until) {
  if (q.wants_last_change) return to.last_change.ReadHere(std::move(q), until);
  return to.trial_balancer.SumHere(std::move(q), until);
}
auto Handle(NodeParts& to, AuditPageRequest q, Deadline until) {
  if (q.part >= AuditPageRequest::Part::kIndexList) return to.index_audit.Serve(std::move(q), until);
  if (q.part >= AuditPageRequest::Part::kClassTotals) return to.balances.AuditPageHere(std::move(q), until);
  return to.journal_reader.ReadHere(std::move(q), until);
}
auto Handle(NodeParts& to, TreeRequest q, Deadline until) {
  return to.tree_reader.ReadHere(std::move(q), until);
}
auto Handle(NodeParts& to, RulesQuestion q, ReadScope until) {
  return to.rules.AnswerHere(std::move(q), until);
}
auto Handle(NodeParts& to, ChartQuestion q, Deadline until) {
  return to.rules.ChartHere(std::move(q), until);
}
auto Handle(NodeParts& to, BalancesQuestion q, Deadline until) {
  return to.balances.SumHere(std::move(q), until);
}
auto Handle(NodeParts& to, UnclearedQuestion q, Deadline until) {
  return to.balances.UnclearedHere(std::move(q), until);
}
auto Handle(NodeParts& to, DaysQuestion q, Deadline until) { return to.days.SumHere(std::move(q), until); }
auto Handle(NodeParts& to, DayLinesRequest q, Deadline until) {
  return to.days.LinesHere(std::move(q), until);
}
auto Handle(NodeParts& to, SearchQuestion q, Deadline until) {
  return to.searcher.FindHere(std::move(q), until);
}
auto Handle(NodeParts& to, HoldsRequest q, Deadline until) {
  return to.statement_reader.HoldsHere(std::move(q), until);
}

/// The response of a handler as an AnswerBody.
template <class Response>
Task<absl::StatusOr<AnswerBody>> Any(Task<absl::StatusOr<Response>> answering) {
  absl::StatusOr<Response> answer = co_await std::move(answering);
  if (!answer.ok()) co_return answer.status();
  co_return AnswerBody(*std::move(answer));
}
template <class Response>
Task<absl::StatusOr<AnswerBody>> Any(absl::StatusOr<Response> answer) {
  if (!answer.ok()) co_return answer.status();
  co_return AnswerBody(*std::move(answer));
}

}  // namespace

Task<absl::StatusOr<AnswerBody>> ShardHost::AnswerHere(QuestionBody question, ReadScope until) {
  return std::visit(
      [&]<class Request>(Request& q) { return Any<AnswerTo<Request>>(Handle(parts_, std::move(q), until)); },
      question);
}

}  // namespace paxledger
