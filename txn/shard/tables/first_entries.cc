#include "txn/shard/tables/first_entries.h"

#include <memory>
#include <utility>

#include "base/bytes.h"
#include "txn/shard/command_view.h"
#include "txn/shard/placement.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {

void FirstEntries::Start(LogIndex applied) {
  if (!std::exchange(is_started_, true)) unwritten_[""].index = unknown_until_ = applied;
}

void FirstEntries::Add(std::string_view ledger, JournalPosition previous) {
  if (ledger.empty()) return;
  auto found = before_.find(ledger);
  if (found == before_.end() || previous.index < found->second.index) {
    found = before_.insert_or_assign(std::string(ledger), previous).first;
    unwritten_[found->first] = previous;
  }
  last_ = found->first;
}

JournalPosition FirstEntries::Before(std::string_view ledger, JournalPosition applied) {
  const auto found = before_.find(ledger);
  const JournalPosition position = found == before_.end() ? applied : found->second;
  if (is_started_ && unknown_until_ == LogIndex{}) return position;
  is_wanted_ = is_wanted_ || (is_started_ && position.index != LogIndex{});
  return {};
}

void FirstEntries::NotePrepare(const CommandView& prepare) {
  if (!is_started_) return;
  AddPrepare(prepare.ledger);
  for (const TransferView& transfer : prepare.body.transfers) {
    if (!transfer.debit_ledger.empty()) AddPrepare(transfer.debit_ledger);
    if (!transfer.credit_ledger.empty()) AddPrepare(transfer.credit_ledger);
  }
}

void FirstEntries::AddPrepare(std::string_view ledger) {
  if (!IsTogetherName(ledger) || with_prepare_.contains(ledger)) return;
  with_prepare_.emplace(ledger);
  unwritten_prepares_.emplace_back(ledger);
}

bool FirstEntries::MayHavePrepareOf(std::string_view ledger) const {
  return !is_started_ || unknown_until_ != LogIndex{} || with_prepare_.contains(ledger);
}

void FirstEntries::NoteOlder(const std::set<std::string_view>& ledgers) {
  // The time of an entry depends on all before it, so these ledgers start at the first one.
  for (const std::string_view ledger : ledgers) Add(ledger, {});
  unwritten_[""].index.value = --unknown_until_.value;
}

void FirstEntries::AppendRows(EngineBatch* batch) {
  for (const auto& [ledger, position] : std::exchange(unwritten_, {})) {
    std::string value;
    ByteWriter out(&value);
    out.Varint(position.index.value);
    out.I64(position.clock.value);
    batch->Add(EngineBatch::Put{Table::kState, StateRowKey(shard_, StateRow::kFirstEntry, ledger),
                                std::move(value)});
  }
  for (const std::string& ledger : std::exchange(unwritten_prepares_, {}))
    batch->Add(
        EngineBatch::Put{Table::kState, StateRowKey(shard_, StateRow::kFirstEntry, ledger + '\0'), ""});
}

absl::Status FirstEntries::Recover(Engine& engine) {
  const std::string prefix = StateRowKey(shard_, StateRow::kFirstEntry, "");
  const std::unique_ptr<EngineCursor> row = engine.Scan(Table::kState, prefix, PrefixEnd(prefix));
  for (; row->valid(); row->Next()) {
    if (const std::string_view name = row->key().substr(prefix.size()); name.ends_with('\0')) {
      with_prepare_.emplace(name.substr(0, name.size() - 1));
      continue;
    }
    ByteReader in(row->value());
    const JournalPosition position{LogIndex{in.Varint()}, LogTime{in.I64()}};
    if (!in.AtEnd()) return absl::DataLossError("the row of a ledger's first entry is damaged");
    if (row->key() == prefix) {
      is_started_ = true;
      unknown_until_ = position.index;
    } else {
      before_.emplace(row->key().substr(prefix.size()), position);
    }
  }
  return row->status();
}

}  // namespace paxledger
