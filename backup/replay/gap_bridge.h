#pragma once

#include <cstdint>

#include "absl/status/status.h"
#include "backup/format/listing.h"
#include "backup/replay/source.h"

namespace paxledger::backup {

/// If the journal has a gap, looks for a snapshot that contains the missing entries, has no entry after `until_us`, and needs no archive.
/// It downloads that snapshot into the workspace, and makes `listing` start there. If there is none, it changes nothing.
/// Errors: those of the store and of `DownloadSnapshot`
[[nodiscard]] absl::Status BridgeGap(const BackupSource& source, int64_t until_us, const Workspace& workspace,
                                     BackupListing* listing);

}  // namespace paxledger::backup
