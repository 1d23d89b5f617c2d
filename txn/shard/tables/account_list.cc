#include "txn/shard/tables/account_list.h"

#include <algorithm>
#include <memory>
#include <string>

#include "ledger/encoding.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {

absl::StatusOr<std::vector<AccountRow>> MergeAccountRows(EngineCursor& rows, const AccountCache& accounts,
                                                         uint64_t snapshot, AccountRows* known,
                                                         size_t limit) {
  std::vector<AccountRow> found;
  auto next = known->begin();
  while (found.size() < limit && (rows.valid() || next != known->end())) {
    const std::string_view row_key = rows.valid() ? rows.key().substr(kRowPrefixBytes) : std::string_view();
    const bool is_known = next != known->end() && (!rows.valid() || next->first <= row_key);
    const std::string_view key = is_known ? next->first : row_key;
    absl::StatusOr<StoredAccount> stored = AccountCache::DecodeRow(
        is_known ? next->second : accounts.NewerRow(key, snapshot).value_or(rows.value()));
    if (!stored.ok()) return stored.status();
    found.push_back({SplitLedgerKey(key), std::move(stored->account), stored->chain});
    if (rows.valid() && key == row_key) rows.Next();
    if (is_known) ++next;
  }
  if (!rows.status().ok()) return rows.status();
  known->erase(known->begin(), next);
  return found;
}

namespace {

/// Of the rows with begin <= ledger key < end.
std::vector<AccountRow> ListRange(ShardId shard, Engine& engine, const AccountCache& accounts,
                                  std::string_view begin, std::string_view end, size_t limit) {
  AccountRows without_rows = accounts.WithoutRows(begin, end, limit);
  std::unique_ptr<EngineCursor> rows =
      engine.Scan(Table::kState, StateRowKey(shard, StateRow::kAccount, begin),
                  end.empty() ? PrefixEnd(StateRowKey(shard, StateRow::kAccount, {}))
                              : StateRowKey(shard, StateRow::kAccount, end));
  absl::StatusOr<std::vector<AccountRow>> found =
      MergeAccountRows(*rows, accounts, UINT64_MAX, &without_rows, limit);
  if (!found.ok()) StopOnDamage(found.status());
  return *std::move(found);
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
