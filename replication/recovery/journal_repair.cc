#include "replication/recovery/journal_repair.h"

#include <memory>
#include <string>
#include <utility>

#include "base/bytes.h"
#include "base/log.h"
#include "base/mark.h"

namespace paxledger {
namespace {

constexpr int64_t kRepairTimeUs = 60'000'000;
constexpr int64_t kNudgeEveryUs = 2'000'000;
constexpr size_t kFetchedKept = 64;

}  // namespace

JournalRepair::JournalRepair(const ReplicaPorts& ports, ShardReplicas& shards, GroupCommit& writes,
                             CommandRouter& router, ReplicaTurn& turn)
    : ports_(ports),
      shards_(shards),
      writes_(writes),
      router_(router),
      turn_(turn),
      store_(*ports.engine),
      wanted_(ports, [&router](ShardId shard) { return router.SourcesOf(shard); }),
      shards_damage_(shards.size()) {}

absl::StatusOr<SharedBytes> JournalRepair::Read(ShardId id, LogIndex index) const {
  const ShardReplica& shard = shards_[id];
  if (!shard.hosted()) return absl::NotFoundError("the shard is not hosted here");
  if (index > shard.applied()) {
    // While a snapshot takes the place of the state, the log knows more than is applied.
    if (index <= shard.log->chosen())
      return absl::UnavailableError("this node has not applied the journal entry yet");
    return absl::NotFoundError("the journal entry is not committed on this node yet");
  }
  if (SharedBytes recent = shard.FindRecent(index); recent != nullptr) return recent;
  bool waits = shard.gap.has_value() && shard.gap->Contains(index);
  absl::StatusOr<SharedBytes> value =
      absl::UnavailableError("this node has not stored the journal entry yet");
  if (index <= shard.floor.through) {
    if (archive_ != nullptr) value = archive_->ReadEntry(id, index);
  } else if (!waits) {
    value = store_.ReadValue(id, index);
    // The entry is applied, so its row was lost. No caller may take that for "there is no such transfer".
    if (absl::IsNotFound(value.status())) {
      Mark("repair.lost_entry_read");
      value = absl::UnavailableError("the journal entry is missing on this disk");
    }
  }
  if (value.ok()) return value;
  for (const FetchedEntry& entry : fetched_) {
    if (entry.shard == id && entry.index == index) return entry.value;
  }
  return value;
}

bool JournalRepair::IsOnDisk(ShardId id, LogIndex index) const {
  const ShardReplica& shard = shards_[id];
  return shard.hosted() && index > shard.floor.through && index <= shard.applied() &&
         shard.FindRecent(index) == nullptr && !(shard.gap.has_value() && shard.gap->Contains(index));
}

Task<absl::StatusOr<SharedBytes>> JournalRepair::Fetch(ShardId id, LogIndex index, Deadline deadline) {
  absl::StatusOr<SharedBytes> here = Read(id, index);
  if (here.ok()) co_return here;
  if (index <= shards_[id].applied()) Repair(shards_[id], index, here.status());
  Completion<absl::StatusOr<SharedBytes>> done(*ports_.executor);
  const auto complete = [done](absl::StatusOr<SharedBytes> value) { done.Set(std::move(value)); };
  if (index <= shards_[id].floor.through && index <= shards_[id].applied()) {
    FetchArchived(id, index, deadline, complete);
    absl::StatusOr<SharedBytes> archived = co_await done;
    co_return archived;
  }
  wanted_.Ask(id, index, deadline.monotonic_us, complete);
  turn_.TickSoon();
  turn_.FlushSoon();
  absl::StatusOr<SharedBytes> value = co_await done;
  if (value.ok()) Remember(id, index, *value);
  co_return value;
}

void JournalRepair::FetchArchived(ShardId id, LogIndex index, Deadline deadline, EntryFetch::Done done) {
  if (archive_ == nullptr) return done(absl::UnavailableError("the journal entry is only in the archive"));
  archive_->FetchEntry(id, index, deadline,
                       [this, id, index, done = std::move(done)](absl::StatusOr<SharedBytes> value) mutable {
                         if (value.ok()) Remember(id, index, *value);
                         done(std::move(value));
                       });
}

void JournalRepair::Remember(ShardId shard, LogIndex index, SharedBytes value) {
  fetched_.push_back({shard, index, std::move(value)});
  if (fetched_.size() > kFetchedKept) fetched_.pop_front();
}

// Only of an entry that is applied and durable: its row is not written any more but here.
void JournalRepair::Repair(const ShardReplica& shard, LogIndex index, const absl::Status& why) {
  bool waits = shard.gap.has_value() && shard.gap->Contains(index);
  bool applied = shard.health.HasRows() && index <= shard.durable() && index > shard.floor.through;
  if (!shard.hosted() || !applied || waits) return;
  if (!shards_damage_[shard.id.value].repairing.insert(index).second) return;
  Mark("repair.entry");
  if (ports_.metrics != nullptr) ports_.metrics->counter("paxledger_log_rows_damaged_total").Add();
  Log(LogLevel::kWarn, "repair", "a journal entry is damaged on this disk: fetching it from another node")
      .With("shard", shard.id.value)
      .With("index", index.value)
      .With("why", ToStd(why.message()));
  auto repaired = [this, id = shard.id, life = shard.life, index](absl::StatusOr<SharedBytes> value) {
    const ShardReplica& at = shards_[id];
    if (at.life != life || !at.hosted()) return;
    shards_damage_[id.value].repairing.erase(index);
    if (!value.ok()) return;
    // Rule 7: what a peer says is chosen is chosen. The scrub holds it against the hash chain.
    LogStore::AddChosenRow(id, index, **value, writes_.rows());
    // The row may have been this replica's vote: with it the disk says that the index is chosen.
    LogStore::AddChosenThrough(id, at.log->chosen(), writes_.rows());
    if (ports_.metrics != nullptr) ports_.metrics->counter("paxledger_log_rows_repaired_total").Add();
    turn_.FlushSoon();
  };
  wanted_.Ask(shard.id, index, ports_.clock->MonotonicMicros() + kRepairTimeUs, std::move(repaired));
  turn_.TickSoon();
  turn_.FlushSoon();
}

void JournalRepair::NoteDamage(ShardId shard, LogIndex through) {
  shards_damage_[shard.value].through = through;
  if (through == LogIndex{}) return;
  Mark("repair.damaged_at_start");
  if (ports_.metrics != nullptr) ports_.metrics->counter("paxledger_log_rows_damaged_total").Add();
  Log(LogLevel::kWarn, "repair",
      "the end of the journal is damaged on this disk: this node does not vote on the shard's payments until "
      "other nodes have sent the missing entries")
      .With("shard", shard.value)
      .With("through", through.value);
}

// In a quiet shard nobody would decide the index at which this replica's record is damaged; a command that does nothing has them
// do so. False: nothing is left to be decided.
bool JournalRepair::Nudge(const ShardReplica& shard, int64_t now_us) {
  Damage& damage = shards_damage_[shard.id.value];
  if (!shard.hosted() || damage.through <= shard.log->chosen()) return false;
  if (now_us - damage.nudged_at_us < kNudgeEveryUs) return true;
  bool first = std::exchange(damage.nudged_at_us, now_us) == 0;
  if (first) return true;  // peers may know already, and say so
  Mark("repair.nudge");
  PendingCommand nothing;
  nothing.bytes = std::make_shared<const std::string>(EncodeCommand(MachineId::kNoop, {}));
  nothing.urgency = Urgency::kNow;
  // Sent on to the owner it would come back here, where this replica was that.
  CommandRouter::EndWay(nothing);
  router_.RouteElsewhere(shard.id, std::move(nothing), static_cast<uint32_t>(now_us / kNudgeEveryUs));
  return true;
}

bool JournalRepair::Tick(int64_t now_us) {
  bool more = false;
  for (const ShardReplica& shard : shards_) more = Nudge(shard, now_us) || more;
  wanted_.Tick();
  return more || wanted_.waiting();
}

}  // namespace paxledger
