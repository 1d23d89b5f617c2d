#include "replication/rollback_guard/stop_notes.h"

#include "base/planted.h"

namespace paxledger {

void StopNotes::Take(ReplicaId from, const DiskWrite& last, int64_t age_us, int64_t now_us) {
  if (age_us < kept_us_) notes_[from] = {last, now_us - age_us + kept_us_, std::nullopt};
}

bool StopNotes::Redeem(ReplicaId from, Incarnation process, const DiskWrite& last, int64_t now_us) {
  auto note = notes_.find(from);
  if (note == notes_.end()) return false;
  const bool theirs = !note->second.redeemed_by.has_value() || *note->second.redeemed_by == process;
  const bool same = note->second.last == last || Bug("lineage.note_unread");
  const bool good = now_us < note->second.until_us && same && theirs;
  if (good) {
    if (!Bug("lineage.note_kept")) note->second.redeemed_by = process;
  } else if (!Bug("lineage.note_outlives_questions")) {
    notes_.erase(note);
  }
  return good;
}

}  // namespace paxledger
