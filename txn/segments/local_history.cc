#include "txn/segments/local_history.h"

#include "base/level.h"
#include "replication/driver/log_row.h"
#include "replication/driver/log_store.h"
#include "txn/shard/state/state_rows.h"
#include "txn/shard/tables/outbox.h"
#include "txn/shard/tables/transfer_tree.h"

namespace paxledger {

EngineBatch::DeleteRange LocalRowsOf(ShardId shard, Series series, const SegmentRecord& previous,
                                     const SegmentRecord& last) {
  const LogIndex begin = Next(previous.through);
  const LogIndex end = Next(last.through);
  switch (series) {
    case Series::kJournal:
      return {Table::kLog, LogKey(shard, begin), LogKey(shard, end)};
    case Series::kEntryRows:
      return {Table::kHistory, NumberedRowKey(shard, TableRow::kEntry, begin.value),
              NumberedRowKey(shard, TableRow::kEntry, end.value)};
    case Series::kLeafTiles:
      return {Table::kHistory, TransferTree::LeafTileKey(shard, previous.transfers >> kLeafTileBits),
              TransferTree::LeafTileKey(shard, last.transfers >> kLeafTileBits)};
    case Series::kEvents:
      break;
  }
  return {Table::kQueues, Outbox::RowKey(shard, begin), Outbox::RowKey(shard, end)};
}

// A segment that was recorded above the old floor is new, or has replaced an object since the last call.
JournalFloor AddArchiveNotes(ShardId shard, const ArchiveCatalog& catalog, LogIndex floor, LogIndex through,
                             EngineBatch* batch) {
  batch->Need(LevelOf(Feature::kArchive));
  for (const ArchiveCatalog::Segment& segment : catalog.segments()) {
    if (segment.through > through) break;
    if (segment.recorded_at > floor)
      LogStore::AddArchiveNote(shard, segment.through, EncodeArchiveCommand(SegmentRecord(segment)), *batch);
  }
  return {through, catalog.EndingAt(through).chain};
}

}  // namespace paxledger
