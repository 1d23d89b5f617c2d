#include "txn/context/remote_shards.h"

#include <algorithm>
#include <utility>

#include "base/async/join.h"
#include "base/mark.h"
#include "base/planted.h"
#include "base/status/cause.h"
#include "replication/core/limits.h"
#include "txn/context/node_context.h"
#include "txn/shard/limits.h"
#include "txn/shard/placement.h"

namespace paxledger {

namespace {

constexpr int64_t kHearMinUs = 10'000;
constexpr int64_t kHearMaxUs = 250'000;
constexpr int64_t kSampleMaxUs = 2'000'000;
constexpr uint32_t kHedgeDoublingsMax = 3;
constexpr double kRepeatsAtOnce = 100;
constexpr double kRepeatsPerSecond = 10;
constexpr double kRepeatsPerAnswer = 0.05;  // more would pile up, and be spent just as an overload ends
constexpr int64_t kDoubtUs = 1'000'000;

void Average(int64_t sample_us, int64_t* average_us) {
  *average_us += (std::min<int64_t>(sample_us, kSampleMaxUs) - *average_us) / 8;
}

/// kOk too of a failure that says something of the question, and not of the host that was asked.
CallEnd EndOf(const absl::Status& status) {
  if (absl::IsUnavailable(status) || absl::IsResourceExhausted(status) || absl::IsAborted(status))
    return CallEnd::kRefused;
  if (absl::IsDeadlineExceeded(status)) return CallEnd::kLate;
  return absl::IsUnimplemented(status) ? CallEnd::kUnknown : CallEnd::kOk;
}

}  // namespace

/// One question on its way, to one host after the other.
struct RemoteShards::Inquiry {
  Inquiry(RemoteShards& owner, WakeQueue& wakes, QuestionBody question, Deadline until)
      : shards(owner),
        wakeup(wakes),
        body(std::move(question)),
        policy(PolicyOf(body)),
        meter(owner.MeterOf(body)),
        deadline(until) {}
  Inquiry(const Inquiry&) = delete;
  Inquiry& operator=(const Inquiry&) = delete;
  ~Inquiry() {
    for (const Sent& sent : open) {
      shards.calls_.erase(sent.call);
      meter.End(CallEnd::kLate, 0);
    }
  }

