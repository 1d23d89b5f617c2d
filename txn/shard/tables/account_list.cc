#include "txn/shard/tables/account_list.h"

#include <algorithm>
#include <memory>
#include <string>

#include "ledger/encoding.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {

namespace {

/// Of the rows with begin <= ledger key < end.
std::vector<AccountRow> ListRange(ShardId shard, Engine& engine, const AccountCache& accounts,
                                  std::string_view begin, std::string_view end, size_t limit) {
  std::vector<AccountRow> found;
  std::vector<CachedAccount*> newer = accounts.NewerThanRows(begin, end, limit);
  std::unique_ptr<EngineCursor> rows =
      engine.Scan(Table::kState, StateRowKey(shard, StateRow::kAccount, begin),
                  end.empty() ? PrefixEnd(StateRowKey(shard, StateRow::kAccount, {}))
                              : StateRowKey(shard, StateRow::kAccount, end));
  found.reserve(newer.size());
  auto next = newer.begin();
  while (found.size() < limit && (rows->valid() || next != newer.end())) {
    std::string_view row_key = rows->valid() ? rows->key().substr(kRowPrefixBytes) : std::string_view();
    bool from_memory = next != newer.end() && (!rows->valid() || (*next)->key <= row_key);
    if (from_memory) {
      if (rows->valid() && (*next)->key == row_key) rows->Next();
      found.push_back({SplitLedgerKey((*next)->key), (*next)->account, (*next)->chain});
      ++next;
      continue;
    }
    absl::StatusOr<StoredAccount> stored = AccountCache::DecodeRow(rows->value());
    if (!stored.ok()) StopOnDamage(stored.status());
    found.push_back({SplitLedgerKey(row_key), std::move(stored->account), stored->chain});
    rows->Next();
  }
  if (!rows->status().ok()) StopOnDamage(rows->status());
  return found;
}

}  // namespace

std::vector<AccountRow> ListAccounts(ShardId shard, Engine& engine, const AccountCache& accounts,
                                     std::string_view ledger, std::string_view prefix, std::string_view after,
                                     size_t limit) {
  std::string begin;
  AppendLedgerKey(&begin, ledger, prefix);
  const std::string end = PrefixEnd(begin);
  if (!after.empty()) {
    std::string above;
    AppendLedgerKey(&above, ledger, after);
    above.push_back('\0');
    begin = std::max(begin, above);
  }
  if (begin >= end) return {};
  return ListRange(shard, engine, accounts, begin, end, limit);
}

std::vector<AccountRow> ListAllAccounts(ShardId shard, Engine& engine, const AccountCache& accounts,
                                        std::string_view after, size_t limit) {
  std::string begin(after);
  if (!after.empty()) begin.push_back('\0');
  return ListRange(shard, engine, accounts, begin, {}, limit);
}

}  // namespace paxledger
