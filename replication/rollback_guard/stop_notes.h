#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "base/strong_id.h"
#include "replication/rollback_guard/machine_memory.h"

namespace paxledger {

/// What nodes said as they stopped: the last write to their disks. A start from exactly there is sure of its disk although the machine remembers nothing; the
/// note serves one start alone, and is in this process's memory only: a disk could go back in time with it (consensus.md rule 25).
/// Pure.
class StopNotes {
 public:
  explicit StopNotes(int64_t kept_us) : kept_us_(kept_us) {}

  /// `age_us`: how long ago it was sent, at least.
  void Take(ReplicaId from, const DiskWrite& last, int64_t age_us, int64_t now_us);
  /// `process` of `from` asks whether `last` was the last write. The note is gone then, but for that process, which may ask again.
  bool Redeem(ReplicaId from, Incarnation process, const DiskWrite& last, int64_t now_us);

 private:
  struct Note {
    DiskWrite last;
    int64_t until_us = 0;
    std::optional<Incarnation> redeemed_by;
  };
  int64_t kept_us_;
  std::map<ReplicaId, Note> notes_;
};

}  // namespace paxledger
