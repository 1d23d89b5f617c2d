#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "absl/status/statusor.h"
#include "audit/proof/signing.h"
#include "ops/backup/stores/store.h"
#include "ops/ledgerctl/warehouse/schema.h"
#include "ops/ledgerctl/warehouse/window.h"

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

/// Checks a whole export in files, without the cluster. `trusted`: one of them must have signed each tree head. If it is empty, a head may be
/// unsigned, or signed by the key in its manifest.
/// Errors: kDataLoss  the export is incomplete or altered; kNotFound  there is no export; those of the store
[[nodiscard]] absl::StatusOr<VerifiedExport> VerifyExport(backup::Store& store,
                                                          const std::vector<audit::PublicKey>& trusted);

}  // namespace paxledger::warehouse
