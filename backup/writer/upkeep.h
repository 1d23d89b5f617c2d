#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "absl/status/status.h"
#include "absl/status/statusor.h"
#include "backup/format/listing.h"
#include "backup/format/slice.h"
#include "object_store/object_store.h"

namespace paxledger::backup {

inline constexpr size_t kJoinedAtOnce = 64;

/// Makes one object of `at_once` small neighbours of a writer, and later one of so many of those, up to the
/// slice `last`: stored, read back and compared before they go. They stay if the store forbids deleting.
/// False: there was nothing to join. `slices` is in the order of `SlicesOf`. `joined` is set as soon as the
/// new object is stored, even if an error follows.
/// Errors: those of the store; kDataLoss  a slice is missing or damaged; what was damaged is missing now
[[nodiscard]] absl::StatusOr<bool> JoinSlices(ObjectStore& store, const std::string& cluster_id,
                                              const std::string& writer,
                                              const std::vector<SliceObject>& slices, uint64_t last,
                                              size_t at_once = kJoinedAtOnce, SliceObject* joined = nullptr);

/// What a writer has stored since its last check.
struct Unchecked {
  std::vector<SliceObject> slices;
  std::vector<Mark> reach;       // how far they go
  uint64_t progress_number = 0;  // of the newest progress document
};

/// Checks, joins and prunes the objects of one writer. Its cost does not grow with the backup.
/// Threads: one at a time, which need not be the writer's.
class Upkeep {
 public:
  Upkeep(std::string cluster_id, std::string writer)
      : cluster_id_(std::move(cluster_id)), writer_(std::move(writer)) {}

  /// Does all three jobs. False: something is missing or damaged, and a new writer must take over.
  /// Errors: as of `Check`. Joining and pruning can wait, so their errors are not returned.
  [[nodiscard]] absl::StatusOr<bool> Run(ObjectStore& store, const Unchecked& unchecked);
  /// Returns whether the store has these slices, which follow those of the last successful check.
  /// Errors: those of the store; kUnavailable  see `found_nothing`
  [[nodiscard]] absl::StatusOr<bool> Check(ObjectStore& store, const std::vector<SliceObject>& slices);
  /// Joins checked slices once: see `JoinSlices`.
  [[nodiscard]] absl::StatusOr<bool> Join(ObjectStore& store);

  /// The last check found none of the earlier objects, as when the disk of a folder is not mounted.
  bool found_nothing() const { return found_nothing_; }

 private:
  void PruneProgress(ObjectStore& store, uint64_t newest);

  std::string cluster_id_;
  std::string writer_;
  std::vector<SliceObject> recent_;  // the newest checked objects, without the parts of joined ones
  uint64_t pruned_ = 0;              // the progress documents up to this number need no more attention
  bool found_nothing_ = false;
};

}  // namespace paxledger::backup
