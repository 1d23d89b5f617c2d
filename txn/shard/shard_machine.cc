#include "txn/shard/shard_machine.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

#include "base/check.h"
#include "base/level.h"
#include "base/limits.h"
#include "base/mark.h"
#include "base/planted.h"
#include "ledger/encoding.h"
#include "txn/shard/applier.h"
#include "txn/shard/command_view.h"
#include "txn/shard/current_windows.h"
#include "txn/shard/journal/decoded_entry.h"
#include "txn/shard/limits.h"
#include "txn/shard/placement.h"
#include "txn/shard/read_ahead.h"
#include "txn/shard/state/checkpoint.h"
#include "txn/shard/state/digest_ring.h"
#include "txn/shard/state/shard_state.h"
#include "txn/shard/state/state_rows.h"
#include "txn/shard/state/state_rows_check.h"
#include "txn/shard/tables/account_list.h"
#include "txn/shard/tables/line_key.h"

namespace paxledger {
namespace {

// Decoded commands keep their room from entry to entry, up to this many of them.
constexpr size_t kDecodedKeptMax = 2048;
constexpr size_t kReadAheadMin = 16;  // rows
// More than recovery drives at a time: a gateway may leave tens of thousands behind, and each look must be short.
constexpr size_t kOverdueMax = 1000;

std::string Key(const LedgerKey& key) {
  std::string bytes;
  AppendLedgerKey(&bytes, key.ledger, key.id);
  return bytes;
}

/// It asks for holds or plans, which the follow-up table has, and not the index.
bool IsOfClaims(LookupKind kind) {
  return kind == LookupKind::kOpenHolds || kind == LookupKind::kAllOpenHolds ||
         kind == LookupKind::kOpenHoldsOfAccount || kind == LookupKind::kOpenPlans;
}

LineKey PlaceOfOpen(std::string_view key, std::string_view listed_ledger) {
  LedgerKey open = SplitLedgerKey(key);
  return {LogTime{}, std::move(open.id), 0, {}, open.ledger == listed_ledger ? "" : open.ledger};
}

/// The index has an account's holds by their own ledger, and a list has them by id.
std::vector<LineKey> OpenHoldsOfAccount(const HoldIndex& index, const TransferIndex::Range& range) {
  const std::string account = Key({range.ledger, range.value});
  std::set<LineKey> holds;
  for (std::vector<std::string> next = index.On(account, "", 1); !next.empty();) {
    const std::string owner(LedgerOfKey(next.front()));
    std::string after = Key({owner, range.after.transaction});
    // Another ledger's hold with the same id may come after the cursor.
    if (!range.after.transaction.empty()) {
      --after.back();
      after.push_back('\xff');
    }
    for (const std::string& key : index.On(account, after, range.limit + 1)) {
      if (LineKey place = PlaceOfOpen(key, range.ledger); place > range.after) holds.insert(std::move(place));
      if (holds.size() > range.limit) holds.erase(std::prev(holds.end()));
    }
    next = index.On(account, owner + '\1', 1);
  }
  return {holds.begin(), holds.end()};
}

/// An account with reservations is always in memory: in the cache, or in the try that opens it.
const CachedAccount* WithReservations(const ShardState& state, const std::string& key) {
  const OpenTry* opener = state.tries.Opener(key);
  if (opener == nullptr) return state.accounts.FindCached(key);
  return std::ranges::find(opener->openings, key, [](const Opening& one) { return one.account->key; })
      ->account;
}

// A transaction is committed at the latest of its prepare times, and its home has one (transactions.md rules 1 and 9).
LogTime ClosedAt(const ShardState& state, LogTime clock, std::string_view ledger) {
  // The oldest was prepared first.
  for (const OpenTry& t : state.tries.all()) {
    if (t.kind != VoteKind::kPrepared) continue;
    const std::string_view key = t.key;
    const std::string_view its = key.substr(0, key.find('\0'));
    const bool own = (ledger.empty() || its == ledger) &&
                     ShardOfTransaction(its, key.substr(its.size() + 1), state.shards) == state.shard;
    const auto tells = [ledger](const Lookup& lookup) {
      return lookup.kind == LookupKind::kEvent && (ledger.empty() || lookup.ledger == ledger);
    };
    if (own || std::ranges::any_of(t.lookups, tells)) return std::min(clock, LogTime{t.at.value - 1});
  }
  return clock;
}

}  // namespace

class ShardMachine::State {
 public:
  State(const ShardMachineOptions& options, Engine& engine_port, ShardObserver& observer_port)
      : engine(engine_port),
        observer(observer_port),
        shard(options, engine_port),
        applier(shard, observer_port),
        checkpoints(shard, engine_port, options.checkpoint_commands, options.memory.get()),
        read_ahead(shard, engine_port, std::clamp<size_t>(options.cached_accounts_max, 1, kReadAheadMin)),
        keeps_events_(options.events_kept_min == limits::kEventsKeptMin) {
    shard.outbox.set_owed_max(options.events_owed_max);
    shard.outbox.set_permanent(keeps_events_);
  }

