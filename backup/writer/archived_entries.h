#pragma once

#include <map>
#include <string>
#include <vector>

#include "backup/format/history_archive.h"
#include "base/strong_id.h"
#include "replication/core/message.h"

namespace paxledger::backup {

/// The journal entries of one shard that a cluster has archived. It needs no catalog: a node uploads only chosen entries.
class ArchivedEntries {
 public:
  /// Borrows the archive.
  /// Errors: those of the store
  [[nodiscard]] absl::Status Open(const HistoryArchive& archive, const std::string& cluster_id,
                                  ShardId shard);

  /// Call this with ascending indexes. Null: no intact object has the entry.
  /// Errors: those of the store; kPermissionDenied  the key is missing
  [[nodiscard]] absl::StatusOr<SharedBytes> Read(LogIndex index);
  LogIndex last() const { return last_; }

 private:
  struct Object {
    LogIndex last;
    std::string name;
  };

  const HistoryArchive* archive_ = nullptr;
  std::multimap<LogIndex, Object> unread_;   // by first entry
  std::map<LogIndex, SharedBytes> entries_;  // of the last object that was read
  LogIndex last_;
};

}  // namespace paxledger::backup
