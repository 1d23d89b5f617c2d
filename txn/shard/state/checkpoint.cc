#include "txn/shard/state/checkpoint.h"

#include <algorithm>
#include <iterator>
#include <optional>
#include <string>
#include <utility>

#include "base/bytes.h"
#include "base/check.h"
#include "base/digest.h"
#include "base/mark.h"
#include "base/planted.h"
#include "replication/store/packed_rows.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {
namespace {
constexpr uint8_t kVersion = 2;
constexpr uint8_t kVersionWithLayout = 3;
constexpr uint8_t kVersionWithAccountLog = 4;
constexpr size_t kChecksumBytes = 8;

absl::Status DamagedHead() { return absl::DataLossError("the head row of a shard is damaged"); }

/// The head of another shard is damage too.
uint64_t HeadChecksum(ShardId shard, std::string_view head) {
  std::string covered = StateRowKey(shard, StateRow::kHead, {});
  covered.append(head);
  return Checksum64(covered);
}

/// Without its checksum; kDataLoss where that does not match.
absl::StatusOr<std::string_view> CheckedHead(ShardId shard, std::string_view row) {
  if (row.size() < kChecksumBytes) return DamagedHead();
  std::string_view head = row.substr(0, row.size() - kChecksumBytes);
  if (ByteReader(row.substr(head.size())).U64() != HeadChecksum(shard, head)) return DamagedHead();
  return head;
}

CheckpointHead ReadFirst(ByteReader& in) {
  const uint8_t version = in.U8();
  if (version < kVersion || version > kVersionWithAccountLog) in.Fail();
  CheckpointHead head;
  if (version >= kVersionWithLayout) head.layout = HistoryLayout::Read(in);
  if (version == kVersionWithAccountLog) head.account_blocks = {in.Varint(), in.Varint()};
  if (head.account_blocks.first > head.account_blocks.end) in.Fail();
  head.applied = LogIndex{in.Varint()};
  head.clock = LogTime{in.I64()};
  head.journal = Digest::FromRaw(in.Raw(32));
  head.state = Digest::FromRaw(in.Raw(32));
  return head;
}
}  // namespace

Checkpoints::Checkpoints(ShardState& state, Engine& engine, uint32_t commands_between, StateMemory* memory)
    : state_(state),
      engine_(engine),
      commands_between_(commands_between),
      memory_(memory),
      self_(std::make_shared<Checkpoints*>(this)) {
  state_.accounts.log().set_checkpoint_commands(commands_between);
}

Checkpoints::~Checkpoints() { SetCommands(0); }

void Checkpoints::SetCommands(uint32_t commands) {
  if (memory_ != nullptr) memory_->unsaved_commands += uint64_t{commands} - commands_;
  commands_ = commands;
}

std::string Checkpoints::EncodeState() const {
  std::string value;
  ByteWriter out(&value);
  out.Varint(state_.applied.value);
  out.I64(state_.clock.value);
  out.Raw(state_.journal.view());
  out.Raw(state_.digest.value().view());
  out.Varint(state_.tries.next_sequence());
  state_.books.Write(out);
  if (state_.strict() || !state_.fences.empty()) {
    out.I64(state_.strict_since.value);
    out.Varint(state_.lookups_missing_until.value);
    state_.fences.Write(out);
  }
  return value;
}

void Checkpoints::AddHead() {
  std::string value;
  ByteWriter out(&value);
  const AccountBlocks blocks = state_.accounts.log().blocks();
  const uint8_t without_log = history_ == nullptr ? kVersion : kVersionWithLayout;
  out.U8(blocks.end == 0 ? without_log : kVersionWithAccountLog);
  if (history_ != nullptr) history_->layout().Write(out);
  if (blocks.end != 0) {
    batch_.Need(LevelOf(Feature::kAccountLog));
    out.Varint(blocks.first);
    out.Varint(blocks.end);
  }
  out.Raw(frozen_state_);
  out.U64(HeadChecksum(state_.shard, value));
  batch_.Add(
      EngineBatch::Put{Table::kState, StateRowKey(state_.shard, StateRow::kHead, {}), std::move(value)});
}

