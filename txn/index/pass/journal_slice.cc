#include "txn/index/pass/journal_slice.h"

#include <utility>

#include "replication/driver/log_store.h"
#include "txn/shard/state/history_layout.h"
#include "txn/shard/state/state_rows.h"

namespace paxledger {

JournalSlice::Entry& JournalSlice::Append() { return entries_[std::exchange(end_, Next(end_))]; }

void JournalSlice::Refer(LogIndex index) {
  if (index < first_ && entries_.try_emplace(index).second) missing_.insert(index);
}

absl::Status JournalSlice::ReadRow(EngineReader& rows, LogIndex index, Entry* entry) {
  absl::StatusOr<std::optional<std::string>> bytes = std::exchange(entry->row_bytes, std::nullopt);
  if (!bytes->has_value())
    bytes = ReadHistoryRow(rows, NumberedRowKey(shard_, TableRow::kEntry, index.value));
  if (!bytes.ok()) return bytes.status();
  const std::string stored = std::move(*bytes).value_or("");
  absl::StatusOr<EntryRow> row = stored.empty() ? EntryRow() : DecodeEntryRow(index, stored);
  if (!row.ok()) return row.status();
  entry->row = *std::move(row);
  for (const PostedTransaction& transaction : entry->row.transactions) Refer(transaction.body_at);
  return absl::OkStatus();
}

absl::Status JournalSlice::NoteOutcomes(const EntryRow& row) {
  auto posting = row.postings.begin();
  for (uint32_t number = 0; number < row.transactions.size(); ++number) {
    const PostedTransaction& transaction = row.transactions[number];
    std::vector<CommandOutcome>& outcomes = at(transaction.body_at).outcomes;
    if (transaction.command >= outcomes.size())
      return absl::DataLossError("a row refers to a command that its journal entry does not have");
    CommandOutcome& outcome = outcomes[transaction.command];
    outcome = {transaction.held, transaction.committed_at, CommandOutcome::Kind::kCommitted, true};
    for (; posting != row.postings.end() && posting->transaction == number; ++posting)
      outcome.amount = posting->amount;
  }
  return absl::OkStatus();
}

absl::Status JournalSlice::Load(Engine& journal, EngineReader& rows) {
  if (!std::exchange(is_read_, true)) {
    LogIndex index = first_;
    for (size_t bytes = 0; index < end_ && bytes < kBytesMax; index = Next(index)) {
      Entry& entry = at(index);
      if (entry.bytes == nullptr) entry.bytes = LogStore(journal).ReadValue(shard_, index).value_or(nullptr);
      if (entry.bytes == nullptr) missing_.insert(index);
      bytes += entry.bytes == nullptr ? kBytesMax : entry.bytes->size();
      if (absl::Status read = ReadRow(rows, index, &entry); !read.ok()) return read;
    }
    end_ = index;
    entries_.erase(entries_.lower_bound(end_), entries_.end());
  }
  if (!missing_.empty()) return absl::OkStatus();
  for (auto& [index, entry] : entries_) {
    absl::StatusOr<DecodedEntry> decoded = DecodedEntry::Own(entry.bytes);
    if (!decoded.ok()) return decoded.status();
    entry.decoded = *std::move(decoded);
    entry.outcomes.resize(entry.decoded.size());
    if (absl::Status noted = NoteOutcomes(entry.row); !noted.ok()) return noted;
  }
  return absl::OkStatus();
}

}  // namespace paxledger
