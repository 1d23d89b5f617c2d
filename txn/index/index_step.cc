#include "txn/index/index_step.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>

#include "txn/index/word_index.h"
#include "txn/index/words.h"
#include "txn/shard/placement.h"
#include "txn/shard/state/state_rows.h"
#include "txn/shard/tables/line_key.h"

namespace paxledger {
namespace {

// In entries, lines, commands and sums. A batch that is much larger holds up the writes of payments behind it.
constexpr size_t kWorkPerStep = 4096;
constexpr size_t kWorkPerTurn = 64;
constexpr int64_t kFetchUs = 5'000'000;

bool HasFullBlock(const IndexHead& head, size_t collection) {
  return head.counts[collection] >= (head.sealed[collection] + 1) * kBlockDocuments;
}

// Deletes the head of an index, and some of its rows from `*from` on, which is then where to go on; empty at `end`. Row by row: RocksDB 7 shares
// the hint for inserts between rows and deleted ranges that begin with the same shard and kind, and damages its memtable.
Task<absl::Status> DeleteSome(NodeContext& node, std::string head, std::string end, std::string* from) {
  EngineBatch batch;
  batch.Add(EngineBatch::Delete{Table::kState, std::move(head)});
  {
    const std::unique_ptr<EngineCursor> rows = node.ports().engine->Scan(Table::kState, *from, end);
    for (size_t taken = 0; rows->valid() && taken < kWorkPerStep; ++taken, rows->Next())
      batch.Add(EngineBatch::Delete{Table::kState, std::string(rows->key())});
    if (!rows->status().ok()) co_return rows->status();
    *from = rows->valid() ? std::string(rows->key()) : std::string();
  }
  const Completion<bool> written(*node.ports().executor);
  node.ports().engine->Write(std::move(batch), Durability::kLazy, [written] { written.Set(true); });
  const bool done = co_await written;
  (void)done;
  co_return absl::OkStatus();
}

}  // namespace

bool IndexLane::HasWork(LogIndex target) const {
  if (head.at > target) return false;  // the state is replayed from a checkpoint
  for (size_t collection = 0; collection < kCollections; ++collection) {
    if (HasFullBlock(head, collection)) return true;
  }
  return anew || head.at < target || !head.undecided.empty();
}

IndexStep::IndexStep(NodeContext& node, ShardId shard, const std::vector<IndexLane*>& lanes)
    : node_(node),
      shard_(shard),
      generation_(node.machine(shard).generation()),
      kind_(lanes.front()->name.kind),
      at_(lanes.front()->head.at),
      clock_(lanes.front()->head.clock),
      lines_(node, shard) {
  for (IndexLane* lane : lanes) {
    const std::string prefix = lane->name.Prefix(shard);
    lanes_.emplace(lane->name.ledger, Lane{lane, prefix, DayRows(prefix)});
  }
}

IndexStep::Lane* IndexStep::LaneOf(std::string_view ledger) {
  const auto found = lanes_.find(ledger);
  return found == lanes_.end() ? nullptr : &found->second;
}

bool IndexStep::Tired(size_t work) {
  work_ += work;
  return work_ >= rested_at_ + kWorkPerTurn;
}

Task<absl::Status> IndexStep::Rest() {
  rested_at_ = work_;
  co_await LetOthersRun(*node_.ports().executor);
  const bool same =
      generation_ != 0 && node_.Hosts(shard_) && node_.machine(shard_).generation() == generation_;
  co_return same ? absl::OkStatus() : absl::UnavailableError("the shard moved to another node meanwhile");
}

Task<absl::Status> IndexStep::Run(LogIndex target) {
  absl::Status status = co_await Rest();
  bool clears = false;
  for (const auto& [ledger, lane] : lanes_) {
    for (std::string from = lane.prefix; lane.of->anew && status.ok() && !from.empty();) {
      status = co_await DeleteSome(node_, lane.of->name.HeadKey(shard_), PrefixEnd(lane.prefix), &from);
      if (status.ok()) status = co_await Rest();
    }
    clears = clears || lane.of->anew;
  }
  if (clears) target = at_;  // else what is added would be added to the old rows
  if (status.ok() && kind_ == IndexKind::kWords) status = co_await CatchUpWords();
  if (status.ok() && kind_ == IndexKind::kClasses) status = BeginClasses();
  for (const size_t before = work_; status.ok() && at_ < target && work_ < before + kWorkPerStep;) {
    at_ = Next(at_);
    Task<absl::Status> adding = kind_ == IndexKind::kWords ? AddWords(at_) : AddLines(at_);
    status = co_await std::move(adding);
    if (status.ok() && Tired(1)) status = co_await Rest();
  }
  if (status.ok()) status = co_await AddSums();
  if (status.ok() && kind_ == IndexKind::kClasses) status = co_await WriteClasses();
  if (status.ok()) status = co_await Write();
  co_return status;
}

Task<absl::Status> IndexStep::Write() {
  // In the turn in which the rows are known to be the shard's: whoever removes them does so behind this batch.
  absl::Status same = co_await Rest();
  if (!same.ok()) co_return same;
  for (const auto& [key, waiting] : waiting_) key.second->of->head.undecided.push_back(waiting.place);
  for (auto& [ledger, lane] : lanes_) {
    std::ranges::sort(lane.of->head.undecided, {}, [](const IndexHead::Undecided& place) {
      return std::pair(place.index, place.command);
    });
    lane.of->head.at = at_;
    lane.of->head.clock = clock_;
    lane.of->anew = false;
    batch_.Add(
        EngineBatch::Put{Table::kState, lane.of->name.HeadKey(shard_), EncodeIndexHead(lane.of->head)});
  }
  const Completion<bool> written(*node_.ports().executor);
  node_.ports().engine->Write(std::move(batch_), Durability::kLazy, [written] { written.Set(true); });
  const bool done = co_await written;
  (void)done;
  co_return absl::OkStatus();
}

// --- days -----------------------------------------------------------------------------------------------------------

Task<absl::Status> IndexStep::AddLines(LogIndex index) {
  const std::function<void(const PostedLine&)> add = [this](const PostedLine& line) { AddLine(line); };
  const absl::StatusOr<size_t> lines = co_await lines_.Read(index, add);
  work_ += lines.value_or(0);
  co_return lines.status();
}

void IndexStep::AddLine(const PostedLine& line) {
  Lane* lane = LaneOf(line.ledger);
  if (lane == nullptr) return;
  const Calendar& calendar = lane->of->rules.calendar;
  if (lane->classes.has_value()) return lane->classes->Add(lines_.ForClasses(calendar, line));
  const PostedTransaction& of = line.transaction;
  const VotePosition vote =
      OrderingVote(node_.machine(shard_).strict_since(), of.committed_at, {of.body_at, of.command});
  const LedgerLine kept{{of.committed_at, of.id, line.posting.transfer, vote, {}, line.posting.deferred},
                        line.posting.side,
                        line.posting.amount,
                        0,
                        0,
                        of.body_at,
                        of.command,
                        {}};
  lane->days.Add(line.account, lines_.DateOf(calendar, line), kept, &batch_);
}

absl::Status IndexStep::BeginClasses() {
  rows_ = node_.ports().engine->Snapshot();
  for (auto& [ledger, lane] : lanes_) {
    absl::StatusOr<ClassDayChanges> changes =
        ClassDayChanges::Begin(*rows_, lane.prefix, lane.of->rules.chart);
    if (!changes.ok()) return changes.status();
    lane.classes.emplace(*std::move(changes));
  }
  return absl::OkStatus();
}

Task<absl::Status> IndexStep::WriteClasses() {
  for (auto& [ledger, lane] : lanes_) {
    if (!lane.classes.has_value()) continue;
    absl::StatusOr<bool> settled = lane.classes->Settle(2 * kWorkPerTurn);
    while (settled.ok() && !*settled) {
      const absl::Status same = co_await Rest();
      settled = same.ok() ? lane.classes->Settle(2 * kWorkPerTurn) : same;
    }
    const absl::Status written = settled.ok() ? lane.classes->Write(&batch_) : settled.status();
    if (!written.ok()) co_return written;
  }
  co_return absl::OkStatus();
}

Task<absl::Status> IndexStep::AddSums() {
  for (auto& [ledger, lane] : lanes_) {
    for (;;) {
      const absl::StatusOr<bool> all = lane.days.AddSums(*node_.ports().engine, 2 * kWorkPerTurn, &batch_);
      if (!all.ok()) co_return all.status();
      if (*all) break;
      absl::Status same = co_await Rest();
      if (!same.ok()) co_return same;
    }
  }
  co_return absl::OkStatus();
}

// --- words ----------------------------------------------------------------------------------------------------------

Task<absl::Status> IndexStep::Read(LogIndex index, Entry* entry) {
  if (entry->index == index) co_return absl::OkStatus();
  absl::StatusOr<SharedBytes> value = node_.replica().ReadEntry(shard_, index);
  if (!value.ok()) {
    value = co_await node_.replica().FetchEntry(shard_, index, Deadline{node_.now_us() + kFetchUs});
    absl::Status same = co_await Rest();
    if (!same.ok()) co_return same;
  }
  absl::StatusOr<DecodedEntry> decoded = DecodedEntry::Own(std::move(value));
  if (!decoded.ok()) co_return decoded.status();
  *entry = {index, *std::move(decoded)};
  co_return absl::OkStatus();
}

Task<absl::Status> IndexStep::CatchUpWords() {
  absl::Status status;
  Entry entry;
  for (auto& [ledger, lane] : lanes_) {
    IndexHead& head = lane.of->head;
    for (size_t collection = 0; collection < kCollections; ++collection) {
      while (status.ok() && HasFullBlock(head, collection)) {
        status = SealBlock(*node_.ports().engine, lane.prefix, static_cast<Collection>(collection), &head,
                           &batch_);
        if (status.ok()) status = co_await Rest();
      }
    }
    const std::vector<IndexHead::Undecided> undecided = std::exchange(head.undecided, {});
    for (const IndexHead::Undecided& place : undecided) {
      if (status.ok() && Tired(1)) status = co_await Rest();
      if (status.ok()) status = co_await Read(place.index, &entry);
      if (!status.ok()) co_return status;
      const std::vector<Command>& commands = entry.decoded.envelope().commands;
      if (entry.decoded.Read(place.command, &command_))
        AddTransaction(lane, {place, entry.decoded.bytes(), commands[place.command].bytes});
    }
  }
  co_return status;
}

Task<absl::Status> IndexStep::AddWords(LogIndex index) {
  Entry entry;
  absl::Status status = co_await Read(index, &entry);
  if (!status.ok()) co_return status;
  const std::vector<Command>& commands = entry.decoded.envelope().commands;
  std::vector<uint32_t> wanted;
  int64_t not_before_us = 0;
  for (uint32_t i = 0; i < commands.size(); ++i) {
    if (!entry.decoded.Read(i, &command_)) continue;
    not_before_us = std::max(not_before_us, command_.not_before_us);
    if (command_.kind == CommandKind::kFinish || !LanesOfCommand().empty()) wanted.push_back(i);
  }
  clock_ = EntryTime(entry.decoded.envelope(), clock_, not_before_us);
  if (wanted.empty()) work_ += commands.size() / 16;
  std::set<std::pair<std::string_view, Digest>> taken;  // an entry may hold a command twice
  for (uint32_t i : wanted) {
    if (Tired(1)) status = co_await Rest();
    if (!status.ok() || !entry.decoded.Read(i, &command_)) break;
    if (command_.kind == CommandKind::kOpenAccount || command_.kind == CommandKind::kChangeAccount) {
      status = co_await AddAccount(LaneOf(command_.ledger), index, clock_);
      if (!status.ok()) break;
    }
    if (command_.kind > CommandKind::kPrepare) {
      if (command_.kind == CommandKind::kFinish) AddFinished();
      continue;
    }
    for (Lane* lane : LanesOfCommand()) {
      const std::pair<std::string_view, Digest> name(lane->of->name.ledger, command_.digest);
      if (!taken.contains(name) &&
          AddTransaction(*lane, {{index, i, clock_}, entry.decoded.bytes(), commands[i].bytes}))
        taken.insert(name);
    }
  }
  co_return status;
}

void IndexStep::AddFinished() {
  const DecisionKind kind = command_.decision.kind;
  if (kind != DecisionKind::kCommitted && kind != DecisionKind::kRefused) return;
  const Digest digest = command_.digest;
  for (auto at = waiting_.lower_bound({digest, nullptr});
       at != waiting_.end() && at->first.first == digest;) {
    const auto taken = waiting_.extract(at++);
    if (command_.Decode(taken.mapped().command))
      AddTransaction(*taken.key().second, taken.mapped(), Finish::kReached);
  }
}

std::vector<IndexStep::Lane*> IndexStep::LanesOfCommand() {
  std::vector<Lane*> lanes;
  const auto add = [&](std::string_view ledger) {
    Lane* lane = LaneOf(ledger);
    if (lane != nullptr && std::ranges::find(lanes, lane) == lanes.end()) lanes.push_back(lane);
  };
  if (command_.kind != CommandKind::kClose) add(command_.ledger);
  if (command_.kind > CommandKind::kPrepare ||
      !IsActive(Feature::kStrictOrder, lanes_.begin()->second.of->level))
    return lanes;
  for (const TransferView& transfer : command_.body.transfers) {
    if (!transfer.debit_ledger.empty()) add(transfer.debit_ledger);
    if (!transfer.credit_ledger.empty()) add(transfer.credit_ledger);
  }
  return lanes;
}

// So that each is indexed once: at the home of its id, and for another ledger at its first account there.
std::map<size_t, TransferView> IndexStep::TransfersFor(const Lane& lane) const {
  const std::string& ledger = lane.of->name.ledger;
  const bool own = ledger == command_.ledger;
  std::map<size_t, TransferView> found;
  if (own && ShardOfTransaction(ledger, command_.id, node_.shards()) != shard_) return found;
  for (size_t i = 0; i < command_.body.transfers.size(); ++i) {
    const TransferView& transfer = command_.body.transfers[i];
    if (!IsSought(transfer, lane.of->rules.search, lane.of->level)) continue;
    const bool debits = transfer.debit_ledger == ledger;
    if (own) {
      found.emplace(i, transfer);
    } else if ((debits || transfer.credit_ledger == ledger) &&
               ShardOfAccount(ledger, debits ? transfer.debit_account : transfer.credit_account,
                              node_.shards()) == shard_) {
      found.emplace(i, AsForeign(transfer, command_.ledger));
    }
  }
  return found;
}

// By the entry that holds the body of the attempt that was decided: so once.
bool IndexStep::AddTransaction(Lane& lane, const Waiting& from, Finish finish) {
  const IndexHead::Undecided& place = from.place;
  const std::map<size_t, TransferView> transfers = TransfersFor(lane);
  if (transfers.empty()) return false;
  const std::vector<TransactionRecord> records =
      node_.machine(shard_).FindTransaction({std::string(command_.ledger), std::string(command_.id)});
  const auto record =
      std::ranges::find(records, command_.digest, [](const TransactionRecord& one) { return one.of.digest; });
  if (record == records.end() || record->conflict || record->body_at != place.index) return false;
  // Each attempt of a derived transaction has its own transfers, and one entry may hold several attempts.
  if (command_.body.derived.any() && command_.attempt != record->of.attempt) return false;
  const std::optional<Decision>& decision = record->decision;
  const auto wait = [&] {
    waiting_.insert_or_assign({command_.digest, &lane}, from);
    return true;
  };
  if (!decision.has_value()) return wait();
  const LedgerRules& rules = lane.of->rules;
  const std::string& ledger = lane.of->name.ledger;
  const bool own = ledger == command_.ledger;
  const bool refused = decision->kind == DecisionKind::kRefused;
  if (refused ? !rules.search.refused || !own : decision->kind != DecisionKind::kCommitted) return false;
  if (finish == Finish::kNotReached && command_.kind == CommandKind::kPrepare &&
      IsActive(Feature::kStrictOrder, lane.of->level))
    return wait();
  const LogTime at = refused ? place.at : decision->committed_at;
  const std::string id = own ? std::string(command_.id) : ForeignDocumentId(command_.ledger, command_.id);
  for (const auto& [i, transfer] : transfers) {
    Collection collection =
        transfer.kind == TransferKind::kPlan ? Collection::kPlans : Collection::kTransfers;
    if (refused) collection = Collection::kRefused;
    AddDocument(lane.prefix, collection, {0, id, i, at},
                WordsOf(transfer, ledger, decision->amount, at, rules, lane.of->level), &lane.of->head,
                &batch_);
  }
  return true;
}

// One document for each version: whoever finds one holds it against the account as it is.
Task<absl::Status> IndexStep::AddAccount(Lane* of, LogIndex index, LogTime at) {
  Lane& lane = *of;
  const bool opens = command_.kind == CommandKind::kOpenAccount;
  const std::vector<std::string> words =
      WordsOf(opens ? command_.spec.metadata : command_.settings.metadata,
              (opens ? command_.spec.extras : command_.settings.extras)->personal.subject,
              lane.of->rules.search, lane.of->level);
  if (words.empty()) co_return absl::OkStatus();
  const std::string id(command_.id);
  if (opens) {
    const Account* account = node_.machine(shard_).FindAccount({std::string(command_.ledger), id});
    if (account == nullptr || account->opened_at != at) co_return absl::OkStatus();
  }
  // The entry's row lists the changes that took effect, and the openings that did not because a chart opens the account.
  if (!opens || lane.of->rules.chart_version != 0) {
    const absl::StatusOr<std::string> bytes =
        co_await node_.history().ReadEntryRow(shard_, index, Deadline{node_.now_us() + kFetchUs});
    if (!bytes.ok()) co_return bytes.status();
    const absl::StatusOr<EntryRow> row = bytes->empty() ? EntryRow() : DecodeEntryRow(index, *bytes);
    if (!row.ok() || (std::ranges::count(row->changes, command_.position) > 0) == opens)
      co_return row.status();
  }
  if (opens && !lane.accounts.insert(id).second) co_return absl::OkStatus();
  AddDocument(lane.prefix, Collection::kAccounts, {0, id, opens ? 1 : command_.version + 1, at}, words,
              &lane.of->head, &batch_);
  co_return absl::OkStatus();
}

}  // namespace paxledger
