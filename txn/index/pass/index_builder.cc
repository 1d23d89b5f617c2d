#include "txn/index/pass/index_builder.h"

#include <algorithm>
#include <utility>

#include "base/log.h"
#include "base/mark.h"
#include "base/planted.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {

namespace {

constexpr size_t kEntriesPerStep = 1024;
constexpr size_t kDeletedPerBatch = 256;  // the writes of payments wait behind a batch
constexpr int64_t kFetchEntryUs = 5'000'000;
constexpr int64_t kFillSliceUs = 100'000;      // so that a slow archive does not hold up the other passes
constexpr size_t kIngestedBytesMin = 1 << 20;  // more would delay the writes of payments

CommandOutcome OutcomeOf(ShardMachine& machine, const IndexStep::Question& question) {
  using enum CommandOutcome::Kind;
  const LedgerKey key{std::string(question.ledger), std::string(question.id)};
  if (question.kind == CommandKind::kOpenAccount) {
    const Account* account = machine.FindAccount(key);
    return {0, account == nullptr ? LogTime{} : account->opened_at, kCommitted};
  }
  for (const TransactionRecord& record : machine.FindTransaction(key)) {
    if (record.of.digest != question.digest || record.conflict || record.body_at != question.entry ||
        question.attempt.value_or(record.of.attempt) != record.of.attempt)
      continue;
    const std::optional<Decision>& decision = record.decision;
    if (!decision.has_value()) return {0, {}, kInDoubt};
    if (decision->kind == DecisionKind::kCommitted)
      return {decision->amount, decision->committed_at, kCommitted};
    if (decision->kind == DecisionKind::kRefused) return {decision->amount, {}, kDeclined};
  }
  return {0, {}, kNoEffect};
}

/// Null: the ledger's accounts on the shard may have several assets.
const std::string* OnlyAssetOf(ShardMachine& machine, const std::string& ledger) {
  const ClassTotals::OfLedger* totals = machine.class_totals().Find(ledger);
  if (totals == nullptr || !totals->complete || totals->sums.empty()) return nullptr;
  const std::string& asset = totals->sums.begin()->first.asset;
  return std::ranges::all_of(totals->sums, [&](const auto& group) { return group.first.asset == asset; })
             ? &asset
             : nullptr;
}

/// For the planted bugs: removes the heads from a run, or all but the heads.
EngineBatch TakeRowsOfKind(StateRow kind, EngineBatch* batch) {
  EngineBatch taken;
  for (EngineBatch::Change& change : batch->TakeChanges()) {
    const auto* put = std::get_if<EngineBatch::Put>(&change);
    const StateRow own =
        put == nullptr ? StateRow::kIndex : static_cast<StateRow>(put->key[kRowPrefixBytes - 1]);
    (own == kind ? taken : *batch).Add(std::move(change));
  }
  return taken;
}

}  // namespace

IndexBuilder::IndexBuilder(NodeContext& node, ShardId shard)
    : node_(node),
      shard_(shard),
      generation_(node.machine(shard).generation()),
      indexes_(std::make_shared<IndexSet>(shard, node.shards(), *node.ports().engine)) {}

bool IndexBuilder::is_valid() const {
  return generation_ != 0 && node_.Hosts(shard_) && node_.machine(shard_).generation() == generation_;
}

absl::Status IndexBuilder::CheckValid() const {
  return is_valid() ? absl::OkStatus() : absl::UnavailableError("the shard moved to another node meanwhile");
}

IndexView IndexBuilder::ViewOf(const LedgerIndex& index) const {
  std::shared_ptr<EngineReader> stored = rows_before_run_;
  if (stored == nullptr) stored = node_.ports().engine->Snapshot();
  IndexView view{std::make_shared<OverlaidRows>(std::move(stored), index.rows), index.prefix, index.head,
                 index.day_tail};
  view.head.at = index.pass->position.index;
  return view;
}

Task<void> IndexBuilder::Offload(absl::AnyInvocable<void()> work) {
  const Completion<bool> finished(*node_.ports().executor);
  node_.ports().engine->Offload(std::move(work), [finished] { finished.Set(true); });
  const bool done = co_await finished;
  (void)done;
}

Task<absl::Status> IndexBuilder::Pause() {
  co_await YieldIfDue(*node_.ports().executor);
  co_return CheckValid();
}

