#include "backup/replay/replayer.h"

#include <algorithm>
#include <chrono>
#include <utility>
#include <variant>

#include "absl/strings/str_cat.h"
#include "backup/replay/recovery_point.h"
#include "base/check.h"
#include "base/memory_limit.h"
#include "base/status/cause.h"
#include "cluster/memory_shares.h"
#include "cluster/settings.h"
#include "replication/driver/log_store.h"
#include "services/settings/settings_saver.h"
#include "txn/segments/local_history.h"
#include "txn/segments/segment_format.h"
#include "txn/shard/journal/decoded_entry.h"
#include "txn/shard/placement.h"
#include "txn/shard/state/state_memory.h"

namespace paxledger::backup {
namespace {

constexpr size_t kBatchBytes = 1 << 20;
constexpr int kWaitingMax = 4;
constexpr uint64_t kToolMinFreeBytes = 64 << 20;

/// By the votes that are there: no later one can come.
Decision DecisionOf(const InDoubt& doubt, Replayer& replayer) {
  std::vector<ShardVote> votes;
  for (ShardId participant : doubt.participants) {
    std::optional<Vote> vote = replayer.machine(participant).FindVote(doubt.vote.of);
    if (vote.has_value() && vote->kind == VoteKind::kFinished &&
        vote->finished.kind == DecisionKind::kCommitted)
      return vote->finished;
    if (!vote.has_value() || vote->kind != VoteKind::kPrepared) return Decision{};
    votes.push_back({participant, *std::move(vote)});
  }
  return Decide(votes);
}

// Nodes check an object of the archive for the last time after archive.keep_local_s, so a snapshot must not rely on a younger one.
int64_t KeepLocalUs(Replayer& replayer) {
  const SettingSpec& spec = *FindSetting("archive.keep_local_s");
  const Account* row =
      replayer.FindAccount({std::string(kBookOfAccess), RowIdOfSetting({.name = spec.name})});
  const std::optional<SavedSetting> saved =
      row == nullptr ? std::nullopt : DecodeSavedSetting(row->spec.metadata);
  return absl::ToInt64Microseconds(
      absl::Seconds(spec.Read(saved.has_value() ? saved->value : "").value_or(spec.preset)));
}

}  // namespace

ReplayerOptions ToolOptions(const BackupListing& listing, std::string data_dir, const Workspace& workspace) {
  const size_t memory_bytes = MemoryLimit() / 2;
  ReplayerOptions options{.data_dir = std::move(data_dir),
                          .shards = static_cast<uint32_t>(listing.whole.size()),
                          .hosted = {},
                          .books = listing.books.id,
                          .level = 1,
                          .engine_memory_bytes = memory_bytes / 2,
                          .accounts_memory_bytes = memory_bytes / 8 * 3,
                          .id_filters_memory_bytes = memory_bytes / 8,
                          .min_free_bytes = kToolMinFreeBytes,
                          .stop = [stop = workspace.on_disk_failure](DiskFailure) { stop(); }};
  for (uint32_t shard = 0; shard < options.shards; ++shard) options.hosted.insert(ShardId{shard});
  return options;
}

class Replayer::Sink : public JournalSink {
 public:
  Sink(Replayer& replayer, const ReplayHooks& hooks) : replayer_(replayer), hooks_(hooks) {}

  absl::Status Begin(const Slice& slice) override {
    return hooks_.before_slice ? hooks_.before_slice(slice) : absl::OkStatus();
  }

  absl::Status Take(const CopiedEntry& entry) override {
    if (hooks_.before_entry) hooks_.before_entry(entry);
    if (replayer_.Hosts(entry.shard)) {
      if (absl::Status added = replayer_.Add(entry.shard, entry.value); !added.ok()) return added;
      if (!entry.state.none()) CompareState(entry);
    }
    if (hooks_.after_entry) hooks_.after_entry(entry);
    return absl::OkStatus();
  }

