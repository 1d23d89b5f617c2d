#pragma once

#include <string>

#include "backup/format/listing.h"

/// Reads from the heads of a writer's slices what a lost object would have said.
namespace paxledger::backup {

/// True if the error is about the data, and false if it is about the store.
inline bool IsMissingOrDamaged(const absl::Status& status) {
  return absl::IsNotFound(status) || absl::IsDataLoss(status);
}

/// Sets `before_gap` if a slice is missing. Otherwise it adds to `newest` the slices whose progress documents are missing.
/// Errors: those of the store
[[nodiscard]] absl::Status FindReach(ObjectStore& store, const std::string& cluster_id, WriterView* writer);

/// Where a writer began, without its start.json.
/// Errors: those of the store; kDataLoss  a slice is missing or damaged too
[[nodiscard]] absl::StatusOr<Standing> DeriveStart(ObjectStore& store, const std::string& cluster_id,
                                                   const WriterView& writer);

}  // namespace paxledger::backup
