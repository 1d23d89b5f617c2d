#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "absl/status/status.h"
#include "replication/store/engine.h"

namespace paxledger::backup {

/// Shards share the blob files of the journal. Such a file is deleted when none of its entries is left, which is soon enough if the oldest
/// entries of all shards go together. Freeing one shard's entries takes a rewrite of all the others.
enum class JournalBlobs : uint8_t { kKeep, kRewrite };

/// Compacts ranges that were deleted from the closed database in `data_dir`, so that its files no longer hold
/// their rows.
/// Errors: kResourceExhausted  no space
///         others              the database cannot be opened or written
[[nodiscard]] absl::Status ReclaimSpace(const std::string& data_dir,
                                        const std::vector<EngineBatch::DeleteRange>& deleted,
                                        JournalBlobs blobs);

}  // namespace paxledger::backup
