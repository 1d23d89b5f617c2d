#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "base/digest.h"
#include "base/merkle.h"
#include "base/strong_id.h"
#include "ledger/account.h"
#include "replication/store/engine.h"
#include "txn/shard/archive/archive_catalog.h"

namespace paxledger {

/// A committed transfer as the tree has it, from the shard of the account that it debits. Views, to be written at once.
struct TransferLeaf {
  std::string_view transaction;     // ledger key
  uint32_t transfer = 0;            // its number in the transaction
  std::string_view debit_account;   // ledger key
  std::string_view credit_account;  // ledger key
  std::string_view asset;
  Amount amount = 0;  // that was posted
  LogTime committed_at;
  const Digest& body;  // digest of the transaction
};
/// Format:  docs/proofs.md
std::string EncodeLeaf(const TransferLeaf& leaf);

/// The Merkle tree of the transfers that debit accounts of a shard, in the order in which its log finished them. Its hashes lie in
/// tiles of 256: level 0 has those of the leaves, each level above it those of the full tiles of the one below. So a leaf costs two
/// hashes, a proof looks at a few tiles, and a full tile is written once. Derived from the journal, and in no digest.
/// Owns:    its rows in kHistory and kTables (full tiles) and kState (the others). Borrows the engine.
/// Threads: the node's strand.
/// Format:  docs/formats.md#transfer-tree
class TransferTree {
 public:
  /// Pruned tiles are read through `archive`, which may be null.
  TransferTree(ShardId shard, Engine& engine, const ArchiveCatalog* archive = nullptr)
      : shard_(shard), engine_(engine), archive_(archive) {}

  static std::string LeafTileKey(ShardId shard, uint64_t number) { return RowKey(shard, {0, number}); }

  void Add(const TransferLeaf& leaf);
  void Append(const Digest& leaf_hash);
  uint64_t size() const { return size_ + leaves_.size(); }
  /// See merkle::Subtrees: for its functions, up to the present size.
  /// Errors: kDataLoss  a row is damaged or missing
  absl::StatusOr<Digest> Subtree(uint32_t level, uint64_t number);

  /// Begins a checkpoint: adds the tiles that are not full.
  void AppendRows(EngineBatch* batch);
  /// Appends the full tiles since the last checkpoint, sorted by key. They stay in memory until `RowsWritten`.
  void Freeze(std::vector<EngineRow>* rows);
  /// The same, but only the tiles above the leaves are appended. The returned function packs the others, on any thread.
  absl::AnyInvocable<std::string() const> FreezeHistory(std::vector<EngineRow>* upper);
  void RowsWritten() { frozen_ = std::make_shared<Tiles>(); }
  [[nodiscard]] absl::Status Recover();

 private:
  using TileName = std::pair<uint32_t, uint64_t>;  // level, number
  using Tiles = std::map<TileName, std::string>;
  static constexpr uint32_t kTileBits = kLeafTileBits;
  static constexpr size_t kTileBytes = sizeof(Digest) << kTileBits;
  static constexpr uint32_t kLevels = 5;  // 2^40 leaves

  void HashLeaves();
  static std::string RowKey(ShardId shard, TileName name);
  /// Good until the next call.
  absl::StatusOr<std::string_view> Tile(TileName name);

  ShardId shard_;
  Engine& engine_;
  const ArchiveCatalog* archive_;
  uint64_t size_ = 0;
  uint64_t written_size_ = 0;
  std::array<std::string, kLevels> open_;  // by level, the tile that is not full
  Tiles active_;
  std::shared_ptr<Tiles> frozen_ = std::make_shared<Tiles>();  // of the checkpoint that is being written
  Sha256Batch leaves_;  // added, but not yet hashed or counted in `size_`
  TileName loaded_name_;
  std::string loaded_;  // the last tile that came from disk
};

}  // namespace paxledger
