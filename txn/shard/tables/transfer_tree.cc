#include "txn/shard/tables/transfer_tree.h"

#include <optional>

#include "base/bytes.h"
#include "base/check.h"
#include "replication/store/packed_rows.h"
#include "txn/shard/placement.h"
#include "txn/shard/state/history_layout.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {
namespace {

constexpr uint8_t kVersion = 1;
constexpr uint8_t kLeafVersion = 1;

// Whoever has a proof knows a ledger by the clients' name.
[[gnu::always_inline]] inline void WriteLedgerKey(ByteCursor& out, std::string_view key) {
  const size_t zero = key.find('\0');
  out.Bytes(ClientsName(key.substr(0, zero)));
  out.Bytes(key.substr(zero + 1));
}

void WriteLeaf(ByteWriter& writer, const TransferLeaf& leaf) {
  constexpr size_t kFixedBytesMax =
      1 + 7 * ByteCursor::kVarintMax + sizeof(uint32_t) + sizeof(Amount) + sizeof(int64_t) + sizeof(Digest);
  const size_t text_bytes =
      leaf.transaction.size() + leaf.debit_account.size() + leaf.credit_account.size() + leaf.asset.size();
  // A key without a zero byte, which only a damaged row can have, is written twice.
  writer.Write(kFixedBytesMax + 2 * text_bytes, [&leaf](ByteCursor& out) {
    out.U8(kLeafVersion);
    WriteLedgerKey(out, leaf.transaction);
    out.Fixed(leaf.transfer);
    WriteLedgerKey(out, leaf.debit_account);
    WriteLedgerKey(out, leaf.credit_account);
    out.Bytes(leaf.asset);
    out.Fixed(leaf.amount);
    out.Fixed(leaf.committed_at.value);
    out.Fixed(leaf.body);
  });
}

}  // namespace

std::string EncodeLeaf(const TransferLeaf& leaf) {
  std::string bytes;
  ByteWriter out(&bytes);
  WriteLeaf(out, leaf);
  return bytes;
}

void TransferTree::Add(const TransferLeaf& leaf) {
  merkle::EnqueueLeaf(&leaves_, [&leaf](ByteWriter& out) { WriteLeaf(out, leaf); });
  if (leaves_.size() == Sha256Batch::kFull) HashLeaves();
}

void TransferTree::HashLeaves() {
  std::array<Digest, Sha256Batch::kFull> room;
  const std::span<Digest> hashes(room.data(), leaves_.size());
  leaves_.Finish(hashes);
  for (const Digest& hash : hashes) Append(hash);
}

void TransferTree::Append(const Digest& leaf_hash) {
  if (leaves_.size() > 0) HashLeaves();
  ++size_;
  Digest hash = leaf_hash;
  for (uint32_t level = 0;; ++level) {
    Check(level < kLevels, "a tree has room for every transfer of its shard");
    std::string& tile = open_[level];
    if (tile.empty()) tile.reserve(kTileBytes);
    tile.append(hash.view());
    if (tile.size() < kTileBytes) return;
    hash = merkle::FoldHashes(tile, &leaves_);
    const uint64_t number = (size_ >> (kTileBits * (level + 1))) - 1;
    active_.emplace(TileName{level, number}, std::exchange(tile, {}));
  }
}

absl::StatusOr<Digest> TransferTree::Subtree(uint32_t level, uint64_t number) {
  HashLeaves();
  Check((number + 1) << level <= size_, "a subtree is of leaves that are there");
  const uint32_t within = level % kTileBits;
  const uint64_t begin = number << within;
  absl::StatusOr<std::string_view> tile = Tile({level / kTileBits, begin >> kTileBits});
  if (!tile.ok()) return tile.status();
  return merkle::FoldHashes(tile->substr(begin * sizeof(Digest) % kTileBytes, sizeof(Digest) << within),
                            &leaves_);
}