Task<absl::Status> IndexBuilder::FetchEntry(LogIndex index, JournalSlice::Entry* entry) {
  absl::StatusOr<SharedBytes> value =
      co_await node_.replica().FetchEntry(shard_, index, Deadline{node_.now_us() + kFetchEntryUs});
  if (!value.ok()) co_return value.status();
  entry->bytes = *std::move(value);
  absl::Status paused = co_await Pause();
  co_return paused;
}

Task<absl::Status> IndexBuilder::FillSlice(JournalSlice* slice, LogIndex until) {
  // The step's snapshot has the rows between these two.
  const LogIndex pruned = node_.machine(shard_).archive().pruned_through();
  const LogIndex checkpointed = node_.machine(shard_).checkpointed();
  const int64_t until_us = node_.now_us() + kFillSliceUs;
  until.value =
      std::min(until.value, slice->first().value + (Fault("index.short_step") ? 0 : kEntriesPerStep));
  for (size_t bytes = 0; slice->end() <= until && bytes < JournalSlice::kBytesMax;) {
    const LogIndex index = slice->end();
    JournalSlice::Entry& entry = slice->Append();
    if (index <= pruned || index > checkpointed) {
      absl::StatusOr<std::string> row =
          co_await node_.history().ReadEntryRow(shard_, index, Deadline{node_.now_us() + kFetchEntryUs});
      if (!row.ok()) co_return row.status();
      bytes += entry.row_bytes.emplace(*std::move(row)).size();
    }
    if (node_.replica().IsEntryOnDisk(shard_, index)) continue;
    absl::Status fetched = co_await FetchEntry(index, &entry);
    if (!fetched.ok()) co_return fetched;
    bytes += entry.bytes->size();
    if (index <= pruned && node_.now_us() >= until_us) break;
  }
  co_return absl::OkStatus();
}

Task<absl::Status> IndexBuilder::GiveAssets(IndexStep* step, IndexChange* change) {
  LedgerKey key{change->index.name.ledger, ""};
  const std::string* only = OnlyAssetOf(node_.machine(shard_), key.ledger);
  const bool has_several = only == nullptr;
  std::string_view asset = has_several ? "" : step->Keep(*only);
  const ClassLine* before = nullptr;
  for (ClassLine& line : change->class_lines) {
    if (!line.asset.empty()) continue;
    const bool is_same_transfer = before != nullptr && before->place.index == line.place.index &&
                                  before->posting.transaction == line.posting.transaction &&
                                  before->posting.transfer == line.posting.transfer;
    if (has_several && !is_same_transfer) {
      absl::Status paused = co_await Pause();
      if (!paused.ok()) co_return paused;
      key.id = line.account;
      const Account* account = node_.machine(shard_).FindAccount(key);
      Check(account != nullptr, "an account that has a line exists");
      asset = step->Keep(account->spec.asset);
    }
    line.asset = asset;
    before = &line;
  }
  co_return absl::OkStatus();
}

Task<absl::Status> IndexBuilder::GiveInput(IndexStep* step) {
  absl::Status status = CheckValid();
  if (step->phase() == IndexStep::Phase::kEntries) {
    const std::set<LogIndex> missing = std::exchange(step->slice().missing(), {});
    for (const LogIndex index : missing) {
      if (status.ok()) status = co_await FetchEntry(index, &step->slice().at(index));
    }
  } else if (step->phase() == IndexStep::Phase::kOutcomes) {
    for (const IndexStep::Question& question : step->questions()) {
      if (status.ok()) status = co_await Pause();
      if (status.ok()) *question.outcome = OutcomeOf(node_.machine(shard_), question);
    }
  } else {
    for (IndexChange& change : step->changes()) {
      if (status.ok() && change.lacks_assets) status = co_await GiveAssets(step, &change);
    }
  }
  co_return status;
}

void IndexBuilder::DiscardDamaged(const IndexName& name) {
  Log(LogLevel::kError, "index", "an index has a damaged row, and is being rebuilt")
      .With("shard", shard_.value)
      .With("ledger", name.ledger);
  indexes_->Discard(name);
}

