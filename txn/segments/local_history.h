#pragma once

#include "base/strong_id.h"
#include "replication/driver/archived_journal.h"
#include "replication/store/engine.h"
#include "txn/shard/archive/archive_catalog.h"
#include "txn/shard/archive/history_block.h"

/// Where a node keeps the history that a segment holds.
namespace paxledger {

/// The rows of a series that the entries after the segment `previous`, up to the end of `last`, have made.
/// A `previous` of all zeros stands for the beginning of the log.
EngineBatch::DeleteRange LocalRowsOf(ShardId shard, Series series, const SegmentRecord& previous,
                                     const SegmentRecord& last);

/// Prepares to raise a journal's floor from `floor` to the segment that ends at `through`. It adds the notes by which the replica can find the
/// archived entries even without its state. Returns the new floor.
JournalFloor AddArchiveNotes(ShardId shard, const ArchiveCatalog& catalog, LogIndex floor, LogIndex through,
                             EngineBatch* batch);

}  // namespace paxledger
