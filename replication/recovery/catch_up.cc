#include "replication/recovery/catch_up.h"

#include <algorithm>
#include <utility>

#include "base/mark.h"
#include "replication/core/limits.h"
#include "replication/driver/log_row.h"

namespace paxledger {
namespace {

constexpr uint64_t kFetchedBytesMax = 32 << 20;  // entry by entry, before a snapshot is taken for the rest
constexpr uint32_t kDoublingsMax = 16;
constexpr size_t kReplayEntriesMax = 256;  // in one turn of the strand

}  // namespace

CatchUp::CatchUp(const ReplicaOptions& options, const ReplicaPorts& ports, ShardReplicas& shards,
                 GroupCommit& writes, CommandRouter& router, JournalRepair& journal, ReplicaTurn& turn)
    : options_(options),
      ports_(ports),
      shards_(shards),
      writes_(writes),
      router_(router),
      journal_(journal),
      turn_(turn),
      store_(*ports.engine),
      ways_(shards.size()),
      fetching_(shards.size()),
      row_source_(ports, RowSourceHost(), options.catch_up.part_bytes),
      backfill_(ports, BackfillHost(), options.catch_up),
      scrub_(ports, ScrubHost(), options.shards, options.catch_up.scrub_bytes_per_second) {
  if (ports.metrics != nullptr) fetched_bytes_ = &ports.metrics->counter("paxledger_catch_up_bytes_total");
}

std::function<bool()> CatchUp::LifeOf(const ShardReplica& shard) const {
  return [&shard, life = shard.life] { return shard.life == life && shard.hosted(); };
}

// --- entries --------------------------------------------------------------------------------------------------------

LogIndex CatchUp::KnownChosen(const ShardReplica& shard) {
  LogIndex known = shard.log->highest_seen();
  for (const auto& [host, said] : shard.heard.durable) known = std::max(known, said.held.durable);
  return known;
}

bool CatchUp::WantsSnapshot(const ShardReplica& shard) const {
  const Way& way = WayOf(shard);
  LogIndex chosen = shard.log->chosen();
  uint64_t behind = std::max(KnownChosen(shard), chosen).value - chosen.value;
  const CatchUpOptions& bounds = options_.catch_up;
  if (behind > 0 && NobodyHasNext(shard)) return true;
  if (way.by_entries) return false;
  // A snapshot is followed by a backfill of the same entries, so the entries alone are always the smaller copy.
  const bool has_state = shard.log->member() && shard.health.HasRows() && !shard.health.WantsRows();
  if (has_state && bounds.entries_patience_us > 0 && !way.progress.losing_ground()) return false;
  if (chosen == LogIndex{} && behind > bounds.snapshot_empty_entries) return true;
  // Each snapshot since it was last level with its peers doubles what must be missing for another: where entries come faster than
  // snapshots, the tail is what converges.
  uint32_t doublings = std::min(way.installs, kDoublingsMax);
  if (behind > bounds.snapshot_behind_entries << doublings) return true;
  return way.fetched_bytes > kFetchedBytesMax << doublings && behind > bounds.snapshot_empty_entries;
}

bool CatchUp::NobodyHasNext(const ShardReplica& shard) const {
  const std::set<ReplicaId>& refused = WayOf(shard).refused;
  if (refused.empty()) return false;
  std::vector<ReplicaId> hosts = router_.SourcesOf(shard.id);
  return std::all_of(hosts.begin(), hosts.end(), [&](ReplicaId host) { return refused.contains(host); });
}

void CatchUp::NoteLevel(ShardReplica& shard) {
  // What is known may be a proposal that is under way.
  if (shard.log->window_end() < KnownChosen(shard)) return;
  Way& way = WayOf(shard);
  way.fetched_bytes = 0;
  way.installs = 0;
  way.by_entries = false;
  way.progress.OnLevel(shard.id, ports_.clock->MonotonicMicros());
}

void CatchUp::ResumeFetches() {
  fetching_.ForEach([this](ShardId id) {
    const std::optional<FetchWanted>& fetch = ways_[id.value].fetch;
    if (!fetch.has_value()) return fetching_.Remove(id);
    Fetch(shards_[id], *fetch);
    if (!fetch.has_value()) turn_.FlushSoon();
  });
}

void CatchUp::Fetch(ShardReplica& shard, FetchWanted wanted) {
  Way& way = WayOf(shard);
  way.fetch.reset();
  if (!shard.hosted()) return;
  // Where the state is lost and the log is not far behind, it goes on learning, so that this replica can promise and vote.
  if (way.install != nullptr && (shard.health.HasRows() || WantsSnapshot(shard))) return;
  if (WantsSnapshot(shard)) return BeginInstall(shard);
  if (shard.health.HasRows() && wanted.first > Next(shard.durable())) {
    way.fetch = wanted;  // memory holds one piece at a time, however far behind this replica is
    return fetching_.Add(shard.id);
  }
  ports_.transport->Send(wanted.from, FetchRequest{shard.id, wanted.first, wanted.last});
}

void CatchUp::NoteFetched(ShardReplica& shard, ReplicaId from, const FetchAnswer& answer) {
  if (!shard.hosted()) return;
  Way& way = WayOf(shard);
  for (const ChosenValue& entry : answer.entries) {
    if (entry.index > shard.log->chosen()) way.fetched_bytes += entry.value->size();
    if (fetched_bytes_ != nullptr) fetched_bytes_->Add(entry.value->size());
  }
  LogIndex next = Next(shard.log->chosen());
  if (!answer.entries.empty()) way.refused.clear();
  if (!answer.entries.empty() && answer.from == next && options_.catch_up.entries_patience_us > 0) {
    way.progress.OnFetched(shard.id, std::max(KnownChosen(shard), next).value - next.value,
                           ports_.clock->MonotonicMicros(), options_.catch_up.entries_patience_us);
  }
  // Once a peer has pruned the entry, one that is just as far behind is no source either. Two such replicas would ask each other for ever.
  const bool lacks = answer.lacks || (answer.entries.empty() && !way.refused.empty());
  if (!lacks || answer.from != next) return;
  if (!answer.lacks) Mark("catch_up.peer_is_as_far_behind");
  way.refused.insert(from);
  if (WantsSnapshot(shard)) return BeginInstall(shard);
  for (ReplicaId host : router_.SourcesOf(shard.id)) {
    if (way.refused.contains(host)) continue;
    LogIndex last{next.value + limits::kFetchEntriesMax - 1};
    return Fetch(shard, FetchWanted{host, next, last});
  }
}

void CatchUp::ApplyStored(ShardReplica& shard, size_t* bytes) {
  for (size_t i = 0; shard.HasStored(); ++i) {
    if (i == kReplayEntriesMax || *bytes >= limits::kAppliedBytesPerTurn) return turn_.FlushSoon();
    LogIndex index = Next(shard.applied());
    absl::StatusOr<SharedBytes> value = store_.ReadValue(shard.id, index);
    if (!value.ok()) return journal_.Repair(shard, index, value.status());
    *bytes += (*value)->size();
    turn_.Apply(shard, {index, *value, Sha256(**value)});
  }
}

// --- what is asked of and by peers ----------------------------------------------------------------------------------

RowSource::Host CatchUp::RowSourceHost() {
  RowSource::Host host;
  host.checkpoint = [this](ShardId id, std::function<void()> done) {
    if (!shards_.Has(id)) return false;
    ShardReplica& shard = shards_[id];
    if (!shard.hosted() || !shard.health.MayLeave() || shard.applied() == LogIndex{}) return false;
    shard.machine->Checkpoint([done = std::move(done)] { done(); });
    return true;
  };
  host.basis = [this](ShardId id, EngineSnapshot& rows) { return BasisOf(shards_[id], rows); };
  host.log_through = [this](ShardId id, LogIndex from) {
    LogIndex nothing{from.value - 1};
    if (!shards_.Has(id) || from == LogIndex{}) return nothing;
    const ShardReplica& shard = shards_[id];
    if (!shard.hosted() || !shard.health.HasRows() || from > shard.durable()) return nothing;
    if (from <= shard.floor.through) return nothing;
    if (!shard.gap.has_value() || from > shard.gap->last) return shard.durable();
    return shard.gap->Contains(from) ? nothing : shard.gap->through;
  };
  host.flush_soon = [this] { turn_.FlushSoon(); };
  return host;
}

absl::StatusOr<RowSource::Basis> CatchUp::BasisOf(const ShardReplica& shard, EngineSnapshot& rows) const {
  if (!shard.hosted() || !shard.health.MayLeave())
    return absl::NotFoundError("the shard has no state here that could be given out");
  absl::StatusOr<CheckpointMark> mark = shard.machine->CheckpointIn(rows);
  if (!mark.ok()) return mark.status();
  std::string key = LogKey(shard.id, mark->applied);
  absl::StatusOr<std::optional<std::string>> row = rows.Get(Table::kLog, key);
  if (!row.ok()) return row.status();
  if (!row->has_value()) return absl::NotFoundError("the entry of the checkpoint is not here");
  absl::StatusOr<LogRow> entry = DecodeLogRow(key, **row);
  if (!entry.ok()) return entry.status();
  absl::StatusOr<Configuration> members =
      store_.ReadConfiguration(shard.id, mark->applied, options_.FirstConfiguration(shard.id));
  if (!members.ok()) return members.status();
  return RowSource::Basis{mark->applied, std::make_shared<const std::string>(entry->value),
                          *std::move(members), mark->journal};
}

Backfill::Host CatchUp::BackfillHost() {
  Backfill::Host host;
  host.source = [this](ShardId shard, uint32_t turn) { return router_.SourceOf(shard, turn); };
  host.new_session = [this] { return ports_.random->Next(); };
  host.floor = [this](ShardId shard) { return shards_[shard].floor; };
  host.filled = [this](ShardId shard, const LogGap& gap) { return FilledGap(shards_[shard], gap); };
  host.flush_soon = [this] { turn_.FlushSoon(); };
  return host;
}

Scrub::Host CatchUp::ScrubHost() {
  Scrub::Host host;
  host.target = [this](ShardId id) -> std::optional<Scrub::Target> {
    const ShardReplica& shard = shards_[id];
    if (!shard.hosted() || !shard.health.HasRows() || shard.applied() == LogIndex{}) return std::nullopt;
    return Scrub::Target{shard.applied(), shard.machine->journal(), shard.gap, shard.durable(), shard.floor};
  };
  host.repair = [this](ShardId id, LogIndex index, const absl::Status& why) {
    journal_.Repair(shards_[id], index, why);
  };
  host.state_damaged = [this](ShardId id, const absl::Status& why) {
    if (shards_[id].hosted()) LoseState(shards_[id], why);
  };
  return host;
}

RowPull* CatchUp::PullOf(uint64_t session) {
  for (const Way& way : ways_) {
    RowPull* pull = way.install == nullptr ? nullptr : way.install->pull();
    if (pull != nullptr && pull->session() == session) return pull;
  }
  return backfill_.Find(session);
}

void CatchUp::Handle(ReplicaId from, const RowsHead& head) {
  if (RowPull* pull = PullOf(head.session); pull != nullptr) pull->Handle(from, head);
}

void CatchUp::Handle(ReplicaId from, RowsPart& part) {
  if (RowPull* pull = PullOf(part.session); pull != nullptr) pull->Handle(from, part);
}

// --- time -----------------------------------------------------------------------------------------------------------

bool CatchUp::Tick() {
  size_t installing = static_cast<size_t>(std::count_if(ways_.begin(), ways_.end(), [](const Way& way) {
    return way.install != nullptr && way.install->running();
  }));
  bool more = backfill_.shards() > 0;
  for (ShardReplica& shard : shards_) {
    if (shard.hosted()) more = TickInstall(shard, &installing) || more;
  }
  backfill_.Tick();
  return more;
}

bool CatchUp::TickInstall(ShardReplica& shard, size_t* installing) {
  Way& way = WayOf(shard);
  if (shard.health.WantsRows() && way.install == nullptr) BeginInstall(shard);
  if (NobodyGivesState(shard)) {
    if (shard.health.HasRows()) {
      way.by_entries = true;
    } else if (!shard.gap.has_value() && shard.floor.through == LogIndex{}) {
      ReplayJournal(shard);
    }
  }
  if (NeedsNoInstall(shard)) way.install.reset();
  if (way.install == nullptr) return false;
  const bool ran = way.install->running();
  const bool room = *installing < limits::kInstallsMax;
  way.install->Tick(room ? SnapshotInstall::Begin::kAllowed : SnapshotInstall::Begin::kNotYet);
  if (!ran && way.install->running()) ++*installing;
  return true;
}

}  // namespace paxledger
