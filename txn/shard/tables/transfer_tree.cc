#include "txn/shard/tables/transfer_tree.h"

#include <optional>

#include "base/bytes.h"
#include "base/check.h"
#include "txn/shard/placement.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {
namespace {

constexpr uint8_t kVersion = 1;
constexpr uint8_t kLeafVersion = 1;

// Whoever has a proof knows a ledger by the clients' name.
void WriteLedgerKey(ByteWriter& out, std::string_view key) {
  const size_t zero = key.find('\0');
  out.Bytes(ClientsName(key.substr(0, zero)));
  out.Bytes(key.substr(zero + 1));
}

Digest HashAt(std::string_view tile, uint64_t n) {
  return Digest::FromRaw(tile.substr(n * sizeof(Digest), sizeof(Digest)));
}

/// Over `count` neighbours, a power of two.
Digest Fold(std::string_view tile, uint64_t begin, uint64_t count) {
  if (count == 1) return HashAt(tile, begin);
  return merkle::NodeHash(Fold(tile, begin, count / 2), Fold(tile, begin + count / 2, count / 2));
}

void AppendLeaf(std::string* bytes, const TransferLeaf& leaf) {
  ByteWriter out(bytes);
  out.U8(kLeafVersion);
  WriteLedgerKey(out, leaf.transaction);
  out.U32(leaf.transfer);
  WriteLedgerKey(out, leaf.debit_account);
  WriteLedgerKey(out, leaf.credit_account);
  out.Bytes(leaf.asset);
  out.U128(leaf.amount);
  out.I64(leaf.committed_at.value);
  out.Raw(leaf.body.view());
}

}  // namespace

std::string EncodeLeaf(const TransferLeaf& leaf) {
  std::string bytes;
  AppendLeaf(&bytes, leaf);
  return bytes;
}

void TransferTree::Add(const TransferLeaf& leaf) {
  leaf_.clear();
  AppendLeaf(&leaf_, leaf);
  Append(merkle::LeafHash(leaf_));
}

void TransferTree::Append(const Digest& leaf_hash) {
  ++size_;
  Digest hash = leaf_hash;
  for (uint32_t level = 0;; ++level) {
    Check(level < kLevels, "a tree has room for every transfer of its shard");
    std::string& tile = open_[level];
    if (tile.empty()) tile.reserve(kTileBytes);
    tile.append(hash.view());
    if (tile.size() < kTileBytes) return;
    hash = Fold(tile, 0, 1 << kTileBits);
    const uint64_t number = (size_ >> (kTileBits * (level + 1))) - 1;
    active_.emplace(TileName{level, number}, std::exchange(tile, {}));
  }
}

absl::StatusOr<Digest> TransferTree::Subtree(uint32_t level, uint64_t number) {
  Check((number + 1) << level <= size_, "a subtree is of leaves that are there");
  const uint32_t within = level % kTileBits;
  const uint64_t begin = number << within;
  absl::StatusOr<std::string_view> tile = Tile({level / kTileBits, begin >> kTileBits});
  if (!tile.ok()) return tile.status();
  return Fold(*tile, begin & ((1 << kTileBits) - 1), uint64_t{1} << within);
}

std::string TransferTree::RowKey(TileName name) const {
  std::string key;
  AppendBigEndian32(&key, shard_.value);
  key.push_back(static_cast<char>(TableRow::kTile));
  key.push_back(static_cast<char>(name.first));
  AppendBigEndian64(&key, name.second);
  return key;
}

absl::StatusOr<std::string_view> TransferTree::Tile(TileName name) {
  const auto [level, number] = name;
  if (number == size_ >> (kTileBits * (level + 1))) return std::string_view(open_[level]);
  for (const Tiles* tiles : {&active_, &frozen_}) {
    auto found = tiles->find(name);
    if (found != tiles->end()) return std::string_view(found->second);
  }
  if (!loaded_.empty() && loaded_name_ == name) return std::string_view(loaded_);
  absl::StatusOr<std::optional<std::string>> row = engine_.Get(Table::kTables, RowKey(name));
  if (!row.ok()) return row.status();
  if (!row->has_value() || (*row)->size() != 1 + kTileBytes || (*row)->front() != kVersion)
    return absl::DataLossError("a tile of the tree of transfers is damaged or missing");
  loaded_ = (*row)->substr(1);
  loaded_name_ = name;
  return std::string_view(loaded_);
}

void TransferTree::AppendRows(EngineBatch* batch) {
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
  Check(frozen_.empty(), "one checkpoint at a time");
  frozen_.swap(active_);
  for (const auto& [name, tile] : frozen_)
    rows->push_back({RowKey(name), static_cast<char>(kVersion) + tile});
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
