#include "txn/shard/read_ahead.h"

#include <utility>

#include "base/level.h"
#include "base/planted.h"
#include "txn/shard/command_view.h"
#include "txn/shard/journal/decoded_entry.h"
#include "txn/shard/placement.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {

bool EntryReadAhead::CacheIsCold() {
  constexpr uint32_t kEntriesAfterMisses = 8;
  const uint64_t loads = state_.accounts.loads() + state_.follow_ups.loads();
  if (loads - std::exchange(loads_seen_, loads) >= rows_min_) cold_entries_ = kEntriesAfterMisses;
  if (cold_entries_ == 0) return false;
  --cold_entries_;
  return true;
}

std::vector<std::string> EntryReadAhead::MissingRows(const Envelope& entry) const {
  std::vector<std::string> missing;
  std::string key;
  const auto note = [&](std::string_view ledger, std::string_view account) {
    if (ShardOfAccount(ledger, account, state_.shards) != state_.shard) return false;
    key.clear();
    AppendLedgerKey(&key, ledger, account);
    if (!state_.accounts.IsInMemory(key))
      missing.push_back(StateRowKey(state_.shard, StateRow::kAccount, key));
    return true;
  };
  CommandView view;
  for (uint32_t position = 0; position < entry.commands.size(); ++position) {
    if (!ReadCommand(entry, position, &view)) continue;
    if (view.kind != CommandKind::kExecute && view.kind != CommandKind::kPrepare) continue;
    for (const TransferView& transfer : view.body.transfers) {
      const bool debits_here = note(DebitLedger(transfer, view.ledger), transfer.debit_account);
      const bool credits_here = note(CreditLedger(transfer, view.ledger), transfer.credit_account);
      if (!ChangesHold(transfer.kind) || (!debits_here && !credits_here)) continue;
      key.clear();
      AppendLedgerKey(&key, view.ledger, transfer.of);
      if (!state_.follow_ups.IsInMemory(key))
        missing.push_back(StateRowKey(state_.shard, StateRow::kHold, key));
    }
  }
  return missing;
}

bool EntryReadAhead::Begin(std::string_view value, absl::AnyInvocable<void()> done) {
  if (!CacheIsCold()) return false;
  const absl::StatusOr<DecodedEntry> entry = DecodedEntry::View(value);
  if (!entry.ok()) return false;
  std::vector<std::string> missing = MissingRows(entry->envelope());
  if (missing.size() < rows_min_) return false;
  auto take = [this, alive = std::weak_ptr(alive_), checkpoints = state_.accounts.checkpoints(),
               done = std::move(done)](const std::vector<EngineRow>& rows) mutable {
    // A changed account or hold stays in memory until a checkpoint has it. After one, it may be gone again, and the row that was read is stale.
    if (!alive.expired() &&
        (state_.accounts.checkpoints() == checkpoints || Bug("accounts.stale_read_ahead"))) {
      for (const EngineRow& row : rows) {
        const std::string_view key = std::string_view(row.key).substr(kRowPrefixBytes);
        if (row.key[kRowPrefixBytes - 1] == static_cast<char>(StateRow::kHold)) {
          state_.follow_ups.Offer(key, row.value);
        } else {
          state_.accounts.Offer(key, row.value);
        }
      }
    }
    done();
  };
  engine_.GetAhead(Table::kState, std::move(missing), std::move(take));
  return true;
}

}  // namespace paxledger
