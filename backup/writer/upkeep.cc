#include "backup/writer/upkeep.h"

#include <algorithm>

#include "base/planted.h"

namespace paxledger::backup {
namespace {

// Far more than a join needs. An object that falls out of this window stays as it is.
constexpr size_t kRecentMax = 8192;
// These keep a backlog from delaying the next check.
constexpr int kJoinsPerRun = 16;
constexpr int kPrunesPerRun = 1024;

}  // namespace

absl::StatusOr<bool> Upkeep::Run(ObjectStore& store, const Unchecked& unchecked) {
  absl::StatusOr<bool> intact = Check(store, unchecked.slices);
  if (!intact.ok() || !*intact) return intact;
  for (int joins = 0; joins < kJoinsPerRun; ++joins) {
    const absl::StatusOr<bool> joined = Join(store);
    if (absl::IsDataLoss(joined.status())) return false;
    if (!joined.ok() || !*joined) break;
  }
  PruneProgress(store, unchecked.progress_number);
  return true;
}

absl::StatusOr<bool> Upkeep::Check(ObjectStore& store, const std::vector<SliceObject>& slices) {
  if (slices.empty()) return true;
  const auto name_of = [this](const SliceObject& slice) {
    return SliceName(cluster_id_, writer_, slice.first, slice.last);
  };
  const std::vector<std::string> documents = {NewestName(cluster_id_, writer_),
                                              StartName(cluster_id_, writer_)};
  absl::StatusOr<std::vector<StoredObject>> found = store.Find(documents);
  if (!found.ok()) return found.status();
  if (found->empty() && !recent_.empty()) {
    found = store.Find({name_of(recent_.back())});
    if (!found.ok()) return found.status();
    found_nothing_ = found->empty();
    if (!found_nothing_) return false;
    return absl::UnavailableError(
        "everything that this writer stored is missing: check that the right disk is mounted");
  }
  found_nothing_ = false;
  if (found->size() < documents.size()) return false;

  std::vector<std::string> names;
  for (const SliceObject& slice : slices) names.push_back(name_of(slice));
  found = store.Find(names);
  if (!found.ok()) return found.status();
  const bool all_there = std::equal(
      slices.begin(), slices.end(), found->begin(), found->end(),
      [](const SliceObject& slice, const StoredObject& object) { return slice.bytes == object.bytes; });
  if (!all_there && !Bug("backup.loss_unseen")) return false;
  recent_.insert(recent_.end(), slices.begin(), slices.end());
  if (recent_.size() > kRecentMax)
    recent_.erase(recent_.begin(), recent_.end() - static_cast<std::ptrdiff_t>(kRecentMax));
  return true;
}

absl::StatusOr<bool> Upkeep::Join(ObjectStore& store) {
  SliceObject joined;
  absl::StatusOr<bool> done =
      JoinSlices(store, cluster_id_, writer_, recent_, UINT64_MAX, kJoinedAtOnce, &joined);
  if (joined.first == 0) return done;
  const auto starts_before = [](const SliceObject& slice, uint64_t number) { return slice.first < number; };
  const auto first = std::lower_bound(recent_.begin(), recent_.end(), joined.first, starts_before);
  const auto end = std::lower_bound(first, recent_.end(), joined.last + 1, starts_before);
  *first = joined;
  recent_.erase(first + 1, end);
  return done;
}

void Upkeep::PruneProgress(ObjectStore& store, uint64_t newest) {
  for (int prunes = 0; prunes < kPrunesPerRun && pruned_ + kProgressKept < newest; ++prunes) {
    const absl::Status removed = store.Remove(ProgressName(cluster_id_, writer_, pruned_ + 1));
    if (absl::IsPermissionDenied(removed)) pruned_ = newest - kProgressKept;
    if (!removed.ok()) return;
    ++pruned_;
  }
}

}  // namespace paxledger::backup