absl::StatusOr<CheckpointHead> Checkpoints::DecodeHead(std::string_view row, uint64_t* next_sequence) {
  absl::StatusOr<std::string_view> checked = CheckedHead(state_.shard, row);
  if (!checked.ok()) return checked.status();
  ByteReader in(*checked);
  CheckpointHead head = ReadFirst(in);
  state_.applied = head.applied;
  state_.clock = head.clock;
  state_.journal = head.journal;
  state_.digest.set_value(head.state);
  *next_sequence = in.Varint();
  state_.books.Read(in);
  if (in.remaining() > 0) {
    state_.strict_since = LogTime{in.I64()};
    state_.lookups_missing_until = LogIndex{in.Varint()};
    state_.fences.Read(in);
  }
  if (!in.AtEnd()) return DamagedHead();
  return head;
}

absl::StatusOr<CheckpointHead> Checkpoints::ReadHead(ShardId shard, std::string_view row) {
  absl::StatusOr<std::string_view> checked = CheckedHead(shard, row);
  if (!checked.ok()) return checked.status();
  ByteReader in(*checked);
  CheckpointHead head = ReadFirst(in);
  if (!in.ok()) return DamagedHead();
  return head;
}

absl::Status Checkpoints::Recover() {
  absl::StatusOr<std::optional<std::string>> head =
      engine_.Get(Table::kState, StateRowKey(state_.shard, StateRow::kHead, {}));
  if (!head.ok()) return head.status();
  if (!head->has_value()) return absl::OkStatus();
  uint64_t next_sequence = 0;
  const absl::StatusOr<CheckpointHead> decoded = DecodeHead(**head, &next_sequence);
  if (!decoded.ok()) return decoded.status();
  written_ = true;
  durable_ = state_.applied;
  if (state_.lookups_missing_until == LogIndex{}) lookups_durable_ = durable_;
  const std::optional<HistoryLayout>& layout = decoded->layout;
  absl::Status ids = layout.has_value() ? state_.ids.Recover(*layout) : state_.ids.Recover(state_.applied);
  if (!ids.ok()) return ids;
  if (layout.has_value())
    history_ =
        std::make_unique<HistoryWriter>(state_, engine_, memory_, commands_between_, layout->conversion);
  if (absl::Status status = state_.archive.Recover(engine_); !status.ok()) return status;
  if (state_.archive.archived_through() != LogIndex{}) {
    if (absl::Status status = state_.line_sums.Recover(engine_); !status.ok()) return status;
  }
  if (absl::Status status = state_.outbox.Recover(); !status.ok()) return status;
  if (absl::Status status = state_.tree.Recover(); !status.ok()) return status;
  if (absl::Status status = state_.accounts.Recover(decoded->account_blocks); !status.ok()) return status;
  if (absl::Status status = state_.rules.Recover(engine_); !status.ok()) return status;
  if (absl::Status status = state_.first_entries.Recover(engine_); !status.ok()) return status;
  if (absl::Status status = state_.follow_ups.Recover(); !status.ok()) return status;
  if (state_.strict()) state_.follow_ups.KeepPlansByAccount();
  return state_.tries.Recover(engine_, state_.accounts, next_sequence);
}

absl::StatusOr<CheckpointMark> Checkpoints::In(ShardId shard, EngineSnapshot& rows) {
  absl::StatusOr<std::optional<std::string>> head =
      rows.Get(Table::kState, StateRowKey(shard, StateRow::kHead, {}));
  if (!head.ok()) return head.status();
  if (!head->has_value()) return CheckpointMark{};
  absl::StatusOr<CheckpointHead> read = ReadHead(shard, **head);
  if (!read.ok()) return read.status();
  return CheckpointMark{read->applied, read->journal};
}

