#include "txn/segments/segment_rows.h"

#include <algorithm>

#include "replication/core/envelope.h"
#include "replication/driver/log_row.h"
#include "replication/store/packed_rows.h"
#include "txn/shard/command_view.h"
#include "txn/shard/limits.h"

namespace paxledger {

namespace {

/// Appends the journal entries up to `through`, and continues the chain over them.
absl::Status AssembleJournal(CollectedHistory* history, std::string* out) {
  SegmentRecord& segment = history->segment;
  segment.chain = history->previous.chain;
  segment.until = history->previous.until;
  LogIndex at = segment.after;
  for (const std::string& page : history->pages[static_cast<size_t>(Series::kJournal)]) {
    for (PackedRowReader rows(page); at < segment.through && rows.Next();) {
      at = Next(at);
      const absl::StatusOr<LogRow> row = DecodeLogRow(LogKey(history->shard, at), rows.value());
      if (!row.ok() || row->value.empty())
        return absl::DataLossError("a journal entry on this node is damaged");
      segment.chain = Sha256(segment.chain.view(), Sha256(row->value).view());
      segment.until =
          std::max(segment.until, LogTime{std::min(PeekEnvelope(row->value).stamp_us, kLogTimeMaxUs)});
      AppendHistoryRow(out, {at.value, row->value});
    }
  }
  return at == segment.through ? absl::OkStatus()
                               : absl::DataLossError("a journal entry on this node is missing");
}

}  // namespace

absl::StatusOr<SegmentRows> AssembleRows(CollectedHistory* history) {
  SegmentRows assembled;
  if (absl::Status status = AssembleJournal(history, &RowsOf(assembled, Series::kJournal)); !status.ok())
    return status;
  uint64_t tiles = 0;
  for (const Series series : {Series::kEntryRows, Series::kLeafTiles, Series::kEvents}) {
    for (const std::string& page : history->pages[static_cast<size_t>(series)]) {
      for (PackedRowReader rows(page); rows.Next();) {
        const uint64_t number = NumberOfKey(rows.key());
        if (series == Series::kEvents && number < history->segment.events_from.value) continue;
        if (series == Series::kLeafTiles) ++tiles;
        AppendHistoryRow(&RowsOf(assembled, series), {number, rows.value()});
      }
    }
  }
  history->pages = {};
  if (tiles != (history->segment.transfers >> kLeafTileBits) - (history->previous.transfers >> kLeafTileBits))
    return absl::DataLossError("a tile of the transfer tree on this node is missing");
  return assembled;
}

bool ContinuesChain(const SegmentRows& rows, const SegmentRecord& previous, const SegmentRecord& segment) {
  const absl::StatusOr<std::vector<HistoryRow>> entries = ParseHistoryRows(RowsOf(rows, Series::kJournal));
  if (!entries.ok()) return false;
  Digest chain = previous.chain;
  uint64_t at = previous.through.value;
  for (const HistoryRow& entry : *entries) {
    if (entry.number != ++at) return false;
    chain = Sha256(chain.view(), Sha256(entry.value).view());
  }
  return at == segment.through.value && chain == segment.chain;
}

}  // namespace paxledger
