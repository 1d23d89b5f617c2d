#include "replication/driver/replica.h"

#include <algorithm>
#include <utility>

#include "base/check.h"
#include "replication/driver/guarded_clock.h"
#include "replication/driver/replica_state.h"

namespace paxledger {

Replica::Replica(ReplicaOptions options, ReplicaPorts ports)
    : state_(std::make_unique<State>(std::move(options), ports)) {}
Replica::~Replica() = default;

absl::Status Replica::Recover(std::function<StateMachine&(ShardId)> machine,
                              absl::AnyInvocable<void()> ready) {
  return state_->Recover(std::move(machine), std::move(ready));
}
const Lineage& Replica::lineage() const { return state_->lineage; }

absl::Status Replica::Submit(ShardId shard, MachineId machine, std::string_view bytes, Urgency urgency,
                             uint32_t attempt) {
  return state_->Submit(shard, machine, bytes, urgency, attempt);
}

Task<absl::StatusOr<LogIndex>> Replica::ReadBarrier(ShardId shard, Deadline deadline) {
  return state_->ReadBarrier(shard, deadline);
}

bool Replica::HasQuorum() const { return state_->HasQuorum(); }
bool Replica::IsHeard(ReplicaId node) const { return state_->IsHeard(node); }
bool Replica::IsCutOff(ShardId shard) const { return state_->IsCutOff(state_->shards[shard]); }
bool Replica::Hosts(ShardId shard) const { return state_->shards[shard].hosted(); }
bool Replica::Serves(ShardId shard) const { return state_->shards[shard].Serves(); }
std::vector<ShardId> Replica::Hosted() const {
  std::vector<ShardId> hosted;
  for (const ShardReplica& shard : state_->shards) {
    if (shard.hosted()) hosted.push_back(shard.id);
  }
  return hosted;
}
Configuration Replica::MembersOf(ShardId shard) const { return state_->shards[shard].members(); }
std::vector<ReplicaId> Replica::HostsOf(ShardId shard) const { return state_->router.HostsOf(shard); }

const StateHealth& Replica::StateOf(ShardId shard) const { return state_->shards[shard].health; }
bool Replica::CanCompare(ShardId shard) const { return state_->shards[shard].CanCompare(); }
bool Replica::CanAnswer(ShardId shard) const { return state_->shards[shard].CanAnswer(); }
void Replica::NoteCaughtUp(ShardId shard) { state_->shards[shard].health.CatchUp(); }
void Replica::DoubtState(ShardId shard) { state_->catch_up.DoubtState(state_->shards[shard]); }
void Replica::FindStateWrong(ShardId shard) { state_->catch_up.FindStateWrong(state_->shards[shard]); }
void Replica::ConfirmState(ShardId shard) { state_->catch_up.ConfirmState(state_->shards[shard]); }
void Replica::TrustState(ShardId shard) { state_->catch_up.TrustState(state_->shards[shard]); }
void Replica::ReplaceState(ShardId shard, const absl::Status& why) {
  state_->catch_up.ReplaceState(state_->shards[shard], why);
}
std::optional<HeldThrough> Replica::HeldAt(ShardId shard, ReplicaId replica) const {
  return state_->HeldAt(shard, replica);
}
void Replica::Host(ShardId shard) { state_->Host(shard); }
bool Replica::MayDrop(ShardId shard) const { return state_->MayDrop(shard); }
void Replica::Drop(ShardId shard, absl::AnyInvocable<void()> done) { state_->Drop(shard, std::move(done)); }
absl::Status Replica::ChangeMembers(ShardId shard, const MembershipChange& change) {
  return state_->ChangeMembers(shard, change);
}
void Replica::SetDataCentres(const PeerDataCentres& data_centres) {
  state_->peers.set_data_centres(data_centres);
  if (state_->ports.guard != nullptr) state_->ports.guard->set_data_centres(data_centres);
}
bool Replica::HearsMajority(ShardId shard) const {
  const Configuration& members = state_->shards[shard].members();
  return state_->HearsVoters(members, members.majority());
}
void Replica::SetNodes(std::vector<ReplicaId> nodes, std::vector<ReplicaId> near) {
  state_->SetNodes(std::move(nodes), std::move(near));
}
void Replica::SetLevel(uint32_t level) { state_->lineage.levels.min = level; }
uint32_t Replica::level() const { return state_->lineage.levels.min; }
std::optional<uint32_t> Replica::LevelOf(ReplicaId node) const { return state_->peers.LevelOf(node); }
absl::Status Replica::MayBegin() const { return state_->disk.MayBegin(state_->options.members); }
ShardStatus Replica::Status(ShardId shard) const { return state_->Status(shard); }
bool Replica::IsEntryOnDisk(ShardId shard, LogIndex index) const {
  return state_->journal.IsOnDisk(shard, index);
}
absl::StatusOr<SharedBytes> Replica::ReadEntry(ShardId shard, LogIndex index) const {
  return state_->journal.Read(shard, index);
}
Task<absl::StatusOr<SharedBytes>> Replica::FetchEntry(ShardId shard, LogIndex index, Deadline deadline) {
  return state_->journal.Fetch(shard, index, deadline);
}
void Replica::set_archive(ArchivedJournal* archive) { state_->journal.set_archive(archive); }
void Replica::SetFloor(ShardId shard, const JournalFloor& floor, EngineBatch batch,
                       absl::AnyInvocable<void()> done) {
  state_->catch_up.SetFloor(state_->shards[shard], floor, std::move(batch), std::move(done));
}
absl::Duration Replica::TypicalCommit() const { return absl::Microseconds(state_->commit_us); }
int64_t Replica::ClockOffsetMicros() const { return -state_->peers.clock_offset_us(); }
int64_t Replica::ClockWithheldMicros() const {
  return state_->ports.guard == nullptr ? 0 : state_->ports.guard->Read().withheld_us;
}

void Replica::SendApp(ReplicaId to, AppMessage message) {
  state_->ports.transport->Send(to, std::move(message));
  state_->FlushSoon();
}
void Replica::set_app_handler(std::function<void(ReplicaId, AppMessage)> handler) {
  state_->app_handler = std::move(handler);
}

void Replica::set_peer_lost_handler(std::function<void()> handler) {
  state_->peer_lost_handler = std::move(handler);
}

void Replica::set_dropped_handler(std::function<void(ShardId)> handler) {
  state_->dropped_handler = std::move(handler);
}

void Replica::set_out_of_touch_handler(std::function<void()> handler) {
  state_->out_of_touch_handler = std::move(handler);
}

void Replica::set_set_back_handler(std::function<void()> handler) {
  state_->set_back_handler = std::move(handler);
}

void Replica::Retire(absl::AnyInvocable<void()> done) { state_->Retire(std::move(done)); }

bool Replica::asks() const { return state_->trust.asks(); }
DiskStanding Replica::disk_standing() const { return state_->trust.standing(); }
DiskStanding Replica::disk_doubt() const { return state_->trust.doubt(); }
const std::optional<DiskWord>& Replica::word() const { return state_->trust.word(); }
void Replica::set_word_handler(std::function<void()> handler) { state_->word_handler = std::move(handler); }
void Replica::ForgetWord() { state_->trust.ForgetWord(); }
std::vector<ReplicaId> Replica::DiskWaitsFor() const { return state_->trust.WaitsFor(); }
absl::Status Replica::TrustDisk() { return state_->trust.TrustDisk(); }

void Replica::Rest(absl::AnyInvocable<void()> done) { state_->Rest(std::move(done)); }
uint64_t Replica::written() const { return state_->trust.written(); }

std::optional<int64_t> Replica::ClockAheadMicros(ReplicaId peer) const {
  const Peers::Peer* known = state_->peers.Find(peer);
  if (known == nullptr) return std::nullopt;
  return known->clock.offset_us(state_->ports.clock->WallMicros(), state_->ports.clock->MonotonicMicros());
}
void Replica::SetScrubRate(uint64_t bytes_per_second) { state_->catch_up.set_scrub_rate(bytes_per_second); }
void Replica::SetBackfillRate(uint64_t bytes_per_second) {
  state_->catch_up.set_backfill_rate(bytes_per_second);
}
void Replica::Spare(std::set<ReplicaId> nodes) { state_->router.set_spared(std::move(nodes)); }
void Replica::HandOver() { state_->router.HandOverAll(); }
bool Replica::Idle() const { return state_->Idle(); }

void Replica::OnMessage(ReplicaId from, PeerMessage message) {
  std::visit([&](auto& m) { state_->Handle(from, m); }, message);
  // A transport that ends frames flushes at once; another one gets the flush at the end of this turn.
  state_->FlushSoon();
}
void Replica::OnFrameEnd() { state_->Flush(); }
void Replica::OnPeerUp(ReplicaId peer, Incarnation incarnation) { state_->OnPeerUp(peer, incarnation); }
void Replica::OnPeerDown(ReplicaId peer) { state_->OnPeerDown(peer); }
void Replica::OnRoundTrip(ReplicaId peer, int64_t took_us, int64_t held_us) {
  state_->peers.OnRoundTrip(peer, took_us, held_us);
}
void Replica::OnPeerClock(ReplicaId peer, const ClockReading& clock) { state_->OnPeerClock(peer, clock); }
void Replica::OnPeerWrite(ReplicaId peer, uint64_t number) { state_->peers.OnWrite(peer, number); }
void Replica::AdmitPeer(ReplicaId peer, const Greeting& greeting,
                        absl::AnyInvocable<void(Admission)> admitted) {
  state_->AdmitPeer(peer, greeting, std::move(admitted));
}
void Replica::OnSetBack() { state_->OnSetBack(); }

}  // namespace paxledger