Task<absl::StatusOr<JournalPosition>> IndexBuilder::Step(IndexPass* pass, LogIndex until) {
  if (!is_valid()) co_return CheckValid();
  const auto step = std::make_shared<IndexStep>(
      indexes_, *pass, *node_.ports().engine,
      IndexStep::Shard{shard_, node_.shards(), node_.machine(shard_).strict_since()});
  const auto work = [step] { step->Continue(); };
  absl::Status status = co_await FillSlice(&step->slice(), until);
  while (status.ok() && step->phase() != IndexStep::Phase::kDone) {
    status = co_await GiveInput(step.get());
    if (status.ok()) co_await Offload(work);
    status.Update(step->status());
  }
  if (!status.ok()) co_return status;
  pass->undecided.clear();
  for (IndexChange& change : step->changes()) {
    LedgerIndex& index = change.index;
    index.head = std::move(change.head);
    index.rows = std::move(change.rows.changes());
    index.day_tail = std::move(change.day_tail);
    indexes_->NoteChange(index);
    if (!change.status.ok()) DiscardDamaged(index.name);
  }
  co_return step->position();
}

Task<absl::Status> IndexBuilder::Write(EngineBatch batch, size_t bytes) {
  if (!is_valid()) co_return CheckValid();
  const Completion<bool> written(*node_.ports().executor);
  if (bytes >= kIngestedBytesMin || Fault("index.run_ingested")) {
    node_.machine(shard_).IngestDerivedRows(std::move(batch), [written] { written.Set(true); });
  } else {
    node_.ports().engine->Write(std::move(batch), Durability::kLazy, [written] { written.Set(true); });
  }
  const bool done = co_await written;
  (void)done;
  co_return absl::OkStatus();
}

Task<absl::Status> IndexBuilder::WriteRun() {
  Mark("index.run_begun");
  indexes_->PrepareRun();
  const auto run = std::make_shared<IndexSet::Run>();
  const auto make = [run, indexes = indexes_] { *run = indexes->MakeRun(); };
  co_await Offload(make);
  for (const IndexName& name : run->damaged) DiscardDamaged(name);
  rows_before_run_ = node_.ports().engine->Snapshot();
  absl::Status written;
  if (Bug("index.tail_lost") || Bug("index.run_added_twice"))
    written = co_await Write(
        TakeRowsOfKind(Bug("index.tail_lost") ? StateRow::kIndexHead : StateRow::kIndex, &run->batch), 0);
  if (written.ok()) written = co_await Write(std::move(run->batch), indexes_->tail_bytes());
  rows_before_run_.reset();
  if (!written.ok()) co_return written;
  // The worker frees the tails, which have many small parts.
  node_.ports().engine->Offload([tails = indexes_->TakeWrittenTails()] {}, [] {});
  node_.counter("paxledger_index_runs_total").Add(1);
  Mark("index.run_written");
  co_return written;
}

// Row by row: RocksDB 7 shares the hint for inserts between rows and deleted ranges of the same shard and kind, and damages its memtable.
Task<absl::Status> IndexBuilder::DeleteSome(IndexName name) {
  struct Deletion {
    std::string from;  // empty: no row is left
    std::string end;
    EngineBatch batch{};
    absl::Status status{};
  };
  const auto deletion =
      std::make_shared<Deletion>(Deletion{indexes_->obsolete().at(name), PrefixEnd(name.Prefix(shard_))});
  const auto list = [deletion, engine = node_.ports().engine] {
    const std::unique_ptr<EngineCursor> row = engine->Scan(Table::kState, deletion->from, deletion->end);
    for (size_t taken = 0; row->valid() && taken < kDeletedPerBatch; ++taken, row->Next())
      deletion->batch.Add(EngineBatch::Delete{Table::kState, std::string(row->key())});
    deletion->from = row->valid() ? row->key() : "";
    deletion->status = row->status();
  };
  co_await Offload(list);
  if (!deletion->status.ok()) co_return deletion->status;
  if (deletion->from.empty()) {
    deletion->batch.Add(EngineBatch::Delete{Table::kState, name.HeadKey(shard_)});
  } else {
    deletion->batch.Add(EngineBatch::Put{Table::kState, name.HeadKey(shard_), EncodeIndexHead({})});
  }
  absl::Status written = co_await Write(std::move(deletion->batch), 0);
  if (!written.ok()) co_return written;
  indexes_->obsolete()[name] = deletion->from;
  if (deletion->from.empty()) indexes_->NoteDeleted(name);
  co_return written;
}

}  // namespace paxledger