  struct Sent {
    uint64_t call;
    ReplicaId host;
    int64_t at_us;
  };
  RemoteShards& shards;
  Wakeup wakeup;
  QuestionBody body;
  const MethodPolicy& policy;
  CallMeter& meter;
  Deadline deadline;
  ShardId read_shard;  // see Question
  LogIndex read_index;
  LogIndex barrier_index;  // see NodeReply
  std::vector<Sent> open;
  std::optional<absl::StatusOr<AnswerBody>> answer;
  absl::Status failure = absl::UnavailableError("no node that hosts the shard is up");
  bool refused = false;     // `failure` is what a host said
  uint32_t overloaded = 0;  // hosts that said so, or ran out of time
};

RemoteShards::RemoteShards(NodeContext& node)
    : node_(node),
      next_id_(node.ports().random->Next()),
      budget_(kRepeatsAtOnce, kRepeatsPerSecond, kRepeatsPerAnswer),
      questions_(node.counter("paxledger_remote_questions_total")),
      asked_again_(node.counter("paxledger_remote_questions_asked_again_total")) {}

bool RemoteShards::Hosts(ShardId shard) const { return node_.Hosts(shard); }

std::vector<ReplicaId> RemoteShards::HostsOf(ShardId shard) const {
  std::vector<ReplicaId> hosts = node_.replica().HostsOf(shard);
  std::erase_if(hosts, [this](ReplicaId host) { return !IsReachable(host); });
  if (doubted_until_us_.empty()) return hosts;
  int64_t now_us = node_.now_us();
  auto doubted = [&](ReplicaId host) {
    auto it = doubted_until_us_.find(host);
    return it != doubted_until_us_.end() && it->second > now_us;
  };
  std::vector<ReplicaId> last = hosts;
  std::erase_if(hosts, doubted);
  std::erase_if(last, [&](ReplicaId host) { return !doubted(host); });
  hosts.insert(hosts.end(), last.begin(), last.end());
  return hosts;
}

std::map<ReplicaId, std::vector<ShardId>> RemoteShards::ByHost(const std::vector<ShardId>& shards,
                                                               uint32_t round) const {
  std::map<ReplicaId, std::vector<ShardId>> by_host;
  for (ShardId shard : shards) {
    std::vector<ReplicaId> hosts = HostsOf(shard);
    if (!hosts.empty()) by_host[hosts[round % hosts.size()]].push_back(shard);
  }
  return by_host;
}

bool RemoteShards::IsReachable(ReplicaId host) const {
  return node_.ports().transport->IsUp(host) && node_.replica().IsHeard(host);
}

void RemoteShards::Doubt(ReplicaId host) { doubted_until_us_[host] = node_.now_us() + kDoubtUs; }

// --- watches --------------------------------------------------------------------------------------------------------

uint64_t RemoteShards::Watch(VoteBoard::TallyWatch& watch, ShardId shard, uint32_t round) {
  uint64_t id = next_id_++;
  Watched& watched = watches_[id];
  watched.watch = &watch;
  watched.shard = shard;
  watched.turn = round;
  watched.asked_at_us = node_.now_us();
  SendWatch(id, watched);
  return id;
}

void RemoteShards::SendWatch(uint64_t id, Watched& watched) {
  std::vector<ReplicaId> hosts = HostsOf(watched.shard);
  if (hosts.empty()) return;
  watched.host = hosts[watched.turn % hosts.size()];
  node_.mail().Send(watched.host, WatchTry{id, watched.shard, watched.watch->tally().of()});
}

std::optional<uint64_t> RemoteShards::WatchList(ShardId shard, std::vector<Try> tries,
                                                ListListener listener) {
  std::vector<ReplicaId> hosts = HostsOf(shard);
  if (hosts.empty()) return std::nullopt;
  const uint64_t id = next_id_++;
  WatchedList list{std::move(listener), std::move(hosts), WatchTries{id, shard, std::move(tries)},
                   node_.now_us()};
  node_.mail().Send(list.hosts.front(), *list.request);
  lists_.emplace(id, std::move(list));
  return id;
}

void RemoteShards::EndWatch(uint64_t id) {
  if (const auto list = lists_.find(id); list != lists_.end()) {
    node_.mail().Send(list->second.hosts.front(), paxledger::EndWatch{id});
    return lists_.erase(list);
  }
  auto it = watches_.find(id);
  if (it == watches_.end()) return;
  if (it->second.host != ReplicaId{}) node_.mail().Send(it->second.host, paxledger::EndWatch{id});
  watches_.erase(it);
}

void RemoteShards::DoubtUnheard(uint64_t id) {
  std::optional<ReplicaId> silent;
  if (const auto it = watches_.find(id); it != watches_.end()) {
    if (it->second.next == VoteBoard::TallyWatch::Hearing::kFirst) silent = it->second.host;
  } else if (const auto list = lists_.find(id); list != lists_.end() && list->second.request.has_value()) {
    silent = list->second.hosts.front();
  }
  if (!silent.has_value()) return;
  Mark("txn.host_kept_waiting");
  Doubt(*silent);
}

void RemoteShards::OnTold(ReplicaId from, const ToldVote& told) {
  auto it = watches_.find(told.watch);
  if (it == watches_.end() || it->second.host != from) return;
  Watched& watched = it->second;
  if (told.why == ToldVote::Why::kRefused) {
    // It has answered before: its state turned out to be wrong.
    if (watched.next == VoteBoard::TallyWatch::Hearing::kLater) watched.watch->Forget(watched.shard);
    // The others are asked once each; after them whoever waits asks again in a while.
    if (++watched.refusals >= limits::kReplicasMax) return;
    ++watched.turn;
    return SendWatch(told.watch, watched);
  }
  VoteBoard::TallyWatch::Hearing hearing =
      std::exchange(watched.next, VoteBoard::TallyWatch::Hearing::kLater);
  if (hearing == VoteBoard::TallyWatch::Hearing::kFirst)
    Average(node_.now_us() - watched.asked_at_us, &heard_us_);
  watched.watch->Hear(watched.shard, told.vote, hearing);
}

void RemoteShards::OnTold(ReplicaId from, const ToldVotes& told) {
  const auto found = lists_.find(told.watch);
  if (found == lists_.end() || found->second.hosts.front() != from) return;
  WatchedList& list = found->second;
  if (told.why == ToldVote::Why::kRefused) {
    if (list.request.has_value() && list.hosts.size() > 1) {
      Mark("txn.list_watch_redirected");
      list.hosts.erase(list.hosts.begin());
      return node_.mail().Send(list.hosts.front(), *list.request);
    }
    list.listener(told);
    return lists_.erase(found);
  }
  if (list.request.has_value()) Average(node_.now_us() - list.asked_at_us, &heard_us_);
  list.request.reset();
  list.listener(told);
}

int64_t RemoteShards::PatienceMicros() const { return std::clamp(4 * heard_us_, kHearMinUs, kHearMaxUs); }

// --- questions ------------------------------------------------------------------------------------------------------

CallMeter& RemoteShards::MeterOf(const QuestionBody& question) {
  return meters_.try_emplace(question.index(), *node_.ports().metrics, PolicyOf(question).name).first->second;
}

bool RemoteShards::MayRepeat(Inquiry& inquiry) {
  if (Bug("retry.no_budget")) return true;
  const int64_t now_us = node_.now_us();
  // A host that is gone, or is not the right one, did no work: the next one's is the first.
  if (inquiry.open.empty() && inquiry.overloaded == 0) return true;
  // Overload is tried at one other host, and then goes up to the client: three layers with three attempts each are 27.
  if (inquiry.overloaded > 1 || inquiry.policy.repeat == MethodPolicy::Repeat::kOnce) return false;
  if (inquiry.open.empty() || now_us - inquiry.open.back().at_us >= inquiry.policy.silence_us)
    return budget_.TakeIfAny(now_us);
  return hedges_ && inquiry.policy.repeat == MethodPolicy::Repeat::kHedge && budget_.TakeIfSpare(now_us);
}

void RemoteShards::SendQuestion(Inquiry& inquiry, ReplicaId host) {
  if (node_.replica().LevelOf(host).value_or(1) < inquiry.policy.level) {
    inquiry.failure = absl::UnavailableError(
        "the node that hosts the shard runs a release that is too old for this request");
    inquiry.refused = true;
    return inquiry.meter.End(CallEnd::kUnknown, 0);
  }
  int64_t now_us = node_.now_us();
  uint64_t call = next_id_++;
  calls_.emplace(call, &inquiry);
  inquiry.open.push_back({call, host, now_us});
  questions_.Add();
  // The answer needs half a round trip too.
  const int64_t left_us = inquiry.deadline.monotonic_us - now_us;
  int64_t within_us =
      std::clamp<int64_t>(left_us - std::min(heard_us_, left_us) / 2, 0, inquiry.policy.within_us);
  if (Bug("retry.deadline_not_passed")) within_us = inquiry.policy.within_us;
  node_.mail().Send(
      host, Question{call, within_us, inquiry.body, node_.wall_us(), inquiry.read_shard, inquiry.read_index});
}

void RemoteShards::CloseLost(Inquiry& inquiry) {
  std::erase_if(inquiry.open, [&](const Inquiry::Sent& sent) {
    if (IsReachable(sent.host)) return false;
    calls_.erase(sent.call);
    inquiry.meter.End(CallEnd::kLost, 0);
    inquiry.failure = absl::UnavailableError("the connection to the node that hosts the shard was lost");
    return true;
  });
}

void RemoteShards::OnAnswer(ReplicaId from, NodeReply answer) {
  auto it = calls_.find(answer.call);
  if (it == calls_.end()) return;
  Inquiry& inquiry = *it->second;
  auto sent = std::find_if(inquiry.open.begin(), inquiry.open.end(),
                           [&](const Inquiry::Sent& s) { return s.call == answer.call; });
  if (sent == inquiry.open.end() || sent->host != from) return;
  const int64_t took_us = node_.now_us() - sent->at_us;
  inquiry.open.erase(sent);
  calls_.erase(it);
  bool fits = !answer.body.ok() || answer.body->index() == inquiry.body.index();
  if (!fits) answer.body = absl::AbortedError("another node sent a response of the wrong type");
  const CallEnd end = EndOf(answer.body.status());
  inquiry.meter.End(end, took_us);
  if (end != CallEnd::kOk) {
    inquiry.failure = end == CallEnd::kUnknown ? AsUnavailable(answer.body.status()) : answer.body.status();
    if (end == CallEnd::kLate || absl::IsResourceExhausted(inquiry.failure)) ++inquiry.overloaded;
    inquiry.refused = true;
  } else if (!inquiry.answer.has_value()) {
    budget_.OnAnswer();
    inquiry.answer = std::move(answer.body);
    inquiry.barrier_index = answer.barrier_index;
  }
  inquiry.wakeup.Set();
}

Task<void> RemoteShards::AwaitAnswer(Inquiry& inquiry, int64_t patience_us) {
  int64_t until_us = std::min(inquiry.deadline.monotonic_us, node_.now_us() + patience_us);
  uint64_t losses = node_.peer_losses();
  size_t open = inquiry.open.size();
  while (!inquiry.answer.has_value() && inquiry.open.size() == open && node_.peer_losses() == losses &&
         node_.now_us() < until_us) {
    bool answered = co_await inquiry.wakeup.Wait(until_us);
    (void)answered;
  }
  CloseLost(inquiry);
}

Task<absl::StatusOr<AnswerBody>> RemoteShards::AskAny(ShardId shard, QuestionBody question, ReadScope scope) {
  Inquiry inquiry(*this, node_.wakes(), std::move(question), scope);
  inquiry.read_shard = shard;
  inquiry.read_index = node_.Reached(shard, scope);
  PassedBarrier barrier = node_.BeginBarrier();
  std::vector<ReplicaId> asked;
  uint32_t rounds = 0;
  while (!scope.Passed(node_.now_us())) {
    std::vector<ReplicaId> hosts = HostsOf(shard);
    auto next = std::find_if(hosts.begin(), hosts.end(), [&](ReplicaId host) {
      return std::find(asked.begin(), asked.end(), host) == asked.end();
    });
    if (next != hosts.end() && MayRepeat(inquiry)) {
      if (!asked.empty()) asked_again_.Add();
      asked.push_back(*next);
      SendQuestion(inquiry, *next);
    } else if (inquiry.open.empty()) {
      co_return inquiry.failure;
    } else if (next == hosts.end()) {
      // All were asked: what was said may have been lost.
      asked.clear();
      rounds = std::min(rounds + 1, kHedgeDoublingsMax);
    }
    // Up to an eighth later, so that calls that began together do not come again together.
    const int64_t patience_us = inquiry.meter.hedge_us() << rounds;
    co_await AwaitAnswer(inquiry, patience_us + patience_us * static_cast<int64_t>(next_id_ % 16) / 128);
    if (!inquiry.answer.has_value()) continue;
    barrier.index = inquiry.barrier_index;
    if (barrier.index != LogIndex{}) node_.NotePassed(shard, barrier);
    co_return *std::move(inquiry.answer);
  }
  co_return absl::DeadlineExceededError("no node that hosts the shard responded in time");
}

Task<absl::StatusOr<AnswerBody>> RemoteShards::AskAnyAt(ReplicaId host, QuestionBody question,
                                                        Deadline deadline) {
  Inquiry inquiry(*this, node_.wakes(), std::move(question), deadline);
  SendQuestion(inquiry, host);
  // These wait for an index, and no other replica can respond in the place of this one.
  const bool takes_long = std::holds_alternative<AuditPageRequest>(inquiry.body) ||
                          std::holds_alternative<DaysQuestion>(inquiry.body);
  const int64_t give_up_us = takes_long ? deadline.monotonic_us : node_.now_us() + inquiry.policy.silence_us;
  while (!inquiry.open.empty() && node_.now_us() < std::min(give_up_us, deadline.monotonic_us)) {
    co_await AwaitAnswer(inquiry, give_up_us - node_.now_us());
  }
  if (inquiry.answer.has_value()) co_return *std::move(inquiry.answer);
  if (inquiry.refused) co_return inquiry.failure;
  co_return absl::DeadlineExceededError(
      "the node that hosts the shard disconnected or did not respond in time");
}

// --- votes and assets -----------------------------------------------------------------------------------------------

Task<absl::Status> RemoteShards::AskVotesOf(VotesQuestion question, std::vector<Tally*> tallies,
                                            Deadline deadline) {
  const ShardId shard = question.shard;
  for (const Tally* tally : tallies) question.tries.push_back(tally->of());
  absl::StatusOr<VotesAnswer> answer = co_await Ask(shard, std::move(question), deadline);
  if (!answer.ok()) co_return answer.status();
  for (size_t i = 0; i < std::min(tallies.size(), answer->votes.size()); ++i) {
    if (answer->votes[i].has_value()) tallies[i]->See(shard, *answer->votes[i]);
  }
  bool whole = answer->votes.size() == tallies.size();
  co_return whole
      ? absl::OkStatus()
      : absl::UnavailableError("a node that hosts the shard did not report all transaction votes");
}

Task<absl::Status> RemoteShards::LearnVotes(std::vector<Tally*> tallies, std::vector<ShardId> shards,
                                            Freshness freshness, LogTime raise_to, Deadline deadline) {
  JoinAll all(node_.tasks(), *node_.ports().executor);
  for (ShardId shard : shards) {
    const VotesQuestion question{shard, {}, freshness, raise_to};
    std::vector<Tally*> asked;
    for (Tally* tally : tallies) {
      if (tally->IsMissing(shard)) asked.push_back(tally);
      if (asked.size() == limits::kTriesAskedMax)
        all.Spawn(AskVotesOf(question, std::exchange(asked, {}), deadline));
    }
    if (!asked.empty()) all.Spawn(AskVotesOf(question, std::move(asked), deadline));
  }
  absl::Status failure = co_await all.Done();
  co_return failure;
}

const std::string* RemoteShards::FindAsset(const LedgerKey& account) const {
  auto it = assets_.find(account);
  return it == assets_.end() ? nullptr : &it->second;
}

Task<absl::Status> RemoteShards::AskAssetsOf(AssetsQuestion question, Deadline deadline) {
  std::vector<LedgerKey> accounts = question.accounts;
  ShardId shard = question.shard;
  absl::StatusOr<AssetsAnswer> answer = co_await Ask(shard, std::move(question), deadline);
  if (!answer.ok()) co_return answer.status();
  for (size_t i = 0; i < std::min(accounts.size(), answer->assets.size()); ++i) {
    if (answer->assets[i].empty()) continue;
    if (assets_.size() >= limits::kAssetsKnownMax) assets_.clear();
    assets_[std::move(accounts[i])] = std::move(answer->assets[i]);
  }
  co_return absl::OkStatus();
}

Task<void> RemoteShards::LearnAssets(std::vector<LedgerKey> accounts, Freshness freshness,
                                     Deadline deadline) {
  std::map<ShardId, std::vector<LedgerKey>> by_shard;
  JoinAll all(node_.tasks(), *node_.ports().executor);
  for (LedgerKey& account : accounts) {
    const ShardId shard = ShardOfAccount(account.ledger, account.id, node_.shards());
    std::vector<LedgerKey>& keys = by_shard[shard];
    if (keys.size() == limits::kDerivedTransfersMax)
      all.Spawn(AskAssetsOf({shard, std::exchange(keys, {}), freshness}, deadline));
    keys.push_back(std::move(account));
  }
  for (auto& [shard, keys] : by_shard) all.Spawn(AskAssetsOf({shard, std::move(keys), freshness}, deadline));
  absl::Status failure = co_await all.Done();
  (void)failure;
}

}  // namespace paxledger
