#pragma once

#include "backup/format/listing.h"
#include "backup/replay/source.h"
#include "backup/verify/result.h"

namespace paxledger::backup {

/// Replays and audits a backup from its first entry, in an empty workspace.
/// Errors: as `VerifyIncrementally`
[[nodiscard]] absl::Status VerifyEverything(const BackupSource& source, const BackupListing& listing,
                                            const Workspace& workspace, VerifyResult* result);

}  // namespace paxledger::backup
