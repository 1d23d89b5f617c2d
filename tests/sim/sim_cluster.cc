#include "tests/sim/sim_cluster.h"

#include <algorithm>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/check.h"
#include "base/mark.h"
#include "cluster/balance/placement_planner.h"
#include "cluster/placement.h"
#include "replication/driver/log_store.h"
#include "txn/shard/placement.h"

namespace paxledger::sim {
namespace {

// Shorter than in life, so that a run sees the end of it.
constexpr int64_t kStopNoteUs = 20'000'000;

}  // namespace

SimCluster::Process::Process(SimCluster& cluster, uint32_t machine, uint64_t seed)
    : guarded_clock(cluster.machines_[machine].clock),
      strand(cluster.scheduler_, machine),
      random(seed),
      engine(cluster.scheduler_, strand, cluster.machines_[machine].disk, cluster.plan_.disk, seed + 1),
      transport(cluster.network_, strand, cluster.machines_[machine].clock) {}

SimCluster::SimCluster(const Plan& plan, uint64_t seed)
    : plan_(plan),
      ledger_(plan.together ? TogetherName("main", plan.shards) : "main"),
      random_(seed),
      network_(scheduler_, plan.network, plan.founders() + plan.joins_max, random_.Next()),
      store_(std::make_shared<SimObjectStore>(seed)),
      size_(plan.founders()) {
  uint32_t capacity = plan.founders() + plan.joins_max;
  machines_.reserve(capacity + 1);
  for (uint32_t machine = 0; machine <= capacity; ++machine) machines_.emplace_back(scheduler_);
  for (uint32_t machine = 1; machine <= size_; ++machine) {
    machines_[machine].name = absl::StrCat("node", machine);
    machines_[machine].data_centre = absl::StrCat("dc", 1 + (machine - 1) / plan.nodes_per_data_centre);
    machines_[machine].usable = true;
  }
  creation_ = Creation();
  first_members_ = WantedPlacement(creation_, plan.shards);
  network_.on_rejected = [this](uint32_t machine) { OnRejected(machine); };
  network_.on_gone = [this](uint32_t machine) { OnGone(machine); };
  network_.on_too_old = [this](uint32_t machine) { EndSoon(machine, "ends: its release is too old"); };
  network_.on_connected = [this](uint32_t a, uint32_t b) {
    lives_met_[{a, b}] = machines_[a].lives;
    lives_met_[{b, a}] = machines_[b].lives;
  };
}

SimCluster::~SimCluster() {
  for (Machine& machine : machines_) {
    if (machine.process != nullptr) machine.process->Die();
  }
}

void SimCluster::Process::GuardClock(ReplicaPorts* ports) {
  ports->clock = ports->guard = &guarded_clock;
  transport.read_clock = [this] { return guarded_clock.Read(); };
}

void SimCluster::Process::Die() {
  strand.Kill();
  probes.Abandon();
  api.reset();
  node.reset();
  strand.Forget();
}

Directory SimCluster::Creation() const {
  Directory creation;
  for (uint32_t m = 1; m <= plan_.founders(); ++m) {
    creation.nodes.push_back(NodeEntry{
        .number = ReplicaId{static_cast<uint16_t>(m)}, .name = NameOf(m), .data_centre = DataCentreOf(m)});
  }
  creation.next_number = plan_.founders() + 1;
  creation.level = plan_.upgrade ? 1 : plan_.level;
  if (plan_.converts) creation.level = LevelOf(Feature::kHistory) - 1;
  if (plan_.even_placement) PlaceEvenly(plan_.shards, creation);
  return creation;
}

NodeOptions SimCluster::OptionsOf(uint32_t machine) const {
  NodeOptions options;
  options.cluster_id = begun_at_.empty() ? kFirstId : "restored";
  options.books.id = kFirstId;
  options.data_centre = DataCentreOf(machine);
  options.self = ReplicaId{static_cast<uint16_t>(machine)};
  options.creation = creation_;
  for (const NodeEntry& founder : options.creation.nodes) options.members.push_back(founder.number);
  options.shards = plan_.shards;
  options.placement = first_members_;
  for (uint32_t shard = 0; shard < plan_.shards; ++shard) {
    const std::vector<ReplicaId>& members = first_members_[shard];
    bool primary = shard < plan_.primary_shards;
    options.routing.push_back(primary ? ShardRouting{ShardMode::kPrimary, members[shard % members.size()]}
                                      : ShardRouting{});
  }
  options.genesis = Sha256("simulated genesis");
  options.checkpoint_commands = plan_.checkpoint_commands;
  options.cached_accounts_max = plan_.cached_accounts;
  options.catch_up = plan_.catch_up;
  options.stop_note_us = kStopNoteUs;
  options.begun_at = begun_at_;
  return options;
}

ArchiveOptions SimCluster::ArchiveOf(Process& process) {
  const ArchiveProfile& profile = plan_.archive;
  if (!profile.on) return {};
  process.archive =
      std::make_unique<SimArchiveWorkers>(*store_, process.strand, profile.latency_us_max, random_.Next());
  return {.workers = process.archive.get(),
          .keys = std::make_shared<const ArchiveKeys>(ArchiveKeys{std::string(32, 'k')}),
          .cache_bytes = profile.cache_bytes,
          .segment_bytes = profile.segment_bytes,
          .block_bytes = profile.block_bytes,
          .delay_us_min = profile.delay_us,
          .delay_us_max = profile.delay_us,
          .takeover_us = 2 * profile.delay_us,
          .keep_local_us = profile.keep_local_us,
          .scrub_every_us = plan_.damaged_block_every_us};
}

void SimCluster::BeginWith(const std::vector<std::vector<std::string>>& journals,
                           std::shared_ptr<SimObjectStore> store) {
  store_ = std::move(store);
  for (uint32_t shard = 0; shard < journals.size(); ++shard) {
    begun_at_.push_back(LogIndex{journals[shard].size()});
    for (ReplicaId host : first_members_[shard]) {
      EngineBatch batch;
      LogIndex index;
      for (const std::string& value : journals[shard]) {
        index = Next(index);
        LogStore::AddChosenRow(ShardId{shard}, index, value, batch);
      }
      LogStore::AddChosenThrough(ShardId{shard}, index, batch);
      disk(host.value).Append(std::move(batch));
      disk(host.value).MakeReadable(1);
      disk(host.value).MakeDurable(1);
    }
  }
}

// Until an upgrade is finished each node can go back to the release before.
void SimCluster::CheckLevel(uint32_t number) {
  if (!plan_.upgrade || !running(number)) return;
  level_ = std::max(level_, node(number)->registrar().directory().level);
  if (disk(number).level() > level_)
    on_failure(absl::StrCat("machine ", number, " wrote a level that no entry has put in force"));
}

// Rule 22: the release before cannot respond, and that is no excuse for such a disk.
void SimCluster::CheckOlderCopy(uint32_t number) {
  if (!plan_.upgrade || !serving(number)) return;
  const Replica& replica = node(number)->replica();
  bool& must_wait = machines_[number].process->must_wait;
  if (must_wait && replica.disk_standing() == DiskStanding::kSure)
    on_failure(absl::StrCat("machine ", number,
                            " trusts an older copy of its disk before all members have responded"));
  must_wait = replica.disk_standing() == DiskStanding::kSetBack && !replica.DiskWaitsFor().empty();
}

bool SimCluster::MayReadByOldRules() {
  for (uint32_t machine = 1; plan_.upgrade && machine <= size(); ++machine) {
    if (serving(machine) && node(machine)->registrar().directory().level < LevelOf(Feature::kStrictOrder))
      return true;
  }
  return false;
}

uint32_t SimCluster::LevelForNext(uint32_t number) {
  if (!plan_.upgrade) return plan_.level;
  // An operator installs what the disk and the cluster ask for.
  uint32_t needed = machines_[number].disk.level();
  for (uint32_t machine = 1; machine <= size(); ++machine) {
    if (serving(machine)) needed = std::max(needed, node(machine)->registrar().directory().level);
  }
  const bool first = machines_[number].lives == 1;
  return std::max(needed, first || random_.Chance(1, 4) ? uint32_t{1} : plan_.level);
}

void SimCluster::Boot(uint32_t number) {
  Machine& machine = machines_[number];
  Check(machine.process == nullptr && machine.usable, "one process runs on a machine");
  ++machine.lives;
  machine.process = std::make_unique<Process>(*this, number, random_.Next());
  Process* process = machine.process.get();
  scheduler_.Note(EventKind::kFault, number, 0, "boots: life", machine.lives);
  ReplicaPorts ports;
  ports.clock = &machine.clock;
  ports.executor = &process->strand;
  ports.random = &process->random;
  ports.engine = &process->engine;
  ports.transport = &process->transport;
  ports.metrics = &process->metrics;
  if (machine.inherits) {
    absl::StatusOr<EngineBatch> batch =
        Replica::Inherit(process->engine, ReplicaId{static_cast<uint16_t>(number)}, plan_.shards);
    Check(batch.ok(), "the disk of a machine that was scrapped is not damaged");
    if (!batch->empty()) {
      machine.disk.Append(*std::move(batch));
      machine.disk.MakeReadable(1);
      machine.disk.MakeDurable(1);
    }
  }
  const uint32_t level_max = LevelForNext(number);
  if (level_max > 1) ports.memory = &machine.memory;  // the release before does not know it
  if (IsActive(Feature::kStrictOrder, level_max)) process->GuardClock(&ports);
  process->engine.on_failed_write = [this, number] { OnFailedWrite(number); };
  process->engine.on_ingested = [this, number] { on_ingested(number); };
  process->transport.is_gone = [process](ReplicaId peer) { return process->node->registrar().IsGone(peer); };
  process->transport.level = [process] { return process->node->registrar().directory().level; };
  NodeOptions options = OptionsOf(number);
  options.level_max = level_max;
  if (IsActive(Feature::kArchive, level_max)) options.archive = ArchiveOf(*process);
  process->transport.written = [process] { return process->node->replica().written(); };
  process->transport.asks = [process] { return process->node->replica().asks(); };
  options.on_unknown_level = [this, number](uint32_t level) {
    level_ = std::max(level_, level);
    EndSoon(number, "ends: its release is too old");
  };
  // What it was told when it got its number is not told again: from then on it has what is on its disk.
  options.heard = std::exchange(machine.heard, Directory{});
  process->node = std::make_unique<Node>(std::move(options), ports);
  process->node->replica().set_set_back_handler(
      [this, number] { EndSoon(number, "ends: its machine went back in time"); });
  process->names = std::make_unique<LedgerNames>(
      *process->node, plan_.together ? LedgerPlacement::kTogether : LedgerPlacement::kSpread);
  process->api = std::make_unique<SimApi>(*process->names, *ports.clock, process->metrics, process->strand,
                                          machine.data_centre, random_.Next());
  absl::Status recovered = process->node->Recover([this, process, number] {
    process->ready = true;
    process->transport.Listen(process->node->replica(), process->node->replica().lineage());
    process->node->Start();
    scheduler_.Note(EventKind::kFault, number, 0, "serves");
  });
  if (!recovered.ok() && lost(number)) {
    scheduler_.Note(EventKind::kFault, number, 0, "does not start from its disk");
    Bury(number);
    return;
  }
  if (!recovered.ok())
    return on_failure(absl::StrCat("dc", number, " cannot start again: ", recovered.ToString()));
  on_recovered(number);
  process->strand.set_after_work([this, number] {
    CheckLevel(number);
    CheckOlderCopy(number);
    on_work(number);
  });
}

void SimCluster::SetBack(uint32_t number, Rows (&rows)[kTableCount]) {
  Machine& machine = machines_[number];
  scheduler_.Note(EventKind::kFault, number, 0, "its disk went back in time");
  machine.disk.Replace(rows);
  machine.is_old_copy = true;
}

void SimCluster::TakeOver(uint32_t number, SimCluster& past) {
  Rows rows[kTableCount];
  past.disk(number).CopyRowsTo(rows);
  SetBack(number, rows);
  machines_[number].memory = past.machines_[number].memory;
}

void SimCluster::TellTheTruth() {
  for (uint32_t number = 1; number <= size(); ++number) {
    if (!serving(number) || lost(number)) continue;
    Replica& replica = node(number)->replica();
    if (replica.disk_doubt() == DiskStanding::kSure) machines_[number].is_old_copy = false;
    if (replica.disk_doubt() != DiskStanding::kInDoubt || machines_[number].is_old_copy) continue;
    const std::vector<ReplicaId> waits_for = replica.DiskWaitsFor();
    const bool in_vain = std::any_of(waits_for.begin(), waits_for.end(), [&](ReplicaId other) {
      if (!usable(other.value) || (lost(other.value) && !running(other.value))) return true;
      // An emptied disk knows only the founders. If all of them were replaced, it never connects to anyone, and so is never told to stop.
      const bool knows_nobody =
          lost(other.value) && serving(other.value) &&
          node(other.value)->registrar().directory().Find(ReplicaId{static_cast<uint16_t>(number)}) ==
              nullptr;
      if (knows_nobody) Mark("disk.waits_for_an_emptied_founder");
      return knows_nobody;
    });
    if (in_vain) TellTheTruthOf(number);
  }
}

void SimCluster::TellTheTruthOf(uint32_t number) {
  if (!serving(number) || machines_[number].is_old_copy) return;
  if (node(number)->replica().disk_doubt() != DiskStanding::kInDoubt) return;
  scheduler_.Note(EventKind::kFault, number, 0, "an operator says that its disk is the newest there was");
  Process* process = machines_[number].process.get();
  process->strand.Take([process] {
    absl::Status told = process->node->replica().TrustDisk();
    Check(told.ok(), "a true word is taken");
  });
}

bool SimCluster::DisksAreSure() {
  for (uint32_t machine = 1; machine <= size(); ++machine) {
    if (counts(machine) && node(machine)->replica().disk_standing() != DiskStanding::kSure) return false;
  }
  return true;
}

void SimCluster::Crash(uint32_t number, SimNetwork::Death death) {
  Machine& machine = machines_[number];
  if (machine.process == nullptr) return;
  scheduler_.Note(EventKind::kFault, number, 0, "dies with unsynced batches", machine.disk.unsynced());
  machine.process->strand.Kill();
  if (machine.process->ready) machine.process->transport.Leave(death);
  machine.process->engine.Crash(random_);
  Bury(number);
  on_death(number);
}

void SimCluster::Bury(uint32_t number) {
  machines_[number].process->Die();
  dead_.push_back(std::move(machines_[number].process));
}

void SimCluster::Install(uint32_t number, std::string name, std::string data_centre, Directory heard) {
  Check(number <= capacity() && machines_[number].lives == 0, "a number is given to one machine");
  Machine& machine = machines_[number];
  machine.name = std::move(name);
  machine.data_centre = std::move(data_centre);
  machine.heard = std::move(heard);
  machine.usable = true;
  size_ = std::max(size_, number);
  scheduler_.Note(EventKind::kFault, number, 0, "joins with an empty disk");
  Boot(number);
}

void SimCluster::InstallWithDiskOf(uint32_t scrapped, uint32_t number, std::string name,
                                   std::string data_centre, Directory heard) {
  Rows rows[kTableCount];
  disk(scrapped).CopyRowsTo(rows);
  disk(number).Replace(rows);
  machines_[number].inherits = true;
  Install(number, std::move(name), std::move(data_centre), std::move(heard));
}

void SimCluster::Scrap(uint32_t number) {
  machines_[number].usable = false;
  Crash(number, SimNetwork::Death::kReset);
}

bool SimCluster::IsReplaced(uint32_t number) const {
  return std::any_of(machines_.begin() + number + 1, machines_.end(),
                     [&](const Machine& later) { return later.name == machines_[number].name; });
}

void SimCluster::OnFailedWrite(uint32_t number) {
  scheduler_.Note(EventKind::kFault, number, 0, "a write fails");
  Crash(number, SimNetwork::Death::kReset);
  on_end(number);
}

// As ledgerd does: marked on disk first, then the process ends.
void SimCluster::OnRejected(uint32_t number) {
  if (!lost(number)) {
    on_failure(absl::StrCat("dc", number, " was refused by a peer, though it has lost nothing"));
    return;
  }
  Retire(number, "ends, refused by a peer");
}

void SimCluster::OnGone(uint32_t number) {
  machines_[number].usable = false;
  Retire(number, "ends, its number was given up");
}

void SimCluster::Retire(uint32_t number, const char* why) {
  Process* process = machines_[number].process.get();
  process->strand.Take([this, process, number, why] {
    process->node->replica().Retire([this, number, why] { EndSoon(number, why); });
  });
}

bool SimCluster::OnlyMembersRun() {
  const Directory* newest = nullptr;
  for (uint32_t machine = 1; machine <= size(); ++machine) {
    if (!serving(machine)) continue;
    const Directory& known = node(machine)->registrar().directory();
    if (newest == nullptr || known.version > newest->version) newest = &known;
  }
  for (uint32_t machine = 1; machine <= size(); ++machine) {
    bool gone = newest != nullptr && newest->IsGone(ReplicaId{static_cast<uint16_t>(machine)});
    if (gone && running(machine) && !lost(machine)) return false;
  }
  return true;
}

void SimCluster::EndSoon(uint32_t number, const char* why) {
  // Not inside a call of the process itself.
  scheduler_.After(0, EventKind::kFault, nullptr, [this, number, why, life = machines_[number].lives] {
    if (!running(number) || machines_[number].lives != life) return;
    scheduler_.Note(EventKind::kFault, number, 0, why);
    Crash(number, SimNetwork::Death::kReset);
    on_end(number);
  });
}

void SimCluster::HandOver(uint32_t number) {
  Check(serving(number), "an operator speaks to a process that serves");
  scheduler_.Note(EventKind::kFault, number, 0, "hands over");
  Process* process = machines_[number].process.get();
  process->strand.Take([process] { process->node->replica().HandOver(); });
}

void SimCluster::Wish(uint32_t via, DirectoryChange change) {
  Check(serving(via), "an operator speaks to a process that serves");
  scheduler_.Note(EventKind::kFault, via, 0, "changes the directory: wish, kind", wishes_, change.index());
  Process* process = machines_[via].process.get();
  DirectoryCommand wish{
      .request = absl::StrCat("wish-", ++wishes_), .if_version = 0, .change = std::move(change)};
  Deadline deadline = DeadlineAfter(clock(via), absl::Seconds(5));
  process->strand.Take([process, deadline, wish = std::move(wish)]() mutable {
    process->node->ChangeCluster(std::move(wish), deadline, [](absl::StatusOr<DirectoryResult>) {});
  });
}

bool SimCluster::InPlace() {
  for (uint32_t machine = 1; machine <= size(); ++machine) {
    if (!counts(machine)) continue;
    const Directory& directory = node(machine)->registrar().directory();
    // Queued moves wait while an active node is down.
    const bool all_count = std::ranges::all_of(directory.nodes, [this](const NodeEntry& entry) {
      return entry.state != NodeState::kActive || counts(entry.number.value);
    });
    if (all_count && !directory.queued_moves.empty()) return false;
    for (uint32_t i = 0; i < shards(); ++i) {
      ShardId shard{i};
      std::vector<ReplicaId> wanted = WantedMembers(directory, shard);
      if (std::any_of(wanted.begin(), wanted.end(), [this](ReplicaId id) { return !counts(id.value); }))
        continue;
      if (node(machine)->replica().MembersOf(shard).members != wanted) return false;
      ReplicaId self{static_cast<uint16_t>(machine)};
      if (hosts(machine, shard) != std::binary_search(wanted.begin(), wanted.end(), self)) return false;
    }
  }
  return true;
}

bool SimCluster::JournalsWhole() {
  for (uint32_t machine = 1; machine <= size(); ++machine) {
    if (!counts(machine)) continue;
    Replica& replica = node(machine)->replica();
    for (ShardId shard : replica.Hosted()) {
      std::optional<HeldThrough> held = replica.HeldAt(shard, ReplicaId{static_cast<uint16_t>(machine)});
      if (held->whole < held->durable || !replica.Serves(shard)) return false;
    }
  }
  return true;
}

bool SimCluster::IsSound() {
  for (uint32_t machine = 1; machine <= size(); ++machine) {
    if (usable(machine) && !counts(machine)) return false;
    if (!counts(machine)) continue;
    // Who was lost is a member until another has its place: with one more lost there might be no majority any more.
    for (ShardId shard : node(machine)->replica().Hosted()) {
      const ShardStatus status = node(machine)->replica().Status(shard);
      if (!std::ranges::all_of(status.members.members, [this](ReplicaId id) { return counts(id.value); }))
        return false;
      // A replica can hear of a change before it holds the entry. Until then it needs a majority of the earlier members (rule 16).
      if (status.durable < status.members.since) return false;
    }
  }
  return InPlace() && JournalsWhole();
}

void SimCluster::Drain(uint32_t number) {
  Check(serving(number), "an operator speaks to a process that serves");
  scheduler_.Note(EventKind::kFault, number, 0, "drains");
  Process* process = machines_[number].process.get();
  process->draining = true;
  process->strand.Take([this, process, number] {
    process->node->Drain([this, number] { EndSoon(number, "ends, drained"); });
  });
}

void SimCluster::Pause(uint32_t number) {
  if (!running(number) || paused(number)) return;
  scheduler_.Note(EventKind::kFault, number, 0, "is paused");
  machines_[number].process->strand.Pause();
  if (machines_[number].process->ready) network_.Pause(number);
}

void SimCluster::Resume(uint32_t number) {
  if (!paused(number)) return;
  scheduler_.Note(EventKind::kFault, number, 0, "goes on");
  machines_[number].process->strand.Resume();
}

namespace {

Task<void> Barrier(Node& node, ShardId shard, Deadline deadline,
                   absl::AnyInvocable<void(absl::StatusOr<LogIndex>)> done) {
  absl::StatusOr<LogIndex> index = co_await node.replica().ReadBarrier(shard, deadline);
  done(std::move(index));
}

}  // namespace

void SimCluster::Enter(uint32_t number, absl::AnyInvocable<void(Gate)> request) {
  Check(serving(number), "a request comes to a process that serves");
  if (door_closed_) return;
  Process* process = machines_[number].process.get();
  process->strand.Take([process, request = std::move(request)]() mutable {
    request(Gate{*process->node, *process->names, *process->api});
  });
}

void SimCluster::AskBarrier(uint32_t number, ShardId shard, absl::Duration patience,
                            absl::AnyInvocable<void(absl::StatusOr<LogIndex>)> done) {
  Check(serving(number), "a barrier is asked of a machine that serves");
  Process* process = machines_[number].process.get();
  Deadline deadline = DeadlineAfter(clock(number), patience);
  process->strand.Take([process, shard, deadline, done = std::move(done)]() mutable {
    process->probes.Spawn(Barrier(*process->node, shard, deadline, std::move(done)));
  });
}

bool SimCluster::hosts(uint32_t machine, ShardId shard) {
  return node(machine) != nullptr && node(machine)->replica().Hosts(shard);
}

Node* SimCluster::node(uint32_t number) {
  Machine& machine = machines_[number];
  return machine.process != nullptr ? machine.process->node.get() : nullptr;
}

}  // namespace paxledger::sim
