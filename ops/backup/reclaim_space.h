#pragma once

#include <string>
#include <vector>

#include "absl/status/status.h"
#include "replication/store/engine.h"

namespace paxledger::backup {

/// Compacts ranges that were deleted from the closed database in `data_dir`, so that its files no longer hold
/// their rows. A deletion in the journal rewrites all remaining journal rows, because shards share blob files.
/// Errors: kResourceExhausted  no space
///         others              the database cannot be opened or written
[[nodiscard]] absl::Status ReclaimSpace(const std::string& data_dir,
                                        const std::vector<EngineBatch::DeleteRange>& deleted);

}  // namespace paxledger::backup
