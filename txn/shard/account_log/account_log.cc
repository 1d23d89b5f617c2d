#include "txn/shard/account_log/account_log.h"

#include <algorithm>
#include <utility>

#include "base/bytes.h"
#include "base/check.h"
#include "base/mark.h"
#include "replication/store/packed_rows.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {
namespace {

constexpr size_t kBlockBytesMax = size_t{256} << 10;
// A start reads all blocks, so a node with much memory must not keep a longer log.
constexpr size_t kLoggedBytesMax = size_t{256} << 20;

size_t MemoryOfLogged(std::string_view key, std::string_view row) {
  constexpr size_t kBytesBesidesRow = 96;  // in the table of packed accounts
  return kBytesBesidesRow + key.size() + row.size();
}

}  // namespace

AccountLog::~AccountLog() {
  if (memory_ == nullptr) return;
  memory_->logged_account_bytes -= live_bytes_;
  memory_->unsaved_record_bytes -= unsaved_bytes_;
  if (open_block_.size() != 0) blocks_.pop_back();
  for (const Block& block : blocks_) memory_->accounts.GiveBack(block.hashes.size() * sizeof(size_t));
}

bool AccountLog::IsShortOfMemory() const {
  if (memory_ == nullptr) return live_ > 2 * checkpoint_commands_;
  return memory_->logged_account_bytes > kLoggedBytesMax ||
         memory_->logged_account_bytes + memory_->open_hold_bytes > memory_->accounts.limit() / 4 * 3;
}

// Each eviction appends a record, and one command can change a thousand accounts, so the number of commands does not bound the records.
bool AccountLog::ExceedsMemory(uint32_t shards) const {
  if (memory_ == nullptr) return false;
  const size_t limit = memory_->accounts.limit();
  if (live_ != 0 && memory_->logged_account_bytes > limit) return true;
  return memory_->unsaved_record_bytes > limit / 8 &&
         unsaved_bytes_ >= std::max(kBlockBytesMax, memory_->unsaved_record_bytes / shards);
}

void AccountLog::MakeLive(Block& block, LogPlace place, size_t hash) {
  block.hashes[place.position()] = hash;
  ++block.live;
  ++live_;
  live_bytes_ += place.bytes();
  if (memory_ != nullptr) memory_->logged_account_bytes += place.bytes();
}

absl::Status AccountLog::Recover(AccountBlocks blocks,
                                 absl::FunctionRef<void(std::span<const HashedKey>)> prefetch,
                                 absl::FunctionRef<bool(const HashedKey&, std::string_view, LogPlace)> keep) {
  AccountBlockReader reader;
  std::vector<HashedKey> keys;
  first_ = retiring_block_ = blocks.first;
  for (oldest_ = end_ = blocks.end; oldest_ > first_;) {
    if (absl::Status read = reader.Read(engine_, shard_, --oldest_); !read.ok()) return read;
    Mark("accounts.log_recovered");
    Block& block = blocks_.emplace_front();
    block.hashes.resize(reader.records().size());
    records_ += block.hashes.size();
    if (memory_ != nullptr) memory_->accounts.Take(block.hashes.size() * sizeof(size_t));
    keys.clear();
    for (const AccountBlockReader::Record& record : reader.records()) keys.emplace_back(record.key);
    prefetch(keys);
    for (size_t position = block.hashes.size(); position-- > 0;) {
      const HashedKey& key = keys[position];
      const std::string_view row = reader.records()[position].row;
      const LogPlace place(oldest_, position, MemoryOfLogged(key.bytes, row));
      if (keep(key, row, place)) MakeLive(block, place, key.hash);
    }
  }
  return absl::OkStatus();
}

void AccountLog::Supersede(LogPlace place) {
  Block& block = blocks_[place.block() - oldest_];
  const size_t hash = std::exchange(block.hashes[place.position()], 0);
  Check(hash != 0, "an account knows only its live record");
  --block.live;
  --live_;
  live_bytes_ -= place.bytes();
  if (memory_ != nullptr) memory_->logged_account_bytes -= place.bytes();
}

// The longer a block stays, the fewer rows it needs. Blocks are retired in bursts, because even a few rows at random keys make the engine
// compact all accounts. A checkpoint retires no more accounts than one without a log would write.
void AccountLog::Begin(size_t changed_accounts) {
  CloseBlock();
  const bool is_busy = changed_accounts + appended_early_ >= std::max<size_t>(checkpoint_commands_ / 8, 3);
  appends_all_ = is_allowed_ && is_busy && !IsShortOfMemory();
  size_t live = live_ + changed_accounts;
  size_t rows = 0;
  if (2 * (records_ + changed_accounts) > 5 * live) is_shrinking_ = true;
  for (; first_ < next_block(); ++first_) {
    const Block& block = blocks_[first_ - oldest_];
    if (records_ + changed_accounts <= 2 * live) is_shrinking_ = false;
    if (block.live != 0 && (rows > 2 * checkpoint_commands_ || (appends_all_ && !is_shrinking_))) break;
    rows += block.live;
    live -= block.live;
    records_ -= block.hashes.size();
  }
}

