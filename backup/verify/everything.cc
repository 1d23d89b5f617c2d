#include "backup/verify/everything.h"

#include <algorithm>

#include "backup/verify/replay_check.h"
#include "backup/verify/restored_audit.h"

namespace paxledger::backup {

absl::Status VerifyEverything(const BackupSource& source, const BackupListing& listing,
                              const Workspace& workspace, VerifyResult* result) {
  const absl::StatusOr<Cut> cut = NewestCut(*source.store, listing, source.identities);
  if (!cut.ok()) return cut.status();
  result->until_us = cut->at_us;
  const absl::StatusOr<std::unique_ptr<Replayer>> opened =
      Replayer::Open(ToolOptions(listing, workspace.folder + "/books", workspace));
  if (!opened.ok()) return opened.status();
  Replayer& replayer = **opened;
  ReplayCheck check(*result, workspace, JournalPosition{cut->shards, {}}.entries());
  absl::Status replayed = replayer.Replay({source, listing, {}, cut->shards}, check.HooksFor(replayer));
  if (!replayed.ok()) return replayed;
  for (const Mark& mark : cut->shards) result->last_entry_us = std::max(result->last_entry_us, mark.clock_us);
  replayer.Finish();
  return AuditRestoredData(
      replayer, {source.cluster_id, workspace.folder + "/audit", std::nullopt, workspace.show_progress},
      result);
}

}  // namespace paxledger::backup
