#include "replication/driver/replica_state.h"

#include <algorithm>
#include <utility>

#include "absl/container/inlined_vector.h"
#include "base/check.h"
#include "base/mark.h"
#include "base/metrics/turn_meter.h"
#include "base/planted.h"
#include "replication/core/limits.h"
#include "replication/driver/guarded_clock.h"

namespace paxledger {
namespace {

constexpr int64_t kCommitStartUs = 5'000;
// On shorter links, more entries cost more processor time than they save in waiting.
constexpr int64_t kPipelineDistanceUs = 5'000;
constexpr int64_t kBackloggedTickUs = 100'000;
constexpr int64_t kFrozenTickUs = 10'000;
constexpr int64_t kCatchUpTickUs = 50'000;
constexpr int64_t kHealthEveryUs = limits::kHeartbeatUs / 2;

ReplicaOptions Sorted(ReplicaOptions options) {
  std::sort(options.members.begin(), options.members.end());
  return options;
}

std::vector<ReplicaId> PeersOf(const ReplicaOptions& options) {
  std::vector<ReplicaId> peers = options.members;
  std::erase(peers, options.self);
  return peers;
}

/// Of a shard that is hosted elsewhere, one member is enough to pass requests on.
size_t VotersNeeded(const ShardReplica& shard) { return shard.hosted() ? shard.members().majority() : 1; }

}  // namespace

Replica::State::State(ReplicaOptions replica_options, ReplicaPorts replica_ports)
    : options(Sorted(std::move(replica_options))),
      ports(replica_ports),
      commit_us(kCommitStartUs),
      shards(options),
      peers(options, ports),
      trust(ports, peers, options.stop_note_us, TrustHost()),
      disk(options.self, PeersOf(options), *ports.engine, *ports.transport, ports.metrics),
      router(options, ports, shards, peers, disk, *this),
      journal(ports, shards, writes, router, *this),
      catch_up(options, ports, shards, writes, router, journal, *this),
      store_(*ports.engine),
      notes_(options.stop_note_us),
      resumed_(ports, [this] { EndSetBack(); }) {
  if (ports.metrics == nullptr) return;
  stalled_gauge_ = &ports.metrics->gauge("paxledger_event_loop_stalled_percent");
  entries_ = &ports.metrics->counter("paxledger_log_entries_total");
  commands_ = &ports.metrics->counter("paxledger_log_commands_total");
  log_bytes_ = &ports.metrics->counter("paxledger_log_bytes_total");
  // Shown as 0 from the start, so that an alarm on them has something to look at.
  for (const char* name : {"paxledger_log_rows_damaged_total", "paxledger_log_rows_repaired_total",
                           "paxledger_states_damaged_total"}) {
    ports.metrics->counter(name);
  }
}

absl::Status Replica::State::Submit(ShardId id, MachineId machine, std::string_view bytes, Urgency urgency,
                                    uint32_t attempt) {
  const ShardReplica& shard = shards[id];
  // A host in the own data centre is of no use if the whole data centre is cut off.
  if (!HasQuorum(shard) || (!in_touch_ && IsCutOff(shard) && !HasQuorum()))
    return absl::UnavailableError("a majority of data centres has been unreachable for a second");
  if (absl::Status may = disk.Begin(shard.members().members); !may.ok()) return may;
  if (shard.hosted() && shard.log->queued_bytes() > limits::kShardQueueBytesMax) {
    return absl::ResourceExhaustedError("the shard's write queue is full");
  }
  auto command = std::make_shared<const std::string>(EncodeCommand(machine, bytes));
  router.Route(id, PendingCommand{std::move(command), urgency}, attempt);
  FlushSoon();
  return absl::OkStatus();
}

// --- events ---------------------------------------------------------------------------------------------------------

Moment Replica::State::Now(const ShardReplica& shard) const {
  Moment moment;
  moment.now_us = ports.clock->MonotonicMicros();
  moment.wall_us = ports.clock->WallMicros();
  moment.stamp_max_us = moment.wall_us + peers.clock_offset_us() + limits::kClockSkewMaxUs;
  // Only no-ops are proposed then. Without a stamp, their time is that of the entry before them plus one.
  if (!ClockIsUsable()) moment.wall_us = 0;
  moment.level = lineage.levels.min;
  if (Bug("level.raised_by_clock") && moment.now_us > 5'000'000) moment.level = lineage.levels.max;
  const Configuration& members = shard.log->configuration();
  const int64_t round_trip_us = router.MajorityRoundTrip(members);
  moment.round_trip_us = std::max(commit_us, round_trip_us);
  if (!IsActive(Feature::kPipeline, moment.level)) return moment;
  moment.may_pipeline =
      round_trip_us > kPipelineDistanceUs && router.QuorumDistance(members) > uint64_t{kPipelineDistanceUs};
  moment.acceptors_are_near = shard.log->owns_next() && members.members.size() > members.majority() &&
                              router.AreAllWithin(members, kPipelineDistanceUs);
  return moment;
}

void Replica::State::Step(ShardReplica& shard, const ShardLogEvent& event) {
  if (!shard.hosted() || resting_) return;
  if (shard.frozen) {
    // Messages may be lost, and time comes again; what is durable must be told.
    if (const auto* persisted = std::get_if<event::Persisted>(&event)) shard.held_back.push_back(*persisted);
    shard.WakeBy(ports.clock->MonotonicMicros() + kFrozenTickUs);
    return;
  }
  const bool had_forgotten = shard.log->forgotten().through != LogIndex{};
  Effects effects = shard.log->Step(event, Now(shard));
  Check(effects.fatal.empty(),
        effects.fatal);  // rule 8: nothing that this process holds can be trusted any more
  for (const RecordWrite& write : effects.persist) {
    LogStore::Add(shard.id, write, writes.rows());
    if (write.value != nullptr) writes.rows().Need(PeekEnvelope(*write.value).level);
    rows_written_.push_back({shard.id, shard.life, event::Persisted{write.index, write.serial}});
    if (write.record.accepted.replica() == options.self && shard.proposed_at_us == 0) {
      shard.timed_index = write.index;
      shard.proposed_at_us = ports.clock->MonotonicMicros();
    }
  }
  if (had_forgotten && shard.log->forgotten().through == LogIndex{})
    DiskTrust::AddFloor(shard.id, {}, writes.rows());
  for (OutgoingPaxos& out : effects.send) {
    // Who does not know what a partial record is must not count it (docs/formats.md#levels).
    if (out.message.partial && peers.LevelOf(out.to).value_or(1) < 2) continue;
    ports.transport->Send(out.to, std::move(out.message));
  }
  for (ChosenEntry& entry : effects.apply) {
    const LogIndex index = entry.index;
    shard.Enqueue(std::move(entry), writes);
    shard.ReadAhead([this, &shard, index] {
      shard.EndReadAhead(index);
      FlushSoon();
    });
  }
  for (PendingCommand& command : effects.returned) {
    // Rule 13: they go to the winner, however far they came; kept here they would make the two duel on. It is no circle, for
    // each time the log went on.
    command.hops = 0;
    router.Route(shard.id, std::move(command), 0);
  }
  if (effects.fetch.has_value()) catch_up.Fetch(shard, *effects.fetch);
  router.owners().SetOwner(shard.id, shard.log->owner().replica, shard.log->chosen());
  // The least: a busy shard must not push the tick of a barrier, or of a retransmission, away for ever.
  shard.WakeBy(effects.wake_at_us);
  if (!shard.log->voting() && !retired_) Retire([] {});
  if (shard.members_since != shard.log->configuration().since) TellOfChange(shard);
  FlushSoon();
}

// Where what waits for the disk has reached its bound, messages that must be written are as good as lost: the others carry
// on, and what was chosen meanwhile is fetched.
void Replica::State::Handle(ReplicaId from, PaxosMessage& message) {
  if (!ready_ || disk.backlogged() || !shards.Has(message.shard)) return;
  ShardReplica& shard = shards[message.shard];
  // A peer that keeps up still reports an index that is a window old.
  const uint64_t ahead = shard.hosted() ? shard.log->window_end().value - Next(shard.log->chosen()).value : 0;
  router.owners().NoteChosenAt(message.shard, from, LogIndex{message.chosen.value + ahead});
  Step(shard, event::Received{from, std::move(message)});
}

// One piece in a turn: who comes back asks for all its shards at once, and those who go on must not stand still for it.
void Replica::State::Handle(ReplicaId from, FetchRequest& request) {
  if (!ready_ || !shards.Has(request.shard)) return;
  bool first = fetches_.empty();
  LogIndex single = request.from == request.to ? request.from : LogIndex{};
  fetches_.insert_or_assign(FetchName(from, request.shard, single), request);
  if (first) ports.executor->Post([this] { AnswerNextFetch(); });
}

void Replica::State::AnswerNextFetch() {
  auto next = fetches_.upper_bound(fetch_answered_);
  if (next == fetches_.end()) next = fetches_.begin();
  if (next == fetches_.end()) return;
  fetch_answered_ = next->first;
  FetchRequest request = next->second;
  fetches_.erase(next);
  const ReplicaId from = std::get<ReplicaId>(fetch_answered_);
  if (request.from <= shards[request.shard].floor.through) {
    AnswerFetchFromArchive(from, request);
  } else {
    AnswerFetch(from, request);
  }
  FlushSoon();
  if (!fetches_.empty()) ports.executor->Post([this] { AnswerNextFetch(); });
}

// A snapshot leaves archived entries out. So it is the smaller copy for a peer that lacks most of them.
void Replica::State::AnswerFetchFromArchive(ReplicaId from, const FetchRequest& request) {
  constexpr int64_t kArchiveFetchUs = 10'000'000;
  const bool lacks_most = request.from.value <= shards[request.shard].floor.through.value / 3;
  if (lacks_most && request.from != request.to) {
    FetchAnswer answer;
    answer.shard = request.shard;
    answer.from = request.from;
    answer.lacks = true;
    return ports.transport->Send(from, std::move(answer));
  }
  Mark("archive.entries_for_peer");
  journal.FetchArchived(request.shard, request.from,
                        Deadline{ports.clock->MonotonicMicros() + kArchiveFetchUs},
                        [this, from, request](const absl::StatusOr<SharedBytes>&) {
                          if (!ready_) return;
                          AnswerFetch(from, request);
                          FlushSoon();
                        });
}

void Replica::State::AnswerFetch(ReplicaId from, const FetchRequest& request) {
  const ShardReplica& shard = shards[request.shard];
  if (!shard.hosted()) return;
  FetchAnswer answer;
  answer.shard = request.shard;
  answer.from = request.from;
  size_t bytes = 0;
  for (LogIndex i = request.from; i <= request.to && i <= shard.applied() && bytes < limits::kFetchBytesMax &&
                                  answer.entries.size() < limits::kFetchEntriesMax;
       i = Next(i)) {
    absl::StatusOr<SharedBytes> value = journal.Read(request.shard, i);
    if (!value.ok()) journal.Repair(shard, i, value.status());
    if (!value.ok()) break;
    bytes += (*value)->size();
    answer.entries.push_back({i, *std::move(value)});
  }
  LogIndex known = shard.health.HasRows() ? shard.applied() : shard.log->chosen();
  answer.lacks = answer.entries.empty() && request.from <= known;
  // Nothing follows: that is an answer too, so that a learner knows when to ask again.
  ports.transport->Send(from, std::move(answer));
}

void Replica::State::Handle(ReplicaId from, FetchAnswer& answer) {
  if (!ready_ || disk.backlogged() || !shards.Has(answer.shard)) return;
  ShardReplica& shard = shards[answer.shard];
  size_t entries = answer.entries.size();
  journal.Handle(answer);
  catch_up.NoteFetched(shard, from, answer);
  Step(shard, event::Learned{std::move(answer.entries)});
  if (!shard.hosted()) return;
  catch_up.NoteLevel(shard);
  LearnOn(shard, entries);
}

void Replica::State::Handle(ReplicaId from, DiskNotice& notice) {
  disk.Heard(from, notice, ports.clock->MonotonicMicros());
  UpdateHealth();
}

void Replica::State::Handle(ReplicaId from, ForwardedCommands& forwarded) {
  if (ready_ && ClockIsUsable() && !disk.backlogged() && shards.Has(forwarded.shard))
    router.Take(from, forwarded);
}

void Replica::State::Handle(ReplicaId from, RowsRequest& request) {
  if (ready_) catch_up.Handle(from, request);
}

void Replica::State::Handle(ReplicaId from, AppMessage& message) {
  if (ready_ && app_handler) app_handler(from, std::move(message));
}

void Replica::State::OnPeerUp(ReplicaId peer, Incarnation incarnation) {
  peers.OnUp(peer, incarnation, ports.clock->MonotonicMicros());
  UpdateHealth();
  if (!ready_) return;
  disk.Tell(peer);
  for (ShardReplica& shard : shards) Step(shard, event::PeerUp{peer});
  SendNotices(peer, OwnNotices());
}

void Replica::State::OnPeerDown(ReplicaId peer) {
  peers.OnDown(peer);
  UpdateHealth();
}

void Replica::State::OnPeerClock(ReplicaId peer, const ClockReading& clock) {
  const int64_t now_us = ports.clock->MonotonicMicros();
  ExcuseOwnStall(now_us);
  resumed_.Hear(peer, clock);
  if (ports.guard != nullptr) ports.guard->Hear(peer, clock);
  peers.OnClock(peer, clock.wall_us, now_us);
  // In a large cluster, it is left to WatchHealth to notice that another peer fell silent.
  if (peers.all().size() <= Peers::kCheckedPerFrameMax || router.owners().HealthOf(peer) != Health::kUp)
    UpdateHealth();
}

void Replica::State::AdmitPeer(ReplicaId peer, const Greeting& greeting,
                               absl::AnyInvocable<void(Admission)> admitted) {
  if (ports.guard != nullptr && peers.Find(peer) != nullptr) ports.guard->Hear(peer, greeting.clock);
  resumed_.Greet(peer, greeting.clock, [this, peer, greeting, admitted = std::move(admitted)]() mutable {
    peers.Admit(peer, greeting, lineage.levels.min, std::move(admitted));
  });
}

// What this process voted for is forgotten, so nothing that it says counts any more.
void Replica::State::EndSetBack() {
  resting_ = true;
  trust.GiveUp();
  if (set_back_handler) set_back_handler();
}

// Rule 18: what one shard noticed holds for the whole disk, and for every process that starts from it.
void Replica::State::Retire(absl::AnyInvocable<void()> done) {
  retired_ = true;
  EngineBatch batch;
  LogStore::AddNumber(kRetiredName, 1, batch);
  ports.engine->Write(std::move(batch), Durability::kSync, std::move(done));
  for (ShardReplica& shard : shards) Step(shard, event::Retired{});
}

// --- a turn's end ---------------------------------------------------------------------------------------------------

void Replica::State::FlushSoon() {
  flush_wanted_ = true;
  if (flush_posted_ || flushing_) return;
  flush_posted_ = true;
  ports.executor->Post([this] {
    flush_posted_ = false;
    if (flush_wanted_) Flush();
  });
}

void Replica::State::Flush() {
  if (flushing_) return;
  flushing_ = true;
  router.Propose();
  router.Send();
  WriteGathered();
  ports.transport->Flush();
  flush_wanted_ = false;
  ApplyGathered();
  flushing_ = false;
  // Applying may have answered reads or returned commands: their effects leave in a turn of their own.
  if (flush_wanted_) FlushSoon();
  ArmTimer();
}

void Replica::State::WriteGathered() {
  if (writes.rows().empty() || resting_) return;
  uint64_t number = writes.number();
  peers.AddHeard(writes.rows());
  const uint64_t write = trust.AddWrite(writes.rows());
  EngineBatch batch = writes.Take();
  auto rows = std::exchange(rows_written_, {});
  Durability durability = Bug("replica.votes_unsynced") ? Durability::kLazy : Durability::kSync;
  ports.engine->Write(std::move(batch), durability, [this, number, write, rows = std::move(rows)] {
    trust.NoteDurable(write);  // before anything is said of it
    writes.NoteDone(number);
    NoteDurable();
    for (const WrittenRow& row : rows) {
      if (shards[row.shard].life == row.life) Step(shards[row.shard], row.event);
    }
    Flush();
  });
}

void Replica::State::NoteDurable() {
  shards.busy().ForEach([this](ShardId id) { shards[id].NoteDurable(writes); });
  catch_up.ResumeFetches();
}

// Whoever reads a machine between two turns sees it at a whole entry.
void Replica::State::ApplyGathered() {
  TurnPart part("apply");
  size_t bytes = 0;
  const uint32_t first = apply_first_;
  const auto apply = [&](ShardId id) { ApplyShard(shards[id], &bytes); };
  shards.busy().ForEach(apply, first);
  shards.busy().ForEach(apply, 0, first);
  NoteDurable();  // the rows of some were written before they were known chosen
}

void Replica::State::ApplyShard(ShardReplica& shard, size_t* bytes) {
  if (!shard.hosted()) return;
  if (!shard.health.HasRows()) return shard.LeaveInRows(writes);
  LogIndex before = shard.applied();
  const bool has_turn = *bytes < limits::kAppliedBytesPerTurn;
  catch_up.ApplyStored(shard, bytes);
  ApplyWaiting(shard, bytes);
  // The next turn begins behind the one that used this one up, so that each has its share.
  if (has_turn && *bytes >= limits::kAppliedBytesPerTurn) apply_first_ = shard.id.value + 1;
  if (shard.applied() > before) RunBarrier(shard, shard.barrier->Chosen(LocalOf(shard)));
}

void Replica::State::ApplyWaiting(ShardReplica& shard, size_t* bytes) {
  while (shard.HasNext(writes)) {
    if (*bytes >= limits::kAppliedBytesPerTurn || Fault("replica.applies_the_rest_later")) return FlushSoon();
    ChosenEntry entry = shard.TakeNext();
    *bytes += entry.value->size();
    Apply(shard, entry);
  }
}

void Replica::State::Apply(ShardReplica& shard, const ChosenEntry& entry) {
  size_t commands = shard.Apply(entry, writes);
  if (shard.proposed_at_us != 0 && entry.index >= shard.timed_index) {
    int64_t took_us = ports.clock->MonotonicMicros() - shard.proposed_at_us;
    shard.proposed_at_us = 0;
    commit_us += (std::min<int64_t>(took_us, 1'000'000) - commit_us) / 8;
  }
  if (entries_ != nullptr && ready_) {
    entries_->Add();
    commands_->Add(commands);
    log_bytes_->Add(entry.value->size());
  }
}

void Replica::State::Resume(ShardReplica& shard) {
  if (retired_) Step(shard, event::Retired{});
  LearnOrNot(shard);
  RunBarrier(shard, shard.barrier->Chosen(LocalOf(shard)));
  Flush();
}

bool Replica::State::Idle() const {
  return router.idle() && std::all_of(shards.begin(), shards.end(), [](const ShardReplica& shard) {
           return !shard.hosted() || shard.idle();
         });
}

// --- time and the peers' health -------------------------------------------------------------------------------------

void Replica::State::UpdateHealth() {
  int64_t now_us = ports.clock->MonotonicMicros();
  if (ready_) {
    disk.NoteStanding(trust.standing());
    // What is owned here commits by the others' votes alone as long as both live; better that one of them owns it.
    if (disk.Look(options.members, now_us)) router.HandOverAll();
    FlushSoon();
  }
  ExcuseOwnStall(now_us);
  if (!router.UpdateHealth(now_us)) return;
  // A learner may be waiting for the lost peer.
  for (ShardReplica& shard : shards) {
    if (shard.learn_at_us() != WakeTimes::kNever) shard.LearnAt(now_us);
  }
  if (peer_lost_handler) peer_lost_handler();
}

// Where this process itself stood still, the silence was not the peers'.
void Replica::State::ExcuseOwnStall(int64_t now_us) {
  const int64_t before_us = std::exchange(health_at_us_, now_us);
  const int64_t stall_us = now_us - before_us - kHealthEveryUs;
  if (before_us != 0) stalls_.Add(now_us - before_us, stall_us < kHealthEveryUs ? 0 : stall_us);
  if (stall_us < kHealthEveryUs) return;
  peers.Excuse(stall_us, now_us);  // first, because LoseTouch resumes requests
  if (stall_us > Peers::kHeardWithinUs) LoseTouch();
}

void Replica::State::WatchHealth() {
  if (ports.guard != nullptr) ports.guard->Tick(peers.all().size() + 1);
  trust.Tick();
  UpdateHealth();
  if (HasQuorum()) {
    in_touch_ = true;
  } else {
    LoseTouch();
  }
  EndWaitsIfCutOff();
  const int64_t now_us = ports.clock->MonotonicMicros();
  ReportCondition(now_us);
  if (stalled_gauge_ != nullptr) stalled_gauge_->Set(stalls_.percent());
  router.HandOverNext(now_us);
  ports.executor->After(absl::Microseconds(kHealthEveryUs), [this] { WatchHealth(); });
}

void Replica::State::LoseTouch() {
  if (std::exchange(in_touch_, false) && out_of_touch_handler) out_of_touch_handler();
}

void Replica::State::EndWaitsIfCutOff() {
  const auto heard = static_cast<size_t>(
      std::ranges::count_if(peers.all(), [this](const auto& peer) { return IsHeard(peer.first); }));
  if (std::exchange(peers_heard_, heard) <= heard || Bug("replica.waits_when_cut_off")) return;
  bool is_any_cut_off = false;
  for (ShardReplica& shard : shards) {
    if (!IsCutOff(shard)) continue;
    is_any_cut_off = true;
    FailReads(shard, absl::UnavailableError("a majority of data centres became unreachable"));
  }
  if (is_any_cut_off && peer_lost_handler) peer_lost_handler();
}

bool Replica::State::ClockIsUsable() const { return ports.guard == nullptr || ports.guard->usable(); }

// After a stall of this process, a request can run before the health check and before the peers' waiting messages.
bool Replica::State::IsHeard(ReplicaId member) const {
  return peers.HeardWhileRunning(member,
                                 std::min(ports.clock->MonotonicMicros(), health_at_us_ + kHealthEveryUs));
}

bool Replica::State::IsCutOff(const ShardReplica& shard) const {
  const auto is_heard = [this](ReplicaId member) { return IsHeard(member); };
  return std::cmp_less(std::ranges::count_if(shard.members().members, is_heard), shard.members().majority());
}

bool Replica::State::HasQuorum(const ShardReplica& shard) const {
  const auto is_heard = [this](ReplicaId member) { return IsHeard(member) && !disk.IsInDoubt(member); };
  return ready_ && ClockIsUsable() &&
         std::cmp_greater_equal(std::ranges::count_if(shard.members().members, is_heard),
                                VotersNeeded(shard));
}

bool Replica::State::HearsVoters(const Configuration& members, size_t count) const {
  size_t heard = 0;
  for (ReplicaId member : members.members) {
    if (HearsVoter(member)) ++heard;
  }
  return ready_ && ClockIsUsable() && heard >= count;
}

bool Replica::State::HasQuorum() const {
  if (!ready_ || !ClockIsUsable()) return false;
  absl::InlinedVector<ReplicaId, 16> heard;
  if (HearsVoter(options.self)) heard.push_back(options.self);
  for (const auto& [id, unused] : peers.all()) {
    if (HearsVoter(id)) heard.push_back(id);
  }
  std::ranges::sort(heard);
  const auto is_heard = [&](ReplicaId member) { return std::ranges::binary_search(heard, member); };
  return std::all_of(shards.begin(), shards.end(), [&](const ShardReplica& shard) {
    return std::cmp_greater_equal(std::ranges::count_if(shard.members().members, is_heard),
                                  VotersNeeded(shard));
  });
}

void Replica::State::TickSoon() {
  catch_up_at_us_ = 0;
  if (ready_) ArmTimer();
}

void Replica::State::TickBehind(int64_t now_us) {
  bool more = catch_up.Tick();
  more = journal.Tick(now_us) || more;
  catch_up_at_us_ = more ? now_us + kCatchUpTickUs : INT64_MAX;
  FlushSoon();
}

void Replica::State::Wake() {
  ports.executor->Cancel(std::exchange(timer_, 0));
  armed_at_us_ = INT64_MAX;
  if (!ready_) return;
  UpdateHealth();
  int64_t now_us = ports.clock->MonotonicMicros();
  if (now_us >= notices_at_us_) SendNoticesToAll();
  if (now_us >= catch_up_at_us_) TickBehind(now_us);
  shards.wake_times().ForEachDue(now_us, [&](ShardId id) { WakeShard(shards[id], now_us); });
  Flush();
}

void Replica::State::WakeShard(ShardReplica& shard, int64_t now_us) {
  if (!shard.hosted()) return;
  if (now_us >= shard.learn_at_us()) Learn(shard, now_us);
  if (shard.wake_at_us() > now_us) return;
  bool backlogged = disk.backlogged();
  shard.WakeAt(backlogged ? now_us + kBackloggedTickUs : WakeTimes::kNever);
  if (!backlogged) Step(shard, event::Tick{});
  if (shard.barrier->quiet()) return;
  RunBarrier(shard, shard.barrier->Tick(LocalOf(shard), std::max<int64_t>(60'000, 4 * commit_us)));
  // Rule 11: an undecided index is completed by the reader only after at least two round trips.
  std::optional<LogIndex> overdue =
      shard.barrier->Overdue(now_us - std::max<int64_t>(20'000, 2 * Now(shard).round_trip_us));
  if (overdue.has_value() && !backlogged) Step(shard, event::CompletionWanted{*overdue});
}

void Replica::State::ArmTimer() {
  const int64_t wake_at_us = std::min({notices_at_us_, catch_up_at_us_, shards.wake_times().earliest_us()});
  if (wake_at_us >= armed_at_us_) return;
  armed_at_us_ = wake_at_us;
  int64_t delay_us = std::max<int64_t>(1'000, wake_at_us - ports.clock->MonotonicMicros());
  ports.executor->Cancel(timer_);
  timer_ = ports.executor->After(absl::Microseconds(delay_us), [this] { Wake(); });
}

}  // namespace paxledger
