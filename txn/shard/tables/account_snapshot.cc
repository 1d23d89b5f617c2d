#include "txn/shard/tables/account_snapshot.h"

#include <algorithm>
#include <utility>

#include "ledger/encoding.h"
#include "txn/shard/state/state_rows.h"
#include "txn/shard/tables/account_cache.h"

namespace paxledger {

AccountSnapshot::AccountSnapshot(ShardId shard, Engine& engine, const AccountCache& accounts,
                                 const Range& range)
    : rows_(engine.Snapshot()) {
  std::string prefix;
  AppendLedgerKey(&prefix, range.ledger, range.prefix);
  const std::string end = PrefixEnd(prefix);
  std::string begin;
  AppendLedgerKey(&begin, range.ledger, std::max(range.prefix, range.from));
  next_row_ = StateRowKey(shard, StateRow::kAccount, begin);
  end_row_ = StateRowKey(shard, StateRow::kAccount, end);
  for (const CachedAccount* account : accounts.NewerThanRows(begin, end))
    newer_.push_back({SplitLedgerKey(account->key), account->account, account->chain});
  std::ranges::reverse(newer_);
}

absl::StatusOr<std::vector<AccountRow>> AccountSnapshot::Next(size_t count) {
  std::vector<AccountRow> found;
  const std::unique_ptr<EngineCursor> rows =
      rows_->Scan(Table::kState, std::min(next_row_, end_row_), end_row_);
  while (found.size() < count && (rows->valid() || !newer_.empty())) {
    LedgerKey key = rows->valid() ? SplitLedgerKey(rows->key().substr(kRowPrefixBytes)) : LedgerKey{};
    if (!newer_.empty() && (!rows->valid() || newer_.back().key.id <= key.id)) {
      if (newer_.back().key.id == key.id) rows->Next();
      found.push_back(std::move(newer_.back()));
      newer_.pop_back();
      continue;
    }
    absl::StatusOr<StoredAccount> stored = AccountCache::DecodeRow(rows->value());
    if (!stored.ok()) return stored.status();
    found.push_back({std::move(key), std::move(stored->account), stored->chain});
    rows->Next();
  }
  if (!rows->status().ok()) return rows->status();
  next_row_ = rows->valid() ? std::string(rows->key()) : end_row_;
  return found;
}

}  // namespace paxledger
