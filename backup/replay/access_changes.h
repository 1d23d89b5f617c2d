#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "absl/status/statusor.h"
#include "backup/format/listing.h"
#include "backup/replay/source.h"

namespace paxledger::backup {

struct LostChange {
  std::string_view change;
  std::string name;
  std::string_view effect;
};

/// The changes to API keys and blocked tokens that a restore to the time `after_us` undoes.
/// Errors: those of `NewestCut` and Replayer
[[nodiscard]] absl::StatusOr<std::vector<LostChange>> FindLostAccessChanges(const BackupSource& source,
                                                                            const BackupListing& listing,
                                                                            int64_t after_us,
                                                                            const Workspace& workspace);

}  // namespace paxledger::backup
