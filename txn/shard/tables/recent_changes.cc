#include "txn/shard/tables/recent_changes.h"

#include <algorithm>

#include "ledger/encoding.h"

namespace paxledger {
namespace {

Totals TotalsLess(const Totals& totals, const Totals& less) {
  return {totals.debits_posted - less.debits_posted, totals.credits_posted - less.credits_posted,
          totals.debits_pending - less.debits_pending, totals.credits_pending - less.credits_pending};
}

}  // namespace

Totals LaterChanges::Undo(std::string_view id, Totals now) const {
  const auto found = accounts.find(id);
  return found == accounts.end() ? now : TotalsLess(now, found->second);
}

void RecentChanges::Watch(std::string_view ledger, LogTime clock, LogTime now) {
  // Nothing that is applied was committed after the shard's clock (transactions.md rule 9).
  Record& record = ledgers_.try_emplace(std::string(ledger), Record{clock, {}, {}}).first->second;
  record.until = LogTime{std::max(clock, now).value + kKeptUs};
}

void RecentChanges::Add(std::string_view account, LogTime committed_at, LogIndex entry, const Totals& before,
                        const Totals& after) {
  const std::string_view ledger = LedgerOfKey(account);
  const auto record = ledgers_.find(ledger);
  if (record == ledgers_.end()) return;
  record->second.changes.push_back(
      {std::string(account.substr(ledger.size() + 1)), committed_at, entry, TotalsLess(after, before)});
}

void RecentChanges::EndEntry(LogTime at) {
  std::erase_if(ledgers_, [at](const auto& record) { return record.second.until < at; });
  for (auto& [ledger, record] : ledgers_) {
    std::deque<Change>& changes = record.changes;
    while (changes.size() > kChangesMax ||
           (!changes.empty() && changes.front().committed_at.value < at.value - kKeptUs)) {
      record.since = std::max(record.since, changes.front().committed_at);
      changes.pop_front();
    }
  }
}

std::optional<LaterChanges> RecentChanges::After(std::string_view ledger, LogTime time) const {
  const auto record = ledgers_.find(ledger);
  if (record == ledgers_.end() || record->second.since > time) return std::nullopt;
  LaterChanges later;
  for (const Change& change : record->second.changes) {
    if (change.committed_at <= time) continue;
    if (later.first_entry == LogIndex{}) later.first_entry = change.entry;
    Totals& sum = later.accounts[change.account];
    sum = TotalsLess(sum, TotalsLess({}, change.by));
  }
  return later;
}

}  // namespace paxledger
