#include "txn/index/pass/index_changes.h"

#include <utility>

namespace paxledger {

IndexChange::IndexChange(LedgerIndex& changed, std::shared_ptr<EngineReader> stored)
    : index(changed),
      head(changed.head),
      rows(std::move(stored), changed.rows),
      day_tail(changed.day_tail),
      days(changed.rules->calendar) {}

CollectionWriter& IndexChange::WriterOf(Collection collection) {
  std::unique_ptr<CollectionWriter>& writer = writers[static_cast<size_t>(collection)];
  if (writer == nullptr)
    writer =
        std::make_unique<CollectionWriter>(rows, WordKeys(index.prefix, collection), head.Of(collection));
  return *writer;
}

absl::Status IndexChange::Finish() {
  if (day_tail == nullptr && !day_lines.empty()) day_tail = std::make_shared<DayTail>();
  for (const AccountLine& one : std::exchange(day_lines, {})) day_tail->Add(one.account, one.date, one.line);
  absl::Status finished;
  for (std::unique_ptr<CollectionWriter>& writer : writers) {
    if (writer != nullptr) finished.Update(std::exchange(writer, nullptr)->Finish());
  }
  if (class_lines.empty()) return finished;
  absl::StatusOr<ClassDayChanges> sums = ClassDayChanges::Begin(rows, index.prefix, index.rules->chart);
  if (!sums.ok()) return sums.status();
  for (const ClassLine& line : std::exchange(class_lines, {})) sums->Add(line);
  finished = sums->Settle(SIZE_MAX).status();
  EngineBatch batch;
  if (finished.ok()) finished = sums->Write(&batch);
  rows.changes().Apply(std::move(batch));
  return finished;
}

std::span<LedgerIndex* const> IndexChanges::IndexesOf(std::string_view ledger) {
  if (std::exchange(last_ledger_, ledger) != ledger) {
    const auto found = pass_.ledgers.find(ledger);
    last_indexes_ = found == pass_.ledgers.end() ? std::span<LedgerIndex* const>() : found->second;
  }
  return last_indexes_;
}

IndexChange& IndexChanges::Of(LedgerIndex& index) {
  IndexChange*& change = by_index_[&index];
  if (change == nullptr) change = &changes_.emplace_back(index, stored_);
  return *change;
}

}  // namespace paxledger