void Checkpoints::AfterEntry(uint32_t commands) {
  // An empty entry counts too: what matters is how much would have to be replayed.
  SetCommands(commands_ + std::max(commands, 1u));
  ++entries_;
  if (IsActive(Feature::kHistory, state_.level)) history_allowed_ = true;
  if (IsActive(Feature::kAccountLog, state_.level)) state_.accounts.log().Allow();
  if (running_) {
    MakeRows();
    // Faster than entries change rows, or each checkpoint would be larger than the one before.
    constexpr size_t kRowsPerCommand = 8;
    state_.accounts.AddRows(size_t{2} * commands);
    state_.follow_ups.AddRows(kRowsPerCommand * commands, &batch_);
    state_.settlements.AddRows(kRowsPerCommand * commands, &batch_);
  }
  BeginIfDue();
}

void Checkpoints::BeginIfDue() {
  if (!running_ && IsDue()) Begin();
}

// Memory and replay time are limits of the node. Waiting saves work only if the same accounts change again and again.
bool Checkpoints::MayWait() const {
  constexpr uint32_t kSharesMax = 4;
  return memory_ != nullptr && history_ != nullptr &&
         state_.accounts.changed() < size_t{2} * commands_between_ &&
         memory_->unsaved_commands < uint64_t{commands_between_} * std::min(state_.shards, kSharesMax);
}

bool Checkpoints::IsDue() const {
  constexpr uint32_t kEntriesBetween = 16'384;  // each is a read of the disk at the next start
  const bool converts = history_ == nullptr ? history_allowed_ && written_ : history_->wants_checkpoint();
  return !over_ && (converts || state_.accounts.log().ExceedsMemory(state_.shards) ||
                    (commands_ >= commands_between_ && !MayWait()) || entries_ >= kEntriesBetween);
}

void Checkpoints::Request(absl::AnyInvocable<void()> done) {
  // Another state may be written in the place of this one by now.
  if (over_) return Confirm(std::move(done));
  if (running_) {
    waiting_next_.push_back(std::move(done));
    return;
  }
  waiting_.push_back(std::move(done));
  Begin();
}

void Checkpoints::Release(absl::AnyInvocable<void()> done) {
  over_ = true;
  state_.ids.Release();
  if (running_) {
    released_ = std::move(done);
  } else {
    Confirm(std::move(done));
  }
}

// After everything that was handed to the engine before.
void Checkpoints::Confirm(absl::AnyInvocable<void()> done) {
  engine_.Write(EngineBatch(), Durability::kLazy, std::move(done));
}

void Checkpoints::Begin() {
  Check(!running_, "one checkpoint at a time");
  running_ = true;
  SetCommands(0);
  entries_ = 0;
  base_ = state_.applied;
  has_all_lookups_ = state_.lookups_missing_until == LogIndex{};
  batch_ = EngineBatch();
  state_.accounts.BeginRows(&batch_);
  state_.tries.AppendRows(&batch_);
  state_.follow_ups.BeginRows(&batch_);
  state_.settlements.BeginRows(&batch_);
  state_.rules.AppendRows(&batch_);
  state_.first_entries.AppendRows(&batch_);
  state_.archive.AppendRows(&batch_);
  state_.line_sums.AppendRows(&batch_);
  state_.outbox.AppendRows(&batch_);
  state_.tree.AppendRows(&batch_);
  frozen_state_ = EncodeState();
  if (history_ == nullptr && history_allowed_) {
    // Only a reader of the journal can compute this seed, and so choose ids with equal fingerprints.
    const LogIndex old_base = state_.ids.CreateStore(Checksum64(state_.journal.view()));
    history_ = std::make_unique<HistoryWriter>(state_, engine_, memory_, commands_between_,
                                               Conversion::After(state_.shard, old_base));
  }
  if (history_ == nullptr) return IngestRows();
  // Only a written range deletion frees the converted files at once.
  may_ingest_ = !converting();
  history_->Begin(&batch_, [this] { OnIngested(); });
}

