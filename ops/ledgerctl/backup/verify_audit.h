#pragma once

#include <optional>
#include <string>

#include "absl/status/status.h"
#include "absl/time/time.h"
#include "ops/backup/built_books.h"
#include "ops/ledgerctl/backup/verify_result.h"

namespace paxledger {

/// Audits finished books, and adds the outcome to `result`. The auditor keeps its data in `folder`, which is
/// created if it is missing. With `save_every`, the audit continues from the checkpoint there, and saves a new one
/// at that interval and at the end, as long as it has found nothing.
/// Errors: kInternal  the folder is damaged or cannot be written
[[nodiscard]] absl::Status AuditRestoredData(const backup::BuiltBooks& books, const std::string& folder,
                                             std::optional<absl::Duration> save_every, VerifyResult* result);

}  // namespace paxledger