  void Apply(LogIndex index, const Envelope& entry, const Digest& value_digest);
  DigestsAtIndex Digests() const { return {shard.applied, shard.journal, shard.digest.value()}; }

  Engine& engine;
  ShardObserver& observer;
  ShardState shard;
  Applier applier;
  Checkpoints checkpoints;
  EntryReadAhead read_ahead;
  DigestRing ring;
  std::vector<CommandView> decoded;
  ByteBuffer key;  // of a read

 private:
  /// Decodes into `decoded`; returns how many. What cannot be decoded counts as nothing.
  size_t Decode(const Envelope& entry);
  LogTime Timestamp(const Envelope& entry, size_t commands) const;
  void ApplyArchiveCommands(LogIndex index, const Envelope& entry);

  bool keeps_events_;
};

size_t ShardMachine::State::Decode(const Envelope& entry) {
  size_t count = 0;
  for (uint32_t i = 0; i < entry.commands.size(); ++i) {
    if (count == decoded.size()) decoded.emplace_back();
    if (ReadCommand(entry, i, &decoded[count])) ++count;
  }
  return count;
}

// transactions.md rule 9; the bounds of rules 10 and 11 come with the commands.
LogTime ShardMachine::State::Timestamp(const Envelope& entry, size_t commands) const {
  int64_t not_before_us = 0;
  for (size_t i = 0; i < commands; ++i) not_before_us = std::max(not_before_us, decoded[i].not_before_us);
  return EntryTime(entry, shard.clock, not_before_us);
}

void ShardMachine::State::ApplyArchiveCommands(LogIndex index, const Envelope& entry) {
  for (const Command& command : entry.commands) {
    if (command.machine != MachineId::kArchive) continue;
    const std::optional<ArchiveCommand> archived = DecodeArchiveCommand(command.bytes);
    if (!archived.has_value()) continue;
    if (const auto* segment = std::get_if<SegmentRecord>(&*archived)) {
      shard.archive.Record(*segment, index);
    } else if (shard.archive.archived_through() != LogIndex{}) {
      shard.line_sums.Record(std::get<std::vector<LineSum>>(*archived));
    }
  }
}

void ShardMachine::State::Apply(LogIndex index, const Envelope& entry, const Digest& value_digest) {
  Check(index == Next(shard.applied), "entries are applied in order, each once");
  size_t commands = Decode(entry);
  LogTime at = Timestamp(entry, commands);
  shard.level = entry.level;
  if (IsActive(Feature::kIndexRuns, entry.level)) shard.first_entries.Start(shard.applied);
  if (IsActive(Feature::kTenants, entry.level)) {
    shard.follow_ups.StoreIndexes();
    shard.outbox.IndexLedgers(shard.applied);
  }
  if (IsActive(Feature::kAccountLog, entry.level)) shard.follow_ups.holds().totals().KeepInAccounts();
  const size_t unwritten_before = shard.follow_ups.unwritten();
  if (IsActive(Feature::kStrictOrder, entry.level) && !shard.strict()) applier.BeginStrictOrder(at);
  applier.Apply(std::span(decoded).first(commands), index, at);
  applier.EndEntry(shard.clock, at);
  if (IsActive(Feature::kArchive, entry.level)) ApplyArchiveCommands(index, entry);
  shard.outbox.set_permanent(keeps_events_ && IsActive(Feature::kArchive, entry.level));
  shard.statements.EndEntry(index, shard.tree.size());
  for (const std::string& ledger : shard.outbox.ledgers_of_entry()) shard.changes.NoteEvent(ledger, index);
  if (shard.outbox.EndEntry(index)) shard.outbox.NoteTime(index, at, ClosedAt(shard, at, {}));
  shard.accounts.EndEntry();
  shard.recent.EndEntry(at);
  shard.books.CheckBalanced();
  shard.clock = at;
  shard.applied = index;
  shard.journal = Sha256(shard.journal.view(), value_digest.view());
  ring.Add(Digests());
  if (decoded.size() > kDecodedKeptMax) decoded.resize(kDecodedKeptMax);
  observer.OnApplied(shard.shard, index, at);
  // Two rows of a hold take about as much memory as a command.
  if (shard.follow_ups.stores_indexes())
    commands += (std::max(shard.follow_ups.unwritten(), unwritten_before) - unwritten_before) / 2;
  checkpoints.AfterEntry(static_cast<uint32_t>(commands));
}

ShardMachine::ShardMachine(ShardMachineOptions options, Engine& engine, ShardObserver& observer)
    : options_(std::move(options)), state_(std::make_unique<State>(options_, engine, observer)) {
  Check(options_.shard.value < options_.shards && options_.shards <= limits::kShardsMax,
        "a shard machine is of one of the cluster's shards");
}

ShardMachine::~ShardMachine() = default;

absl::Status ShardMachine::Recover() {
  absl::Status status = state_->checkpoints.Recover();
  if (!status.ok()) {
    // What was read before the damage must not look like a state.
    Mark("checkpoint.read_in_part");
    state_ = std::make_unique<State>(options_, state_->engine, state_->observer);
    return status;
  }
  state_->ring.Add(state_->Digests());
  ShardState& shard = state_->shard;
  if (shard.outbox.lacks_times()) shard.outbox.NoteTime(shard.applied, shard.clock, OutboxClosedUntil({}));
  shard.outbox.Owe(events_owed_after_);
  shard.changes.Start(shard.applied);
  return absl::OkStatus();
}

void ShardMachine::Release(absl::AnyInvocable<void()> done) {
  generation_ += generation_ % 2;
  state_->checkpoints.Release([after = after_ingest_, done = std::move(done)]() mutable {
    if (after->empty()) return done();
    after->push_back(std::move(done));
  });
}

void ShardMachine::IngestDerivedRows(EngineBatch batch, absl::AnyInvocable<void()> done) {
  Check(after_ingest_->empty() && generation() != 0,
        "derived rows are written one batch at a time, and not into a state that is replaced");
  after_ingest_->push_back(std::move(done));
  EngineBatch barrier;
  barrier.Need(batch.level());
  Engine& engine = state_->engine;
  engine.Write(std::move(barrier), Durability::kSync,
               [&engine, batch = std::move(batch), after = after_ingest_]() mutable {
                 engine.IngestBatch(std::move(batch), [after] {
                   for (absl::AnyInvocable<void()>& callback : std::exchange(*after, {})) callback();
                 });
               });
}

const FirstEntries& ShardMachine::first_entries() const { return state_->shard.first_entries; }
void ShardMachine::NoteOlderPrepare(const CommandView& prepare) {
  state_->shard.first_entries.NotePrepare(prepare);
}

void ShardMachine::NoteOlderEntry(const std::set<std::string_view>& ledgers) {
  state_->shard.first_entries.NoteOlder(ledgers);
}

JournalPosition ShardMachine::PositionBefore(std::string_view ledger) {
  return state_->shard.first_entries.Before(ledger, {applied(), clock()});
}

bool ShardMachine::IsLocalLedger(std::string_view ledger) const {
  return IsTogetherName(ledger) && IsShardOfLedger(options_.shard, ledger, options_.shards) &&
         (applied() == LogIndex{} || !state_->shard.first_entries.MayHavePrepareOf(ledger));
}

absl::Status ShardMachine::Reload(RowsCheck* seen) {
  generation_ += 1 + generation_ % 2;
  state_ = std::make_unique<State>(options_, state_->engine, state_->observer);
  if (seen != nullptr) state_->shard.ids.Know(static_cast<StateRowsCheck*>(seen)->TakeIds());
  return Recover();
}

LogIndex ShardMachine::applied() const { return state_->shard.applied; }

void ShardMachine::Apply(LogIndex index, const Envelope& entry, const Digest& value_digest) {
  state_->Apply(index, entry, value_digest);
}

void ShardMachine::Checkpoint(absl::AnyInvocable<void()> done) {
  state_->checkpoints.Request(std::move(done));
}

bool ShardMachine::ReadAhead(std::string_view value, absl::AnyInvocable<void()> done) {
  return state_->read_ahead.Begin(value, std::move(done));
}

void ShardMachine::PrefetchId(std::string_view ledger, std::string_view id) {
  state_->applier.PrefetchId(ledger, id);
}

bool ShardMachine::KnowsId(std::string_view ledger, std::string_view id) {
  return state_->applier.KnowsId(ledger, id);
}

bool ShardMachine::ContinueConversion() {
  if (!state_->checkpoints.converting()) return false;
  state_->checkpoints.BeginIfDue();
  return true;
}

bool ShardMachine::converted() const { return state_->checkpoints.converted(); }
LogIndex ShardMachine::checkpointed() const { return state_->checkpoints.durable(); }
LogIndex ShardMachine::lookups_checkpointed() const { return state_->checkpoints.lookups_durable(); }
const ArchiveCatalog& ShardMachine::archive() const { return state_->shard.archive; }
const LineSums& ShardMachine::line_sums() const { return state_->shard.line_sums; }
void ShardMachine::PruneHistory(LogIndex through, EngineBatch* batch) {
  state_->shard.archive.Prune(through, batch);
}
std::vector<LineRange> ShardMachine::TakeWantedLineSums() { return state_->shard.line_sums.TakeWanted(); }
absl::StatusOr<LineSum> ShardMachine::SumLines(const LineRange& range) {
  return paxledger::SumLines(state_->shard, range);
}

Digest ShardMachine::journal() const { return state_->shard.journal; }

absl::StatusOr<CheckpointMark> ShardMachine::CheckpointIn(EngineSnapshot& rows) const {
  return Checkpoints::In(options_.shard, rows);
}

std::unique_ptr<RowsCheck> ShardMachine::CheckRows() const {
  return std::make_unique<StateRowsCheck>(options_.shard, options_.cluster_id, options_.memory.get());
}

LogTime ShardMachine::clock() const { return state_->shard.clock; }

LogTime ShardMachine::strict_since() const { return state_->shard.strict_since; }

const FenceTable& ShardMachine::fences() const { return state_->shard.fences; }

FenceTable::Fences ShardMachine::FencesOn(const LedgerKey& account) const {
  return state_->shard.fences.On(Key(account));
}

absl::StatusOr<SpendingWindows> ShardMachine::WindowsOf(const LedgerKey& account, LogTime at) {
  const CachedAccount* found = state_->shard.accounts.Find(Key(account));
  Check(found != nullptr, "windows are asked of an account that exists");
  return ReadWindows(state_->shard, *found, at);
}

const Account* ShardMachine::FindAccount(std::string_view ledger, std::string_view id) {
  state_->shard.accounts.Shrink();
  const CachedAccount* found = state_->shard.accounts.Find(LedgerKeyIn(&state_->key, ledger, id));
  return found == nullptr ? nullptr : &found->account;
}

std::optional<AccountRow> ShardMachine::FindAccountRow(const LedgerKey& key) {
  state_->shard.accounts.Shrink();
  const CachedAccount* found = state_->shard.accounts.Find(Key(key));
  return found == nullptr ? std::nullopt : std::optional(AccountRow{key, found->account, found->chain});
}

const SettlementTable& ShardMachine::settlements() const { return state_->shard.settlements; }
const StatementTable& ShardMachine::statements() const { return state_->shard.statements; }

std::vector<InDoubt> ShardMachine::InDoubtOn(const LedgerKey& account) const {
  std::vector<InDoubt> in_doubt;
  const CachedAccount* found = WithReservations(state_->shard, Key(account));
  if (found == nullptr) return in_doubt;
  in_doubt.reserve(found->reservations.size());
  for (const OpenTry* t : found->reservations) {
    InDoubt& doubt = in_doubt.emplace_back(t->AsInDoubt());
    for (const ReservedLeg& leg : t->legs) {
      if (leg.account == found) doubt.legs.push_back(leg.leg);
    }
  }
  return in_doubt;
}

std::vector<InDoubt> ShardMachine::OpeningsOf(std::string_view ledger, std::string_view prefix) const {
  std::string key;
  AppendLedgerKey(&key, ledger, prefix);
  std::vector<InDoubt> doubts;
  for (const OpenTry* opener : state_->shard.tries.Openers(key)) doubts.push_back(opener->AsInDoubt());
  return doubts;
}

std::optional<Vote> ShardMachine::FindVote(const Try& of) { return state_->applier.FindVote(of); }

std::vector<TransactionRecord> ShardMachine::FindTransaction(const LedgerKey& key) {
  std::vector<TransactionRecord> records;
  std::vector<TransactionRecord> conflicts;
  std::string bytes = Key(key);
  const TryTable::OfId* tries = state_->shard.tries.Find(bytes);
  if (tries != nullptr) {
    for (const OpenTry* t : *tries) {
      std::vector<TransactionRecord>& into = t->kind == VoteKind::kConflict ? conflicts : records;
      int64_t deadline_us = t->kind == VoteKind::kResolved ? 0 : t->deadline_us;
      into.push_back({t->OfTry(), t->participants, t->body_at, std::nullopt, deadline_us});
    }
  }
  if (const IdEntry* entry = state_->shard.ids.Find(bytes)) {
    for (const IdRecord& record : entry->records) {
      // A later attempt of the same digest is in doubt: it is the newest.
      if (state_->shard.tries.Find(bytes, record.digest) != nullptr) continue;
      std::vector<TransactionRecord>& into =
          record.decision.kind == DecisionKind::kConflict ? conflicts : records;
      into.push_back({Try{key, record.digest, record.attempt}, {}, record.body_at, record.decision, 0});
    }
  }
  for (TransactionRecord& record : conflicts) record.conflict = true;
  records.insert(records.end(), std::make_move_iterator(conflicts.begin()),
                 std::make_move_iterator(conflicts.end()));
  return records;
}

std::optional<HoldOrigin> ShardMachine::FindHoldOrigin(const LedgerKey& key) const {
  return state_->shard.follow_ups.FindOrigin(Key(key));
}

std::vector<AccountRow> ShardMachine::ListAccounts(std::string_view ledger, std::string_view prefix,
                                                   std::string_view after, size_t limit) {
  return paxledger::ListAccounts(state_->shard.shard, state_->engine, state_->shard.accounts, ledger, prefix,
                                 after, limit);
}

AccountSnapshot ShardMachine::SnapshotAccounts(const AccountSnapshot::Range& range) const {
  return {state_->shard.shard, state_->engine, state_->shard.accounts, range};
}

const ClassTotals& ShardMachine::class_totals() const { return state_->shard.accounts.class_totals(); }
const RecentChanges& ShardMachine::recent_changes() const { return state_->shard.recent; }

ClassTotals::OfLedger& ShardMachine::TrackClassTotals(std::string_view ledger) {
  return state_->shard.accounts.class_totals().Track(ledger, rules().Of(ledger).rules.chart);
}

void ShardMachine::WatchChanges(std::string_view ledger, LogTime now) {
  state_->shard.recent.Watch(ledger, clock(), now);
}

std::vector<AccountRow> ShardMachine::ListAllAccounts(std::string_view after, size_t limit) {
  return paxledger::ListAllAccounts(state_->shard.shard, state_->engine, state_->shard.accounts, after,
                                    limit);
}

absl::StatusOr<std::string> ShardMachine::ReadEntryRow(LogIndex index) const {
  absl::StatusOr<std::optional<std::string>> row = state_->shard.statements.FindRow(index);
  if (!row.ok()) return row.status();
  return std::move(*row).value_or("");
}

std::optional<StatementScan> ShardMachine::ScanStatement(const LedgerKey& account, StatementRange range) {
  std::string key = Key(account);
  state_->shard.accounts.Shrink();
  const CachedAccount* found = state_->shard.accounts.Find(key);
  if (found == nullptr) return std::nullopt;
  return StatementScan(std::move(key), found->chain, state_->shard.applied, std::move(range), strict_since());
}

StatementScan ShardMachine::ScanListed(const AccountRow& listed, StatementRange range) const {
  return StatementScan(Key(listed.key), listed.chain, state_->shard.applied, std::move(range),
                       strict_since());
}

absl::StatusOr<StatementScan::Progress> ShardMachine::StepStatement(StatementScan& scan, size_t lines_max) {
  return scan.Step(state_->shard.statements, lines_max);
}

std::vector<InDoubt> ShardMachine::AllReserved() const {
  std::vector<InDoubt> reserved;
  for (const OpenTry& t : state_->shard.tries.all()) {
    if (!t.legs.empty()) reserved.push_back(t.AsInDoubt());
  }
  return reserved;
}

LogTime ShardMachine::ClosedUntil(const LedgerKey& account) const {
  LogTime until = state_->shard.clock;
  const CachedAccount* found = WithReservations(state_->shard, Key(account));
  if (found == nullptr || found->reservations.empty()) return until;
  // The oldest was prepared first, and is committed then or later.
  return std::min(until, LogTime{found->reservations.front()->at.value - 1});
}

const Outbox& ShardMachine::outbox() const { return state_->shard.outbox; }

LogTime ShardMachine::OutboxClosedUntil(std::string_view ledger) const {
  return ClosedAt(state_->shard, clock(), ledger);
}

bool ShardMachine::MayHaveNoticesOf(std::string_view ledger) const {
  for (const OpenTry& t : state_->shard.tries.all()) {
    if (!t.claims.empty() && LedgerOfKey(t.key) == ledger) return true;
  }
  return state_->shard.follow_ups.HasRowOf(ledger);
}

void ShardMachine::OweEventsAfter(LogTime after) {
  events_owed_after_ = after;
  state_->shard.outbox.Owe(after);
}

uint64_t ShardMachine::tree_size() const { return state_->shard.tree.size(); }

absl::StatusOr<Digest> ShardMachine::Subtree(uint32_t level, uint64_t number) {
  return state_->shard.tree.Subtree(level, number);
}

absl::StatusOr<uint64_t> ShardMachine::LeafOf(const LedgerLine& line) {
  absl::StatusOr<const EntryRow*> row = state_->shard.statements.Row(line.place.index);
  if (!row.ok()) return row.status();
  return (*row)->LeafOf(line.place.slot);
}

std::vector<InDoubt> ShardMachine::Overdue(int64_t now_us) const {
  return state_->shard.tries.DueBefore(now_us - limits::kRecoveryGraceUs, kOverdueMax);
}

ShardMachine::FollowUpNow ShardMachine::FindFollowUp(const LedgerKey& transfer) {
  FollowUpNow now{std::nullopt, DoubtsAbout(transfer)};
  if (const FollowUp* found = state_->shard.follow_ups.Find(Key(transfer))) now.follow_up = *found;
  return now;
}

void ShardMachine::AppendFollowUps(std::span<const LedgerKey> legs,
                                   std::vector<std::optional<FollowUp>>* rows) {
  constexpr size_t kLookedUpMax = 16;
  FollowUpTable& table = state_->shard.follow_ups;
  const bool scans = legs.size() > kLookedUpMax || (legs.size() > 1 && Fault("txn.few_legs_scanned"));
  absl::flat_hash_map<std::string, FollowUp> scanned;
  if (scans)
    scanned = table.AllLegs(Key({legs.front().ledger, std::string(TransactionPart(legs.front().id))}));
  for (const LedgerKey& leg : legs) {
    std::optional<FollowUp>& row = rows->emplace_back();
    if (scans && leg.id != TransactionPart(leg.id)) {
      if (const auto found = scanned.find(Key(leg)); found != scanned.end()) row = found->second;
    } else if (const FollowUp* found = table.Find(Key(leg))) {
      row = *found;
    }
  }
}

std::vector<InDoubt> ShardMachine::DoubtsAbout(const LedgerKey& transfer) const {
  std::vector<InDoubt> doubts;
  const std::string key = Key(transfer);
  const TryTable& tries = state_->shard.tries;
  if (const OpenTry* claimant = tries.Claimant(key)) doubts.push_back(claimant->AsInDoubt());
  const TryTable::OfId* own = tries.Find(key.substr(0, key.find('~')));
  if (own == nullptr) return doubts;
  for (const OpenTry* t : *own) doubts.push_back(t->AsInDoubt());
  return doubts;
}

std::vector<LineKey> ShardMachine::FindTransfers(const TransferIndex::Range& range) const {
  FollowUpTable& table = state_->shard.follow_ups;
  if (range.kind == LookupKind::kOpenPlans) {
    std::vector<LineKey> plans;
    for (const std::string& key : table.PlansOn(Key({range.ledger, range.value}), range.limit))
      plans.push_back(PlaceOfOpen(key, range.ledger));
    return plans;
  }
  if (!IsOfClaims(range.kind)) return state_->shard.lookups.Find(range, state_->shard.applied);
  if (range.kind == LookupKind::kOpenHoldsOfAccount) return OpenHoldsOfAccount(table.holds(), range);
  std::vector<LineKey> holds;
  table.ForEachHold(range.ledger + '\0', range.after.transaction,
                    [&](std::string_view key, const FollowUp& hold) {
                      // Skipping the holds that only credit an account here could take any time. From level 7, the caller drops duplicates.
                      const LedgerKey debit = SplitLedgerKey(hold.debit_account);
                      if (range.kind == LookupKind::kAllOpenHolds ||
                          ShardOfAccount(debit.ledger, debit.id, options_.shards) == options_.shard)
                        holds.push_back(PlaceOfOpen(key, range.ledger));
                      return holds.size() < range.limit;
                    });
  if (range.kind == LookupKind::kOpenHolds) return holds;
  for (LedgerKey& hold :
       table.holds().Foreign(range.ledger, {range.after.ledger, range.after.transaction}, range.limit))
    holds.push_back({LogTime{}, std::move(hold.id), 0, {}, std::move(hold.ledger)});
  std::ranges::sort(holds);
  if (holds.size() > range.limit) holds.resize(range.limit);
  return holds;
}

LogIndex ShardMachine::lookups_missing_until() const { return state_->shard.lookups_missing_until; }

size_t ShardMachine::AddMissingLookups(const std::vector<MissingLookups>& of_entry) {
  ShardState& shard = state_->shard;
  Check(shard.lookups_missing_until != LogIndex{}, "lookups are added where they are missing");
  for (const MissingLookups& one : of_entry) {
    shard.lookups.Add(one.transaction, one.lookups, one.committed_at, shard.lookups_missing_until,
                      OrderingVote(shard.strict_since, one.committed_at, one.vote));
  }
  --shard.lookups_missing_until.value;
  return shard.lookups.unwritten();
}

size_t ShardMachine::AddMissingCaptures(const CommandView& command, LogIndex index) {
  ShardState& shard = state_->shard;
  const auto capture = std::ranges::find(command.body.transfers, TransferKind::kPost, &TransferView::kind);
  if (capture == command.body.transfers.end()) return 0;
  const std::string key = Key({std::string(command.ledger), std::string(command.id)});
  const IdEntry* entry = shard.ids.Find(key);
  const IdRecord* record = entry == nullptr ? nullptr : entry->Find(command.digest);
  if (record != nullptr && record->body_at == index && record->decision.kind == DecisionKind::kCommitted)
    shard.lookups.Add(key, {{LookupKind::kCaptures, std::string(TransactionPart(capture->of))}},
                      record->decision.committed_at, index);
  return shard.lookups.unwritten();
}

std::vector<InDoubt> ShardMachine::DoubtsOf(const TransferIndex::Range& range) const {
  std::vector<InDoubt> doubts;
  for (const OpenTry& t : state_->shard.tries.all()) {
    const bool found = IsOfClaims(range.kind)
                           ? !t.claims.empty()
                           : std::any_of(t.lookups.begin(), t.lookups.end(), [&](const Lookup& lookup) {
                               return lookup.kind == range.kind && lookup.value == range.value;
                             });
    if (found) doubts.push_back(t.AsInDoubt());
  }
  return doubts;
}

const HoldIndex& ShardMachine::holds() const { return state_->shard.follow_ups.holds(); }
const DueQueue& ShardMachine::plans() const { return state_->shard.follow_ups.plans(); }
const ChangeLog& ShardMachine::changes() const { return state_->shard.changes; }
size_t ShardMachine::open_holds() const { return state_->shard.follow_ups.open_holds(); }

std::vector<std::pair<LedgerKey, FollowUp>> ShardMachine::FollowUpsOf(const std::vector<std::string>& keys) {
  std::vector<std::pair<LedgerKey, FollowUp>> rows;
  for (const std::string& key : keys) {
    if (const FollowUp* row = state_->shard.follow_ups.Find(key))
      rows.emplace_back(SplitLedgerKey(key), *row);
  }
  return rows;
}

std::vector<std::pair<LedgerKey, FollowUp>> ShardMachine::HoldsOn(const LedgerKey& account,
                                                                  const LedgerKey& after, size_t limit) {
  return FollowUpsOf(holds().On(Key(account), Key(after), limit));
}

std::vector<InDoubt> ShardMachine::DoubtsAtHome(std::string_view ledger) const {
  std::vector<InDoubt> doubts;
  for (const OpenTry& t : state_->shard.tries.all()) {
    const LedgerKey key = SplitLedgerKey(t.key);
    const auto in_ledger = [ledger](const ReservedLeg& leg) {
      return LedgerOfKey(leg.account->key) == ledger;
    };
    if (ledger.empty() ||
        (key.ledger == ledger ? ShardOfTransaction(key.ledger, key.id, options_.shards) == options_.shard
                              : std::ranges::any_of(t.legs, in_ledger)))
      doubts.push_back(t.AsInDoubt());
  }
  return doubts;
}

const RulesTable& ShardMachine::rules() const { return state_->shard.rules; }

std::optional<Vote> ShardMachine::TryOut(std::string_view command, LogTime now) {
  CommandView view;
  if (!view.Decode(command)) return std::nullopt;
  state_->shard.accounts.Shrink();
  if (view.kind == CommandKind::kChangeAccount) return state_->applier.TryOutChange(view);
  return view.kind == CommandKind::kPrepare ? state_->applier.TryOut(view, now) : std::nullopt;
}

size_t ShardMachine::in_doubt() const { return state_->shard.tries.all().size(); }
std::vector<AssetTotals> ShardMachine::TotalsByAsset() const { return state_->shard.books.TotalsByAsset(); }
std::vector<ClearingTotals> ShardMachine::Clearing() const { return state_->shard.books.Clearing(); }
DigestsAtIndex ShardMachine::digests() const { return state_->Digests(); }
std::optional<DigestsAtIndex> ShardMachine::DigestsAt(LogIndex index) const { return state_->ring.At(index); }

}  // namespace paxledger
