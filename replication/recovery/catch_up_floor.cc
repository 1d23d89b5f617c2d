// The floor of a journal whose older entries are archived (consensus.md rule 26).
#include <optional>
#include <utility>

#include "base/mark.h"
#include "replication/recovery/catch_up.h"

namespace paxledger {

void CatchUp::SetFloor(ShardReplica& shard, const JournalFloor& floor, EngineBatch batch,
                       absl::AnyInvocable<void()> done) {
  // Reads must turn to the archive before the first row is deleted, and away from it only when the rows are back.
  const bool rises = floor.through > shard.floor.through;
  if (rises) shard.floor = floor;
  LogStore::AddFloor(shard.id, floor, batch);
  ports_.engine->Write(std::move(batch), Durability::kSync,
                       [this, &shard, floor, rises, alive = LifeOf(shard), done = std::move(done)]() mutable {
                         if (alive()) {
                           if (!rises) shard.floor = floor;
                           NarrowGap(shard);
                           turn_.TickSoon();
                         }
                         done();
                       });
}

// The stored gap may lag behind the floor. Recovery narrows it in the same way.
void CatchUp::NarrowGap(ShardReplica& shard) {
  if (!shard.gap.has_value() || shard.gap->through >= shard.floor.through) return;
  Mark("archive.gap_skipped");
  shard.gap->SkipTo(shard.floor);
  LogStore::AddGap(shard.id, *shard.gap, writes_.rows());
  turn_.FlushSoon();
  if (shard.gap->through < shard.gap->last) return backfill_.Add(shard.id, *shard.gap);
  shard.gap.reset();
  backfill_.Remove(shard.id, [] {});
}

}  // namespace paxledger
