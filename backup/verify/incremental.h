#pragma once

#include <cstdint>
#include <string>

#include "absl/status/status.h"
#include "absl/time/time.h"
#include "backup/replay/source.h"
#include "backup/verify/result.h"

namespace paxledger::backup {

struct IncrementalOptions {
  Workspace workspace;        // keeps the state between runs
  uint64_t reread_bytes = 0;  // half for slices, and half for the snapshot
  absl::Duration save_every;
  bool write_snapshot = true;
};

/// Verifies the entries that are new since the last run with this state folder, reads a share of the older objects
/// again, and stores a snapshot if the data has passed.
/// Errors: kDataLoss                      new entries are missing or damaged
///         kInternal, kResourceExhausted  the state folder cannot be used
///         others                         those of the store and of backup/replay/recovery_point.h
[[nodiscard]] absl::Status VerifyIncrementally(const BackupSource& source, const IncrementalOptions& options,
                                               VerifyResult* result);

}  // namespace paxledger::backup
