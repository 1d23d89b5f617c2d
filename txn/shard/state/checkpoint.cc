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

std::string Packed(const std::vector<EngineRow>& rows) {
  constexpr size_t kLengthsBytes = 8;
  size_t bytes = 0;
  for (const EngineRow& row : rows) bytes += row.key.size() + row.value.size() + kLengthsBytes;
  std::string packed;
  packed.reserve(bytes);
  for (const EngineRow& row : rows) AppendPackedRow(&packed, row.key, row.value);
  return packed;
}

CheckpointHead ReadFirst(ByteReader& in) {
  if (in.U8() != kVersion) in.Fail();
  CheckpointHead head;
  head.applied = LogIndex{in.Varint()};
  head.clock = LogTime{in.I64()};
  head.journal = Digest::FromRaw(in.Raw(32));
  head.state = Digest::FromRaw(in.Raw(32));
  return head;
}
}  // namespace

Checkpoints::Checkpoints(ShardState& state, Engine& engine, uint32_t commands_between)
    : state_(state),
      engine_(engine),
      commands_between_(commands_between),
      self_(std::make_shared<Checkpoints*>(this)) {}

std::string Checkpoints::EncodeHead() const {
  std::string value;
  ByteWriter out(&value);
  out.U8(kVersion);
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
  uint64_t checksum = HeadChecksum(state_.shard, value);
  out.U64(checksum);
  return value;
}

absl::Status Checkpoints::DecodeHead(std::string_view row, uint64_t* next_sequence) {
  absl::StatusOr<std::string_view> checked = CheckedHead(state_.shard, row);
  if (!checked.ok()) return checked.status();
  ByteReader in(*checked);
  const CheckpointHead head = ReadFirst(in);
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
  return in.AtEnd() ? absl::OkStatus() : DamagedHead();
}

absl::StatusOr<CheckpointHead> Checkpoints::ReadHead(ShardId shard, std::string_view row) {
  absl::StatusOr<std::string_view> checked = CheckedHead(shard, row);
  if (!checked.ok()) return checked.status();
  ByteReader in(*checked);
  const CheckpointHead head = ReadFirst(in);
  if (!in.ok()) return DamagedHead();
  return head;
}

absl::Status Checkpoints::Recover() {
  absl::StatusOr<std::optional<std::string>> head =
      engine_.Get(Table::kState, StateRowKey(state_.shard, StateRow::kHead, {}));
  if (!head.ok()) return head.status();
  if (!head->has_value()) return absl::OkStatus();
  uint64_t next_sequence = 0;
  if (absl::Status status = DecodeHead(**head, &next_sequence); !status.ok()) return status;
  if (absl::Status status = state_.ids.Recover(state_.applied); !status.ok()) return status;
  if (absl::Status status = state_.outbox.Recover(); !status.ok()) return status;
  if (absl::Status status = state_.tree.Recover(); !status.ok()) return status;
  if (absl::Status status = state_.accounts.Recover(); !status.ok()) return status;
  if (absl::Status status = state_.rules.Recover(engine_); !status.ok()) return status;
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
  commands_ += std::max(commands, 1u);
  ++entries_;
  if (running_) MakeRows();
  if (!running_ && IsDue()) Begin();
}

bool Checkpoints::IsDue() const {
  constexpr uint32_t kEntriesBetween = 16'384;  // each is a read of the disk at the next start
  return !over_ && (commands_ >= commands_between_ || entries_ >= kEntriesBetween);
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
  commands_ = entries_ = 0;
  base_ = state_.applied;
  batch_ = EngineBatch();
  state_.accounts.BeginRows(&batch_);
  state_.tries.AppendRows(&batch_);
  state_.follow_ups.AppendRows(&batch_);
  state_.rules.AppendRows(&batch_);
  state_.outbox.AppendRows(&batch_);
  state_.tree.AppendRows(&batch_);
  batch_.Add(EngineBatch::Put{Table::kState, StateRowKey(state_.shard, StateRow::kHead, {}), EncodeHead()});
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
    pieces.push_back(Packed(statements));
    if (lookups != nullptr) lookups(&pieces.emplace_back());
    pieces.push_back(Packed(tiles));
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
  return state_.accounts.AddRows(Fault("txn.rows_made_slowly") ? 1 : kRowsPerTurn);
}

void Checkpoints::OnIngested() {
  if (!MakeRows()) {
    // Behind all that the strand has to do meanwhile.
    return engine_.Write(EngineBatch(), Durability::kLazy, [self = std::weak_ptr<Checkpoints*>(self_)] {
      if (std::shared_ptr<Checkpoints*> alive = self.lock()) (*alive)->OnIngested();
    });
  }
  engine_.Write(std::exchange(batch_, EngineBatch()), Durability::kSync,
                [self = std::weak_ptr<Checkpoints*>(self_)] {
                  if (std::shared_ptr<Checkpoints*> alive = self.lock()) (*alive)->OnWritten();
                });
}

void Checkpoints::OnWritten() {
  state_.ids.RowsWritten(base_);
  state_.statements.RowsWritten();
  state_.lookups.RowsWritten();
  state_.tree.RowsWritten();
  state_.outbox.RowsWritten();
  state_.accounts.RowsWritten();
  state_.follow_ups.RowsWritten();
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