  /// A replica may have been wrong when it was copied, and repaired later. So only the last digest of each shard counts.
  absl::Status CheckStates() const {
    if (differs_since_.empty()) return absl::OkStatus();
    const auto& [shard, index] = *differs_since_.begin();
    return absl::DataLossError(absl::StrCat(
        "shard ", shard.value,
        ": the restored state differs from the state of the replica that was backed up, since entry ",
        index.value, ". Run `ledgerctl backup verify` for details, or try the restore with another release"));
  }

 private:
  void CompareState(const CopiedEntry& entry) {
    if (entry.state == replayer_.machine(entry.shard).digests().state) {
      differs_since_.erase(entry.shard);
    } else if (hooks_.on_difference) {
      hooks_.on_difference(entry);
    } else {
      differs_since_.emplace(entry.shard, entry.mark.index);
    }
  }

  Replayer& replayer_;
  const ReplayHooks& hooks_;
  std::map<ShardId, LogIndex> differs_since_;
};

Replayer::~Replayer() = default;

absl::StatusOr<std::unique_ptr<Replayer>> Replayer::Open(ReplayerOptions options) {
  std::unique_ptr<Replayer> replayer(new Replayer(options));
  absl::StatusOr<std::unique_ptr<RocksEngine>> engine =
      RocksEngine::Open({.path = std::move(options.data_dir),
                         .memory_budget_bytes = options.engine_memory_bytes,
                         .min_free_bytes = options.min_free_bytes,
                         .stop = std::move(options.stop)},
                        replayer->executor_, replayer->metrics_);
  if (!engine.ok()) return engine.status();
  replayer->engine_ = *std::move(engine);
  auto memory = std::make_shared<StateMemory>(options.accounts_memory_bytes, options.id_filters_memory_bytes,
                                              replayer->metrics_);
  ShardObserver& observer = *replayer;
  for (ShardId shard : options.hosted) {
    ShardMachineOptions machine_options;
    machine_options.shard = shard;
    machine_options.shards = options.shards;
    machine_options.cluster_id = options.books;
    machine_options.memory = memory;
    machine_options.checkpoint_commands =
        CommandsBetweenCheckpoints({.engine = options.engine_memory_bytes}, options.shards);
    auto machine = std::make_unique<ShardMachine>(std::move(machine_options), *replayer->engine_, observer);
    if (absl::Status recovered = machine->Recover(); !recovered.ok()) return recovered;
    replayer->machines_[shard] = std::move(machine);
  }
  return replayer;
}

absl::StatusOr<SharedBytes> Replayer::ReadValue(ShardId shard, LogIndex index) const {
  return LogStore(*engine_).ReadValue(shard, index);
}

const Account* Replayer::FindAccount(const LedgerKey& key) {
  return machine(ShardOfAccount(key.ledger, key.id, shards_)).FindAccount(key);
}

absl::Status Replayer::Replay(const ReplayRange& range, const ReplayHooks& hooks) {
  Sink sink(*this, hooks);
  const absl::Status fed = FeedJournalFrom(*range.source.store, range.listing, range.source.identities,
                                           range.from, range.until, sink);
  return fed.ok() ? sink.CheckStates()
                  : ExplainDamagedSlice(*range.source.store, range.source.cluster_id, range.from, fed);
}

absl::Status Replayer::DecideInFlight() {
  for (const auto& [shard, machine] : machines_) {
    for (const InDoubt& doubt : machine->AllReserved()) {
      const std::string finish = EncodeCommand(
          MachineId::kTxn, EncodeTxnCommand(FinishCommand{doubt.vote.of, DecisionOf(doubt, *this)}));
      if (absl::Status added = Add(shard, EncodeEnvelope(Owner{}, 0, {finish})); !added.ok()) return added;
    }
  }
  return absl::OkStatus();
}

absl::Status Replayer::Add(ShardId shard, std::string_view value) {
  ShardMachine& machine = *machines_.at(shard);
  const LogIndex index = Next(machine.applied());
  const absl::StatusOr<DecodedEntry> entry = DecodedEntry::View(value);
  if (!entry.ok())
    return WithContext(absl::StrCat("entry ", index.value, " of shard ", shard.value), entry.status());
  LogStore::AddChosenRow(shard, index, value, batch_);
  batch_bytes_ += value.size();
  machine.Apply(index, entry->envelope(), Sha256(value));
  if (batch_bytes_ >= kBatchBytes) Write(Durability::kLazy);
  Pump(kWaitingMax);
  return absl::OkStatus();
}

void Replayer::Write(Durability durability) {
  batch_.Need(level_);
  ++waiting_;
  engine_->Write(std::exchange(batch_, EngineBatch()), durability, [this] { --waiting_; });
  batch_bytes_ = 0;
}

void Replayer::Pump(int waiting_max) {
  context_.restart();
  context_.poll();
  while (waiting_ > waiting_max) {
    context_.restart();
    context_.run_one_for(std::chrono::milliseconds(10));
  }
}

void Replayer::Finish() {
  for (const auto& [shard, machine] : machines_)
    LogStore::AddChosenThrough(shard, machine->applied(), batch_);
  Write(Durability::kSync);
  for (const auto& [shard, machine] : machines_) {
    ++waiting_;
    machine->Checkpoint([this] { --waiting_; });
  }
  Pump(0);
}

absl::StatusOr<SnapshotContents> Replayer::PrepareSnapshot() {
  const int64_t keep_local_us = KeepLocalUs(*this);
  LogTime newest;
  for (const auto& [shard, machine] : machines_) newest = std::max(newest, machine->clock());
  SnapshotContents contents;
  for (const auto& [shard, machine] : machines_) {
    contents.states.push_back(machine->digests().state);
    PruneArchived(shard, LogTime{newest.value - keep_local_us});
    const ArchiveCatalog& catalog = machine->archive();
    for (const SegmentRecord& segment : catalog.segments()) {
      if (segment.through <= catalog.pruned_through())
        contents.archive_objects.push_back(SegmentObjectName(shard, segment));
    }
  }
  return contents;
}

void Replayer::PruneArchived(ShardId shard, LogTime until) {
  ShardMachine& machine = *machines_.at(shard);
  const ArchiveCatalog& catalog = machine.archive();
  LogIndex through = catalog.pruned_through();
  for (const SegmentRecord& segment : catalog.SegmentsAfter(through)) {
    if (segment.until > until) break;
    through = segment.through;
  }
  if (through == catalog.pruned_through() || !machine.converted()) return;
  Check(machine.checkpointed() == machine.applied(), "a snapshot is made of durable data");
  EngineBatch batch;
  LogStore::AddFloor(shard, AddArchiveNotes(shard, catalog, catalog.pruned_through(), through, &batch),
                     batch);
  machine.PruneHistory(through, &batch);
  for (const Series series : {Series::kJournal, Series::kEntryRows, Series::kLeafTiles, Series::kEvents}) {
    EngineBatch::DeleteRange rows = LocalRowsOf(shard, series, {}, catalog.EndingAt(through));
    if (rows.begin < rows.end) batch.Add(std::move(rows));
  }
  DeleteRows(std::move(batch));
}

void Replayer::DeleteRows(EngineBatch deletions) {
  for (const EngineBatch::Change& change : deletions.changes()) {
    if (const auto* range = std::get_if<EngineBatch::DeleteRange>(&change)) deleted_.push_back(*range);
  }
  ++waiting_;
  engine_->Write(std::move(deletions), Durability::kSync, [this] { --waiting_; });
  Pump(0);
}

void Replayer::RemoveShard(ShardId shard) {
  Check(!Hosts(shard), "a hosted shard keeps its rows");
  EngineBatch removal;
  LogStore::AddRemoval(shard, removal);
  DeleteRows(std::move(removal));
  blobs_ = JournalBlobs::kRewrite;
}

absl::Status Replayer::Close() {
  machines_.clear();
  engine_.reset();
  return deleted_.empty() ? absl::OkStatus() : ReclaimSpace(data_dir_, deleted_, blobs_);
}

size_t Replayer::in_doubt() const {
  size_t count = 0;
  for (const auto& [shard, machine] : machines_) count += machine->in_doubt();
  return count;
}

}  // namespace paxledger::backup
