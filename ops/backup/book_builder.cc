#include "ops/backup/book_builder.h"

#include <algorithm>
#include <chrono>
#include <utility>
#include <variant>

#include "absl/strings/str_cat.h"
#include "base/check.h"
#include "ops/ledgerd/memory_shares.h"
#include "replication/driver/log_store.h"
#include "txn/segments/local_history.h"
#include "txn/segments/segment_format.h"
#include "txn/shard/state/state_memory.h"

namespace paxledger::backup {
namespace {

constexpr size_t kBatchBytes = 1 << 20;
constexpr int kWaitingMax = 4;

}  // namespace

BookBuilder::~BookBuilder() = default;

absl::StatusOr<std::unique_ptr<BookBuilder>> BookBuilder::Open(BuildOptions options) {
  std::unique_ptr<BookBuilder> builder(new BookBuilder(options.data_dir, options.level));
  absl::StatusOr<std::unique_ptr<RocksEngine>> engine =
      RocksEngine::Open({.path = std::move(options.data_dir),
                         .memory_budget_bytes = options.engine_memory_bytes,
                         .min_free_bytes = options.min_free_bytes,
                         .stop = std::move(options.stop)},
                        builder->executor_, builder->metrics_);
  if (!engine.ok()) return engine.status();
  builder->engine_ = *std::move(engine);
  auto memory = std::make_shared<StateMemory>(options.accounts_memory_bytes, options.id_filters_memory_bytes,
                                              builder->metrics_);
  ShardObserver& observer = *builder;
  for (ShardId shard : options.hosted) {
    ShardMachineOptions machine_options;
    machine_options.shard = shard;
    machine_options.shards = options.shards;
    machine_options.cluster_id = options.books;
    machine_options.memory = memory;
    machine_options.checkpoint_commands =
        CommandsBetweenCheckpoints({.engine = options.engine_memory_bytes}, options.shards);
    auto machine = std::make_unique<ShardMachine>(std::move(machine_options), *builder->engine_, observer);
    if (absl::Status recovered = machine->Recover(); !recovered.ok()) return recovered;
    builder->machines_[shard] = std::move(machine);
  }
  return builder;
}

absl::StatusOr<std::string> BookBuilder::ReadValue(ShardId shard, LogIndex index) const {
  const absl::StatusOr<SharedBytes> value = LogStore(*engine_).ReadValue(shard, index);
  if (!value.ok()) return value.status();
  return **value;
}

absl::Status BookBuilder::Add(ShardId shard, std::string_view value) {
  ShardMachine& machine = *machines_.at(shard);
  const LogIndex index = Next(machine.applied());
  const absl::StatusOr<Envelope> entry = DecodeEnvelope(value);
  if (!entry.ok()) {
    return absl::DataLossError(
        absl::StrCat("entry ", index.value, " of shard ", shard.value, ": ", entry.status().message()));
  }
  LogStore::AddChosenRow(shard, index, value, batch_);
  batch_bytes_ += value.size();
  machine.Apply(index, *entry, Sha256(value));
  if (batch_bytes_ >= kBatchBytes) Write(Durability::kLazy);
  Pump(kWaitingMax);
  return absl::OkStatus();
}

void BookBuilder::Write(Durability durability) {
  batch_.Need(level_);
  ++waiting_;
  engine_->Write(std::exchange(batch_, EngineBatch()), durability, [this] { --waiting_; });
  batch_bytes_ = 0;
}

void BookBuilder::Pump(int waiting_max) {
  context_.restart();
  context_.poll();
  while (waiting_ > waiting_max) {
    context_.restart();
    context_.run_one_for(std::chrono::milliseconds(10));
  }
}

void BookBuilder::Finish() {
  for (const auto& [shard, machine] : machines_)
    LogStore::AddChosenThrough(shard, machine->applied(), batch_);
  Write(Durability::kSync);
  for (const auto& [shard, machine] : machines_) {
    ++waiting_;
    machine->Checkpoint([this] { --waiting_; });
  }
  Pump(0);
}

absl::StatusOr<SnapshotContents> BookBuilder::PrepareSnapshot(int64_t keep_local_us) {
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

void BookBuilder::PruneArchived(ShardId shard, LogTime until) {
  ShardMachine& machine = *machines_.at(shard);
  ArchiveCatalog& catalog = machine.archive();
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
  catalog.Prune(through, &batch);
  for (const Series series : {Series::kJournal, Series::kEntryRows, Series::kLeafTiles, Series::kEvents}) {
    EngineBatch::DeleteRange rows = LocalRowsOf(shard, series, {}, catalog.EndingAt(through));
    if (rows.begin < rows.end) batch.Add(std::move(rows));
  }
  DeleteRows(std::move(batch));
}

void BookBuilder::DeleteRows(EngineBatch deletions) {
  for (const EngineBatch::Change& change : deletions.changes()) {
    if (const auto* range = std::get_if<EngineBatch::DeleteRange>(&change)) deleted_.push_back(*range);
  }
  ++waiting_;
  engine_->Write(std::move(deletions), Durability::kSync, [this] { --waiting_; });
  Pump(0);
}

void BookBuilder::RemoveShard(ShardId shard) {
  Check(!Hosts(shard), "a hosted shard keeps its rows");
  EngineBatch removal;
  LogStore::AddRemoval(shard, removal);
  DeleteRows(std::move(removal));
  blobs_ = JournalBlobs::kRewrite;
}

absl::Status BookBuilder::Close() {
  machines_.clear();
  engine_.reset();
  return deleted_.empty() ? absl::OkStatus() : ReclaimSpace(data_dir_, deleted_, blobs_);
}

size_t BookBuilder::in_doubt() const {
  size_t count = 0;
  for (const auto& [shard, machine] : machines_) count += machine->in_doubt();
  return count;
}

}  // namespace paxledger::backup
