#include "txn/shard/tables/account_cache.h"

#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

#include "base/random.h"
#include "tests/unit/txn/shard/test_shard.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {
namespace {

class CachedLedger {
 public:
  static constexpr size_t kAccounts = 20'000;

  CachedLedger(size_t account_bytes, size_t filter_bytes) : memory(account_bytes, filter_bytes, metrics) {
    for (size_t i = 0; i < kAccounts; ++i) {
      Account account;
      account.spec = Limited();
      cache_.Create(KeyOf(i), account);
      if (i % 100 == 99) EndEntryAndWrite();
    }
  }

  /// Credits random accounts, and checks each against its expected total. Returns how many came from the disk.
  uint64_t Run() {
    const uint64_t loads = cache_.loads();
    for (size_t n = 0; n < 2 * kAccounts; ++n) {
      const size_t i = random_.Below(kAccounts);
      if (n % 7 == 0) cache_.Offer(KeyOf(i), RowOf(i));
      CachedAccount& cached = *cache_.Find(KeyOf(i));
      cache_.Touch(cached);
      EXPECT_EQ(cached.account.totals.credits_posted++, credits_[i]++);
      if (n % 100 == 99) EndEntryAndWrite();
    }
    MultisetDigest of_rows("cluster");
    for (size_t i = 0; i < kAccounts; ++i)
      EXPECT_TRUE(AccountCache::AddRow(KeyOf(i), RowOf(i), &of_rows).ok());
    EXPECT_EQ(digest_.value(), of_rows.value());
    return cache_.loads() - loads;
  }

  Metrics metrics;
  StateMemory memory;

 private:
  static std::string KeyOf(size_t i) { return "main-customer-" + std::to_string(i); }
  std::string RowOf(size_t i) {
    return engine_.Get(Table::kState, StateRowKey({}, StateRow::kAccount, KeyOf(i)))->value_or("");
  }
  void EndEntryAndWrite() {
    cache_.EndEntry();
    EngineBatch rows;
    cache_.BeginRows(&rows);
    cache_.AddRows(SIZE_MAX);
    engine_.Write(std::move(rows), Durability::kSync, [this] { cache_.RowsWritten(); });
    engine_.PumpAll();
  }

  MemoryEngine engine_;
  Books books_;
  MultisetDigest digest_{"cluster"};
  AccountCache cache_{{}, 0, engine_, books_, digest_, &memory};
  Random random_{1};
  std::vector<Amount> credits_ = std::vector<Amount>(kAccounts);
};

TEST(AccountCache, NeedsNoDiskWith250BytesForEachAccount) {
  CachedLedger ledger(250 * CachedLedger::kAccounts, 0);
  EXPECT_EQ(ledger.Run(), 0U);
  EXPECT_TRUE(ledger.memory.accounts.HasRoom(0));
}

TEST(AccountCache, BorrowsFromTheIdFiltersUntilTheyNeedTheirMemory) {
  constexpr size_t kOwn = 100 * CachedLedger::kAccounts;
  CachedLedger ledger(kOwn, 2 * kOwn);
  EXPECT_EQ(ledger.Run(), 0U);
  ledger.memory.filters.Take(2 * kOwn);
  EXPECT_GT(ledger.Run(), 0U);
  EXPECT_LE(ledger.memory.accounts.taken(), kOwn);
}

}  // namespace
}  // namespace paxledger
