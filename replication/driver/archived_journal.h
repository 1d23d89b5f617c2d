#pragma once

#include "absl/functional/any_invocable.h"
#include "absl/status/statusor.h"
#include "base/clock.h"
#include "base/digest.h"
#include "base/strong_id.h"
#include "replication/core/message.h"

namespace paxledger {

/// Where a replica's own rows of the journal begin. Entries up to `through` are in the archive (consensus.md rule 26).
struct JournalFloor {
  LogIndex through;
  Digest chain;  // of the journal, at `through`
};

/// The journal entries at or below a replica's floor.
/// Threads: the event loop.
class ArchivedJournal {
 public:
  virtual ~ArchivedJournal() = default;
  /// Never waits.
  /// Errors: kUnavailable  the entry has to be fetched first
  virtual absl::StatusOr<SharedBytes> ReadEntry(ShardId shard, LogIndex index) = 0;
  /// `done` may be called inside the call.
  /// Errors: kUnavailable  with the cause
  virtual void FetchEntry(ShardId shard, LogIndex index, Deadline deadline,
                          absl::AnyInvocable<void(absl::StatusOr<SharedBytes>)> done) = 0;
};

}  // namespace paxledger
