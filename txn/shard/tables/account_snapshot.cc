#include "txn/shard/tables/account_snapshot.h"

#include <algorithm>
#include <utility>

#include "ledger/encoding.h"
#include "txn/shard/state/state_rows.h"
#include "txn/shard/tables/account_list.h"

namespace paxledger {

AccountSnapshot::AccountSnapshot(ShardId shard, Engine& engine, AccountCache& accounts, const Range& range)
    : shard_(shard), rows_(engine.Snapshot()) {
  std::string prefix;
  AppendLedgerKey(&prefix, range.ledger, range.prefix);
  std::string begin;
  AppendLedgerKey(&begin, range.ledger, std::max(range.prefix, range.from));
  earlier_ = accounts.BeginSnapshot(std::move(begin), PrefixEnd(prefix));
}

absl::StatusOr<std::vector<AccountRow>> AccountSnapshot::Next(size_t count) {
  EarlierAccounts& earlier = *earlier_;
  if (earlier.cache == nullptr) return absl::UnavailableError("the shard's state was replaced meanwhile");
  const std::unique_ptr<EngineCursor> rows = rows_->Scan(
      Table::kState, StateRowKey(shard_, StateRow::kAccount, std::min(earlier.begin, earlier.end)),
      StateRowKey(shard_, StateRow::kAccount, earlier.end));
  absl::StatusOr<std::vector<AccountRow>> found =
      MergeAccountRows(*rows, *earlier.cache, earlier.number, &earlier.rows, count);
  if (found.ok() && !found->empty()) {
    earlier.begin.clear();
    AppendLedgerKey(&earlier.begin, found->back().key.ledger, found->back().key.id);
    earlier.begin.push_back('\0');
  }
  return found;
}

}  // namespace paxledger
