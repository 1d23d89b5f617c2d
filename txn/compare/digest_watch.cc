#include "txn/compare/digest_watch.h"

#include <algorithm>
#include <string>
#include <utility>

#include "absl/strings/str_cat.h"
#include "absl/strings/str_join.h"
#include "base/async/join.h"
#include "base/log.h"
#include "base/mark.h"

namespace paxledger {
namespace {

constexpr int64_t kRoundEveryUs = 1'000'000;
constexpr int64_t kAnswerWithinUs = 1'000'000;
constexpr int64_t kLookWithinUs = 3'000'000;
// A state that goes wrong again and again has a cause that no peer's state cures: a fault of the machine, or of this build on it.
constexpr int64_t kRestUs = 60'000'000;
constexpr uint32_t kRestDoublingsMax = 10;

std::string Names(const std::vector<ReplicaId>& replicas) {
  return absl::StrJoin(replicas, ",",
                       [](std::string* out, ReplicaId replica) { absl::StrAppend(out, replica.value); });
}

std::string Text(const std::vector<DifferingKey>& keys) {
  return absl::StrJoin(keys, "; ", [](std::string* out, const DifferingKey& one) {
    out->append(one.key);
    if (!one.here.empty()) absl::StrAppend(out, ": ", one.here, " here, ", one.there, " elsewhere");
  });
}

}  // namespace

DigestWatch::DigestWatch(NodeContext& node)
    : node_(node),
      shards_(node.shards()),
      stop_(node.wakes()),
      divergences_(node.counter("paxledger_state_divergences_total")),
      open_(node.ports().metrics->gauge("paxledger_shards_diverged")),
      distrusted_(node.ports().metrics->gauge("paxledger_shards_distrusted")) {}

Task<void> DigestWatch::Run() {
  for (;;) {
    bool stopped = co_await stop_.Wait(node_.now_us() + kRoundEveryUs);
    if (stopped) co_return;
    co_await AskAll();
  }
}

DigestsAnswer DigestWatch::Say(const DigestsQuestion& question) {
  DigestsAnswer answer;
  for (const DigestsQuestion::Point& point : question.points) {
    ShardDigests& said = answer.said.emplace_back();
    if (point.shard.value >= node_.shards() || !node_.replica().Serves(point.shard)) continue;
    const ShardMachine& machine = node_.machine(point.shard);
    said = {machine.applied(), machine.clock(), machine.DigestsAt(point.index),
            node_.replica().StateOf(point.shard).copied()};
  }
  return answer;
}

ShardComparison DigestWatch::Of(ShardId shard) const {
  const Watched& watched = shards_[shard.value];
  ShardComparison comparison{watched.verdict.agreement, watched.agreed_at, {}, watched.divergence};
  for (const auto& [replica, heard] : watched.heard) {
    comparison.replicas.push_back(
        {replica, {}, heard.said.applied, heard.said.clock, heard.compared_at, heard.agrees});
  }
  return comparison;
}

// Nothing happened since all members that are up were found equal: they still are.
bool DigestWatch::IsSettled(ShardId shard, const std::vector<ReplicaId>& members) const {
  const Watched& watched = shards_[shard.value];
  const LogIndex newest = node_.machine(shard).applied();
  if (watched.agreed_at != newest) return false;
  return std::all_of(members.begin(), members.end(), [&](ReplicaId member) {
    return member == node_.options().self || !node_.ports().transport->IsUp(member) ||
           watched.AgreesAt(member, newest);
  });
}

// The newest index that all members that answer have reached, as far as is known, so that all can be compared at one.
LogIndex DigestWatch::CommonIndex(ShardId shard, const std::vector<ReplicaId>& members) {
  const ShardMachine& machine = node_.machine(shard);
  LogIndex common = machine.applied();
  for (const auto& [replica, heard] : shards_[shard.value].heard) {
    bool counts = std::find(members.begin(), members.end(), replica) != members.end() &&
                  node_.ports().transport->IsUp(replica);
    if (counts && heard.said.applied > LogIndex{} && heard.said.applied < common &&
        heard.said.applied >= shards_[shard.value].differed_at &&
        machine.DigestsAt(heard.said.applied).has_value())
      common = heard.said.applied;
  }
  return common;
}

std::map<ReplicaId, DigestsQuestion> DigestWatch::Questions() {
  std::map<ReplicaId, DigestsQuestion> questions;
  for (uint32_t i = 0; i < node_.shards(); ++i) {
    const ShardId shard{i};
    Watched& watched = shards_[i];
    watched.asked_at = LogIndex{};
    if (!node_.replica().Hosts(shard)) {
      // It left this node. Should it come back, it begins anew.
      watched = Watched();
    }
    // What was found stands while it is looked at.
    if (!node_.HasState(shard) || node_.machine(shard).applied() == LogIndex{} || watched.looking) continue;
    const std::vector<ReplicaId> members = node_.replica().MembersOf(shard).members;
    if (std::find(members.begin(), members.end(), node_.options().self) == members.end()) continue;
    // A state that does not serve is compared even where nothing happens, for that ends it.
    const bool settled = node_.Hosts(shard) && IsSettled(shard, members);
    if (settled || node_.machine(shard).applied() < watched.differed_at) continue;
    watched.asked_at = CommonIndex(shard, members);
    std::erase_if(watched.heard, [&](const auto& heard) {
      return std::find(members.begin(), members.end(), heard.first) == members.end();
    });
    for (ReplicaId member : members) {
      if (member != node_.options().self && node_.ports().transport->IsUp(member))
        questions[member].points.push_back({shard, watched.asked_at});
    }
  }
  return questions;
}

Task<void> DigestWatch::AskAll() {
  std::map<ReplicaId, DigestsQuestion> questions = Questions();
  JoinAll all(node_.tasks(), *node_.ports().executor);
  for (auto& [peer, question] : questions) all.Spawn(AskOne(peer, std::move(question)));
  absl::Status failure = co_await all.Done();
  (void)failure;  // who did not answer is not compared
  for (uint32_t i = 0; i < node_.shards(); ++i) {
    if (shards_[i].asked_at > LogIndex{} && node_.HasState(ShardId{i})) Judge(ShardId{i});
  }
  CountOpen();
}

Task<absl::Status> DigestWatch::AskOne(ReplicaId peer, DigestsQuestion question) {
  std::vector<DigestsQuestion::Point> points = question.points;
  absl::StatusOr<DigestsAnswer> answer =
      co_await node_.remote().AskAt(peer, std::move(question), Deadline{node_.now_us() + kAnswerWithinUs});
  const std::vector<ShardDigests> said = answer.ok() ? std::move(answer->said) : std::vector<ShardDigests>();
  for (size_t i = 0; i < points.size(); ++i) {
    std::map<ReplicaId, Heard>& heard = shards_[points[i].shard.value].heard;
    // Who does not answer is not compared, and nobody waits for how far it was.
    Heard& one = heard[peer];
    const bool answered = i < said.size();
    const ShardDigests now = answered ? said[i] : ShardDigests();
    if (answered && (now.applied == LogIndex{} || (now.copied && !one.said.copied))) one.wrong = false;
    one.said = now;
  }
  co_return answer.status();
}

std::vector<SaidDigests> DigestWatch::SaidAt(ShardId shard, const DigestsAtIndex& own) {
  const StateHealth& own_state = node_.replica().StateOf(shard);
  std::vector<SaidDigests> said = {{node_.options().self, own, own_state.copied(), own_state.wrong()}};
  for (auto& [peer, heard] : shards_[shard.value].heard) {
    if (!heard.said.at.has_value() || heard.said.at->index != own.index) continue;
    heard.compared_at = own.index;
    heard.agrees = heard.said.at->state == own.state && heard.said.at->journal == own.journal;
    heard.wrong = heard.wrong && !heard.agrees;
    said.push_back({peer, *heard.said.at, heard.said.copied, heard.wrong});
  }
  return said;
}

void DigestWatch::Judge(ShardId shard) {
  Watched& watched = shards_[shard.value];
  std::optional<DigestsAtIndex> own = node_.machine(shard).DigestsAt(watched.asked_at);
  if (!own.has_value()) return;
  const std::vector<SaidDigests> said = SaidAt(shard, *own);
  const std::vector<ReplicaId> members = node_.replica().MembersOf(shard).members;
  watched.verdict = JudgeDigests(members.size(), node_.options().self, said);
  Accept(shard, members.size(), said.size());
  switch (watched.verdict.agreement) {
    case Agreement::kUnknown:
      return;
    case Agreement::kAgree:
      return NoteAgreement(shard, members);
    case Agreement::kOthersDiffer:
    case Agreement::kHereDiffers:
    case Agreement::kSplit:
    case Agreement::kJournalsDiffer:
      return NoteDivergence(shard, watched.asked_at);
  }
}

// What the comparison says for the state here, and of the others'.
void DigestWatch::Accept(ShardId shard, size_t members, size_t heard) {
  Watched& watched = shards_[shard.value];
  const DigestVerdict& verdict = watched.verdict;
  const bool as_most = verdict.by_majority && !verdict.IsOdd(node_.options().self);
  for (auto& [peer, other] : watched.heard) other.wrong = other.wrong || (as_most && verdict.IsOdd(peer));
  const bool confirmed = as_most || (verdict.all_level && heard == members);
  if (confirmed) node_.replica().ConfirmState(shard);
  if (!(confirmed || verdict.all_level) || node_.now_us() < watched.rests_until_us) return;
  // Where others are away a copy that all who are left agree with is no second witness, but as good as theirs: it says what they say.
  if (!confirmed && !node_.Hosts(shard)) Mark("digests.trusted_by_those_left");
  node_.replica().TrustState(shard);
}

void DigestWatch::NoteAgreement(ShardId shard, const std::vector<ReplicaId>& members) {
  Watched& watched = shards_[shard.value];
  watched.agreed_at = watched.asked_at;
  if (!watched.divergence.has_value() || watched.divergence->over) return;
  // Who was odd and is down may be so still; who is a member no more does not matter.
  const std::vector<ReplicaId>& odd = watched.divergence->odd;
  watched.divergence->over = std::all_of(odd.begin(), odd.end(), [&](ReplicaId replica) {
    return replica == node_.options().self || watched.AgreesAt(replica, watched.agreed_at) ||
           std::find(members.begin(), members.end(), replica) == members.end();
  });
}

void DigestWatch::NoteDivergence(ShardId shard, LogIndex at) {
  Watched& watched = shards_[shard.value];
  const DigestVerdict& verdict = watched.verdict;
  watched.differed_at = at;
  const bool here = verdict.IsOdd(node_.options().self);
  const bool known =
      watched.divergence.has_value() && !watched.divergence->over && watched.divergence->odd == verdict.odd;
  if (!known) {
    Mark("digests.diverged");
    divergences_.Add();
    watched.divergence = Divergence{at, node_.wall_us(), verdict.odd, {}, false, watched.wrong};
    Log(LogLevel::kError, "audit",
        verdict.agreement == Agreement::kJournalsDiffer
            ? "the replicas of a shard have different journals, which ledgerd cannot repair: check each data "
              "centre with ledgerctl audit run --data-centre NAME"
        : verdict.undecided
            ? "the replicas of a shard differ and ledgerd cannot tell which is correct, so balances may be "
              "wrong: check each data centre with ledgerctl audit run --data-centre NAME"
            : "the replicas of a shard differ: an incorrect replica serves no requests until it is replaced")
        .With("shard", shard.value)
        .With("index", at.value)
        .With(verdict.undecided ? "differ_from_here" : "wrong", Names(verdict.odd));
  }
  // Nobody is to be answered out of a state that is known to be wrong, while it is looked at; nor to take one that may be.
  if (here) node_.Distrust(shard);
  if (verdict.undecided) node_.replica().DoubtState(shard);
  const bool curable = verdict.agreement == Agreement::kHereDiffers;
  if (!curable && (known || !(here || verdict.undecided))) return;
  if (here) watched.divergence->times = ++watched.wrong;
  watched.looking = true;
  const ReplicaId peer = here ? verdict.sound : verdict.odd.front();
  node_.tasks().Spawn(Look({shard, watched.agreed_at, at, peer}));
}

Task<void> DigestWatch::Look(DivergedWithin within) {
  DivergencePlace place = co_await FindDivergence(node_, within, Deadline{node_.now_us() + kLookWithinUs});
  Watched& watched = shards_[within.shard.value];
  watched.looking = false;
  Log(LogLevel::kError, "audit",
      "the replicas of a shard differ in these records, starting at this journal entry")
      .With("shard", within.shard.value)
      .With("index", place.first.value)
      .With("keys", Text(place.keys));
  if (watched.divergence.has_value()) {
    watched.divergence->first = place.first;
    watched.divergence->keys = std::move(place.keys);
  }
  if (watched.verdict.agreement == Agreement::kHereDiffers) Replace(within.shard, place.first);
}

void DigestWatch::Replace(ShardId shard, LogIndex wrong_since) {
  Watched& watched = shards_[shard.value];
  node_.replica().ReplaceState(
      shard, absl::DataLossError(absl::StrCat(
                 "the state differs from the majority of replicas since journal entry ", wrong_since.value)));
  if (watched.wrong < 2) return;
  Mark("digests.wrong_again");
  const int64_t rest_us = kRestUs << std::min(watched.wrong - 2, kRestDoublingsMax);
  watched.rests_until_us = node_.now_us() + rest_us;
  Log(LogLevel::kError, "audit",
      "this node's replica of a shard has diverged repeatedly: check this machine's memory and disk")
      .With("shard", shard.value)
      .With("times", watched.wrong)
      .With("serves_again_in_s", rest_us / 1'000'000);
}

void DigestWatch::CountOpen() {
  auto open = std::count_if(shards_.begin(), shards_.end(), [](const Watched& watched) {
    return watched.divergence.has_value() && !watched.divergence->over;
  });
  open_.Set(open);
  int64_t distrusted = 0;
  for (uint32_t i = 0; i < node_.shards(); ++i)
    distrusted += node_.replica().StateOf(ShardId{i}).IsTrusted() ? 0 : 1;
  distrusted_.Set(distrusted);
}

}  // namespace paxledger