std::string TransferTree::RowKey(ShardId shard, TileName name) {
  std::string key = TableRowKey(shard, TableRow::kTile);
  key.push_back(static_cast<char>(name.first));
  AppendBigEndian64(&key, name.second);
  return key;
}

absl::StatusOr<std::string_view> TransferTree::Tile(TileName name) {
  const auto [level, number] = name;
  if (number == size_ >> (kTileBits * (level + 1))) return std::string_view(open_[level]);
  for (const Tiles* tiles : {&active_, frozen_.get()}) {
    auto found = tiles->find(name);
    if (found != tiles->end()) return std::string_view(found->second);
  }
  if (!loaded_.empty() && loaded_name_ == name) return std::string_view(loaded_);
  const bool pruned = archive_ != nullptr && level == 0 && number < archive_->pruned_tiles();
  absl::StatusOr<std::optional<std::string>> row =
      pruned ? archive_->Find(Series::kLeafTiles, number) : ReadHistoryRow(engine_, RowKey(shard_, name));
  if (!row.ok()) return row.status();
  if (!row->has_value() || (*row)->size() != 1 + kTileBytes || (*row)->front() != kVersion)
    return absl::DataLossError("a tile of the tree of transfers is damaged or missing");
  loaded_ = (*row)->substr(1);
  loaded_name_ = name;
  return std::string_view(loaded_);
}

void TransferTree::AppendRows(EngineBatch* batch) {
  HashLeaves();
  if (size_ == written_size_) return;
  std::string value;
  ByteWriter out(&value);
  out.U8(kVersion);
  out.Varint(size_);
  for (const std::string& tile : open_) out.Raw(tile);
  batch->Add(EngineBatch::Put{Table::kState, StateRowKey(shard_, StateRow::kTree, {}), std::move(value)});
  written_size_ = size_;
}

void TransferTree::Freeze(std::vector<EngineRow>* rows) {
  HashLeaves();
  for (const auto& [name, tile] : active_) {
    if (name.first == 0) rows->push_back({RowKey(shard_, name), static_cast<char>(kVersion) + tile});
  }
  FreezeHistory(rows);
}

absl::AnyInvocable<std::string() const> TransferTree::FreezeHistory(std::vector<EngineRow>* upper) {
  HashLeaves();
  Check(frozen_->empty(), "one checkpoint at a time");
  frozen_->swap(active_);
  for (const auto& [name, tile] : *frozen_) {
    if (name.first > 0) upper->push_back({RowKey(shard_, name), static_cast<char>(kVersion) + tile});
  }
  return [shard = shard_, tiles = frozen_] {
    constexpr size_t kKeyAndLengthsBytes = 20;
    std::string packed;
    packed.reserve(tiles->size() * (kKeyAndLengthsBytes + kTileBytes));
    for (const auto& [name, tile] : *tiles) {
      if (name.first == 0) AppendPackedRow(&packed, RowKey(shard, name), static_cast<char>(kVersion) + tile);
    }
    return packed;
  };
}

absl::Status TransferTree::Recover() {
  absl::StatusOr<std::optional<std::string>> row =
      engine_.Get(Table::kState, StateRowKey(shard_, StateRow::kTree, {}));
  if (!row.ok()) return row.status();
  if (!row->has_value()) return absl::OkStatus();
  ByteReader in(**row);
  if (in.U8() != kVersion) in.Fail();
  size_ = written_size_ = in.Varint();
  if (size_ >> (kTileBits * kLevels) != 0) in.Fail();
  for (uint32_t level = 0; level < kLevels; ++level) {
    const uint64_t hashes = (size_ >> (kTileBits * level)) & ((1 << kTileBits) - 1);
    open_[level] = std::string(in.Raw(hashes * sizeof(Digest)));
  }
  return in.AtEnd() ? absl::OkStatus() : absl::DataLossError("the row of the tree of transfers is damaged");
}

}  // namespace paxledger
