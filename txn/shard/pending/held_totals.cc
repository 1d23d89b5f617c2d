#include "txn/shard/pending/held_totals.h"

#include <optional>
#include <utility>

#include "base/bytes.h"
#include "ledger/group_totals.h"
#include "txn/shard/tables/account_cache.h"

namespace paxledger {

namespace {

std::string HeldTotalKey(std::string_view account, Side side, HeldTotals::Kind kind) {
  std::string key = kind == HeldTotals::Kind::kRefunds ? "r" : "";
  return key.append(1, side == Side::kDebit ? 'd' : 'c').append(account);
}

}  // namespace

WideAmount HeldTotals::Stored(const std::string& key) const {
  if (const auto found = changes_.writing.find(key); found != changes_.writing.end())
    return found->second.now;
  const absl::StatusOr<std::optional<std::string>> read = engine_.Get(Table::kState, prefix_ + key);
  if (!read.ok()) StopOnDamage(read.status());
  const std::optional<std::string>& row = *read;
  if (!row.has_value()) return {};
  ByteReader in(*row);
  const WideAmount total = ReadWideAmount(in);
  if (!in.AtEnd()) StopOnDamage(absl::DataLossError("the total of an account's holds is damaged"));
  return total;
}

WideAmount HeldTotals::Of(const CachedAccount& account, Side side, Kind kind) const {
  const std::string key = HeldTotalKey(account.key, side, kind);
  const auto found = changes_.recent.find(key);
  const WideAmount of_row = found == changes_.recent.end() ? Stored(key) : found->second.now;
  if (kind == Kind::kRefunds) return of_row;
  return of_row + (side == Side::kDebit ? account.held->debits : account.held->credits);
}

void HeldTotals::Apply(StoredKeySet::Change change, std::string_view account, Side side, Kind kind,
                       Amount held) {
  const WideAmount added = change == StoredKeySet::Change::kAdd ? WideAmount(held) : WideAmount{} - held;
  if (CachedAccount* cached =
          is_in_accounts_ && kind == Kind::kPayments ? accounts_.Find(account) : nullptr) {
    accounts_.Touch(*cached);
    HeldAmounts& amounts = cached->held.Edit();
    return (side == Side::kDebit ? amounts.debits : amounts.credits).Add(added);
  }
  const auto [row, is_new] = changes_.recent.try_emplace(HeldTotalKey(account, side, kind));
  Total& total = row->second;
  if (is_new) total.now = total.stored = Stored(row->first);
  total.now.Add(added);
  if (total.now == total.stored) changes_.recent.erase(row);
}

void HeldTotals::AddRows(size_t* budget, EngineBatch* batch) {
  changes_.AddRows(budget, [&](const std::string& key, const Total& total) {
    if (total.now == WideAmount{}) return batch->Add(EngineBatch::Delete{Table::kState, prefix_ + key});
    std::string row;
    ByteWriter out(&row);
    WriteWideAmount(out, total.now);
    batch->Add(EngineBatch::Put{Table::kState, prefix_ + key, std::move(row)});
  });
}

}  // namespace paxledger
