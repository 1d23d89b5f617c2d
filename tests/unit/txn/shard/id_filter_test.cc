#include "txn/shard/tables/id_filter.h"

#include <gtest/gtest.h>

#include <string>
#include <utility>

#include "tests/unit/replication/memory_engine.h"
#include "txn/shard/tables/id_index.h"

namespace paxledger {
namespace {

std::string Key(size_t i) { return "main" + std::string(1, '\0') + "pay-" + std::to_string(i); }

TEST(IdFilterTest, NeverForgetsAnIdAndSeldomClaimsOne) {
  IdFilter filter;
  EXPECT_FALSE(filter.MayContain(Key(0)));
  constexpr size_t kKeys = 100'000;
  for (size_t i = 0; i < kKeys; ++i) filter.Add(Key(i));
  for (size_t i = 0; i < kKeys; ++i) ASSERT_TRUE(filter.MayContain(Key(i))) << i;
  size_t claimed = 0;
  for (size_t i = kKeys; i < 2 * kKeys; ++i) claimed += filter.MayContain(Key(i)) ? 1 : 0;
  EXPECT_LT(claimed, kKeys / 500);
}

TEST(IdFilterTest, PastItsBudgetItForgetsNothingAndClaimsMore) {
  Metrics metrics;
  StateMemory memory(0, 100'000, metrics);
  constexpr size_t kKeys = 200'000;
  {
    IdFilter filter(&memory);
    for (size_t i = 0; i < kKeys; ++i) filter.Add(Key(i));
    EXPECT_TRUE(memory.filters.HasRoom(0));
    EXPECT_EQ(memory.filters.taken(), filter.bytes());
    for (size_t i = 0; i < kKeys; ++i) ASSERT_TRUE(filter.MayContain(Key(i))) << i;
    IdFilter moved = std::move(filter);
    EXPECT_EQ(memory.filters.taken(), moved.bytes());
  }
  EXPECT_EQ(memory.filters.taken(), 0u);
}

TEST(IdIndexTest, OfManyIdsItLearnsMostAfterAStartAndForgetsNone) {
  constexpr size_t kIds = 2 * IdIndex::kLearntAtOnce;
  constexpr ShardId kShard{3};
  MemoryEngine engine;
  MultisetDigest digest("cluster");
  {
    IdIndex ids(kShard, engine, digest);
    for (size_t i = 0; i < kIds; ++i) ids.Put(Key(i), IdRecord{}, LogIndex{1}, RowHint::kNone);
    auto rows = ids.Freeze();
    engine.IngestPacked(
        Table::kTables,
        [&rows]() -> absl::StatusOr<PackedPieces> {
          PackedPieces pieces(1);
          rows(&pieces.front());
          return pieces;
        },
        [](const absl::Status& status) { EXPECT_TRUE(status.ok()); });
    engine.PumpAll();
  }
  IdIndex ids(kShard, engine, digest);
  ASSERT_TRUE(ids.Recover(LogIndex{1}).ok());
  EXPECT_TRUE(ids.learns());
  EXPECT_NE(ids.Find(Key(kIds - 1)), nullptr) << "what it has not learned it looks for";
  ids.Put(Key(kIds), IdRecord{}, LogIndex{2}, RowHint::kNone);
  engine.PumpAll();
  EXPECT_FALSE(ids.learns());
  for (size_t i = 0; i <= kIds; i += 97) ASSERT_NE(ids.Find(Key(i)), nullptr) << i;
  EXPECT_NE(ids.Find(Key(kIds)), nullptr);
  EXPECT_EQ(ids.Find(Key(kIds + 1)), nullptr);
}

}  // namespace
}  // namespace paxledger
