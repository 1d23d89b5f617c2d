// A peer's state in the place of the one here, or the journal's where no peer has one, and the journal before it.
#include <string>
#include <utility>

#include "absl/strings/str_cat.h"
#include "base/bytes.h"
#include "base/check.h"
#include "base/log.h"
#include "base/mark.h"
#include "base/planted.h"
#include "replication/driver/log_row.h"
#include "replication/recovery/catch_up.h"

namespace paxledger {
namespace {

constexpr uint32_t kRefusedBeforeReplay = 50;  // at 200 ms each

std::string RecordName(ShardId shard) { return absl::StrCat("installing/", shard.value); }

void AddRecord(ShardId shard, StateHealth::Record record, EngineBatch& batch) {
  LogStore::AddNumber(RecordName(shard), static_cast<uint64_t>(record), batch);
}

void AddClearing(Engine& engine, ShardId shard, EngineBatch& batch) {
  std::string begin = LogKey(shard, LogIndex{}).substr(0, 4);
  std::string end = LogKey(ShardId{shard.value + 1}, LogIndex{}).substr(0, 4);
  for (Table table : kMachineTables) {
    // A range that was never there needs no tombstone, under which files could only be ingested on top.
    // A scan of kTables might have to pass all the rows that a conversion has deleted.
    const bool has_history =
        table == Table::kTables && !engine.Scan(Table::kHistory, begin, end)->exhausted();
    if (has_history || !engine.Scan(table, begin, end)->exhausted())
      batch.Add(EngineBatch::DeleteRange{table, begin, end});
  }
}

}  // namespace

absl::Status CatchUp::Recover(ShardReplica& shard) {
  absl::StatusOr<std::optional<LogGap>> gap = store_.ReadGap(shard.id);
  if (!gap.ok()) return gap.status();
  const absl::StatusOr<JournalFloor> floor = store_.ReadFloor(shard.id);
  if (!floor.ok()) return floor.status();
  shard.floor = *floor;
  shard.gap = *gap;
  if (shard.gap.has_value()) shard.gap->SkipTo(shard.floor);
  if (shard.gap.has_value() && shard.gap->through >= shard.gap->last) shard.gap.reset();
  if (shard.gap.has_value()) backfill_.Add(shard.id, *shard.gap);
  absl::StatusOr<uint64_t> record = store_.ReadNumber(RecordName(shard.id));
  if (!record.ok()) return record.status();
  turn_.TickSoon();
  shard.health = StateHealth(static_cast<StateHealth::Record>(*record));
  if (shard.health.HasRows()) {
    absl::Status read = shard.machine->Reload(nullptr);
    // Checkpoints may be gone whose rows in other tables are there.
    const bool cut = read.ok() && ports_.engine->was_cut();
    if (cut) read = absl::DataLossError("the most recent writes to this disk could not be read");
    if (!absl::IsDataLoss(read)) return read;
    LoseState(shard, read);
    shard.health.Remove();
    if (cut) {
      EngineBatch batch;
      AddRecord(shard.id, StateHealth::Record::kInstalling, batch);
      ports_.engine->Write(std::move(batch), Durability::kSync, [] {});
    }
  } else {
    Mark("snapshot.begun_anew");
  }
  return absl::OkStatus();
}

void CatchUp::Drop(ShardId id, std::function<void()> done) {
  auto ended = [this, id, done = std::move(done)] {
    ways_[id.value] = Way();
    backfill_.Remove(id, done);
  };
  SnapshotInstall* install = ways_[id.value].install.get();
  if (install == nullptr) return ended();
  // Not inside a call of what it destroys.
  install->End([this, ended = std::move(ended)] { ports_.executor->Post(ended); });
}

void CatchUp::AddStateLost(ShardId shard, EngineBatch& batch) {
  AddRecord(shard, StateHealth::Record::kInstalling, batch);
}

void CatchUp::AddForgotten(ShardId shard, EngineBatch& batch) {
  AddRecord(shard, StateHealth::Record::kOwn, batch);
}

// --- what is said of the state --------------------------------------------------------------------------------------

void CatchUp::LoseState(ShardReplica& shard, const absl::Status& why) {
  if (!shard.health.Damage()) return;
  Mark("repair.state_lost");
  if (ports_.metrics != nullptr) ports_.metrics->counter("paxledger_states_damaged_total").Add();
  Log(LogLevel::kWarn, "repair",
      "this node's replica of a shard is damaged: replacing it with a copy from another node")
      .With("shard", shard.id.value)
      .With("why", ToStd(why.message()));
  turn_.TickSoon();
}

void CatchUp::ReplaceState(ShardReplica& shard, const absl::Status& why) {
  LoseState(shard, why);
  RemoveState(shard);
}

void CatchUp::DoubtState(ShardReplica& shard) {
  if (!shard.health.Doubt()) return;
  Mark("repair.state_withheld");
  row_source_.Withdraw(shard.id);
}

void CatchUp::FindStateWrong(ShardReplica& shard) {
  DoubtState(shard);
  if (shard.health.FindWrong()) Record(shard, StateHealth::Record::kWrong);
}

void CatchUp::ConfirmState(ShardReplica& shard) {
  const bool recorded = shard.health.copied() || shard.health.wrong();
  shard.health.Confirm();
  if (recorded) Record(shard, StateHealth::Record::kOwn);
}

void CatchUp::TrustState(ShardReplica& shard) {
  const bool recorded = shard.health.wrong();
  shard.health.Trust();
  if (recorded) Record(shard, StateHealth::Record::kCopied);
}

// At once, not with what is gathered: an installation that begins now writes the same row.
void CatchUp::Record(const ShardReplica& shard, StateHealth::Record record) {
  EngineBatch batch;
  AddRecord(shard.id, record, batch);
  const bool wrong = record == StateHealth::Record::kWrong;
  ports_.engine->Write(std::move(batch), wrong ? Durability::kSync : Durability::kLazy, [] {});
}

// --- a peer's state -------------------------------------------------------------------------------------------------

void CatchUp::BeginInstall(ShardReplica& shard) {
  Way& way = WayOf(shard);
  if (way.install != nullptr || !shard.log->voting()) return;
  SnapshotInstall::Host host;
  host.source = [this, id = shard.id](uint32_t turn) { return router_.SourceOf(id, turn); };
  host.new_session = [this] { return ports_.random->Next(); };
  host.wanted = [this, &shard](LogIndex index) {
    // Below the end of a gap nothing could be applied after the snapshot.
    if (shard.gap.has_value() && index <= shard.gap->last) return false;
    // Once the rows are gone, any state is better than none. Else it may have caught up by itself since it asked.
    if (shard.health.WantsRows()) return true;
    return WantsSnapshot(shard) && index > shard.log->chosen();
  };
  host.floor = [&shard] { return shard.floor.through; };
  host.clear = [this, &shard](std::function<void()> done) { ClearRows(shard, std::move(done)); };
  host.check = [&shard] { return shard.machine->CheckRows(); };
  host.finish = [this, &shard](const InstalledSnapshot& at, RowsCheck& seen) {
    return FinishInstall(shard, at, seen);
  };
  host.flush_soon = [this] { turn_.FlushSoon(); };
  way.install =
      std::make_unique<SnapshotInstall>(shard.id, ports_, std::move(host), options_.catch_up.ingest_bytes);
  turn_.TickSoon();
}

// From here on this replica knows no state: others serve the shard, and what is chosen waits in its rows.
void CatchUp::RemoveState(ShardReplica& shard) {
  if (shard.health.HasRows()) {
    WayOf(shard).journal_before = shard.machine->journal();
    WayOf(shard).applied_before = shard.applied();
    shard.RemoveState();
  }
}

void CatchUp::ClearRows(ShardReplica& shard, std::function<void()> done) {
  RemoveState(shard);
  shard.machine->Release([this, &shard, alive = LifeOf(shard), done = std::move(done)]() mutable {
    if (!alive()) return;
    EngineBatch batch;
    AddRecord(shard.id, StateHealth::Record::kInstalling, batch);
    AddClearing(*ports_.engine, shard.id, batch);
    ports_.engine->Write(std::move(batch), Durability::kSync, [alive, done = std::move(done)] {
      if (alive()) done();
    });
  });
}

// It has caught up by itself, before a source was found: nothing was cleared yet.
bool CatchUp::NeedsNoInstall(const ShardReplica& shard) const {
  const Way& way = WayOf(shard);
  return way.install != nullptr && !way.install->running() && !shard.health.WantsRows() &&
         !WantsSnapshot(shard);
}

// All who are left lost their states, perhaps because the one that they took snapshots from is dead now; or they differ, and nobody
// knows whose is wrong.
bool CatchUp::NobodyGivesState(const ShardReplica& shard) const {
  const Way& way = WayOf(shard);
  bool idle = way.install != nullptr && !way.install->running() &&
              shard.health.rows() != StateHealth::Rows::kReplaying;
  return idle && way.install->refused() >= kRefusedBeforeReplay;
}

// This stays true while the replica asks its peers again, or each attempt would make it abandon the fetch of the journal.
bool CatchUp::NeedsWholeJournal(const ShardReplica& shard) const {
  const Way& way = WayOf(shard);
  return shard.floor.through != LogIndex{} && !shard.health.HasRows() && !shard.gap.has_value() &&
         way.install != nullptr && way.install->refused() >= kRefusedBeforeReplay;
}

// The journal is here from the first entry on, and says what the state is.
void CatchUp::ReplayJournal(ShardReplica& shard) {
  Mark("snapshot.replayed_instead");
  shard.health.Replay();
  Log(LogLevel::kWarn, "snapshot",
      "no other node has a good copy of the shard: this node is rebuilding the balances from the journal, "
      "and does not serve the shard until that is complete")
      .With("shard", shard.id.value)
      .With("entries", shard.durable().value);
  auto begin = [this, &shard, alive = LifeOf(shard)] {
    if (!alive()) return;
    Way& way = WayOf(shard);
    way.install.reset();
    way.by_entries = true;  // nor has anybody one for what comes after
    shard.health.Remake();
    shard.StartAt(shard.machine->applied());
    turn_.FlushSoon();
  };
  auto emptied = [this, &shard, begin] {
    absl::Status read = shard.machine->Reload(nullptr);
    Check(read.ok() && shard.machine->applied() == LogIndex{}, "a machine whose rows are gone begins anew");
    EngineBatch batch;
    AddRecord(shard.id, StateHealth::Record::kOwn, batch);
    ports_.engine->Write(std::move(batch), Durability::kSync, begin);
  };
  WayOf(shard).install->End([this, &shard, alive = LifeOf(shard), emptied] {
    // Not inside a call of what it ends.
    ports_.executor->Post([this, &shard, alive, emptied] {
      if (alive()) ClearRows(shard, emptied);
    });
  });
}

// What is missing of the journal once the snapshot is in.
std::optional<LogGap> CatchUp::GapAfter(const ShardReplica& shard, const InstalledSnapshot& at) const {
  if (at.index <= shard.log->chosen()) return shard.gap;
  LogGap gap;
  gap.through = shard.gap.has_value() ? shard.gap->through : WayOf(shard).applied_before;
  gap.chain = shard.gap.has_value() ? shard.gap->chain : WayOf(shard).journal_before;
  gap.last = LogIndex{at.index.value - 1};
  gap.chain_after = at.journal;
  gap.SkipTo(shard.floor);
  return gap;
}

bool CatchUp::FinishInstall(ShardReplica& shard, const InstalledSnapshot& at, RowsCheck& seen) {
  absl::Status read = shard.machine->Reload(&seen);
  bool as_named = read.ok() && shard.machine->applied() == at.index && shard.machine->journal() == at.journal;
  if (!as_named) return false;
  // Votes that were cast so far are handed to the disk first, and no more are until the log knows: a row at an index of the
  // snapshot must not be written over.
  turn_.WriteGathered();
  shard.frozen = true;
  EngineBatch batch;
  if (at.index > shard.log->chosen()) {
    LogStore::AddChosenRow(shard.id, at.index, *at.value, batch);
    LogStore::AddChosenThrough(shard.id, at.index, batch);
    if (at.members.since > LogIndex{}) LogStore::AddConfiguration(shard.id, at.members, batch);
  }
  backfill_.Pause(shard.id);  // until it is durable where the gap ends now
  std::optional<LogGap> gap = GapAfter(shard, at);
  if (Bug("replica.gap_forgotten")) gap.reset();
  if (gap.has_value()) LogStore::AddGap(shard.id, *gap, batch);
  AddRecord(shard.id, StateHealth::Record::kCopied, batch);
  ports_.engine->Write(std::move(batch), Durability::kSync, [this, &shard, alive = LifeOf(shard), at, gap] {
    if (!alive()) return;
    shard.gap = gap;
    OnInstalled(shard, at);
  });
  return true;
}

void CatchUp::OnInstalled(ShardReplica& shard, const InstalledSnapshot& at) {
  Way& way = WayOf(shard);
  way.install.reset();
  way.refused.clear();
  way.fetched_bytes = 0;
  ++way.installs;
  way.progress = CatchUpProgress();
  Log(LogLevel::kInfo, "snapshot", "the copy of the shard is complete")
      .With("shard", shard.id.value)
      .With("index", at.index.value);
  shard.frozen = false;
  shard.health.Receive();
  shard.StartAt(at.index);
  std::vector<event::Persisted> held_back = std::exchange(shard.held_back, {});
  if (at.index > shard.log->chosen()) {
    shard.JumpTo(at.index);
    EnvelopeHead head = PeekEnvelope(*at.value);
    turn_.Step(shard, event::Installed{at.index, head.owner, Sha256(*at.value), at.members, head.window});
  }
  for (const event::Persisted& persisted : held_back) turn_.Step(shard, persisted);
  if (shard.gap.has_value() && shard.gap->through >= shard.gap->last) shard.gap.reset();
  if (shard.gap.has_value()) backfill_.Add(shard.id, *shard.gap);
  turn_.TickSoon();
  turn_.Resume(shard);
}

// --- the journal before it ------------------------------------------------------------------------------------------

bool CatchUp::FilledGap(ShardReplica& shard, const LogGap& gap) {
  bool closed = gap.through >= gap.last;
  if (closed) {
    // The entry after it is here since the snapshot; the chain up to it is the one that the snapshot's machine computed.
    absl::StatusOr<SharedBytes> after = store_.ReadValue(shard.id, Next(gap.last));
    if (!after.ok()) journal_.Repair(shard, Next(gap.last), after.status());
    bool sound = after.ok() && Sha256(gap.chain.view(), Sha256(**after).view()) == gap.chain_after;
    if (!sound) return false;
    Mark("backfill.closed");
    // What a snapshot leaves out now begins no earlier, though a restart forgot how far the state was.
    Way& way = WayOf(shard);
    if (way.applied_before < gap.through) {
      way.applied_before = gap.through;
      way.journal_before = gap.chain;
    }
  }
  LogStore::AddGap(shard.id, gap, writes_.rows());
  if (closed) shard.closed = {writes_.number(), gap.through};
  shard.gap = closed ? std::nullopt : std::optional<LogGap>(gap);
  turn_.FlushSoon();
  return true;
}

}  // namespace paxledger
