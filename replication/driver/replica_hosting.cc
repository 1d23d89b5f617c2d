// Which shards have a replica here, and what nodes tell each other of that (ADR 0008).
#include <algorithm>
#include <memory>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/check.h"
#include "replication/core/limits.h"
#include "replication/driver/replica_state.h"

namespace paxledger {
namespace {

constexpr int64_t kLearnEveryUs = 20'000;     // where nothing followed
constexpr int64_t kLearnAgainUs = 1'000'000;  // where nothing was answered

std::string HostName(ShardId shard) { return absl::StrCat("host/", shard.value); }

}  // namespace

// Records above what is chosen stay too: before the new replica is a member anywhere, those indexes are decided (consensus.md rules 16 and 21).
absl::StatusOr<EngineBatch> Replica::Inherit(Engine& engine, ReplicaId self, uint32_t shards) {
  constexpr char kNumberName[] = "number";
  const LogStore store(engine);
  EngineBatch batch;
  absl::StatusOr<uint64_t> number = store.ReadNumber(kNumberName);
  if (!number.ok()) return number.status();
  if (*number == self.value) return batch;
  for (const char* said :
       {"answered", "doubt", "ends", "healed", "lineage", "retired", "witness", "word", "written"})
    batch.Add(EngineBatch::Delete{Table::kMeta, said});
  for (const char* said : {"floor", "heard", "left", "peer", "replaced"})  // '0' follows '/'
    batch.Add(EngineBatch::DeleteRange{Table::kMeta, absl::StrCat(said, "/"), absl::StrCat(said, "0")});
  for (ShardId shard{0}; shard.value < shards; ++shard.value) {
    absl::StatusOr<LogIndex> chosen = store.ReadChosenThrough(shard);
    absl::StatusOr<uint64_t> hosted = store.ReadNumber(HostName(shard));
    if (!chosen.ok()) return chosen.status();
    if (!hosted.ok()) return hosted.status();
    // The creation document names it where the other one was, and the new number nowhere.
    if (*hosted == 0 && *chosen > LogIndex{}) LogStore::AddNumber(HostName(shard), State::kHosted, batch);
  }
  LogStore::AddNumber(kNumberName, self.value, batch);
  return batch;
}

std::string Replica::State::LeftName(ShardId shard) { return absl::StrCat("left/", shard.value); }

// Until an operator's wish says otherwise, the creation document does.
absl::StatusOr<bool> Replica::State::WasHosted(const ShardReplica& shard) const {
  absl::StatusOr<uint64_t> said = store_.ReadNumber(HostName(shard.id));
  if (!said.ok()) return said.status();
  return *said == 0 ? shard.heard.members.Contains(options.self) : *said == kHosted;
}

std::optional<HeldThrough> Replica::State::HeldAt(ShardId id, ReplicaId replica) const {
  const ShardReplica& shard = shards[id];
  if (replica == options.self) {
    if (!shard.hosted()) return std::nullopt;
    return shard.Held(writes);
  }
  auto said = shard.heard.durable.find(replica);
  if (said == shard.heard.durable.end() || !said->second.IsFresh(ports.clock->MonotonicMicros()))
    return std::nullopt;
  return said->second.held;
}

void Replica::State::Host(ShardId id) {
  ShardReplica& shard = shards[id];
  if (shard.hosted() || shard.dropping || !ready_) return;
  LogStore::AddNumber(HostName(id), kHosted, writes.rows());
  absl::StatusOr<Forgotten> forgotten = trust.ForgottenOf(id);
  if (!forgotten.ok()) {
    forgotten = Forgotten{Forgotten::kNotAsked, {}};
    DiskTrust::AddFloor(id, *forgotten, writes.rows());
  }
  absl::Status recovered = RecoverShard(shard, *std::move(forgotten));
  Check(recovered.ok(), "a shard that was not hosted has no rows that could be damaged");
  shard.health.Join();
  TellOfChange(shard);
  FlushSoon();
}

bool Replica::State::MayDrop(ShardId id) const {
  const ShardReplica& shard = shards[id];
  return shard.hosted() && !shard.dropping && !shard.log->member();
}

void Replica::State::Drop(ShardId id, absl::AnyInvocable<void()> done) {
  ShardReplica& shard = shards[id];
  if (!shard.hosted() || shard.dropping) {
    ports.executor->Post(std::move(done));
    return;
  }
  Check(MayDrop(id), "a member of a shard is never dropped (consensus.md rule 16)");
  // Rules 16 and 18: what it voted below is forgotten with its rows, so it never votes there again. The members above, which
  // it is none of, are chosen in the log that it would have to read first. Where it was here before, and forgot votes then, it
  // may have read less of the log by now than that time.
  LogIndex left_at = std::max(shard.log->configuration().since, shard.log->silent_below());
  shard.dropping = true;
  shard.Leave();
  FailReads(shard, absl::UnavailableError("the shard is not hosted here"));
  if (dropped_handler) dropped_handler(id);
  router.Drop(id);
  journal.Drop(id);
  auto after = std::make_shared<absl::AnyInvocable<void()>>(std::move(done));
  catch_up.Drop(id, [this, &shard, left_at, after] {
    shard.machine->Release([this, &shard, left_at, after] { RemoveRows(shard, left_at, std::move(*after)); });
  });
}

void Replica::State::RemoveRows(ShardReplica& shard, LogIndex left_at, absl::AnyInvocable<void()> done) {
  EngineBatch batch;
  LogStore::AddRemoval(shard.id, batch);
  CatchUp::AddForgotten(shard.id, batch);
  LogStore::AddNumber(HostName(shard.id), kDropped, batch);
  LogStore::AddNumber(LeftName(shard.id), left_at.value, batch);
  ports.engine->Write(std::move(batch), Durability::kSync, [&shard, done = std::move(done)]() mutable {
    absl::Status reloaded = shard.machine->Reload(nullptr);
    Check(reloaded.ok(), "a shard without rows has none that could be damaged");
    shard.machine = nullptr;
    shard.dropping = false;
    done();
  });
}

absl::Status Replica::State::ChangeMembers(ShardId id, const MembershipChange& change) {
  ShardReplica& shard = shards[id];
  if (!shard.hosted() || !shard.log->may_vote()) {
    return absl::FailedPreconditionError("this replica does not vote in the shard");
  }
  const Configuration& now = shard.log->configuration();
  std::optional<Configuration> after = Changed(now, change, Next(now.since));
  if (!after.has_value()) {
    return absl::FailedPreconditionError("the change is not for the configuration in force");
  }
  std::vector<Owner> heirs = router.HeirsOf(*after);
  // A replica that joins cannot propose until it has learned and stored the change.
  if (heirs.size() > 1) std::erase_if(heirs, [&](const Owner& heir) { return heir.replica == change.add; });
  Step(shard, event::ChangeMembers{change, heirs.empty() ? Owner{} : heirs.front()});
  return absl::OkStatus();
}

void Replica::State::SetNodes(std::vector<ReplicaId> nodes, std::vector<ReplicaId> near) {
  for (ReplicaId node : peers.SetNodes(nodes, std::move(near))) {
    router.owners().SetHealth(node, Health::kDown, ports.clock->MonotonicMicros());
  }
  std::erase(nodes, options.self);
  disk.set_peers(std::move(nodes));
  UpdateHealth();
}

ShardStatus Replica::State::Status(ShardId id) const {
  const ShardReplica& shard = shards[id];
  ShardStatus status;
  status.members = shard.members();
  status.owner = shard.heard.owner;
  if (!shard.hosted()) return status;
  status.hosted = true;
  status.chosen = shard.applied();
  status.durable = shard.durable();
  status.highest_seen = shard.log->highest_seen();
  status.owner = shard.log->owner();
  status.voting = shard.log->voting();
  status.silent_below = shard.log->silent_below();
  status.pruned = shard.floor.through;
  if (shard.gap.has_value() && shard.gap->through < shard.heard.pruned)
    status.pruned_in_gap = shard.heard.pruned;
  status.needs_whole_journal = catch_up.NeedsWholeJournal(shard);
  return status;
}

// --- notices --------------------------------------------------------------------------------------------------------

ShardNotice Replica::State::NoticeOf(const ShardReplica& shard) const {
  HeldThrough held = shard.Held(writes);
  return {shard.id,           shard.log->configuration(), held.durable,
          held.whole,         shard.log->owner(),         router.QuorumDistance(shard.log->configuration()),
          shard.floor.through};
}

// Rule 23.
void Replica::State::Handle(ReplicaId from, StartQuestion& question) {
  const Peers::Peer* peer = peers.Find(from);
  if (!ready_ || peer == nullptr || peer->incarnation != question.process) return;
  StartAnswer answer{question.process, question.round, question.tell, {}};
  answer.heard = peers.HeardBefore(from, question.process);
  for (ShardReplica& shard : shards) {
    if (!shard.hosted()) continue;
    if (shard.frozen) return;  // it asks again
    if (!question.tell) Step(shard, event::Asked{});
    answer.records.push_back({shard.id, shard.log->HighestRecord()});
  }
  answer.noted = notes_.Redeem(from, question.process, question.last, ports.clock->MonotonicMicros());
  ports.transport->Send(from, std::move(answer));
  FlushSoon();
}

// Rule 25. Only of the newest process, and where it is known how old it is.
void Replica::State::Handle(ReplicaId from, StopNote& note) {
  if (note.taken) return trust.HandleTaken(from);
  const Peers::Peer* peer = peers.Find(from);
  if (!ready_ || peer == nullptr || peer->incarnation != note.last.process) return;
  if (peer->frame_age_us < 0 || peer->frame_age_us == INT64_MAX) return;
  notes_.Take(from, note.last, peer->frame_age_us, ports.clock->MonotonicMicros());
  ports.transport->Send(from, StopNote{note.last, true});
  FlushSoon();
}

void Replica::State::Rest(absl::AnyInvocable<void()> done) {
  WriteGathered();
  ready_ = false;
  resting_ = true;
  trust.Rest(std::move(done));
}

Notices Replica::State::OwnNotices() const {
  Notices notices{{}, true, condition_};
  for (const ShardReplica& shard : shards) {
    if (shard.hosted()) notices.shards.push_back(NoticeOf(shard));
  }
  return notices;
}

void Replica::State::SendNotices(ReplicaId to, const Notices& notices) {
  if (!notices.shards.empty()) ports.transport->Send(to, notices);
  FlushSoon();
}

void Replica::State::SendNoticesToAll() {
  notices_at_us_ = ports.clock->MonotonicMicros() + ShardReplica::Heard::kToldEveryUs;
  router.UpdateOwnDistances();
  const Notices notices = OwnNotices();
  for (const auto& [peer, unused] : peers.all()) {
    if (ports.transport->IsUp(peer)) SendNotices(peer, notices);
  }
}

// A change of a link does not wait for the next notices, because members that disagree about it take shards from each other.
void Replica::State::ReportCondition(int64_t now_us) {
  const bool is_urgent = condition_.unreached != router.unreached();
  condition_ = {router.unreached(), stalls_.percent()};
  router.NoteCondition(options.self, condition_, now_us);
  if (!is_urgent || !ready_) return;
  for (const auto& [peer, unused] : peers.all()) {
    if (ports.transport->IsUp(peer)) ports.transport->Send(peer, Notices{{}, true, condition_});
  }
  FlushSoon();
}

void Replica::State::TellOfChange(ShardReplica& shard) {
  shard.members_since = shard.log->configuration().since;
  router.owners().SetMembers(shard.id, shard.log->configuration().members);
  LearnOrNot(shard);
  for (const auto& [peer, unused] : peers.all()) ports.transport->Send(peer, Notices{{NoticeOf(shard)}});
  if (peer_lost_handler) peer_lost_handler();  // a replica that leaves drops the commands that it has queued
  ArmTimer();
}

void Replica::State::Handle(ReplicaId from, Notices& notices) {
  if (!ready_) return;
  bool has_lost_host =
      notices.has_condition && router.NoteCondition(from, notices.condition, ports.clock->MonotonicMicros());
  for (ShardNotice& notice : notices.shards) {
    if (!shards.Has(notice.shard)) continue;
    ShardReplica& shard = shards[notice.shard];
    shard.heard.durable[from] = {{notice.durable, notice.whole}, ports.clock->MonotonicMicros()};
    shard.heard.pruned = std::max(shard.heard.pruned, notice.pruned);
    router.owners().NoteChosenAt(shard.id, from, notice.durable);
    router.owners().NoteDistance(shard.id, from, notice.quorum_distance_us);
    if (notice.members.since >= shard.heard.members.since) {
      const auto has_left = [&notice](ReplicaId member) { return !notice.members.Contains(member); };
      has_lost_host |= !shard.hosted() && std::ranges::any_of(shard.heard.members.members, has_left);
      shard.heard.members = std::move(notice.members);
      shard.heard.owner = notice.owner;
    }
    if (!shard.hosted()) {
      router.owners().SetMembers(shard.id, shard.heard.members.members);
      router.owners().SetOwner(shard.id, shard.heard.owner.replica, notice.durable);
    } else if (notice.durable > shard.log->chosen()) {
      Step(shard, event::ToldChosen{from, notice.durable});
    }
  }
  if (has_lost_host && peer_lost_handler) peer_lost_handler();  // see TellOfChange
}

// --- learners -------------------------------------------------------------------------------------------------------

void Replica::State::LearnOrNot(ShardReplica& shard) {
  shard.LearnAt(shard.log->may_vote() ? WakeTimes::kNever : ports.clock->MonotonicMicros());
}

// Who may not vote is told nothing by itself, so it asks one member after the other for what follows, one piece at a time.
void Replica::State::Learn(ShardReplica& shard, int64_t now_us) {
  shard.LearnAt(shard.log->may_vote() ? WakeTimes::kNever : now_us + kLearnAgainUs);
  if (shard.log->may_vote()) return;
  std::vector<ReplicaId> hosts = router.HostsOf(shard.id);
  std::erase_if(hosts, [this](ReplicaId host) { return !ports.transport->IsUp(host); });
  if (hosts.empty()) return;
  LogIndex first = Next(shard.log->chosen());
  LogIndex last{first.value + limits::kFetchEntriesMax - 1};
  catch_up.Fetch(shard, FetchWanted{hosts[shard.learn_turn++ % hosts.size()], first, last});
  FlushSoon();
}

void Replica::State::LearnOn(ShardReplica& shard, size_t entries) {
  if (shard.learn_at_us() == WakeTimes::kNever) return;
  int64_t now_us = ports.clock->MonotonicMicros();
  if (entries > 0) {
    Learn(shard, now_us);
  } else {
    shard.LearnAt(now_us + kLearnEveryUs);
  }
}

}  // namespace paxledger
