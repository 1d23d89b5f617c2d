#include "txn/shard/tables/statement_table.h"

#include <algorithm>
#include <optional>

#include "base/bytes.h"
#include "base/check.h"
#include "ledger/encoding.h"
#include "replication/store/packed_rows.h"
#include "txn/shard/command_view.h"
#include "txn/shard/state/history_layout.h"
#include "txn/shard/state/state_rows.h"
#include "txn/shard/tables/account_cache.h"
#include "txn/shard/tables/try_table.h"

namespace paxledger {
namespace {

std::string EncodePoint(const PostingChain& chain, const Totals& totals) {
  std::string value;
  ByteWriter out(&value);
  out.Varint(chain.newest.index.value);
  out.Varint(chain.newest.slot);
  WriteAmount(out, totals.debits_posted);
  WriteAmount(out, totals.credits_posted);
  if (chain.exempt != 0) WriteAmount(out, chain.exempt);
  return value;
}

// What will be posted to the account from here on is committed later than this: the transactions in doubt on it at their
// Prepare here or later, others by this entry or later ones.
LogTime ClosedUntil(const CachedAccount& account, LogTime at) {
  LogTime open = at;
  // Oldest first, so the first was prepared first.
  if (!account.reservations.empty()) open = std::min(open, account.reservations.front()->at);
  return LogTime{open.value - 1};
}

}  // namespace

StatementTable::StatementTable(ShardId shard, Engine& engine, const ArchiveCatalog* archive)
    : shard_(shard),
      engine_(engine),
      archive_(archive),
      cells_(TableRowKey(shard, TableRow::kStatementCell), engine) {}

void StatementTable::Add(CachedAccount& account, uint32_t transfer, const Leg& leg, LogIndex index,
                         LogTime at) {
  Check(!entry_.transactions.empty(), "a posting is part of a transaction");
  posting_in_ = index;
  PostingChain& chain = account.chain;
  Posting& posting = entry_.postings.emplace_back();
  posting.transaction = static_cast<uint32_t>(entry_.transactions.size() - 1);
  posting.transfer = transfer;
  posting.side = leg.side;
  posting.amount = leg.amount;
  posting.previous = chain.newest;
  posting.older_until = chain.latest;
  posting.debits_posted = account.account.totals.debits_posted;
  posting.credits_posted = account.account.totals.credits_posted;
  chain.newest = {index, static_cast<uint32_t>(entry_.postings.size() - 1)};
  posting.exempt = leg.exempt;
  chain.exempt += leg.exempt;
  ++chain.lines;
  ++chain.unindexed;
  chain.latest = std::max(chain.latest, entry_.transactions.back().committed_at);
  if (chain.unindexed < kLinesPerCell) return;
  LogTime closed = ClosedUntil(account, at);
  if (closed <= chain.indexed_until) return;  // the cell that is there serves as well, and for more
  cells_.Put(account.key, static_cast<uint64_t>(closed.value), index,
             EncodePoint(chain, account.account.totals));
  chain.indexed_until = closed;
  chain.unindexed = 0;
}

void StatementTable::EndEntry(LogIndex index, uint64_t transfers) {
  if (entry_.empty()) return;
  entry_.transfers = transfers;
  active_.emplace_back(index, EncodeEntryRow(index, entry_));
  entry_.Clear();
  posting_in_ = LogIndex{};
}

absl::StatusOr<std::optional<StatementTable::ChainPoint>> StatementTable::FirstClosedAt(
    std::string_view account_key, LogTime at, LogIndex as_of) const {
  absl::StatusOr<std::optional<Table2d::Cell>> cell =
      cells_.FirstAtOrAfter(account_key, static_cast<uint64_t>(std::max<int64_t>(at.value, 0)), as_of);
  if (!cell.ok()) return cell.status();
  if (!cell->has_value()) return std::optional<ChainPoint>();
  ByteReader in((*cell)->value);
  ChainPoint point;
  point.closed = LogTime{static_cast<int64_t>((*cell)->column)};
  point.place.index = LogIndex{in.Varint()};
  point.place.slot = static_cast<uint32_t>(in.Varint());
  point.debits_posted = ReadAmount(in);
  point.credits_posted = ReadAmount(in);
  if (in.remaining() > 0) point.exempt = ReadAmount(in);
  if (!in.AtEnd()) return absl::DataLossError("a cell of the statements is damaged");
  return std::optional<ChainPoint>(point);
}

std::string StatementTable::RowKey(LogIndex index) const {
  return NumberedRowKey(shard_, TableRow::kEntry, index.value);
}

absl::StatusOr<std::optional<std::string>> StatementTable::FindRow(LogIndex index) const {
  for (const Rows* rows : {&active_, frozen_.get()}) {
    auto row = std::lower_bound(rows->begin(), rows->end(), index,
                                [](const auto& r, LogIndex i) { return r.first < i; });
    if (row != rows->end() && row->first == index) return std::optional<std::string>(row->second);
  }
  if (archive_ != nullptr && index != LogIndex{} && index <= archive_->pruned_through())
    return archive_->Find(Series::kEntryRows, index.value);
  return ReadHistoryRow(engine_, RowKey(index));
}

absl::StatusOr<const EntryRow*> StatementTable::Row(LogIndex index) {
  if (index == posting_in_ && !entry_.empty()) return &entry_;
  for (const auto& [at, row] : decoded_) {
    if (at == index) return &row;
  }
  absl::StatusOr<std::optional<std::string>> bytes = FindRow(index);
  if (!bytes.ok()) return bytes.status();
  if (!bytes->has_value()) return absl::DataLossError("a row that a chain of postings names is missing");
  absl::StatusOr<EntryRow> row = DecodeEntryRow(index, **bytes);
  if (!row.ok()) return row.status();
  if (decoded_.size() < kDecodedKept) decoded_.emplace_back();
  auto& slot = decoded_[next_decoded_++ % kDecodedKept];
  slot = {index, *std::move(row)};
  return &slot.second;
}

void StatementTable::Freeze(std::vector<EngineRow>* rows) {
  for (const auto& [index, value] : active_) rows->push_back({RowKey(index), value});
  FreezeHistory(rows);
}

absl::AnyInvocable<std::string() const> StatementTable::FreezeHistory(std::vector<EngineRow>* cells) {
  Check(frozen_->empty() && entry_.empty(), "one checkpoint at a time, between entries");
  frozen_ = std::make_shared<Rows>(std::exchange(active_, {}));
  cells_.Freeze(cells);
  return [shard = shard_, rows = frozen_] {
    constexpr size_t kKeyAndLengthsBytes = 20;
    size_t bytes = 0;
    for (const auto& [index, value] : *rows) bytes += kKeyAndLengthsBytes + value.size();
    std::string packed;
    packed.reserve(bytes);
    for (const auto& [index, value] : *rows)
      AppendPackedRow(&packed, NumberedRowKey(shard, TableRow::kEntry, index.value), value);
    return packed;
  };
}

void StatementTable::RowsWritten() {
  frozen_ = std::make_shared<Rows>();
  cells_.RowsWritten();
}

}  // namespace paxledger
