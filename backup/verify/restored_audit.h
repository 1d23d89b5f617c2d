#pragma once

#include <optional>
#include <string>

#include "absl/status/status.h"
#include "absl/time/time.h"
#include "backup/replay/replayed_ledgers.h"
#include "backup/verify/result.h"

namespace paxledger::backup {

struct AuditOptions {
  std::string cluster_id;
  std::string folder;
  std::optional<absl::Duration> save_every;
  ShowProgress show_progress;
};

/// Audits a finished replay, and adds the outcome to `result`. The auditor keeps its data in `folder`, which is
/// created if it is missing. With `save_every`, the audit continues from the checkpoint there, and saves a new one
/// at that interval and at the end, as long as it has found nothing.
/// Errors: kInternal  the folder is damaged or cannot be written
[[nodiscard]] absl::Status AuditRestoredData(Replayer& replayed, const AuditOptions& options,
                                             VerifyResult* result);

}  // namespace paxledger::backup