void Checkpoints::IngestRows() {
  auto ids = state_.ids.Freeze();
  auto lookups = state_.lookups.Freeze();
  std::vector<EngineRow> statements;
  state_.statements.Freeze(&statements);
  std::vector<EngineRow> tiles;
  state_.tree.Freeze(&tiles);
  if (ids == nullptr && statements.empty() && lookups == nullptr && tiles.empty()) return OnIngested();
  // In the order of their kinds, so of their keys.
  auto make = [ids = std::move(ids), statements = std::move(statements), lookups = std::move(lookups),
               tiles = std::move(tiles)]() -> absl::StatusOr<PackedPieces> {
    PackedPieces pieces;
    if (ids != nullptr) ids(&pieces.emplace_back());
    pieces.push_back(PackRows(statements));
    if (lookups != nullptr) lookups(&pieces.emplace_back());
    pieces.push_back(PackRows(tiles));
    return pieces;
  };
  if (Bug("txn.checkpoint_before_rows")) OnIngested();
  engine_.IngestPacked(Table::kTables, std::move(make),
                       [self = std::weak_ptr<Checkpoints*>(self_)](const absl::Status&) {
                         std::shared_ptr<Checkpoints*> alive = self.lock();
                         if (alive != nullptr && !Bug("txn.checkpoint_before_rows")) (*alive)->OnIngested();
                       });
}

bool Checkpoints::MakeRows() {
  constexpr size_t kRowsPerTurn = 1000;  // half a millisecond, about
  const size_t rows = Fault("txn.rows_made_slowly") ? 1 : kRowsPerTurn;
  return state_.accounts.AddRows(rows) && state_.follow_ups.AddRows(rows, &batch_) &&
         state_.settlements.AddRows(rows, &batch_);
}

absl::AnyInvocable<void()> Checkpoints::Then(void (Checkpoints::*step)()) {
  return [self = std::weak_ptr<Checkpoints*>(self_), step] {
    if (std::shared_ptr<Checkpoints*> alive = self.lock()) ((*alive)->*step)();
  };
}

void Checkpoints::OnIngested() {
  // Behind all that the strand has to do meanwhile.
  if (!MakeRows()) return Confirm(Then(&Checkpoints::OnIngested));
  state_.accounts.log().Ingest(Then(&Checkpoints::OnAccountsLogged));
}

void Checkpoints::OnAccountsLogged() {
  AddHead();
  WriteBatch();
}

void Checkpoints::WriteBatch() {
  constexpr uint32_t kCommandsPerRow = 16;
  if (!may_ingest_ || batch_.changes().size() < commands_between_ / kCommandsPerRow)
    return engine_.Write(std::exchange(batch_, EngineBatch()), Durability::kSync,
                         Then(&Checkpoints::OnWritten));
  // So many rows would hold up the journal's writes. The entries that they result from must be durable before them.
  EngineBatch barrier;
  barrier.Need(batch_.level());
  engine_.Write(std::move(barrier), Durability::kSync, Then(&Checkpoints::IngestBatch));
}

void Checkpoints::IngestBatch() {
  engine_.IngestBatch(std::exchange(batch_, EngineBatch()), Then(&Checkpoints::OnWritten));
}

void Checkpoints::OnWritten() {
  state_.ids.RowsWritten(base_);
  state_.statements.RowsWritten();
  state_.lookups.RowsWritten();
  state_.tree.RowsWritten();
  state_.outbox.RowsWritten();
  state_.accounts.RowsWritten();
  state_.follow_ups.RowsWritten();
  state_.settlements.RowsWritten();
  if (history_ != nullptr) history_->End();
  written_ = true;
  durable_ = base_;
  if (has_all_lookups_) lookups_durable_ = base_;
  running_ = false;
  std::vector<absl::AnyInvocable<void()>> done = std::exchange(waiting_, std::exchange(waiting_next_, {}));
  if (released_ != nullptr) {
    // No other follows: whoever waits for one must not do so for ever.
    std::move(waiting_.begin(), waiting_.end(), std::back_inserter(done));
    waiting_.clear();
    Confirm(std::exchange(released_, nullptr));
  } else if (!waiting_.empty() || IsDue()) {
    Begin();
  }
  for (absl::AnyInvocable<void()>& callback : done) callback();
}

}  // namespace paxledger
