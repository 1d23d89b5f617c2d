// What a replica reads from its disk before it speaks.
#include <algorithm>
#include <memory>
#include <set>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/mark.h"
#include "base/planted.h"
#include "replication/driver/replica_state.h"

namespace paxledger {

absl::Status Replica::State::Recover(std::function<StateMachine&(ShardId)> machine,
                                     absl::AnyInvocable<void()> ready) {
  machine_of_ = std::move(machine);
  absl::StatusOr<uint64_t> gone = store_.ReadNumber(kRetiredName);
  if (!gone.ok()) return gone.status();
  if (*gone != 0) {
    return absl::DataLossError(
        "this data directory is an old copy, or has lost records that the other nodes rely on: the node "
        "cannot start from it (docs/internals/consensus.md rule 18)");
  }
  absl::StatusOr<std::vector<Incarnation>> before = store_.ReadLineage();
  if (!before.ok()) return before.status();
  uint64_t last = before->empty() ? 0 : before->front().value;
  lineage.incarnation =
      Incarnation{(((last >> Peers::kIncarnationRandomBits) + 1) << Peers::kIncarnationRandomBits) |
                  ports.random->Below(uint64_t{1} << Peers::kIncarnationRandomBits)};
  if (Bug("replica.incarnation_reused") && last != 0) lineage.incarnation = Incarnation{last};
  lineage.levels.max = options.level_max;
  lineage.before = *std::move(before);
  if (lineage.before.size() > Lineage::kBeforeMax) lineage.before.resize(Lineage::kBeforeMax);
  absl::Status status = peers.Recover();
  if (status.ok()) status = trust.Recover(lineage.before);
  for (ShardReplica& shard : shards) {
    if (!status.ok()) return status;
    absl::StatusOr<bool> hosted = WasHosted(shard);
    if (!hosted.ok()) return hosted.status();
    if (!*hosted) continue;
    absl::StatusOr<Forgotten> forgotten = trust.ForgottenOf(shard.id);
    status = forgotten.ok() ? RecoverShard(shard, *forgotten) : forgotten.status();
  }
  if (!status.ok()) return status;
  EngineBatch batch;
  std::vector<Incarnation> processes{lineage.incarnation};
  processes.insert(processes.end(), lineage.before.begin(), lineage.before.end());
  LogStore::AddLineage(processes, batch);
  trust.AddStart(lineage.incarnation, batch);
  ports.engine->Write(std::move(batch), Durability::kSync, [this, ready = std::move(ready)]() mutable {
    ready_ = true;
    trust.Start();
    ready();
    catch_up.Start();
    Wake();
    WatchHealth();
  });
  return absl::OkStatus();
}

absl::Status Replica::State::RecoverShard(ShardReplica& shard, Forgotten forgotten) {
  const Configuration first = options.FirstConfiguration(shard.id);
  ++shard.life;
  shard.machine = &machine_of_(shard.id);
  absl::Status state = catch_up.Recover(shard);
  if (!state.ok()) return state;
  if (shard.health.HasRows()) shard.StartAt(shard.machine->applied());
  absl::StatusOr<LogIndex> known = store_.ReadChosenThrough(shard.id);
  if (!known.ok()) return known.status();
  absl::StatusOr<uint64_t> left_at = store_.ReadNumber(LeftName(shard.id));
  if (!left_at.ok()) return left_at.status();
  if (*left_at != 0) Mark("replica.hosts_a_shard_that_it_left");
  LogIndex chosen = std::max(*known, shard.applied());
  // The stored index lags. A floor is raised only after a later entry, its segment's record, is chosen and durable.
  if (shard.floor.through != LogIndex{}) chosen = std::max(chosen, Next(shard.floor.through));
  Replay(shard, chosen);
  LogIndex replayed = shard.health.HasRows() ? shard.applied() : chosen;
  absl::StatusOr<RecoveredLog> log =
      store_.Recover(shard.id, {replayed, chosen, shard.gap, options.genesis, first, shard.floor.through});
  if (!log.ok()) return log.status();
  journal.NoteDamage(shard.id, log->damaged);
  // Rules 16 and 19: silent up to where it left once, and up to where something that it knew cannot be read; likewise up to where the books of a
  // restored cluster begin, which are chosen wherever they are.
  shard.log = std::make_unique<ShardLog>(
      ShardLogOptions{shard.id, options.self, lineage.incarnation, first.members, options.genesis,
                      std::max({LogIndex{*left_at}, log->damaged, first.since}), std::move(forgotten),
                      first.since},
      *ports.random);
  // Drawn, so that no late answer to a request of an earlier process counts for one of this (consensus.md rule 9).
  shard.barrier = std::make_unique<Barrier>(shard.id, ports.random->Next() >> 1);
  // The owner of the last entry of a backup was a node of another cluster, whoever has its number here.
  if (log->chosen == first.since && first.since != LogIndex{})
    log->owner = Bug("restore.owner_kept") ? Owner{log->owner.replica, lineage.incarnation} : Owner{};
  shard.log->RestoreChosen(log->chosen, log->owner, log->digest, std::move(log->members), log->window);
  shard.NoteStored(log->chosen);
  shard.members_since = shard.log->configuration().since;
  router.owners().SetMembers(shard.id, shard.log->configuration().members);
  LearnOrNot(shard);
  for (RecoveredLog::Row& row : log->above) {
    shard.log->RestoreRecord(row.index, row.record, std::move(row.value));
  }
  router.owners().SetOwner(shard.id, log->owner.replica, log->chosen);
  Replay(shard, log->chosen);
  return absl::OkStatus();
}

DiskTrust::Host Replica::State::TrustHost() {
  DiskTrust::Host host;
  host.others = [this] {
    StartInquiry::Others others;
    for (const ShardReplica& shard : shards) {
      const Configuration& members = shard.members();
      if (!members.Contains(options.self)) continue;
      others[shard.id] = members.members;
      std::erase(others[shard.id], options.self);
    }
    return others;
  };
  host.not_of = [this] {
    std::vector<ShardId> not_of;
    for (const ShardReplica& shard : shards) {
      if (!shard.members().Contains(options.self)) not_of.push_back(shard.id);
    }
    return not_of;
  };
  host.unasked = [this] {
    std::vector<ShardId> unasked;
    for (const ShardReplica& shard : shards) {
      if (shard.hosted() && shard.log->member() && !shard.log->vouched()) unasked.push_back(shard.id);
    }
    return unasked;
  };
  host.vouched = [this] { OnVouched(); };
  host.missed = [this] {
    std::set<ReplicaId> missed;
    for (const ShardReplica& shard : shards) {
      if (!shard.hosted()) continue;
      // The last index that it waited for may have added a member. It then asks all members again (consensus.md rule 23).
      const bool is_decided = shard.log->forgotten().through <= shard.log->chosen();
      if (is_decided && (shard.log->vouched() || !shard.log->member())) continue;
      for (ReplicaId member : shard.members().members) {
        if (peers.HeardLately(member)) continue;
        if (is_decided) Mark("disk.misses_a_member_after_a_change");
        missed.insert(member);
      }
    }
    return std::vector<ReplicaId>(missed.begin(), missed.end());
  };
  return host;
}

void Replica::State::OnVouched() {
  for (ShardReplica& shard : shards) {
    if (!shard.hosted()) continue;
    const LogIndex held_back_through = shard.log->forgotten().through;
    if (held_back_through == LogIndex{}) continue;
    absl::StatusOr<Forgotten> forgotten = trust.ForgottenOf(shard.id);
    if (!forgotten.ok()) continue;  // it stays silent there; the next start names the row
    const bool whole = forgotten->through == LogIndex{};  // by an operator's word
    if (shard.log->vouched() && !whole) continue;
    const LogIndex through = whole ? held_back_through : forgotten->through;
    Step(shard, event::Vouched{*std::move(forgotten)});
    // What nobody proposes to any more would hold this replica back for ever.
    if (through != Forgotten::kNotAsked && through > shard.log->chosen())
      Step(shard, event::CompletionWanted{through});
    LearnOrNot(shard);
  }
  if (trust.word().has_value() && word_handler) word_handler();
  UpdateHealth();
  Flush();
}

// As far as the entries can be read.
void Replica::State::Replay(ShardReplica& shard, LogIndex through) {
  while (shard.health.HasRows() && shard.applied() < through) {
    LogIndex index = Next(shard.applied());
    absl::StatusOr<SharedBytes> value = store_.ReadValue(shard.id, index);
    if (!value.ok()) return;
    Apply(shard, {index, *value, Sha256(**value)});
  }
}

}  // namespace paxledger
