// A shard's tree of transfers: the same whatever was written, lost and replayed, and every transfer finds its leaf in it.
#include "txn/shard/tables/transfer_tree.h"

#include <gtest/gtest.h>

#include "absl/strings/str_cat.h"
#include "audit/proof/proof.h"
#include "base/bytes.h"
#include "base/random.h"
#include "tests/unit/txn/shard/test_shard.h"

namespace paxledger {
namespace {

/// The root as RFC 9162 defines it, over hashes of leaves.
Digest NaiveRoot(const std::vector<Digest>& leaves, size_t begin, size_t end) {
  if (end - begin == 1) return leaves[begin];
  size_t k = 1;
  while (2 * k < end - begin) k *= 2;
  return merkle::NodeHash(NaiveRoot(leaves, begin, begin + k), NaiveRoot(leaves, begin + k, end));
}

merkle::Subtrees Of(TransferTree& tree) {
  return [&tree](uint32_t level, uint64_t number) { return tree.Subtree(level, number); };
}

TEST(TransferTree, LeafIsGolden) {
  const Digest body = Sha256("body");
  const TransferLeaf leaf{std::string_view("main\0pay-1", 10), 2,       std::string_view("main\0alice", 10),
                          std::string_view("shop\0bob", 8),    "USD/2", 1050,
                          LogTime{1'767'225'600'000'000},      body};
  EXPECT_EQ(ToHex(EncodeLeaf(leaf)),
            "01"
            "046d61696e"
            "057061792d31"
            "02000000"
            "046d61696e"
            "05616c696365"
            "0473686f70"
            "03626f62"
            "055553442f32"
            "1a040000000000000000000000000000"
            "0040204648470600" +
                body.hex());
  // As docs/proofs.md has it, for those who check.
  EXPECT_EQ(EncodeLeaf(leaf), audit::LeafBytes({"main", "pay-1", 2, "main", "alice", "shop", "bob", "USD/2",
                                                1050, 1'767'225'600'000'000, body}));
}

TEST(TransferTree, GrowsOverThreeLevelsOfTilesAndCrashes) {
  constexpr size_t kLeaves = 66'000;  // more than 256 · 256
  MemoryEngine engine;
  auto tree = std::make_unique<TransferTree>(ShardId{3}, engine);
  std::vector<Digest> leaves;
  for (uint64_t i = 0; i < kLeaves; ++i) leaves.push_back(Sha256(absl::StrCat(i)));
  Random random(1);
  size_t next_stop = 1000;
  while (tree->size() < kLeaves) {
    tree->Append(leaves[tree->size()]);
    if (tree->size() != next_stop) continue;
    next_stop += 1 + random.Below(9000);
    std::vector<EngineRow> rows;
    EngineBatch batch;
    tree->AppendRows(&batch);
    if (IsActive(Feature::kHistory, TestLevel())) {
      engine.IngestPacked(
          Table::kHistory, [tiles = tree->FreezeHistory(&rows)] { return PackedPieces{tiles()}; },
          [](const absl::Status& status) { EXPECT_EQ(status, absl::OkStatus()); });
    } else {
      tree->Freeze(&rows);
    }
    if (!rows.empty()) engine.Ingest(Table::kTables, std::move(rows), nullptr);
    engine.PumpAll();
    if (random.Below(3) == 0) {
      // The rows are there, the checkpoint is not: what follows makes the same again.
      tree = std::make_unique<TransferTree>(ShardId{3}, engine);
      ASSERT_TRUE(tree->Recover().ok());
      next_stop = tree->size() + 1 + random.Below(9000);
      continue;
    }
    engine.Write(std::move(batch), Durability::kSync, nullptr);
    engine.PumpAll();
    tree->RowsWritten();
  }
  for (uint64_t size : {1ull, 255ull, 256ull, 257ull, 40'000ull, 65'536ull, 65'537ull, 66'000ull}) {
    const Digest root = NaiveRoot(leaves, 0, size);
    EXPECT_EQ(*merkle::Root(Of(*tree), size), root) << size;
    for (uint64_t leaf : {uint64_t{0}, size / 3, size - 1}) {
      const merkle::Path path = *merkle::InclusionPath(Of(*tree), leaf, size);
      EXPECT_EQ(merkle::RootOfInclusion(leaves[leaf], leaf, size, path), root);
    }
    const merkle::Path path = *merkle::ConsistencyPath(Of(*tree), size, kLeaves);
    EXPECT_TRUE(merkle::IsConsistent({size, root}, {kLeaves, NaiveRoot(leaves, 0, kLeaves)}, path));
  }
  const size_t before = engine.gets;
  ASSERT_TRUE(merkle::InclusionPath(Of(*tree), 300, kLeaves).ok());
  EXPECT_LE(engine.gets - before, 3u) << "a tile is read once";
}

TEST(TransferTree, DamagedRowsAreSeen) {
  MemoryEngine engine;
  TransferTree tree(ShardId{0}, engine);
  for (int i = 0; i < 300; ++i) tree.Append(Sha256(absl::StrCat(i)));
  EngineBatch batch;
  tree.AppendRows(&batch);
  engine.Write(std::move(batch), Durability::kSync, nullptr);
  engine.PumpAll();
  TransferTree without_tiles(ShardId{0}, engine);
  ASSERT_TRUE(without_tiles.Recover().ok());
  EXPECT_TRUE(absl::IsDataLoss(merkle::InclusionPath(Of(without_tiles), 5, 300).status()));
  engine.rows(Table::kState).begin()->second.pop_back();
  EXPECT_TRUE(absl::IsDataLoss(TransferTree(ShardId{0}, engine).Recover()));
}

std::string LedgerKeyOf(const std::string& id) {
  std::string key;
  AppendLedgerKey(&key, "main", id);
  return key;
}

/// Payments, refused ones, holds and their posts on one shard of two; what becomes a leaf is written down beside them.
class TreeOfShard : public testing::Test {
 protected:
  static constexpr uint32_t kShards = 2;

  Transaction Next(Random& random) {
    const std::string id = absl::StrCat("pay-", ++payments_);
    const std::string& from = accounts_[random.Below(accounts_.size())];
    std::string to = accounts_[random.Below(accounts_.size())];
    if (to == from) to = elsewhere_;
    Transaction body = random.Below(4) == 0 ? Pay(id, to, from, 1 + random.Below(9))
                                            : Pay(id, from, to, 1 + random.Below(9));
    if (random.Below(5) == 0) body.transfers[0].kind = TransferKind::kHold;
    return body;
  }
  void Commit(const Transaction& body) {
    const Vote vote = shard_.Say(Prepare(body, kShards));
    if (vote.kind != VoteKind::kPrepared) return;
    if (payments_ % 3 == 0) shard_.CheckpointNow();  // with a try in doubt
    if (payments_ % 7 == 0) {
      shard_.Crash();
      shard_.Replay();
    }
    const LogTime at{vote.at.value + static_cast<int64_t>(payments_ % 5)};
    shard_.Apply({Finish(body, DecisionKind::kCommitted, at)});
    const Transfer& transfer = body.transfers[0];
    if (transfer.kind == TransferKind::kHold) return;
    if (ShardOfAccount("main", transfer.debit_account, kShards) != ShardId{0}) return;
    const Digest digest = TransactionDigest(body);
    const std::string transaction = LedgerKeyOf(body.id);
    const std::string debit = LedgerKeyOf(transfer.debit_account);
    const std::string credit = LedgerKeyOf(transfer.credit_account);
    leaves_.push_back(
        merkle::LeafHash(EncodeLeaf({transaction, 0, debit, credit, "USD/2", transfer.amount, at, digest})));
    lines_.push_back({transfer.debit_account, {at, body.id, 0}});
  }

  TestShard shard_{ShardId{0}, kShards};
  std::vector<std::string> accounts_;
  const std::string elsewhere_ = AccountOn(ShardId{1}, kShards, "else");
  size_t payments_ = 0;
  std::vector<Digest> leaves_;
  std::vector<std::pair<std::string, LineKey>> lines_;
};

TEST_F(TreeOfShard, HasEveryTransferThatDebitsHereAndNothingElse) {
  for (const char* stem : {"a", "b", "c"}) accounts_.push_back(AccountOn(ShardId{0}, kShards, stem));
  for (const std::string& account : accounts_) shard_.Apply({Open(account, Unlimited())});
  Random random(7);
  for (int i = 0; i < 700; ++i) Commit(Next(random));
  ShardMachine& machine = *shard_.machine;
  ASSERT_EQ(machine.tree_size(), leaves_.size());
  ASSERT_GT(machine.tree_size(), 300u);
  const auto subtree = [&machine](uint32_t level, uint64_t number) { return machine.Subtree(level, number); };
  EXPECT_EQ(*merkle::Root(subtree, machine.tree_size()), NaiveRoot(leaves_, 0, leaves_.size()));
  for (size_t leaf = 0; leaf < lines_.size(); leaf += 1 + leaf % 5) {
    const auto& [account, line] = lines_[leaf];
    const StatementRange range{line.committed_at, line.committed_at, LineOrder::kOldestFirst, std::nullopt,
                               1};
    std::optional<StatementScan> scan = shard_.machine->ScanStatement({"main", account}, range);
    while (*shard_.machine->StepStatement(*scan, 100) != StatementScan::Progress::kDone) {
    }
    ASSERT_EQ(scan->lines().size(), 1u);
    EXPECT_EQ(*shard_.machine->LeafOf(scan->lines()[0]), leaf) << line.transaction;
  }
}

}  // namespace
}  // namespace paxledger
