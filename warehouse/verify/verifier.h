#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "absl/functional/function_ref.h"
#include "absl/status/statusor.h"
#include "object_store/object_store.h"
#include "warehouse/windows/schema.h"
#include "warehouse/windows/window.h"

namespace paxledger::warehouse {

struct VerifiedExport {
  std::string ledger;
  uint64_t windows = 0;  // with those that a restore has undone
  uint64_t undone_windows = 0;
  uint64_t days = 0;  // whose daily files equal their windows
  LogTime until;
  std::string last_manifest_sha256;
  std::array<uint64_t, kTableCount> rows{};
  Sums sums;
  uint64_t proven_transfers = 0;    // whose rows are in a tree of the cluster
  uint64_t unproven_transfers = 0;  // posted, but in the tree of a shard that is not exported
  uint64_t other_transfers = 0;     // of other ledgers, known only by their hashes
  bool is_signed = true;            // every head has a signature
};

/// Decides whether a tree head is trusted. `public_key` is the one that its manifest names.
using HeadCheck =
    absl::FunctionRef<absl::Status(const boost::json::object& head, const std::string& public_key)>;

/// Checks a whole export in files, without the cluster.
/// Errors: kDataLoss  the export is incomplete or altered; kNotFound  there is no export; those of the store
[[nodiscard]] absl::StatusOr<VerifiedExport> VerifyExport(ObjectStore& store, HeadCheck check_head);

}  // namespace paxledger::warehouse
