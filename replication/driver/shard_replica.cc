#include "replication/driver/shard_replica.h"

#include <algorithm>
#include <utility>

#include "replication/core/envelope.h"

namespace paxledger {
namespace {

constexpr size_t kRecentBytesMax = 1 << 20;  // per shard
// With more entries waiting, they are applied without read-ahead. That slows the intake of a replica whose disk is slow.
constexpr size_t kEntriesAheadMax = 4;

}  // namespace

const Configuration& ShardReplica::members() const {
  // A learner, or one that left and does not know it yet, knows less than the members say.
  if (log == nullptr || log->configuration().since < heard.members.since) return heard.members;
  return log->configuration();
}

bool ShardReplica::OwnedElsewhere(ReplicaId self) const {
  if (log == nullptr) return false;
  ReplicaId owner = log->owner().replica;
  return owner != self && log->configuration().Contains(owner);
}

HeldThrough ShardReplica::Held(const GroupCommit& writes) const {
  if (!health.HasRows()) return {};  // entries, but no state
  if (gap.has_value()) return {durable_, std::min(gap->through, durable_)};
  // Who leaves may forget the journal once this says that it is here: not before a crash would find it closed.
  return {durable_, closed.batch <= writes.done() ? durable_ : std::min(closed.whole_before, durable_)};
}

SharedBytes ShardReplica::FindRecent(LogIndex index) const {
  if (recent_.empty() || index < recent_.front().index || index > applied_) return nullptr;
  return recent_[index.value - recent_.front().index.value].value;
}

void ShardReplica::NoteStored(LogIndex chosen) {
  durable_ = chosen;
  if (!health.HasRows()) stored_through_ = chosen;
  busy_.Add(id);
}

void ShardReplica::ReadAhead(absl::AnyInvocable<void()> done) {
  Unapplied& last = to_apply_.back();
  last.reading = to_apply_.size() <= kEntriesAheadMax && Serves() &&
                 machine->ReadAhead(*last.entry.value, std::move(done));
}

void ShardReplica::EndReadAhead(LogIndex index) {
  const auto found =
      std::ranges::find(to_apply_, index, [](const Unapplied& one) { return one.entry.index; });
  if (found != to_apply_.end()) found->reading = false;
}

bool ShardReplica::HasNext(const GroupCommit& writes) {
  // Learned again, because its row was damaged.
  while (!to_apply_.empty() && to_apply_.front().entry.index <= applied_) {
    const Unapplied& again = to_apply_.front();
    applied_not_durable_.push_back({again.entry.index, writes.Last(again.batch)});
    to_apply_.pop_front();
  }
  if (to_apply_.empty() || (to_apply_.front().reading && to_apply_.size() <= kEntriesAheadMax)) return false;
  return health.IsWhole(applied_, stored_through_);
}

ChosenEntry ShardReplica::TakeNext() {
  ChosenEntry next = std::move(to_apply_.front().entry);
  to_apply_.pop_front();
  return next;
}

size_t ShardReplica::Apply(const ChosenEntry& entry, const GroupCommit& writes) {
  absl::StatusOr<Envelope> envelope = DecodeEnvelope(*entry.value);
  Check(envelope.ok(), "a chosen value is an envelope of a version that this build knows");
  machine->Apply(entry.index, *envelope, entry.digest);
  applied_ = entry.index;
  busy_.Add(id);
  applied_not_durable_.push_back({entry.index, writes.written()});
  recent_.push_back({entry.index, entry.value, writes.written()});
  recent_bytes_ += entry.value->size();
  // Until its row is readable an entry stays: the disk may still hold another value that was accepted at its index.
  while (recent_bytes_ > kRecentBytesMax && recent_.front().batch <= writes.done()) {
    recent_bytes_ -= recent_.front().value->size();
    recent_.pop_front();
  }
  return envelope->commands.size();
}

void ShardReplica::NoteDurable(const GroupCommit& writes) {
  while (!applied_not_durable_.empty() && applied_not_durable_.front().second <= writes.done()) {
    durable_ = std::max(durable_, applied_not_durable_.front().first);
    applied_not_durable_.pop_front();
  }
  if (applied_not_durable_.empty() && to_apply_.empty() && applied_ >= stored_through_) busy_.Remove(id);
}

void ShardReplica::RemoveState() {
  health.Remove();
  // Up to the last one applied; what was applied and is not durable yet is so before anything could be read of it.
  stored_through_ = std::max(stored_through_, applied_);
  applied_ = LogIndex{};
  busy_.Add(id);
  ForgetRecent();
}

void ShardReplica::LeaveInRows(const GroupCommit& writes) {
  while (!to_apply_.empty() && writes.Last(to_apply_.front().batch) <= writes.done()) {
    stored_through_ = to_apply_.front().entry.index;
    durable_ = std::max(durable_, stored_through_);
    to_apply_.pop_front();
  }
}

void ShardReplica::JumpTo(LogIndex index) {
  to_apply_.clear();
  applied_not_durable_.clear();
  durable_ = stored_through_ = index;
  busy_.Add(id);
}

void ShardReplica::WakeAt(int64_t at_us) {
  wake_at_us_ = at_us;
  wake_times_.Set(id, std::min(wake_at_us_, learn_at_us_));
}

void ShardReplica::LearnAt(int64_t at_us) {
  learn_at_us_ = at_us;
  wake_times_.Set(id, std::min(wake_at_us_, learn_at_us_));
}

void ShardReplica::Leave() {
  log.reset();
  barrier.reset();
  to_apply_.clear();
  ForgetRecent();
  applied_not_durable_.clear();
  applied_ = durable_ = stored_through_ = LogIndex{};
  health = StateHealth();
  gap.reset();
  floor = {};
  closed = {};
  frozen = false;
  held_back.clear();
  WakeAt(WakeTimes::kNever);
  LearnAt(WakeTimes::kNever);
}

void ShardReplica::ForgetRecent() {
  recent_.clear();
  recent_bytes_ = 0;
}

ShardReplicas::ShardReplicas(const ReplicaOptions& options)
    : busy_(options.shards), wake_times_(options.shards) {
  Check(options.placement.empty() || options.placement.size() == options.shards,
        "the creation document places every shard");
  shards_.reserve(options.shards);
  for (uint32_t i = 0; i < options.shards; ++i) {
    shards_.emplace_back(ShardId{i}, options.FirstConfiguration(ShardId{i}), busy_, wake_times_);
  }
}

}  // namespace paxledger