LogPlace AccountLog::Append(const HashedKey& key, std::string_view row) {
  const size_t records_max = std::clamp<size_t>(checkpoint_commands_ / 16, 2, kAccountBlockRecordsMax);
  ByteWriter out(&open_block_);
  if (open_block_.size() == 0) {
    blocks_.emplace_back().hashes.reserve(records_max);
    out.U8(kAccountBlockVersion);
  }
  out.Write(ByteCursor::BytesMax(key.bytes) + ByteCursor::BytesMax(row), [&](ByteCursor& to) {
    to.Bytes(key.bytes);
    to.Bytes(row);
  });
  Block& block = blocks_.back();
  const LogPlace place(next_block() - 1, block.hashes.size(), MemoryOfLogged(key.bytes, row));
  block.hashes.emplace_back();
  MakeLive(block, place, key.hash);
  ++records_;
  ++appended_early_;
  if (block.hashes.size() == records_max || open_block_.size() >= kBlockBytesMax) CloseBlock();
  return place;
}

void AccountLog::CloseBlock() {
  if (open_block_.size() == 0) return;
  blocks_.back().hashes.shrink_to_fit();
  unsaved_bytes_ += open_block_.size();
  if (memory_ != nullptr) {
    memory_->accounts.Take(blocks_.back().hashes.size() * sizeof(size_t));
    memory_->unsaved_record_bytes += open_block_.size();
  }
  AppendPackedRow(&closed_blocks_.emplace_back(),
                  NumberedRowKey(shard_, TableRow::kAccountBlock, next_block() - 1), open_block_.view());
  open_block_.Clear();
}

std::optional<AccountLog::LiveRecord> AccountLog::NextRetired() {
  for (; retiring_block_ < first_; ++retiring_block_, retiring_position_ = 0) {
    const Block& block = blocks_[retiring_block_ - oldest_];
    for (; block.live != 0; ++retiring_position_) {
      if (const size_t hash = block.hashes[retiring_position_]; hash != 0)
        return LiveRecord{hash, retiring_block_, retiring_position_};
    }
  }
  return std::nullopt;
}

void AccountLog::EndRecords() {
  CloseBlock();
  end_ = next_block();
  frozen_blocks_ = std::exchange(closed_blocks_, {});
  if (memory_ != nullptr) memory_->unsaved_record_bytes -= unsaved_bytes_;
  appended_early_ = unsaved_bytes_ = 0;
}

void AccountLog::Ingest(absl::AnyInvocable<void()> done) {
  const uint64_t unneeded = oldest_ - deleted_;
  if (unneeded == 0 || (unneeded <= checkpoint_commands_ / 32 && !blocks_.empty()))
    return IngestBlocks(std::move(done));
  // In a file of its own. A file with the deletions of two shards would be compacted with all history between them.
  Mark("accounts.log_blocks_deleted");
  deleted_ = oldest_;
  const EngineBatch::DeleteRange range{Table::kHistory, NumberedRowKey(shard_, TableRow::kAccountBlock, 0),
                                       NumberedRowKey(shard_, TableRow::kAccountBlock, oldest_)};
  EngineBatch deletion;
  deletion.Add(range);
  engine_.IngestBatch(std::move(deletion),
                      [this, alive = std::weak_ptr(alive_), range, done = std::move(done)]() mutable {
                        if (alive.expired()) return;
                        engine_.Reclaim(range, [] {});
                        IngestBlocks(std::move(done));
                      });
}

void AccountLog::IngestBlocks(absl::AnyInvocable<void()> done) {
  if (frozen_blocks_.empty()) return done();
  engine_.IngestPacked(
      Table::kHistory,
      [pieces = std::exchange(frozen_blocks_, {})]() mutable -> absl::StatusOr<PackedPieces> {
        return std::move(pieces);
      },
      [done = std::move(done)](const absl::Status& status) mutable {
        Check(status.ok(), "blocks of accounts are well formed");
        done();
      });
}

void AccountLog::End() {
  for (; oldest_ < first_; ++oldest_) {
    Check(blocks_.front().live == 0, "every account of a retired block has its row or a newer record");
    if (memory_ != nullptr) memory_->accounts.GiveBack(blocks_.front().hashes.size() * sizeof(size_t));
    blocks_.pop_front();
  }
}

}  // namespace paxledger
